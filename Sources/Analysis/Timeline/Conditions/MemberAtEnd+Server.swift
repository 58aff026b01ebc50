import Model

/// The state of a member's server at the end of the log, read from the end of its track.
extension MemberAtEnd {
  typealias ServerEnd = StateSpan<MemberEnd.Server>

  /// The server's last state, which is outdated once Patroni is gone, unless the server is a second primary.
  var server: ServerEnd? {
    let last: ServerEnd? = lastServer
    guard let agent, isGone(agent), ![.down, .unresponsive].contains(last?.state) else { return last }
    if last?.state == .primary, !isLeader { return last }
    guard agent.state == .silent else { return agent.meaning(.down, .presumed(.outdated)) }
    if awaitsFailover(since: agent.from), ![.starting, .stopping].contains(last?.state) {
      return last.map { $0.meaning($0.state, .presumed(.outdated)) }
    }
    return agent.meaning(.unresponsive, .presumed(.outdated))
  }

  /// A silent leader is left alone while its lock is valid and a standby could take over.
  private func awaitsFailover(since silence: Instant) -> Bool {
    guard isLeader, log.lastAt <= silence + tracks.timing.ttl else { return false }
    return !isOffNetwork && !silences.haveAllStopped(besides: member)
  }

  /// The server's last state by its row and its own lines, regardless of the agent's state.
  var lastServer: StateSpan<MemberEnd.Server>? {
    if let listed { return listed }
    let own = ownServer
    guard let row, row.state == .running else { return own }
    guard let own, [.primary, .standby].contains(own.state) else { return StateSpan(.running, .shown, since: row) }
    return own.meaning(own.state, .presumed(.lastLine))
  }

  private var ownServer: ServerEnd? {
    if let loss = lossShownByOthers { return loss }
    guard let history, let change = history.changes.last, change.state != .unknown else {
      return lost ?? (isReplicating ? presumed(.standby, .outdated) : nil)
    }
    switch history.track.end {
    case .proven: return server(after: change, .lastLine)
    case .gap(let gap): return server(after: change, in: gap)
    }
  }

  private func server(after change: ServerChange, in gap: Track<ServerState>.Gap) -> ServerEnd? {
    // Others read its name in the lock, which only a working leader renews.
    if change.state == .primary, tracks.leads(member, after: log.lastAt - tracks.timing.failover), lost == nil,
      tracks.leads(member, after: gap.window.from)
    {
      return presumed(.primary, .lastLine)
    }
    guard gap.isCovered else { return lost }
    // Without heartbeats, a server that works has nothing to log.
    return server(after: change, tracks.agents[member]?.isRegular == true ? .outdated : .lastLine)
  }

  /// `age` says whether the state still has the lines that a running server would have.
  private func server(after change: ServerChange, _ age: Basis.Inference) -> ServerEnd? {
    switch change.state {
    case .down, .unknown: stoppedServer(since: change)
    case .starting, .resetting: lost == nil ? presumed(.starting, .lastLine) : presumed(.down, .outdated)
    case .stopping: lost == nil ? presumed(.stopping, .lastLine) : presumed(.down, .outdated)
    case .primary where !isLeader && term?.isStandbyLeader != true: formerPrimary(age)
    case .primary: lost ?? presumed(.primary, age)
    case .recovery, .promoting: lost ?? presumed(.standby, age)
    }
  }

  private func stoppedServer(since stop: ServerChange) -> ServerEnd {
    if let line = stop.began, hasStarted(after: line) { return presumed(.standby, .outdated) }
    if let exit = stop.began, exit.role == .runtime, isHeard(after: exit) || isStartedUnheard(after: exit) {
      return presumed(.standby, .outdated)
    }
    if tracks.leads(member, after: stop.from) { return presumed(.primary, .others) }
    return stop.meaning(.down, .presumed(.lastLine))
  }

  /// A server that was last a primary while another member leads is a second primary, or has been lost.
  private func formerPrimary(_ age: Basis.Inference) -> ServerEnd? {
    // Where its log is cut off, it may have become a standby since.
    if silences.silence(of: member)?.meaning == .cut || tracks.coverage.routine.isSearchResult { return nil }
    guard let term else { return lost ?? presumed(.unresponsive, .outdated) }
    // With a clock that is ahead, its lines seem to go on until its next heartbeat is due.
    let takeover: Instant = term.lateHeartbeat.map { $0 + tracks.timing.round } ?? term.from
    if age == .lastLine, let lastLine, lastLine.at > takeover + Slack.step { return presumed(.primary, .lastLine) }
    if silences.silence(ofPrimary: member, around: term.from)?.leavesServerRunning == true {
      return presumed(.primary, .outdated)
    }
    return lost ?? presumed(.unresponsive, .outdated)
  }

  private var lost: ServerEnd? { silences.isLost(member) ? presumed(.unresponsive, .silence) : nil }

  /// The loss of a member's host or the stop of the whole stack, which leave no line in the server's log.
  private var lossShownByOthers: ServerEnd? {
    if !isLeader, !log.isHeard(member), let loss = lossOfHost {
      return StateSpan(.unresponsive, .presumed(.others), since: loss)
    }
    guard let stop = tracks.lastingStackStop(of: member), stop.isPresumed else { return nil }
    return stop.evidence.last.map { StateSpan(.down, .presumed(.others), since: $0) }
  }

  private func presumed(_ state: MemberEnd.Server, _ inference: Basis.Inference) -> ServerEnd {
    let line: Occurrence? = lastLine ?? history?.changes.last?.latest
    return StateSpan(state: state, from: line?.at ?? log.lastAt, began: line, basis: .presumed(inference))
  }

  /// Whether pg_isready shows that the server started after a failure; a successful start logs only to its own file.
  private func hasStarted(after failure: Occurrence) -> Bool {
    guard failure.kind == .serverStartFailed, tracks.agents[member]?.isHeard != true,
      let probe = occurrences.last(.serverProbed, member: member)
    else { return false }
    return probe.state == .accepting && probe.source == failure.source && probe.index > failure.index
  }

  /// Whether the server has asked another one for WAL, which only a server in recovery does.
  private var isReplicating: Bool {
    let last = occurrences.of(.replicationStreaming, .replicationWALMissing, .timelineDiverged, member: member).last
    return last.map { ($0.statedRole != .upstream && $0.role == .server) || $0.event.cannotFollow } ?? false
  }
}
