import Analyzer
import Model
import Parsers
import TestSupport
import Testing

@testable import Reading

@Suite("An application's data is hidden in its attempts")
struct ClientValuesTests {
  private func hidden(_ line: String) -> String {
    var recognizer = Recognizer(.bundled)
    return ClientValues.hidden(in: line, &recognizer)
  }

  @Test(arguments: [
    (
      #"failed {"name":"Ann Lee","tries":3,"card":5555555555554444}"#,
      #"failed {"name":"[hidden]","tries":3,"card":[hidden]}"#
    ),
    ("saved ann@example.org session=a1b2c3d4 took=3.5ms", "saved [hidden] session=[hidden] took=3.5ms"),
    ("owner=annlee=ok", "owner=[hidden]=ok"),
    ("{'code': '481516'}", "{'code': '[hidden]'}"),
  ])
  func data(line: String, expected: String) { #expect(hidden(line) == expected) }

  @Test(arguments: [
    "failed to connect to `host=db.example.com user=app database=shop`: connection refused",
    "cannot reach postgres://app@db.example.com:5432/shop", "stats attempts=105 ok=84 state=down",
    #"{"cause":"server closed the connection unexpectedly"}"#,
  ])
  func evidence(line: String) { #expect(hidden(line) == line) }

  @Test("Hiding twice changes nothing more, whatever the line is")
  func anyLine() {
    var generator = SeededGenerator(seed: 1)
    let pieces = ["\"", "'", ":", "=", "@", " ", "\\", "name", "ann.lee", "example.org", "12345678901", "{", ",", "é"]
    for _ in 0..<300 {
      let line = (0..<Int.random(in: 0..<12, using: &generator)).map { _ in
        pieces.randomElement(using: &generator) ?? ""
      }
      let once = hidden(line.joined())
      #expect(hidden(once) == once, "\(line.joined())")
    }
  }
}
