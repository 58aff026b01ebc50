@testable import Diagnosis
@testable import Timeline
import Model
import TestSupport
import Testing

@Suite("From claims to tracks")
struct TrackTests {
  /// The spans of pg1's server as `value from-to`, in seconds of the minute.
  private func server(_ text: String) -> [String] {
    let lanes = Transcript(text).timeline.lanes
    return (lanes.first { $0.subject == .server && $0.member == "pg1" }?.spans ?? []).map {
      "\($0.value ?? "") \($0.from.milliseconds / 1000 % 60)-\($0.to.milliseconds / 1000 % 60)"
    }
  }

  private func beats(_ from: Int, _ to: Int, leader: String = "pg1", replicas: [String] = []) -> String {
    Transcript.healthy("10:00", from: from, to: to, leader: leader, replicas: replicas, client: false)
  }

  @Test func evidenceExpiresInASilence() {
    #expect(server(beats(0, 12) + beats(42, 48)) == ["primary 0-12", "primary 42-48"])
  }

  @Test func aReportedChangeEndsTheStateBeforeIt() {
    let stop = "10:00:14 pg1 server.shutdown_requested\n10:00:15 pg1 server.shut_down\n"
    #expect(
      server(beats(0, 12) + stop + beats(42, 48, leader: "pg2")) == ["primary 0-14", "stopping 14-15", "down 15-48"]
    )
  }

  @Test func aStartDoesNotShowWhenTheServerDied() {
    let start = "10:00:17 pg1 server.starting\n10:00:19 pg1 server.ready\n"
    #expect(server(beats(0, 12) + start) == ["primary 0-12", "starting 17-19", "primary 19-19"])
  }

  @Test func aLateLineDoesNotUndoAChange() {
    let start = "10:00:01 pg1 server.starting\n10:00:05 pg1 server.ready\n"
    #expect(server(start + "10:00:05.5 pg1 server.probed state=rejecting").last == "primary 5-5")
    #expect(server(start + "10:00:09 pg1 server.probed state=rejecting").last == "starting 9-9")
  }

  @Test func theLockMakesAPrimaryOnlyIfAHeartbeatFollows() {
    let lock = beats(0, 12, leader: "pg2", replicas: ["pg1"]) + "10:00:14 pg1 leader.acquired reason=lock\n"
    #expect(server(lock) == ["standby 0-14"])
    #expect(server(lock + beats(15, 21)) == ["standby 0-14", "primary 14-21"])
  }

  @Test func theServersOwnLogSuffices() {
    #expect(server("10:00:01 pg1 server.ready\n10:00:50 pg1 server.checkpoint") == ["primary 1-50"])
  }

  @Test("Spans never overlap, whatever the order of lines", arguments: 1...20)
  func randomLines(seed: UInt64) {
    var random = SeededGenerator(seed: seed)
    let events = [
      "server.ready", "server.ready_read_only", "server.starting", "server.shut_down", "recovery.completed",
      "replication.streaming", "agent.server_down", "leader.acquired", "leader.demoted", "leader.released",
      "agent.heartbeat role=leader", "agent.heartbeat role=replica leader=pg2", "agent.lock_owner",
    ].dropFirst(seed.isMultiple(of: 2) ? 6 : 0)
    let lines = (0..<60).map { _ in
      "10:0\(Int.random(in: 0..<3, using: &random)):\(Int.random(in: 0..<60, using: &random).digits(2)) pg1 \(events.randomElement(using: &random) ?? "")"
    }
    let lanes = Transcript(lines.joined(separator: "\n")).timeline.lanes
    #expect(lanes.count >= 3)
    for lane in lanes {
      let edges = lane.spans.flatMap { [$0.from, $0.to] }
      #expect(edges == edges.sorted(), "\(lane.subject)")
    }
  }
}
