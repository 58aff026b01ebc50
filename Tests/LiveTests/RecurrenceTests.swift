@testable import Live
import Model
@testable import Reading
import TestSupport
import Testing

@Suite("One trouble is one incident and one alert")
struct RecurrenceTests {
  private static let fork = "LOG:  could not fork new process for connection: Cannot allocate memory"

  struct Trouble: Sendable, CustomTestStringConvertible {
    var line: String
    var member = "pg1"
    var burst = 1

    var testDescription: String { "\(member): \(line)" }
  }

  private static let troubles = [
    Trouble(line: "ERROR:  could not extend file \"base/5/16390\": No space left on device"),
    Trouble(line: "ERROR:  could not write to file \"pg_stat_tmp/x\": No space left on device", member: "pg2"),
    Trouble(line: "FATAL:  sorry, too many clients already", burst: 8),
    Trouble(line: "LOG:  could not fork new process for connection: Resource temporarily unavailable"),
    Trouble(line: "LOG:  out of file descriptors: Too many open files; release and retry"),
    Trouble(line: fork), Trouble(line: fork, member: "pg2"),
    Trouble(line: "ERROR:  out of memory", burst: 30),
  ]

  @Test(
    "A trouble that returns has no all-clear from its return to its end",
    .sweep,
    arguments: troubles.sample(2),
    [20, 45, 120, 420, 900]
  )
  func returning(_ trouble: Trouble, interval: Int) {
    let rounds = Array(stride(from: 305, through: 305 + max(3 * interval, 300), by: interval))
    let last = rounds[rounds.count - 1]
    var log = CalmLog(seconds: last + 1000, hasClient: interval == 120)
    for round in rounds {
      for line in 0..<trouble.burst { log.add(trouble.line, to: trouble.member, at: Double(round) + Double(line) / 4) }
    }
    let (alerts, clear, incidents) = log.followed(step: max(50, interval / 3))
    #expect(incidents.map(\.status) == [.resolved], "\(incidents.map(\.title))")
    #expect(clear.filter { (rounds[1] + 60..<last).contains($0) } == [])
    #expect(clear.last ?? 0 >= log.seconds)
    #expect(Set(alerts.map(\.id)).count == 1)
    // Before its first return, nothing tells that a trouble is not over.
    #expect([[false, true], [false, true, false, true]].contains(alerts.map(\.isOver)))
  }

  @Test func troublesAnHourApartAreTwo() {
    var log = CalmLog(seconds: 5000, hasClient: true)
    for second in [305.0, 3905] { log.add(Self.troubles[0].line, to: "pg1", at: second) }
    #expect(log.followed(step: 5000).incidents.map(\.status) == [.resolved, .resolved])
  }

  @Test func singleLineIsOverWhenWorkContinues() {
    var log = CalmLog(seconds: 600, hasClient: true)
    log.add(Self.fork, to: "pg1", at: 305)
    let (alerts, clear, _) = log.followed(step: 50)
    #expect(alerts.isEmpty)
    #expect(clear.suffix(5) == [400, 450, 500, 550, 600])
  }

  @Test func readOnlyPrimaryAlertsOnce() {
    var log = CalmLog(seconds: 1000)
    for second in stride(from: 305.0, to: 600, by: 5) {
      log.add("ERROR:  cannot execute INSERT in a read-only transaction", to: "pg1", at: second)
    }
    #expect(log.followed(step: 50).alerts.map(\.isOver) == [false, true])
  }

  @Test("A member whose heartbeats stop alerts once, unless they are soon back", arguments: [60.0, 600])
  func silentMember(seconds: Double) {
    var log = CalmLog(seconds: 1200)
    log.silence("pg2", during: 300..<300 + seconds)
    let alerts = log.followed(step: 30).alerts
    #expect(alerts.map(\.incident.status) == (seconds > 120 ? [.degraded, .resolved] : []))
    #expect(alerts.allSatisfy { $0.incident.title.contains("pg2") })
  }

  @Test func silenceThatReturnsKeepsItsAlert() {
    var log = CalmLog(seconds: 3000)
    for start in [300.0, 900, 1500] { log.silence("pg2", during: start..<start + 400) }
    let alerts = log.followed(step: 60).alerts
    #expect(Set(alerts.map(\.id)).count == 1)
    #expect(alerts.map(\.isOver) == [false, true, false, true])
  }

  @Test func silentMemberAlertsBesideAnotherTrouble() {
    var log = CalmLog(seconds: 900)
    for second in stride(from: 105.0, to: 900, by: 120) { log.add(Self.troubles[0].line, to: "pg1", at: second) }
    log.silence("pg2", during: 400..<900)
    #expect(log.followed(step: 60).alerts.map(\.incident.kind) == [.saturation, .lastingTrouble])
  }

  @Test func memberWhoseOwnFileStopsAlerts() {
    var log = CalmLog(seconds: 600)
    log.silence("pg2", during: 300..<600)
    let members = ["pg1", "pg2"]
    var run = LiveRun(members.enumerated().map { InputIdentity(path: "\($1).log", index: $0, name: $1) })
    for second in stride(from: 0, to: log.seconds, by: 60) {
      let lines = Log.lines(log.bytes(in: second..<second + 60))
      for (input, member) in members.enumerated() {
        run.feed(lines.filter { $0.starts(with: member.utf8) }.flatMap { $0.dropFirst(6) }, to: input, thenWait: 30)
      }
    }
    let (named, status) = (run.notices.map(\.incident.incident.rootCause.member), run.analysis.state.status)
    #expect(named == ["pg2"])
    #expect(status == .unknown)
  }

  @Test func incidentThatVanishesForAMomentKeepsItsAlert() {
    var log = CalmLog(seconds: 200)
    log.add(Self.troubles[0].line, to: "pg1", at: 195)
    let incidents = log.followed(step: 200).incidents
    var tracker = IncidentTracker()
    for report in [incidents, [], incidents] { _ = tracker.update(with: report, settledBefore: CalmLog.start) }
    #expect(tracker.incidents.map(\.revision) == [3])
    #expect(tracker.incidents.map(\.isClosed) == [false])
  }

  @Test func silenceOfAllMembersAlertsOnce() {
    var log = CalmLog(seconds: 900)
    for member in ["pg1", "pg2"] { log.silence(member, during: 300..<600) }
    var run = LiveRun()
    for second in stride(from: 0, to: log.seconds, by: 30) {
      run.feed(log.bytes(in: second..<second + 30), thenWait: 30)
      run.analysis.note(now: CalmLog.start + run.uptime, uptime: run.uptime)
    }
    let actions = run.notices.map(\.action)
    #expect(actions == [.opened, .closed])
  }
}
