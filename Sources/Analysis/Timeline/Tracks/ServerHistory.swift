import Algorithms
public import Model

public typealias ServerChange = StateChange<ServerState>

/// The track of one member's PostgreSQL.
public struct ServerHistory: Sendable {
  let track: Track<ServerState>
  /// Whether PostgreSQL's own lines are in the log; else the agent's lines are used.
  public let hasServerLog: Bool
  /// In time order.
  public let changes: [ServerChange]
  /// The changes after which clients could write.
  public let openings: [ServerChange]

  init(of member: String, in occurrences: Occurrences, agent: AgentHistory, coverage: LogCoverage, from start: Instant)
  {
    let all = occurrences.list(ofMember: member)
    // Output of a tool in the agent's log has no time of its own, and does not count as a server log.
    // Neither does a log with only these kinds, because it does not show when the server starts or is promoted.
    var inconclusive: Set<EventKind> = [
      .serverProbed, .serverEndedSession, .timelineDiverged, .replicationWALMissing, .recoveryRestored,
      .faultAuthentication, .replicationAhead, .timelineEnded,
    ]
    // A start that fails before the logging collector runs is printed in the agent's log.
    if occurrences.contains(.serverLaunched, member: member) { inconclusive.insert(.serverStartFailed) }
    let hasServerLog = all.contains { $0.role == .server && $0.event.isRecord && !inconclusive.contains($0.kind) }
    let hasWholeLog = hasServerLog && !coverage.routine.isSearchResult
    let logsOwnState = hasWholeLog || occurrences.contains(.serverReadyReadOnly, member: member)
    // A server's own file may begin late, as after a rotation or a rewind; until then its agent stands in.
    let firstRecord = all.first { $0.role == .server && $0.event.isRecord && $0.hasOwnTime }
    let heardFrom = firstRecord.flatMap { $0.source != agent.signs.first?.source ? $0.at - PatroniDefaults.ttl : nil }
    // A part of the server's log may be in another member's folder.
    let files = Set(([firstRecord] + all.filter { $0.kind == .serverStarting }).compactMap { $0?.source })
    let replaced = heardFrom == nil ? [] : Self.replacedParts(of: files, among: all)
    func isInServerLog(_ line: Occurrence) -> Bool {
      let part = replaced[..<replaced.partitioningIndex { $0.lowerBound > line.index }].last
      return line.at >= heardFrom ?? line.at && part?.contains(line.index) != true
    }
    // A stream alone may be a line of another member, which somebody pasted here.
    func hasSteppedDown(before stream: Occurrence) -> Bool {
      let around = Window(from: stream.at, to: stream.at).widened(bySeconds: Horizon.series)
      return stream.hasOwnTime && !stream.isSaidByUpstream
        && occurrences.contains(.leaderDemoting, .leaderDemoted, .serverRefusedWrite, member: member, in: around)
    }
    // An agent's first lines come before it has looked at its server, which may have been killed with it.
    let foundStopped = occurrences.of(.agentServerDown, member: member)
    func isOfStartingAgent(_ line: Occurrence) -> Bool {
      guard let found = foundStopped.after(index: line.index).first else { return false }
      return found.at < line.at + Slack.report && Claim<ServerState>.of(line, hasServerLog: false) == nil
    }
    func claim(_ line: Occurrence) -> Claim<ServerState>? {
      if line.isStreaming, hasSteppedDown(before: line) { return .found(.recovery, over: [.down, .primary]) }
      if line.role == .agent, isOfStartingAgent(line) { return nil }
      // A search for trouble omits the line that ends a promotion, so `selected new timeline ID: 2` stands in.
      if coverage.routine.isSearchResult, line.kind == .timelineSelected { return .becomes(.primary) }
      return .of(line, hasServerLog: logsOwnState && isInServerLog(line))
    }
    let lines = ServerLines(among: all, agent: agent).lines
    let before = lines.first { claim($0)?.replaces(nil) == true }.flatMap { first in
      // A heartbeat shows a state that had begun before the log; other lines show a change.
      Self.stateFound(by: first, among: all).flatMap {
        $0 != claim(first)?.state || first.kind == .agentHeartbeat ? (first, $0) : nil
      }
    }
    let lastLine = all.last(where: \.isWrittenByMember)
    let heardUntil = coverage.end(of: lastLine)
    // PostgreSQL alone may log nothing for days, but does not start again without a line.
    let pause = agent.isRegular || !hasServerLog ? agent.pace.silence : .infinity
    track = Track(
      Array(lines.after(index: (before?.0.index ?? 0) - 1)),
      after: before.map { StateSpan(state: $0.1, from: start, to: start, basis: .presumed(.others)) },
      in: coverage.reach(
        of: lastLine?.source,
        isRegular: agent.isRegular && agent.signs.first?.source == lastLine?.source
      ),
      lifetime: { $0 == .down ? .lasts(until: heardUntil) : .bridges(pause) },
      claim: claim
    )
    self.hasServerLog = hasServerLog
    changes = track.changes
    openings = changes.filter(\.state.isWritable)
  }

