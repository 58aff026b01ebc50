import Model

/// An incident as swimlanes over time: one for each member, the DCS, the proxy, the pooler and the clients.
struct LaneChart {
  struct Lane {
    let name: String
    /// Its state, which takes the first row.
    var track: ClusterTimeline.Lane?
    var bars: [(phase: Phase, row: Int)] = []
    var marks: [TimelineEntry] = []
    /// Operations of clients: when, and whether they succeeded.
    var operations: [(at: Instant, isSuccess: Bool)] = []

    /// The number of rows of bars, which are above the marks.
    var rows: Int { bars.map { $0.row + 1 }.max() ?? firstRow }
    var firstRow: Int { track == nil ? 0 : 1 }
  }

  let incident: Incident
  private(set) var lanes: [Lane] = []
  /// The initially visible time range.
  let home: (from: Instant, to: Instant)
  /// The whole time range.
  let full: (from: Instant, to: Instant)

  /// Above this, successful operations are sampled.
  private static let maxOperations = 1_500

  init(incident: Incident, events: [PageEvent], members: [String], timelines: [ClusterTimeline] = []) {
    self.incident = incident
    let span = incident.timeAxis
    let margin = max(1, span.to.seconds(since: span.from) * 0.04)
    home = (span.from.advanced(bySeconds: -margin), span.to.advanced(bySeconds: margin))
    let ends = incident.timeline.map(\.at) + incident.phases.compactMap(\.to) + [span.from, span.to]
    full = (
      min(ends.min() ?? span.from, home.from).advanced(bySeconds: -margin),
      max(ends.max() ?? span.to, home.to).advanced(bySeconds: margin)
    )
    lanes = (members + ["lock", "DCS", "proxy", "pooler", "clients"]).map { Lane(name: $0) }
    let names = [incident.oldPrimary, incident.newPrimary, incident.rootCause.member]
    let own = timelines.map { [full] in $0.clamped(from: full.from, to: full.to) }.first {
      timelines.count == 1 || $0.members.contains { names.contains($0) }
    }
    for track in own?.lanes ?? [] where track.spans.count <= Self.maxOperations {
      if let name = Self.laneName(of: track) { lanes[index(of: name)].track = track }
    }
    for phase in incident.phases { add(phase) }
    for entry in incident.timeline { lanes[index(of: Self.laneName(of: entry))].marks.append(entry) }
    addOperations(events)
    lanes.removeAll { $0.track == nil && $0.bars.isEmpty && $0.marks.isEmpty && $0.operations.isEmpty }
  }

  // MARK: - Filling

  private mutating func index(of name: String) -> Int {
    if let found = lanes.firstIndex(where: { $0.name == name }) { return found }
    lanes.append(Lane(name: name))
    return lanes.count - 1
  }

  private mutating func add(_ phase: Phase) {
    let lane = index(of: Self.laneName(of: phase))
    let taken = lanes[lane].bars.filter { bar in
      let end = bar.phase.to ?? full.to
      let reach = labelReach(of: bar.phase)
      return phase.from < max(end, reach)
        && (phase.to.map { max($0, labelReach(of: phase)) } ?? full.to) > bar.phase.from
    }.map(\.row)
    let row = (lanes[lane].firstRow...).first { !taken.contains($0) } ?? 0
    lanes[lane].bars.append((phase, row))
  }

  /// The instant at which the label of a bar ends on the time axis.
  private func labelReach(of phase: Phase) -> Instant {
    let span = home.to.seconds(since: home.from)
    return phase.from.advanced(bySeconds: span * Double(phase.name.label.count + 3) * 6.6 / LaneDrawing.plotWidth)
  }

  private mutating func addOperations(_ events: [PageEvent]) {
    let operations = events.filter { $0.kind.hasPrefix("client.") && $0.at >= full.from && $0.at <= full.to }
    let stride = max(1, operations.count / Self.maxOperations)
    let lane = index(of: "clients")
    for (number, event) in operations.enumerated() {
      let isSuccess = event.kind.hasSuffix("_succeeded")
      guard isSuccess || event.kind.hasSuffix("_failed") else { continue }
      if !isSuccess || number % stride == 0 { lanes[lane].operations.append((event.at, isSuccess)) }
    }
  }

  // MARK: - Lanes of events and phases

  private static func laneName(of entry: TimelineEntry) -> String {
    if let name = laneOfTopic[String(entry.kind.prefix { $0 != "." })] { return name }
    if let member = entry.member { return member }
    return entry.kind.hasPrefix("dcs.") ? "DCS" : entry.source
  }

  private static func laneName(of track: ClusterTimeline.Lane) -> String? {
    guard let member = track.member else { return laneOfSubject[track.subject] }
    if track.subject == .dcsMember, track.spans.contains(where: { $0.value == "down" }) { return "DCS \(member)" }
    return track.subject == .server ? member : nil
  }

  private static let laneOfSubject: [ClusterTimeline.Subject: String] = [
    .lock: "lock", .dcs: "DCS", .route: "proxy", .pooler: "pooler", .writes: "clients",
  ]
  private static let laneOfTopic = ["proxy": "proxy", "pooler": "pooler", "client": "clients"]

  private static func laneName(of phase: Phase) -> String {
    switch phase.name {
    case .routingOutage, .routingSwitch, .readOnlyWindow: "proxy"
    case .poolReconnect: "pooler"
    case .clientRecovery: "clients"
    case .dcsOutage where phase.member == nil: "DCS"
    case .detection, .election, .promotion, .dcsOutage, .dualPrimary, .unmanagedPrimary, .demotion, .stall, .failsafe,
      .timelineSplit, .rejoin, .redundancyLost:
      phase.member ?? "cluster"
    }
  }
}
