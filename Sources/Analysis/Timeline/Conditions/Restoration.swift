import Algorithms
public import Model

extension Conditions {
  /// Whether the member's own lines show its replication, so that a heartbeat alone proves nothing.
  func showsReplication(of member: String, in window: Window? = nil) -> Bool {
    let signs: [EventKind] = [
      .replicationStreaming, .replicationBroken, .replicationConnectFailed, .replicationReceiverStopped,
      .replicationAhead, .replicationWALMissing, .faultSystemIDMismatch, .timelineDiverged, .rewindFailed,
    ]
    return log.occurrences.contains(signs, member: member, in: window)
      || log.occurrences.of(.rewindImpossible, member: member, in: window).contains(where: \.isRewindRuledOut)
      || stillCannotReachLeader(member, in: window)
      || log.occurrences.of(.replicationSlotChanged, member: member, in: window).contains(where: \.isStreamRefused)
  }

  /// Patroni logs `Exception when working with leader` even while the leader is starting, and then tries again.
  private func stillCannotReachLeader(_ member: String, in window: Window?) -> Bool {
    guard let last = log.occurrences.last(.rewindImpossible, .timelineOfLeader, member: member, in: window) else {
      return false
    }
    let leaderStart = tracks.leadership.terms.last.flatMap { tracks.servers[$0.member]?.openings.last?.from }
    return last.kind == .rewindImpossible && last.at > leaderStart ?? log.firstAt
      && log.lastAt < last.at + tracks.timing.ttl
  }

  private static let repairs: [EventKind] = [
    .timelineDiverged, .rewindFailed, .rewindSucceeded, .cloneFailed, .cloneSucceeded,
  ]

  /// When a lost member was back: it replicates, it leads, or a listing shows that; nil if the log does not show it.
  ///
  /// `isDoubted` says that earlier lines showed trouble with its replication or its timeline.
  public func restoration(of member: String, after instant: Instant, isDoubted: Bool = false) -> Instant? {
    let stream = tracks.replication[member]?.lastingStream(after: instant)
    let leads =
      tracks.servers[member]?.openings.first(after: instant)?.from
      ?? tracks.leadership.terms.first { $0.member == member && $0.from > instant }?.from
    let later = Window(from: instant, to: nil)
    let listed = log.occurrences.last(.clusterMemberListed, member: member, in: later).flatMap {
      $0.state == .streaming || listing?.hasCaughtUp($0) == true ? $0.at : nil
    }
    if let shown = [stream, leads, listed].compactMap({ $0 }).min() { return shown }
    if log.directory.isMixed(member), let end = log.occurrences.of(Self.repairs, member: member, in: later).last,
      end.kind == .rewindSucceeded || end.kind == .cloneSucceeded
    {
      // In a mixed log, PostgreSQL's replication lines name no member, so a heartbeat has to do.
      return tracks.agents[member]?.heartbeats.first { $0.at > end.at && $0.statedRole == .replica }?.at
    }
    guard !showsReplication(of: member, in: later) else { return nil }
    if tracks.replication[member]?.changes.last?.state == .broken,
      log.occurrences.last(.recoveryRestored, member: member, in: later) == nil
    {
      return nil
    }
    let beats = tracks.agents[member]?.heartbeats.within(later)
    if let beat = beats?.first(where: { $0.at > instant && $0.statedRole == .replica }) {
      let isUnproven = isDoubted ? !canFollow(member, since: instant) : mayHaveDiverged(member, since: instant)
      return isUnproven ? nil : beat.at
    }
    // Without the member's log, the proxy's replica check is as good as a heartbeat, because the agent answers it.
    return log.isHeard(member) ? nil : tracks.proxies.firstUp(asReplica: member, in: later)?.at
  }

  /// Whether heartbeats do not prove that a lost member is back.
  public func needsProof(_ member: String, since loss: Instant) -> Bool {
    showsReplication(of: member, in: Window(from: loss, to: nil)) || mayHaveDiverged(member, since: loss)
  }

  /// Whether only Patroni's heartbeats show that a former primary is a standby now.
  public func followsWithoutProof(_ member: String) -> Bool {
    guard let term = tracks.leadership.terms.last, term.member != member, mayHaveDiverged(member, since: term.from),
      tracks.agents[member]?.heartbeats.last?.statedRole == .replica
    else { return false }
    return restoration(of: member, after: term.from) == nil
      && !showsReplication(of: member, in: Window(from: term.from, to: nil))
  }

  /// Whether a primary that was lost may have WAL that the new one lacks, so that it cannot replicate.
  ///
  /// Patroni reports such a member as a standby anyway. It compares the timelines only if it may repair the data.
  func mayHaveDiverged(_ member: String, since loss: Instant) -> Bool {
    let next = tracks.leadership.terms.partitioningIndex { $0.from >= loss }
    guard let term = tracks.leadership.terms[..<next].last(where: { $0.member == member }), !term.isHandedOver else {
      return false
    }
    // It may have been repaired long before a later loss as a standby.
    let replaced = tracks.leadership.terms.first(after: term.from)?.from ?? loss
    return !canFollow(member, since: loss) && !canFollow(member, since: min(loss, replaced))
  }

  /// Whether Patroni has repaired a member's data, or found it to be behind the leader's timeline.
  private func canFollow(_ member: String, since loss: Instant) -> Bool {
    let later = Window(from: loss, to: nil)
    if log.occurrences.contains(.rewindSucceeded, .cloneSucceeded, member: member, in: later) { return true }
    let own = log.occurrences.first(.timelineLocal, member: member, in: later)?.integer(.timeline)
    // A server gets onto a later timeline only by following it.
    let latest = log.occurrences.last(.timelineLocal, member: member, in: later)?.integer(.timeline)
    if let own, let latest, latest > own { return true }
    let leaders = log.occurrences.first(.timelineOfLeader, member: member, in: later)?.integer(.timeline)
    guard let own, let leaders else { return own != nil || leaders != nil }
    // Equal numbers prove nothing: two members that are promoted from one timeline choose the same new number.
    return own < leaders
  }
}

extension LeaderTerm {
  /// Whether the leader waited for a standby to have all of its WAL before it gave up the lock.
  fileprivate var isHandedOver: Bool { ended.map { $0.kind == .leaderReleased || $0.reason == .request } ?? false }
}
