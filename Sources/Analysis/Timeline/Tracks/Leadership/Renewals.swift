public import Model

/// What the others' readings of the lock tell of its holder.
extension ClusterTracks {
  /// When a member last logged something, or must have renewed the lock that others still read as its own.
  func lastSeen(_ name: String) -> Instant? {
    let own = log.occurrences.last(of: name, where: \.isWrittenByMember)?.at
    return [own, lastRenewal(by: name, upTo: log.lastAt)].compactMap { $0 }.max()
  }

  /// Whether others still read long after an instant that the member leads.
  public func leads(_ name: String, after instant: Instant) -> Bool {
    // A DCS that regains its quorum keeps a dead leader's lock for longer, so the member's own log counts first.
    servers[name]?.track.shown(at: log.lastAt) != .down && leadership.terms.last?.member == name
      && lastRenewal(by: name, upTo: log.lastAt).map { $0 > instant } ?? false
      // Without a quorum no lock runs out.
      && !store.withoutQuorum.contains { $0.window.to == nil && $0.window.from < instant && log.isHeard(name) }
  }

  /// When a member must have renewed the leader lock at the latest, as others read its name there.
  public func lastRenewal(by name: String, upTo end: Instant) -> Instant? {
    // Without a quorum no lock expires, and members go on reading what they had.
    let loss = store.withoutQuorum.last { $0.window.contains(end) }?.window
    let end = loss.flatMap { loss in store.unreachable.contains { $0.window.overlaps(loss) } ? loss.from : nil } ?? end
    return lockReadings[name]?.within(Window(from: end - Horizon.memory, to: end)).last?.advanced(
      bySeconds: -timing.ttl
    )
  }

  static func lockReadings(by agents: [String: AgentHistory], _ occurrences: Occurrences, _ directory: MemberDirectory)
    -> [String: [Instant]]
  {
    var readings: [String: [Instant]] = [:]
    // Old releases name the leader only in the line before their heartbeat.
    for line in agents.values.flatMap(\.heartbeats) + occurrences.of(.agentLockOwner) {
      guard let leader = line[.leader].flatMap(directory.canonical), leader != line.member else { continue }
      readings[leader, default: []].append(line.at)
    }
    return readings.mapValues { $0.sorted() }
  }
}
