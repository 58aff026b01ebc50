import Model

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

  private enum CodingKeys: String, CodingKey {
    case kind
    case status
    case severity
    case isOver = "is_over"
    case cluster
    case severities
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

  public mutating func restore(_ id: String, _ earlier: ReportedIncident) {
    remember(id, earlier)
  }

  /// The alert to send; nil if the incident has no new state.
  ///
  /// `age` is the seconds since the incident ended, by the system clock; nil if it is ongoing.
  public mutating func admit(_ alert: Alert, age: Double?) -> Alert? {
    guard passes(alert.notice, age: age, cluster: alert.report.cluster.name) else { return nil }
    return labelled(alert)
  }

  /// Adds the labels under which receivers already know the incident.
  public func labelled(_ alert: Alert) -> Alert {
    var alert = alert
    alert.cluster = reported[alert.id]?.cluster
    alert.earlierSeverities = reported[alert.id]?.severities.filter { $0 != alert.incident.severity } ?? []
    return alert
  }

  mutating func passes(_ notice: IncidentNotice, age: Double?, cluster: String? = nil) -> Bool {
    let incident = notice.incident
    var now = ReportedIncident(
      kind: incident.incident.kind,
      status: incident.incident.status,
      severity: incident.incident.severity,
      isOver: incident.isClosed,
      cluster: cluster,
      severities: [incident.incident.severity]
    )
    guard let last = reported[incident.id] else {
      if incident.isClosed { return false }
      if incident.incident.status == .resolved, (age ?? 0) > Self.maximumAge { return false }
      remember(incident.id, now)
      return true
    }
    now.cluster = last.cluster
    now.severities = last.severities.filter { $0 != now.severity } + [now.severity]
    guard last != now else { return false }
    reported[incident.id] = now
    return true
  }

  private mutating func remember(_ id: String, _ state: ReportedIncident) {
    if reported.updateValue(state, forKey: id) == nil { order.append(id) }
    guard order.count > Self.limit else { return }
    reported[order.removeFirst()] = nil
  }
}
