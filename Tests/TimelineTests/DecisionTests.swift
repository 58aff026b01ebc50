import Analyzer
import Foundation
import Model
import TestSupport
import Testing

@testable import State

@Suite("The status follows from writes and from the worst reservation")
struct DecisionTests {
  private static let table: [(Writes?, FindingCode?, VerdictStatus)] = [
    (.work, nil, .healthy), (.work, .openQuestion, .unknown), (.work, .atRisk, .degraded),
    (.fail, nil, .outage), (.fail, .openQuestion, .outage), (.fail, .atRisk, .outage),
    (nil, nil, .unknown), (nil, .openQuestion, .unknown), (nil, .atRisk, .degraded),
  ]

  @Test(arguments: table)
  func cell(writes: Writes?, reservation: FindingCode?, status: VerdictStatus) {
    var grounds = Grounds()
    grounds.end = EndState(agentName: "Patroni")
    grounds.end?.writes = writes.map { Belief($0, .shown, since: .undated) }
    grounds.foundReservations = reservation.map { [Finding($0, by: [], "pg2 lags")] } ?? []
    #expect(Decision(on: BatchAnalysis(options: AnalysisOptions()).run(paths: []).report, grounds).status == status)
  }

  @Test func anAllClearAfterAnIncidentIsRecovered() {
    var grounds = Grounds()
    grounds.end = EndState(agentName: "Patroni")
    grounds.end?.writes = Belief(.work, .shown, since: .undated)
    var report = BatchAnalysis(options: AnalysisOptions()).run(paths: [Repository.root.path + "/samples/switchover"])
      .report
    report.notable = []
    #expect(!report.incidents.isEmpty && Decision(on: report, grounds).status == .recovered)
  }
}
