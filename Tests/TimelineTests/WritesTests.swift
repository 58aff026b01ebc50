import Model
import Testing

@testable import Timeline

@Suite("Writes: when no write was possible")
struct WritesTests {
  @Test func withoutAClientAnOutageLastsFromTheLossUntilTheNewPrimaryIsReady() throws {
    let outages = try Observations(Lines.failover).writes.outages
    #expect(outages.map { [$0.window.from.second, $0.window.to?.second] } == [[35, 62]])
  }

  @Test func writesFailWhileTheStoppedPrimaryHasNoSuccessor() throws {
    let stop = ["received fast shutdown request", "database system is shut down"].map {
      Lines.postgres("pg1", 33, "LOG:  " + $0)
    }
    let writes = try Observations(Lines.rounds(0...30, leader: "pg1", standbys: ["pg2"]) + stop).writes
    #expect(writes.atEnd == .fail && writes.outages.last?.window.to == nil)
  }
}
