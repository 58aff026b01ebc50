import Algorithms
package import Model

extension Conditions {
  /// The last line that puts a primary into doubt after its last sign of health; nil if there is none.
  ///
  /// A log that was cut as an outage began ends with such a line.
  public func doubt(about member: String) -> Occurrence? {
    let health = log.occurrences.last(.agentHeartbeat, .serverReady, .leaderKept, .dcsFailsafe, member: member)
    // In a stream without names, trouble that belongs to no member may be this one's.
    let troubles: [EventKind] =
      log.directory.isMixed(member) ? [.agentServerUnresponsive, .faultDiskFull, .faultOther] : []
    let unowned = troubles.compactMap { log.occurrences.last($0) }.filter {
      $0.member == nil && [.agent, .server].contains($0.role)
    }
    // A unit of its host that is killed may run the server under a name of the site's own.
    let killed = log.occurrences.of(.runtimeExited).after(index: health?.index ?? -1).suffix(8).filter {
      $0[.signal] != nil && log.directory.member(ofSource: $0.source) == member
    }
    let lines = Self.doubtful.compactMap { log.occurrences.last($0, member: member) } + unowned + killed
    let open = lines.filter {
      $0.index > health?.index ?? -1 && Self.isDoubtful($0) && (health == nil || !isPassing($0))
    }
    return (open + [harm(to: member)].compactMap { $0 }).max { $0.index < $1.index }
  }

  /// Whether only one session failed, or one request that the next server of the DCS has answered.
  private func isPassing(_ line: Occurrence) -> Bool {
    line.event.isOfSession
      || line.kind == .dcsReconnected
        && tracks.store.unreachable.last { $0.member == line.member }?.window.to == line.at
  }

  /// The last line that shows a server unable to write or to take clients, if no later one shows that it can.
  ///
  /// Heartbeats show no recovery, because the agent only reads, over a connection that it keeps open. Clients that fail
  /// try again, however, and PostgreSQL logs each attempt.
  public func harm(to member: String) -> Occurrence? {
    let written = tracks.clients.writesSucceeded.last?.index ?? -1
    let started = log.occurrences.last(.serverReady, member: member)?.index ?? -1
    let saved = log.occurrences.last(.serverReady, .serverCheckpoint, member: member)?.index ?? -1
    // One session that gives up its wait may have its own reason; several show that commits hang.
    let waits = log.occurrences.of(.replicationSyncMissing, member: member).filter { $0.reason != nil }
    // A session may have asked for reading only.
    let lock = log.occurrences.last(.leaderAcquired, member: member)?.index ?? -1
    let refusals = log.occurrences.of(.serverRefusedWrite, member: member).after(index: lock)
    let harms =
      log.occurrences.of(.faultDiskFull, .faultFileDescriptors, .faultOther, member: member)
      + lackOfConnections(on: member)
      + log.occurrences.of(.serverRefusedSession, member: member).after(index: lock)
    let repeated = (waits.count > 2 ? waits : []) + (refusals.count > 1 ? Array(refusals) : [])
    // A server that stopped for want of space says nothing more.
    let seen = tracks.lastSeen(member)
    return (harms + repeated).sorted { $0.index < $1.index }.last { line in
      guard line.harmsWrites, line.index > written else { return false }
      let end = line.kind == .faultDiskFull ? seen ?? line.at : log.lastAt
      let isOver =
        line.kind != .faultOther && line.event.level != .panic && end.seconds(since: line.at) > Horizon.trouble
      // A checkpoint waits for no standby.
      let proof = line.kind == .replicationSyncMissing ? started : saved
      guard !isOver || (line == waits.last && tracks.goesOn(waits)) else { return false }
      return line.reason == .wraparound || line.index > proof
    }
  }

  /// Whether a line shows that a server has saved data; Patroni's heartbeats go on while a disk is full.
  package func hasWritten(_ member: String?, after instant: Instant) -> Bool {
    let later = Window(from: instant, to: nil)
    return log.occurrences.contains(.clientWriteSucceeded, in: later)
      || log.occurrences.contains(.serverCheckpoint, .serverReady, .serverReadyReadOnly, member: member, in: later)
  }

