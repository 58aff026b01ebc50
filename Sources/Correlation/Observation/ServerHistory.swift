public import Model

/// The state of a member's PostgreSQL.
public enum ServerState: Hashable, Sendable {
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

public struct ServerSpan: Hashable, Sendable {
  public var state: ServerState
  public var from: Instant
  public var to: Instant?
  /// The line that began it; nil for the state at the beginning of the log.
  public var began: Occurrence?

  public var window: Window { Window(from: from, to: to) }
}

extension ServerSpan: Timed {
  var at: Instant { from }
}

/// The states of one member's PostgreSQL over time, from its own lines, its agent's and the container runtime's.
public struct ServerHistory: Sendable {
  public private(set) var spans: [ServerSpan] = []
  /// Whether PostgreSQL's own lines are in the log; else the agent's lines are used.
  public let hasServerLog: Bool
  /// Whether the server is running without its agent, so that the end of the agent's unit does not affect it.
  private var isLeftAlone = false
  /// Whether the server that is being promoted has ended its recovery.
  private var hasRecovered = false

  init(of member: String, in occurrences: Occurrences, from start: Instant) {
    let relevant = occurrences.list(ofMember: member)
    // Output of a tool in the agent's log has no time of its own and is no server log.
    // Nor does a log with nothing but such errors show when the server starts or is promoted.
    let others: Set<EventKind> = [
      .serverProbed, .serverEndedSession, .timelineDiverged, .replicationWALMissing, .recoveryRestored,
    ]
    hasServerLog = relevant.contains { $0.role == .server && $0.event.isRecord && !others.contains($0.kind) }
    var intruder: Occurrence?
    var beat = Instant.undated
    for occurrence in relevant {
      noteAgent(occurrence)
      if occurrence.kind == .agentHeartbeat, occurrence.component.name == "patroni" { beat = occurrence.at }
      // Patroni starts its server itself, and reports it if the distribution's unit has stopped it.
      if occurrence.event.unit?.hasPrefix("postgresql") == true, occurrence.at < beat + 30 { continue }
      if isSecondServer(occurrence, among: relevant) { intruder = occurrence }
      if let intruder, occurrence.at < intruder.at + 2, occurrence.event.processID == intruder.event.processID {
        continue
      }
      guard let state = nextState(on: occurrence, among: relevant) else { continue }
      if spans.isEmpty, let found = Self.stateFound(by: occurrence, among: relevant), found != state {
        spans.append(ServerSpan(state: found, from: start))
      }
      enter(state, by: occurrence, logStart: start)
    }
    writableSpans = spans.filter(\.state.isWritable)
  }

  public func state(at instant: Instant) -> ServerState {
    spans.last(upTo: instant)?.state ?? .unknown
  }

  public var finalState: ServerState { spans.last?.state ?? .unknown }

  /// The spans in which clients could write.
  private(set) var writableSpans: [ServerSpan] = []

  private var current: ServerState { finalState }

  /// Whether the line is of a server that cannot start because this one, which goes on, has the directory or the port.
  private func isSecondServer(_ line: Occurrence, among all: [Occurrence]) -> Bool {
    guard [.serverStarting, .serverStartFailed].contains(line.kind), [.primary, .recovery].contains(current) else {
      return false
    }
    let next = all.after(index: line.index - 1).prefix(12)
    let isRefused = next.prefix(3).contains {
      $0.kind == .serverStartFailed && ($0.reason == "lock_file" || $0.shows(.portInUse))
    }
    let life = next.first {
      [.agentHeartbeat, .serverCheckpoint, .serverReady, .serverReadyReadOnly, .agentServerDown].contains($0.kind)
    }
    return isRefused && (life?.kind == .agentHeartbeat || life?.kind == .serverCheckpoint)
  }

