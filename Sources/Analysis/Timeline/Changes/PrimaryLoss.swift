import Model

/// Finds the first sign of a primary's loss, backwards from the time at which the loss was certain.
struct PrimaryLoss {
  let at: Instant
  /// The lines that show the loss, earliest first.
  let evidence: [Occurrence]

  /// The longest election, from Patroni's first request to another member until the lock is taken, in seconds.
  private static let longestRace = 10.0

  /// Lines in which a leader's own agent gives up the lead.
  fileprivate static let stepDownKinds: [EventKind] = [
    .dcsUnreachable, .leaderRenewFailed, .leaderDemoting, .leaderDemoted, .leaderReleased, .leaderLost,
  ]

  /// Searches the last `reach` seconds if no line shows the primary working.
  init(of member: String, before end: Instant, after start: Instant, changes: Changes, reach: Double? = nil) {
    let (log, tracks) = (changes.log, changes.tracks)
    let reach = reach ?? tracks.timing.longestFailover
    let agent = tracks.agents[member]
    let renewed = tracks.lastRenewal(by: member, upTo: end) ?? start
    // If the lock was renewed long after the agent's last line, only its log has ended there.
    let isLogCut = agent?.signs.last.map { renewed.seconds(since: $0.at) > tracks.timing.failover } ?? false
    let healthy =
      isLogCut ? nil : agent?.heartbeats.within(Window(from: start, to: end)).last { $0.statedRole == .leader }
    let panic = healthy.flatMap { changes.unnoticedPanic(of: member, before: $0) }
    let earliest = max(start, panic?.at ?? healthy?.at ?? end - reach)
    let window = Window(from: earliest, to: end)
    var signs = changes.signsOfLoss(of: member, in: window)
    if healthy == nil { signs = changes.sinceLastWork(signs, of: member, in: window) }
    // HAProxy logs a connection attempt when it gives up, so the attempt may have begun before the log did.
    let attempts = start > log.firstAt ? window : Window(from: end - reach, to: end)
    if healthy == nil, signs.allSatisfy({ $0.kind == .candidatePeerUnreachable }),
      let attempt = changes.failedAttempt(to: member, in: attempts),
      attempt.began < signs.first?.at ?? end + Slack.stamp
    {
      (at, evidence) = (attempt.began, [attempt.by] + signs.prefix(5))
      return
    }
    evidence = Array(signs.prefix(6))
    /// The primary's last sign of work; if commits outlast the round, only the agent has failed, after its heartbeat.
    func lastWork(after beat: Occurrence) -> Instant {
      let round = Window(from: beat.at, to: min(end, beat.at + tracks.timing.pace(of: member).round + Slack.step))
      let commit = tracks.lastCommit(of: member, replacedAt: end).flatMap { round.contains($0.at) ? $0.at : nil }
      return max(commit ?? beat.at, renewed)
    }
    switch (signs.first, agent?.isRegular == true ? healthy : nil) {
    case (let sign?, let healthy?):
      let isOverdue = sign.at.seconds(since: healthy.at) > tracks.timing.pace(of: member).overdue
      // A leader whose lock was renewed long after its last heartbeat has only lost its log.
      let isLogComplete = renewed.seconds(since: healthy.at) <= tracks.timing.failover
      // An agent that gives up the lead, or a server that crashes, was working until that line.
      let isOwnReport =
        sign.member == member
        && (Self.stepDownKinds.contains(sign.kind) || sign.isPanic || sign.kind == .serverBackendCrashed)
      at = isOverdue && isLogComplete && !isOwnReport ? min(sign.at, lastWork(after: healthy)) : sign.at
    case (nil, let healthy?):
      at = lastWork(after: healthy)
    case (let sign, nil):
      // Standbys ask each other for their positions only when the lock is free already.
      let race = Window(from: max(earliest, end - Self.longestRace), to: end)
      let asked = log.occurrences.of(.candidatePeerAnswered, .candidatePeerUnreachable, in: race)
      at = min(sign?.at ?? end, asked.first { $0.member != member }?.at ?? end)
    }
  }
}

extension Occurrence {
  fileprivate var isPanic: Bool { role == .server && event.level == .panic }
}

