import Analyzer
import Diagnosis
import JSON
import Model
import Reporting
import TestSupport
import Testing

@Suite("After lost writes, the report protects their copy, gives the reason, and keeps the count")
struct AfterLossTests {
  private func views(_ report: Report) -> [String] {
    [
      terminal(report, options: TerminalOptions(width: 600, isBrief: true)),
      terminal(report, options: TerminalOptions(width: 600)), markdown(report, isShort: true), summaryJSON(report),
      agentText(report), jira(report),
    ]
  }

  @Test(arguments: [1, 8, 39], ["compose", "files"])
  func theCopyStandsBeforeTheStart(lost: Int, framing: String) throws {
    let report = try LossyFailover(lost: lost, framing: framing).report()
    for view in views(report) {
      let copy = try #require(view.firstRange(of: /[Cc]opy (pg1|its)/), "\(view)")
      #expect(!view[..<copy.lowerBound].contains(/Start pg1|docker (compose )?start|reinit|pg_rewind/), "\(view)")
    }
  }

  @Test("In synchronous mode, a session may have skipped the wait")
  func theStartWarnsBesideAnAssumption() throws {
    let more = ["5 pg1 patroni Synchronous standby status assigned to ['pg2']"]
    let report = try LossyFailover(lost: 0, more: more).report()
    #expect(report.incidents.last?.impact.lostWrites.assumesFlushedCommits == true)
    #expect(report.plan?.first { $0.code == .restartMember }?.risk?.contains("discarded") == true)
  }

  @Test func everyViewSaysWhy() throws {
    let report = try LossyFailover(lost: 9).report()
    let why = try #require(report.incidents.last?.impact.lostWrites.why)
    #expect(why.text.hasPrefix("pg2 had received no commit of pg1's last 9.0 s, from 10:00:51 on."))
    #expect(why.text.contains("synchronous_mode") && why.evidence.count == 1)
    for view in views(report) { #expect(view.contains("had received no commit"), "\(view)") }
  }

  @Test func withoutALossThereIsNoReason() throws { #expect(try LossyFailover(lost: 0).lostWrites().why == nil) }

  @Test func discardedWALRulesOutNone() throws {
    let more = [
      "110 pg1 postgres new timeline 2 forked off current database system timeline 1 before current recovery point 0/5000000"
    ]
    #expect(try LossyFailover(lost: 0).lostWrites().verdict == .none)
    #expect(try LossyFailover(lost: 0, more: more).lostWrites().verdict != .none)
  }

  private func count(key: String) throws -> CountedLoss {
    var wal = DivergedWAL(member: "pg1", commits: 25)
    wal.systemIdentifier = "7001"
    let count = CountedLoss(wal, at: ScenarioLog.start + 300, key: key, containers: ["c1", "c2"])
    return try CountedLoss(json: Array(json(count).utf8))
  }

  private func report(with count: CountedLoss) throws -> Report {
    var options = AnalysisOptions()
    options.correlation.countedLosses = [count]
    return try Scenario(file: "", title: "", lines: LossyFailover(lost: 8).lines).report(options)
  }

  @Test func anEarlierCountReachesItsIncidentAndTicket() throws {
    let key = try #require(try LossyFailover(lost: 8).report().incidents.last?.key)
    let ticket = markdown(try report(with: count(key: key)), isShort: true)
    #expect(ticket.contains("25 commits existed only on pg1, as check counted at 2026-05-12 10:05:00"), "\(ticket)")
    #expect(try report(with: count(key: "another")).incidents.last?.impact.lostWrites.wal == nil)
  }

  @Test func aCountBelongsToOneCluster() throws {
    let count = try count(key: "any")
    #expect(count.isOfCluster(containers: ["c2", "c3"], systems: []))
    #expect(count.isOfCluster(containers: [], systems: ["7001"]))
    #expect(!count.isOfCluster(containers: ["c3"], systems: []))
    #expect(!count.isOfCluster(containers: ["c1"], systems: ["7002"]))
  }
}