  /// The state before the member's first line, as far as that line proves it.
  private static func stateFound(by line: Occurrence, among all: [Occurrence]) -> ServerState? {
    guard let before = line.factsBefore else { return nil }
    let isLeading = before.leads == true && before.writes == nil
    if before.writes == true || isLeading && line.kind != .leaderAcquired { return .primary }
    // A server that crashes and recovers in place has the same role as before.
    let crashes: Set<EventKind> = [
      .serverBackendCrashed, .serverResettingSessions, .serverReinitializing, .serverWasInterrupted,
      .serverCrashRecovery,
      .serverEndedSession,
    ]
    if line.kind == .serverShutdownRequested {
      // A server that accepts writes after its next start, without a promotion, was a primary.
      let roles: [EventKind] = [
        .serverReady, .serverReadyReadOnly, .recoveryStandbyEntered, .replicationReceiverStopped,
      ]
      let next = all.after(index: line.index).first { roles.contains($0.kind) || $0[.role] == "replica" }
      if next?.kind == .serverReady { return .primary }
    }
    if line.kind == .serverStartRequested { return line.reason == "crash" && line[.role] == "leader" ? .primary : nil }
    let isUnclean =
      line.kind == .serverStarting
      && all.after(index: line.index).prefix(6).contains { $0.kind == .serverCrashRecovery }
    guard crashes.contains(line.kind) || isUnclean else {
      return before.runs == true && before.writes == false ? .recovery : nil
    }
    if line[.role] == "replica" { return .recovery }
    let relevant: Set<EventKind> = [
      .serverReady, .serverReadyReadOnly, .recoveryStandbyEntered, .promotionRequested, .timelineSelected,
      .replicationStreaming, .serverStartRequested,
    ]
    let next = all.after(index: line.index).first { relevant.contains($0.kind) }
    switch next?.kind {
    case .serverReady: return .primary
    case .serverStartRequested: return next?[.role] == "leader" ? .primary : nil
    case .serverReadyReadOnly, .recoveryStandbyEntered, .replicationStreaming:
      // A former primary may come back as a standby.
      return before.runs == true ? .recovery : nil
    default: return nil
    }
  }

  private mutating func enter(_ state: ServerState, by occurrence: Occurrence, logStart: Instant) {
    guard state != current else { return }
    // A heartbeat shows a state that had begun before the log; other lines show a change.
    let isFound = spans.isEmpty && occurrence.kind == .agentHeartbeat
    if !spans.isEmpty { spans[spans.count - 1].to = occurrence.at }
    spans.append(ServerSpan(state: state, from: isFound ? logStart : occurrence.at, began: isFound ? nil : occurrence))
  }

  private mutating func noteAgent(_ occurrence: Occurrence) {
    if occurrence.isAgentKilled || (occurrence.kind == .agentStopping && occurrence[.paused] != nil) {
      isLeftAlone = true
    } else if occurrence.role == .agent {
      isLeftAlone = false
    }
  }

  private mutating func nextState(on occurrence: Occurrence, among all: [Occurrence]) -> ServerState? {
    switch occurrence.kind {
    case .serverReady: return .primary
    case .serverReadyReadOnly: return .recovery
    // Only a running standby replicates, even if the lines of its start are missing.
    case .replicationStreaming: return current == .down && !occurrence.isSaidByUpstream ? .recovery : nil
    case .replicationBroken, .replicationConnectFailed:
      // The last words of a server that stops may be logged after its end.
      let isLater = spans.last.map { occurrence.at.seconds(since: $0.from) > 5 } ?? false
      return current == .down && isLater && occurrence.role == .server && !occurrence.isSaidByUpstream ? .recovery : nil
    case .serverLaunched: return current == .primary || current == .recovery ? nil : .starting
    case .serverStarting, .serverWasShutDown, .serverWasInterrupted, .serverCrashRecovery:
      return stateFromStart(occurrence)
    case .serverStartRequested, .rewindStarted:
      // Patroni starts or rewinds only a server that is not running.
      return current == .primary || current == .unknown && occurrence.reason == "crash" ? .down : nil
    case .serverShutdownRequested: return current == .down ? nil : .stopping
    case .serverShutDown, .serverStartFailed: return .down
    case .serverResettingSessions, .serverBackendCrashed, .serverReinitializing:
      return [.primary, .recovery, .unknown].contains(current) ? .resetting : nil
    case .runtimeExited: return occurrence.isAgentKilled ? nil : .down
    case .serverEndedSession:
      let isOrphan = occurrence.reason == "postmaster_exit"
      return isOrphan && [.primary, .recovery, .unknown].contains(current) ? .down : nil
    case .runtimeStateChanged: return stateFromRuntime(occurrence)
    case .promotionRequested:
      hasRecovered = false
      return current == .primary ? nil : .promoting
    case .agentServerDown: return current == .starting || current == .resetting ? nil : .down
    case .agentHeartbeat: return stateFromHeartbeat(occurrence)
    case .dcsFailsafe, .leaderKept: return current == .unknown || current == .recovery && !hasServerLog ? .primary : nil
    case .serverProbed:
      return ["rejecting", "no_response"].contains(occurrence[.state] ?? "") ? stateFromStart(occurrence) : nil
    case .agentTaskRunning:
      return (!hasServerLog || current == .down) && ["start", "restart"].contains(occurrence[.action] ?? "")
        ? stateFromStart(occurrence) : nil
    case .leaderRenewed:
      guard current == .primary, !hasServerLog else { return nil }
      if occurrence.shows(.taskStarts) || occurrence.shows(.taskRestarts) { return stateFromStart(occurrence) }
      return occurrence.shows(.taskDemotes) ? .stopping : nil
    case .recoveryCompleted:
      hasRecovered = current == .promoting
      return nil
    case .leaderAcquired:
      guard !hasServerLog else { return nil }
      if occurrence[.role] == "standby_leader" { return .recovery }
      return Self.isAtWork(after: occurrence, among: all) ? .primary : .promoting
    // Without the DCS, Patroni shuts its server down at once, and may never log the end of that.
    case .leaderDemoting:
      let isOffline = occurrence[.mode] == "offline"
      return isOffline && !hasServerLog && [.primary, .unknown].contains(current) ? .stopping : nil
    case .promotionFailed, .leaderDemoted: return hasServerLog || current == .down ? nil : .recovery
    // Patroni gives the lock back when its server has stopped, but in a paused cluster leaves that running.
    case .leaderReleased: return hasServerLog || isLeftAlone || current != .primary ? nil : .down
    default: return nil
    }
  }

