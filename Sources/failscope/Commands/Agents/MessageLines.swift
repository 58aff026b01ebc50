import Glibc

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
    while true {
      let count = read(descriptor, &block, block.count)
      if count >= 0 { return count }
      guard errno == EINTR else {
        throw Failure("cannot read standard input: \(System.CallError(number: errno)).")
      }
    }
  }
}

extension System {
  /// Moves standard input to another descriptor and leaves an empty one in its place.
  ///
  /// Otherwise a tool that reads standard input, for example through `/dev/stdin`, would consume the agent's messages.
  static func takeStandardInput() throws(CallError) -> Int32 {
    let taken = try checked(fcntl(standardInput, F_DUPFD_CLOEXEC, 3))
    try readStandardInput(from: "/dev/null")
    return taken
  }
}
