@testable import Parsers
import TestSupport
import Testing

@Suite("A pattern is fixed on a shape only if all its lines agree")
struct PatternBoundsTests {
  private static let atoms = [
    "5", "0", "a", "x", " ", #"\d"#, #"\D"#, #"\w"#, #"\S"#, ".", "[1-9]", "[^0]", "[a-z]", "[A-F]", "[0-9a-f]",
    #"\x35"#,
  ]

  private func pattern(depth: Int, _ dice: inout SeededGenerator) -> String {
    (0..<Int.random(in: 1...3, using: &dice)).map { _ in
      let atom = Self.atoms.randomElement(using: &dice) ?? ""
      switch Int.random(in: 0..<(depth > 0 ? 12 : 7), using: &dice) {
      case 0...3: return atom
      case 4, 5: return atom + (["*", "+", "?", "{2}", "{1,3}", "+?", "++", "*+"].randomElement(using: &dice) ?? "")
      case 6: return ["\\b", "(?<!\(atom))", "(?<=\(atom))", "$"].randomElement(using: &dice) ?? ""
      case 7: return "(?:\(pattern(depth: depth - 1, &dice))|\(pattern(depth: depth - 1, &dice)))"
      default:
        let opening = ["(?!", "(?=", "(?i:", "(?<name>", "(?>"].randomElement(using: &dice) ?? ""
        return "\(opening)\(pattern(depth: depth - 1, &dice)))"
      }
    }.joined()
  }

  private func line(of shape: Shape, _ dice: inout SeededGenerator) -> [UInt8] {
    shape.symbols.map { symbol in
      guard symbol.isDigit else { return symbol }
      return (symbol == Shape.digitMark ? "0157" : "0157af").utf8.randomElement(using: &dice) ?? symbol
    }
  }

  @Test(arguments: 0..<6)
  func generatedPatterns(seed: Int) {
    var dice = SeededGenerator(seed: UInt64(seed))
    var bounds = PatternBounds(isAnchored: false)
    var patterns = PatternSet(isAnchored: false)
    var seen = (fixed: 0, varying: 0, decided: 0)
    for _ in 0..<150 {
      let source = pattern(depth: 2, &dice)
      let number = patterns.add(source)
      let text = Array((["x5 a0", "a 55", "0a5f x", "x 5", "5f0a"].randomElement(using: &dice) ?? "").utf8)
      var shape = Shape(text.span)
      if Bool.random(using: &dice) { shape.widen(at: 0) }
      let lines = (0..<40).map { _ in line(of: shape, &dice) }
      let answers = lines.map { patterns.match(number, in: $0.span) == .matched }
      let isFixed = bounds.isFixed(
        source,
        number: number,
        on: shape.symbols.span,
        hasIdentifiers: !shape.identifiers.isEmpty
      )
      let agree = Set(answers).count == 1
      #expect(agree || !isFixed, "\(source) on \(String(decoding: shape.symbols, as: UTF8.self))")
      seen = (seen.fixed + (isFixed ? 1 : 0), seen.varying + (agree ? 0 : 1), seen.decided)
      guard !isFixed, let (position, values) = bounds.decidingDigit(of: source, number: number, in: shape) else {
        continue
      }
      #expect(lines.map { values >> ($0[position] - 0x30) & 1 == 1 } == answers, "\(source) at \(position)")
      seen.decided += 1
    }
    #expect(seen.fixed > 40 && seen.varying > 10 && seen.decided > 2, "\(seen)")
  }

  @Test(arguments: [#"(?<a>\d)\k<a>"#, #"(?x) 5"#, #"\Q5\E"#, "[[:digit:]]", "(*ACCEPT)5", "5{,2}"])
  func provesNothingOfPartsThatItDoesNotKnow(pattern: String) {
    var bounds = PatternBounds(isAnchored: true)
    let symbols = Array("11".utf8)
    let isFixed = bounds.isFixed(pattern, number: 0, on: symbols.span, hasIdentifiers: false)
    #expect(!isFixed)
  }
}
