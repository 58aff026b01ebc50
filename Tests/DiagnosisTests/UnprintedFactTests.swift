import Analyzer
import Model
import Testing

/// Logs that lack a writer, a time or a common clock.
struct UnprintedFactTests {
  private func time(_ seconds: Int) -> String {
    "2027-01-04 10:0\(seconds / 60):\(seconds % 60 < 10 ? "0" : "")\(seconds % 60)"
  }

  private func beats(of member: String, under leader: String, _ seconds: ClosedRange<Int>) -> [String] {
    let role = member == leader ? "the leader with the lock" : "a secondary, and following a leader (\(leader))"
    return stride(from: seconds.lowerBound, through: seconds.upperBound, by: 10).map {
      "\(time($0)),100 INFO: no action. I am (\(member)), \(role)"
    }
  }

  private func report(on files: [String: [String]]) throws -> Report {
    try SavedLog(testDescription: "", files: files.mapValues { $0.map { $0[...] } }).result().report
  }

  @Test(arguments: [false, true])
  func aBlockBelowTheWordReplicaIsNotTheLeaders(hasNamedReplica: Bool) throws {
    let replica = hasNamedReplica ? ["```"] + beats(of: "pg2", under: "pg1", 0...30) + ["```", ""] : []
    let shutdown = [
      "\(time(35)).000 UTC [77] LOG:  received fast shutdown request",
      "\(time(35)).300 UTC [77] LOG:  database system is shut down",
    ]
    let leader = ["```"] + beats(of: "pg1", under: "pg1", 0...50) + ["```", ""]
    let post = replica + leader + ["The replica shows:", "", "```"] + shutdown + ["```"]
    let incidents = try report(on: ["post.txt": post]).incidents
    #expect(incidents.map(\.kind) == [.replicaOutage])
    #expect(incidents.first?.rootCause.member == (hasNamedReplica ? "pg2" : "standby"))
  }

  @Test(arguments: [0, 40])
  func anImpossibleOrderGetsANote(secondsBehind lag: Int) throws {
    let old = beats(of: "pg1", under: "pg1", 0...110) + ["\(time(121)),900 INFO: Leader key released"]
    let takeover = ["\(time(122 - lag)),000 INFO: promoted self to leader by acquiring session lock"]
    let files = [
      "pg1.log": old + beats(of: "pg1", under: "pg2", 130...230),
      "pg2.log": beats(of: "pg2", under: "pg1", 0...110 - lag) + takeover
        + beats(of: "pg2", under: "pg2", 123 - lag...230 - lag),
    ]
    #expect(try report(on: files).input.warnings.contains { $0.contains("their clocks differ") } == (lag > 0))
  }

  @Test func anExitIsNotOlderThanTheLastLineInTheMembersFile() throws {
    let files = [
      "compose.log": ["pg1  | \(time(0)).000 UTC [7] LOG:  database system is ready to accept connections"]
        + ["pg1 exited with code 137"],
      "pg1/patroni.log": beats(of: "pg1", under: "pg1", 0...60),
      "pg2/patroni.log": beats(of: "pg2", under: "pg1", 1...81),
    ]
    let report = try report(on: files)
    let exit = try #require(report.incidents.flatMap(\.timeline).first { $0.kind == "runtime.exited" })
    #expect(exit.at.timeOfDay == "10:01:00.100")
  }
}
