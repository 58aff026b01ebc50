import Model

/// Tells what can have begun an outage from the trouble that only happened at the same time.
struct BrokenPath: ReadsObservations {
  private let draft: IncidentDraft
  let observations: Observations
  /// The numbers of the stops of pooler and proxy.
  private let stops: Set<Int?>
  /// By the start of each outage, which in a loop has as many breaks as there are disturbances.
  private let onsets: [Instant: Instant]
  private let firstChange: Disturbance?
  /// Whether the primary, the proxy or the pooler had trouble.
  private let isOfPath: Bool

  init(_ draft: IncidentDraft, _ observations: Observations) {
    (self.draft, self.observations) = (draft, observations)
    stops = Set(draft.disturbances.filter(\.stopsEntrance).map(\.number))
    onsets = Dictionary(draft.outages.map { ($0.at, $0.onset) }, uniquingKeysWith: min)
    firstChange = draft.disturbances.first { $0.change != nil }
    let replicas = draft.all(.replicaTrouble).map(\.member)
    isOfPath = draft.disturbances.contains { part in
      let isOfLostReplica = part.isShortage && replicas.contains(part.member)
      return !part.affectsOnlyReplica && !isOfLostReplica && part.kind != .client
    }
  }

  /// Without the shortages that began no outage; findings tell them.
  var withoutBystanders: IncidentDraft {
    guard isOfPath || !draft.outages.isEmpty else { return draft }
    return draft.keeping { !$0.isShortage || canBegin(nearestOutage(to: $0), $0) } ?? draft
  }

  /// What decides the kind: all that began an outage, and every loss of the primary.
  var deciding: IncidentDraft {
    let hasLoss = draft.disturbances.contains { $0.stopsWrites || $0.kind == .strayPrimary }
    return draft.keeping { $0.affectsOnlyReplica ? !isOfPath : hasLoss || canBegin(nearestOutage(to: $0), $0) } ?? draft
  }

  /// What can have caused the first outage, and the faults on the path that came after its onset.
  var origin: (draft: IncidentDraft, later: [Disturbance]) {
    let later = draft.disturbances.filter { !$0.affectsOnlyReplica && !canBegin(draft.outages.first, $0) }
    let numbers = Set(later.map(\.number))
    guard draft.stackStop == nil, let next = later.first?.start,
      let rest = draft.keeping({ $0.isTrigger ? !numbers.contains($0.number) : $0.start < next }), !rest.isReplicaOnly
    else { return (draft, []) }
    return (rest, later)
  }

  /// The outage during which a problem began, else the next one; nil after the last.
  private func nearestOutage(to part: Disturbance) -> WriteOutage? {
    draft.outages.last(upTo: part.start).flatMap { $0.window.contains(part.start) ? $0 : nil }
      ?? draft.outages.first(after: part.start)
  }

  /// Whether a fault lies on the link that broke first, or behind it, and was there by the onset.
  ///
  /// Symptoms always pass. Without an outage, all that is not a standby's does.
  private func canBegin(_ outage: WriteOutage?, _ part: Disturbance) -> Bool {
    guard part.isTrigger else { return true }
    let isFurtherChange = part.change != nil && part.number != firstChange?.number
    guard !part.affectsOnlyReplica, !isFurtherChange else { return false }
    guard let outage, let onset = onsets[outage.at], case let latest = onset + Slack.report else { return true }
    let first = outage.breaks.first
    // Clients notice the end of a pooler or a proxy at once.
    if part.stopsEntrance, part.start > onset + Slack.step { return false }
    if let first, stops.contains(first.disturbance), first.window.from <= onset + Slack.step {
      return part.number == first.disturbance
    }
    if part.isShortage, let first, part.start > first.certainAt + Slack.stamp { return false }
    guard !part.isShortage, let member = part.member, member == tracks.leadership.leader(at: onset) else {
      return part.start <= latest || part.member == nil && part.stopsWrites
    }
    // A member may take a timeout to log its fault, so only a usual round shows that it was still well.
    return tracks.agents[member]?.lastRound(in: Window(from: latest, to: max(latest, part.start))) == nil
  }
}
