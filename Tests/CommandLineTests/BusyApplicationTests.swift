import JSON
import TestSupport
import Testing

@Suite("An application that writes nearly all lines")
struct BusyApplicationTests {
  private static let forms: [@Sendable (Int) -> String] = [
    { "GET /api/users/\($0) 200 \($0 % 97).5 ms" },
    { #"{"level":"info","msg":"request completed","trace":"\#(String($0 &* 2_654_435_761, radix: 16))"}"# },
    { #"192.0.2.\#($0 % 200) - - "GET /health HTTP/1.1" 200 \#($0) "-" "Mozilla/5.0 (X11; Linux x86_64) and so on""# },
  ]

  @Test("A driver's error is found, and every line is counted", arguments: 0..<forms.count)
  func driversError(form: Int) throws {
    var lines = (0..<14_000).map { "app | " + Self.forms[form]($0) }
    let places = [12_003, 12_777, 13_501]
    let error = #" psycopg2.OperationalError: connection to server at "haproxy", port 5000 failed: Connection refused"#
    for place in places { lines[place] += error }
    let log = lines.joined(separator: "\n") + "\n"
    let events = try failscope("events", input: .text(log)).output
    for place in places.suffix(1) { #expect(events.contains("app:\(place + 1)")) }
    let report = JSONValue(parsing: try failscope("analyze --json", input: .text(log)).output.utf8)
    #expect(report?["input"]?["lines"]?.integer == lines.count)
  }

  @Test("A server that starts in the same container is read")
  func server() throws {
    let lines = (0..<12_000).map { "db | " + Self.forms[0]($0) + "\n" }.joined()
    let ready = "db | 2026-05-12 10:00:00.000 UTC [1] LOG:  database system is ready to accept connections\n"
    #expect(try failscope("events", input: .text(lines + ready)).output.contains("server.ready"))
  }
}
