@testable import Analyzer
@testable import Diagnosis
import Model
import Foundation
@testable import Reading
import TestSupport
import Testing

/// Routine lines may be let go of, but nothing in a report may change for it.
struct FoldingTests {
  private static let root = Repository.root
  private static let catalogue = ParserCatalogue.bundled

  /// Tighter than what the program uses, so that short logs are folded too.
  private static let tight = RoutineFolding(window: 20_000, allowance: 0)

  @Test(arguments: ["healthy", "seed-failover", "switchover", "postmaster-killed", "paused-cluster"])
  func keepsTheReportOnSample(_ name: String) {
    let folder = Self.root.appending(path: "samples/\(name)").path
    let (whole, folded) = (Self.analysis([folder], .none), Self.analysis([folder], Self.tight))
    Self.expectSame(folded.report, whole.report, name)
  }

  /// Everything is the same but the bounds of the clocks, which fewer pairs of lines tell a few milliseconds differently.
  private static func expectSame(_ folded: Report, _ whole: Report, _ name: String) {
    #expect(withoutBounds(folded) == withoutBounds(whole), "\(name)")
    for (left, right) in zip(folded.input.sources, whole.input.sources) {
      #expect(abs((left.clock.lower ?? 0) - (right.clock.lower ?? 0)) < 0.05, "\(name), \(left.name)")
      #expect(abs((left.clock.upper ?? 0) - (right.clock.upper ?? 0)) < 0.05, "\(name), \(left.name)")
    }
  }

  /// The report without what the bounds of the clocks go into: their own, and those of the outages.
  private static func withoutBounds(_ report: Report) -> Report {
    var report = report
    for index in report.incidents.indices {
      report.incidents[index].impact.writeOutage?.minimum = nil
      report.incidents[index].impact.writeOutage?.maximum = nil
      report.incidents[index].impact.readOutage?.minimum = nil
      report.incidents[index].impact.readOutage?.maximum = nil
      for other in report.incidents[index].impact.otherWriteOutages.indices {
        report.incidents[index].impact.otherWriteOutages[other].minimum = nil
        report.incidents[index].impact.otherWriteOutages[other].maximum = nil
      }
      for other in report.incidents[index].impact.otherReadOutages.indices {
        report.incidents[index].impact.otherReadOutages[other].minimum = nil
        report.incidents[index].impact.otherReadOutages[other].maximum = nil
      }
    }
    for index in report.input.sources.indices {
      report.input.sources[index].clock.lower = nil
      report.input.sources[index].clock.upper = nil
    }
    return report
  }

  @Test func foldsWhatIsRoutine() {
    let folder = Self.root.appending(path: "samples/healthy").path
    let (whole, folded) = (Self.analysis([folder], .none), Self.analysis([folder], Self.tight))
    #expect(folded.events.count < whole.events.count)
    let missing = folded.events.reduce(0) { $0 + ($1.event.folded?.count ?? 0) }
    #expect(folded.events.count + missing == whole.events.count)
  }

  @Test func foldsBesideAJobThatKeepsEnding() throws {
    let scratch = try ScratchDirectory()
    let rounds = (0..<1200).map { round in
      let time = String(format: "2026-07-01 %02d:%02d:%d0,000", round / 360, round / 6 % 60, round % 6)
      return "pg1 | \(time) INFO: no action. I am (pg1), the leader with the lock\n"
        + (round % 2 == 0 ? "backup | done\nbackup exited with code 0\n" : "")
    }
    let log = try scratch.write(rounds.joined() + "pg1 exited with code 137\n", to: "compose.log")
    let (whole, folded) = (Self.analysis([log], .none), Self.analysis([log], Self.tight))
    #expect(folded.events.count { $0.event.kind == .agentHeartbeat } < 400)
    #expect(folded.report.verdict == whole.report.verdict && folded.report.incidents == whole.report.incidents)
  }

  /// Where hardly any look at a clock is kept, its bounds are wider; what is told of incidents is the same.
  @Test func keepsWhatIsToldOfIncidentsWithFewReadings() throws {
    let samples = ["healthy", "seed-failover", "switchover", "postmaster-killed", "paused-cluster"]
    let inputs = samples.map { [Self.root.appending(path: "samples/\($0)").path] }
    let folding = RoutineFolding(window: 45_000, allowance: 0, readings: 0)
    for input in inputs {
      let (whole, folded) = (Self.analysis(input, .none).report, Self.analysis(input, folding).report)
      #expect(folded.incidents.map(\.id) == whole.incidents.map(\.id), "\(input)")
      #expect(folded.incidents.map(\.title) == whole.incidents.map(\.title), "\(input)")
      #expect(folded.incidents.map(\.rootCause.code) == whole.incidents.map(\.rootCause.code), "\(input)")
      #expect(folded.incidents.map { $0.findings.map(\.code) } == whole.incidents.map { $0.findings.map(\.code) })
      #expect(folded.incidents.map { $0.remediation.map(\.code) } == whole.incidents.map { $0.remediation.map(\.code) })
      #expect(folded.findings.map(\.code) == whole.findings.map(\.code), "\(input)")
      #expect(folded.coverage.map(\.gaps.count) == whole.coverage.map(\.gaps.count), "\(input)")
      #expect(folded.verdict == whole.verdict, "\(input)")
    }
  }