extension Changes {
  /// The last leader, if the other programs cannot reach it at the end of the log.
  package var unreachableLeader: String? {
    tracks.leadership.terms.last.flatMap { isUnreachableForOthers($0) ? $0.member : nil }
  }

  /// Whether a standby has failed to reach a leader since its last sign, and so has a proxy, client or second standby.
  func isUnreachableForOthers(_ term: LeaderTerm) -> Bool {
    guard let last = tracks.agents[term.member]?.signs.last else { return false }
    let seen = max(last.at, tracks.lastSeen(term.member) ?? last.at)
    // Standbys that are cut off run into timeouts, and those of a new leader may still ask the old one.
    let since = max(seen, tracks.clients.writesSucceeded.last?.at ?? seen, term.from + tracks.timing.lateRound)
    let attempts = tracks.episode(.unreachableUpstream, in: Window(from: since, to: nil))
    let refused = attempts?.because(.refused, .other, .dns, .noRoute)?.members ?? []
    let isClientFailing =
      tracks.clients.writesFailed.last.map { $0.at > since } == true || silences.overdueClient != nil
    let hasLostStreams =
      (refused.count > 1 || isClientFailing)
      && refused.contains { log.occurrences.contains(.replicationBroken, member: $0, in: Window(from: seen, to: nil)) }
    guard hasLostStreams || tracks.routes.withoutServer.last.map({ $0.window.to == nil }) == true else { return false }
    return PrimaryLoss(of: term.member, before: log.lastAt, after: term.from, changes: self).evidence.contains {
      $0.kind == .replicationConnectFailed && $0.at > seen
    }
  }

  /// A PANIC just before a heartbeat, which Patroni logs as usual while the server process still writes its core file.
  fileprivate func unnoticedPanic(of member: String, before beat: Occurrence) -> Occurrence? {
    let recent = log.occurrences.list(ofMember: member).within(Window(from: beat.at - ServerTime.coreDump, to: beat.at))
    return recent.last { $0.isPanic || $0.kind == .serverReady }.flatMap { $0.isPanic ? $0 : nil }
  }

  /// Drops the signs of earlier trouble, after which the server was seen working and no sign followed for a while.
  fileprivate func sinceLastWork(_ signs: [Occurrence], of member: String, in window: Window) -> [Occurrence] {
    let work =
      log.occurrences.of(.serverReady, member: member, in: window)
      + log.occurrences.of(.replicationStreaming, in: window).filter { $0.member != member && !$0.isSaidByUpstream }
      + tracks.proxies.transitions.within(window).filter { $0.isUp && tracks.proxies.isForWrites($0, to: member) }
      .map(\.by)
    let lasting = (work + tracks.clients.writesSucceeded.within(window)).filter { line in
      signs.after(index: line.index).first.map { $0.at.seconds(since: line.at) >= Horizon.calm } ?? false
    }
    return lasting.map(\.index).max().map { Array(signs.after(index: $0)) } ?? signs
  }

  /// The first connection that a proxy began to open to the member in the window, and that the member never accepted.
  fileprivate func failedAttempt(to member: String, in window: Window) -> (began: Instant, by: Occurrence)? {
    let logged = Window(from: window.from, to: window.to.map { $0 + ProxyTime.connectAttempts })
    let sessions = log.occurrences.of(.proxySessionEnded, in: logged)
    let attempts = sessions.compactMap { line -> (began: Instant, by: Occurrence)? in
      guard ["SC", "sC"].contains(line[.termination] ?? ""), let milliseconds = line.integer(.durationMilliseconds),
        0...ProxyTime.connectAttempts ~= Double(milliseconds) / 1000,
        line[.server].flatMap(log.directory.canonical) == member
      else { return nil }
      return (line.latest.advanced(bySeconds: -Double(milliseconds) / 1000), line)
    }
    return attempts.filter { window.contains($0.began) }.min { $0.began < $1.began }
  }

