import Model

/// The state of the program beside a server, such as Patroni.
public enum AgentState: String, Sendable {
  case running
  case stopped
  /// It ended, and left its server running.
  case detached
}

extension Claim<AgentState> {
  static func of(_ line: Occurrence) -> Self? {
    if line.leavesServerRunning { return becomes(.detached) }
    return switch line.kind {
    case .agentStopping, .agentStartFailed, .runtimeExited: becomes(.stopped)
    case .runtimeStateChanged where line.state == .stopped: becomes(.stopped, from: [.running, nil])
    case .runtimeStateChanged where line.isBoot: becomes(.stopped, from: [.running, .detached])
    default: line.role == .agent ? found(.running) : nil
    }
  }
}

extension Observations {
  /// Whether a member's agent is known to run at the end of the log.
  public func isAgentAlive(_ member: String) -> Bool {
    guard let agent = agents[member] else { return false }
    // Patroni still has the server listed as stopped for a while after it has ended itself.
    let listed = occurrences.last(.clusterMemberListed, member: member).flatMap { $0.state == .stopped ? nil : $0 }
    guard let last = [agent.track.spans.last?.latest, listed].compactMap(\.self).max(by: { $0.index < $1.index }) else {
      return false
    }
    return (last == listed || agent.track.last == .running) && lastAt.seconds(since: last.at) <= agent.pace.expiry
  }
}
