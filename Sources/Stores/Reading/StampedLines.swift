import Model
import SystemPackage

/// Reads the lines that `kubectl logs --timestamps` wrote to a file.
struct StampedLines {
  private let file: FileDescriptor
  private var block: [UInt8] = []
  private var isAtEnd = false

  /// A longer line is read in pieces.
  private static let maxLineBytes = 4 << 20

  init(_ file: FileDescriptor) { self.file = file }

  /// The next lines with their times; nil at the end.
  mutating func next() -> [(time: Int64, text: String)]? {
    guard !isAtEnd else { return nil }
    let more = (try? file.read(upTo: 1 << 20)) ?? []
    isAtEnd = more.isEmpty
    block += more
    var end = (block.lastIndex(of: UInt8(ascii: "\n")) ?? -1) + 1
    if isAtEnd || end == 0 && block.count > Self.maxLineBytes { end = block.count }
    defer { block.removeFirst(end) }
    return block[..<end].split(separator: UInt8(ascii: "\n")).compactMap(Self.line)
  }

  /// Nil for lines without a timestamp, which are kubectl's own messages.
  private static func line(_ bytes: ArraySlice<UInt8>) -> (time: Int64, text: String)? {
    let stamp = bytes.prefix(40).prefix { $0 != UInt8(ascii: " ") }
    guard let time = Instant.nanoseconds(String(decoding: stamp, as: UTF8.self)) else { return nil }
    return (time, String(decoding: bytes.dropFirst(stamp.count + 1), as: UTF8.self))
  }
}
