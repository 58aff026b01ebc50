import Algorithms
public import Model

/// When the agent of one member logged, and how often it usually does.
public struct AgentHistory: Sendable {
  public let heartbeats: [Occurrence]
  /// All lines of the agent itself, in time order.
  public let signs: [Occurrence]
  /// Its first lines after each start.
  public let starts: [Occurrence]
  /// Whether it logs each time it looks after its server, so that a silence tells something; only Patroni does.
  let isRegular: Bool
  public let pace: Timing.Pace
  public let track: Track<AgentState>

  init(of member: String, in occurrences: Occurrences, timing: Timing, coverage: LogCoverage) {
    pace = timing.pace(of: member)
    signs = occurrences.list(ofMember: member).filter { $0.role == .agent }
    let (heard, silence) = (coverage.end(of: signs.last), pace.silence)
    track = Track(
      occurrences.list(ofMember: member),
      lifetime: { $0 == .running ? .bridges(silence) : .lasts(until: heard) },
      claim: Claim.of
    )
    heartbeats = signs.filter { $0.kind == .agentHeartbeat }
    starts = zip(signs, signs.dropFirst() + signs.suffix(1)).filter(Self.isStart).map(\.0)
    isRegular = heartbeats.first?.component.name == ClusterManager.patroni.component
  }

  /// Patroni does not log its start: it selects a server of the DCS, and then finds its server stopped, or the lease of the
  /// leader lock made by an earlier process.
  private static func isStart(_ sign: Occurrence, before next: Occurrence) -> Bool {
    if sign.kind == .agentStarted { return true }
    let isNew = next.kind == .agentServerDown || next.kind == .dcsLeaseLost && next.reason == .foreign
    return sign.kind == .dcsReconnected && isNew && next.at.seconds(since: sign.at) < Slack.step
  }

  /// The silence around an instant; nil if the pause was not much longer than usual.
  public func silence(reaching instant: Instant) -> Window? {
    guard pace.isObserved, let last = signs.last(upTo: instant) else { return nil }
    let next = signs.first(after: instant)
    // Heartbeats may have been folded into the next line.
    if next?.folded != nil { return nil }
    let end = next?.at ?? instant
    guard end.seconds(since: last.at) > pace.silence else { return nil }
    return Window(from: last.at, to: next?.at)
  }
}
