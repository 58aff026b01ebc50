import Model
import Foundation
import TestSupport
import Testing

/// Runs the program against servers that answer as the stores' documentation says.
@Suite("Reports from log stores", .slow)
struct StoreReportTests {
  enum Store: String, CaseIterable {
    case loki
    case victorialogs
    case elasticsearch

    var name: String {
      switch self {
      case .loki: "Loki"
      case .victorialogs: "VictoriaLogs"
      case .elasticsearch: "Elasticsearch"
      }
    }

    func address(_ port: Int) -> String {
      switch self {
      case .loki: "loki://127.0.0.1:\(port)/?{namespace=\"db\"}"
      case .victorialogs: "victorialogs://127.0.0.1:\(port)"
      case .elasticsearch: "elasticsearch://127.0.0.1:\(port)/filebeat-*"
      }
    }
  }

  struct Run {
    var report: Report
    var outcome: BuiltProgram.Outcome
  }

  static func analyze(_ arguments: [String], environment: [String: String] = [:]) throws -> Run {
    let outcome = try BuiltProgram(["analyze", "--format", "json"] + arguments, environment: environment).run()
    let report = try JSONDecoder().decode(Report.self, from: Data(outcome.output.utf8))
    return Run(report: report, outcome: outcome)
  }

  /// What must not depend on where the lines were.
  static func outline(_ report: Report) -> [String] {
    report.incidents.map { incident in
      let phases = incident.phases.map { "\($0.name.rawValue) \($0.from) \($0.duration ?? -1)" }
      return "\(incident.title) \(incident.startedAt) \(incident.rootCause.code) \(phases)"
        + " \(incident.impact.writeOutage?.duration ?? -1)"
    }
  }

  private static let evening = ["--since", "2025-08-10 12:00", "--until", "2025-08-10 23:00"]

  @Test("the recorded failover is reported as from its file", arguments: Store.allCases)
  func failover(store: Store) throws {
    let server = try StoreServer("store_server.py", [store.rawValue, "failover"])
    let stored = try Self.analyze([store.address(server.port)] + Self.evening)
    let filed = try Self.analyze(["samples/seed-failover/compose.log"])
    #expect(stored.outcome.status == 0, "\(stored.outcome.errors)")
    #expect(Self.outline(stored.report) == Self.outline(filed.report))
    #expect(stored.report.input.lines == filed.report.input.lines)
    #expect(stored.report.verdict.status == filed.report.verdict.status)
    #expect(stored.report.input.sources.allSatisfy { $0.path == store.address(server.port) || $0.path.contains(":") })
  }

  @Test("damage from fifty minutes ago is found without --all", arguments: Store.allCases)
  func damage(store: Store) throws {
    let server = try StoreServer("store_server.py", [store.rawValue, "damage"])
    let run = try Self.analyze([store.address(server.port)] + Self.evening)
    #expect(run.report.verdict.headline.contains("damaged"), "\(run.report.verdict.headline)")
  }

  @Test("of 10 GB in a month with three failovers, less than 1 % is fetched", arguments: Store.allCases)
  func month(store: Store) throws {
    let server = try StoreServer("store_server.py", [store.rawValue, "busy-month"])
    let run = try Self.analyze([store.address(server.port), "--since", "2025-08-10", "--until", "2025-09-09"])
    #expect(run.outcome.status == 0, "\(run.outcome.errors)")
    #expect(run.report.incidents.compactMap(\.newPrimary) == ["pg2", "pg1", "pg2"])
    // Weeks that were not fetched are no outage.
    #expect(run.report.incidents.compactMap(\.impact.writeOutage?.duration).map { $0.rounded() } == [36, 36, 36])
    let size = try #require(server.start.size)
    #expect(size > 10_000_000_000)
    let sent = try #require(try server.account().sent)
    #expect(sent < size / 100, "\(sent) of \(size) bytes")
  }

