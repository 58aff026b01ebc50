import Testing

@testable import Reading

struct ObstacleTests {
  /// One byte in ten of random data is a control character, a little more or less.
  @Test(arguments: 1...50)
  func randomBytesAreNoText(seed: UInt64) {
    var state = seed
    let bytes = (0..<4096).map { _ in
      state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      return UInt8(state >> 56)
    }
    #expect(FileError.obstacle(in: bytes[...]) == .binary)
  }

  @Test func textWithStrayControlsIsText() {
    let line = "2025-08-10 21:57:24.204 UTC [1] LOG \u{1}\u{2} got SIGTERM\n"
    #expect(FileError.obstacle(in: Array(line.utf8)[...]) == nil)
  }

  @Test func aDocumentIsRefusedAsWhatItIs() {
    let head = Array("{\\rtf1\\ansi 2025-08-10 21:57:24.204 UTC [1] LOG:  x\\par".utf8)
    #expect(FileError.obstacle(in: head[...])?.help == "save it as text")
  }
}
