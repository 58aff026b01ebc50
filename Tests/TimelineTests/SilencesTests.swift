import Model
import Testing

@testable import Timeline

@Suite("Silences: whether a member has stopped, or only its log")
struct SilencesTests {
  private let both = Lines.rounds(0...30, leader: "pg1", standbys: ["pg2"])

  @Test func aMemberThatLogsEveryRoundIsNotSilent() throws {
    #expect(try Observations(both).silences.silence(of: "pg2") == nil)
  }

  @Test func aStandbyThatNobodyMissesIsOutlasted() throws {
    let silence = try Observations(both + Lines.rounds(40...150, leader: "pg1")).silences.silence(of: "pg2")
    #expect(silence?.meaning == .outlasted && silence?.last.at.second == 30)
  }

  @Test func aLeaderWhoseStreamBrokeIsWitnessedAsLost() throws {
    #expect(try Observations(Lines.failover).silences.silence(of: "pg1")?.meaning == .witnessed)
  }

  @Test func aLeaderThatIsStillFollowedHasOnlyLostItsLog() throws {
    let followed = Lines.rounds(40...150, leader: "pg1", standbys: ["pg2"]).filter { $0.hasPrefix("pg2") }
    #expect(try Observations(both + followed).silences.silence(of: "pg1")?.meaning == .cut)
  }
}
