import Model
import Reporting
import State
import TestSupport
import Testing

@testable import ClusterFacts

@Suite("The commits beyond the fork decide the answer and the plan")
struct DivergedWALTests {
  private static var lost: DivergedWAL {
    var wal = DivergedWAL(member: "pg1", commits: 39)
    (wal.from, wal.to) = (ScenarioLog.start + 2, ScenarioLog.start + 20)
    wal.tables = [DivergedWAL.Table(database: "webshop", name: "public.orders", inserts: 39)]
    return wal
  }

  private func report(_ wal: DivergedWAL, lines: [String] = AnsweringStack.afterFailover.lines) throws -> Report {
    var stack = AnsweringStack.afterFailover
    stack.halt("pg1")
    (stack.lines, stack.answers.members[0].wal) = (lines, wal)
    return try stack.report()
  }

  private func screen(_ report: Report) -> String {
    terminal(report, options: TerminalOptions(width: 600, isBrief: true))
  }

  @Test func commitsAreCopiedFirst() throws {
    let report = try report(Self.lost)
    let answer = "YES. 39 commits exist only on pg1, from 10:00:02 to 10:00:20. They change public.orders (39 inserts)."
    #expect(screen(report).contains(answer), "\(screen(report))")
    #expect(report.plan?.map(\.code).prefix(2) == [.salvageDivergedWrites, .restartMember])
    #expect(report.plan?.first?.summary == "Copy pg1's data directory: it has 39 commits that pg2 lacks.")
  }

  @Test(arguments: [(1, "an unidentified table"), (2, "at least one unidentified table")])
  func rowsOfUnidentifiedTablesAreNotCounted(files: Int, words: String) throws {
    var wal = Self.lost
    wal.tables.insert(
      contentsOf: repeatElement(.init(database: "webshop", name: nil, inserts: 502), count: files),
      at: 0
    )
    let screen = screen(try report(wal))
    #expect(screen.contains("They change public.orders (39 inserts) and \(words)."), "\(screen)")
  }

  @Test func rowsOfAPartOfATransactionAreALowerBound() throws {
    var wal = Self.lost
    wal.hasWholeTransactions = false
    let screen = screen(try report(wal))
    #expect(screen.contains("YES. 39 commits") && screen.contains("public.orders (at least 39 inserts)"), "\(screen)")
  }

  @Test func withoutCommitsThereIsOnlyTheCure() throws {
    let suspicious =
      "2 pg2 postgres:FATAL could not receive data from WAL stream: server closed the connection unexpectedly"
    let report = try report(
      DivergedWAL(member: "pg1", commits: 0),
      lines: AnsweringStack.afterFailover.lines + [suspicious]
    )
    #expect(report.incidents.last?.impact.lostWrites.scope == .allClients)
    #expect(report.plan?.first?.code == .restartMember)
    #expect(!screen(report).contains(#/(?i)copy|discard|possibly/#), "\(screen(report))")
  }

  @Test(arguments: [
    (nil, "Possibly. The commits on pg1 were not counted: it ends early."), (0, "Possibly."), (3, "At least 3 commits"),
  ])
  func partOfTheWALIsNoAllClear(commits: Int?, words: String) throws {
    let screen = screen(try report(DivergedWAL(member: "pg1", commits: commits, reason: "it ends early")))
    #expect(screen.contains(words) && screen.contains("it ends early") && screen.contains("discarded"), "\(screen)")
  }

  @Test func synchronousModeIsNoProofBesideCommits() throws {
    let lines = AnsweringStack.afterFailover.lines + ["5 pg1 patroni Synchronous standby status assigned to ['pg2']"]
    let report = try report(Self.lost, lines: lines)
    #expect(screen(report).contains("Possibly. 39 commits exist only on pg1"), "\(screen(report))")
    #expect(report.plan?.first?.code == .salvageDivergedWrites)
  }

  @Test func commitsAfterTheTakeoverAreNotBlamedOnReplication() throws {
    var wal = Self.lost
    wal.to = ScenarioLog.start + 56
    #expect(screen(try report(wal)).contains("pg1 went on committing after pg2 had taken over. Patroni's watchdog"))
  }

  @Test func aCountKeepsItsSynchronousMode() throws {
    let lines = AnsweringStack.afterFailover.lines + ["5 pg1 patroni Synchronous standby status assigned to ['pg2']"]
    let read = try #require(try report(Self.lost, lines: lines).incidents.last?.impact.lostWrites.wal)
    let later = screen(try report(CountedLoss(read, at: ScenarioLog.start + 200, key: "", containers: []).reading))
    #expect(later.contains("Possibly. 39 commits") && later.contains("With synchronous_commit = on"), "\(later)")
  }

  @Test func writesThatNeverReachedTheWALStayLost() throws {
    let report = try report(DivergedWAL(member: "pg1", commits: 0), lines: LossyFailover(lost: 5).lines)
    #expect(report.incidents.last?.impact.lostWrites.lower == 5)
    #expect(report.plan?.first?.code == .restartMember)
  }

  @Test func startOfAStoppedContainerNamesTheOption() throws {
    let report = try report(DivergedWAL.inStoppedContainer(of: "pg1"))
    #expect(report.plan?.first?.brief?.command == ["failscope check --compose --read-stopped"])
  }

  @Test func failoverBeforeTheLog() throws {
    let report = try report(
      Self.lost,
      lines: ["100..200/10 pg2 patroni no action. I am (pg2), the leader with the lock"]
    )
    #expect(report.plan?.first?.code == .salvageDivergedWrites)
    #expect(screen(report).contains("39 commits exist only on pg1, from 10:00:02"), "\(screen(report))")
  }
}
