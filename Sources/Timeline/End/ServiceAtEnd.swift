public import Model

/// Whether clients can write at the end of the log, as far as a line near the end proves it.
///
/// A held leader lock, a server that the proxy marks UP or a lack of complaints prove nothing.
public enum ServiceAtEnd: Hashable {
  case works
  case fails
  case unknown
}

extension Observations {
  /// The maximum age of a proof at the end of the log, in seconds.
  private static let proofAge = 60.0

  public var service: ServiceAtEnd {
    let shown = shownService
    return shown == .fails && hasOnlyTrouble ? .unknown : shown
  }

  private var shownService: ServiceAtEnd {
    func isRecent(_ line: Occurrence) -> Bool { lastAt.seconds(since: line.at) <= Self.proofAge }
    let good = clients.writesSucceeded.last
    let bad = clients.writesFailed.after(index: good?.index ?? -1).last { good == nil || !$0.isStatementError }
    let hasClients = clients.areThere(in: Window(from: lastAt, to: lastAt))
    let isAtWork = directory.members.contains(where: isPrimaryAtWork)
    // An application that logs only failures stops logging when writes work.
    if let bad, good != nil || !isAtWork, isRecent(bad), coverage.silence(after: bad) > 0 || hasClients {
      return .fails
    }
    let loss = lossOfLastPrimary
    // Writes on the old primary prove nothing about the new one.
    let moved = leadership.terms.last.flatMap { $0.beginning == .found ? nil : $0.from }
    // A client that usually writes every second and has been silent for a minute proves nothing any more.
    if let good, isRecent(good), coverage.silence(after: good) <= clients.longestPause, hasClients,
      [loss, moved].allSatisfy({ $0.map { good.at > $0 } ?? true })
    {
      return closedEntrance == nil ? .works : .unknown
    }
    if unroutedSince != nil { return .fails }
    if let refusal = wraparounds.last, refusal.index > good?.index ?? -1, isRecent(refusal) { return .fails }
    if isAtWork { return isClientWaiting || closedEntrance != nil ? .unknown : .works }
    if let term = leadership.terms.last, hasNewStream(since: term) { return .works }
    let isSeen = loss.map(isSeenByOthers) ?? (ClusterListing(occurrences)?.outage != nil)
    return isSeen ? .fails : .unknown
  }

  /// Since when the proxy has had no server for writes; nil if it has one.
  private var unroutedSince: Instant? {
    proxies.withoutServer.last.flatMap { $0.window.to == nil ? $0.window.from : nil }
  }

  /// Whether a client that wrote until the primary was lost has not written since another one, or the same, is there.
  private var isClientWaiting: Bool {
    guard let last = clients.writesSucceeded.last, let term = leadership.terms.last,
      coverage.silence(after: last) > ClientTime.timeout
    else { return false }
    let ready = servers[term.member]?.writableSpans.last { $0.began != nil }?.from
    let back = max(ready ?? term.from, term.from)
    return last.at < back && back.seconds(since: last.at) < ClientTime.longestWait
  }

  /// Whether nobody can have taken over unseen: the log ends soon after the loss, or somebody else tells of the time after
  /// it.
  private func isSeenByOthers(_ loss: Instant) -> Bool {
    let logging = agents.values.count { !$0.signs.isEmpty }
    return lastAt.seconds(since: loss) < timing.ttl || logging != 1 || !store.storeSources.isEmpty
      || !proxies.withoutServer.isEmpty || isLeaderRead(after: loss)
  }

  /// When the last primary was lost; nil if a line shows another one working.
  private var lossOfLastPrimary: Instant? {
    guard let term = leadership.terms.last else {
      let last = directory.members.filter(wasPrimary).compactMap { servers[$0]?.spans.last }
      let down = last.filter { Self.withoutService.contains($0.state) }.map(\.from).max()
      return last.contains { $0.state == .primary } ? unroutedSince : down ?? unroutedSince
    }
    let server = servers[term.member]
    // After some time, a promotion may have ended in lines that are missing here, unless the server still refuses writes.
    let down = server?.spans.last.flatMap { last in
      let isPromoting =
        last.state == .promoting && server?.hasServerLog == true && !isOnlyAsked(term)
        && (lastAt.seconds(since: last.from) < timing.ttl || harm(to: term.member) != nil)
      return Self.withoutService.contains(last.state) || isPromoting ? last.from : nil
    }
    return [down, term.ended?.at, unroutedSince].compactMap { $0 }.max()
  }

