import Model

extension Observations {
  /// The first of an agent's rounds that have ended without a heartbeat for a minute, up to the end of the log.
  public func failingRounds(of member: String) -> Occurrence? {
    guard let agent = agents[member] else { return nil }
    let rounds = agent.signs.after(index: agent.heartbeats.last?.index ?? -1).filter {
      $0.kind == .agentTaskRunning || $0.kind == .agentException
    }
    guard let first = rounds.first, let last = rounds.last, goesOn(rounds) else { return nil }
    return last.at.seconds(since: first.at) >= timing.failover - timing.round ? first : nil
  }

  /// The kill of an agent that has logged nothing since, unless its service manager has only just started it again.
  public func lastingKill(of member: String) -> Occurrence? {
    guard let span = agents[member]?.track.spans.last, span.state == .detached, let end = span.latest,
      end.isAgentKilled
    else { return nil }
    let isStarting = lastAt <= end.at + timing.retryTimeout && isRestarted(after: end)
    return isStarting ? nil : end
  }

  /// Whether the service manager has started a killed agent again within a round.
  func isRestarted(after kill: Occurrence) -> Bool {
    let soon = Window(from: kill.at, to: kill.at + timing.round)
    return occurrences.of(.runtimeStateChanged, member: kill.member, in: soon).contains { line in
      line.isOfAgentUnit && [.starting, .started].contains(line.state)
    }
  }
}