  /// Messages without end are thinned out, and the report says so.
  @Test func thinsOutWhatComesBeyondMeasure() throws {
    let lines = (0..<400).map { "2026-03-01 \(Self.clock($0)).000 UTC [9] FATAL:  the database system is starting up" }
    let result = try Self.analysis(of: lines, RoutineFolding(count: 4, window: 500_000, allowance: 0, limit: 50))
    #expect(result.events.count < 100)
    #expect(result.report.input.eventCount == 400)
    #expect(result.report.input.warnings.contains { $0.contains("only counted") })
  }

  @Test(
    "The rounds of a loop are counted exactly, and folded unless the server is restarted with success",
    arguments: [false, true]
  )
  func loops(works: Bool) throws {
    let failing = ["starting PostgreSQL 16.4 on x86_64-pc-linux-gnu", "database system is shut down"]
    let messages = failing + (works ? ["database system is ready to accept connections"] : [])
    let lines = (0..<300).flatMap { round in
      messages.map { "2026-03-01 \(Self.clock(round * 10)).000 UTC [\(round + 9)] LOG:  \($0)\n" }
    }
    var (table, kept) = (SourceTable(), Classified())
    var scanner = InputScanner(input: .standardInput)
    var classifier = Classifier(catalogue: Self.catalogue, folding: RoutineFolding(allowance: 0, rounds: 20))
    let batch = scanner.feed(Array(lines.joined().utf8), into: &table)
    classifier.consume(try #require(batch), into: &kept)
    classifier.finish(into: &kept)
    #expect(kept.events.reduce(0) { $0 + 1 + ($1.folded?.count ?? 0) } == lines.count)
    #expect(works ? kept.events.count == lines.count : kept.events.count < 100)
    #expect(kept.events.map(\.line).max() == lines.count)
    #expect(kept.thinned.count == (works ? 0 : failing.count))
  }

  @Test(
    "What a running program repeats for different clients or files is no loop",
    arguments: [
      "pooler | TIME [1] WARNING C-0x55: shop/app@10.0.0.9:3NUMBER pooler error: query_wait_timeout",
      "pg1 | TIME [7] LOG:  archive command failed with exit code 1\n"
        + "pg1 | TIME [7] DETAIL:  The failed archive command was: cp pg_wal/00000001000000000000NUMBER /archive/",
    ]
  )
  func repetitions(template: String) throws {
    let lines = (0..<300).map { round in
      template.replacing("TIME", with: "2026-03-01 \(Self.clock(round)).000 UTC")
        .replacing("NUMBER", with: String(1000 + round))
    }
    let folded = try Self.analysis(of: lines, RoutineFolding(allowance: 0, rounds: 20))
    #expect(folded.events.count >= lines.count)
    #expect(try folded.report.incidents == Self.analysis(of: lines, .none).report.incidents)
  }

  @Test("A pooler's client counts once for its two lines, also if its port is used again", arguments: [10, 300])
  func rejectedClients(ports: Int) throws {
    let lines = (0..<300).flatMap { round in
      let time = "pooler | 2026-03-01 \(Self.clock(round)).000 UTC [1]"
      let client = "C-0x55: shop/app@10.0.0.9:\(30000 + round % ports)"
      let error = "no more connections allowed (max_client_conn)"
      return [
        "\(time) LOG \(client) closing because: \(error) (age=0s)", "\(time) WARNING \(client) pooler error: \(error)",
      ]
    }
    let report = try Self.analysis(of: lines, RoutineFolding(allowance: 0, rounds: 20)).report
    #expect(String(describing: report.incidents).contains("rejected 300 clients"))
    let flood = try Self.analysis(of: lines, RoutineFolding(allowance: 0, limit: 50)).report
    #expect(String(describing: flood.incidents).contains("rejected 300 clients"))
  }

  private static let crash = [
    "pg1 | TIME:03.000 UTC [9] LOG:  server process (PID 77) was terminated by signal 11: Segmentation fault",
    "pg1 | TIME:03.001 UTC [9] LOG:  terminating any other active server processes",
    "pg1 | TIME:03.200 UTC [9] LOG:  all server processes terminated; reinitializing",
    "pg1 | TIME:03.300 UTC [78] LOG:  database system was not properly shut down; automatic recovery in progress",
    "pg1 | TIME:03.400 UTC [78] LOG:  redo starts at 0/LSN",
    "pg1 | TIME:03.500 UTC [79] FATAL:  the database system is in recovery mode",
    "pg1 | TIME:0END.000 UTC [9] LOG:  database system is ready to accept connections",
  ]
  private static let flap = [
    "lb | TIME:01.000+00:00 lb haproxy[8]: Health check for server primary/pg1 failed, reason: Layer7 timeout, "
      + "check duration: 3002ms, status: 1/2 UP.",
    "lb | TIME:03.000+00:00 lb haproxy[8]: Server primary/pg1 is DOWN, reason: Layer7 timeout, check duration: 3002ms. "
      + "0 active and 0 backup servers left. 0 sessions active, 0 requeued, 0 remaining in queue.",
    "lb | TIME:0END.000+00:00 lb haproxy[8]: Server primary/pg1 is UP, reason: Layer7 check passed, code: 200, "
      + "check duration: 2ms. 1 active and 0 backup servers online. 0 sessions requeued, 0 total in queue.",
  ].map { $0.replacing("TIME", with: "DAYTMINUTE") }

  @Test("Each round of a loop with recoveries keeps its own downtime", arguments: [crash, flap])
  func relapses(round template: [String]) throws {
    let lines = (0..<200).flatMap { round -> [String] in
      let minute = String(Self.clock(round * 60).prefix(5))
      let beats = (1..<6).map { "pg1 | TIME:\($0)0,000 INFO: no action. I am (pg1), the leader with the lock" }
      return (["pg1 | TIME:00,000 INFO: no action. I am (pg1), the leader with the lock"] + template + beats).map {
        $0.replacing("TIME", with: "DAY MINUTE").replacing("DAY", with: "2026-03-01")
          .replacing("MINUTE", with: minute).replacing("END", with: String(5 + round * 7 % 5))
          .replacing("LSN", with: String(0xA0000 + round * 4096, radix: 16, uppercase: true))
      }
    }
    let folded = try Self.analysis(of: lines, RoutineFolding(allowance: 0, rounds: 20))
    let whole = try Self.analysis(of: lines, .none)
    #expect(folded.events.count * 2 < whole.events.count)
    #expect(folded.report.input.eventCount == whole.report.input.eventCount)
    #expect(whole.report.incidents.flatMap(\.impact.writeOutages).count == 200)
    #expect(folded.report.incidents.map(\.impact.writeOutages) == whole.report.incidents.map(\.impact.writeOutages))
    #expect(folded.report.incidents.map(\.title) == whole.report.incidents.map(\.title))
    #expect(folded.report.verdict == whole.report.verdict)
  }

  @Test("A routine line is folded whatever its length", arguments: [0, 400, 900])
  func longLines(padding: Int) throws {
    let lines = (0..<2000).map { second in
      "2026-03-01 \(Self.clock(second)).000 UTC [9] LOG:  duration: 1.000 ms  statement: INSERT INTO t VALUES ('"
        + String(repeating: "x", count: second.isMultiple(of: 3) ? 0 : padding) + "')"
    }
    let folded = try Self.analysis(of: lines, RoutineFolding(allowance: 0))
    let whole = try Self.analysis(of: lines, .none)
    #expect(folded.events.count < 200 && whole.events.count == lines.count)
    #expect(folded.events.allSatisfy { $0.event.text == whole.events[$0.event.line - 1].event.text })
  }

  @Test func countsFoldedWritesBetweenTwoRowCounts() throws {
    func round(_ second: Int, rows: Int? = nil) -> [String] {
      let time = "monitor | [2026-03-01 \(Self.clock(second))]"
      return ["\(time) WRITE: ID=\(second), Data='x'"]
        + (rows.map { ["\(time) READ: Total records=\($0), Latest: ID=\(second), Data='x'"] } ?? [])
    }
    let outage = (600..<610).map { "monitor | [2026-03-01 \(Self.clock($0))] WRITE ERROR: connection refused" }
    let lines =
      (0..<600).flatMap { round($0, rows: $0 < 4 ? $0 + 1 : nil) } + outage
      + (610..<620).flatMap { round($0, rows: $0 - 509) }
    let whole = try Self.analysis(of: lines, .none).report.incidents.map(\.impact.lostWrites.lower)
    #expect(whole == [500])
    #expect(try Self.analysis(of: lines, Self.tight).report.incidents.map(\.impact.lostWrites.lower) == whole)
  }

  @Test func tellsAFoldedLoopAsTheWholeOne() throws {
    let lines = (0..<300).flatMap { round -> [String] in
      let time = "2026-03-01 \(Self.clock(round * 10))"
      return [
        "pg1 | \(time),100 INFO: no action. I am (pg1), the leader with the lock",
        "probe | \(time),200 [INFO] Inserted row \(round)",
        "pg2 | \(time),300 INFO: starting as a secondary",
        "pg2 | \(time).400 UTC [\(round)] PANIC:  could not locate a valid checkpoint record",
        "pg2 | \(time),500 ERROR: postmaster is not running",
      ]
    }
    let folded = try Self.analysis(of: lines, RoutineFolding(allowance: 0, rounds: 20))
    let whole = try Self.analysis(of: lines, .none)
    #expect(folded.events.count * 3 < whole.events.count)
    #expect(
      folded.report.incidents.flatMap(\.timeline).map(\.summary)
        == whole.report.incidents.flatMap(\.timeline).map(\.summary)
    )
    #expect(folded.report.incidents.map(\.title) == whole.report.incidents.map(\.title))
    #expect(folded.report.coverage.map(\.gaps) == whole.report.coverage.map(\.gaps))
    #expect(folded.report.verdict == whole.report.verdict)
  }

