package import Model

/// The time from the last line of a member's agent to the end of the log, if a round was due in it.
package struct Silence {
  package enum Meaning {
    /// The lines are missing: the member is known to have lived on, its lines were cut off, or it logs no rounds.
    case cut
    /// The leader or a client fell silent at the same time, and no program reports a loss: probably the end of a copy.
    case shared
    /// The member may be waiting for the DCS, as the others are, or for its lock to expire.
    case unexplained
    /// Its log is complete, and the cluster has gone on or stopped without another line from it.
    case outlasted
    /// Another source confirms the loss of the member.
    case witnessed
  }

  package let meaning: Meaning
  /// The agent's last line.
  package let last: Occurrence

  var showsLoss: Bool { meaning == .outlasted || meaning == .witnessed }
}

/// The one place that says what the end of a source's lines means.
extension Silences {
  /// Nil while the member's agent is heard, and if it never was.
  package func silence(of member: String) -> Silence? {
    guard let silence = witnessedSilence(of: member) else { return nil }
    guard silence.meaning == .unexplained, hasClusterOutlasted(member, after: silence.last) else { return silence }
    return Silence(meaning: .outlasted, last: silence.last)
  }

  /// The silence as far as the input's coverage and the reports of other programs explain it.
  private func witnessedSilence(of member: String) -> Silence? {
    guard let agent = tracks.agents[member], let last = agent.signs.last, isOverdue(member, agent, after: last) else {
      return nil
    }
    return Silence(meaning: meaning(ofSilenceOf: member, agent, after: last), last: last)
  }

  private func meaning(ofSilenceOf member: String, _ agent: AgentHistory, after last: Occurrence) -> Silence.Meaning {
    let witnesses = LossWitnesses(of: member, after: last, in: self)
    let routine = tracks.coverage.routine
    let mayLackReturn = routine.isSearchResult || routine.isSelection || tracks.coverage.isBlock(last.source)
    if mayLackReturn { return witnesses.isUnreachableAtEnd ? .witnessed : .cut }
    guard agent.logsRounds else { return witnesses.isReportedUnreachable ? .witnessed : .cut }
    if witnesses.showAgentAlive { return .cut }
    if witnesses.isReportedUnreachable { return .witnessed }
    let isShared = endsWithOthers(member, at: last.at)
    if isShared, tracks.leads(member, after: last.at + Slack.report) { return .shared }
    if witnesses.hasSymptomsOfLoss { return .witnessed }
    let hasFileEnded = tracks.coverage.silence(after: last) <= Slack.stamp
    if hasFileEnded, !witnesses.mayBeLostWithLockUnexpired { return .cut }
    return isShared ? .shared : .unexplained
  }

  /// Whether the others have gone on without a standby, or have all stopped like their leader.
  private func hasClusterOutlasted(_ member: String, after last: Occurrence) -> Bool {
    let leader: String? = tracks.leadership.terms.last?.member
    guard member != leader else { return haveAllStopped(besides: member) }
    // While the DCS does not answer, no agent ends its round.
    let pace: Timing.Pace = tracks.timing.pace(of: member)
    let leadersRound: Occurrence? = leader.flatMap { tracks.agents[$0]?.firstRound(after: last.at + pace.round) }
    return leadersRound != nil || log.lastAt > last.at + pace.expiry
  }

  /// Whether all other members have stopped, and no client has written since this one's last line.
  func haveAllStopped(besides member: String) -> Bool {
    let others: [String] = log.directory.members.filter { $0 != member }
    let since = Window(from: tracks.lastSeen(member) ?? log.firstAt, to: nil)
    guard !others.isEmpty, tracks.clients.writesSucceeded.within(since).isEmpty else { return false }
    return others.allSatisfy { other in
      tracks.agents[other]?.track.end.loggedState == .stopped || tracks.lastingStackStop(of: other) != nil
        || witnessedSilence(of: other)?.meaning == .witnessed
    }
  }

  /// Whether the member's agent has stopped logging, and not only as far as the lines were saved.
  package func hasFallenSilent(_ member: String) -> Bool { silence(of: member).map { $0.meaning != .cut } ?? false }

  /// Whether the server's track ends in a gap of several rounds, and another source confirms the member's loss.
  func isLost(_ member: String) -> Bool {
    guard let pace = tracks.agents[member]?.pace, pace.isObserved,
      case .gap(let gap) = tracks.servers[member]?.track.end
    else { return false }
    let heard: Instant = max(gap.window.from, tracks.lastSeen(member) ?? gap.window.from)
    return log.lastAt > heard + pace.absence && silence(of: member)?.meaning == .witnessed
  }

