import Model

/// The lines of a member's node without those that only seem to be about its server.
struct ServerLines {
  private(set) var lines: [Occurrence] = []

  init(among all: [Occurrence], agent: AgentHistory) {
    var secondServer: Occurrence?
    var runsWithoutAgent = false
    for line in all {
      if line.leavesServerRunning || line.role == .agent { runsWithoutAgent = line.leavesServerRunning }
      // The end of the agent's unit does not affect a server that runs without the agent.
      if runsWithoutAgent, line.kind == .runtimeStateChanged, line.isOfAgentUnit, !line.killsServer { continue }
      // Patroni starts PostgreSQL itself and would report a stop, so lines about the `postgresql` unit add nothing.
      if line.role == .runtime, line.event.unit?.hasPrefix("postgresql") == true, agent.isRegular,
        let beat = agent.heartbeats.last(upTo: line.at), line.at < beat.at + agent.pace.expiry
      {
        continue
      }
      if line.isBoot, !agent.isInterrupted(by: line) { continue }
      if Self.isOfSecondServer(line, among: all) { secondServer = line }
      if let other = secondServer, line.at < other.at + Slack.step, line.event.processID == other.event.processID {
        continue
      }
      lines.append(line)
    }
  }

  /// Whether the line is from a second server that cannot start because the running one holds the directory or port.
  private static func isOfSecondServer(_ line: Occurrence, among all: [Occurrence]) -> Bool {
    guard [.serverStarting, .serverStartFailed].contains(line.kind) else { return false }
    let next = all.after(index: line.index - 1).prefix(12)
    let isRefused = next.prefix(3).contains {
      $0.kind == .serverStartFailed && ($0.reason == .lockFile || $0.shows(.portInUse))
    }
    let life = next.first {
      [.agentHeartbeat, .serverCheckpoint, .serverReady, .serverReadyReadOnly, .agentServerDown].contains($0.kind)
    }
    return isRefused && (life?.kind == .agentHeartbeat || life?.kind == .serverCheckpoint)
  }
}

extension AgentHistory {
  /// Whether the heartbeats pause at a boot; a booting host's wrong clock can put old boot lines among them.
  func isInterrupted(by boot: Occurrence) -> Bool {
    guard let last = lastSign(upTo: boot.at) else { return false }
    return heartbeats.after(index: boot.index).first.map { $0.at > last.at + pace.round + Slack.step } ?? true
  }
}

extension Occurrence {
  /// Whether an agent ends without stopping its server.
  var leavesServerRunning: Bool { isAgentKilled || kind == .agentStopping && self[.paused] != nil }

  /// Whether the line is about a unit or a container whose end takes the server with it.
  var isOfServersUnit: Bool {
    self[.name].map { $0 == member || ["patroni", "postgres"].contains(where: $0.contains) } ?? false
  }

  /// Whether a service manager kills a server that is left in the agent's unit.
  var killsServer: Bool { state == .killing && isOfAgentUnit && self[.process]?.contains("postgres") == true }
}
