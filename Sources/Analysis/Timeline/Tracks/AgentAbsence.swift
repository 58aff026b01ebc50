import Model

/// An agent that was down while its server kept running: its port refused the proxy's health check.
public struct AgentAbsence {
  public let member: String
  /// The refused check, and the agent's first line after it.
  public let evidence: [Occurrence]

  /// Nil if the agent logged as usual, or if its server stopped as well.
  public init?(at down: Occurrence, observations: Observations) {
    guard down.kind == .proxyServerDown, down.shows(.checkUnconnected),
      down.shows(.checkRefused), let backend = down[.backend], let server = down[.server],
      let member = observations.directory.canonical("\(backend)/\(server)") ?? observations.directory.canonical(server),
      observations.serverState(of: member, at: down.at).isWritable, let agent = observations.agents[member],
      let last = agent.signs.last(upTo: down.at)
    else { return nil }
    // It may be back before the last of the checks that mark it DOWN.
    let start = agent.starts.within(Window(from: down.at - ProxyTime.checks, to: down.at + ProxyTime.checks)).first
    let next = start ?? agent.signs.first(after: down.at)
    let end = next?.at ?? observations.lastAt
    guard start != nil || end.seconds(since: last.at) > agent.pace.round + Slack.step,
      observations.serverState(of: member, at: end).isWritable
    else { return nil }
    self.member = member
    evidence = [down, next].compactMap { $0 }
  }
}
