@testable import Live
import Model
import Testing

@Suite("A backlog never alerts, and a live stream does")
struct BacklogGateTests {
  /// Plays an hour of log that ended `age` seconds ago; returns the uptime at which an old incident's alert is let out.
  ///
  /// `position` gives the second of the log that has arrived by an uptime.
  private func release(age: Double, position: (Int) -> Int) throws -> Int? {
    var log = CalmLog(seconds: 4000)
    log.add("ERROR:  could not extend file \"base/5/1\": No space left on device", to: "pg1", at: 55)
    var run = LiveRun()
    run.feed(log.bytes(in: 0..<60), thenWait: 1)
    let (opening, startedAt) = (run.notices.first, CalmLog.start + 3600 + age)
    var gate = BacklogGate(startedAt: startedAt)
    gate.note(run.messages, uptime: 0)
    let isAdmitted = gate.admits(try #require(opening))
    #expect(!isAdmitted)
    var read = 60
    for second in 0..<200 {
      let (uptime, end) = (Double(second), max(read, position(second)))
      let messages = run.analysis.feed(log.bytes(in: read..<end), to: 0, uptime: uptime)
      gate.note(messages + run.analysis.pause(0, uptime: uptime), uptime: uptime)
      if !gate.release(now: startedAt + uptime, uptime: uptime).isEmpty { return second }
      read = end
    }
    return nil
  }

  @Test(arguments: [3, 12, 50, 150]) func pausesReleaseNothing(pause: Int) throws {
    #expect(try release(age: 1e7) { 600 + $0 / pause * pause * 10 } == nil)
  }

  @Test(arguments: [3, 15]) func slowBacklogReleasesNothing(speed: Int) throws {
    #expect(try release(age: 0) { 60 + $0 * speed } == nil)
  }

  @Test("A live stream is recognised in any zone", arguments: [0.0, 18_000.0, 1e7])
  func liveStream(age: Double) throws {
    let second = try #require(try release(age: age) { $0 < 30 ? 1800 : 3600 + $0 })
    #expect((40...60).contains(second))
  }

  @Test func lastLinesOfADeadClusterAlert() throws {
    #expect(try release(age: 3600) { _ in 3600 } == 121)
  }
}
