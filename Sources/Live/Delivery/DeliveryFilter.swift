import Model

/// What receivers were told about an incident.
public struct ReportedIncident: Codable, Hashable, Sendable {
  var kind: IncidentKind
  var status: IncidentStatus
  var severity: Severity
  var isOver: Bool
  /// The cluster's name when the incident was first told: labels that identify an alert must not change.
  var cluster: String?
  /// All severities that were told.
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

/// Decides which notices may wake somebody: one for each new state of an incident.
public struct DeliveryFilter: Sendable {
  /// If an incident had ended so many seconds ago when it was found, nobody is notified.
  private static let maximumAge = 600.0
  private static let limit = 10_000

  /// What was told about each incident.
  private var reported: [String: ReportedIncident] = [:]
  private var order: [String] = []

  public init() {}

  /// What was told about an incident; nil if nothing was.
  public func reported(_ id: String) -> ReportedIncident? { reported[id] }

  /// Takes what an earlier run has told.
  public mutating func restore(_ id: String, _ earlier: ReportedIncident) {
    remember(id, earlier)
  }

  /// The notice to deliver if the incident has a new state; nil if nobody has to know.
  ///
  /// `age` is how many seconds ago the incident ended, by the clock of this machine; nil if it is ongoing.
  public mutating func admit(_ alert: Alert, age: Double?) -> Alert? {
    guard passes(alert.notice, age: age, cluster: alert.report.cluster.name) else { return nil }
    return labelled(alert)
  }

  /// A notice with what identifies the incident for receivers that were told of it before.
  public func labelled(_ alert: Alert) -> Alert {
    var alert = alert
    alert.cluster = reported[alert.id]?.cluster
    alert.earlierSeverities = reported[alert.id]?.severities.filter { $0 != alert.incident.severity } ?? []
    return alert
  }

  /// Whether the incident has a new state that should be delivered.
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
