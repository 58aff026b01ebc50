@testable import Bundles
import TestSupport
import Testing

struct LineRangesTests {
  @Test(arguments: 0..<5)
  func subtractsAsSetsDo(seed: Int) {
    var dice = SeededGenerator(seed: UInt64(seed))
    for _ in 0..<100 {
      let starts = (0..<6).map { _ in Int.random(in: 1...60, using: &dice) }.sorted()
      let kept = starts.map { $0...$0 + Int.random(in: 0...12, using: &dice) }
      let ends = Set((0..<12).map { _ in Int.random(in: 1...70, using: &dice) }).sorted()
      let withheld = stride(from: 1, to: ends.count, by: 2).map { ends[$0 - 1]...ends[$0] - 1 }
      #expect(Array(kept.subtracting(withheld).joined()) == Set(kept.joined()).subtracting(withheld.joined()).sorted())
    }
  }
}
