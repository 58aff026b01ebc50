import Testing

@testable import Reading

/// What a file's bytes are does not depend on the portions in which they come.
struct ByteStreamTests {
  /// Gives as many bytes at a time as asked for.
  private final class Trickle: ByteSource {
    let expansion = Expansion(read: 0)
    private var bytes: ArraySlice<UInt8>
    private let portion: Int

    init(_ bytes: [UInt8], portion: Int) {
      self.bytes = bytes[...]
      self.portion = portion
    }

    func read(into buffer: UnsafeMutableRawBufferPointer) -> Int {
      let next = bytes.prefix(min(portion, buffer.count))
      buffer.copyBytes(from: next)
      bytes = bytes.dropFirst(next.count)
      return next.count
    }
  }

  private static func read(_ bytes: [UInt8], portion: Int, room: Int) -> (text: String, fault: FileError?) {
    let stream = ByteStream(Trickle(bytes, portion: portion))
    var (text, buffer): ([UInt8], [UInt8]) = ([], [UInt8](repeating: 0, count: room))
    while true {
      let count = buffer.withUnsafeMutableBytes { stream.fill($0) }
      guard count > 0 else { return (String(decoding: text, as: UTF8.self), stream.fault) }
      text += buffer[..<count]
    }
  }

  /// `é𝄞` and a line feed, in UTF-16 with its byte order mark.
  private static let wide: [UInt8] = [0xFF, 0xFE, 0xE9, 0x00, 0x34, 0xD8, 0x1E, 0xDD, 0x0A, 0x00]
  /// The same, compressed with gzip.
  private static let compressed: [UInt8] = [
    0x1F, 0x8B, 0x08, 0x00, 0x00, 0x00, 0x00, 0x00, 0x02, 0xFF, 0xFB, 0xFF, 0xEF, 0x25, 0x83, 0xC9, 0x0D, 0xB9, 0xBB,
    0x5C, 0x0C, 0x00, 0x46, 0x86, 0x70, 0x29, 0x0A, 0x00, 0x00, 0x00,
  ]

  @Test(arguments: [1, 2, 3, 5, 100], [1, 2, 3, 7, 100])
  func portions(portion: Int, room: Int) {
    for bytes in [Array("é𝄞\n".utf8), Self.wide, Self.compressed, Self.compressed + [0, 0, 0]] {
      let result = Self.read(bytes, portion: portion, room: room)
      #expect(result.text == "é𝄞\n" && result.fault == nil)
    }
    let broken = Self.read(Array(Self.compressed.dropLast(9)), portion: portion, room: room)
    #expect(broken.text.hasPrefix("é") && broken.fault?.reason.contains("too early") == true)
  }
}
