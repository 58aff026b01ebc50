import Model
import Testing

@testable import Timeline

@Suite("End: the state that the verdict rests on")
struct EndTests {
  @Test func withoutAClientWritesAreOnlyPresumedToWork() throws {
    let observations = try Observations(Lines.failover)
    let end = try #require(observations.endState(with: observations.writes))
    #expect(end.writes?.current == .work && end.writes?.basis != .shown)
  }

  @Test func theNewLeaderLeadsAndTheOldOneIsNotFine() throws {
    let observations = try Observations(Lines.failover)
    let members = try #require(observations.endState(with: observations.writes)).members
    #expect(members.filter { $0.part == .leader }.map(\.name) == ["pg2"])
    #expect(members.first { $0.name == "pg1" }?.state.isFine == false)
  }
}
