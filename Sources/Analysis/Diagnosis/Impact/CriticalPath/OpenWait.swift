import Model

/// What an outage waits for that has not ended when the log does.
struct OpenWait {
  let facts: IncidentFacts

  var waitingFor: String {
    if let refusal = facts.refusal { return refusal.waitingFor }
    return switch facts.kind {
    case .routingOutage where facts.draft.all(.proxyRestart).contains { $0.window.to == nil }: "the proxy to start"
    case .routingOutage
    where facts.tracks.routes.withoutServer.last?.window.to.map { $0 > facts.start } == true
      && !facts.draft.has(.proxyRestart):
      facts.tracks.poolers.isHeard ? "the pooler to connect again" : "clients to connect again"
    case .routingOutage:
      facts.draft.isShownByProxy ? "the proxy to find a working server" : DowntimeSegment.anyConnection
    case .poolerOutage: "the pooler"
    case .saturation: "free disk space or connections"
    case .replicaOutage where facts.lackOfSynchronousStandby != nil: "a synchronous standby"
    case .failover, .switchover, .splitBrain, .primaryOutage, .dcsOutage, .replicaOutage, .bootstrapFailure,
      .lastingTrouble:
      isFull
        ? "free space on the primary's disk"
        : primary.map(step) ?? facts.conditions.restartingLeader.map { "PostgreSQL on \($0) to finish starting" }
          ?? DowntimeSegment.anyPrimary
    }
  }

  var explanation: String {
    // In these cases, `waitingFor` names the reason.
    if facts.refusal != nil || isFull { return DowntimeSegment.withoutReason }
    if facts.conditions.isPaused { return "The cluster is paused, so \(facts.tracks.agentName) promotes no standby." }
    if let member = primary {
      return commitsWait(on: member)
        ? "\(member) leads, but confirms no commit." : "\(member) accepts writes, but no client has written since."
    }
    if let member = facts.conditions.restartingLeader {
      return "\(member) keeps the leader lock meanwhile, so no other member takes over."
    }
    return refusal ?? cutOffStandbys ?? DowntimeSegment.withoutReason
  }

  private var cutOffStandbys: String? {
    guard facts.kind == .primaryOutage else { return nil }
    let names = facts.log.directory.members.filter { $0 != facts.oldPrimary && facts.conditions.end(of: $0).dcs != nil }
    return clause(
      names,
      "cannot reach the DCS, so it is not promoted.",
      "cannot reach the DCS, so they are not promoted."
    )
  }

  private func commitsWait(on member: String) -> Bool {
    facts.tracks.commitsWait(on: member)
      || facts.episode(.abandonedCommit, of: member).map(facts.tracks.isOpen) == true
  }

  /// The primary after a failure if it accepts writes when the log ends, so that only the way to it can be missing.
  private var primary: String? {
    guard let member = facts.newPrimary ?? facts.oldPrimary, facts.tracks.clients.isObserved,
      let writable = facts.milestones.writableAt,
      facts.tracks.serverState(of: member, at: facts.log.lastAt).isWritable
    else { return nil }
    // A client does not know which server has refused it.
    return facts.refusedWrites?.on(member, nil)?.last.at ?? writable > writable ? nil : member
  }

  /// The open phase in which the primary is ready and routed to, but clients still fail.
  var clientRecovery: Phase? {
    let times = facts.milestones
    guard primary != nil, facts.writesAtEnd == .fail, times.clientRecoveredAt == nil,
      times.routedAt != nil || facts.tracks.proxies.transitions.isEmpty,
      let ready = [times.writableAt, times.routedAt].compactMap(\.self).max()
    else { return nil }
    return Phase(
      name: .clientRecovery,
      from: ready,
      minimum: max(0, facts.log.lastAt.seconds(since: ready)),
      uncertainty: 0,
      slack: 0,
      explanation: "The primary is available again, but no client's write has succeeded yet.",
      evidence: []
    )
  }

  /// The next step on the clients' way to a writable primary.
  private func step(to member: String) -> String {
    if facts.draft.all(.poolerDown).contains(where: { $0.window.to == nil }) { return "the pooler to start" }
    if facts.conditions.lostEntrance(.proxy) != nil { return "the proxy to start" }
    if commitsWait(on: member) { return "a synchronous standby" }
    if facts.milestones.routedAt == nil, !facts.tracks.proxies.transitions.isEmpty {
      return "the proxy to mark \(member) UP"
    }
    return facts.tracks.poolers.isHeard
      ? "the pooler to connect to \(member)" : "clients' writes to reach \(member)"
  }

  private var isFull: Bool { facts.kind == .primaryOutage && facts.draft.has(.diskFull) }

  /// Why a candidate did not take the lock, by the last reason that it gave.
  var refusal: String? {
    // Patroni names the lag or the tag first, and then only that another member would be healthier.
    let refusals = facts.episode(.declinedElection)
    guard [.primaryOutage, .failover, .dcsOutage].contains(facts.kind),
      let last = (refusals?.unless(.notHealthiest) ?? refusals)?.last, let member = last.member
    else { return nil }
    // In synchronous mode, Patroni gives the other standbys no reason but `i am not the healthiest node`.
    if last.reason == .notHealthiest, let names = facts.synchronousStandbys(besides: member), !names.isEmpty {
      return "\(member) is not promoted: only the synchronous standby \(listText(names)) may take over."
    }
    let words: [Reason: String] = [
      .lag: "it lags too far behind", .timeline: "it is on an older timeline", .tag: "a tag forbids it",
      .watchdog: "it has no watchdog", .sync: "it is not a synchronous standby",
      .noPosition: "its WAL position is unknown", .notHealthiest: "it is not the healthiest member",
      .paused: "the cluster is paused",
    ]
    return words[last.reason ?? .other].map { "\(member) is not promoted: \($0)." }
  }
}
