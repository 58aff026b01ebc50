public import Model

/// The state of an incident as receivers last got it.
public struct ReportedIncident: Codable, Hashable, Sendable {
  var kind: IncidentKind
  var status: IncidentStatus
  var severity: Severity
  var isOver: Bool
  /// The cluster's name in the first alert, because the labels that identify an alert must not change.
  var cluster: String?
  /// The levels reported so far, with the present one last.
  var levels: [AlertLevel]
  /// Empty if the incident names none; nil in the state of older versions.
  var leader: String?

  /// Nil until lost writes or two primaries were reported, as in the state of older versions.
  var isDataHarmed: Bool?

  private enum CodingKeys: String, CodingKey {
    case kind
    case status
    case severity
    case isOver = "is_over"
    case cluster
    case levels = "severities"
    case leader

    case isDataHarmed = "is_data_harmed"
  }

  /// Adds the labels under which receivers already know the incident.
  fileprivate func labelling(_ alert: Alert) -> Alert {
    var alert = alert
    alert.cluster = cluster
    alert.escalation = escalation > 0 ? escalation : nil
    alert.earlierLevels = levels.filter { $0 != alert.level }
    return alert
  }

  fileprivate var escalation: Int { levels.last?.escalation ?? 0 }

  /// Whether somebody who has acknowledged this state has to hear of the incident again.
  fileprivate func isOutdone(by incident: Incident) -> Bool {
    if incident.severity.rank < severity.rank { return true }
    if incident.impact.isDataHarmed, isDataHarmed != true { return true }
    let hadRecovered = isOver || status == .resolved
    let hadFailedOver = status == .degraded && ![nil, incident.oldPrimary].contains(incident.newPrimary)
    if incident.status == .ongoing, hadRecovered || hadFailedOver { return true }
    guard let leader, let new = incident.newPrimary else { return false }
    return new != (leader.isEmpty ? incident.oldPrimary : leader)
  }

}

/// Lets one alert through for each new state of an incident.
public struct DeliveryFilter: Sendable {
  /// An incident that ended more than this many seconds before it was found causes no alert.
  private static let maximumAge = 600.0
  private static let limit = 10_000
  /// Older levels of an incident that keeps escalating were resolved long ago.
  private static let mostLevels = 8

  private var reported: [String: ReportedIncident] = [:]
  private var order: [String] = []

  public init() {}

  public func reported(_ id: String) -> ReportedIncident? { reported[id] }

  /// Whether receivers have an alert on the incident that is not over.
  func isOpen(_ id: String) -> Bool { reported[id]?.isOver == false }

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
      levels: [AlertLevel(alert.incident.severity, escalation: 0)],
      leader: alert.incident.newPrimary ?? "",

      isDataHarmed: alert.incident.impact.isDataHarmed ? true : nil
    )
    if var last = reported[alert.id] {
      let escalates = !now.isOver && last.isOutdone(by: alert.incident)
      let level = AlertLevel(now.severity, escalation: last.escalation + (escalates ? 1 : 0))
      now.cluster = last.cluster
      now.isDataHarmed = now.isDataHarmed ?? last.isDataHarmed
      now.levels = (last.levels.filter { $0 != level } + [level]).suffix(Self.mostLevels)
      now.leader = alert.incident.newPrimary ?? last.leader ?? ""
      // A leader that is only named for the first time is no news.
      if !escalates { last.leader = now.leader }
      remember(alert.id, last)

      if now == last { return nil }
    } else if now.isOver || now.status == .resolved && (age ?? 0) > Self.maximumAge {
      return nil
    }
    remember(alert.id, now)
    return now.labelling(alert)
  }

  /// The alert that repeats an open incident; nil if receivers do not know the incident.
  public func reminder(of incident: TrackedIncident, in report: Report) -> Alert? {
    guard isOpen(incident.id) else { return nil }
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
