import Testing

@testable import JSON
import Model

@Suite("Values as JSON")
struct JSONEncodingTests {
  private struct Numbers: Encodable {
    var small: Int8 = -3
    var large: UInt64 = 7
    var share: Float = 0.5
    var missing: Int?
    var unnamed: [String]?
    var present: Double? = 2
    var flags = [true, false]
    var names: [String?] = ["pg1", nil]
    var empty: [Int] = []
  }

  @Test func haveTheOrderOfTheDeclarationAndNullForWhatIsMissing() throws {
    #expect(
      try JSONValue(encoding: Numbers()).line
        == #"{"small":-3,"large":7,"share":0.5,"missing":null,"unnamed":null,"present":2,"flags":[true,false],"#
        + #""names":["pg1",null],"empty":[]}"#
    )
  }

  private enum Choice: Encodable {
    case nothing
    case some(place: String, lines: [Int])
  }

  @Test func endWhatTheyBegan() throws {
    let choices: [Choice] = [.nothing, .some(place: "pg1", lines: [1, 2]), .nothing]
    #expect(
      try JSONValue(encoding: ["a": choices])
        == ["a": [["nothing": [:]], ["some": ["place": "pg1", "lines": [1, 2]]], ["nothing": [:]]]]
    )
  }

  @Test func areRefusedIfJSONCannotHoldThem() {
    #expect(throws: EncodingError.self) { try json([UInt64.max]) }
    #expect(throws: EncodingError.self) { try json([Double.infinity]) }
  }

  @Test func areHandedOverInParts() throws {
    let texts = [String](repeating: String(repeating: "x", count: 1_000), count: 200)
    var parts: [[UInt8]] = []
    try json(texts) { parts.append($0) }
    #expect(parts.count > 2)
    #expect(JSONValue(parsing: Array(parts.joined())) == .array(texts.map { .string($0) }))
  }

  @Test func areWrittenOnOneLineOrIndented() {
    let value: JSONValue = ["a": [1, .number(0.5), [], [:]], "b": ["c": .null, "d": true], "e": "text"]
    #expect(value.line == #"{"a":[1,0.5,[],{}],"b":{"c":null,"d":true},"e":"text"}"#)
    #expect(value.text.hasPrefix("{\n  \"a\": [\n    1,\n    0.5,\n    [],\n    {}\n  ],\n  \"b\": {"))
  }
}
