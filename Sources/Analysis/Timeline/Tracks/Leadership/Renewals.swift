public import Model

/// What Patroni's `Lock owner: pg1; I am pg2` on other members shows about the holder of the lock.
extension ClusterTracks {
  /// When a member last logged something, or must have renewed the lock that others still read as its own.
  package func lastSeen(_ name: String) -> Instant? {
    let own = log.occurrences.last(of: name, where: \.isWrittenByMember)?.at
    return [own, lastRenewal(by: name, upTo: log.lastAt)].compactMap { $0 }.max()
  }

  /// Whether others still read long after an instant that the member leads.
  public func leads(_ name: String, after instant: Instant) -> Bool {
    // A DCS that regains its quorum keeps a dead leader's lock for longer, so the member's own log counts first.
    guard servers[name]?.track.end.provenState != .down, leadership.terms.last?.member == name,
      let renewed = lastRenewal(by: name, upTo: log.lastAt), renewed > instant
    else { return false }
    // Without a quorum no lock expires.
    return !store.withoutQuorum.contains { $0.window.to == nil && $0.window.from < instant && log.isHeard(name) }
  }

  /// When a member must have renewed the leader lock at the latest, as others read its name there.
  public func lastRenewal(by name: String, upTo end: Instant) -> Instant? {
    // Without a quorum no lock expires, and members go on reading what they had.
    let loss = store.withoutQuorum.last { $0.window.contains(end) }?.window
    let end = loss.flatMap { loss in store.unreachable.contains { $0.window.overlaps(loss) } ? loss.from : nil } ?? end
    let lastReading = lockReadings[name]?.within(Window(from: end - Horizon.memory, to: end)).last
    return lastReading?.advanced(bySeconds: -timing.ttl)
  }

  package func hasStoreElection(in window: Window) -> Bool { log.occurrences.contains(.dcsLeaderElected, in: window) }

  static func lockReadings(by agents: [String: AgentHistory], _ occurrences: Occurrences, _ directory: MemberDirectory)
    -> [String: [Instant]]
  {
    var readings: [String: [Instant]] = [:]
    // Old releases of Patroni name the leader only in the `Lock owner:` line before the heartbeat.
    for line in agents.values.flatMap(\.heartbeats) + occurrences.of(.agentLockOwner) {
      guard let leader = line[.leader].flatMap(directory.canonical), leader != line.member else { continue }
      readings[leader, default: []].append(line.at)
    }
    return readings.mapValues { $0.sorted() }
  }
}
