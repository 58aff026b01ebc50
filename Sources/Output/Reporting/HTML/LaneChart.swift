import Model

/// An incident as swimlanes over time: one for each member, the DCS, the proxy, the pooler and the clients.
struct LaneChart {
  struct Lane {
    let name: String
    /// Its state, which takes the first row.
    var track: ClusterTimeline.Lane?
    /// Each has a row of its own, so that captions never meet.
    var bars: [PhaseBar] = []
    var marks: [TimelineEntry] = []
    /// Operations of clients: when, and whether they succeeded.
    var operations: [(at: Instant, isSuccess: Bool)] = []

    var marksRow: Int { track == nil ? 0 : 1 }
    /// Never the row of the name, below which a long caption may reach.
    var firstBarRow: Int { max(1, marksRow + (marks.isEmpty ? 0 : 1)) }
    var rows: Int { firstBarRow + bars.count + (operations.isEmpty ? 0 : 1) }

    func isEmpty(from: Instant, to: Instant) -> Bool {
      bars.isEmpty && !(marks.map(\.at) + operations.map(\.at)).contains { from <= $0 && $0 <= to }
        && (track?.spans ?? []).allSatisfy { $0.clamped(from: from, to: to) == nil }
    }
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
    let marks = incident.timeline.filter { $0.evidence.at != nil }
    let ends = marks.map(\.at) + incident.bars.flatMap { [$0.phase.from, $0.end] } + [span.from, span.to]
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
    for bar in incident.bars { lanes[index(of: Self.laneName(of: bar.phase))].bars.append(bar) }
    for entry in marks { lanes[index(of: Self.laneName(of: entry))].marks.append(entry) }
    addOperations(events)
    lanes.removeAll { [home] in $0.isEmpty(from: home.from, to: home.to) }
  }

  // MARK: - Filling

  private mutating func index(of name: String) -> Int {
    if let found = lanes.firstIndex(where: { $0.name == name }) { return found }
    lanes.append(Lane(name: name))
    return lanes.count - 1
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
    return entry.kind.hasPrefix("dcs.") ? "DCS" : "cluster"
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
