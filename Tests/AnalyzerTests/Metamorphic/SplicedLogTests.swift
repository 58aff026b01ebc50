import Model
import Testing

/// Logs that follow one another in one file.
@Suite struct SplicedLogTests {
  /// The two labelled logs with `gap` seconds between them, as one of one cluster: the second without its first start,
  /// which a cluster that runs does not have.
  private func spliced(_ first: String, _ second: String, gap: Double) throws -> (Report, [IncidentKind]) {
    let before = try #require(LabelledLog.all.first { $0.name == first })
    let after = try #require(LabelledLog.all.first { $0.name == second })
    let (one, other) = (try Baseline(before), try Baseline(after))
    let (end, start) = (try #require(one.report.input.lastAt), try #require(other.report.input.firstAt))
    let seconds = Int64(end.seconds(since: start) + gap)
    let moved = try #require(ShiftedClocks(seconds: seconds).applied(to: other.log))
    let (lines, more) = (try #require(one.log.composeLines), try #require(moved.composeLines))
    let running = try #require(more.firstIndex { $0.text.contains("secondary, and following a leader") })
    let kinds = one.report.incidents.map(\.kind) + other.report.incidents.map(\.kind)
    return (try Analyst.report(on: (lines + more[running...]).log()), kinds)
  }

  @Test(arguments: [("samples/healthy", "samples/switchover", 5.0), ("samples/crash-loop", "samples/crash-loop", 960)])
  func eachKeepsItsIncidents(first: String, second: String, gap: Double) throws {
    let (report, kinds) = try spliced(first, second, gap: gap)
    #expect(report.incidents.map(\.kind) == kinds)
  }
}