  /// The last change, unless a later one may be in lines that are missing.
  public var currentChange: ServerChange? { track.end.loggedState == nil ? nil : changes.last }

  public var finalState: ServerState { track.end.loggedState ?? .unknown }

  /// Unknown where the server's lines are missing.
  public func state(at instant: Instant) -> ServerState { track.period(at: instant).loggedState ?? .unknown }

  /// Whether the server accepted writes at both ends of a time, and has logged no change in between.
  public func staysWritable(from start: Instant, to end: Instant) -> Bool {
    [start, end].allSatisfy { state(at: $0).isWritable } && changes.after(start).upTo(end).isEmpty
  }

  /// The next change, or else the last line before the server's log breaks off; nil if the state holds to the end.
  func limit(of change: ServerChange) -> Instant? {
    change.nextAt ?? (currentChange == nil ? change.latest?.at ?? change.from : nil)
  }

  /// The positions from the last line of a server's own files to each rewind, which may have deleted the lines in between.
  private static func replacedParts(of files: Set<SourceID>, among all: [Occurrence]) -> [Range<Int>] {
    var parts: [Range<Int>] = []
    var last: Int?
    for line in all {
      if files.contains(line.source) { last = line.index }
      if line.kind == .rewindSucceeded, let from = last.take(), from < line.index {
        parts.append(from + 1..<line.index)
      }
    }
    return parts
  }

  /// The state before the member's first line, as far as that line proves it.
  private static func stateFound(by line: Occurrence, among all: [Occurrence]) -> ServerState? {
    guard let before = line.factsBefore else { return nil }
    let hadLock = before.leads == true && before.writes == nil && line.kind != .leaderAcquired
    if before.writes == true || hadLock { return .primary }
    // A server that crashes and recovers in place has the same role as before.
    let crashes: Set<EventKind> = [
      .serverBackendCrashed, .serverResettingSessions, .serverReinitializing, .serverWasInterrupted,
      .serverCrashRecovery, .serverEndedSession,
    ]
    if line.kind == .serverShutdownRequested {
      // A server that accepts writes after its next start, without a promotion, was a primary, as was one that is demoted.
      let roles: [EventKind] = [
        .serverReady, .serverReadyReadOnly, .recoveryStandbyEntered, .replicationReceiverStopped,
      ]
      let next = all.after(index: line.index).first { roles.contains($0.kind) || $0.statedRole == .replica }
      let order = all.before(index: line.index).within(Window(from: line.at - Slack.report, to: nil))
      if next?.kind == .serverReady || order.contains(where: { $0.kind == .leaderDemoting }) { return .primary }
    }
    if line.kind == .serverStartRequested {
      return line.reason == .crash && line.statedRole == .leader ? .primary : nil
    }
    let isUnclean =
      line.kind == .serverStarting
      && all.after(index: line.index).prefix(6).contains { $0.kind == .serverCrashRecovery }
    guard crashes.contains(line.kind) || isUnclean else {
      return before.runs == true && before.writes == false ? .recovery : nil
    }
    if line.statedRole == .replica { return .recovery }
    let relevant: Set<EventKind> = [
      .serverReady, .serverReadyReadOnly, .recoveryStandbyEntered, .promotionRequested, .timelineSelected,
      .replicationStreaming, .serverStartRequested,
    ]
    let next = all.after(index: line.index).first { relevant.contains($0.kind) }
    switch next?.kind {
    case .serverReady: return .primary
    case .serverStartRequested: return next?.statedRole == .leader ? .primary : nil
    case .serverReadyReadOnly, .recoveryStandbyEntered, .replicationStreaming:
      // A former primary may come back as a standby.
      return before.runs == true ? .recovery : nil
    default: return nil
    }
  }
}

extension ClusterTracks {
  /// Whether a line about a stopped server only shows that its data was copied, rewound or restored since it last ran.
  public func isOfNewData(_ line: Occurrence) -> Bool {
    guard [.serverWasInterrupted, .serverCrashRecovery, .agentServerDown].contains(line.kind), let member = line.member
    else { return false }
    if line.kind == .serverWasInterrupted, line.statedRole != .replica {
      // A base backup looks like a crashed server, and only the next line tells them apart.
      let soon = Window(from: line.at, to: line.at + ServerTime.dataSync)
      let next = log.occurrences.of(.recoveryStarted, .serverStartFailed, .serverStarting, member: member, in: soon)
      if next.first(where: { $0.index > line.index })?.reason == .backup { return true }
    }
    let kinds: [EventKind] = [.rewindSucceeded, .cloneSucceeded, .serverReady, .serverReadyReadOnly, .agentHeartbeat]
    let last = log.occurrences.last(kinds, member: member, in: .upTo(line.at))
    return last?.kind == .rewindSucceeded || last?.kind == .cloneSucceeded
  }
}
