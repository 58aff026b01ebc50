import Model
import Testing

@testable import Timeline

@Suite("Tracks: the history of each subject")
struct TracksTests {
  @Test func eachLeaderHasATerm() throws {
    let leadership = try Observations(Lines.failover).tracks.leadership
    #expect(leadership.terms.map(\.member) == ["pg1", "pg2"])
    #expect(leadership.terms.last?.from.second == 60)
  }

  @Test func aPromotedServerIsPrimaryOnceItAcceptsConnections() throws {
    let tracks = try Observations(Lines.failover).tracks
    let states = [20.0, 61.5, 63].map { tracks.serverState(of: "pg2", at: Lines.start + $0) }
    #expect(states == [.recovery, .promoting, .primary])
  }

  @Test func aSignFindsItsLinesOnOneMember() throws {
    let tracks = try Observations(Lines.failover).tracks
    #expect(tracks.episode(.brokenStream, of: "pg2")?.first.at.second == 35)
    #expect(!tracks.has(.brokenStream, of: "pg1"))
  }
}
