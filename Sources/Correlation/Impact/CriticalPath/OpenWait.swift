import Model

/// What an outage waits for that has not ended when the log does.
struct OpenWait {
  let facts: IncidentFacts

  var waitingFor: String {
    if let refusal = facts.refusal { return refusal.waitingFor }
    return switch facts.kind {
    case .routingOutage: facts.draft.isShownByProxy ? "the proxy to find a working server" : "a connection that works"
    case .poolerOutage: "the pooler"
    case .saturation: "free disk space or connections"
    case .replicaOutage where !facts.lackOfStandbys.isEmpty: "a synchronous standby"
    case .failover, .switchover, .splitBrain, .primaryOutage, .dcsOutage, .replicaOutage, .bootstrapFailure:
      isFull
        ? "free space on the primary's disk"
        : primary.map(step) ?? restarting.map { "PostgreSQL on \($0) to finish starting" } ?? "a writable primary"
    }
  }

  var explanation: String {
    // In these cases, `waitingFor` names the reason.
    if facts.refusal != nil || isFull { return DowntimeSegment.withoutReason }
    if isPaused { return "The cluster is paused, so \(facts.agentName) promotes no standby." }
    if let member = primary { return "\(member) accepts writes, but no client has written since." }
    if let member = restarting { return "\(member) keeps the leader lock meanwhile, so no other member takes over." }
    return refusal ?? DowntimeSegment.withoutReason
  }

  /// The primary after a failure if it accepts writes when the log ends, so that only the way to it can be missing.
  private var primary: String? {
    guard let member = facts.newPrimary ?? facts.oldPrimary, facts.clients.isObserved,
      let writable = facts.milestones.writableAt,
      facts.observations.serverState(of: member, at: facts.lastAt).isWritable
    else { return nil }
    // A client does not know which server has refused it.
    return facts.refusedWrites.contains { $0.member ?? member == member && $0.at > writable } ? nil : member
  }

  /// The leader if its server is starting when the log ends, while it renews the lock.
  private var restarting: String? {
    let recent = Window(from: facts.lastAt - 20, to: nil)
    let last = facts.occurrences.last(.leaderRenewed, .leaderReleased, .leaderLost, .leaderAcquired, in: recent)
    guard let last, last.kind == .leaderRenewed, let member = last.member else { return nil }
    return facts.servers[member]?.finalState == .starting ? member : nil
  }

  /// The next step on the clients' way to a writable primary.
  private func step(to member: String) -> String {
    if facts.milestones.routedAt == nil, !facts.proxies.transitions.isEmpty { return "the proxy to mark \(member) UP" }
    return facts.occurrences.contains(.poolerServerConnected, .poolerServerClosed)
      ? "the pooler to connect to \(member)" : "clients' writes to reach \(member)"
  }

  private var isFull: Bool { facts.kind == .primaryOutage && facts.draft.has(.diskFull) }

  private var isPaused: Bool {
    let last = facts.occurrences.of(.agentHeartbeat, .agentPauseChanged).last
    return last?[.paused] == "true" || last?[.state] == "paused"
  }

  /// Why a candidate did not take the lock, by the last reason that it gave.
  var refusal: String? {
    // Patroni names the lag or the tag first, and then only that another member would be healthier.
    let refusals = facts.of(.candidateRefused)
    guard [.primaryOutage, .failover, .dcsOutage].contains(facts.kind),
      let last = refusals.last(where: { $0.reason != "not_healthiest" }) ?? refusals.last, let member = last.member
    else { return nil }
    let words = [
      "lag": "it lags too far behind", "timeline": "it is on an older timeline", "tag": "a tag forbids it",
      "watchdog": "it has no watchdog", "sync": "it is not a synchronous standby",
      "no_position": "its WAL position is unknown", "not_healthiest": "it is not the healthiest member",
      "paused": "the cluster is paused",
    ]
    return words[last.reason ?? ""].map { "\(member) is not promoted: \($0)." }
  }
}
