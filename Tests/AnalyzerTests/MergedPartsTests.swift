@testable import Analyzer
import Model
@testable import Reading
import Testing

/// A report that is merged from parts of a log says what the whole log says.
struct MergedPartsTests {
  private static let midnight: Int64 = 1_754_784_000_000
  private static let leads = "INFO: no action. I am (pg1), the leader with the lock"
  private static let follows = "INFO: no action. I am (pg2), a secondary, and following a leader (pg1)"

  private static func instant(_ second: Int) -> Instant { Instant(milliseconds: midnight + Int64(second) * 1000) }

  private static func time(_ second: Int) -> String {
    instant(second).rfc3339.prefix(19).replacing("T", with: " ").description
  }

  private static func agent(_ name: String, _ second: Int, _ message: String) -> String {
    "\(name) | \(time(second)),000 \(message)\n"
  }

  private static func server(_ name: String, _ second: Int, _ message: String) -> String {
    "\(name) | \(time(second)).000 UTC [50] \(message)\n"
  }

  private static func heartbeats(_ seconds: Range<Int>, hasStandby: Bool = true) -> [String] {
    stride(from: seconds.lowerBound, to: seconds.upperBound, by: 10).map {
      agent("pg1", $0, leads) + (hasStandby ? agent("pg2", $0, follows) : "")
    }
  }

  private static func report(_ texts: [String], window: Int? = nil) -> Report {
    var scanner = InputScanner(input: .standardInput)
    var table = SourceTable()
    var analysis = Analysis(catalogue: .bundled, options: AnalysisOptions(), window: window, wholeIncidents: 100)
    for text in texts {
      if let batch = scanner.feed(Array(text.utf8), into: &table) { analysis.consume(batch, sources: table.sources) }
    }
    if let batch = scanner.finish(into: &table) { analysis.consume(batch, sources: table.sources) }
    analysis.finish()
    return analysis.result(sources: table.sources, bytes: 0, complaints: []).report
  }

  private static func report(files: [(path: String, text: String)]) -> Report {
    var table = SourceTable()
    var analysis = Analysis(catalogue: .bundled, options: AnalysisOptions())
    for (index, file) in files.enumerated() {
      var scanner = InputScanner(input: InputIdentity(path: file.path, index: index, name: String(file.path.prefix(3))))
      if let batch = scanner.feed(Array(file.text.utf8), into: &table) {
        analysis.consume(batch, sources: table.sources)
      }
      if let batch = scanner.finish(into: &table) { analysis.consume(batch, sources: table.sources) }
    }
    analysis.finish()
    return analysis.result(sources: table.sources, bytes: 0, complaints: []).report
  }

  private static func plain(_ lines: [String]) -> String { lines.joined().replacing("pg1 | ", with: "") }

  @Test("a member that goes on to lead a standby cluster replaces nobody")
  func departure() {
    let start =
      Self.agent("pg2", 61, "WARNING: Postgresql is not running.")
      + Self.agent("pg2", 65, "INFO: promoted self to a standby leader by acquiring session lock")
    let both = stride(from: 70, to: 200, by: 10).map {
      Self.agent("pg1", $0, Self.leads)
        + Self.agent("pg2", $0, "INFO: no action. I am (pg2), the standby leader with the lock")
    }
    let lines = Self.heartbeats(0..<61) + [start] + both
    let report = Self.report(lines)
    #expect(!report.incidents.contains { [.failover, .splitBrain].contains($0.kind) })
    #expect(report.input.warnings.contains { $0.hasPrefix("pg2 left its cluster") })
    #expect(report.input.lines == lines.joined().count { $0 == "\n" })
  }

  @Test("files of one name keep their own coverage over a silence")
  func namesakes() {
    let ready = "LOG:  database system is ready to accept connections"
    let beats = Self.heartbeats(0..<600, hasStandby: false) + Self.heartbeats(9000..<9600, hasStandby: false)
    let report = Self.report(files: [
      ("pg1/patroni.log", Self.plain([Self.server("pg1", 0, ready)] + beats)),
      ("pg1/postgresql.log", Self.plain([Self.server("pg1", 100, ready)])),
    ])
    let rows = report.coverage.filter { $0.component == "postgresql" }
    #expect(rows.map(\.firstAt) == [Self.instant(0), Self.instant(100)])
    #expect(rows.map(\.member) == ["pg1", "pg1"])
  }

  @Test("a source without lines in the last part has one row and its clock's warning")
  func earlySource() {
    let early = Self.agent("pg3", 0, Self.follows.replacing("pg2", with: "pg3"))
    let texts = [early] + Self.heartbeats(0..<20_000)
    let (whole, parts) = (Self.report(texts), Self.report(texts, window: 1000))
    #expect(parts.verdict == whole.verdict)
    #expect(parts.coverage.filter { $0.source != nil }.map(\.member) == ["pg3", "pg1", "pg2"])
    let assumed = [whole, parts].map { $0.input.warnings.filter { $0.hasPrefix("UTC is assumed") } }
    #expect(assumed[0] == assumed[1])
  }

  @Test("the first timeline may be named in a later part")
  func firstTimeline() {
    let stream = Self.server("pg2", 20_000, "LOG:  started streaming WAL from primary at 0/4000000 on timeline 3")
    let texts = Self.heartbeats(0..<20_000) + [stream] + Self.heartbeats(20_000..<21_000)
    #expect(Self.report(texts, window: 1000).cluster.timelineAtStart == 3)
  }

  @Test("a primary that stops in the last part is not the primary at the end")
  func lostPrimary() {
    let stop = ["LOG:  received fast shutdown request", "LOG:  database system is shut down"]
    let texts = Self.heartbeats(0..<20_000) + stop.map { Self.server("pg1", 20_000, $0) }
    #expect(Self.report(texts, window: 1000).cluster.primaryAtEnd == nil)
  }

  @Test("failed writes are counted although their lines are discarded")
  func foldedFailures() {
    let writes = (0..<4000).map { second in
      let result = second < 100 ? "WRITE: ID=\(second + 1), Data='x'" : "WRITE ERROR: connection refused"
      return "monitor | [\(Self.time(second))] \(result)\n"
    }
    let impact = Self.report(writes, window: 1000).incidents.map(\.impact)
    #expect(impact.map(\.failedWrites) == [3900])
    #expect(impact.flatMap(\.errors).map(\.count) == [3900])
  }

  @Test("a log without dates that ends just after the others is not put on the day before")
  func undatedClient() {
    let end = 2 * 86_400 + 36_000
    let sparse = stride(from: 0, to: end - 3600, by: 600).map { Self.agent("pg1", $0, Self.leads) }
    let writes = (end - 3600..<end + 120).map { "[\(Self.time($0).suffix(8))] WRITE: ID=\($0), Data='x'\n" }
    let report = Self.report(files: [
      ("pg1/patroni.log", Self.plain(sparse + Self.heartbeats(end - 3600..<end, hasStandby: false))),
      ("monitor.log", writes.joined()),
    ])
    #expect(report.input.sources.last?.firstAt == Self.instant(end - 3600))
  }
}
