public import Model

/// A leader lock that expired because nobody released it.
public struct LockExpiry: Hashable, Sendable {
  public var renewedAt: Instant
  public var faultAt: Instant
  public var freeAt: Instant
  /// How long after the expiry a line shows it, in seconds.
  public var noticing: Estimate
}

/// How the old primary's leader lock became free.
public enum LockRelease {
  /// The old primary shut down cleanly and released it.
  case stopped
  /// The old primary's agent released it because its server could not be kept running.
  case givenUp
  case expired(LockExpiry)
  case unknown
}

extension Changes {
  public func lockRelease(in change: LeadershipChange, freeAt free: Instant) -> LockRelease {
    let span = Window(from: change.faultAt - Slack.stamp, to: free)
    let released = log.occurrences.first(.leaderReleased, member: change.oldPrimary, in: span)
    if let released, [.crash, .startFailed, .notRunning].contains(released.reason) { return .givenUp }
    if change.isPlanned || released != nil || hasStopped(change.oldPrimary, in: span) { return .stopped }
    return expiry(of: change, freeAt: free).map(LockRelease.expired) ?? .unknown
  }

  /// Whether the server shut down cleanly right before the lock was free: Patroni 2.1 and later log nothing else.
  private func hasStopped(_ member: String, in span: Window) -> Bool {
    guard let free = span.to else { return false }
    let stop = log.occurrences.last(.serverShutDown, member: member, in: span)
    let isOrdered = log.occurrences.of(.serverShutdownRequested, member: member, in: span).contains {
      $0.mode != .immediate
    }
    return isOrdered && stop.map { free.seconds(since: $0.at) <= Slack.peer } ?? false
  }

  private func expiry(of change: LeadershipChange, freeAt free: Instant) -> LockExpiry? {
    // Patroni renews the lock at the beginning of each loop.
    let beats = tracks.agents[change.oldPrimary]?.heartbeats.upTo(min(change.acquiredAt, change.faultAt + Slack.burst))
    guard let renewed = beats?.last(where: { $0.statedRole == .leader })?.at,
      free.seconds(since: renewed) >= PatroniDefaults.shortestLock
    else { return nil }
    let pace = tracks.timing.pace(of: change.oldPrimary)
    // The last renewal is not known if the last heartbeat is older than a loop, as `deduplicate_heartbeat_logs` omits
    // equal ones, or if etcd elected a new leader, which restarts all leases.
    let span = Window(from: renewed, to: free)
    guard change.faultAt.seconds(since: renewed) <= pace.silence,
      !log.occurrences.contains(.dcsLeaderElected, in: span)
    else { return nil }
    // Only the successor's own rounds show that it was waiting for the lock all that time.
    let successor = change.newPrimary
    let isWatched = tracks.agents[successor]?.logsRounds == true && silences.covers(successor, during: span)
    guard isWatched || !log.isHeard(successor) || free <= renewed + tracks.timing.ttl + tracks.timing.lateRound else {
      return nil
    }
    // A successor that was frozen may have found the lock free long after its expiry.
    if !log.directory.isMixed(change.newPrimary),
      let pause = tracks.agents[change.newPrimary]?.silence(reaching: free - pace.round - Slack.peer),
      pause.seconds ?? 0 > tracks.timing.ttl + pace.round
    {
      return nil
    }
    let sign = log.occurrences.of(.candidatePeerUnreachable, in: Window(from: free, to: free)).first
    // A lost member lets Patroni's request time out after two seconds; one that refuses the connection costs no time.
    let peerWait =
      sign.map { [.timeout, .dns, .noRoute].contains($0.reason) } == true ? PatroniDefaults.peerTimeout : 0
    return LockExpiry(
      renewedAt: renewed,
      faultAt: change.faultAt,
      freeAt: free,
      noticing: Estimate(lower: 0, likely: Slack.burst + peerWait, upper: pace.round + Slack.peer)
    )
  }

  /// When the lock of `old` was first seen free; nil if no line shows a race for it.
  public func lockFreed(from old: String?, after fault: Instant, before elected: Instant) -> Instant? {
    let window = Window(from: fault, to: elected)
    if let released = log.occurrences.first(.leaderReleased, in: window) { return released.at }
    let electionKinds: [EventKind] = [
      .candidatePeerUnreachable, .candidatePeerAnswered, .candidateRefused, .candidatePeerRefused,
    ]
    let race = log.occurrences.of(electionKinds, in: window).filter { $0.member != old }
    // Members that may not be promoted try again in every round, for as long as nobody holds the lock.
    let held = log.occurrences.of(.agentLockOwner, .agentHeartbeat, in: window).last { $0[.leader] == old }?.at
    let first = race.reversed().reduce(elected) { first, line in
      let isRecent = elected.seconds(since: line.at) < tracks.timing.ttl
      let continuesRace = first.seconds(since: line.at) < tracks.timing.ttl && line.at > (held ?? fault)
      return isRecent || continuesRace ? line.at : first
    }
    return first < elected || race.last?.at == elected ? first : nil
  }
}
