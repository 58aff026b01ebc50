import Platform
import SystemPackage

/// Reads newline-delimited messages and discards oversized lines.
struct MessageLines {
  enum Line: Hashable {
    case message([UInt8])
    case tooLong
  }

  static let maxBytes = 1 << 18

  private let descriptor: Int32
  private var block = [UInt8](repeating: 0, count: 1 << 16)
  /// The bytes of `block` that are not used yet.
  private var unread = 0..<0

  init(descriptor: Int32) {
    self.descriptor = descriptor
  }

  /// The next line without its line break; nil at the end of the input.
  mutating func next() throws -> Line? {
    var line: [UInt8] = []
    var length = 0
    while true {
      if unread.isEmpty { unread = 0..<(try fill()) }
      guard !unread.isEmpty else { return length == 0 ? nil : Self.line(line, length) }
      let end = block[unread].firstIndex(of: UInt8(ascii: "\n"))
      let piece = unread.lowerBound..<(end ?? unread.upperBound)
      length += piece.count
      if length <= Self.maxBytes { line += block[piece] } else { line = [] }
      unread = (end.map { $0 + 1 } ?? unread.upperBound)..<unread.upperBound
      if end != nil { return Self.line(line, length) }
    }
  }

  private static func line(_ bytes: [UInt8], _ length: Int) -> Line {
    length > maxBytes ? .tooLong : .message(bytes)
  }

  private mutating func fill() throws -> Int {
    let input = FileDescriptor(rawValue: descriptor)
    do {
      return try System.call { try block.withUnsafeMutableBytes { try input.read(into: $0) } }
    } catch {
      throw Failure("cannot read standard input: \(error).")
    }
  }
}
