import Model

/// Determines the kind of an incident from the problems that decide it, the most serious first.
struct IncidentClassifier: ReadsObservations {
  let draft: IncidentDraft
  let observations: Observations
  let overlap: PrimaryOverlap?

  var kind: IncidentKind {
    if overlap?.isProven == true { return .splitBrain }
    if draft.changes.only?.hasPredecessor == false { return .primaryOutage }
    if !draft.changes.isEmpty { return draft.changes.allSatisfy(\.isPlanned) ? .switchover : .failover }
    if draft.has(.split) { return .replicaOutage }
    if draft.disturbances.contains(where: \.isPromotion) { return kindOfPromotion }
    if draft.has(.strayPrimary) { return .splitBrain }
    if draft.has(.leaderWithoutStore) { return .dcsOutage }
    if draft.has(.bootstrapFailure) { return .bootstrapFailure }
    if isServerDown { return .primaryOutage }
    if draft.has(.replicaTrouble) || draft.has(.replicaLag) { return .replicaOutage }
    if draft.has(.connectionsExhausted) || draft.has(.diskFull) { return .saturation }
    if draft.has(.primaryInterruption) { return .primaryOutage }
    if draft.has(.descriptorsExhausted) { return kindByPlace }
    if draft.has(.poolerDown) || draft.has(.poolExhausted) { return .poolerOutage }
    if draft.has(.proxyRestart) { return .routingOutage }
    if draft.has(.routing) || draft.has(.poolerFailing), isStoreGone { return .dcsOutage }
    if draft.has(.routing) { return isPrimaryAtFault ? .primaryOutage : .routingOutage }
    return kindOfClientTrouble
  }

  /// A leader that is promoted again had been interrupted.
  private var kindOfPromotion: IncidentKind {
    guard let promotion = draft.barePromotions.last else {
      return draft.disturbances.last?.evidence.first?.action == .switchover ? .switchover : .failover
    }
    let leader = tracks.leadership.leader(at: promotion.line.at)
    let isLeaderWatched =
      leader != nil && log.directory.members.contains { tracks.agents[$0]?.isHeard == true }
    let isOwn = Sign.newTimeline.fits(promotion.line) && promotion.line.member == leader
    return (isLeaderWatched || isOwn) && !promotion.provesNewLeader ? .primaryOutage : .failover
  }

  /// Whether the proxy only witnessed the loss of the primary: standbys miss it, too, and no line shows it at work.
  private var isPrimaryAtFault: Bool {
    guard primary == nil else { return primary == .unresponsive }
    return draft.all(.routing).contains { tracks.isUpstreamLost(around: $0.start) }
  }

  /// Whether the DCS had already lost its leader when the proxy or pooler lost its last server, and no primary has
  /// worked since.
  private var isStoreGone: Bool {
    let before = Window(from: draft.start - StoreTime.aftermath, to: draft.start)
    let spans = tracks.store.withoutQuorum.map(\.window) + tracks.store.unreachable.map(\.window)
    return spans.contains { $0.overlaps(before) && $0.to == nil } && primary != .primary
  }

  /// Whether the primary's server itself stopped, so that this is more than a shortage.
  private var isServerDown: Bool {
    draft.all(.primaryInterruption).contains { disturbance in
      disturbance.member.flatMap { tracks.servers[$0] }?.changes.within(disturbance.window).contains {
        [.down, .starting].contains($0.state)
      } == true
    }
  }

  /// A shortage of file descriptors counts as an outage of the component that reports it.
  private var kindByPlace: IncidentKind {
    switch draft.all(.descriptorsExhausted).first?.evidence.first?.role {
    case .pooler: .poolerOutage
    case .proxy: .routingOutage
    case .agent, .server, .dcs, .client, .runtime, .operation, nil: .saturation
    }
  }

  /// Whether clients' writes were refused as read-only although the leader accepted writes.
  private var isMisrouted: Bool {
    let failures = draft.all(.client).flatMap(\.evidence).filter { tracks.shows(.failedWrite, $0) }
    let refusals = failures.filter { $0.reason == .readOnly }
    guard let first = refusals.first, refusals.count * 2 > failures.count,
      let leader = conditions.writableLeader(at: first.at)
    else { return false }
    return !conditions.isAloneInRefusingWrites(leader, in: draft.trouble)
  }

  /// Clients failed and no component reports why: the state of the primary decides, then the pooler's complaints.
  private var kindOfClientTrouble: IncidentKind {
    if primary == .unresponsive { return .primaryOutage }
    let mayBePooler = !hasPoolerLostServers
    if draft.has(.poolerFailing), mayBePooler { return .poolerOutage }
    if isMisrouted { return .routingOutage }
    if isPoolerComplaining, mayBePooler { return .poolerOutage }
    return primary == .primary ? .routingOutage : .primaryOutage
  }

  /// A pooler that loses its servers is a witness, and not at fault.
  private var hasPoolerLostServers: Bool {
    tracks.poolers.hasLostServers(in: draft.trouble.widened(bySeconds: Slack.stamp))
  }

  private var primary: MemberEnd.Server? {
    tracks.leadership.leader(at: draft.start)
      .flatMap { tracks.server(ofLeader: $0, throughout: draft.trouble) }
  }

  private var isPoolerComplaining: Bool { !tracks.poolers.clientsFailed.within(draft.trouble).isEmpty }
}

extension IncidentDraft {
  /// Whether the incident is over at the end of the log, and since when.
  func outcome(redundancyRestoredAt restored: Instant?, _ observations: Observations) -> (
    status: IncidentStatus, end: Instant?
  ) {
    guard let service = serviceEnd else {
      return isReplicaOnly ? (.degraded, observations.log.lastAt) : (.ongoing, nil)
    }
    // If the former primary has no name, its return cannot be recognised.
    let isNamed =
      changes.allSatisfy { $0.isPlanned || $0.isStandby || Unnamed.name($0.oldPrimary) != nil }
      || observations.conditions.listing?.showsAllStreaming == true
    guard !lostMembers.isEmpty || !isNamed else {
      // Clients may write again through a failover that the log does not show.
      let states = openInterruptions.compactMap(\.member).map { observations.conditions.end(of: $0).state }
      return (states.contains(.stopped) ? .degraded : .resolved, service)
    }
    return restored.map { (.resolved, max(service, $0)) } ?? (.degraded, service)
  }
}
