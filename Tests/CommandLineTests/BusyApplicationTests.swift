import JSON
import Model
import TestSupport
import Testing

@Suite("An application that writes nearly all lines")
struct BusyApplicationTests {
  private static let forms: [@Sendable (Int) -> String] = [
    { "GET /api/users/\($0) 200 \($0 % 97).5 ms" },
    { "GET /api/items/\($0) took \($0 % 97) ms " },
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

  /// One request's lines, given its time and its number.
  private static let requests: [@Sendable (String, Int) -> [String]] = [
    { time, number in
      [
        "\(time) Started POST /api/orders/\(number) for the user with the usual browser",
        "\(time) Processing by OrdersController as JSON with these parameters",
        "\(time) Completed 200 OK in \(number % 90)ms (Views: 0.3ms | ActiveRecord: 1.2ms)",
      ]
    },
    { time, number in ["[\(time): INFO/MainProcess] Task shop.resize[\(number)] received"] },
    { time, number in ["[\(time)] \(number % 3 == 0 ? "POST" : "GET") /cart 200", "\(time) \(number)"] },
    { time, number in ["[web] \(time): served request \(number)"] },
    { _, number in [#"web.1 {"level":"info","msg":"served request \#(number)"}"#] },
  ]

  @Test("The incident is that of the cluster's lines alone", arguments: 0..<requests.count)
  func story(form: Int) throws {
    let cluster = try Repository.text("samples/seed-failover/compose.log")
    let end = Instant(milliseconds: 1_754_863_081_000)
    let requests = (0..<6000).flatMap { number in
      let time = (end - Double(6000 - number) * 0.2).rfc3339.dropLast().replacing("T", with: " ")
      return Self.requests[form](time.replacing(".", with: ",").description, number)
    }
    func summary(of log: String) throws -> [String?] {
      let report = JSONValue(parsing: try failscope("analyze --json", input: .text(log)).output.utf8)
      let members = report?["input"]?["sources"]?.elements?.compactMap { $0["member"]?.string } ?? []
      return [report?["verdict"]?["headline"]?.string] + members.sorted()
    }
    #expect(try summary(of: requests.map { "app-1      | \($0)\n" }.joined() + cluster) == summary(of: cluster))
  }

  @Test("Lines without a time are dated as in the cluster's log alone", arguments: ["ordinary-stack", "switchover"])
  func untimedLines(sample: String) throws {
    let cluster = try Repository.text("samples/\(sample)/compose.log")
    func times(in log: String) throws -> [String] {
      let events = try failscope("events --format ndjson", input: .text(log)).output.split(separator: "\n")
      return events.compactMap { JSONValue(parsing: $0.utf8)?["at"]?.string }
    }
    let requests = String(repeating: "shop-1 | GET /items/7 200\n", count: 10)
    let alone = try times(in: cluster)
    #expect(alone.count > 100)
    #expect(try times(in: cluster.replacing("\n", with: "\n" + requests)) == alone)
  }

  @Test("A fast probe is read to its end", arguments: [[], ["connecting to the shop", "reading the newest row back"]])
  func probe(otherLines: [String]) throws {
    let start = Instant(milliseconds: 1_754_863_081_000)
    let lines = (0..<6000).flatMap { number in
      (otherLines + ["inserted order \(number) into the table of orders"]).map {
        "probe | \((start + Double(number) * 0.1).rfc3339) \($0)\n"
      }
    }
    #expect(try failscope("events --show-secrets", input: .text(lines.joined())).output.contains("inserted order 5999"))
  }

  private static let refusal = "psycopg2.OperationalError: server closed the connection unexpectedly"

  private static func status(of log: String) throws -> String? {
    JSONValue(parsing: try failscope("analyze --json", input: .text(log)).output.utf8)?["verdict"]?["status"]?.string
  }

  /// A minute of a cluster that has just started.
  private static let cluster =
    "pg1 | 2026-05-12 10:00:00.000 UTC [1] LOG:  database system is ready to accept connections\n"
    + (1..<60).map { second in
      let time = "2026-05-12 10:00:\(second < 10 ? "0" : "")\(second)"
      return """
        pg1 | \(time),100 INFO: no action. I am (pg1), the leader with the lock
        pg2 | \(time),200 INFO: no action. I am (pg2), a secondary, and following a leader (pg1)

        """
    }.joined()

  @Test("An application's last error keeps its time, wherever Compose prints it")
  func lastError() throws {
    let error = "app | 2026-05-12 10:00:59,000 ERROR \(Self.refusal)\n"
    #expect(try Self.status(of: error + Self.cluster) == Self.status(of: Self.cluster + error))
    #expect(try failscope("events", input: .text(error + Self.cluster)).output.contains("10:00:59.000Z  app"))
  }

  @Test("Errors without times rule out an all-clear, whatever other lines follow", arguments: [0, 1000])
  func untimedErrors(laterRequests: Int) throws {
    let request = "app | GET /api/cart 200 3 ms\n"
    let errors = String(repeating: "app | \(Self.refusal)\n", count: 8)
    let log = String(repeating: request, count: 12_000) + errors + String(repeating: request, count: laterRequests)
    #expect(try Self.status(of: log + Self.cluster) == "unknown")
  }

  @Test("The first errors count, also in the form of Patroni's lines")
  func firstErrors() throws {
    let errors = [10, 20, 30].map { "app | 2026-05-12 10:00:\($0),000 ERROR: \(Self.refusal)\n" }.joined()
    let events = try failscope("events", input: .text(Self.cluster + errors)).output
    #expect(events.ranges(of: "client.connect_failed").count == 3)
  }

  @Test("A server that starts in the same container is read")
  func server() throws {
    let lines = (0..<12_000).map { "db | " + Self.forms[0]($0) + "\n" }.joined()
    let ready = "db | 2026-05-12 10:00:00.000 UTC [1] LOG:  database system is ready to accept connections\n"
    #expect(try failscope("events", input: .text(lines + ready)).output.contains("server.ready"))
  }
}
