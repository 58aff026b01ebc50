import Model

/// Determines a member's state at the end of the log from its own lines, its agent's and the last listing.
extension MemberAtEnd {
  private var history: ServerHistory? { observations.servers[member] }

  var condition: MemberCondition {
    if let listed = listedCondition { return listed }
    let logged = history?.finalState ?? .unknown
    // Only a server in recovery asks another one for WAL.
    let state = logged == .unknown && isReplicating ? .recovery : logged
    let isLeader = observations.leadership.terms.last?.member == member
    switch state {
    case .primary:
      if isLeader { return isSilent ? .unreachable : .leader }
      // A standby leader takes no writes, so a primary beside it is its source.
      if observations.leadership.terms.last?.isStandbyLeader == true { return .running }
      return hasLoggedSinceLeaderTookOver || isLeftRunning ? .primary : .unreachable
    case .down:
      if let change = history?.spans.last?.from, observations.leads(member, after: change) { return .leader }
      return hasExited ? .down : failedToStart ? .startFailed : isDiverged ? .diverged : .down
    case .stopping, .starting, .resetting:
      return failedToStart
        ? .startFailed : isDiverged ? .diverged : isSilent ? .down : startLacksWAL ? .startFailed : .unknown
    case .recovery, .promoting:
      if isDiverged { return .diverged }
      if isLeader { return .leader }
      if isSilent { return .unreachable }
      if observations.keepsFailingInRedo(member) { return .startFailed }
      return observations.replication[member]?.isStreamingAtEnd == true ? .streaming : .running
    case .unknown:
      if hasGivenUp { return .down }
      if isDiverged { return .diverged }
      return isLeader ? .leader : isSilent ? .unreachable : .unknown
    }
  }

  private var isReplicating: Bool {
    let last = occurrences.of(.replicationStreaming, .replicationWALMissing, .timelineDiverged, member: member).last
    return last.map { $0.statedRole != .upstream && $0.role == .server } ?? false
  }

  /// Its row in the last listing, if nothing happened to it after that.
  var listing: Occurrence? {
    let later = [history?.spans.last?.began, occurrences.last(.runtimeExited, member: member)]
    return occurrences.last(.clusterMemberListed, member: member).flatMap { row in
      later.allSatisfy { row.index > $0?.index ?? -1 } ? row : nil
    }
  }

  /// `running` is not used, as a diverged member is listed like that, too.
  var listedCondition: MemberCondition? {
    switch listing?.state {
    case .streaming: return .streaming
    case .startFailed, .restartFailed: return .startFailed
    case .stopped, .crashed, .stopFailed: return .down
    default: return nil
    }
  }

  /// Whether the server reported that it cannot follow, and no rewind, copy or lasting stream came after that.
  var isDiverged: Bool {
    let relevant: Set<Reason> = [.forkedBefore, .minRecovery, .notChild, .notInHistory, .behind]
    let reported = occurrences.of(.timelineDiverged, .rewindFailed, .rewindImpossible, member: member).last { line in
      switch line.kind {
      case .timelineDiverged: relevant.contains(line.reason ?? .other) && !observations.isOvercome(line)
      case .rewindImpossible: line.isRewindRuledOut
      default: true
      }
    }
    guard let reported else { return false }
    let healed = occurrences.last(.rewindSucceeded, .cloneSucceeded, member: member)
    let stream = observations.replication[member]?.lastingStream(after: reported.at)
    return (healed?.index ?? -1) < reported.index && stream == nil
  }

  private var failedToStart: Bool { observations.failedToStart(member) }

  /// Whether the server cannot become consistent, as neither its upstream nor an archive has the WAL for that.
  private var startLacksWAL: Bool {
    guard let span = history?.spans.last, span.state == .starting,
      let last = occurrences.last(.replicationWALMissing, .recoveryRestored, member: member, in: span.window)
    else { return false }
    return last.kind == .replicationWALMissing && observations.replication[member]?.lastingStream(after: last.at) == nil
  }

  /// Whether the agent's last line is the reason for its exit.
  private var hasGivenUp: Bool {
    let last = observations.agents[member]?.signs.last
    return last?.kind == .faultSystemIDMismatch || last?.kind == .agentStartFailed
  }

  private var hasExited: Bool {
    guard let exit = occurrences.of(.runtimeExited, .agentStopping, member: member).last(where: { !$0.isAgentKilled })
    else { return false }
    let sign = observations.agents[member]?.signs.last { $0.kind != .agentStopping }
    return (sign?.index ?? -1) < exit.index
  }

  private var isSilent: Bool { observations.isSilent(member) }

  /// Whether its agent froze or died beside a running server, which nothing has stopped since.
  private var isLeftRunning: Bool {
    guard let term = observations.leadership.terms.last else { return false }
    return observations.isLeftRunning(member, at: term.from)
  }

  private var hasLoggedSinceLeaderTookOver: Bool {
    let last = occurrences.last(of: member) { $0.role == .agent || $0.role == .server }
    guard let last, let term = observations.leadership.terms.last else { return false }
    let isFormer = observations.leadership.terms.dropLast().last?.member == member
    // Its server may log until the next heartbeat is due.
    let late = isFormer ? term.lateBeat?.advanced(bySeconds: observations.timing.round) : nil
    return last.at.seconds(since: late ?? term.from) > Slack.step && !isSilent
  }
}

extension Observations {
  public func condition(of member: String) -> MemberCondition { MemberAtEnd(member, in: self).condition }
}
