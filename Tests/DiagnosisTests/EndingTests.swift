import Analyzer
import Foundation
import Model
import Reporting
import TestSupport
import Testing

@Suite("How a saved log ends does not change what happened in it")
struct EndingTests {
  enum Ending: CaseIterable {
    case none, stopOfAll, stopOfStandby
  }

  @Test("The longest outage is explained and titles the ticket", arguments: 0..<4, Ending.allCases)
  func worst(seed: Int, ending: Ending) throws {
    var dice = SeededGenerator(seed: UInt64(seed))
    let outages = [20, 30, 50].shuffled(using: &dice)
    var day = Day()
    for seconds in outages { day.failOver(after: seconds) }
    if ending != .none { day.stop(day.standby) }
    if ending == .stopOfAll { day.stop(day.leader) }
    let report = try day.report()
    let worst = try #require(outages.firstIndex(of: 50))
    let screen = terminal(report, options: TerminalOptions(width: 200, isBrief: true))
    #expect(screen.contains("\nIncident \(worst + 1): Failover"), "\(screen)")
    #expect(summaryJSON(report).contains("\"title\": \"\(report.incidents[worst].title) ("))
    let statuses: [Ending: VerdictStatus] = [.none: .recovered, .stopOfAll: .outage, .stopOfStandby: .degraded]
    #expect(report.verdict.status == statuses[ending])
    #expect(report.plan?.contains { $0.member == day.standby } == (ending != .none))
  }

  @Test func explainsAnOpenFaultBeforeALongerOutage() throws {
    var day = Day()
    day.failOver(after: 50)
    day.lines.append("\(day.standby) exited with code 137")
    day.work(for: 60, withStandby: false)
    let screen = terminal(try day.report(), options: TerminalOptions(width: 200, isBrief: true))
    #expect(screen.contains("\nIncident 2: Outage of replica"), "\(screen)")
  }

  @Test("A standby that lacks WAL keeps its step when everything is stopped", arguments: [false, true])
  func openProblem(isStopped: Bool) throws {
    var day = Day()
    for _ in 0..<6 {
      day.server(
        day.standby,
        "FATAL:  could not receive data from WAL stream: ERROR:  requested WAL segment 000000010000000000000007 has "
          + "already been removed"
      )
      day.work(for: 10)
    }
    for member in isStopped ? [day.standby, day.leader] : [] { day.stop(member) }
    #expect(try day.report().plan?.contains { $0.code == .reinitMember && $0.member == day.standby } == true)
  }

  @Test("A true table ends the trouble, whichever lines are missing above it", arguments: 0..<30)
  func table(seed: Int) throws {
    var day = Day.withSomeLines(seed: seed)
    day.list(leader: day.leader, timeline: day.timeline)
    let report = try day.report()
    #expect(![.outage, .degraded].contains(report.verdict.status), "\(day.lines.joined(separator: "\n"))")
    #expect(report.incidents.allSatisfy { $0.status == .resolved }, "\(day.lines.joined(separator: "\n"))")
    #expect(report.incidents.flatMap(\.impact.writeOutages).allSatisfy { $0.minimum ?? 0 <= 30 })
  }

  @Test("A table from before the fault ends nothing", arguments: [(leader: "pg1", timeline: 1), ("pg2", 1)])
  func staleTable(leader: String, timeline: Int) throws {
    var day = Day(hasClient: false)
    day.failOver(after: 30)
    day.server("pg2", "LOG:  server process (PID 77) was terminated by signal 11: Segmentation fault")
    day.list(leader: leader, timeline: timeline)
    #expect(try ![.healthy, .recovered].contains(day.report().verdict.status))
  }

  @Test("A table that still lists a lost leader ends nothing", arguments: [false, true])
  func deadLeader(hasExit: Bool) throws {
    var day = Day(hasClient: false)
    if hasExit { day.lines.append("pg1 exited with code 137") }
    day.second += 5
    day.server("pg2", "FATAL:  could not receive data from WAL stream: server closed the connection unexpectedly")
    day.list(leader: "pg1", timeline: 1)
    #expect(try day.report().verdict.status != .recovered)
  }

