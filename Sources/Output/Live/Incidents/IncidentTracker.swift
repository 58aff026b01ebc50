import Model

/// Follows incidents from report to report and finds out what changed.
struct IncidentTracker: Sendable {
  /// All incidents that were reported, in the order in which they were opened.
  private(set) var incidents: [TrackedIncident] = []

  mutating func remove(_ isOld: (Incident) -> Bool) {
    incidents.removeAll { isOld($0.incident) }
  }

  /// Compares the incidents of a new report with the earlier ones, and returns the changes in order.
  ///
  /// Incidents that began before `boundary` have lost their events, so they only match by id. `undecided` has the ids
  /// of the incidents that stay open although the report may lack them.
  mutating func update(with reported: [Incident], settledBefore boundary: Instant, undecided: Set<String> = [])
    -> [LiveMessage]
  {
    var messages = revive(among: reported)
    let matches = matches(for: reported)
    let missing = Set(incidents.indices).subtracting(matches.compactMap { $0 })
    for (position, incident) in reported.enumerated() {
      messages += matches[position].map { revise($0, with: incident) } ?? open(incident)
    }
    for index in missing.sorted() where !incidents[index].isWithdrawn && !isDone(index) {
      let lost = incidents[index].incident
      let successor = zip(reported, matches).first { $0.0.risk == nil && Self.overlap(lost, $0.0) }
      if successor == nil, undecided.contains(lost.id), lost.startedAt >= boundary { continue }
      messages += withdraw(
        index,
        for: successor.map { incident, match in match.map { incidents[$0].id } ?? incident.id }
      )
    }
    for index in incidents.indices where incidents[index].incident.startedAt < boundary {
      incidents[index].isArchived = true
      if incidents[index].isClosed { incidents[index].phases = [:] }
    }
    // The report has dropped these because of its size limit.
    let forgotten = missing.filter { incidents[$0].isArchived }
    if !forgotten.isEmpty { incidents = incidents.indices.filter { !forgotten.contains($0) }.map { incidents[$0] } }
    return messages
  }

  /// Opens the withdrawn incidents again that the report has once more, so that each keeps its alert.
  private mutating func revive(among reported: [Incident]) -> [LiveMessage] {
    incidents.indices.compactMap { index in
      let id = incidents[index].incident.id
      guard incidents[index].isWithdrawn, !incidents[index].isArchived,
        reported.contains(where: { $0.id == id && $0.status != .resolved }),
        !incidents.contains(where: { !$0.isWithdrawn && $0.incident.id == id })
      else { return nil }
      (incidents[index].isWithdrawn, incidents[index].isClosed, incidents[index].mergedInto) = (false, false, nil)
      incidents[index].revision += 1
      return .incident(IncidentNotice(action: .revised, incident: incidents[index]))
    }
  }

  /// Whether the incident can no longer change, unless its trouble returns.
  private func isDone(_ index: Int) -> Bool { incidents[index].isArchived && incidents[index].isClosed }

  // MARK: - Matching

  /// For each incident of the report, the index of the same one among the tracked incidents.
  private func matches(for reported: [Incident]) -> [Int?] {
    let known = incidents.indices.filter { !incidents[$0].isWithdrawn }
    var indices = Dictionary(known.map { (incidents[$0].incident.id, $0) }) { $1 }
    var result = reported.map { indices.removeValue(forKey: $0.id) }
    var free = Set(indices.values.filter { !incidents[$0].isArchived })
    let pairs = reported.indices.filter { result[$0] == nil }.flatMap { position in
      free.compactMap { index in
        distance(incidents[index], reported[position]).map { (distance: $0, position: position, index: index) }
      }
    }
    for pair in pairs.sorted(by: { ($0.distance, $0.position, $1.index) < ($1.distance, $1.position, $0.index) })
    where result[pair.position] == nil && free.contains(pair.index) {
      result[pair.position] = free.remove(pair.index)
    }
    return result
  }

  /// How much two incidents differ, in seconds; nil if they cannot be the same.
  ///
  /// An incident has another id if it was joined with an earlier one, or is from a stored state with other lines.
  private func distance(_ tracked: TrackedIncident, _ reported: Incident) -> Double? {
    if tracked.id == reported.id { return -1 }
    let mayBecome = tracked.incident.isOfStatus || [nil, tracked.incident.risk?.code].contains(reported.risk?.code)
    guard mayBecome, Self.overlap(tracked.incident, reported) else { return nil }
    return abs(tracked.incident.startedAt.seconds(since: reported.startedAt))
  }

  private static func overlap(_ left: Incident, _ right: Incident) -> Bool {
    let tolerance = 5.0
    let leftEnd = left.endedAt?.advanced(bySeconds: tolerance)
    let rightEnd = right.endedAt?.advanced(bySeconds: tolerance)
    return (leftEnd.map { right.startedAt <= $0 } ?? true) && (rightEnd.map { left.startedAt <= $0 } ?? true)
  }

  // MARK: - Messages

  private mutating func open(_ incident: Incident) -> [LiveMessage] {
    var tracked = TrackedIncident(incident)
    let phases = Self.notices(of: incident.phases, for: &tracked)
    var messages: [LiveMessage] = [.incident(IncidentNotice(action: .opened, incident: tracked))] + phases
    if incident.status == .resolved {
      tracked.isClosed = true
      tracked.revision += 1
      messages.append(.incident(IncidentNotice(action: .closed, incident: tracked)))
    }
    incidents.append(tracked)
    return messages
  }

  private mutating func revise(_ index: Int, with incident: Incident) -> [LiveMessage] {
    if isDone(index), incident.status == .resolved {
      // The history may have compacted it.
      incidents[index].incident = incident
      return []
    }
    let isNew = incidents[index].incident.signature != incident.signature
    let wasClosed = incidents[index].isClosed
    incidents[index].incident = incident
    incidents[index].isClosed = incident.status == .resolved
    let phases = Self.notices(of: incident.phases, for: &incidents[index])
    guard isNew else { return phases }
    incidents[index].revision += 1
    let action: IncidentNotice.Action = incidents[index].isClosed && !wasClosed ? .closed : .revised
    return phases + [.incident(IncidentNotice(action: action, incident: incidents[index]))]
  }

  private mutating func withdraw(_ index: Int, for successor: String?) -> [LiveMessage] {
    incidents[index].mergedInto = successor
    incidents[index].isWithdrawn = true
    incidents[index].isClosed = true
    incidents[index].revision += 1
    return [.incident(IncidentNotice(action: .closed, incident: incidents[index]))]
  }

  /// Messages about phases that are new or have changed.
  private static func notices(of phases: [Phase], for tracked: inout TrackedIncident) -> [LiveMessage] {
    var messages: [LiveMessage] = []
    for phase in phases {
      let key = PhaseKey(name: phase.name, member: phase.member)
      let known = tracked.phases[key]
      if let known, !isMoved(known.phase, phase) { continue }
      let revision = known.map { $0.revision + 1 } ?? 0
      tracked.phases[key] = TrackedPhase(phase: phase, revision: revision)
      messages.append(.phase(PhaseNotice(incidentID: tracked.id, phase: phase, revision: revision)))
    }
    return messages
  }

  /// Whether the beginning or the end of a phase has changed.
  private static func isMoved(_ old: Phase, _ new: Phase) -> Bool {
    func isOther(_ old: Instant, _ new: Instant) -> Bool { abs(old.seconds(since: new)) > 0.05 }
    guard let before = old.to, let after = new.to else { return isOther(old.from, new.from) || old.to != new.to }
    return isOther(old.from, new.from) || isOther(before, after)
  }
}
