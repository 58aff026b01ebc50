import Algorithms
import Diagnosis
import Model

/// Chooses the lines that a person would write into a post-mortem beside the main rows.
struct KeyRows {
  /// In the order in which rows are taken until there are enough.
  private enum Need: Comparable {
    /// Is always taken.
    case landmark
    case turn
    case step
    case filler
  }

  private let events: [TimelineEntry]
  /// Positions among the events, in order.
  private var places: [Int] = []

  private static let usualCount = 14
  private static let rowsPerFurtherOutage = 3
  private static let mostCount = 16
  /// An incident of hours may have hundreds of promotions; its first and last ones stay.
  private static let mostLandmarks = 24
  private static let fewest = 2
  /// The seconds in which a new cluster's standbys copy its data.
  private static let firstStart = 60.0

  private static let landmarks: Set<EventKind> = [.leaderAcquired, .timelineSelected]
  private static let turns: Set<EventKind> = [
    .runtimeExited, .runtimeStoppingAll, .serverReady, .leaderDemoted,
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
    .rewindImpossible, .replicationSyncMissing, .agentRestart, .cloneDataRemoved,
  ]

  /// For the events of a log without an incident.
  init(among events: [TimelineEntry]) { self.init(among: events, of: nil, nextStart: nil, besides: []) }

  init(of incident: Incident, in report: Report, besides others: [TimelineRow]) {
    let later = report.incidents[report.incidents.partitioningIndex { $0.startedAt > incident.startedAt }...]
    let nextStart: Instant? = later.first { $0.risk == nil }?.startedAt
    self.init(among: incident.timeline, of: incident, nextStart: nextStart, besides: others)
  }

  /// `nextStart` is that of the following incident.
  private init(among rows: [TimelineEntry], of incident: Incident?, nextStart: Instant?, besides others: [TimelineRow])
  {
    events = rows
    var needs = rows.indices.map { Self.repeatsEarlierRow(at: $0, in: rows) ? nil : Self.need(of: rows[$0]) }
    if let incident {
      Self.raise(&needs, of: rows, in: incident)
      for place in rows.indices where !Self.belongs(rows[place], to: incident, nextStart: nextStart) {
        needs[place] = nil
      }
    }
    if incident?.startedAt.isDated != true { Self.raiseUndatedLosses(&needs, of: rows) }
    if incident == nil { Self.weighCalm(&needs, of: rows) }
    let stated = Set(others.flatMap(\.entries))
    // The same words in the same outage are told once; its edges and a new leader begin another telling.
    var told: Set<[String?]> = []
    var wanted: [(place: Int, need: Need)] = []
    for (place, row) in rows.enumerated() {
      guard let need = needs[place] else { continue }
      if row.isOf(.clientWriteSucceeded, .leaderAcquired, .runtimeExited, .serverBackendCrashed) {
        told = told.filter { $0[0] == "" }
      }
      // A standby repeats the line of its split at each attempt, and a member that is cut off that of the DCS.
      let key =
        row.isOf(.timelineDiverged, .dcsUnreachable)
        ? ["", row.kind, row.member] : [row.kind, row.writer, row.uncountedSummary]
      let isUnique = need == .landmark && !row.isOf(.timelineDiverged)
      if told.insert(key).inserted || isUnique, !stated.contains(row) { wanted.append((place, need)) }
    }
    let further = incident?.impact.otherWriteOutages.count ?? 0
    let count = min(Self.mostCount, Self.usualCount + further * Self.rowsPerFurtherOutage) - others.count
    let sure = wanted.filter { $0.need == .landmark }.map(\.place)
    places = Array(Set(sure.prefix(Self.mostLandmarks / 2) + sure.suffix(Self.mostLandmarks / 2)))
    // A new timeline shares the row of the server that then accepts writes.
    let shared = places.count { rows[$0].isOf(.timelineSelected) }
    for (need, limit) in [
      (Need.turn, count + shared), (.step, count + shared), (.filler, incident == nil ? 1 : Self.fewest - others.count),
    ] {
      let candidates = wanted.filter { $0.need == need }.map(\.place)
      let room = max(0, limit - places.count)
      places +=
        incident == nil
        ? candidates.suffix(room) : Array(Set(candidates.prefix(room - room / 2) + candidates.suffix(room / 2)))
    }
    places.sort()
  }

  /// One for each act.
  var rows: [TimelineRow] {
    var rows: [TimelineRow] = []
    for place in places {
      var row = TimelineRow(events[place], place: place)
      row.text = text(of: events[place])
      // The outage, and with it the fault's row, is dated by this write.
      if events[place].isOf(.clientWriteSucceeded) { row.place = -2 }
      while let earlier = rows.lastIndex(where: { $0.entries[0].member == events[place].member }),
        let text = Self.text(joining: rows[earlier].entries + row.entries)
      {
        (row.text, row.entries) = (text, rows.remove(at: earlier).entries + row.entries)
      }
      rows.append(row)
    }
    return rows
  }