  /// The refusals for lack of connections, except those of a few sessions and those due to one role's own limit.
  func lackOfConnections(on member: String? = nil) -> [Occurrence] {
    let lines = log.occurrences.of(.faultConnectionsExhausted, member: member)
    guard log.occurrences.contains(.agentHeartbeat, .clientWriteSucceeded) || !silences.isExcerpt else { return lines }
    return lines.chunked { $1.at <= $0.at + Horizon.trouble || $1.folded != nil }.flatMap { run in
      let span = Window(from: run[run.startIndex].at, to: run.last?.at).widened(bySeconds: Slack.step)
      let clientsFailed = log.occurrences.contains(.clientWriteFailed, .clientConnectFailed, .clientFailed, in: span)
      if clientsFailed { return Array(run) }
      // Without a client's log, steady refusals of a role are all that shows an application shut out.
      let seconds = span.seconds ?? 0
      let isSteady =
        seconds > Horizon.trouble && Double(run.count) * Slack.client > seconds && !tracks.clients.hasLines(in: span)
      let shared = run.filter { (isSteady || !$0.shows(.ownLimit)) && $0.role != .pooler }
      return shared.lineCount > 2 ? shared : []
    }
  }

  /// Whether a standby, the primary or a candidate has lost contact with this member since its last line.
  public func isLostByOthers(_ member: String) -> Bool {
    let own = log.occurrences.last(of: member) { $0.role == .agent || $0.role == .server }?.index ?? -1
    let complaints = log.occurrences.of(.replicationSenderStopped, .candidatePeerUnreachable).after(index: own)
    if complaints.contains(where: { $0.member != member && silences.isAbout($0, member) }) { return true }
    let kinds: [EventKind] = [.replicationStreaming, .replicationBroken, .replicationConnectFailed]
    return log.directory.members.contains { other in
      guard other != member, let last = log.occurrences.last(kinds, member: other) else { return false }
      return last.kind != .replicationStreaming && last.index > own
    }
  }

  /// The lines in which servers refuse writes because their transaction IDs are used up.
  var wraparounds: [Occurrence] { log.occurrences.of(.faultOther).filter { $0.reason == .wraparound } }

  private static let doubtful: [EventKind] = [
    // The lock is gone, or its holder gives it up.
    .leaderLost, .leaderReleased, .leaderDemoting, .leaderDemoted, .leaderRenewFailed, .candidateRefused,
    .agentLockOwner, .leaderRenewed, .operatorProceeding, .dcsLeaseLost, .bootstrapWaiting,
    // The agent turned to another server of the DCS after a failure.
    .dcsReconnected,
    // The agent is busy with the server, or starts again.
    .runtimeExited, .runtimeStateChanged, .agentStarted, .agentTaskRunning, .agentServerDown, .agentServerUnresponsive,
    .agentRestart, .agentException, .bootstrapStarted,
    .cloneDataRemoved, .cloneStarted, .cloneFailed, .rewindStarted, .rewindFailed, .rewindImpossible, .rewindDiverged,
    .promotionWaiting, .promotionFailed, .serverStopSlow,
    // The server follows another one.
    .replicationStreaming, .replicationConnectFailed, .replicationBroken, .timelineDiverged, .recoveryWaitingForWAL,
    .recoveryPaused,
    // The server is not well.
    .serverLaunched, .serverRefusedSession, .serverRefusedWrite, .serverEndedSession, .serverShuttingDown,
    .recoveryStandbyEntered, .recoveryStarted, .recoveryProgress, .faultDiskFull,
    .faultOutOfMemory, .faultFileDescriptors, .faultDataLost, .faultDataCorrupt, .faultSystemIDMismatch, .faultWatchdog,
    .faultOther,
  ]

  private static func isDoubtful(_ line: Occurrence) -> Bool {
    switch line.kind {
    // Patroni's `Lock owner: None; I am pg1` names nobody, or another member.
    case .agentLockOwner: line[.leader] != line.member
    // Sessions end for other reasons every day.
    case .serverEndedSession: [.crash, .immediate, .postmasterExit].contains(line.reason)
    case .runtimeStateChanged: line.isOfAgentUnit && line.state == .stopping
    case .agentRestart: line.state != .done
    // The lock is kept while the server restarts or is promoted.
    case .leaderRenewed: line.action != nil
    // Without the watchdog that it must have, a leader steps down.
    case .faultWatchdog: line.reason == .required
    case .faultOther: line.event.level.map { $0 >= .fatal } ?? false
    default: !line.isSaidByUpstream
    }
  }
}

extension Occurrence {
  /// Whether a server that logs this may answer its agent but cannot serve clients.
  fileprivate var harmsWrites: Bool {
    switch kind {
    case .faultDiskFull: reason != .repositoryFull
    case .faultFileDescriptors: role == .server
    case .faultConnectionsExhausted, .replicationSyncMissing, .serverRefusedWrite, .serverRefusedSession: true
    default: event.level == .panic || reason == .storage || reason == .wraparound
    }
  }
}
