import Model

extension Conditions {
  /// What the leader is busy with at the end of the log while it renews its lock, as a clause, and for how many seconds.
  public var leaderTask: (clause: String, seconds: Double)? {
    guard let member = tracks.leadership.terms.last?.member else { return nil }
    let kinds: [EventKind] = [
      .leaderRenewed, .leaderDemoting, .serverCrashRecovery, .leaderDemoted, .leaderReleased, .leaderLost,
      .leaderRenewFailed, .leaderAcquired, .agentHeartbeat, .serverReady,
    ]
    guard let last = log.occurrences.last(kinds, member: member), last.shows(.renewsLock),
      let action = last[.action], log.lastAt.seconds(since: last.at) < tracks.timing.ttl
    else { return nil }
    let since = log.occurrences.of(kinds, member: member).reversed().prefix { $0[.action] == action }.last ?? last
    let task =
      switch last.action {
      case .promote, .promotion: "its promotion has not ended"
      case _ where last.kind == .serverCrashRecovery: "PostgreSQL is in crash recovery"
      case _ where last.shows(.taskStarts): "PostgreSQL is still starting"
      case _ where last.shows(.taskRestarts): "PostgreSQL is still restarting"
      case _ where last.shows(.taskDemotes): "it is still stepping down"
      default: "it is busy with a task (\(action.prefix(60)))"
      }
    return ("\(member) keeps the leader lock while \(task)", last.at.seconds(since: since.at))
  }

  /// The last time at which a member's own lines show it still in a promotion that takes long and does not end.
  ///
  /// A standby that followed it by then proves nothing: it can stream from a server in recovery.
  func stillPromoting(_ member: String) -> Instant? {
    guard let server = tracks.servers[member], let span = server.changes.last, span.state == .promoting else {
      return nil
    }
    let later = Window(from: span.from + (server.hasServerLog ? tracks.timing.ttl : ServerTime.promotion), to: nil)
    guard !log.occurrences.contains(.timelineSelected, member: member, in: span.untilNext) else { return nil }
    return log.occurrences.last(.leaderRenewed, .agentHeartbeat, member: member, in: later)?.at
  }

  /// The leader, if it runs and its lines or refused writes show that its promotion takes long and has not ended.
  package var stuckPromotion: String? {
    guard let term = tracks.leadership.terms.last, term.ended == nil, !term.isStandbyLeader,
      silences.silence(of: term.member)?.meaning != .witnessed,
      let span = tracks.servers[term.member]?.currentChange, span.state == .promoting || abandonedWait != nil
    else { return nil }
    // A promotion often has to wait for one connection attempt of the WAL receiver.
    let late = Window(from: span.from + PatroniDefaults.lateRound, to: nil)
    guard !log.occurrences.contains(.clientWriteSucceeded, in: late) else { return nil }
    let isRefusing =
      log.occurrences.contains(.serverRefusedWrite, member: term.member, in: late)
      || log.occurrences.last(.clientWriteFailed, in: late)?.reason == .readOnly
    return isRefusing || stillPromoting(term.member) != nil || abandonedWait != nil ? term.member : nil
  }

  /// The last line in which Patroni waits for the leader's promotion, if it then gave up waiting and nothing shows the end.
  ///
  /// Patroni waits for one round, or less if the promotion ends. After that it logs the usual heartbeat in any case.
  public var abandonedWait: Occurrence? {
    guard let term = tracks.leadership.terms.last, tracks.servers[term.member]?.hasServerLog == false,
      let agent = tracks.agents[term.member], let wait = log.occurrences.last(.leaderRenewed, member: term.member),
      wait.action == .promote, log.lastAt.seconds(since: wait.at) < Horizon.memory,
      let beat = agent.heartbeats.after(index: wait.index).first,
      !log.occurrences.contains(.clientWriteSucceeded, .timelineOfLeader, in: Window(from: wait.at, to: nil))
    else { return nil }
    let round = agent.pace.round
    let waitedFullRound =
      wait.at.seconds(since: term.from) > round - Slack.stamp
      && abs(beat.at.seconds(since: wait.at) - round) < Slack.burst
    return waitedFullRound ? wait : nil
  }

  /// The leader if its server is starting when the log ends, while it renews the lock.
  public var restartingLeader: String? {
    let recent = Window(from: log.lastAt - tracks.timing.slowRound, to: nil)
    let last = log.occurrences.last(.leaderRenewed, .leaderReleased, .leaderLost, .leaderAcquired, in: recent)
    guard let last, last.kind == .leaderRenewed, let member = last.member else { return nil }
    return tracks.servers[member]?.finalState == .starting ? member : nil
  }

  /// The last line about the lock, if it says that a primary keeps running without the lock.
  public var primaryWithoutLock: Occurrence? {
    log.occurrences.last(.agentHeartbeat, .agentPauseChanged, .leaderKept, .leaderAcquired).flatMap {
      $0.kind == .leaderKept ? $0 : nil
    }
  }

  /// The line in which a member takes the lock, if it has shown nothing of its work since.
  public func freshLock(of member: String) -> Occurrence? {
    log.occurrences.last(.leaderAcquired, .agentHeartbeat, .serverReady, member: member).flatMap {
      $0.kind == .leaderAcquired ? $0 : nil
    }
  }

  /// A leader's last status line, if it says that Patroni still waits for PostgreSQL to stop.
  public func openHandover(of member: String) -> Occurrence? {
    let kinds: [EventKind] = [.leaderRenewed, .leaderReleased, .leaderAcquired, .agentHeartbeat, .agentLockOwner]
    let last = log.occurrences.last(kinds, member: member)
    return last?.shows(.taskHandsOver) == true ? last : nil
  }
}
