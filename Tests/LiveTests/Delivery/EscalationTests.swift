import Foundation
@testable import Live
import Model
import TestSupport
import Testing

@Suite("A worse trouble always pages")
struct EscalationTests {
  private let report: Report
  private let failover: Incident

  init() throws {
    var run = LiveRun()
    run.feed(Array(try Repository.text("samples/seed-failover/compose.log").utf8))
    run.finish()
    report = try #require(run.analysis.state.report)
    failover = try #require(report.incidents.last)
  }

  private func alerts(_ states: [(Severity, String?)], after filter: DeliveryFilter = DeliveryFilter()) -> [Alert] {
    var filter = filter
    return states.compactMap { severity, leader in
      var tracked = TrackedIncident(failover)
      (tracked.incident.severity, tracked.incident.newPrimary) = (severity, leader)
      return filter.admit(Alert(IncidentNotice(action: .revised, incident: tracked), in: report), age: nil)
    }
  }

  @Test("A higher severity and each new leader get a key of their own, which resolves the earlier ones")
  func pagerDuty() throws {
    let alerts = alerts([
      (.warning, nil), (.critical, nil), (.critical, "pg1"), (.critical, "pg2"), (.warning, "pg2"), (.warning, "pg1"),
    ])
    let keys = try alerts.map { try WebhookFormat.pagerduty.body($0, secret: "R0", now: .undated)["dedup_key"]?.string }
    #expect(keys == ["", "-1", "-2", "-2", "-3"].map { failover.id + $0 })
    #expect(WebhookFormat.pagerduty.replacedKeys(of: alerts[2]) == [failover.id, failover.id + "-1"])
  }

  @Test("Lost writes that become known later page again, once")
  func laterLoss() {
    var filter = DeliveryFilter()
    let levels = [false, true, false, true].compactMap { isLost in
      var tracked = TrackedIncident(failover)
      tracked.incident.impact.lostWrites.verdict = isLost ? .confirmed : .unknown
      return filter.admit(Alert(IncidentNotice(action: .revised, incident: tracked), in: report), age: nil)?.level
    }
    #expect(levels.map(\.escalation) == [0, 1])
  }

  @Test("Writes that fail again page, also while the first alert's end is still waiting")
  func relapse() {
    var filter = DeliveryFilter()
    let levels = [IncidentStatus.ongoing, .resolved, .ongoing, .degraded, .ongoing].map { status in
      var tracked = TrackedIncident(failover)
      tracked.incident.status = status
      return filter.admit(Alert(IncidentNotice(action: .revised, incident: tracked), in: report), age: nil)?.level
    }
    #expect(levels.map { $0?.escalation } == [0, 0, 1, 1, 2])
  }

  @Test("Alertmanager gets other labels for a new leader at the same severity")
  func alertmanager() throws {
    let alert = try #require(alerts([(.critical, nil), (.critical, "pg2")]).last)
    guard case .array(let entries) = try WebhookFormat.alertmanager.body(alert, secret: nil, now: .undated) else {
      Issue.record("no array")
      return
    }
    #expect(entries.map { $0["labels"]?["escalation"]?.string } == ["1", nil])
  }

  @Test("The state of a version that did not store the leader sends nothing again")
  func olderState() throws {
    let stored = """
      {"kind": "\(failover.kind.rawValue)", "status": "\(failover.status.rawValue)", "severity": "critical",
       "is_over": false, "severities": ["warning", "critical"]}
      """
    var filter = DeliveryFilter()
    var reported = try JSONDecoder().decode(ReportedIncident.self, from: Data(stored.utf8))
    reported.isDataHarmed = failover.impact.isDataHarmed ? true : nil
    filter.remember(failover.id, reported)
    #expect(alerts([(.critical, "pg2"), (.critical, "pg3")], after: filter).map(\.level.escalation) == [1])
  }
}
