public import Model

/// What the end of a member's or a client's lines tells, as others go on.
extension Observations {
  /// Whether an agent has missed a round although others in the same file went on.
  ///
  /// The end of a file of its own says nothing: it may have been copied earlier than the others.
  public func isOverdue(_ member: String) -> Bool {
    guard let agent = agents[member], let last = agent.signs.last else { return false }
    // Patroni reads who holds the lock at the beginning of a round, and tells the result within retry_timeout.
    if last.kind == .agentLockOwner, coverage.silence(after: last) > timing.retryTimeout { return true }
    return agent.isRegular && coverage.silence(after: last) > agent.pace.overdue
      && lastLine(of: member).map { lastAt.seconds(since: $0) > agent.pace.overdue } ?? false
  }

  /// The first of an agent's rounds that have ended without a heartbeat for a minute, up to the end of the log.
  public func failingRounds(of member: String) -> Occurrence? {
    guard let agent = agents[member] else { return nil }
    let rounds = agent.signs.after(index: agent.heartbeats.last?.index ?? -1).filter {
      $0.kind == .agentTaskRunning || $0.kind == .agentException
    }
    guard let first = rounds.first, let last = rounds.last, goesOn(rounds) else { return nil }
    return last.at.seconds(since: first.at) >= timing.failover - timing.round ? first : nil
  }

  /// The kill of an agent that has logged nothing since, while the log went on.
  public func lastingKill(of member: String) -> Occurrence? {
    guard let span = agents[member]?.track.spans.last, span.state == .detached, let end = span.latest,
      end.isAgentKilled,
      lastAt.seconds(since: end.at) > timing.retryTimeout
    else { return nil }
    return end
  }

  /// Whether the file of a member that nobody misses ends long before the others.
  public func endsEarly(_ member: String) -> Bool {
    guard let last = agents[member]?.signs.last, let end = lastLine(of: member),
      coverage.silence(after: last) < Slack.stamp
    else {
      return false
    }
    return lastAt.seconds(since: end) > timing.ttl && !isMissed(member)
  }

  /// When the log of a member's agent ends; lines without an event are signs of life, too.
  public func lastLine(of member: String) -> Instant? {
    agents[member]?.signs.last.map { coverage.times(of: $0.source).last ?? $0.at }
  }

  /// Whether others have missed this member since it last logged anything: a standby that follows it, its primary, or a
  /// candidate that asked it.
  public func isMissed(_ member: String) -> Bool {
    let own = occurrences.last(of: member) { $0.role == .agent || $0.role == .server }?.index ?? -1
    let complaints = occurrences.of(.replicationSenderStopped, .candidatePeerUnreachable).after(index: own)
    if complaints.contains(where: { $0.member != member && isAbout($0, member) }) { return true }
    return directory.members.contains { other in
      let last = occurrences.last(.replicationStreaming, .replicationBroken, .replicationConnectFailed, member: other)
      return other != member && last.map { $0.kind != .replicationStreaming && $0.index > own } ?? false
    }
  }

  /// Whether a line names the member, or nobody.
  func isAbout(_ line: Occurrence, _ member: String) -> Bool {
    line[.member].map { directory.canonical($0) == member } ?? true
  }

  /// Whether the client's file, which was copied earlier than the others, ends in the outage.
  public func isCut(_ outage: ClientOutage) -> Bool {
    guard outage.firstGood == nil, let last = outage.failures.last, last.hasTime || !outage.isByShape else {
      return false
    }
    return coverage.silence(after: last) < Slack.stamp && lastAt.seconds(since: last.at) > ClientTime.timeout
  }

  /// Whether the member was last seen at work so long before the log ends that it is gone.
  ///
  /// PostgreSQL alone may log nothing for days.
  public func isSilent(_ name: String) -> Bool {
    guard let pace = agents[name]?.pace, pace.isObserved, let seen = lastSeen(name) else { return false }
    let last = max(seen, occurrences.last(.clusterMemberListed, member: name)?.at ?? seen)
    // Others that still read its name as the leader's after a lock's lifetime know more than its own log.
    let isRead = lastRenewal(by: name, upTo: lastAt) == last
    return lastAt.seconds(since: last) > pace.absence + (isRead ? timing.ttl : 0)
  }

  /// When a member last logged something, or must have renewed the lock that others still read as its own.
  func lastSeen(_ name: String) -> Instant? {
    let own = occurrences.last(of: name, where: \.isWrittenByMember)?.at
    return [own, lastRenewal(by: name, upTo: lastAt)].compactMap { $0 }.max()
  }

  /// Whether others still read long after an instant that the member leads.
  public func leads(_ name: String, after instant: Instant) -> Bool {
    // A DCS that regains its quorum keeps a dead leader's lock for longer, so the member's own log counts first.
    servers[name]?.track.shown(at: lastAt) != .down && leadership.terms.last?.member == name
      && lastRenewal(by: name, upTo: lastAt).map { $0 > instant } ?? false
      // Without a quorum no lock runs out.
      && !store.withoutQuorum.contains { $0.window.to == nil && $0.window.from < instant && isHeard(name) }
  }

  /// When a member must have renewed the leader lock at the latest, as others read its name there.
  public func lastRenewal(by name: String, upTo end: Instant) -> Instant? {
    // Without a quorum no lock expires, and members go on reading what they had.
    let loss = store.withoutQuorum.last { $0.window.contains(end) }?.window
    let end = loss.flatMap { loss in store.unreachable.contains { $0.window.overlaps(loss) } ? loss.from : nil } ?? end
    // Searching a long log for each of its failovers would take too long.
    let recent = Window(from: end - Horizon.memory, to: end)
    let named = directory.members.lazy.filter { $0 != name }.compactMap { other in
      self.agents[other]?.heartbeats.within(recent).last {
        $0[.leader].flatMap { self.directory.canonical($0) } == name
      }?.at
    }
    // Old releases name the leader only in the line before their heartbeat.
    let owner = occurrences.of(.agentLockOwner, in: recent).last {
      $0.member != name && $0[.leader].flatMap { directory.canonical($0) } == name
    }
    return [named.max(), owner?.at].compactMap { $0 }.max()?.advanced(bySeconds: -timing.ttl)
  }
}