  /// Whether a stream ended only because its timeline did, as when a standby is far behind a working upstream.
  private func isEndOfOldTimeline(_ occurrence: Occurrence) -> Bool {
    guard occurrence.kind == .replicationTerminated else { return false }
    let window = Window(from: occurrence.at, to: occurrence.at).widened(bySeconds: Slack.stamp)
    // A working upstream sends its new timeline at once.
    let resumed = log.occurrences.of(.replicationStreaming, member: occurrence.member, in: window)
    return log.occurrences.contains(.timelineDiverged, member: occurrence.member, in: window)
      || resumed.contains { $0.index > occurrence.index }
  }

  /// Whether a killed agent was started again at once, and then kept its lock for longer than a failover takes.
  private func isHarmlessKill(_ line: Occurrence, lossAt loss: Instant) -> Bool {
    line.isAgentKilled && loss > line.at + tracks.timing.failover && tracks.isRestarted(after: line)
  }

  /// All lines that show that the member was lost or in trouble, in time order.
  fileprivate func signsOfLoss(of member: String, in window: Window) -> [Occurrence] {
    let failures: [EventKind] = [
      .serverShutdownRequested, .serverShutDown, .serverBackendCrashed, .serverResettingSessions, .agentServerDown,
      .agentServerUnresponsive, .agentStopping, .runtimeExited, .faultDiskFull, .faultDataLost,
    ]
    let kinds = PrimaryLoss.stepDownKinds + failures
    let own = log.occurrences.list(ofMember: member).within(window).filter { line in
      (kinds.contains(line.kind) || line.isPanic) && !isHarmlessKill(line, lossAt: window.to ?? log.lastAt)
    }
    let containers = log.occurrences.of(.runtimeStateChanged, member: member, in: window).filter { line in
      if [.stopping, .stopped, .killing, .killed, .oom, .paused, .disconnected].contains(line.state) { return true }
      return line.isBoot && line.event.outer != nil && tracks.agents[member]?.isInterrupted(by: line) == true
    }
    let streams = log.occurrences.of(.replicationStreaming, in: window).filter { !$0.isSaidByUpstream }
    let rejections = log.occurrences.of(.replicationConnectFailed, in: window).filter { $0.reason == .authentication }
    let lastAnswer = Dictionary((streams + rejections).map { ($0.member, $0.index) }, uniquingKeysWith: max)
    let breaks = log.occurrences.of(.replicationBroken, in: window)
    let firstBreak = Dictionary(breaks.map { ($0.member, $0.index) }, uniquingKeysWith: min)
    let others = log.occurrences.of(
      [.replicationBroken, .replicationTerminated, .replicationConnectFailed, .candidatePeerUnreachable],
      in: window
    ).filter { occurrence in
      guard occurrence.member != member, !isEndOfOldTimeline(occurrence) else { return false }
      // If the standby later streamed again or had its login rejected, the primary was still running.
      guard (lastAnswer[occurrence.member] ?? -1) < occurrence.index else { return false }
      let about = occurrence[.member] ?? occurrence[.host]
      // A loopback address identifies no member, and a standby retries the upstream that it has just lost.
      let isRetry =
        occurrence.kind == .replicationConnectFailed && (firstBreak[occurrence.member] ?? .max) < occurrence.index
      let named = about.flatMap {
        log.directory.canonical($0) ?? (isRetry || ["127.0.0.1", "::1", "localhost"].contains($0) ? nil : $0)
      }
      return named == nil || named == member
    }
    let routing = tracks.proxies.transitions.within(window).filter {
      !$0.isUp && tracks.proxies.isForWrites($0, to: member)
    }
    let pool = tracks.poolers.serverClosed.within(window).filter { [.crashed, .connectFailed].contains($0.reason) }
    let declinedElections = log.occurrences.of(.candidateRefused, in: window).filter {
      $0.member != member && [.notHealthiest, .lag, .timeline].contains($0.reason)
    }
    // In a paused cluster there is no election, and Patroni's heartbeats only report that no member leads.
    let leaderless = log.occurrences.of(.agentHeartbeat, in: window).filter {
      $0.member != member && $0.statedRole == .leaderless
    }
    return (own + containers + others + routing.map(\.by) + pool + declinedElections + leaderless).sorted {
      $0.index < $1.index
    }
  }
}
