import Model

extension Conditions {
  /// The first round without a heartbeat, if such rounds last about as long as a failover and reach the end of the log.
  public func failingRounds(of member: String) -> Occurrence? {
    guard let agent = tracks.agents[member] else { return nil }
    let rounds = agent.signs.after(index: agent.heartbeats.last?.index ?? -1).filter {
      $0.kind == .agentTaskRunning || $0.kind == .agentException
    }
    guard let first = rounds.first, let last = rounds.last, tracks.goesOn(rounds) else { return nil }
    return last.at.seconds(since: first.at) >= tracks.timing.failover - tracks.timing.round ? first : nil
  }

  /// The kill of an agent that has logged nothing since, unless its service manager has only just started it again.
  public func lastingKill(of member: String) -> Occurrence? {
    guard let span = tracks.agents[member]?.track.spans.last, span.state == .detached, let end = span.latest,
      end.isAgentKilled
    else { return nil }
    let isStarting = log.lastAt <= end.at + tracks.timing.retryTimeout && tracks.isRestarted(after: end)
    return isStarting ? nil : end
  }

  /// Whether all other members have stopped, and no client has written since this one's last line.
  func hasNoWitnessLeft(_ member: String) -> Bool {
    let others = log.directory.members.filter { $0 != member }
    let since = Window(from: tracks.lastSeen(member) ?? log.firstAt, to: nil)
    return !others.isEmpty && tracks.clients.writesSucceeded.within(since).isEmpty
      && others.allSatisfy {
        MemberAtEnd($0, in: self).agent?.state == .stopped || silences.silence(of: $0)?.meaning == .witnessed
      }
  }
}
