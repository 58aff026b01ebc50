import Model

/// Whether clients can write at the end of the log, as far as a line near the end proves it.
///
/// A held leader lock, a server that the proxy marks UP or a lack of complaints prove nothing.
enum ServiceAtEnd: Hashable {
  case works
  case fails
  case unknown

  /// The maximum age of a proof at the end of the log, in seconds.
  private static let reach = 60.0
  /// A client that works again has written by then, in seconds.
  private static let longestWait = 10.0
  /// A client that wrote nothing for longer before the primary was back had stopped for another reason, in seconds.
  private static let longestOutage = 600.0

  init(_ observations: Observations) {
    let good = observations.clients.writesSucceeded.last
    let bad = observations.clients.writesFailed.after(index: good?.index ?? -1).last {
      good == nil || !$0.isStatementError
    }
    // A client that usually writes every second and has been silent for a minute proves nothing any more.
    let end = Window(from: observations.lastAt, to: observations.lastAt)
    let isRecent =
      good.map { last in
        observations.lastAt.seconds(since: last.at) <= Self.reach
          && observations.silence(after: last) <= observations.clients.longestPause
      } ?? false && observations.clients.areThere(in: end)
    let isAtWork = observations.directory.members.contains { Self.isPrimaryAtWork($0, observations) }
    let loss = Self.loss(observations)
    // Writes on the old primary prove nothing about the new one.
    let moved = observations.leadership.terms.last.flatMap { $0.beginning == .found ? nil : $0.from }
    // An application that logs only failures stops logging when writes work.
    if let bad, good != nil || !isAtWork,
      observations.lastAt.seconds(since: bad.at) <= Self.reach,
      observations.silence(after: bad) > 0 || observations.clients.areThere(in: end)
    {
      self = .fails
    } else if let good, isRecent, [loss, moved].allSatisfy({ $0.map { good.at > $0 } ?? true }) {
      self = observations.closedEntrance == nil ? .works : .unknown
    } else if let routing = observations.proxies.withoutServer.last, routing.window.to == nil {
      self = .fails
    } else if let refusal = observations.wraparounds.last, refusal.index > good?.index ?? -1,
      observations.lastAt.seconds(since: refusal.at) <= Self.reach
    {
      self = .fails
    } else if isAtWork {
      self = Self.isWaiting(observations) || observations.closedEntrance != nil ? .unknown : .works
    } else if let term = observations.leadership.terms.last, Self.hasNewStream(since: term, observations) {
      self = .works
    } else {
      let isListedDown = ClusterListing(observations.occurrences)?.outage != nil
      let isSeen = loss.map { Self.isSeenByOthers($0, observations) } ?? isListedDown
      self = isSeen ? .fails : .unknown
    }
    if self == .fails, observations.hasOnlyTrouble { self = .unknown }
  }

  /// Whether a client that wrote until the primary was lost has not written since another one, or the same, is there.
  private static func isWaiting(_ observations: Observations) -> Bool {
    guard let last = observations.clients.writesSucceeded.last, let term = observations.leadership.terms.last,
      observations.silence(after: last) > longestWait
    else { return false }
    let ready = observations.servers[term.member]?.writableSpans.last { $0.began != nil }?.from
    let back = max(ready ?? term.from, term.from)
    return last.at < back && back.seconds(since: last.at) < longestOutage
  }

  /// Whether nobody can have taken over unseen: the log ends soon after the loss, or somebody else tells of the time after
  /// it.
  private static func isSeenByOthers(_ loss: Instant, _ observations: Observations) -> Bool {
    let logging = observations.agents.values.count { !$0.signs.isEmpty }
    return observations.lastAt.seconds(since: loss) < 30 || logging != 1 || !observations.store.storeSources.isEmpty
      || !observations.proxies.withoutServer.isEmpty || observations.isLeaderRead(after: loss)
  }

