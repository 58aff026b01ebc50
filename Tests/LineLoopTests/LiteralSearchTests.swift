import LineLoop
import TestSupport
import Testing

@Suite("The searches find what trying each place finds")
struct LiteralSearchTests {
  private func text(_ lengths: ClosedRange<Int>, of alphabet: [UInt8], _ dice: inout SeededGenerator) -> [UInt8] {
    (0..<Int.random(in: lengths, using: &dice)).compactMap { _ in alphabet.randomElement(using: &dice) }
  }

  private func has(_ literal: [UInt8], _ comparison: LiteralSearch.Comparison, in line: [UInt8]) -> Bool {
    let padded = [0] + line + [0]
    return padded.indices.dropLast(literal.count - 1).contains { start in
      zip(literal, padded[start...]).allSatisfy { wanted, byte in
        if wanted == .blank, comparison != .exact { return !byte.isLetter && !byte.isDigit && byte < 0x80 }
        return wanted.isLetter && comparison == .wordsInAnyCase ? wanted | 0x20 == byte | 0x20 : wanted == byte
      }
    }
  }

  @Test(arguments: 0..<20)
  func shortLiterals(seed: Int) {
    var dice = SeededGenerator(seed: UInt64(seed))
    let alphabet = Array("abA1 ,".utf8) + (seed.isMultiple(of: 4) ? [0xC3, 0xE3] : [])
    let comparisons: [LiteralSearch.Comparison] = [.exact, .words, .wordsInAnyCase]
    // An end of the text stands for one blank.
    let literals = (0..<24).map { _ in text(3...6, of: alphabet, &dice) }.filter {
      !$0[1..<$0.count - 1].contains(.blank)
    }
    let search = LiteralSearch(literals.enumerated().map { .init($1, group: 1 << $0, comparisons[$0 % 3]) })
    var found = 0
    for _ in 0..<100 {
      let line = text(1...50, of: alphabet, &dice)
      let expected = literals.indices.filter { has(literals[$0], comparisons[$0 % 3], in: line) }
      let groups = search.hits(in: line.span).groups
      #expect(literals.indices.filter { groups >> $0 & 1 != 0 } == expected, "\(String(decoding: line, as: UTF8.self))")
      found += expected.count
    }
    #expect(found > 0)
  }

  @Test(arguments: 0..<10)
  func longLiterals(seed: Int) {
    var dice = SeededGenerator(seed: UInt64(seed))
    let alphabet = Array("ab".utf8)
    let literals = (0..<40).map { _ in text(LongLiteralSearch.shortestLiteral...15, of: alphabet, &dice) }
    let search = LongLiteralSearch(literals)
    var answers: Set<Bool> = []
    for _ in 0..<100 {
      let line = text(0...70, of: alphabet, &dice)
      let found = search.occurs(in: line.span)
      #expect(found == literals.contains { has($0, .exact, in: line) }, "\(String(decoding: line, as: UTF8.self))")
      answers.insert(found)
    }
    #expect(answers.count == 2)
  }

  @Test(arguments: 0..<10)
  func templates(seed: Int) {
    var dice = SeededGenerator(seed: UInt64(seed))
    let alphabet = Array((seed.isMultiple(of: 2) ? "aB12 -ü" : "aaaaaaaaaaaaaaaaaaaaaabbbbb1 ").utf8)
    for _ in 0..<200 {
      let line = text(0...90, of: alphabet, &dice)
      let start = Int.random(in: 0...line.count, using: &dice)
      let time = start..<min(line.count, start + 8)
      let runs = (line[..<start] + [.blank] + line[time.upperBound...]).split { $0 == .blank || $0 == 0x2D }
      let words = runs.filter { !$0.contains(where: \.isDigit) }
      let number = runs.first { $0.allSatisfy(\.isDigit) && $0.count <= 12 }
      let plain = Array(words.joined(separator: [.blank]))
      let (template, expected) = (LineTemplate(line.span, without: time), LineTemplate(plain.span, without: nil))
      #expect(template.words == expected.words && template.wordCount == words.count)
      #expect(template.isEmpty == runs.isEmpty)
      #expect(template.counter == number.flatMap { Int(String(decoding: $0, as: UTF8.self)) } ?? -1)
      let other = plain + [0x7A]
      let otherWords = LineTemplate(other.span, without: nil).words
      #expect(template.words != otherWords)
    }
  }
}
