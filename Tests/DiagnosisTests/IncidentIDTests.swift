import Analyzer
import Model
import TestSupport
import Testing

@Suite("An incident keeps its id while its log grows")
struct IncidentIDTests {
  @Test(arguments: SlowTests.areOn ? SavedLog.recordings : Array(SavedLog.recordings.prefix(2)))
  func cuts(of recording: String) throws {
    let saved = try SavedLog(recording: recording)
    let whole = try saved.result().report.incidents
    #expect(Set(whole.map(\.id)).count == whole.count)
    guard let failover = whole.first(where: { $0.kind == .failover }), let acquired = failover.milestones.writableAt
    else { return }
    for until in [acquired - 3, acquired + 3] {
      var options = AnalysisOptions()
      options.until = until
      let open = try saved.result(options).report.incidents.filter { $0.status == .ongoing }
      #expect(open.allSatisfy { early in whole.contains { $0.id == early.id } }, "until \(until.rfc3339)")
    }
  }
}