  /// Whether the log ends with a request for a promotion, and no line shows that a primary was lost before it.
  private func isOnlyAsked(_ term: LeaderTerm) -> Bool {
    term.began?.kind == .promotionRequested && term.began == occurrences.all.last
      && leadership.terms.dropLast().allSatisfy { Unnamed.name($0.member) == nil }
      && !occurrences.contains(.replicationBroken, .replicationConnectFailed)
  }

  /// Whether the member's server accepted writes or would do so after its crash recovery: only then does its end take the
  /// writes away.
  private func wasPrimary(_ member: String) -> Bool {
    guard !isStandby(member) else { return false }
    let recoveries = occurrences.of(.serverCrashRecovery, member: member)
    return servers[member]?.writableSpans.isEmpty == false || recoveries.contains { $0.role == .server }
  }

  private static let withoutService: [ServerState] = [.down, .starting, .stopping, .resetting]

  /// Whether the member's own lines show a primary near the end of the log, without an open problem with the DCS.
  private func isPrimaryAtWork(_ member: String) -> Bool {
    isAtWork(member, as: .primary) && !commitsWait(on: member) && !leadership.outsiders.contains(member)
      && agents[member]?.heartbeats.last?.statedRole != .replica && doubt(about: member) == nil && !isMissed(member)
      && abandonedWait?.member != member
  }

  private func isAtWork(_ member: String, as state: ServerState) -> Bool {
    guard servers[member]?.finalState == state,
      let last = occurrences.last(of: member, where: { $0.role == .agent || $0.role == .server })
    else { return false }
    let patience = timing.pace(of: member).expiry
    let isAnswering = unansweredSign(of: member) == nil
    // A member may report that it stays primary without the DCS.
    let isCutOff = store.unreachable.contains { outage in
      outage.member == member && outage.window.to == nil
        && !occurrences.contains(.dcsFailsafe, .leaderKept, member: member, in: outage.window)
    }
    return lastAt.seconds(since: last.at) <= patience && !isCutOff && isAnswering && !isOverdue(member)
  }

  /// Whether a standby follows the new primary, which must have left recovery: it streams from it or has read its new
  /// timeline since the failover.
  private func hasNewStream(since term: LeaderTerm) -> Bool {
    guard term.beginning != .found, term.ended == nil, !term.isStandbyLeader, harm(to: term.member) == nil,
      !commitsWait(on: term.member), closedEntrance == nil, !isClientWaiting
    else { return false }
    let since = stillPromoting(term.member) ?? abandonedWait?.at ?? term.from
    let recent = Window(from: max(since, lastAt - Self.proofAge), to: nil)
    let read = occurrences.last(.timelineOfLeader, in: recent)
    if let read, !occurrences.contains(.replicationConnectFailed, in: Window(from: read.at, to: nil)) {
      return true
    }
    // A primary may step down without a line in its standby's log, so the lock must still be known as its own.
    guard lock.shown.last?.to.map({ lastAt.seconds(since: $0) <= Self.proofAge }) ?? true else { return false }
    return replication.contains { member, history in
      member != term.member && history.isStreamingAtEnd && history.streams.last.map { $0.from >= since } ?? false
    }
  }

  /// Whether somebody has searched the log for errors, so that it shows no recovery.
  private var hasOnlyTrouble: Bool {
    let levels = occurrences.all.lazy.map(\.event.level)
    return levels.allSatisfy { $0 ?? .warning >= .warning } && levels.filter { $0 != nil }.prefix(5).count == 5
  }

  /// Whether a member that reached the others or the DCS tells of the time after an instant: one that is cut off does not
  /// know who leads.
  public func isLeaderRead(after instant: Instant) -> Bool {
    let signs: [EventKind] = [.agentLockOwner, .agentHeartbeat, .leaderAcquired, .leaderRenewed, .candidateRefused]
    return occurrences.contains(signs, member: nil, in: Window(from: instant + Slack.stamp, to: nil))
  }

  /// Whether a standby's last attempt to replicate failed shortly before the log ends.
  public func isCutOff(_ member: String) -> Bool {
    guard member != leadership.terms.last?.member, servers[member]?.finalState != .primary else { return false }
    let last = occurrences.last(.replicationStreaming, .replicationConnectFailed, member: member)
    return last.map { $0.kind == .replicationConnectFailed && lastAt.seconds(since: $0.at) < Horizon.trouble } ?? false
  }

