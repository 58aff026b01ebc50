import Algorithms
public import Model

extension Observations {
  /// A member's condition in the report's words, and unknown where its evidence has expired.
  public func memberState(of name: String) -> MemberState {
    let (end, server) = (MemberAtEnd(name, in: self), servers[name]?.finalState ?? .unknown)
    if end.listing?.state == .running { return .running }
    let isListed = end.listedCondition != nil
    switch end.condition {
    case .diverged: return .diverged
    case .startFailed: return !isListed && end.isDiverged ? .diverged : .startFailed
    case .down where isListed: return .stopped
    case .down:
      return end.isDiverged ? .diverged : failedToStart(name) ? .startFailed : server == .down ? .stopped : .unknown
    case .streaming where isListed: return .streaming
    case .unreachable, .unknown: return server == .starting ? .unknown : silenceState(of: name) ?? .unknown
    case .leader where server == .down: return .running
    case .leader, .primary, .streaming, .running:
      if let silence = silenceState(of: name) { return silence }
      if server == .unknown || server == .primary && isUnseenSinceReplaced(name)
        || server == .recovery && isPromotedUnseen(name)
      {
        return .unknown
      }
      return server != .recovery ? .running : replication[name]?.isStreamingAtEnd == true ? .streaming : running(name)
    }
  }

  /// Whether a standby's last two runs ended in a failure of replay, and the present one has not outlasted them yet.
  public func keepsFailingInRedo(_ name: String) -> Bool {
    guard let spans = servers[name]?.spans, let run = spans.last, run.state == .recovery else { return false }
    let recent = spans.within(Window(from: run.from - Horizon.recent, to: nil))
    let failed = recent.adjacentPairs().filter { $0.0.state == .recovery }.suffix(2)
    guard failed.count == 2, failed.allSatisfy({ $0.1.began?.kind == .serverStartFailed }) else { return false }
    return lastAt.seconds(since: run.from) < (failed.last?.0.window.seconds ?? 0) + Slack.report
  }

  /// Whether only other logs show that a standby became the leader, after its own has ended.
  private func isPromotedUnseen(_ name: String) -> Bool {
    guard let term = leadership.terms.last, term.member == name, term.beginning == .implied else { return false }
    return occurrences.last(of: name, where: \.isWrittenByMember).map { $0.at < term.from } ?? false
  }

  /// Whether the evidence of a former primary ends before its successor's term.
  private func isUnseenSinceReplaced(_ name: String) -> Bool {
    guard let term = leadership.terms.last, term.member != name else { return false }
    return servers[name]?.track.shown.last?.to ?? firstAt < term.from
  }

  /// What the silence of a member tells; nil if it is not silent.
  private func silenceState(of name: String) -> MemberState? {
    if isSilent(name) { return endsEarly(name) ? .unknown : .unreachable }
    // An agent that is heard again after a silence may have been started without its server.
    guard let server = servers[name], server.hasServerLog, let seen = server.track.shown.last?.to,
      let agent = agents[name], agent.isRegular, let back = agent.track.shown.last?.from
    else { return nil }
    return back > seen ? .unknown : nil
  }

  /// A member in recovery streams, too, if the log began after its stream did and its heartbeats continue.
  private func running(_ name: String) -> MemberState {
    let refused = occurrences.last(.candidateRefused, member: name)?.index ?? -1
    guard let beat = agents[name]?.heartbeats.last, beat.index > refused, !followsWithoutProof(name) else {
      return .running
    }
    // Patroni follows a new leader in the same words whether or not its server can.
    let isUnchanged =
      leadership.terms.last.map { $0.ended == nil && $0.from <= agents[name]?.heartbeats.first?.at ?? $0.from } ?? true
    return isUnchanged && replication[name]?.track.spans.isEmpty == true && servers[name]?.spans.count == 1
      ? .streaming : .running
  }

  public func failedToStart(_ name: String) -> Bool {
    guard let history = servers[name], let last = history.spans.last else { return false }
    return occurrences.contains(
      .serverStartFailed,
      member: name,
      in: Window(from: last.from - timing.lateRound, to: nil)
    )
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
  }

  /// When a member must have renewed the leader lock at the latest, as others read its name there.
  public func lastRenewal(by name: String, upTo end: Instant) -> Instant? {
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
