public import Model
import Reporting

public enum WebhookFormat: String, CaseIterable, Sendable {
  /// failscope's own format: the notice with the JSON report.
  case generic
  /// PagerDuty Events API v2.
  case pagerduty
  /// Alertmanager API v2, `POST /api/v2/alerts`.
  case alertmanager
  /// Slack incoming webhooks; Mattermost and Rocket.Chat accept them, too.
  case slack

  /// `secret` is PagerDuty's routing key, `now` the system time.
  ///
  /// Throws `EncodingError` for a number that JSON cannot hold.
  public func body(_ alert: Alert, secret: String?, now: Instant) throws -> JSONValue {
    switch self {
    case .generic: try generic(alert)
    case .pagerduty: try pagerduty(alert.withStoreName, routingKey: secret ?? "")
    case .alertmanager: alertmanager(alert.withStoreName, now)
    case .slack: slack(alert.withStoreName)
    }
  }

  /// PagerDuty's keys of the alerts that escalations have replaced; other formats have none.
  func replacedKeys(of alert: Alert) -> [String] {
    guard self == .pagerduty else { return [] }
    let replaced = Set(alert.earlierLevels.map(\.escalation)).subtracting([alert.level.escalation])
    return replaced.sorted().map { Self.dedupKey(of: alert.id, escalation: $0) }
  }

  /// PagerDuty takes one event in each request.
  static func resolution(ofKey key: String, secret: String?) -> JSONValue {
    ["routing_key": .string(secret ?? ""), "event_action": "resolve", "dedup_key": .string(key)]
  }

  /// A further trigger under a known key notifies nobody.
  static func dedupKey(of id: String, escalation: Int) -> String { escalation > 0 ? "\(id)-\(escalation)" : id }

  private func generic(_ alert: Alert) throws -> JSONValue {
    [
      "schema": "failscope.notice/1",
      "action": .string(alert.notice.action.rawValue),
      "id": .string(alert.id),
      "revision": .integer(alert.notice.incident.revision),
      "escalation": .integer(alert.level.escalation),
      "withdrawn": .boolean(alert.notice.incident.isWithdrawn),
      "report": try JSONValue(encoding: alert.report),
    ]
  }

  /// Uses the id with which the incident was opened, so that later events update the same alert.
  private func pagerduty(_ alert: Alert, routingKey: String) throws -> JSONValue {
    var incident = alert.incident
    incident.id = Self.dedupKey(of: alert.id, escalation: alert.level.escalation)

    return try incident.pagerDutyEvent(in: alert.report, routingKey: routingKey, isOver: alert.isOver)
  }

  /// Seconds until an alert that is not repeated expires; longer than a restart or a network failure takes.
  private static let alertLifetime = 3600.0

  /// In Alertmanager, labels identify an alert, annotations describe it, and `endsAt` in the past resolves it.
  ///
  /// The severity has to be a label, because routes go by it. If a label changes, the old alert is resolved.
  private func alertmanager(_ alert: Alert, _ now: Instant) -> JSONValue {
    let incident = alert.incident
    let start = incident.startedAt.isDated ? min(incident.startedAt, now) : now
    let end = max(start, min(incident.endedAt ?? now, now))
    func entry(_ level: AlertLevel, until end: Instant) -> JSONValue {
      [
        "labels": Self.labels(of: alert, level),
        "annotations": Self.annotations(of: incident, step: alert.firstStep),
        "startsAt": .string(start.rfc3339),
        "endsAt": .string(end.rfc3339),
      ]
    }
    let current = entry(alert.level, until: alert.isOver ? end : now.advanced(bySeconds: Self.alertLifetime))
    let earlier = alert.isReminder ? [] : alert.earlierLevels
    return .array([current] + earlier.map { entry($0, until: alert.isOver ? end : now) })
  }

  private static func labels(of alert: Alert, _ level: AlertLevel) -> JSONValue {
    let labels: [(String, String)] =
      [
        ("alertname", "FailscopeIncident"), ("incident", alert.id), ("cluster", alert.cluster ?? ""),
        ("severity", level.severity.rawValue),
      ] + (level.escalation > 0 ? [("escalation", String(level.escalation))] : [])
    return .object(labels.map { JSONMember($0, .string($1)) })
  }

  private static func annotations(of incident: Incident, step: Remedy?) -> JSONValue {
    [
      "kind": .string(incident.kind.rawValue),
      "severity": .string(incident.severity.rawValue),
      "status": .string(incident.status.rawValue),
      "summary": .string(incident.title),
      "description": .string(incident.summary),
      "instruction": .string(step?.forPeople.instruction ?? ""),
      "plain_command": .string(step?.forPeople.command.joined(separator: "\n") ?? ""),
    ]
  }

  private func slack(_ alert: Alert) -> JSONValue {
    let incident = alert.incident
    let state = alert.notice.incident.isWithdrawn ? "withdrawn" : incident.status.rawValue
    var lines = ["*\(Self.escaped(incident.title))* (\(incident.severity.rawValue), \(state))"]
    lines.append(Self.escaped(incident.summary))
    for step in alert.isOver ? [] : alert.nextSteps.briefs {
      lines.append("To do: \(Self.escaped(step.instruction))")
      if !step.command.isEmpty { lines.append("```\(step.command.map(Self.escaped).joined(separator: "\n"))```") }
    }
    lines.append("`\(alert.id)`")
    return ["text": .string(lines.joined(separator: "\n"))]
  }

  /// Escapes Slack's three control characters and the end of a code block.
  private static func escaped(_ text: String) -> String {
    visible(text).replacing("&", with: "&amp;").replacing("<", with: "&lt;").replacing(">", with: "&gt;")
      .replacing("```", with: "'''")
  }
}