  @Test func foldsLinesWhoseClockStandsStill() throws {
    let beat = "2026-03-01 10:00:00,100 INFO: no action. I am (pg1), the leader with the lock"
    var (table, kept) = (SourceTable(), Classified())
    var scanner = InputScanner(input: .standardInput)
    var classifier = Classifier(catalogue: Self.catalogue, folding: .inOrder)
    let batch = scanner.feed(Array(String(repeating: beat + "\n", count: 30_000).utf8), into: &table)
    classifier.consume(try #require(batch), into: &kept)
    #expect(kept.tallies.map(\.events) == [30_000])
    #expect(kept.events.count < 12_000)
  }

  /// That etcd is slow tells of etcd; what others wrote meanwhile is as ordinary as before.
  @Test func keepsSlowRequestsWithoutTheirNeighbours() throws {
    let beats = stride(from: 0, to: 3600, by: 10).map { second in
      (second, "pg1   | 2026-03-01 \(Self.clock(second)),100 INFO: no action. I am (pg1), the leader with the lock")
    }
    let warnings = (1800..<1805).map { second in
      let time = "2026-03-01T\(Self.clock(second)).500Z"
      let message = #""caller":"etcdserver/util.go:170","msg":"apply request took too long","took":"200ms""#
      return (second, #"etcd1 | {"level":"warn","ts":"\#(time)",\#(message)}"#)
    }
    let folding = RoutineFolding(allowance: 0)
    let lines = (beats + warnings).sorted { $0.0 < $1.0 }.map(\.1)
    let (idle, slow) = (try Self.analysis(of: beats.map(\.1), folding), try Self.analysis(of: lines, folding))
    #expect(slow.events.count { $0.event.kind == .dcsSlow } >= 3)
    #expect(slow.events.count { $0.event.kind == .agentHeartbeat } == idle.events.count)
  }

  @Test func findsAGapBetweenThinnedReadings() throws {
    let lines = (0..<9000).filter { !(7000..<7040).contains($0) }.map { second in
      "monitor | [2026-03-01 \(Self.clock(second))] WRITE: ID=\(second + 1), Data='x'"
    }
    let report = try Self.analysis(of: lines, RoutineFolding(window: 20_000, allowance: 0, readings: 0)).report
    #expect(report.coverage.flatMap(\.gaps).map(\.duration) == [41])
  }

  private static func clock(_ second: Int) -> String {
    [second / 3600, second / 60 % 60, second % 60].map { $0 < 10 ? "0\($0)" : "\($0)" }.joined(separator: ":")
  }

  private static func analysis(of lines: [String], _ folding: RoutineFolding) throws -> AnalysisResult {
    let file = FileManager.default.temporaryDirectory.appending(path: "folding-\(UUID().uuidString).log")
    try Data((lines.joined(separator: "\n") + "\n").utf8).write(to: file)
    defer { try? FileManager.default.removeItem(at: file) }
    return analysis([file.path], folding)
  }

  private static func analysis(_ paths: [String], _ folding: RoutineFolding) -> AnalysisResult {
    var reader = LineReader(plan: InputPlan(paths: paths))
    var analysis = Analysis(catalogue: catalogue, options: AnalysisOptions(), folding: folding)
    while let batch = reader.next() { analysis.consume(batch) }
    analysis.finish()
    return analysis.result(sources: reader.sources, bytes: reader.bytesRead, complaints: [])
  }
}
