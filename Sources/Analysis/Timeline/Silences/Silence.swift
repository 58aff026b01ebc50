package import Model

/// The time from the last line of a member's agent to the end of the log, if a round was due in it.
package struct Silence {
  package enum Meaning {
    /// The lines are missing: the member is known to have lived on, its file has ended, or it logs no rounds.
    case cut
    /// The leader or a client fell silent at the same time, and no program reports a loss: probably the end of a copy.
    case shared
    /// Nothing tells whether the member has ended, or only its log.
    case unexplained
    /// Another source confirms the loss of the member.
    case witnessed
  }

  package let meaning: Meaning
  /// The agent's last line.
  package let last: Occurrence
}

/// The one place that says what the end of a source's lines means.
extension Silences {
  /// Nil while the member's agent is heard, and if it never was.
  package func silence(of member: String) -> Silence? {
    guard let agent = tracks.agents[member], let last = agent.signs.last, isOverdue(member, agent, after: last) else {
      return nil
    }
    let witnesses = LossWitnesses(of: member, after: last, in: self)
    let isShared = agent.logsRounds && endsWithOthers(member, at: last.at)
    let meaning: Silence.Meaning =
      if tracks.coverage.routine.isSearchResult {
        witnesses.isStillUnreachable ? .witnessed : .cut
      } else if !agent.logsRounds {
        witnesses.isReportedUnreachable ? .witnessed : .cut
      } else if witnesses.showAgentAlive {
        .cut
      } else if isShared, !witnesses.isReportedUnreachable, tracks.leads(member, after: last.at + Slack.report) {
        .shared
      } else if witnesses.isReportedUnreachable || witnesses.hasSymptomsOfLoss {
        .witnessed
      } else if tracks.coverage.silence(after: last) <= Slack.stamp, !witnesses.mayBeLostWithLockUnexpired {
        .cut
      } else {
        isShared ? .shared : .unexplained
      }
    return Silence(meaning: meaning, last: last)
  }

  /// Whether the member's agent has stopped logging, and not only as far as the lines were saved.
  package func hasFallenSilent(_ member: String) -> Bool { silence(of: member).map { $0.meaning != .cut } ?? false }

  /// Whether agent and server have long been silent, and another source confirms the loss.
  func isLost(_ member: String) -> Bool { isLongUnseen(member) && silence(of: member)?.meaning == .witnessed }

  /// Whether the last sign of a member with regular lines is too old to tell of the end of the log.
  func isLongUnseen(_ member: String) -> Bool {
    guard let pace = tracks.agents[member]?.pace, pace.isObserved, let seen = tracks.lastSeen(member) else {
      return false
    }
    let last = max(seen, log.occurrences.last(.clusterMemberListed, member: member)?.at ?? seen)
    // A renewal that is inferred from other members' lines is dated one `ttl` before those lines, so allow for that.
    let isLastSignRenewal = tracks.lastRenewal(by: member, upTo: log.lastAt) == last
    return log.lastAt.seconds(since: last) > pace.absence + (isLastSignRenewal ? tracks.timing.ttl : 0)
  }

  /// Where the log of a member that was not lost is cut off; nil if the log is complete.
  package func earlyEnd(of member: String) -> Instant? {
    guard let silence = silence(of: member), [.cut, .shared].contains(silence.meaning),
      tracks.agents[member]?.track.last == .running,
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
    guard let shutdown = tracks.servers[member]?.spans.last?.began, shutdown.kind == .serverShutDown,
      shutdown.source == last.source, shutdown.at > last.at
    else { return false }
    return log.lastAt > shutdown.at + tracks.timing.pace(of: member).round + Slack.step
  }

  /// Whether a standby that had passed a proxy's checks has ceased to answer them.
  private func isDroppedFromReads(_ member: String, after last: Occurrence) -> Bool {
    guard last.statedRole == .replica,
      let check = tracks.proxies.transitions.after(last.at).last(where: { $0.member == member })
    else { return false }
    return !check.isUp && tracks.proxies.readBackends.contains(check.backend) && !check.by.event.isAnsweredCheck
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
    return silence(of: leader).map { $0.meaning != .witnessed } ?? false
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
