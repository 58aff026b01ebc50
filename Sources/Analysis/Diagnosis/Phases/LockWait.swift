package import Model

/// The wait for the lock of a lost primary.
///
/// Reports have this phase only after a takeover, since the primary may still come back and keep its lock.
package struct LockWait: Sendable {
  package var phase: Phase
  package let expiresAt: Instant
  /// Nil if the log or the configuration states `ttl`.
  package let assumedTTL: Double?

  /// After other faults, Patroni runs on and renews or releases its lock.
  private static let losses: [RootCauseCode] = [
    .containerStopped, .hostLost, .patroniStalled, .patroniStopped, .networkPartition,
  ]

  init?(in incident: Incident, _ facts: IncidentFacts, settings: [ObservedSetting]) {
    guard incident.kind == .primaryOutage, Self.losses.contains(incident.rootCause.code),
      facts.tracks.isManagerShown, facts.tracks.manager.hasLock, !facts.conditions.isPaused,
      let holder = facts.oldPrimary,
      facts.tracks.lock.changes.last(where: { $0.state != .free })?.state == .held(by: holder)
    else { return nil }
    let fault = facts.milestones.faultAt ?? facts.start
    let agent = facts.tracks.agents[holder]
    let round = agent?.lastRound()?.at ?? fault
    guard round <= fault + Slack.stamp, agent?.starts.last?.at ?? fault <= fault else { return nil }
    let setting = settings.last { $0.setting == "ttl" }
    let stated = setting?.value.flatMap(Double.init)
    let ttl = stated ?? min(max(facts.tracks.timing.ttl, setting?.lower ?? 0), setting?.upper ?? .infinity)
    let free = facts.tracks.lock.changes.last.flatMap { $0.state == .free ? max(fault, $0.from) : nil }
    // Patroni may be set to leave repeated heartbeats out.
    expiresAt = max(round, fault - facts.tracks.timing.round) + ttl
    assumedTTL = stated == nil ? ttl : nil
    phase = Phase(
      name: .detection,
      member: holder,
      from: fault,
      to: free,
      duration: free?.seconds(since: fault),
      minimum: free == nil ? max(0, facts.log.lastAt.seconds(since: fault)) : nil,
      uncertainty: 0,
      slack: 0,
      explanation: "No other member can take over until the leader lock is free.",
      evidence: []
    )
  }
}

extension CorrelatedLog {
  /// Whether the primary was lost so recently that its agent, if it still runs, has not had its next round.
  package var isLossFresh: Bool {
    guard let index = incidents.lastIndex(where: { $0.status == .ongoing }) else { return false }
    let facts = facts[index]
    return facts.kind == .primaryOutage && incidents[index].rootCause.code == .unknown && facts.tracks.manager.hasLock
      && !facts.conditions.isPaused
      && changes.unreachableLeader != nil
      && facts.log.lastAt.seconds(since: facts.start) <= facts.tracks.timing.round + Slack.step
  }

  package var lockWait: LockWait? {
    incidents.lastIndex { $0.status == .ongoing }.flatMap { LockWait(in: incidents[$0], facts[$0], settings: settings) }
  }
}