  @Test(
    "numbered lines come once each, over page ends and full hours",
    arguments: Store.allCases,
    [[], ["slow"], ["greedy"], ["cut", "cut"]]
  )
  func numbered(store: Store, faults: [String]) throws {
    let server = try StoreServer("store_server.py", [store.rawValue, "numbered"] + faults)
    let outcome = try BuiltProgram(["events", store.address(server.port), "--all"] + Self.evening).run()
    #expect(outcome.status == 0, "\(outcome.errors)")
    #expect(
      outcome.output.split(separator: "\n").compactMap { Int($0.split(separator: "=").last ?? "") }.sorted()
        == Array(1...3000)
    )
  }

  @Test("busy servers and cut connections neither lose nor repeat a line", arguments: Store.allCases)
  func faults(store: Store) throws {
    let server = try StoreServer("store_server.py", [store.rawValue, "failover", "429", "503", "ok", "cut", "500"])
    let run = try Self.analyze([store.address(server.port)] + Self.evening)
    #expect(run.outcome.status == 0, "\(run.outcome.errors)")
    #expect(run.report.input.lines == 128)
  }

  @Test("of lines with one time, those that the store does not send are named", arguments: Store.allCases)
  func crowd(store: Store) throws {
    let server = try StoreServer("store_server.py", [store.rawValue, "crowd"])
    let run = try Self.analyze([store.address(server.port), "--all"] + Self.evening)
    switch store {
    case .loki: #expect(run.report.input.lines == 5128)
    case .elasticsearch: #expect(run.report.input.lines == 10_128)
    case .victorialogs: #expect(run.report.input.lines == 12_128)
    }
    let isWhole = store == .victorialogs
    #expect(run.outcome.status == (isWhole ? 0 : 1))
    #expect(run.outcome.errors.contains("lines have the time 2025-08-10T21:57:20.333") == !isWhole)
    #expect(run.report.input.warnings.contains { $0.contains("lines have the time") } == !isWhole)
  }

  @Test("a shard that does not answer is a loss, and the lines of the others are read")
  func unassignedShard() throws {
    let server = try StoreServer("store_server.py", ["elasticsearch", "failover", "red", "red"])
    let run = try Self.analyze([Store.elasticsearch.address(server.port)] + Self.evening)
    #expect(run.outcome.status == 1)
    #expect(run.report.input.lines == 128)
    #expect(run.report.input.warnings.count { $0.contains("shards") } == 1)
  }

  @Test("documents without a known text field are a loss", arguments: [Store.elasticsearch, .victorialogs])
  func unknownField(store: Store) throws {
    let server = try StoreServer("store_server.py", [store.rawValue, "failover", "field"])
    let run = try Self.analyze([store.address(server.port), "--all"] + Self.evening)
    #expect(run.outcome.status == 1)
    #expect(run.outcome.errors.contains("2 documents have no text in a known field"), "\(run.outcome.errors)")
  }

  @Test("Loki gets the user's credentials, and nobody else sees them")
  func credentials() throws {
    let server = try StoreServer("store_server.py", ["loki", "failover", "ok", "401"])
    let variables = [
      "LOKI_ADDR": "http://127.0.0.1:\(server.port)", "LOKI_USERNAME": "me", "LOKI_PASSWORD": "tr0ub4dor",
      "LOKI_ORG_ID": "shop",
    ]
    let first = try Self.analyze(["loki://?{namespace=\"db\"}", "--all"] + Self.evening, environment: variables)
    #expect(try server.account().logins == ["Basic bWU6dHIwdWI0ZG9y shop -"])
    #expect(!first.outcome.output.contains("tr0ub4dor"))
    let address = "loki://me:tr0ub4dor@127.0.0.1:\(server.port)/?{namespace=\"db\"}"
    let refused = try BuiltProgram(["analyze", address]).run()
    #expect(refused.status == 1)
    #expect(refused.errors.contains("HTTP status 401") && !refused.errors.contains("tr0ub4dor"))
    let unescaped = try BuiltProgram(["analyze", address.replacing("me:", with: "me:a/")]).run()
    #expect(unescaped.errors.contains("%2F") && !unescaped.errors.contains("tr0ub4dor"))
    let mixed = ["samples/healthy", "loki+https://?{a=\"b\"}"]
    #expect(try Self.analyze(mixed, environment: variables).outcome.errors.contains("asks for TLS"))
  }

  @Test("a file that is missing forbids the all-clear, as a store does")
  func missingFile() throws {
    #expect(try Self.analyze(["samples/healthy", "missing.log"]).report.verdict.status == .unknown)
  }

  @Test("a store that cannot be reached leaves the report on the other files")
  func unreachable() throws {
    let listener = try SilentListener()
    let port = listener.port
    _ = consume listener
    let run = try Self.analyze(["samples/seed-failover/compose.log", "loki://127.0.0.1:\(port)/?{a=\"b\"}"])
    #expect(run.outcome.status == 1)
    #expect(run.outcome.errors.contains("connection refused"))
    #expect(run.report.incidents.count == 1)
  }

  @Test(
    "wrong addresses and options are explained",
    arguments: [
      ("loki://127.0.0.1:1/", "say which streams to read"), ("loki://?{a=\"b\"}", "set LOKI_ADDR"),
      ("cloudwatch://", "name the log group"),
    ]
  )
  func mistakes(address: String, answer: String) throws {
    let outcome = try BuiltProgram(["analyze", address]).run()
    #expect(outcome.status == 1)
    #expect(outcome.errors.contains(answer), "\(outcome.errors)")
  }

  @Test("an answer that is none is said in one harmless line", arguments: Store.allCases)
  func junk(store: Store) throws {
    let server = try StoreServer("store_server.py", [store.rawValue, "failover", "junk"])
    let outcome = try BuiltProgram(["analyze", store.address(server.port)]).run()
    #expect(outcome.status == 1)
    #expect(outcome.errors.hasSuffix("the answer is not that of \(store.name).\n"), "\(outcome.errors)")
    #expect(!outcome.errors.contains("\u{1b}"))
  }

  @Test("nothing is called well if lines are missing, also in a bundle")
  func missingEnd() throws {
    let server = try StoreServer("store_server.py", ["loki", "busy-month", "ok", "ok", "junk", "ok", "ok", "junk"])
    let arguments = [
      Store.loki.address(server.port), "--all", "--since", "2025-08-14 21:00", "--until", "2025-08-14 22:10",
    ]
    let run = try Self.analyze(arguments)
    #expect(run.outcome.status == 1)
    #expect(run.report.incidents.isEmpty && run.report.verdict.status == .unknown)
    #expect(run.report.verdict.headline.contains("lines after 2025-08-14 21:00 UTC are missing"))
    #expect(run.report.coverage.last?.component == "loki")
    let scratch = try ScratchDirectory()
    _ = try BuiltProgram(["bundle"] + arguments + ["--output", scratch.path("case.tar.zst")]).run()
    #expect(try Self.analyze([scratch.path("case.tar.zst")]).report.verdict == run.report.verdict)
  }

  @Test("Ctrl-C leaves a report on what came, and no file")
  func interruption() throws {
    let server = try StoreServer("store_server.py", ["loki", "month", "ok", "ok", "429", "429", "429", "429", "429"])
    let scratch = try ScratchDirectory()
    let output = try scratch.write("", to: "report")
    let process = try BuiltProgram(
      [
        "analyze", Store.loki.address(server.port), "--all", "--since", "2025-08-14", "--until", "2025-08-16",
        "--format", "json", "--output", output,
      ],
      environment: ["TMPDIR": scratch.url.path]
    ).process(scratch: scratch.url)
    try process.run()
    while try server.account().queries?.count ?? 0 < 2 { Thread.sleep(forTimeInterval: 0.05) }
    Thread.sleep(forTimeInterval: 0.3)
    process.interrupt()
    process.waitUntilExit()
    #expect(process.terminationReason == .exit && process.terminationStatus == 1)
    let report = try JSONDecoder().decode(Report.self, from: Data(contentsOf: URL(fileURLWithPath: output)))
    #expect(report.input.lines > 0)
    #expect(report.input.warnings.contains { $0.contains("stopped with Ctrl-C") })
    #expect(try scratch.names() == ["report"])
  }
}
