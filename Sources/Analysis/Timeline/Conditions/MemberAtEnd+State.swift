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
    let gone = goneAgent
    var end = MemberEnd(name: member, part: isLeader ? .leader : isSource ? .source : .follower)
    end.server = server.map(conditions.belief)
    end.start = start.map(conditions.belief)
    end.replication = replication.map(conditions.belief)
    end.agent = agent.map(conditions.belief)
    end.dcs = gone == nil ? contact.map(conditions.belief) : nil
    end.isAgentGone = gone != nil
    end.isAgentAlive = gone == nil && end.state != .unreachable && conditions.isAgentAlive(member)
    end.mayBeFrozen = gone?.state == .silent && end.condition != .down && !isOffNetwork
    if isLeader, let term { (end.lock, end.isDamaged) = (lock(in: term), isDamaged(in: term)) }
    end.isSynchronous = !isLeader && tracks.isSynchronous(member, at: log.lastAt)
    end.isNamed = Unnamed.name(member) != nil
    end.isHeard = log.isHeard(member)
    if tracks.agents[member]?.isHeard != true, history?.hasServerLog != true, agent == nil {
      end.probedAt = occurrences.last(.serverProbed, member: member).flatMap { $0.state == .accepting ? $0.at : nil }
    }
    end.isInRepair = !end.state.isFine && isRepairOrdered
    return end
  }

  /// The span since which Patroni has been gone; nil while Patroni runs, or may run.
  ///
  /// Starting Patroni does a standby no harm, so a standby's silence needs no witness.
  private var goneAgent: StateSpan<MemberEnd.Agent>? {
    guard tracks.manager == .patroni, let agent else { return nil }
    guard agent.state == .silent else { return agent.state == .stopped ? agent : nil }
    return switch silences.silence(of: member)?.meaning {
    case .witnessed: agent
    case .unexplained where isLeader: conditions.hasNoWitnessLeft(member) ? agent : nil
    case .unexplained: mayWaitForLeader(since: agent.from) ? nil : agent
    default: nil
    }
  }

  /// A standby's round can be late for as long as the leader's is, until the lock runs out.
  private func mayWaitForLeader(since last: Instant) -> Bool {
    let pace = tracks.timing.pace(of: member)
    let nextRound = term.flatMap { tracks.agents[$0.member]?.firstRound(after: last + pace.round) }
    return nextRound == nil && log.lastAt <= last + pace.expiry
  }

  /// The server's last state, which is outdated once Patroni is gone, unless the server is a second primary.
  var server: StateSpan<MemberEnd.Server>? {
    let last = lastServer
    let isSecondPrimary = last?.state == .primary && !isLeader
    guard let gone = goneAgent, ![.down, .unresponsive].contains(last?.state), !isSecondPrimary else { return last }
    // A leader is left alone while its lock is valid and a standby could take over.
    let isLockValid = log.lastAt <= gone.from + tracks.timing.ttl && !isOffNetwork
    let awaitsFailover = isLeader && gone.state == .silent && isLockValid && !conditions.hasNoWitnessLeft(member)
    if awaitsFailover, ![.starting, .stopping].contains(last?.state) {
      return last.map { $0.meaning($0.state, .presumed(.outdated)) }
    }
    return gone.meaning(gone.state == .silent ? .unresponsive : .down, .presumed(.outdated))
  }

  // MARK: - The leader

  private func lock(in term: LeaderTerm) -> MemberEnd.Lock? {
    let expiry = tracks.timing.pace(of: member).expiry
    let lately = Window(from: log.lastAt - expiry, to: nil)
    let renewal = occurrences.last(.agentHeartbeat, .leaderAcquired, .leaderRenewed, member: member, in: lately)
    let isListed = row.map { $0.state == .running && $0.statedRole != .replica && lately.contains($0.at) } == true
    let hasEnded = term.ended != nil && !isListed
    if hasEnded || tracks.isLockFree || changes.isUnreachableForOthers(term) { return .lost }
    let hasItsRole = term.isStandbyLeader || history?.finalState == .primary
    if isListed || (renewal != nil && hasItsRole) { return .renewed }
    let kinds: [EventKind] = [
      .replicationConnectFailed, .replicationStreaming, .replicationWALMissing, .timelineDiverged,
    ]
    let attempt = occurrences.last(kinds, member: nil)
    if attempt?.kind == .replicationConnectFailed { return .lost }
    guard !tracks.isLogging(member), let reads = tracks.lock.shown.last, reads.state == .held(by: member),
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
