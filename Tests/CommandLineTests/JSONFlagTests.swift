import TestSupport
import Testing

@Suite("--json")
struct JSONFlagTests {
  private static let report = Sample.seedFailover.golden("report.json")

  @Test(arguments: [
    failover, "timeline \(failover)", "stats \(report)", "diff \(report) \(report)", "audit lab/conf",
    "check --report \(report) --patronictl-list -",
  ])
  func isShortForFormatJSON(line: String) throws {
    let listing = #"[{"Member": "pg2", "Role": "Leader", "State": "running", "TL": 3}]"#
    let outputs = try ["--json", "--format json"].map {
      try failscope("\(line) \($0)", input: .text(listing)).output.split(separator: "\n")
        .filter { !$0.contains("checked_at") }
    }
    #expect(outputs[0].first == "{")
    #expect(outputs[0] == outputs[1])
  }

  @Test(arguments: ["tail", "events", "monitor --dsn host=/no/such"])
  func commandsThatWriteLinesNameTheirFormat(line: String) throws {
    let outcome = try failscope("\(line) --json")
    #expect(outcome.status == 64)
    #expect(outcome.errors.contains("--format ndjson"))
  }

  @Test(arguments: ["analyze", "kube", "stats"])
  func contradictsAnotherFormat(command: String) throws {
    let outcome = try failscope("\(command) --json --format html")
    #expect(outcome.status == 64)
    #expect(outcome.errors.contains("--json does not work with --format html."))
  }
}
