import Model
@testable import Reading
import TestSupport
import Testing

@Suite("A line is passed over only if it has no literal")
struct LiteralTests {
  @Test("A pattern that is tried at its literal first finds the same traits", arguments: 0..<5)
  func traits(seed: Int) {
    let definitions = BundledParserTests.catalogue.traits
    var finder = TraitFinder(definitions)
    var dice = SeededGenerator(seed: UInt64(seed))
    let parts = definitions.flatMap { $0.contains + $0.examples } + ["21:57:31", "0", "not", "Value"]
    var found = 0
    for _ in 0..<300 {
      let words = (0..<Int.random(in: 1...3, using: &dice)).compactMap { _ in parts.randomElement(using: &dice) }
      let line = Array(words.joined(separator: Bool.random(using: &dice) ? " " : "").utf8)
      let hits = finder.hits(in: line.span)
      for trait in Trait.allCases {
        let expected = finder.range(of: trait, in: line.span, among: hits.groups) != nil
        let has = finder.has(trait, in: line.span, among: hits.groups)
        #expect(has == expected, "\(trait) in \(String(decoding: line, as: UTF8.self))")
        found += has ? 1 : 0
      }
    }
    #expect(found > 100)
  }

  @Test("No example of a message with an event is passed over")
  func examples() throws {
    let catalogue = BundledParserTests.catalogue
    var recognizer = Recognizer(catalogue)
    let words = try #require(ClientWords(catalogue))
    let lines = catalogue.messages.filter { $0.event != nil }.flatMap(\.examples).map(\.line)
    var source = SourceState()
    var passedOver: [String] = []
    for line in lines {
      let padded = OwnedText(line.utf8)
      let short = recognizer.traitFinder.hits(in: padded.text.bytes.span).groups
      let groups = recognizer.ruleLiterals().groups(in: padded.text.bytes.span, besides: short)
      let need = recognizer.need(of: padded.text, among: groups, words, &source.times)
      if need == .nothing, case let found = recognizer.recognize(padded.text, &source, named: -1),
        recognizer.hasEvent(found)
      {
        passedOver.append(line)
      }
      withExtendedLifetime(padded) {}
    }
    #expect(lines.count > 1000 && passedOver.isEmpty, "\(passedOver.prefix(20))")
  }
}