  /// Where the log of a member that was not lost is cut off; nil if the log is complete.
  package func earlyEnd(of member: String) -> Instant? {
    guard let silence = silence(of: member), [.cut, .shared].contains(silence.meaning),
      tracks.agents[member]?.lastChange?.state == .running,
      tracks.agents[member]?.logsRounds == true || tracks.coverage.isApart(silence.last.source)
    else { return nil }
    return tracks.coverage.earlyEnd(of: silence.last.source)
  }

  private func isOverdue(_ member: String, _ agent: AgentHistory, after last: Occurrence) -> Bool {
    let seconds = log.lastAt.seconds(since: last.at)
    guard last.component.name == ClusterManager.patroni.component else { return false }
    // Patroni logs `Lock owner: pg1; I am pg2` at the start of a round, and the result within `retry_timeout`.
    if seconds > (last.kind == .agentLockOwner ? tracks.timing.retryTimeout : agent.pace.expiry) { return true }
    // Lines without an event are signs of life, too, unless they may be those of a pooler in the same container.
    let heard = tracks.poolers.sharedSources.contains(last.source) ? nil : tracks.coverage.times(of: last.source).last
    if log.lastAt > (heard ?? last.at) + agent.pace.overdue || hasMissedEndOfStream(member) { return true }
    if hasMissedShutdown(member, after: last) { return true }
    return seconds > agent.pace.round + Slack.burst && isDroppedFromReads(member, after: last)
  }

  /// A running Patroni follows `database system is shut down` with `Postgresql is not running.` in its next round.
  private func hasMissedShutdown(_ member: String, after last: Occurrence) -> Bool {
    guard let shutdown = tracks.servers[member]?.changes.last?.began, shutdown.kind == .serverShutDown,
      shutdown.source == last.source, shutdown.at > last.at
    else { return false }
    return log.lastAt > shutdown.at + tracks.timing.pace(of: member).round + Slack.step
  }

  /// Whether a standby that had passed a proxy's checks has ceased to answer them.
  private func isDroppedFromReads(_ member: String, after last: Occurrence) -> Bool {
    guard last.statedRole == .replica,
      let check = tracks.proxies.transitions.after(last.at).last(where: { $0.member == member })
    else { return false }
    return !check.isUp && !check.isForWrites && !check.by.event.isAnsweredCheck
      && ![.maintenance, .drain].contains(check.by.reason)
  }

  /// Whether the primary lost a stream after the standby's last line; a running standby would have logged that at once.
  private func hasMissedEndOfStream(_ member: String) -> Bool {
    guard let leader = tracks.leadership.terms.last?.member, leader != member,
      tracks.servers[member]?.hasServerLog == true,
      let last = log.occurrences.last(of: member, where: \.isWrittenByMember),
      case let later = Window(from: last.at + Slack.tick, to: nil),
      let loss = log.occurrences.first(.replicationSenderStopped, member: leader, in: later)
    else { return false }
    return isAbout(loss, member) && tracks.coverage.end(of: last) > loss.at + Slack.step
  }

  /// Whether a client or the leader fell silent at the same time, which suggests that the logs were copied then.
  private func endsWithOthers(_ member: String, at end: Instant) -> Bool {
    let round = Window(from: end, to: end).widened(bySeconds: tracks.timing.pace(of: member).overdue)
    func hasStopped(_ line: Occurrence?) -> Bool {
      line.map { round.contains($0.at) && log.lastAt > $0.at + tracks.timing.ttl } ?? false
    }
    if hasStopped(log.occurrences.last(.clientWriteSucceeded, .clientWriteFailed)) { return true }
    guard let leader = tracks.leadership.terms.last?.member, leader != member else {
      return tracks.agents.contains { $0.key != member && hasStopped($0.value.signs.last) }
    }
    return witnessedSilence(of: leader).map { $0.meaning != .witnessed } ?? false
  }

  /// Whether a line names the member, or nobody.
  func isAbout(_ line: Occurrence, _ member: String) -> Bool {
    line[.member].map { log.directory.canonical($0) == member } ?? true
  }

  /// Whether the client's file, which was copied earlier than the others, ends in the outage.
  public func isCut(_ outage: ClientOutage) -> Bool {
    guard outage.firstGood == nil, let last = outage.failures.last, last.hasTime || !outage.isWithoutParser else {
      return false
    }
    return tracks.coverage.silence(after: last) < Slack.stamp && log.lastAt.seconds(since: last.at) > ClientTime.timeout
  }
}
