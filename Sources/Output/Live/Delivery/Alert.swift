public import Model
import Reporting

/// A change of an incident with its report, as it is sent to receivers.
public struct Alert: Sendable, Codable {
  public var notice: IncidentNotice
  /// The report at that time, with only this incident.
  public var report: Report
  /// The cluster's name in the incident's first alert.
  public var cluster: String?
  /// Those of the incident's earlier alerts.
  var earlierLevels: [AlertLevel] = []
  /// Nil before the first escalation.
  var escalation: Int?

  /// The system time of the change; nil in state from an older version.
  public var notedAt: Instant?
  var isReminder = false

  /// Gaps in the logs that ended more than this many seconds before the incident are left out.
  private static let context = 3600.0

  private enum CodingKeys: String, CodingKey {
    case notice
    case report
    case cluster
    case earlierLevels = "earlier_severities"
    case escalation

    case notedAt = "noted_at"
  }

  public init(_ notice: IncidentNotice, in report: Report) {
    self.notice = notice
    var report = report
    let incident = notice.incident.incident
    report.incidents = [incident]
    // Of a log that is followed for months, the gaps of other days would be most of the report.
    let from = incident.startedAt.advanced(bySeconds: -Self.context)
    for index in report.coverage.indices { report.coverage[index].gaps.removeAll { $0.to < from } }
    self.report = report
    cluster = report.cluster.name
  }

  public var id: String { notice.incident.id }
  public var incident: Incident { notice.incident.incident }

  /// The alert for people, with "etcd" or another name instead of "the DCS".
  var withStoreName: Alert {
    var alert = self
    alert.report.incidents = [incident]
    alert.report = alert.report.withStoreName
    alert.notice.incident.incident = alert.report.incidents[0]
    return alert
  }

  var level: AlertLevel { AlertLevel(incident.severity, escalation: escalation ?? 0) }

  var firstStep: Remedy? { report.advice(for: incident).first }

  /// The first step and the urgent ones after it, as many as a chat message has room for.
  var nextSteps: [Remedy] {
    let steps = report.advice(for: incident).prefix(6)
    return Array(steps.prefix(1) + steps.dropFirst().prefix { $0.urgency == .now })
  }

  /// Whether the incident is resolved or withdrawn.
  public var isOver: Bool { notice.incident.isClosed }
  var isWithdrawn: Bool { notice.incident.isWithdrawn }
  var isOpening: Bool { notice.action == .opened }

  /// The idempotency key: the same for each attempt, and different for each alert.
  public var key: String { "\(id)-\(notice.incident.revision)" }
}
