import Model
import Testing

@testable import Diagnosis
@testable import Timeline

/// What `patronictl list` says of a cluster of which there is nothing else, or of its end.
@Suite("Listed members")
struct ClusterListingTests {
  private func listing(_ rows: String...) -> String {
    "10:01:00.000 - cluster.listed scope=demo\n"
      + rows.map { "10:01:00.000 - cluster.member_listed \($0)\n" }.joined()
  }

  private func verdict(_ log: String) -> Verdict { Transcript(log).log.verdict }

  @Test("A listing without a leader may be a piece of one, down to a single row")
  func noLeader() {
    let rows = listing("member=pg1 role=replica state=stopped", "member=pg2 role=replica state=running timeline=4")
    for log in [rows, "10:01:00.000 - cluster.member_listed member=pg2 role=replica state=streaming"] {
      #expect(verdict(log).status == .unknown)
      #expect(verdict(log).headline.contains("No leader is listed. If the listing is whole"))
    }
    let paused = rows + "10:01:00.000 - cluster.maintenance_listed"
    #expect(!verdict(paused).headline.contains("No leader"), "its primary may go on")
  }

  @Test("A member that is being promoted holds the lock, and gives no all-clear")
  func promoted() {
    let rows = listing("member=pg1 role=leader action=promote state=running", "member=pg2 role=replica state=streaming")
    #expect(verdict(rows).status != .healthy && verdict(rows).headline.contains("pg1 holds the leader lock"))
  }

  @Test("A leader whose server is down accepts no writes")
  func leaderDown() {
    let rows = listing("member=pg1 role=leader state=stopped", "member=pg2 role=replica state=running timeline=4")
    #expect(
      verdict(rows)
        == Verdict(
          .outage,
          "Writes do not work: pg1 is the leader, but its PostgreSQL is listed as 'stopped'."
        )
    )
  }

  @Test(
    "A member that is down or behind is named",
    arguments: [
      ("state=stopped", "pg2 is listed as 'stopped'"),
      ("state=running timeline=3", "pg2 is on timeline 3 while the leader is on timeline 4"),
    ]
  )
  func replica(fields: String, reason: String) {
    let rows = listing("member=pg1 role=leader state=running timeline=4", "member=pg2 role=replica \(fields)")
    #expect(verdict(rows).status == .degraded && verdict(rows).headline == "The log shows no incident, but \(reason).")
  }

  @Test("A listing without faults is told, but proves no writes")
  func allRunning() {
    let rows = listing("member=pg1 role=leader state=running", "member=pg2 role=replica state=streaming")
    #expect(verdict(rows).status == .unknown)
    #expect(verdict(rows).headline.contains("pg1 is listed as the leader, and every member as running"))
  }

  @Test("Each group of Citus has a leader and timelines of its own")
  func citus() {
    let rows = listing(
      "member=c1 role=leader state=running timeline=4",
      "member=w1 role=leader state=running timeline=1"
    )
    #expect(verdict(rows).status == .unknown)
  }
}
