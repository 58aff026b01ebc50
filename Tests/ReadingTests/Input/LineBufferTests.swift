@testable import Reading
import Testing

struct LineBufferTests {
  /// Lines of any length in portions of any size, a few of them with something in them that has to go.
  @Test(arguments: [1, 40, 300])
  func findsAndCleansEveryLine(longest: Int) {
    var state = UInt64(longest)
    func random(below limit: Int) -> Int {
      state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      return Int(state >> 33) % limit
    }
    let letters = Array("ab \t\u{7F}ä".utf8)
    let lines = (0..<20_000).map { _ in
      (0..<random(below: longest + 1)).map { _ in letters[random(below: letters.count)] }
    }
    let extras = ["\r", "\0", "\u{1B}[0m"].map { Array($0.utf8) }
    var rest: ArraySlice<UInt8> = []
    for line in lines {
      rest += line
      if random(below: 500) == 0 { rest += extras[random(below: 3)] }
      rest.append(0x0A)
    }
    var (buffer, found) = (LineBuffer(), [[UInt8]]())
    while !rest.isEmpty {
      let portion = rest.prefix(1 + random(below: random(below: 2) == 0 ? 100 : 20_000))
      rest = rest.dropFirst(portion.count)
      buffer.append(Array(portion))
      guard var block = buffer.take(isDue: true) else { continue }
      block.clean()
      found += block.lines.map { Array(block.bytes[$0.range]) }
    }
    #expect(found.count == lines.count)
    #expect(zip(found, lines).allSatisfy { $0 == $1 })
  }
}