  @Test("Only a stream on the new timeline proves a promotion", arguments: [1, 2])
  func stream(timeline: Int) throws {
    var day = Day(hasClient: false)
    day.server("pg2", "LOG:  started streaming WAL from primary at 0/3000000 on timeline 1")
    day.work(for: 20)
    day.lines.append("pg1 exited with code 137")
    day.second += 25
    day.agent("pg2", "promoted self to leader by acquiring session lock")
    day.server("pg2", "LOG:  received promote request")
    day.second += 20
    day.server("pg1", "LOG:  started streaming WAL from primary at 0/4000000 on timeline \(timeline)")
    #expect(try day.report().incidents.map { $0.status == .ongoing } == [timeline == 1])
  }
}

/// The Compose log of two members and a client.
private struct Day {
  var lines: [String] = []
  var second = 0
  var (leader, standby, timeline) = ("pg1", "pg2", 1)
  private let hasClient: Bool

  init(hasClient: Bool = true) {
    self.hasClient = hasClient
    work(for: 40)
  }

  /// A failover of which a search has found the takeover and some other lines, but no heartbeat.
  static func withSomeLines(seed: Int) -> Day {
    var dice = SeededGenerator(seed: UInt64(seed))
    var day = Day(hasClient: false)
    day.failOver(after: 30)
    day.lines = day.lines.filter {
      $0.contains("promoted self") || !$0.contains("no action") && Bool.random(using: &dice)
    }
    return day
  }

  private var time: String { String(format: "2026-05-12 10:%02d:%02d", second / 60, second % 60) }

  mutating func agent(_ member: String, _ message: String) { lines.append("\(member) | \(time),100 INFO: \(message)") }

  mutating func server(_ member: String, _ message: String) {
    lines.append("\(member) | \(time).200 UTC [50] \(message)")
  }

  mutating func work(for seconds: Int, withStandby: Bool = true) {
    for _ in 0..<seconds / 2 {
      second += 2
      if hasClient { lines.append("monitor | [\(time)] WRITE: ID=\(second), Data='x'") }
      guard second.isMultiple(of: 10) else { continue }
      agent(leader, "no action. I am (\(leader)), the leader with the lock")
      if withStandby { follow() }
    }
  }

  private mutating func follow() {
    agent(standby, "no action. I am (\(standby)), a secondary, and following a leader (\(leader))")
  }

  mutating func failOver(after seconds: Int) {
    lines.append("\(leader) exited with code 137")
    server(standby, "FATAL:  could not receive data from WAL stream: server closed the connection unexpectedly")
    for _ in 0..<seconds / 2 {
      second += 2
      if hasClient { lines.append("monitor | [\(time)] WRITE ERROR: connection refused") }
      if second.isMultiple(of: 10) { follow() }
    }
    (leader, standby, timeline) = (standby, leader, timeline + 1)
    agent(leader, "promoted self to leader by acquiring session lock")
    server(leader, "LOG:  received promote request")
    server(leader, "LOG:  selected new timeline ID: \(timeline)")
    server(leader, "LOG:  database system is ready to accept connections")
    work(for: 20, withStandby: false)
    agent(standby, "starting as a secondary")
    server(standby, "LOG:  database system is ready to accept read-only connections")
    server(standby, "LOG:  started streaming WAL from primary at 0/4000000 on timeline \(timeline)")
    work(for: 200)
  }

  mutating func stop(_ member: String) {
    server(member, "LOG:  received fast shutdown request")
    server(member, "LOG:  database system is shut down")
  }

  mutating func list(leader: String, timeline: Int) {
    let rows = ["pg1", "pg2"].map {
      "| \($0)    | \($0)  | \($0 == leader ? "Leader  | running  " : "Replica | streaming") |  \(timeline) |         0 |"
    }
    lines += ["", "$ patronictl list", "| Member | Host | Role    | State     | TL | Lag in MB |"] + rows
  }

  func report() throws -> Report {
    try SavedLog(testDescription: "day", files: ["compose.log": lines.map { $0[...] }]).result().report
  }
}
