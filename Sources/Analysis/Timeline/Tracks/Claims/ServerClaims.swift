import Model

/// The state of a member's PostgreSQL.
public enum ServerState: CaseIterable, Hashable, Sendable {
  case unknown
  case down
  case starting
  /// Accepts only reads.
  case recovery
  /// Received a promote request but is still in recovery.
  case promoting
  /// Accepts reads and writes.
  case primary
  /// Received a shutdown request; sessions are being ended.
  case stopping
  /// Ended all sessions after the crash of one process and is recovering.
  case resetting

  /// Whether clients can write.
  public var isWritable: Bool { self == .primary }
}

extension Claim<ServerState> {
  /// A stopping process may log after its reported end, and Patroni reports what it saw when its round began.
  private static let reportLag = Slack.report
  /// Lines in different files, or with whole seconds, may swap their places within this time.
  private static let orderLag = Slack.stamp

  private static let starting = found(.starting, lag: orderLag)
  private static let serving: [ServerState?] = [.primary, .recovery, .unknown, nil]
  private static let alive: [ServerState] = [.primary, .recovery, .promoting, .starting, .stopping, .resetting]

  private static func all(but states: ServerState...) -> [ServerState?] {
    [nil] + ServerState.allCases.filter { !states.contains($0) }
  }

  /// The server's own log is the better witness; without it, what the agent does stands in.
  static func of(_ line: Occurrence, hasServerLog: Bool) -> Self? {
    (hasServerLog ? nil : byAgentAlone(line)) ?? byServer(line) ?? byAgent(line) ?? byRuntime(line)
      ?? (hasServerLog && line.event.isRecord ? byActivity(of: line.role) : nil)
  }

  /// A server's line confirms that it runs; an agent's line prolongs that, as a change would have been logged too.
  private static func byActivity(of role: ComponentRole) -> Self? {
    role == .server || role == .agent ? Claim(bearsOut: alive, onlyProlongs: role == .agent) : nil
  }

  private static func byServer(_ line: Occurrence) -> Self? {
    guard !line.isSaidByUpstream else { return nil }
    return switch line.kind {
    case .serverReady: becomes(.primary)
    case .serverReadyReadOnly: becomes(.recovery)
    case .serverStarting, .serverWasShutDown, .serverWasInterrupted, .serverCrashRecovery: starting
    case .serverShutdownRequested: becomes(.stopping, from: all(but: .down))
    // The lock file stops a second server, while the first one goes on.
    case .serverStartFailed where line.reason == .lockFile: becomes(.down, from: all(but: .primary, .recovery))
    case .serverShutDown, .serverStartFailed: becomes(.down)
    case .serverResettingSessions, .serverBackendCrashed, .serverReinitializing: becomes(.resetting, from: serving)
    case .serverEndedSession where line.reason == .postmasterExit: becomes(.down, from: serving)
    case .promotionRequested: becomes(.promoting, from: all(but: .primary))
    case .recoveryCompleted: Claim(bearsOut: alive, announces: .primary)
    // Only a running standby replicates, even if the lines of its start are missing.
    case .replicationStreaming: found(.recovery, over: [.down])
    case .timelineDiverged where line.event.cannotFollow: found(.recovery, over: [.primary])
    case .replicationBroken, .replicationConnectFailed:
      line.role == .server ? found(.recovery, over: [.down], lag: reportLag) : nil
    default: nil
    }
  }

  private static func byAgent(_ line: Occurrence) -> Self? {
    switch line.kind {
    case .agentHeartbeat: byHeartbeat(line)
    case .agentServerDown: found(.down, over: all(but: .starting, .resetting))
    case .serverLaunched: found(.starting, over: all(but: .primary, .recovery))
    // Patroni starts or rewinds only a server that is not running.
    case .serverStartRequested, .rewindStarted:
      found(.down, over: line.reason == .crash ? [.primary, .unknown, nil] : [.primary])
    case .serverProbed where [.rejecting, .noResponse].contains(line.state):
      found(.starting, or: [.stopping], lag: orderLag)
    // pg_isready shows that a start has ended, but not the server's role.
    case .serverProbed where line.state == .accepting: found(.unknown, over: [.starting])
    case .agentTaskRunning where [.start, .restart].contains(line.action): found(.starting, over: [.down])
    // Patroni has just asked its server, so this outranks an older line of that server.
    case .dcsFailsafe: found(.primary, over: [.recovery, .unknown, nil])
    case .leaderKept: found(.primary, over: [.unknown, nil])
    default: nil
    }
  }

  private static func byHeartbeat(_ line: Occurrence) -> Self? {
    switch line.statedRole {
    // Patroni calls a member the leader however long its promotion takes.
    case .leader: found(.primary, over: all(but: .recovery), or: [.promoting], lag: orderLag)
    case .replica: found(.recovery, over: [.primary, .down, .unknown, nil], lag: reportLag)
    case .standbyLeader: found(.recovery, over: [.unknown, nil])
    // In a paused cluster, the agent reports that its server runs, but not its role.
    case .leaderless: found(.unknown, over: [.down, .starting], or: [.recovery])
    default: nil
    }
  }

  private static func byAgentAlone(_ line: Occurrence) -> Self? {
    switch line.kind {
    case .agentHeartbeat where line.statedRole == .leader: found(.primary)
    case .agentHeartbeat where [.replica, .standbyLeader].contains(line.statedRole): found(.recovery)
    case .dcsFailsafe, .leaderKept: found(.primary, over: [.recovery, .unknown, nil])
    case .agentTaskRunning where [.start, .restart].contains(line.action): starting
    case .leaderRenewed where line.shows(.taskStarts) || line.shows(.taskRestarts):
      found(.starting, over: [.primary], lag: orderLag)
    case .leaderRenewed where line.action == .promotion: Claim(state: .promoting, announces: .primary)
    case .leaderRenewed where line.shows(.taskDemotes): found(.stopping, over: [.primary])
    case .leaderAcquired where line.statedRole == .standbyLeader: found(.recovery)
    case .leaderAcquired where line.reason == .alreadyPrimary: found(.primary)
    // The lock alone proves no primary.
    case .leaderAcquired: Claim(state: .promoting, isChange: true, announces: .primary)
    // Without the DCS, Patroni shuts its server down at once, and may never log the end of that.
    case .leaderDemoting where line.mode == .offline: becomes(.stopping, from: [.primary, .unknown, nil])
    case .promotionFailed, .leaderDemoted: found(.recovery, over: all(but: .down))
    case .leaderReleased: found(.down, over: [.primary])
    default: nil
    }
  }

  private static func byRuntime(_ line: Occurrence) -> Self? {
    switch line.kind {
    case .runtimeExited where !line.isAgentKilled: becomes(.down)
    case .runtimeStateChanged where [.stopped, .killed, .removed, .oom].contains(line.state):
      line.isOfServersUnit ? becomes(.down) : nil
    case .runtimeStateChanged where line.killsServer || line.isBoot: becomes(.down)
    default: nil
    }
  }
}
