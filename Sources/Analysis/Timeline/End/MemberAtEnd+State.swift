import Model

extension Observations {
  /// The one state of a member, which report, advice and the live chain read.
  package func end(of member: String) -> MemberEnd { MemberAtEnd(member, in: self).end }
}

extension MemberAtEnd {
  fileprivate var end: MemberEnd {
    let isSource = term?.isStandbyLeader == true && history?.finalState == .primary
    let gone = goneAgent
    var end = MemberEnd(name: member, part: isLeader ? .leader : isSource ? .source : .follower)
    end.server = server.map(observations.belief)
    end.start = start.map(observations.belief)
    end.replication = replication.map(observations.belief)
    end.agent = agent.map(observations.belief)
    end.dcs = gone == nil ? contact.map(observations.belief) : nil
    end.isAgentGone = gone != nil
    end.isAgentAlive = gone == nil && end.state != .unreachable && observations.isAgentAlive(member)
    end.mayBeFrozen = gone?.state == .silent && end.condition != .down && !isOffNetwork
    if isLeader, let term { (end.lock, end.isDamaged) = (lock(in: term), isDamaged(in: term)) }
    end.isNamed = Unnamed.name(member) != nil
    end.isHeard = observations.isHeard(member)
    if observations.agents[member]?.isHeard != true, history?.hasServerLog != true, agent == nil {
      end.probedAt = occurrences.last(.serverProbed, member: member).flatMap { $0.state == .accepting ? $0.at : nil }
    }
    end.isInRepair = !end.state.isFine && isRepairOrdered
    return end
  }

  /// Nil while its Patroni runs, or may run; a start does a standby no harm, so its silence needs no witness.
  private var goneAgent: StateSpan<MemberEnd.Agent>? {
    guard observations.manager == .patroni, let agent else { return nil }
    guard agent.state == .silent else { return agent.state == .stopped ? agent : nil }
    return switch observations.silence(of: member)?.meaning {
    case .witnessed: agent
    case .unexplained where isLeader: observations.hasNoWitnessLeft(member) ? agent : nil
    case .unexplained: mayWaitForLeader(since: agent.from) ? nil : agent
    default: nil
    }
  }

  /// A standby's round can be late for as long as the leader's is, until the lock runs out.
  private func mayWaitForLeader(since last: Instant) -> Bool {
    let pace = observations.timing.pace(of: member)
    let nextRound = term.flatMap { observations.agents[$0.member]?.firstRound(after: last + pace.round) }
    return nextRound == nil && observations.lastAt <= last + pace.expiry
  }

  /// What a server did last is outdated once its Patroni is gone, unless it is a second primary.
  var server: StateSpan<MemberEnd.Server>? {
    let last = lastServer
    let isSecondPrimary = last?.state == .primary && !isLeader
    guard let gone = goneAgent, ![.down, .unresponsive].contains(last?.state), !isSecondPrimary else { return last }
    // A leader is left alone while its lock is valid and a standby could take over.
    let isLockValid = observations.lastAt <= gone.from + observations.timing.ttl && !isOffNetwork
    let awaitsFailover = isLeader && gone.state == .silent && isLockValid && !observations.hasNoWitnessLeft(member)
    if awaitsFailover, ![.starting, .stopping].contains(last?.state) {
      return last.map { $0.meaning($0.state, .presumed(.outdated)) }
    }
    return gone.meaning(gone.state == .silent ? .unresponsive : .down, .presumed(.outdated))
  }

  // MARK: - The leader

  private func lock(in term: LeaderTerm) -> MemberEnd.Lock? {
    let expiry = observations.timing.pace(of: member).expiry
    let lately = Window(from: observations.lastAt - expiry, to: nil)
    let own = occurrences.last(.agentHeartbeat, .leaderAcquired, .leaderRenewed, member: member, in: lately)
    let isListed = row.map { $0.state == .running && $0.statedRole != .replica && lately.contains($0.at) } == true
    if term.ended != nil && !isListed || observations.isLockFree || observations.isMissedByAll(term) { return .lost }
    let hasItsRole = term.isStandbyLeader || history?.finalState == .primary
    if isListed || own != nil && hasItsRole { return .renewed }
    let attempt = occurrences.last(
      .replicationConnectFailed,
      .replicationStreaming,
      .replicationWALMissing,
      .timelineDiverged
    )
    if attempt?.kind == .replicationConnectFailed { return .lost }
    guard !observations.isLogging(member), let reads = observations.lock.shown.last, reads.state == .held(by: member),
      let last = reads.latest, lately.contains(last.at)
    else { return nil }
    return last.at >= reads.from + observations.timing.ttl ? .renewed : .read
  }

  private func isDamaged(in term: LeaderTerm) -> Bool {
    let recent = Window(from: observations.lastAt - Horizon.recent, to: nil)
    let leading = Window(from: term.from, to: nil)
    return observations.harm(to: member) != nil || observations.has(.fullDisk, of: member, in: recent)
      || occurrences.contains(.faultDataLost, .faultDataCorrupt, member: member, in: leading)
      || observations.episode(.failingDisk, of: member, in: leading)?.told(by: .server) != nil
  }
}