  /// When the last primary was lost; nil if a line shows another one working.
  private static func loss(_ observations: Observations) -> Instant? {
    let routing = observations.proxies.withoutServer.last.flatMap { $0.window.to == nil ? $0.window.from : nil }
    guard let term = observations.leadership.terms.last else {
      let last = observations.directory.members.filter { wasPrimary($0, observations) }
        .compactMap { observations.servers[$0]?.spans.last }
      let down = last.filter { isDown($0.state) }.map(\.from).max()
      return last.contains { $0.state == .primary } ? routing : down ?? routing
    }
    let server = observations.servers[term.member]
    // After some time, a promotion may have ended in lines that are missing here, unless the server still refuses writes.
    let down = server?.spans.last.flatMap { last in
      let isPromoting =
        last.state == .promoting && server?.hasServerLog == true
        && (observations.lastAt.seconds(since: last.from) < Leadership.lockLifetime
          || observations.harm(to: term.member) != nil)
      return isDown(last.state) || isPromoting ? last.from : nil
    }
    return [down, term.ended?.at, routing].compactMap { $0 }.max()
  }

  /// Whether the member's server accepted writes or would do so after its crash recovery: only then does its end take the
  /// writes away.
  private static func wasPrimary(_ member: String, _ observations: Observations) -> Bool {
    guard !observations.isStandby(member) else { return false }
    let recoveries = observations.occurrences.of(.serverCrashRecovery, member: member)
    return observations.servers[member]?.writableSpans.isEmpty == false || recoveries.contains { $0.role == .server }
  }

  private static func isDown(_ state: ServerState) -> Bool {
    switch state {
    case .down, .starting, .stopping, .resetting: true
    case .unknown, .recovery, .promoting, .primary: false
    }
  }

  /// Whether the member's own lines show a primary near the end of the log, without an open problem with the DCS.
  private static func isPrimaryAtWork(_ member: String, _ observations: Observations) -> Bool {
    isAtWork(member, as: .primary, observations) && !observations.commitsWait(on: member)
      && observations.agents[member]?.heartbeats.last?[.role] != "replica"
      && observations.doubt(about: member) == nil && !observations.isMissed(member)
  }

  fileprivate static func isAtWork(_ member: String, as state: ServerState, _ observations: Observations) -> Bool {
    guard observations.servers[member]?.finalState == state,
      let last = observations.occurrences.last(of: member, where: { $0.role == .agent || $0.role == .server })
    else { return false }
    let patience = max(Leadership.lockLifetime, (observations.agents[member]?.rhythm ?? 0) * 3)
    let isAnswering = observations.unansweredSign(of: member) == nil
    let isCutOff = observations.store.unreachable.contains { outage in
      outage.member == member && outage.window.to == nil && !isKept(member, since: outage.window.from, observations)
    }
    return observations.lastAt.seconds(since: last.at) <= patience && !isCutOff && isAnswering
      && !observations.isOverdue(member)
  }

  /// Whether the member reports that it stays primary without the DCS.
  private static func isKept(_ member: String, since start: Instant, _ observations: Observations) -> Bool {
    let later = Window(from: start, to: nil)
    return observations.occurrences.contains(.dcsFailsafe, .leaderKept, member: member, in: later)
  }

  /// Whether a standby follows the new primary, which must have left recovery: it streams from it or has read its new
  /// timeline since the failover.
  private static func hasNewStream(since term: LeaderTerm, _ observations: Observations) -> Bool {
    guard term.beginning != .found, term.ended == nil, !term.isStandbyLeader,
      observations.harm(to: term.member) == nil, !observations.commitsWait(on: term.member),
      observations.closedEntrance == nil, !isWaiting(observations)
    else { return false }
    let recent = Window(from: max(term.from, observations.lastAt - reach), to: nil)
    let read = observations.occurrences.last(.timelineOfLeader, in: recent)
    if let read, !observations.occurrences.contains(.replicationConnectFailed, in: Window(from: read.at, to: nil)) {
      return true
    }
    return observations.replication.contains { member, history in
      member != term.member && history.isStreamingAtEnd && history.streams.last.map { $0.from >= term.from } ?? false
    }
  }
}

extension Observations {
  var service: ServiceAtEnd { ServiceAtEnd(self) }

  /// Whether somebody has searched the log for errors, so that it shows no recovery.
  fileprivate var hasOnlyTrouble: Bool {
    let levels = occurrences.all.lazy.map(\.event.level)
    return levels.allSatisfy { $0 ?? .warning >= .warning } && levels.filter { $0 != nil }.prefix(5).count == 5
  }