  private func text(of event: TimelineEntry) -> String {
    // The row that ends the outage counts all failed writes; this run of errors is only the first.
    if event.isOf(.clientWriteFailed) { return "first failed write" + event.qualifier }
    if event.isOf(.serverBackendCrashed) {
      return "PostgreSQL on \(event.member ?? "the server") crashes" + event.qualifier
    }
    // A count stands only where it has all acts of its kind.
    let hasOtherRuns: Bool = events.contains { $0 != event && $0.kind == event.kind && $0.writer == event.writer }
    if event.count != nil, hasOtherRuns { return event.uncountedSummary }
    // The backend is the one for writes, unless a row says that it is empty.
    guard event.isOf(.proxyServerUp), let server = event.plainSummary.split(separator: "/").dropFirst().last else {
      return event.plainSummary
    }
    return "\(event.program) marks \(server)"
  }

  /// Nil unless these events of a member are parts of one act.
  private static func text(joining parts: [TimelineEntry]) -> String? {
    guard let first = parts.first, let last = parts.last else { return nil }
    if parts.count == 2, first.isOf(.timelineSelected), last.isOf(.serverReady), last.at < first.at + 2 {
      return "\(last.plainSummary),\(first.words.drop { $0 != " " })"
    }
    // Patroni prints the output of pg_rewind after its result.
    let isRewind =
      parts.allSatisfy { $0.isOf(.timelineDiverged, .rewindDiverged, .rewindSucceeded) } && last.at < first.at + 30
    guard isRewind, parts.count(where: { $0.isOf(.rewindSucceeded) }) == 1 else { return nil }
    return "\(first.member ?? "a member") has diverged, and is rewound (pg_rewind)"
  }

  private static func need(of row: TimelineEntry) -> Need? {
    guard let kind = EventKind(rawValue: row.kind) else { return nil }
    if row.deciding == true || landmarks.contains(kind) { return .landmark }
    // A request explains what follows it.
    if kind == .operatorCommand || kind == .operatorRequested { return row.onlyLooks ? nil : .landmark }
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
    if incident.kind == .replicaOutage, outages.isEmpty, row.member != nil, row.deciding != true {
      let concerned: [String?] =
        incident.phases.filter { $0.name == .redundancyLost }.map(\.member) + [incident.rootCause.member]
      guard concerned.contains(row.member) else { return false }
    }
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

  /// Without an incident, a cluster's first start is one row, and what stopped has a row for its return.
  private static func weighCalm(_ needs: inout [Need?], of rows: [TimelineEntry]) {
    if let founding = rows.firstIndex(where: { $0.isOf(.bootstrapSucceeded) }) {
      let building = rows[founding...].prefix { $0.at < rows[founding].at + firstStart }
      let end: Int = building.lastIndex { $0.isOf(.cloneStarted, .cloneSucceeded) } ?? founding
      for place in 0...end where place != founding && rows[place].deciding != true { needs[place] = nil }
    }
    var stopped: Set<String> = []
    for (place, row) in rows.enumerated() {
      let subject: String = row.member ?? row.program
      if row.isOf(.dcsStopping, .runtimeExited) { stopped.insert(subject) }
      if row.isOf(.dcsLeaderElected), !stopped.isEmpty { needs[place] = .step }
      let isStart: Bool =
        row.isOf(.dcsStarting, .agentStarted) || row.isOf(.runtimeStateChanged) && row.summary.hasSuffix("started")
      if isStart, stopped.remove(subject) != nil { needs[place] = .turn }
      let isRoutine: Bool = row.isOf(.proxyServerUp, .proxyServerDown, .replicationStreaming) && needs[place] == .filler
      if isRoutine || row.isOf(.proxyStarting) && !row.hasTime && row.deciding != true { needs[place] = nil }
    }
  }

  /// Of a proxy without times, the losses of its last server matter, with their reasons and their ends.
  private static func raiseUndatedLosses(_ needs: inout [Need?], of rows: [TimelineEntry]) {
    let proven: Int? = rows.firstIndex { $0.deciding == true && !$0.hasTime }
    // Before its first UP, a proxy without a server has only just started.
    let firstUp: Int = rows.firstIndex { $0.isOf(.proxyServerUp) } ?? rows.endIndex
    guard let first = proven ?? rows[firstUp...].firstIndex(where: { $0.isOf(.proxyNoServer) && !$0.hasTime }) else {
      return
    }
    for place in rows.indices where rows[place].kind.hasPrefix("proxy.") {
      let isReturn: Bool = rows[place].isOf(.proxyServerUp) && rows[..<place].last?.isOf(.proxyNoServer) == true
      let isLoss: Bool = isReturn || rows[place].isOf(.proxyNoServer)
      needs[place] = place < first ? nil : isLoss ? min(needs[place] ?? .turn, .turn) : needs[place]
    }
    if first > 0, rows[first].isOf(.proxyNoServer), rows[first - 1].isOf(.proxyServerDown) { needs[first - 1] = .turn }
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
    for place in rows.indices where rows[place].isOf(.runtimeStateChanged) {
      if incident.rootCause.evidence.contains(rows[place].evidence) { raise(place, to: .turn) }
    }
    for wait in incident.longWaits {
      raise(
        rows.firstIndex { $0.isOf(.serverCrashRecovery) && $0.at >= wait.from && $0.at < wait.to ?? $0.at },
        to: .turn
      )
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
