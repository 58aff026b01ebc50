import Reading
import TestSupport
import Testing

struct ByteSearchTests {
  @Test func agreesWithTheStandardLibrary() {
    var chance = SeededGenerator(seed: 1)
    func bytes(_ count: Int) -> [UInt8] { (0..<count).map { _ in .random(in: 0...2, using: &chance) } }
    for round in 0..<2000 {
      let (text, part) = (bytes(round % 41), bytes(1 + round % 5))
      let isFound = text.span.holds(part)
      #expect(isFound == text.contains(part), "\(part) in \(text)")
    }
  }
}
