import Analyzer
import Model
import Parsers
import TestSupport
import Testing

@testable import Reading

@Suite("Only known text is shown")
struct DisclosureTests {
  private static let server = "2025-08-10 21:57:58.721 UTC [33] "

  private func shown(_ lines: [String]) -> [String] {
    let bytes = lines.map { Array($0.utf8)[...] }
    return zip(lines, StreamDisclosure(.bundled).shown(bytes)).map {
      $1.map { String(decoding: $0, as: UTF8.self) } ?? $0
    }
  }

  @Test(arguments: [
    ("DETAIL:  Key (email)=(ann@example.org) already exists.", "DETAIL:  Key (email)=([hidden]) already exists."),
    (
      #"ERROR:  invalid input syntax for type integer: "a "b" c""#,
      #"ERROR:  invalid input syntax for type integer: "[hidden]""#
    ),
    ("DETAIL:  Failing row contains (4711, x, null).", "DETAIL:  Failing row contains ([hidden])."),
    (#"ERROR:  column "ann" does not exist"#, #"ERROR:  column "[hidden]" does not exist"#),
    ("STATEMENT:  INSERT INTO people VALUES ('Ann', 7)", "STATEMENT:  INSERT INTO people VALUES ([hidden])"),
    (
      "LOG:  duration: 1.204 ms  statement: UPDATE people SET qx = 7",
      "LOG:  duration: 1.204 ms  statement: UPDATE people SET [hidden] = [hidden]"
    ),
  ])
  func statements(message: String, expected: String) {
    #expect(shown([Self.server + message]) == [Self.server + expected])
  }

  @Test(arguments: [
    #"ERROR:  duplicate key value violates unique constraint "people_pkey""#,
    #"ERROR:  could not extend file "base/5/16384": No space left on device"#,
    #"FATAL:  password authentication failed for user "billing""#,
    #"STATEMENT:  START_REPLICATION SLOT "pg1" 0/3000000 TIMELINE 1"#,
  ])
  func knownMessages(message: String) { #expect(shown([Self.server + message]) == [Self.server + message]) }

  @Test(arguments: [
    (#"failed {"name":"Zoe Quinn","id":5555555555554444}"#, #"failed {"name":"[hidden]","id":null}"#),
    ("saved zoe@example.org in 3.5ms", "saved [hidden] in 3.5ms"), ("ok 555-123-456", "ok [hidden]"),
    (
      #"{"msg": "insert ok", "name": "Will Long", "qx": 43, "qy": -0.1278}"#,
      #"{"msg": "insert ok", "name": "[hidden]", "[hidden]": null, "[hidden]": null}"#
    ),
    ("Failing row contains (9, Will Long, 737).", "Failing row contains ([hidden], [hidden], [hidden])."),
    ("Write Failed for will.long@example.org", "Write Failed for [hidden]"), ("POST / 503", "POST / 503"),
    ("ok=1200 failed=3", "ok=1200 failed=3"),
    (
      #"Zoe: connection to server at "lb-east" (192.0.2.7), port 5000 failed: Connection refused"#,
      #"[hidden]: connection to server at "lb-east" (192.0.2.7), port 5000 failed: Connection refused"#
    ),
  ])
  func clients(message: String, expected: String) {
    let head = "2025-08-10 21:57:58,721 INFO "
    #expect(shown([head + message]) == [head + expected])
  }

  @Test(
    "A collector's wrapper stays",
    arguments: [
      "pg1  | %", "2025-08-10T21:57:58+0000 pg1 postgres[7]: %",
      #"{"log":"%\n","stream":"stderr","time":"2025-08-10T21:57:58.000000000Z"}"#,
    ]
  )
  func wrappers(form: String) {
    func wrapped(_ value: String) -> [String] {
      [Self.server + "ERROR:  syntax error at or near \"\(value)\"", Self.server + "STATEMENT:  SELECT", "\t" + value]
        .map {
          form.replacing(
            "%",
            with: form.hasPrefix("{") ? $0.replacing("\"", with: "\\\"").replacing("\t", with: "\\t") : $0
          )
        }
    }
    #expect(shown(wrapped("Zoe")) == wrapped("[hidden]"))
  }

  @Test("No planted word stays, and hiding twice changes nothing more")
  func anyLine() {
    var generator = SeededGenerator(seed: 1)
    let pieces = [
      "\"", "'", ":", "=", "@", " ", "\\\\", "(", ")", "»", "name", " qzxv ", " 48151623 ", "{", ",", "é", "failed",
    ]
    var changed: [String] = []
    for head in [Self.server + "ERROR:  ", Self.server + "CONTEXT:  ", "21:57:58 "] {
      let lines = (0..<150).map { _ in
        head
          + (0..<Int.random(in: 1..<12, using: &generator)).compactMap { _ in pieces.randomElement(using: &generator) }
          .joined()
      }
      let once = shown(lines)
      #expect(once.filter { $0.contains("qzxv") || $0.contains("48151623") } == [])
      changed += zip(once, shown(once)).filter { $0 != $1 }.map(\.0)
    }
    #expect(changed.filter { !$0.contains("[hidden]'") } == [])
    withKnownIssue("A closing quote before a word reads as an apostrophe, so the second pass hides the rest, too") {
      #expect(changed == [])
    }
  }

  @Test func theWordsOfAPattern() {
    let known = ParserCatalogue.bundled.words
    #expect(["failures", "successfully", "Inserted", "REFUSED"].allSatisfy { known.contains(ArraySlice($0.utf8)) })
    #expect(!["Miller", "Smith", "PRIVATE"].contains { known.contains(ArraySlice($0.utf8)) })
  }
}
