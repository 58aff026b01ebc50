import Algorithms
import Diagnosis
import Model

/// Chooses the rows of an incident that a person would write into a post-mortem.
struct KeyRows {
  /// In the order in which rows are taken until there are enough.
  private enum Need: Comparable {
    /// Is always taken.
    case landmark
    case turn
    case step
    case filler
  }

  /// Positions in the incident's timeline, in order.
  private(set) var places: [Int] = []

  private static let usualCount = 14
  private static let rowsPerFurtherOutage = 3
  private static let mostCount = 16
  /// An incident of hours may have hundreds of promotions; its first and last ones stay.
  private static let mostLandmarks = 24
  private static let fewest = 4

  private static let landmarks: Set<EventKind> = [.leaderAcquired, .timelineSelected]
  private static let turns: Set<EventKind> = [
    .runtimeExited, .runtimeStoppingAll, .operatorRequested, .operatorCommand, .serverReady, .leaderDemoted,
    .leaderDemoting,
    .proxyStopping, .proxyStarting, .poolerStopping, .poolerStarting,
    .serverBackendCrashed, .serverStartFailed, .agentStartFailed, .promotionFailed, .rewindSucceeded, .rewindFailed,
    .cloneSucceeded, .cloneFailed, .dcsQuorumLost, .dcsFailsafe, .agentPauseChanged, .faultDiskFull, .faultDataLost,
    .faultDataCorrupt, .faultOutOfMemory, .faultSystemIDMismatch, .faultConnectionsExhausted, .replicationWALMissing,
    .timelineDiverged, .bootstrapSucceeded, .bootstrapFailed,
  ]
  private static let steps: Set<EventKind> = [
    .poolerPaused, .poolerResumed,
    .agentStarted, .agentStopping, .serverShutdownRequested, .dcsStopping, .dcsUnreachable, .cloneStarted,
    .rewindImpossible, .replicationSyncMissing,
  ]

  /// `incident` is nil for the rows of a log without one; `nextStart` is that of the following incident.
  init(among rows: [TimelineEntry], of incident: Incident?, nextStart: Instant? = nil) {
    var needs = rows.indices.map { Self.repeatsEarlierRow(at: $0, in: rows) ? nil : Self.need(of: rows[$0]) }
    if let incident {
      Self.raise(&needs, of: rows, in: incident)
      for place in rows.indices where !Self.belongs(rows[place], to: incident, nextStart: nextStart) {
        needs[place] = nil
      }
    }
    if incident?.startedAt.isDated != true,
      let first = rows.firstIndex(where: { $0.deciding == true && $0.evidence.at == nil })
    {
      // Before its first UP, a proxy without a server has only just started.
      for place in rows.indices where rows[place].kind.hasPrefix("proxy.") {
        let isReturn = rows[place].isOf(.proxyServerUp) && rows[..<place].last?.isOf(.proxyNoServer) == true
        needs[place] =
          place < first
          ? nil : isReturn || rows[place].isOf(.proxyNoServer) ? min(needs[place] ?? .turn, .turn) : needs[place]
      }
    }
    // The same words in the same outage are told once; its edges and a new leader begin another telling.
    var told: Set<[String?]> = []
    var wanted: [(place: Int, need: Need)] = []
    for (place, row) in rows.enumerated() {
      guard let need = needs[place] else { continue }
      if row.isOf(.clientWriteSucceeded, .leaderAcquired, .runtimeExited) { told = told.filter { $0[0] == "" } }
      // A standby repeats the line of its split at each attempt.
      let key = row.isOf(.timelineDiverged) ? ["", row.member] : [row.kind, row.writer, row.plainWords]
      let isUnique = need == .landmark && !row.isOf(.timelineDiverged)
      if told.insert(key).inserted || isUnique { wanted.append((place, need)) }
    }
    let further = incident?.impact.otherWriteOutages.count ?? 0
    let count = min(Self.mostCount, Self.usualCount + further * Self.rowsPerFurtherOutage)
    let sure = wanted.filter { $0.need == .landmark }.map(\.place)
    places = Array(Set(sure.prefix(Self.mostLandmarks / 2) + sure.suffix(Self.mostLandmarks / 2)))
    // A new timeline shares the row of the server that then accepts writes.
    let shared = places.count { rows[$0].isOf(.timelineSelected) }
    for (need, limit) in [(Need.turn, count + shared), (.step, count + shared), (.filler, Self.fewest)] {
      let candidates = wanted.filter { $0.need == need }.map(\.place)
      let room = max(0, limit - places.count)
      places +=
        incident == nil
        ? candidates.suffix(room) : Array(Set(candidates.prefix(room - room / 2) + candidates.suffix(room / 2)))
    }
    places.sort()
  }

  private static func need(of row: TimelineEntry) -> Need? {
    guard let kind = EventKind(rawValue: row.kind) else { return nil }
    if row.deciding == true || landmarks.contains(kind) { return .landmark }
    if kind == .operatorCommand, row.onlyLooks { return nil }
    if turns.contains(kind) { return .turn }
    if steps.contains(kind) { return .step }
    return row.tellsOfChange ? .filler : nil
  }

