import Model

/// The lines of a member's node without those that only seem to be about its server.
struct ServerLines {
  private(set) var lines: [Occurrence] = []

  init(among all: [Occurrence], agent: AgentHistory) {
    var intruder: Occurrence?
    var isLeftAlone = false
    for line in all {
      if line.leavesServerRunning || line.role == .agent { isLeftAlone = line.leavesServerRunning }
      // The end of the agent's unit does not affect a server that runs without the agent.
      if isLeftAlone, line.kind == .runtimeStateChanged, line.isOfAgentUnit, !line.killsServer { continue }
      // Patroni starts its server itself, and reports it if the distribution's unit has stopped it.
      if line.role == .runtime, line.event.unit?.hasPrefix("postgresql") == true, agent.isRegular,
        let beat = agent.heartbeats.last(upTo: line.at), line.at < beat.at + agent.pace.expiry
      {
        continue
      }
      if line.isBoot, !agent.isInterrupted(by: line) { continue }
      if Self.isOfSecondServer(line, among: all) { intruder = line }
      if let intruder, line.at < intruder.at + Slack.step, line.event.processID == intruder.event.processID { continue }
      lines.append(line)
    }
  }

  /// Whether the line is of a server that cannot start because this one, which goes on, has the directory or the port.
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
  /// A host's clock may be wrong while it boots, which puts those lines among the rounds of an agent at work.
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
