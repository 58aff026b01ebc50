import Model

extension Conditions {
  /// A member's state at the end of the log, shared by the report, the advice and the chain that `tail` shows.
  package func end(of member: String) -> MemberEnd { MemberAtEnd(member, in: self).end }

  func belief<Value>(in span: StateSpan<Value>) -> Belief<Value> {
    Belief(
      span.state,
      span.basis,
      since: span.from,
      evidence: tracks.evidence([span.began, span.latest].compactMap(\.self).distinct)
    )
  }
}

extension MemberAtEnd {
  fileprivate var end: MemberEnd {
    let isSource = term?.isStandbyLeader == true && history?.finalState == .primary
    let agent = self.agent
    let isGone = isGone(agent)
    var end = MemberEnd(name: member, part: isLeader ? .leader : isSource ? .source : .follower)
    end.server = server.map(conditions.belief)
    end.start = start.map(conditions.belief)
    end.replication = replication.map(conditions.belief)
    end.agent = agent.map(conditions.belief)
    end.dcs = isGone ? nil : contact.map(conditions.belief)
    end.isAgentGone = isGone
    end.isAgentAlive = !isGone && end.state != .unreachable && conditions.isAgentAlive(member)
    end.mayBeFrozen = isGone && agent?.state == .silent && end.condition != .down && !isOffNetwork
    if isLeader, let term { (end.lock, end.isDamaged) = (lock(in: term), isDamaged(in: term)) }
    end.isSynchronous = !isLeader && tracks.isSynchronous(member, at: log.lastAt)
    end.isNamed = Unnamed.name(member) != nil
    end.isHeard = log.isHeard(member)
    end.isCovered = ownLastLine.map(tracks.coverage.isComplete(after:)) ?? false
    end.lastHeardAt = lastHeardAt
    // Only a leader that works renews its lock.
    end.isHeardAtEnd = isHeardAtEnd || end.lock == .renewed && end.lastHeardAt == nil
    end.isInRepair = !end.state.isFine && isRepairOrdered && (end.isCovered || ownLastLine == nil)
    return end
  }

  /// Nil if the member's programs log elsewhere, and only the output of their start is here.
  private var ownLastLine: Occurrence? { tracks.isLogging(member) ? lastLine : nil }

  /// When the member's own programs last logged or answered, or a table listed it.
  private var lastHeardAt: Instant? {
    let row: Occurrence? = occurrences.last(.clusterMemberListed, member: member)
    let own: Occurrence? = ownLastLine
    // Lines without an event count, too, unless they may be those of another member or of a pooler.
    let isAlone: Bool = !log.directory.isMixed(member) && tracks.poolers.sharedSources.allSatisfy { $0 != own?.source }
    let anyLine: Instant? = own.flatMap { isAlone ? tracks.coverage.times(of: $0.source).last : nil }
    let answer: Instant? = isLeader ? term.flatMap(tracks.implications.lastAnswer) : nil
    return [row?.at, own?.at, anyLine, answer].compactMap(\.self).max()
  }

  /// Whether the log ends before the member's next line is overdue.
  private var isHeardAtEnd: Bool {
    guard let lastHeardAt, !isToldToStop else { return false }
    if let row = tracks.implications.rows[member], conditions.isRecent(row) { return true }
    // All members have the same log settings, as a rule.
    if let agent = tracks.agents[member], agent.isHeard, tracks.agents.values.contains(where: \.isRegular) {
      return log.lastAt <= lastHeardAt + agent.pace.overdue
    }
    // A search that finds heartbeats of others has left out this member's, and may have left out its trouble.
    if tracks.coverage.routine.isSearchResult, tracks.agents[member]?.heartbeats.isEmpty == true { return false }
    // A server that is killed logs nothing, and the rounds that would show it are in a file.
    if tracks.coverage.inFiles.agents.contains(member) { return false }
    // PostgreSQL alone logs its checkpoints, and repmgrd its status, every five minutes.
    return log.lastAt <= lastHeardAt + 2 * Horizon.lately
  }

  /// Whether a notice such as supervisord's `received SIGTERM` follows the agent's last round.
  private var isToldToStop: Bool {
    guard let round = tracks.agents[member]?.heartbeats.last, listed == nil else { return false }
    let order: Occurrence? = tracks.last(.stopOrder, of: member, in: Window(from: round.at, to: nil))
    guard let order, order.index > round.index, tracks.coverage.hasTime(order) else { return false }
    return order[.name] == nil || order.isOfAgentUnit
  }

  /// Whether Patroni has stopped, or is silent in a way that shows the member's loss.
  func isGone(_ agent: StateSpan<MemberEnd.Agent>?) -> Bool {
    guard tracks.manager == .patroni else { return false }
    return switch agent?.state {
    case .stopped: true
    case .silent: silences.silence(of: member)?.showsLoss == true
    case .detached, .failing, nil: false
    }
  }

  // MARK: - The leader

  private func lock(in term: LeaderTerm) -> MemberEnd.Lock? {
    let expiry = tracks.timing.pace(of: member).expiry
    let lately = Window(from: log.lastAt - expiry, to: nil)
    let renewal = occurrences.last(.agentHeartbeat, .leaderAcquired, .leaderRenewed, member: member, in: lately)
    let isListed = row.map { $0.state == .running && $0.statedRole != .replica && lately.contains($0.at) } == true
    if isListed, row == tracks.implications.leadersRow { return .renewed }
    let hasEnded = term.ended != nil && !isListed
    if hasEnded || tracks.isLockFree || changes.isUnreachableForOthers(term) { return .lost }
    let hasItsRole = term.isStandbyLeader || history?.finalState == .primary
    if isListed || (renewal != nil && hasItsRole) { return .renewed }
    let kinds: [EventKind] = [
      .replicationConnectFailed, .replicationStreaming, .replicationWALMissing, .timelineDiverged,
    ]
    let attempt = occurrences.last(kinds, member: nil)
    if attempt?.kind == .replicationConnectFailed { return .lost }
    guard !tracks.isLogging(member), let reads = tracks.lock.provenSpans.last, reads.state == .held(by: member),
      let last = reads.latest, lately.contains(last.at)
    else { return nil }
    return last.at >= reads.from + tracks.timing.ttl ? .renewed : .read
  }

  private func isDamaged(in term: LeaderTerm) -> Bool {
    let recent = Window(from: log.lastAt - Horizon.recent, to: nil)
    let leading = Window(from: term.from, to: nil)
    return conditions.harm(to: member) != nil || tracks.has(.fullDisk, of: member, in: recent)
      || occurrences.contains(.faultDataLost, .faultDataCorrupt, member: member, in: leading)
      || tracks.episode(.failingDisk, of: member, in: leading)?.told(by: .server) != nil
  }
}
