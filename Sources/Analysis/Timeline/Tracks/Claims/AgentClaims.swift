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
