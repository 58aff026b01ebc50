import ClusterFacts
import Model
import Testing

@testable import Probing

@Suite("Only a whole reading of a stopped server's WAL shows that it has no commit")
struct WALReplyTests {
  private func reading(_ outcome: String, prepared: Int = 0, state: String? = "exited") throws -> DivergedWAL? {
    var stack = try RecordedStack()
    stack.states["pg1"] = state
    let answer: JSONValue = [
      "outcome": .string(outcome), "was_primary": .boolean(true), "commits": .integer(0),
      "prepared": .integer(prepared),
    ]
    return DivergedWAL(answer, of: stack.inquiry.members[0])
  }

  @Test func whole() throws { #expect(try reading("complete")?.hasCommits == false) }

  @Test(arguments: ["missing_wal", "unreadable_wal", "timeout", "no_waldump", "no_data", "nonsense"])
  func partial(outcome: String) throws {
    let wal = try #require(try reading(outcome))
    #expect(wal.hasCommits == nil && wal.reason != nil)
  }

  @Test func noProof() throws {
    #expect(try reading("follows") == nil)
    #expect(try reading("complete", prepared: 1)?.isComplete == false)
    #expect(try reading("complete", state: nil)?.reason == "it may still take writes")
  }

  @Test(arguments: [true, false, nil])
  func serverThatRefusesNewSessions(mayCommit: Bool?) throws {
    var stack = try RecordedStack()
    stack.set(
      "server",
      of: "pg1",
      to: ["failure": .string("busy"), "may_commit": mayCommit.map(JSONValue.boolean) ?? .null]
    )
    let member = stack.inquiry.members[0]
    #expect(member.mayStillCommit == (mayCommit != false))
    #expect(member.answer.isBusyPrimary == (mayCommit == true))
  }

  @Test func aReportNamesTwentyTables() {
    var wal = DivergedWAL(member: "pg1", commits: 1)
    wal.learn(tables: ["list": .array((1...23).map { ["name": .string("t\($0)"), "inserts": .integer(1)] })])
    #expect(wal.tables.count == 20 && wal.moreTables == 3)
  }

  @Test func namesOfTablesCannotAct() {
    var wal = DivergedWAL(member: "pg1", commits: 1)
    wal.learn(tables: ["list": .array([["name": .string("a\u{1B}[2J<b>`c`"), "inserts": .integer(-1)]])])
    #expect(wal.tables == [DivergedWAL.Table(database: nil, name: "a??2J?b??c?")])
  }
}
