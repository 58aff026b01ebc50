public import Model

/// The state of an incident as receivers last got it.
public struct ReportedIncident: Codable, Hashable, Sendable {
  var kind: IncidentKind
  var status: IncidentStatus
  var severity: Severity
  var isOver: Bool
  /// The cluster's name in the first alert, because the labels that identify an alert must not change.
  var cluster: String?
  /// All severities reported so far.
  var severities: [Severity]
  /// Nil until lost writes or two primaries were reported, as in the state of older versions.
  var isDataHarmed: Bool?

  private enum CodingKeys: String, CodingKey {
    case kind
    case status
    case severity
    case isOver = "is_over"
    case cluster
    case severities
    case isDataHarmed = "is_data_harmed"
  }

  /// Adds the labels under which receivers already know the incident.
  fileprivate func labelling(_ alert: Alert) -> Alert {
    var alert = alert
    alert.cluster = cluster
    alert.earlierSeverities = severities.filter { $0 != alert.incident.severity }
    return alert
  }
}

/// Lets one alert through for each new state of an incident.
public struct DeliveryFilter: Sendable {
  /// An incident that ended more than this many seconds before it was found causes no alert.
  private static let maximumAge = 600.0
  private static let limit = 10_000

  private var reported: [String: ReportedIncident] = [:]
  private var order: [String] = []

  public init() {}

  public func reported(_ id: String) -> ReportedIncident? { reported[id] }

  public mutating func remember(_ id: String, _ state: ReportedIncident) {
    if reported.updateValue(state, forKey: id) == nil { order.append(id) }
    if order.count > Self.limit { reported[order.removeFirst()] = nil }
  }

  /// The alert to send; nil if the incident has no new state.
  ///
  /// `age` is the seconds since the incident ended, by the system clock; nil if it is ongoing.
  public mutating func admit(_ alert: Alert, age: Double?) -> Alert? {
    var now = ReportedIncident(
      kind: alert.incident.kind,
      status: alert.incident.status,
      severity: alert.incident.severity,
      isOver: alert.isOver,
      cluster: alert.report.cluster.name,
      severities: [alert.incident.severity],
      isDataHarmed: alert.incident.impact.isDataHarmed ? true : nil
    )
    if let last = reported[alert.id] {
      now.cluster = last.cluster
      now.severities = last.severities.filter { $0 != now.severity } + [now.severity]
      if now == last { return nil }
    } else if now.isOver || now.status == .resolved && (age ?? 0) > Self.maximumAge {
      return nil
    }
    remember(alert.id, now)
    return now.labelling(alert)
  }

  /// The alert that repeats an open incident; nil if receivers do not know the incident.
  public func reminder(of incident: TrackedIncident, in report: Report) -> Alert? {
    var alert = reported[incident.id]?.labelling(
      Alert(IncidentNotice(action: .revised, incident: incident), in: report)
    )
    alert?.isReminder = true
    return alert
  }

  /// The first alert for a new receiver; nil if the others do not know the incident either.
  public func opening(of incident: TrackedIncident, in report: Report) -> Alert? {
    reported[incident.id]?.labelling(Alert(IncidentNotice(action: .opened, incident: incident), in: report))
  }
}
