import Model

// A replica whose server, container or host stops.

extension ReplicaTrouble {
  /// From the stop of a replica's server or container until it replicates again.
  var downs: [Disturbance] {
    guard let history = tracks.servers[member] else { return [] }
    let earlier = [nil] + history.changes.map(Optional.init)
    return zip(history.changes, earlier).compactMap { span, before in
      // If the log begins with a start, only crash recovery shows that the server had failed.
      let isUnclean = before == nil && occurrences.contains(.serverCrashRecovery, member: member, in: span.untilNext)
      let isRestart = span.state == .starting && (before?.state == .recovery || isUnclean)
      guard span.state == .down || span.state == .resetting || isRestart, let began = span.began,
        !isInitialising, !isLeader(at: span.from), !isOrdered(at: span.from), !isOrderlyRestart(span),
        before != nil || !isStartOfLeader(began)
      else { return nil }
      let end = recovery(after: span.from)
      if let silence = silence(before: span.from), isRestart || isFoundDown(began, after: silence) {
        return trouble(from: silence.at, to: end, by: silence, began)
      }
      return trouble(from: span.from, to: end, by: began)
    }
  }

  /// Whether an agent that starts with the log finds its server stopped, starts it and has it promoted.
  private func isStartOfLeader(_ sign: Occurrence) -> Bool {
    let soon = Window(from: sign.at, to: sign.at + tracks.timing.failover)
    return sign.kind == .agentServerDown && occurrences.contains(.leaderAcquired, member: member, in: soon)
  }

  /// Whether a starting agent found the replica's server stopped, which then had stopped earlier.
  private func isFoundDown(_ sign: Occurrence, after silence: Occurrence) -> Bool {
    sign.kind == .agentServerDown && !isLeader(at: silence.at)
  }

  /// The agent's last line before a silence that ended with a start; nil if there was no silence.
  private func silence(before start: Instant) -> Occurrence? {
    guard let agent = tracks.agents[member] else { return nil }
    // The agent starts some seconds before its server does.
    var end = start
    for sign in agent.signs.upTo(start).reversed() {
      guard start.seconds(since: end) < ServerTime.restart else { return nil }
      if end.seconds(since: sign.at) > agent.pace.silence {
        // Where lines were left out, the agent may have gone on.
        return agent.track.period(at: end - Slack.tick).loggedState == nil ? nil : sign
      }
      end = sign.at
    }
    return nil
  }

  /// A replica that stopped logging for good, and whose loss another member or a proxy reports.
  var silences: [Disturbance] {
    guard conditions.silences.isLost(member), let last = tracks.agents[member]?.signs.last,
      !isLeader(at: last.at), tracks.serverState(of: member, at: last.at) == .recovery
    else { return [] }
    // Only a prompt report counts: after a later one, the replica may have run on beyond the end of its log file.
    let window = Window(from: last.at, to: last.at + ServerTime.lossNoticed)
    let peerReport = occurrences.of(.replicationSenderStopped, .candidatePeerUnreachable, in: window).first { line in
      line.member != member
        && (line.kind == .replicationSenderStopped || line[.member].flatMap(log.directory.canonical) == member)
    }
    // A health check that fails with an HTTP answer shows a running agent, so only a failed connection counts.
    let failedCheck = tracks.proxies.transitions.last { $0.member == member }.flatMap { check in
      !check.isUp && window.contains(check.at) && check.by.shows(.checkUnconnected) ? check.by : nil
    }
    return (peerReport ?? failedCheck).map { [trouble(from: last.at, to: nil, by: last, $0)] } ?? []
  }

  var stalls: [Disturbance] {
    tracks.synchronousStalls(of: member).map { trouble(from: $0.last.at, to: $0.wokeAt, by: $0.last, $0.replacement) }
  }

  /// Whether an operator or the agent ordered the stop: for a restart, a copy or a rewind.
  private func isOrdered(at instant: Instant) -> Bool {
    let window = Window(from: instant - tracks.timing.retryTimeout, to: instant + tracks.timing.retryTimeout)
    let wider = window.widened(bySeconds: tracks.timing.slowRound)
    let requests = occurrences.of(.operatorRequested, .operatorCommand, in: wider)
    let isRequested = requests.contains { [.reinit, .restart].contains($0.action) && tracks.mayConcern($0, member) }
    // A restart to follow a new leader that never ends is trouble all the same.
    let followsNewLeader =
      occurrences.of(.agentTaskRunning, member: member, in: window).contains { $0.reason == .follow }
      && recovery(after: instant).map { $0.seconds(since: instant) <= ServerTime.restart } == true
    return isRequested || followsNewLeader || isBeingBuilt(at: instant)
      || occurrences.contains(.cloneDataRemoved, .rewindStarted, .agentRestart, member: member, in: window)
  }

  /// Whether the server was shut down cleanly and replicated again within half a minute, as in maintenance.
  ///
  /// This does not apply to a container that stopped: then the whole member was down.
  private func isOrderlyRestart(_ span: ServerChange) -> Bool {
    guard span.state == .down, span.began?.kind == .serverShutDown,
      let back = recovery(after: span.from), back.seconds(since: span.from) <= ServerTime.restart
    else { return false }
    let before = Window(from: span.from - ServerTime.shutdown, to: span.from)
    let meanwhile = Window(from: span.from - Slack.report, to: back)
    guard let request = occurrences.last(.serverShutdownRequested, member: member, in: before) else { return false }
    return request.mode != .immediate
      && !occurrences.contains(.runtimeExited, .timelineDiverged, .faultDataCorrupt, member: member, in: meanwhile)
  }
}

extension ClusterTracks {
  /// Whether a standby's trouble follows its `received fast shutdown request`, or the stop of its agent.
  package func isRequestedStop(_ disturbance: Disturbance) -> Bool {
    guard disturbance.kind == .replicaTrouble, let member = disturbance.member else { return false }
    let before = Window(from: disturbance.start - ServerTime.restart, to: disturbance.start + Slack.report)
    let request = log.occurrences.last(.serverShutdownRequested, .agentStopping, member: member, in: before)
    return request.map { $0.mode != .immediate } ?? false
  }
}
