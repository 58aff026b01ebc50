@testable import Reading
import Testing

@Suite("Mistakes in parser files")
struct YAMLMistakeTests {
  /// The first thing that is wrong with a parser file.
  private func mistake(_ text: String) -> String? {
    var catalogue = ParserCatalogue()
    return catalogue.load([ParserFile(name: "f", text: text)]).first?.description
  }

  @Test(
    "text that is not YAML is reported with its place",
    arguments: [
      ("component: a\n\tname: x\n", "f:2:1", "found a tab character that violates indentation"),
      ("component: a\nname: 'ü' b\n", "f:2:11", "did not find expected key"),
      ("component: a\nname: ü\u{1}y\n", "f:2:8", "control characters are not allowed"),
      ("component: *x\n", "f:1:12", "found undefined alias"),
      ("component: a\nheads: &h [*h]\n", "f:2:12", "found undefined alias"),
      ("component: a\n---\ncomponent: b\n", "f:2:1", "there is a second document"),
    ]
  )
  func syntax(text: String, place: String, reason: String) {
    #expect(mistake(text) == "\(place): error: not YAML: \(reason)")
  }

  @Test("a key that occurs twice is reported where it is repeated")
  func repeatedKey() {
    let text = "component: a\nmessages:\n  - id: m\n    pattern: a\n    pattern: b\n"
    #expect(mistake(text) == "f:5:5: error: a key occurs twice: pattern")
  }

  @Test(
    "a pattern that cannot be used is reported with its message",
    arguments: [
      ("(open", "missing closing parenthesis at character 6"),
      ("Gr[öo]ße", "brackets hold a character beyond ASCII at character 4"),
      ("by (?<nobody>.*)", "there is no field 'nobody'"),
    ]
  )
  func pattern(_ pattern: String, reason: String) {
    let text = "component: a\nrole: agent\nmessages:\n  - id: m\n    pattern: '\(pattern)'\n"
    #expect(mistake(text)?.hasPrefix("f:4:5: error: message 'm': \(reason)") == true)
  }

  @Test("mistakes are reported in the order of the file")
  func order() {
    var catalogue = ParserCatalogue()
    let text = "component: a\nnames: b\nrole: boss\nheads: [{id: h, layout: '{level'}]\nlevels: {A: loud}\n"
    let found = catalogue.load([ParserFile(name: "f", text: text)]).map(\.description)
    let places = [
      "f:2:1: error: a parser", "f:3:7: error: there", "f:4:25: error: an open", "f:5:13: error: there", "f:1:1",
    ]
    #expect(found.count == places.count)
    for (found, place) in zip(found, places) { #expect(found.hasPrefix(place), "\(found)") }
  }

  @Test("an empty file")
  func empty() {
    #expect(mistake("# nothing\n") == "f: error: the file is empty")
  }

  @Test("deep nesting is reported")
  func nesting() {
    let text = "heads: " + String(repeating: "[", count: 900) + String(repeating: "]", count: 900)
    #expect(mistake(text) == "f:1:107: error: there are more than 100 levels")
  }

  @Test("an alias stands for the latest value with its anchor")
  func anchors() {
    var catalogue = ParserCatalogue()
    let text = Fixture.agent
      .replacing("component: agent", with: "component: &name other")
      .replacing("name: Agent", with: "name: &name agent")
      .replacing("programs: [agent]", with: "programs: [*name]")
    #expect(catalogue.load([ParserFile(name: "f", text: text)]).isEmpty)
    #expect(catalogue.components.first?.programs == ["agent"])
  }
}
