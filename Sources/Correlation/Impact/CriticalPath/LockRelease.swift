import Model

/// A leader lock that expired because nobody released it.
struct LockExpiry: Hashable, Sendable {
  var renewedAt: Instant
  var faultAt: Instant
  var freeAt: Instant
  /// How long after the expiry a line shows it, in seconds.
  var noticing: Estimate
}

/// How the old primary's leader lock became free.
enum LockRelease {
  /// The old primary shut down cleanly and released it.
  case stopped
  /// The old primary's agent released it because its server could not be kept running.
  case givenUp
  case expired(LockExpiry)
  case unknown
}

extension IncidentFacts {
  /// If the lock is free this soon after a clean shutdown, it was released, in seconds.
  private static let promptness = 3.0

  var lockRelease: LockRelease {
    guard let change, let free = milestones.lockFreeAt else { return .unknown }
    let span = Window(from: change.faultAt - 1, to: free)
    let released = observations.occurrences.first(.leaderReleased, member: change.oldPrimary, in: span)
    if let released, ["crash", "start_failed", "not_running"].contains(released.reason ?? "") { return .givenUp }
    if change.isPlanned || released != nil || hasStopped(change.oldPrimary, in: span) { return .stopped }
    return expiry(of: change, freeAt: free).map(LockRelease.expired) ?? .unknown
  }

  /// Whether the server shut down cleanly right before the lock was free: Patroni 2.1 and later log nothing else.
  private func hasStopped(_ member: String, in span: Window) -> Bool {
    guard let free = span.to else { return false }
    let stop = observations.occurrences.last(.serverShutDown, member: member, in: span)
    let isOrdered = observations.occurrences.of(.serverShutdownRequested, member: member, in: span).contains {
      $0[.mode] != "immediate"
    }
    return isOrdered && stop.map { free.seconds(since: $0.at) <= Self.promptness } ?? false
  }

  private func expiry(of change: LeadershipChange, freeAt free: Instant) -> LockExpiry? {
    // Patroni renews the lock at the beginning of each loop.
    let beats = observations.agents[change.oldPrimary]?.heartbeats.upTo(min(change.acquiredAt, change.faultAt + 0.5))
    guard let renewed = beats?.last(where: { $0[.role] == "leader" })?.at,
      free.seconds(since: renewed) >= PatroniDefaults.shortestLock
    else { return nil }
    let pace = observations.timing.pace(of: change.oldPrimary)
    // The last renewal is not known if the last heartbeat is older than a loop, as `deduplicate_heartbeat_logs` omits
    // equal ones, or if etcd elected a new leader, which restarts all leases.
    let span = Window(from: renewed, to: free)
    guard change.faultAt.seconds(since: renewed) <= pace.silence,
      !observations.occurrences.contains(.dcsLeaderElected, in: span)
    else { return nil }
    let sign = observations.occurrences.of(.candidatePeerUnreachable, in: Window(from: free, to: free)).first
    // A lost member lets Patroni's request time out after two seconds; one that refuses the connection costs no time.
    let asked = sign.map { ["timeout", "dns", "no_route"].contains($0.reason ?? "") } == true ? 2.0 : 0
    return LockExpiry(
      renewedAt: renewed,
      faultAt: change.faultAt,
      freeAt: free,
      noticing: Estimate(lower: 0, likely: 0.5 + asked, upper: pace.round + 3)
    )
  }
}
