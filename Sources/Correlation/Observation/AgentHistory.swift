import Algorithms
import Model

/// When the agent of one member logged, and how often it usually does.
public struct AgentHistory: Sendable {
  public let heartbeats: [Occurrence]
  /// All lines of the agent itself, in time order.
  public let signs: [Occurrence]
  /// Its first lines after each start.
  let starts: [Occurrence]
  /// Whether it logs each time it looks after its server, so that a silence tells something; only Patroni does.
  let isRegular: Bool
  /// The usual time between two heartbeats in seconds (`loop_wait`); nil with fewer than three.
  public let rhythm: Double?

  public init(of member: String, in occurrences: Occurrences) {
    signs = occurrences.list(ofMember: member).filter { $0.role == .agent }
    heartbeats = signs.filter { $0.kind == .agentHeartbeat }
    starts = zip(signs, signs.dropFirst() + signs.suffix(1)).filter(Self.isStart).map(\.0)
    // Lines may have been folded away between two heartbeats.
    let pairs = heartbeats.adjacentPairs().filter { $1.folded == nil }
    let gaps = pairs.map { $1.at.seconds(since: $0.at) }.filter { $0 > 0.5 }
    isRegular = heartbeats.first?.component.name == ClusterManager.patroni.component
    rhythm = isRegular && gaps.count >= 2 ? gaps.median : nil
  }

  /// Patroni does not log its start: it selects a server of the DCS, and then finds its server stopped, or the lease of the
  /// leader lock made by an earlier process.
  private static func isStart(_ sign: Occurrence, before next: Occurrence) -> Bool {
    if sign.kind == .agentStarted { return true }
    let isNew = next.kind == .agentServerDown || next.kind == .dcsLeaseLost && next.reason == "foreign"
    return sign.kind == .dcsReconnected && isNew && next.at.seconds(since: sign.at) < 2
  }

  /// A pause counts as a silence after this time, in seconds.
  public var patience: Double { (rhythm ?? 10) * 1.5 + 1 }

  /// The silence around an instant; nil if the pause was not much longer than usual.
  func silence(reaching instant: Instant) -> Window? {
    guard let rhythm, let last = signs.last(upTo: instant) else { return nil }
    let next = signs.first(after: instant)
    // Heartbeats may have been folded into the next line.
    if next?.folded != nil { return nil }
    let end = next?.at ?? instant
    guard end.seconds(since: last.at) > rhythm * 2 + 2 else { return nil }
    return Window(from: last.at, to: next?.at)
  }
}
