import Model
import Testing

@testable import Timeline

@Suite("Disturbances: single problems, before they are grouped")
struct DisturbancesTests {
  private let calm = Lines.rounds(0...30, leader: "pg1", standbys: ["pg2"])

  @Test func heartbeatsAloneDisturbNothing() throws { #expect(try Observations(calm).disturbances.isEmpty) }

  @Test func aTakeoverIsAChangeFromTheFaultOn() throws {
    let changes = try Observations(Lines.failover).disturbances.compactMap(\.change)
    #expect(changes.map { [$0.oldPrimary, $0.newPrimary] } == [["pg1", "pg2"]])
    #expect(changes.first?.faultAt.second == 35 && changes.first?.isPlanned == false)
  }

  @Test func aStoppedStandbyIsTroubleWithoutAnEnd() throws {
    let stop = ["received fast shutdown request", "database system is shut down"].map {
      Lines.postgres("pg2", 33, "LOG:  " + $0)
    }
    let found = try Observations(calm + stop + Lines.rounds(40...90, leader: "pg1")).disturbances
    #expect(
      !found.isEmpty && found.allSatisfy { $0.kind == .replicaTrouble && $0.member == "pg2" && $0.window.to == nil }
    )
  }
}
