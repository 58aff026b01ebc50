import Model
import Foundation
import TestSupport
import Testing

@Suite("Parsing JSON")
struct JSONParserTests {
  @Test func keepsOrderAndTypes() {
    let text = #" {"b": [1, -2.5, 1e3, "x"], "a": {"c": null, "d": [true, false]}, "": {}} "#
    let value: JSONValue = [
      "b": [1, .number(-2.5), 1000, "x"], "a": ["c": .null, "d": [true, false]], "": [:],
    ]
    #expect(JSONValue(parsing: text.utf8) == value)
  }

  @Test(
    arguments: [
      (#""\"\\\/\b\f\n\r\t""#, "\"\\/\u{8}\u{C}\n\r\t"), (#""\u00e9\u20AC\ud834\udd1e""#, "é€𝄞"),
      (#""half \ud834!""#, "half \u{FFFD}!"), ("\u{FEFF}\"é𝄞\"", "é𝄞"),
    ]
  )
  func resolvesEscapes(text: String, string: String) {
    #expect(JSONValue(parsing: text.utf8) == .string(string))
  }

  @Test(
    arguments: [
      "", " ", "nul", "truee", "01", "1.", ".5", "+1", "-", "1e", "1e999", "NaN", "0x1", "1 2", "[1,]", "[,1]", "[1 2]",
      "[1", "{1:2}", #"{"a"}"#, #"{"a":}"#, #"{"a":1,}"#, #"{"a" 1}"#, "'a'", #""a"#, #""\x""#, #""\u12g4""#, #""\u12"#,
      "\"\n\"", "]", "}", #"{"a":1]"#,
    ]
  )
  func refusesOtherText(text: String) {
    #expect(JSONValue(parsing: text.utf8) == nil)
  }

  @Test func refusesBytesThatAreNoText() {
    #expect(JSONValue(parsing: [0x22, 0xFF, 0x22] as [UInt8]) == nil)
    #expect(JSONValue(parsing: [0x22, 0xC3, 0x22] as [UInt8]) == nil)
  }

  @Test func leavesOutWhatIsNestedTooDeeply() {
    func nested(_ depth: Int) -> String {
      String(repeating: "[", count: depth) + "\"]\"" + String(repeating: "]", count: depth)
    }
    let value = JSONValue(parsing: #"{"deep": \#(nested(100_000)), "flat": 1}"#.utf8)
    #expect(value?["flat"] == 1)
    #expect(value?["deep"]?[0]?[0] != nil)
    #expect((0..<31).reduce(JSONValue(parsing: nested(32).utf8)) { value, _ in value?[0] } == .array(["]"]))
    #expect((0..<32).reduce(JSONValue(parsing: nested(33).utf8)) { value, _ in value?[0] } == .null)
    #expect(JSONValue(parsing: String(repeating: #"{"a":"#, count: 100_000).utf8) == nil)
  }

  @Test func joinsTheKeysOfNestedObjects() {
    let text = #"{"a": {"b": {"c": "d"}, "e": 1.5}, "f": true, "g": [1], "h": null, "i": 7}"#
    #expect(JSONValue(parsing: text.utf8)?.fields == ["a.b.c": "d", "a.e": "1.5", "f": "true", "i": "7"])
    let long = String(repeating: "k", count: 100_000)
    let many = (0..<100_000).map { "\"\($0)\": 0" }.joined(separator: ",")
    #expect(JSONValue(parsing: #"{"\#(long)": {\#(many)}}"#.utf8)?.fields.isEmpty == true)
    #expect(JSONValue(parsing: "{\(many)}".utf8)?.fields.count == 2000)
  }

  // MARK: Random values

  @Test(arguments: 1...200 as ClosedRange<UInt64>)
  func readsWhatIsWritten(seed: UInt64) throws {
    var generator = SeededGenerator(seed: seed)
    let value = Self.value(depth: 0, &generator)
    #expect(JSONValue(parsing: value.line.utf8) == value)
    #expect(JSONValue(parsing: value.text.utf8) == value)
  }

  /// Damaged text must be read as Foundation reads it, or refused as Foundation refuses it.
  @Test(arguments: 1...200 as ClosedRange<UInt64>)
  func agreesWithFoundation(seed: UInt64) throws {
    var generator = SeededGenerator(seed: seed)
    let characters = Array(#"{}[]:,"\0123-+. tnu"#.utf8)
    for _ in 0..<50 {
      var text = Array(Self.value(depth: 0, &generator).line.utf8)
      for _ in 0..<Int.random(in: 1...3, using: &generator) {
        let place = Int.random(in: text.indices, using: &generator)
        if text[place] < 0x80 { text[place] = characters.randomElement(using: &generator) ?? 0 }
      }
      let isValid = (try? JSONSerialization.jsonObject(with: Data(text), options: .fragmentsAllowed)) != nil
      let value = JSONValue(parsing: text)
      #expect((value != nil) == isValid, "\(String(decoding: text, as: UTF8.self))")
    }
  }

  private static func value(depth: Int, _ generator: inout SeededGenerator) -> JSONValue {
    switch Int.random(in: 0..<(depth < 5 ? 8 : 5), using: &generator) {
    case 0: return .boolean(Bool.random(using: &generator))
    case 1: return .integer(Int.random(in: .min ... .max, using: &generator))
    case 2: return .number(Double.random(in: -1...1, using: &generator))
    case 3, 4: return .string(text(&generator))
    case 5: return .array((0..<4).map { _ in value(depth: depth + 1, &generator) })
    default:
      return .object((0..<4).map { _ in JSONMember(text(&generator), value(depth: depth + 1, &generator)) })
    }
  }

  private static func text(_ generator: inout SeededGenerator) -> String {
    let scalars = Array("ab\"\\/\n\t\u{1}\u{7F}é€𝄞\u{2028}".unicodeScalars)
    var text = ""
    for _ in 0..<Int.random(in: 0...6, using: &generator) {
      text.unicodeScalars.append(scalars.randomElement(using: &generator) ?? "a")
    }
    return text
  }
}