  /// Whether a member that reached the others or the DCS tells of the time after an instant: one that is cut off does not
  /// know who leads.
  func isLeaderRead(after instant: Instant) -> Bool {
    let signs: [EventKind] = [.agentLockOwner, .agentHeartbeat, .leaderAcquired, .leaderRenewed, .candidateRefused]
    return occurrences.contains(signs, member: nil, in: Window(from: instant + 1, to: nil))
  }

  /// Whether a standby's last attempt to replicate failed shortly before the log ends.
  func isCutOff(_ member: String) -> Bool {
    guard member != leadership.terms.last?.member, servers[member]?.finalState != .primary else { return false }
    let last = occurrences.last(.replicationStreaming, .replicationConnectFailed, member: member)
    return last.map { $0.kind == .replicationConnectFailed && lastAt.seconds(since: $0.at) < 30 } ?? false
  }

  /// What members say at the end of the log that cannot be true of one cluster: two of them lead, or one follows another
  /// leader.
  var disagreement: String? {
    guard let leader = Unnamed.name(leadership.terms.last?.member) else { return nil }
    func lastBeat(of member: String) -> Occurrence? {
      agents[member]?.heartbeats.last.flatMap { lastAt.seconds(since: $0.at) <= 60 ? $0 : nil }
    }
    guard lastBeat(of: leader)?[.role] == "leader" else { return nil }
    return directory.members.lazy.filter { $0 != leader }.compactMap { member -> String? in
      let role = self.occurrences.last(.timelineSelected, .replicationStreaming, .serverStarting, member: member)
      if self.servers[member]?.spans.last.map({ $0.state == .primary && $0.began?.kind == .serverReady }) ?? false
        || role?.kind == .timelineSelected
      {
        return "\(member) was promoted, too, while \(leader) is the leader"
      }
      guard let beat = lastBeat(of: member) else { return nil }
      if beat[.role] == "leader" {
        return "\(leader) and \(member) both say that they lead: there are two primaries, or two clusters in this log"
      }
      guard let named = beat[.leader].flatMap({ self.directory.canonical($0) }), named != leader,
        lastBeat(of: named)?[.role] != "standby_leader"
      else { return nil }
      return "\(member) follows \(named), although \(leader) is the leader"
    }.first
  }

  /// Whether the primary has too few synchronous standbys, so that its commits wait.
  func commitsWait(on member: String) -> Bool {
    let lines = occurrences.of(.replicationSyncMissing, member: member)
    // With a reason, one session has given up its wait, which says nothing of the standbys.
    guard let missing = lines.last(where: { $0.reason == nil }) else { return false }
    let later = occurrences.of(.replicationSyncChanged, member: member).after(index: missing.index)
    return !later.contains { ["assigned", "disabled"].contains($0.reason ?? "") }
  }

  /// Whether the member's server was a standby when a line last showed its role.
  func isStandby(_ member: String) -> Bool {
    let primary = occurrences.last(.serverReady, .promotionRequested, member: member)
    let standby = occurrences.last(.serverReadyReadOnly, .recoveryStandbyEntered, member: member)
    let told = occurrences.of(
      [.replicationStreaming, .replicationWALMissing, .timelineDiverged, .serverWasShutDown, .serverWasInterrupted],
      member: member
    ).last { line in
      let isStart = line.kind == .serverWasShutDown || line.kind == .serverWasInterrupted
      return isStart ? line[.role] == "replica" : !line.isSaidByUpstream
    }
    return max(standby?.index ?? -1, told?.index ?? -1) > primary?.index ?? -1
  }

  /// Whether the leader of a standby cluster is replicating at the end of the log; clients cannot write there by
  /// design.
  var isStandbyClusterAtWork: Bool {
    guard let term = leadership.terms.last, term.isStandbyLeader, term.beginning == .found, term.ended == nil else {
      return false
    }
    let kinds: [EventKind] = [
      .replicationStreaming, .replicationConnectFailed, .replicationWALMissing, .replicationSlotChanged,
    ]
    let upstream = occurrences.of(kinds, member: term.member).last { line in
      line.kind == .replicationSlotChanged ? line.reason == "missing" : !line.isSaidByUpstream
    }
    return ServiceAtEnd.isAtWork(term.member, as: .recovery, self)
      && upstream.map { $0.kind == .replicationStreaming } ?? true
  }
}
