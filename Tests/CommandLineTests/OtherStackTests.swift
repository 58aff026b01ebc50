import TestSupport
import Testing

@Suite("Programs that differ from the usual ones")
struct OtherStackTests {
  private static let failover = """
    pg1 | 2026-03-05 10:00:50,100 INFO: no action. I am (pg1), the leader with the lock
    standby | 2026-03-05 10:00:50,100 INFO: no action. I am (standby), a secondary, and following a leader (pg1)
    pg1 | 2026-03-05 10:01:00,100 INFO: no action. I am (pg1), the leader with the lock
    standby | 2026-03-05 10:01:00,100 INFO: no action. I am (standby), a secondary, and following a leader (pg1)
    standby | 2026-03-05 10:01:00.900 UTC [52] FATAL:  could not receive data from WAL stream: server closed the connection unexpectedly
    standby | 2026-03-05 10:01:40,300 INFO: promoted self to leader by acquiring session lock
    standby | 2026-03-05 10:01:40.600 UTC [30] LOG:  database system is ready to accept connections
    standby | 2026-03-05 10:02:41,300 INFO: no action. I am (standby), the leader with the lock

    """

  @Test("podman-compose's prefix, with or without a blank before the bar, gets its commands", arguments: ["", " "])
  func podman(blank: String) throws {
    let log = Self.failover.replacing("pg1 | ", with: "[pg1]    \(blank)| ")
      .replacing("standby | ", with: "[standby]\(blank)| ")
    let output = try failscope("analyze --full --width 200", input: .text(log)).output
    #expect(output.contains("Failover pg1 → standby") && output.contains("podman-compose start pg1"))
    #expect(!output.contains("docker "))
  }

  @Test("A ttl beyond ZooKeeper's limit makes no failover longer")
  func zooKeeper() throws {
    let session = "pg1 | 2026-03-05 10:00:40,000 INFO: Zookeeper connection established, state: CONNECTED\n"
    func estimate(_ log: String) throws -> Double {
      let output = try failscope("analyze --json --what-if patroni.ttl=120", input: .text(log)).output
      let number = try #require(output.firstMatch(of: #/"what_if"(?s:.*?)"duration_s": *([0-9.]+)/#))
      return try #require(Double(number.1))
    }
    #expect(try estimate(session + Self.failover) < 45)
    #expect(try estimate(Self.failover) > 110)
  }
}
