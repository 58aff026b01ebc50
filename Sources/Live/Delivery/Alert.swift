public import Model

/// What is delivered about an incident: the notice and the report.
public struct Alert: Sendable, Codable {
  public var notice: IncidentNotice
  /// The report at that time, with only this incident.
  public var report: Report
  /// The cluster's name when the incident was first told.
  public var cluster: String?
  /// The severities that the incident had in earlier notices.
  var earlierSeverities: [Severity] = []
  /// When the change was noted, by this machine's clock; nil if an earlier version has noted it.
  public var notedAt: Instant?
  /// Whether the receiver was told the same before.
  var isReminder = false

  /// The report tells of gaps in the logs from so many seconds before the incident on.
  private static let context = 3600.0

  private enum CodingKeys: String, CodingKey {
    case notice
    case report
    case cluster
    case earlierSeverities = "earlier_severities"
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

  /// Whether the incident is resolved or withdrawn.
  public var isOver: Bool { notice.incident.isClosed }
  var isWithdrawn: Bool { notice.incident.isWithdrawn }
  var isOpening: Bool { notice.action == .opened }

  /// The same for each attempt to deliver this notice, and different for each other notice.
  public var key: String { "\(id)-\(notice.incident.revision)" }

  /// This notice in the place of an older one that nobody has got.
  func replacing(_ older: Alert) -> Alert {
    var new = self
    new.notice.action = older.notice.action
    return new
  }
}