  /// What members say at the end of the log that cannot be true of one cluster: two of them lead, or one follows another
  /// leader.
  public var disagreement: String? {
    guard let leader = Unnamed.name(leadership.terms.last?.member) else { return nil }
    func lastBeat(of member: String) -> Occurrence? {
      agents[member]?.heartbeats.last.flatMap { lastAt.seconds(since: $0.at) <= timing.failover ? $0 : nil }
    }
    let standbyLeaders = directory.members.compactMap(lastBeat).filter { $0.statedRole == .standbyLeader }
    // After a change of the leader, the last heartbeat of the old one comes before the first of the new one.
    if let first = standbyLeaders.min(by: { $0.index < $1.index }), let one = first.member,
      let other = standbyLeaders.compactMap(\.member).first(where: {
        $0 != one && agents[$0]?.heartbeats.last(upTo: first.at)?.statedRole == .standbyLeader
      })
    {
      return "\(one) and \(other) both say that they lead: there are two standby leaders, or two clusters in this log"
    }
    guard lastBeat(of: leader)?.statedRole == .leader else { return restoredPrimary }
    let others = directory.members.filter { $0 != leader && !leadership.outsiders.contains($0) }
    return others.lazy.compactMap { member -> String? in
      let role = self.occurrences.last(.timelineSelected, .replicationStreaming, .serverStarting, member: member)
      if self.servers[member]?.spans.last.map({ $0.state == .primary && $0.began?.kind == .serverReady }) ?? false
        || role?.kind == .timelineSelected
      {
        return "\(member) was promoted, too, while \(leader) is the leader"
      }
      guard let beat = lastBeat(of: member), beat.at >= self.leadership.terms.last?.from ?? beat.at else { return nil }
      if beat.statedRole == .leader {
        return "\(leader) and \(member) both say that they lead: there are two primaries, or two clusters in this log"
      }
      guard let named = beat[.leader].flatMap({ self.directory.canonical($0) }), named != leader,
        lastBeat(of: named)?.statedRole != .standbyLeader
      else { return nil }
      return "\(member) follows \(named), although \(leader) is the leader"
    }.first ?? restoredPrimary
  }

  /// A server outside the cluster that accepts writes at the end of the log, as a clause.
  var restoredPrimary: String? {
    guard let leader = Unnamed.name(leadership.terms.last?.member) else { return nil }
    return leadership.outsiders.filter { servers[$0]?.finalState == .primary }.min()
      .map { "the server \($0) was restored from a backup and accepts writes beside the leader \(leader)" }
  }

  /// Whether the member's server was a standby when a line last showed its role.
  public func isStandby(_ member: String) -> Bool {
    let primary = occurrences.last(.serverReady, .promotionRequested, member: member)
    let standby = occurrences.last(.serverReadyReadOnly, .recoveryStandbyEntered, member: member)
    let standbySign = occurrences.of(
      [.replicationStreaming, .replicationWALMissing, .timelineDiverged, .serverWasShutDown, .serverWasInterrupted],
      member: member
    ).last { line in
      let isStart = line.kind == .serverWasShutDown || line.kind == .serverWasInterrupted
      return isStart ? line.statedRole == .replica : !line.isSaidByUpstream
    }
    return max(standby?.index ?? -1, standbySign?.index ?? -1) > primary?.index ?? -1
  }

  /// Whether the members' heartbeats show a standby cluster at an instant, and no primary beside it.
  public func isStandbyCluster(at instant: Instant) -> Bool {
    let signs = directory.members.compactMap { member -> Bool? in
      if serverState(of: member, at: instant).isWritable { return false }
      let beats = agents[member]?.heartbeats ?? []
      let beat =
        beats.upTo(instant).last { $0.statedRole != .leaderless } ?? beats.first { $0.statedRole != .leaderless }
      return beat?.shows(.standbyCluster) ?? (servers[member]?.writableSpans.isEmpty == false ? false : nil)
    }
    return Set(signs) == [true]
  }

  /// Whether the leader of a standby cluster is replicating at the end of the log; clients cannot write there by
  /// design.
  public var isStandbyClusterAtWork: Bool {
    guard let term = leadership.terms.last, term.isStandbyLeader, term.ended == nil,
      agents[term.member]?.heartbeats.last?.statedRole == .standbyLeader
    else {
      return false
    }
    let kinds: [EventKind] = [
      .replicationStreaming, .replicationConnectFailed, .replicationWALMissing, .replicationSlotChanged,
    ]
    let upstream = occurrences.of(kinds, member: term.member).last { line in
      line.kind == .replicationSlotChanged ? line.reason == .missing : !line.isSaidByUpstream
    }
    return isAtWork(term.member, as: .recovery) && upstream.map { $0.kind == .replicationStreaming } ?? true
  }
}
