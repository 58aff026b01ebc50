import Foundation
import Model
import Reporting
import State
import TestSupport
import Testing

@testable import ClusterFacts
@testable import Diagnosis

@Suite("No loss is ruled out without its premises")
struct LossPremiseTests {
  private static let synchronous = ["5 pg1 patroni Synchronous standby status assigned to ['pg2']"]
  private static let warning = "Writes that only pg1 has are discarded when it rejoins."

  private static func settings(_ commit: String = "on", roles: [String] = [], fsync: String = "on") -> CommitSettings? {
    CommitSettings(synchronousCommit: commit, ofRoles: roles, fsync: fsync)
  }

  private static func shutdown(_ messages: String...) -> [String] {
    messages.enumerated().map { "21.\($0.offset) pg1 postgres \($0.element)" }
  }

  /// pg1 is stopped, and its WAL has no commit beyond the fork.
  private func report(
    leader: CommitSettings? = settings(),
    own: CommitSettings? = nil,
    isWALRead: Bool = true,
    lines: [String] = []
  ) throws -> Report {
    var stack = AnsweringStack.afterFailover
    stack.halt("pg1")
    stack.lines += lines
    stack.answers.members[0].wal = isWALRead ? DivergedWAL(member: "pg1", commits: 0) : .inStoppedContainer(of: "pg1")
    stack.answers.members[0].wal?.commitSettings = own
    stack.answers.members[1].server?.facts?.commitSettings = leader
    return try stack.report()
  }

  private func screen(_ report: Report) -> String {
    terminal(report, options: TerminalOptions(width: 600, isBrief: true))
  }

  private func expectDoubt(_ reason: String, in report: Report) {
    let screen = screen(report)
    #expect(report.incidents.last?.impact.lostWrites.verdict == .possible, "\(screen)")
    #expect(screen.contains("Possibly. ") && screen.contains(reason) && screen.contains(Self.warning), "\(screen)")
  }

  private func expectNoLoss(in report: Report) {
    #expect(report.incidents.last?.impact.lostWrites.scope == .allClients, "\(screen(report))")
    #expect(!screen(report).contains(Self.warning))
  }

  @Test func theManualHasTheSameRows() throws {
    let page = Repository.root.appendingPathComponent("docs/reference/rules.md")
    let manual = try String(contentsOf: page, encoding: .utf8)
    let rows = manual.split(separator: "\n").drop { !$0.hasPrefix("| condition |") }.dropFirst(2).prefix {
      $0.first == "|"
    }
    let names = rows.map { $0.split(separator: "|")[0].trimmingCharacters(in: .whitespaces) }
    #expect(names == LossPremise.allCases.map(\.rawValue))
  }

  @Test func commitsThatWereNotFlushed() throws {
    expectDoubt("synchronous_commit is off.", in: try report(leader: Self.settings("off")))
    expectDoubt("synchronous_commit is off.", in: try report(own: Self.settings("off")))
    expectDoubt("off for a role or database", in: try report(leader: Self.settings(roles: ["on", "false"])))
    expectDoubt("fsync is off", in: try report(leader: Self.settings(fsync: "off")))
    expectDoubt("no server could be queried", in: try report(leader: nil, own: Self.settings()))
    let change = #"8 pg1 postgres parameter "synchronous_commit" changed to "off""#
    expectDoubt("synchronous_commit was off", in: try report(lines: [change]))
    expectNoLoss(in: try report(leader: Self.settings("local")))
  }

  @Test func onlyAShutdownCheckpointFlushesThem() throws {
    let (off, end) = (Self.settings("off"), "database system is shut down")
    let clean = Self.shutdown("received fast shutdown request", "shutting down", end)
    expectNoLoss(in: try report(leader: off, lines: clean))
    for lines in [
      Self.shutdown("received immediate shutdown request", end),
      Self.shutdown("received fast shutdown request", "abnormal database system shutdown", end),
      Self.shutdown("received fast shutdown request", "shutting down"),
    ] {
      expectDoubt("synchronous_commit is off", in: try report(leader: off, lines: lines))
    }
  }

  @Test func commitsThatDidNotWaitForTheSynchronousStandby() throws {
    let local = Self.settings(roles: ["local"])
    expectDoubt("never reached pg2", in: try report(leader: local, isWALRead: false, lines: Self.synchronous))
    expectNoLoss(in: try report(leader: local, lines: Self.synchronous))
    expectNoLoss(in: try report(leader: Self.settings(fsync: "off"), lines: Self.synchronous))
  }

  @Test(arguments: [[], synchronous])
  func primaryInASmartShutdownIsFenced(lines: [String]) throws {
    var stack = AnsweringStack.afterFailover
    stack.lines += lines + Self.shutdown("received smart shutdown request")
    stack.answers.members[0].patroni.process = .absent
    stack.answers.members[0].agent = nil
    stack.answers.members[0].server?.facts = nil
    stack.answers.members[0].server?.unanswered = Unanswered(.unwilling, "it is starting up or shutting down")
    stack.answers.members[0].isBusyPrimary = true
    stack.answers.members[0].wal = DivergedWAL(member: "pg1", commits: 0, reason: "it may still take writes")
    let report = try stack.report()
    expectDoubt("pg1 still runs as a primary", in: report)
    #expect(report.plan?.first?.code == .fenceOldPrimary && report.plan?.first?.member == "pg1")
  }

  @Test func leaderInASmartShutdownIsNotFenced() throws {
    var stack = AnsweringStack()
    stack.answers.members[0].server?.facts = nil
    stack.answers.members[0].server?.unanswered = Unanswered(.unwilling, "it is starting up or shutting down")
    stack.answers.members[0].isBusyPrimary = true
    #expect(try stack.report().plan?.contains { $0.code == .fenceOldPrimary } != true)
  }
}
