import Algorithms
public import Model

/// The last states of the tracks of agents, the leader lock, maintenance mode and synchronous replication.
extension Conditions {
  /// Whether a member's agent is known to run at the end of the log.
  public func isAgentAlive(_ member: String) -> Bool {
    guard let agent = tracks.agents[member] else { return false }
    // Patroni still has the server listed as stopped for a while after it has ended itself.
    let listed = log.occurrences.last(.clusterMemberListed, member: member).flatMap { $0.state == .stopped ? nil : $0 }
    guard let last = [agent.lastChange?.latest, listed].compactMap(\.self).max(by: { $0.index < $1.index }) else {
      return false
    }
    return (last == listed || agent.lastChange?.state == .running)
      && log.lastAt.seconds(since: last.at) <= agent.pace.expiry
  }

  /// Whether the lock passed to another member in a pause of its readings, and no line tells when.
  package func hasLockMovedUnseen(during window: Window) -> Bool {
    guard let before = tracks.lock.provenSpans.upTo(window.to ?? log.lastAt).last,
      let after = tracks.lock.provenSpans.after(before.from).first, let line = after.began
    else { return false }
    let isOtherHolder = before.state != .free && after.state != .free && before.state != after.state
    let isDated = line.kind == .leaderAcquired && line.reason == .lock
    return isOtherHolder && !isDated && (before.to ?? before.from) < (window.to ?? log.lastAt)
  }

  /// Whether a member still held the lock when it would have expired without the DCS.
  public func isLockKept(after loss: Instant) -> Bool {
    tracks.lock.provenSpans.last { $0.state != .free }?.to.map { $0 >= loss + tracks.timing.ttl } ?? false
  }

  /// Whether automatic failover is off at the end of the log.
  public var isPaused: Bool { tracks.maintenance.end.loggedState == true }

  /// The first and the last line of the pauses in a time; empty without one.
  public func pause(in window: Window) -> [Occurrence] {
    let spans = tracks.maintenance.changes.filter { $0.state && $0.untilNext.overlaps(window) }
    return [spans.first?.began, spans.last?.latest].compactMap(\.self).distinct
  }
}
