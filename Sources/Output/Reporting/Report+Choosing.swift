package import Model
import Platform
import State

extension Report {
  /// Throws `Failure` if no incident has the number.
  package mutating func choose(incident number: Int?) throws {
    guard let number else { return }
    guard number <= incidents.count else {
      let reason = incidents.isEmpty ? "" : " \(number). The last one is \(incidents.count)"
      throw Failure("there is no incident\(reason).", status: .usage)
    }
    chosenIncident = number - 1
  }

  /// The incident that is explained, and titles the ticket: the open unplanned one, else the worst.
  package var mainIncidentIndex: Int? {
    chosenIncident ?? candidates.max { gravity(of: incidents[$0]) < gravity(of: incidents[$1]) }
  }

  /// The incident that the end of the log is about: the open one, else the newest that concerns the primary.
  package var currentIncidentIndex: Int? {
    func urgency(_ incident: Incident) -> (Int, Int) { (openness(of: incident), incident.concernsPrimary ? 1 : 0) }
    return chosenIncident ?? candidates.max { urgency(incidents[$0]) < urgency(incidents[$1]) }
  }

  var currentIncident: Incident? { currentIncidentIndex.map { incidents[$0] } }

  /// The explained incident first, then those that harmed data, then the others, each newest first.
  var rankedIndices: [Int] {
    let newest = incidents.indices.reversed()
    let leading: [Int] = [mainIncidentIndex, currentIncidentIndex].compactMap(\.self)
    return (leading + newest.filter { incidents[$0].impact.isDataHarmed } + newest).distinct
  }

  /// A change of the leader stays `degraded` if the old one's log is missing, but then no line shows it to be open.
  func shownStatus(of incident: Incident) -> IncidentStatus {
    guard incident.status == .degraded,
      incident.hasNewLeader || incident.oldPrimary == nil && incident.kind == .failover
    else { return incident.status }
    guard let old = cluster.members.first(where: { $0.name == incident.oldPrimary }) else { return .resolved }
    let hasLog = !findings.contains { $0.code == .missingSource && $0.member == old.name }
    return hasLog || old.stateAtEnd != .unknown ? .degraded : .resolved
  }

  /// The newest first, which wins among equals.
  private var candidates: [Int] {
    // The title and the plan tell a lasting trouble, so it does not hide an outage of the last minutes.
    let isFresh = incidents.contains { $0.risk == nil && ($0.endedAt.map { $0 + 300 >= input.lastAt ?? $0 } ?? true) }
    return incidents.indices.reversed().filter { !isFresh || incidents[$0].risk == nil }
  }

  private func openness(of incident: Incident) -> Int {
    switch shownStatus(of: incident) {
    case .ongoing: 2
    case .degraded: 1
    case .resolved: 0
    }
  }

  /// The earlier parts weigh more.
  private func gravity(of incident: Incident) -> (Int, Int, Int, Int, Double) {
    (
      incident.isPlannedStop == true ? 0 : openness(of: incident), incident.harm, incident.concernsPrimary ? 1 : 0,
      incident.surprise, incident.impact.secondsWithoutWrites ?? (incident.kind == .failover ? PatroniDefaults.ttl : 0)
    )
  }
}

extension Incident {
  fileprivate var concernsPrimary: Bool { concernsClients && !isShortageOfStandby || concernsData }

  fileprivate var harm: Int {
    if impact.lostWrites.verdict == .confirmed { return 3 }
    if impact.dualPrimary == .proven { return 2 }
    return impact.isLossSuspected ? 1 : 0
  }

  /// A planned change that went well matters least, and a planned stop less than anything that went wrong.
  fileprivate var surprise: Int {
    if isPlannedStop == true { return 1 }
    let wentAsPlanned: Bool = severity != .critical && (kind == .switchover || rootCause.code == .operatorRestart)
    return wentAsPlanned ? 0 : 2
  }
}