  /// Whether the member's agent finds it a working leader after it took the lock: the lock alone proves no primary.
  private static func isAtWork(after lock: Occurrence, among all: [Occurrence]) -> Bool {
    if lock.reason == "already_primary" { return true }
    let next = all.after(index: lock.index).first {
      [.agentHeartbeat, .leaderDemoting, .leaderDemoted].contains($0.kind)
        || $0.kind == .leaderAcquired && $0.reason == "held" && $0.at > lock.at + 1
    }
    return next?.kind == .agentHeartbeat && next?[.role] == "leader"
  }

  /// Units whose end takes the server down with them.
  private static let ownUnits = ["patroni", "postgres"]

  private func stateFromRuntime(_ occurrence: Occurrence) -> ServerState? {
    let state = occurrence[.state] ?? ""
    if occurrence.isOfAgentUnit, isLeftAlone {
      return state == "killing" && occurrence[.process]?.contains("postgres") == true ? .down : nil
    }
    let isOwn =
      occurrence[.name].map { name in Self.ownUnits.contains { name.contains($0) } || name == occurrence.member }
      ?? false
    return isOwn && ["stopped", "killed", "removed", "oom"].contains(state) ? .down : nil
  }

  /// The server's own start lines always apply; the agent's may be late or repeated.
  private func stateFromStart(_ occurrence: Occurrence) -> ServerState? {
    let age = spans.last.map { occurrence.at.seconds(since: $0.from) } ?? .infinity
    return (current == .primary || current == .recovery) && age < 1 ? nil : .starting
  }

  /// A heartbeat counts only without better lines, as the lock is held some seconds before recovery ends.
  private func stateFromHeartbeat(_ occurrence: Occurrence) -> ServerState? {
    // In a paused cluster, the agent reports that its server runs, but not its role.
    if occurrence[.role] == "none" { return current == .down || current == .starting ? .unknown : nil }
    if current == .unknown || !hasServerLog {
      switch occurrence[.role] {
      // A server that says itself that it only reads has to be promoted first.
      case "leader": return spans.last?.began?.kind == .serverReadyReadOnly ? nil : .primary
      case "replica", "standby_leader": return .recovery
      default: return nil
      }
    }
    // Patroni follows another leader only with a running server in recovery, even if the lines of its start are missing.
    if occurrence[.role] == "replica", let last = spans.last, last.state == .primary || last.state == .down {
      return occurrence.at.seconds(since: last.from) > 5 ? .recovery : nil
    }
    guard occurrence[.role] == "leader", let last = spans.last, last.state != .primary, last.state != .recovery else {
      return nil
    }
    // Its agent calls it the leader however long the promotion takes.
    if last.state == .promoting { return hasRecovered ? .primary : nil }
    // The server's own lines about its start may be missing.
    let isFound = last.state == .starting && spans.count == 1
    return isFound || occurrence.at.seconds(since: last.from) > 1 ? .primary : nil
  }
}

extension Observations {
  /// Whether a line about a stopped server only shows that its data was copied, rewound or restored since it last ran.
  public func isOfNewData(_ line: Occurrence) -> Bool {
    guard [.serverWasInterrupted, .serverCrashRecovery, .agentServerDown].contains(line.kind), let member = line.member
    else { return false }
    if line.kind == .serverWasInterrupted, line[.role] != "replica" {
      // A base backup looks like a crashed server, and only the next line tells them apart.
      let soon = Window(from: line.at, to: line.at + 600)
      let next = occurrences.of(.recoveryStarted, .serverStartFailed, .serverStarting, member: member, in: soon)
      if next.first(where: { $0.index > line.index })?.reason == "backup" { return true }
    }
    let kinds: [EventKind] = [.rewindSucceeded, .cloneSucceeded, .serverReady, .serverReadyReadOnly, .agentHeartbeat]
    let last = occurrences.last(kinds, member: member, in: .upTo(line.at))
    return last?.kind == .rewindSucceeded || last?.kind == .cloneSucceeded
  }
}
