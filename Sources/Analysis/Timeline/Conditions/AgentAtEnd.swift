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
    guard let span = tracks.agents[member]?.lastChange, span.state == .detached, let end = span.latest,
      end.isAgentKilled
    else { return nil }
    let isStarting = log.lastAt <= end.at + tracks.timing.retryTimeout && tracks.isRestarted(after: end)
    return isStarting ? nil : end
  }
}
