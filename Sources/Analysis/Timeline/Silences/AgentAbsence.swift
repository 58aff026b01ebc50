import Model

/// An agent that was down while its server kept running: its port refused the proxy's health check.
public struct AgentAbsence {
  public let member: String
  /// The refused check, and the agent's first line after it.
  public let evidence: [Occurrence]

  /// Nil if the agent logged as usual, or if its server stopped as well.
  public init?(at down: Occurrence, tracks: ClusterTracks) {
    let log = tracks.log
    guard down.kind == .proxyServerDown, down.shows(.checkUnconnected),
      down.shows(.checkRefused), let backend = down[.backend], let server = down[.server],
      let member = log.directory.canonical("\(backend)/\(server)") ?? log.directory.canonical(server),
      tracks.serverState(of: member, at: down.at).isWritable, let agent = tracks.agents[member],
      let last = agent.signs.last(upTo: down.at)
    else { return nil }
    // The agent may have restarted before the last of the failed checks that make HAProxy mark the server DOWN.
    let start = agent.starts.within(Window(from: down.at - ProxyTime.checks, to: down.at + ProxyTime.checks)).first
    let next = start ?? agent.signs.first(after: down.at)
    let end = next?.at ?? log.lastAt
    guard start != nil || end.seconds(since: last.at) > agent.pace.round + Slack.step,
      tracks.serverState(of: member, at: end).isWritable
    else { return nil }
    self.member = member
    evidence = [down, next].compactMap { $0 }
  }
}
