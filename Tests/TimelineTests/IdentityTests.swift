import Model
import Testing

@testable import Timeline

@Suite("Identity: whose line it is")
struct IdentityTests {
  @Test func aContainerBelongsToTheMemberThatItsPatroniNames() throws {
    let log = try Observations([
      Lines.patroni("db-1", 0, "no action. I am (oak), the leader with the lock"),
      Lines.postgres("db-1", 1, "LOG:  received fast shutdown request"),
    ]).log
    #expect(log.directory.members == ["oak"])
    #expect(log.occurrences.first(.serverShutdownRequested)?.member == "oak")
  }

  @Test func aLeaderThatOthersNameIsAMemberWithoutALog() throws {
    let line = Lines.patroni("pg2", 0, "no action. I am (pg2), a secondary, and following a leader (pg1)")
    let log = try Observations([line]).log
    #expect(log.directory.members.sorted() == ["pg1", "pg2"])
    #expect(log.isHeard("pg2") && !log.isHeard("pg1"))
  }

  @Test func linesAreInTimeOrderWhicheverSourceComesFirst() throws {
    let log = try Observations(Lines.failover.sorted { $0.prefix(3) > $1.prefix(3) }).log
    let seconds = log.occurrences.all.map(\.at.second)
    #expect(seconds == seconds.sorted() && log.firstAt.second == 0 && log.lastAt.second == 120)
  }
}