  /// Whether a row is only the end of an act whose beginning has been told.
  private static func repeatsEarlierRow(at place: Int, in rows: [TimelineEntry]) -> Bool {
    let row = rows[place]
    guard row.deciding != true else { return false }
    if row.isOf(.leaderDemoted) {
      return rows[..<place].last { $0.member == row.member && $0.isOf(.leaderDemoting, .leaderAcquired) }?.isOf(
        .leaderDemoting
      ) == true
    }
    guard row.isOf(.runtimeExited), row.member == nil else { return false }
    return rows[..<place].suffix { $0.at + 5 > row.at }.contains {
      $0.isOf(.proxyStopping, .poolerStopping, .dcsStopping) && $0.source == row.program
    }
  }

  /// An incident lasts until its members are back, and others may come and go in that time.
  private static func belongs(_ row: TimelineEntry, to incident: Incident, nextStart: Instant?) -> Bool {
    let outages = incident.impact.writeOutages
    if row.isOf(.clientWriteSucceeded) { return outages.contains { $0.from == row.at || $0.to == row.at } }
    guard let nextStart, row.at >= nextStart, !outages.contains(where: { $0.to ?? row.at >= row.at }) else {
      return true
    }
    let isRepair = ["rewind.", "clone.", "replication.streaming", "timeline.diverged"].contains(
      where: row.kind.hasPrefix
    )
    return isRepair && row.member != nil
      && [incident.hasNewLeader ? incident.oldPrimary : nil, incident.rootCause.member].contains(row.member)
  }

  /// Some rows matter only for their place in the incident.
  private static func raise(_ needs: inout [Need?], of rows: [TimelineEntry], in incident: Incident) {
    func raise(_ place: Int?, to need: Need) {
      if let place { needs[place] = min(needs[place] ?? need, need) }
    }
    func first(at instant: Instant?, _ fits: (TimelineEntry) -> Bool) -> Int? {
      guard let instant else { return nil }
      return rows.firstIndex { $0.evidence.at != nil && $0.ends(timeUpTo: instant) && fits($0) }
    }
    raise(first(at: incident.milestones.faultAt) { $0.tellsOfChange && !$0.isOf(.clientWriteSucceeded) }, to: .turn)
    for wait in incident.longWaits
    where first(at: wait.to, { $0.deciding == true || $0.isOf(.leaderAcquired, .serverReady) }) == nil {
      raise(first(at: wait.to, \.tellsOfChange), to: .landmark)
    }
    for outage in incident.impact.writeOutages {
      let during = { (row: TimelineEntry) in row.at >= outage.from && row.at <= outage.to ?? row.at }
      raise(rows.firstIndex { during($0) && $0.isOf(.clientWriteFailed, .clientFailed) }, to: .landmark)
    }
    if !incident.phases.contains(where: { $0.name == .routingOutage }) {
      raise(rows.firstIndex { $0.isOf(.proxyNoServer) }, to: .step)
    }
    if let loss = rows.lastIndex(where: { $0.isOf(.dcsQuorumLost) }) {
      raise(rows[loss...].firstIndex { $0.isOf(.dcsLeaderElected) }, to: .turn)
    }
    // From then on, the old primary took no writes.
    if incident.hasNewLeader {
      raise(rows.firstIndex { $0.member == incident.oldPrimary && $0.isOf(.serverShutdownRequested) }, to: .turn)
    }
    for (number, phase) in incident.phases.filter({ $0.name == .routingOutage }).enumerated() {
      raise(first(at: phase.from) { $0.isOf(.proxyNoServer) }, to: number == 0 ? .landmark : .turn)
      raise(first(at: phase.to) { $0.isOf(.proxyServerUp) }, to: .turn)
    }
    raise(first(at: incident.milestones.routedAt) { $0.isOf(.proxyServerUp) }, to: .turn)
    for (place, row) in rows.enumerated() where row.isOf(.timelineSelected) {
      raise(rows[place...].firstIndex { $0.isOf(.serverReady) && $0.member == row.member }, to: .landmark)
    }
    for phase in incident.phases where [.redundancyLost, .rejoin].contains(phase.name) {
      guard let end = phase.to else { continue }
      // A standby that follows a new timeline streams the rest of the old one first.
      let back = rows.lastIndex {
        $0.isOf(.replicationStreaming) && $0.member == phase.member && $0.ends(timeUpTo: end)
      }
      raise(back, to: .landmark)
    }
    if incident.kind == .primaryOutage { raise(rows.lastIndex { $0.isOf(.serverReady) }, to: .landmark) }
    // In a post, a table is the only sign that the old primary is back.
    guard incident.status == .resolved, incident.hasNewLeader else { return }
    let last = rows.lastIndex {
      $0.member == incident.oldPrimary && $0.isOf(.clusterMemberListed, .replicationStreaming)
    }
    raise(last.flatMap { rows[$0].at > incident.startedAt && rows[$0].evidence.at == nil ? $0 : nil }, to: .landmark)
  }
}

extension TimelineEntry {
  func isOf(_ kinds: EventKind...) -> Bool { kinds.contains { $0.rawValue == kind } }

  /// Whether the row is at the end of a time, or the first moment after it.
  func ends(timeUpTo end: Instant) -> Bool { (-0.05...1).contains(at.seconds(since: end)) }

  /// Whether a command changes nothing.
  fileprivate var onlyLooks: Bool {
    ["list", "history", "show-config", "topology"].contains { summary.contains("patronictl \($0)") }
  }
}
