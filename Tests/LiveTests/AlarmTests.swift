import Algorithms
import Foundation
@testable import Live
import Model
import TestSupport
import Testing

@Suite("An alarm means trouble, and trouble means an alarm")
struct AlarmTests {
  private static let noise = [
    "FATAL:  too many connections for role \"ada\"", "FATAL:  password authentication failed for user \"ada\"",
    "FATAL:  database \"nope\" does not exist", "LOG:  archive command failed with exit code 1",
    "ERROR:  replication slot \"mart\" is active for PID 4711",
  ]

  @Test(
    "Noise at the end of a recording changes no status, incident or step",
    .sweep,
    arguments: GrowingLog.names.sample(3)
  )
  func noise(_ name: String) throws {
    let log = try GrowingLog(name)
    let plain = try #require(log.state().report)
    guard let member = plain.cluster.primaryAtEnd, let end = plain.input.lastAt, plain.verdict.status != .outage else {
      return
    }
    let noisy = try #require(Self.noise.reduce(log) { $0.adding($1, to: member, at: end - 1.5) ?? $0 }.state().report)
    #expect(noisy.verdict.status == plain.verdict.status)
    #expect(noisy.incidents.map(\.title) == plain.incidents.map(\.title))
    #expect(noisy.plan?.map(\.summary) == plain.plan?.map(\.summary))
  }

  /// Recorded by `lab/lab alarms`; Patroni ended the pause of replay by itself.
  @Test("Amid real noise, each trouble has one alert and one end", .slow, arguments: [100_000, 1500])
  func recording(eventLimit: Int) throws {
    let log = try runTool(["gzip", "-dc", Repository.root.path + "/Tests/Alarms/compose.log.gz"]).output
    var run = LiveRun { ($0.eventLimit, $0.pause) = (eventLimit, 0) }
    for lines in Log.lines(Array(log.utf8)).chunks(ofCount: 200) { run.feed(Array(lines.joined()), thenWait: 60) }
    run.finish()
    let report = try #require(run.analysis.state.report)
    var filter = DeliveryFilter()
    let alerts = run.notices.compactMap { filter.admit(Alert($0, in: report), age: nil) }
    let troubles = ["archiving", "dcs_member", "configuration", "slot", "damage"]
    #expect(
      alerts.map { "\($0.incident.risk?.code.rawValue ?? $0.incident.title) \($0.incident.status)" }
        == troubles.flatMap { ["\($0) degraded", "\($0) resolved"] }
    )
  }

  @Test("A backlog lasts while any source is far faster than the clock")
  func backlog() {
    var run = LiveRun()
    var backlog = StreamBacklog()
    func isArriving(at uptime: Double, _ lines: [(String, String)]) -> Bool {
      let text = lines.map { "\($0) | 2026-05-12 \($1),000 INFO: no action. I am (\($0)), the leader with the lock\n" }
        .joined()
      let messages = run.analysis.feed(Array(text.utf8), to: 0, uptime: uptime) + run.analysis.pause(0, uptime: uptime)
      backlog.note(messages, bytes: text.utf8.count, uptime: uptime)
      backlog.pause(uptime: uptime + 1)
      return backlog.isArriving
    }
    #expect(isArriving(at: 0, [("db1", "08:00:00"), ("db1", "12:00:00")]))
    #expect(isArriving(at: 1, [("db1", "12:00:01"), ("db2", "09:00:00"), ("db2", "11:59:52")]))
    #expect(!isArriving(at: 2, [("db2", "12:00:02")]))
  }
}
