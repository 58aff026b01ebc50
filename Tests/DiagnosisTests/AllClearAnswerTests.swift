import Foundation
import Model
import Reporting
import State
import TestSupport
import Testing

@testable import ClusterFacts
@testable import Remediation

@Suite("An all-clear of check rests on positive answers")
struct AllClearAnswerTests {
  private static let end: UInt64 = 1 << 32

  /// No case here calls for a restart or a rebuild, unless it says so.
  private func expect(
    _ status: VerdictStatus,
    _ words: String,
    restarts: Bool = false,
    at place: SourceLocation = #_sourceLocation,
    after change: (_ leader: inout InsideAnswers.Member, _ replica: inout InsideAnswers.Member) -> Void
  ) throws {
    var stack = AnsweringStack()
    var (leader, replica) = (stack.answers.members[0], stack.answers.members[1])
    change(&leader, &replica)
    stack.answers.members = [leader, replica]
    let report = try stack.report()
    let screen = terminal(report, options: TerminalOptions(width: 600, isBrief: true))
    #expect(report.verdict.status == status && screen.contains(words), "\(screen)", sourceLocation: place)
    let isDrastic = report.steps.flatMap(\.commands).contains { $0.contains("restart") || $0.contains("reinit") }
    #expect(isDrastic == restarts, "\(screen)", sourceLocation: place)
  }

  @Test func manualHasTheSameRequirements() throws {
    let manual = try String(
      contentsOf: Repository.root.appendingPathComponent("docs/reference/check.md"),
      encoding: .utf8
    )
    let table = manual.split(separator: "\n").drop { !$0.hasPrefix("| requirement") }.prefix { $0.hasPrefix("|") }
    let rows = table.dropFirst(2).map { $0.split(separator: "|")[0].trimmingCharacters(in: .whitespaces) }
    #expect(rows == Requirement.allCases.map(\.rawValue))
  }

  private static let lags: [(UInt64, UInt64?, VerdictStatus, String)] = [
    (500, 500, .degraded, "pg2 receives no WAL"), (500, 100, .healthy, "pg2 streams"),
    (9 << 20, 0, .healthy, "pg2 streams"),
    (9 << 20, 8 << 20, .degraded, "pg2 has yet to receive"), (500, nil, .unknown, "that pg2 receives WAL"),
  ]

  @Test(arguments: lags) func replicaIsJudgedByItsPositions(
    first: UInt64,
    later: UInt64?,
    status: VerdictStatus,
    words: String
  ) throws {
    try expect(status, words) {
      $1.server?.facts?.position = LSN(bytes: Self.end - first)
      $1.laterPosition = later.map { LSN(bytes: Self.end - $0) }
    }
  }

  @Test func idleReplicaMustReachItsSender() throws {
    try expect(.degraded, "network between pg2 and pg1") {
      ($1.reachesSender, $1.unreached, $1.laterPosition) = (false, ["pg1": "pg1:5432"], LSN(bytes: Self.end))
    }
  }

  @Test func patronisLoop() throws {
    try expect(.degraded, "loop on pg2 hangs", restarts: true) { $1.isLoopRunning = false }
    try expect(.degraded, "pg2 is not in Patroni's list") {
      $0.agent?.listing?.members.removeLast()
      $1.agent?.listing?.members.removeLast()
    }
  }

  @Test func candidate() throws {
    try expect(.degraded, "pg2 has the tag nofailover") { $1.agent?.facts?.refusesFailover = true }
    try expect(.degraded, "pg2 is set to be read-only") { $1.server?.facts?.isReadOnly = true }
    try expect(.degraded, "watchdog") { $1.agent?.facts?.isWatchdogFailed = true }
    try expect(.degraded, "pg2 is not synchronous") { $1.agent?.configuration = ["synchronous_mode": "true"] }
  }

  @Test(arguments: [true, false]) func routeMustIncludeACandidate(isFixed: Bool) throws {
    var stack = AnsweringStack()
    (stack.answers.entrances[0].members, stack.answers.entrances[0].hasFixedMembers) = (["pg1"], isFixed)
    #expect(try stack.report().verdict.status == (isFixed ? .degraded : .healthy))
  }

  @Test func servicesOfThePrimary() throws {
    try expect(.degraded, "psql -U postgres -p 5433 -c") { leader, _ in
      leader.server?.facts?.hasBlockedWriters = true
      leader.patroni.container?.paths["PGPORT"] = "5433"
    }
    try expect(.healthy, "pg2 streams") { leader, _ in leader.server?.facts?.sessions = 97 }
    try expect(.degraded, "no connection left") { leader, _ in leader.server?.facts?.sessions = 98 }
    try expect(.unknown, "a connection is free") { leader, _ in leader.server?.facts?.sessions = nil }
    try expect(.degraded, "archiving fails") { leader, _ in
      leader.server?.facts?.lastArchivingFailure = ScenarioLog.start + 190
    }
    try expect(.degraded, "has lost its WAL") { leader, _ in
      leader.server?.facts?.slots = [ServerFacts.Slot(name: "feed", isActive: false, walStatus: "lost")]
    }
  }

  @Test func replicasThatLagByDesign() throws {
    try expect(.healthy, "pg2 follows without streaming") {
      $1.agent?.facts?.followsArchive = true
      $1.server?.facts?.isStreaming = false
    }
    try expect(.healthy, "pg2 streams") {
      $1.server?.facts?.replayed = LSN(bytes: 1)
      $1.server?.facts?.settings["recovery_min_apply_delay"] = "8h"
    }
  }

  @Test(arguments: [true, false]) func standbyCluster(isStreaming: Bool) throws {
    try expect(isStreaming ? .healthy : .degraded, isStreaming ? "pg2 streams" : "no WAL from the source") {
      leader,
      _ in
      leader.agent?.listing?.members[0].role = "standby_leader"
      leader.agent?.configuration = ["standby_cluster.host": "source"]
      leader.server?.facts?.isInRecovery = true
      leader.server?.facts?.isStreaming = isStreaming
      leader.laterPosition = LSN(bytes: Self.end)
    }
  }

  @Test func eachClusterHasItsVerdict() throws {
    var (shop, billing) = (AnsweringStack(), AnsweringStack())
    (shop.answers.cluster, billing.answers.cluster) = ("shop", "billing")
    #expect(try shop.report(beside: billing.answers).verdict.clusters?.map(\.status) == [.healthy, .healthy])
    var failing = shop
    failing.lines += [
      "150..190/1 writer raw INSERT 0 1",
      "191..199/1 writer raw ERROR:  cannot execute INSERT in a read-only transaction",
    ]
    #expect(try failing.report(beside: billing.answers).verdict.status == .unknown)
    billing.halt("pg1", "pg2")
    let verdict = try shop.report(beside: billing.answers).verdict
    #expect(verdict.status == .outage && verdict.headline.hasPrefix("Cluster billing: "))
    #expect(verdict.clusters?.map(\.status) == [.outage, .healthy])
  }
}
