import Model
import TestSupport
import Testing

@testable import Parsers
@testable import Reading

struct TroubleRuleTests {
  private let catalogue = BundledParserTests.catalogue

  @Test(
    "Every message of trouble has a step of its own, or is marked harmless",
    arguments: ["patroni", "postgresql", "etcd", "consul", "haproxy", "pgbouncer"]
  )
  func noTroubleLacksItsStep(program: String) throws {
    let rules = catalogue.troubles.map(\.rule)
    let named = MessageRules(rules, catalogue.components)
    let serious = Set(
      rules.filter { $0.conditions.isEmpty && [.critical, .warning].contains($0.severity) }.flatMap(\.events)
    )
    var explainer = LineExplainer(catalogue: catalogue)
    let troubles = try #require(catalogue.component(named: program)).messages.filter { message in
      message.event.map(serious.contains) == true
        || message.examples.contains { example in
          explainer.explain(example.line, isFirst: true).contains {
            $0.message == message.id && $0.level ?? .info >= .warning
          }
        }
    }
    // Consul's parser has one message for all warnings and errors.
    #expect(troubles.count > (program == "consul" ? 0 : 20))
    #expect(troubles.filter { !named.numbers(of: $0).contains { rules[Int($0)].signs.isEmpty } }.map(\.name) == [])
  }

  @Test("The index finds the signs that a plain search finds", arguments: 1...5)
  func indexAgreesWithPlainSearch(seed: Int) {
    var random = SeededGenerator(seed: UInt64(seed))
    func text(_ lengths: ClosedRange<Int>) -> String {
      String((0..<Int.random(in: lengths, using: &random)).compactMap { _ in "ab".randomElement(using: &random) })
    }
    let signs = (0..<20).map { number in (0...number % 2).map { _ in text(3...10) } }
    let rules = signs.enumerated().map { number, fragments in
      var rule = TroubleRule(id: "\(number)")
      rule.signs = [fragments.joined(separator: " … ")]
      return rule
    }
    let tables = TableWriter.tables(of: [], troubles: rules)
    for _ in 0..<200 {
      let line = text(1...80)
      let expected = signs.indices.filter { number in
        signs[number].reduce(Optional(line[...])) { rest, fragment in
          rest?.firstRange(of: fragment).map { line[$0.upperBound...] }
        } != nil
      }
      let bytes = Array(line.utf8)
      let found = tables.signs(in: bytes.span, message: nil, scope: .max)
      #expect(found.map(Int.init).sorted() == expected, "\(line)")
    }
  }

  @Test(arguments: [
    ("{id: a, says: b}", "needs 'says' and 'signs'"), ("{id: a, messages: [b]}", "needs the one 'program'"),
    ("{id: a, says: b, signs: c, program: d}", "there is no program 'd'"),
    ("{id: a, says: b, signs: c, breaks: d}", "One of: agent"),
    ("{id: a, says: b, signs: c, example: d}", "is not found in its example"),
  ])
  func aMistakeIsNamed(rule: String, complaint: String) {
    let mistakes = ParserCheck.check([ParserFile(name: "own.yaml", text: "troubles: [\(rule)]")])
    #expect(mistakes.contains { $0.description.contains(complaint) }, "\(mistakes)")
  }
}
