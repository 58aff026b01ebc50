import Algorithms
package import Model

/// How far a member's repair, start or restore has got.
extension ClusterTracks {
  /// The line in which the restore of a backup fails: it misses its target, or gets no WAL from the archive.
  public func failedRestore(on subject: String?, in span: Window) -> Occurrence? {
    let failure = log.occurrences.of(.serverStartFailed, member: subject, in: span).last {
      $0.reason == .target || $0.reason == .backup
    }
    guard let failure, failure.reason == .backup else { return failure }
    // A standby takes its data from a leader, and a segment that was fetched may well be damaged.
    let others: [EventKind] = [.recoveryStandbyEntered, .rewindSucceeded, .cloneSucceeded, .recoveryRestored]
    let before = Window(from: span.from, to: failure.at)
    let hasOtherOrigin = log.occurrences.contains(others, member: failure.member, in: before)
    return leadership.terms.isEmpty && !hasOtherOrigin ? failure : nil
  }

  /// The beginning of a copy to a member that had been running, if nobody had removed its data or asked for new ones.
  public func unorderedCopy(to member: String, in window: Window) -> Occurrence? {
    guard let copy = log.occurrences.first(.cloneStarted, member: member, in: window) else { return nil }
    let before = Window.upTo(copy.at)
    let isOrdered =
      log.occurrences.contains(.cloneDataRemoved, .cloneFailed, member: member, in: before)
      || first(.reinitOrder, in: before) != nil
    let signsOfRunning: [EventKind] = [.replicationStreaming, .serverReadyReadOnly, .agentHeartbeat]
    let hasRun = log.occurrences.contains(signsOfRunning, member: member, in: before)
    return hasRun && !isOrdered ? copy : nil
  }

  /// The last line of a start in which redo has made no progress for minutes.
  public func standstill(of member: String, in span: ServerChange) -> Occurrence? {
    let kinds: [EventKind] = [.serverRefusedSession, .agentTaskRunning, .recoveryProgress]
    let signs = log.occurrences.of(kinds, member: member, in: span.untilNext)
    // During a long pause of the log, the server may have been up.
    let pauses = zip([span.from] + signs.map(\.at), signs).map { $1.at.seconds(since: $0) }
    let shown = pauses.filter { $0 < Timing.longestRecovery }.reduce(0, +)
    guard let last = signs.last, shown >= Timing.longestRecovery, !isRedoAdvancing(signs) else { return nil }
    let restored = log.occurrences.of(.recoveryRestored, member: member, in: span.untilNext)
    let newest = restored.max { $0.segment ?? "" < $1.segment ?? "" }
    if let newest, last.at.seconds(since: newest.at) < Timing.longestRecovery { return nil }
    return last
  }

  /// Whether redo reported new positions until the end.
  private func isRedoAdvancing(_ signs: [Occurrence]) -> Bool {
    let positions = signs.filter { $0.kind == .recoveryProgress && $0.lsn(.lsn) != nil }
    guard let last = positions.last, let end = signs.last, end.at.seconds(since: last.at) < Timing.longestRecovery
    else { return false }
    return positions.dropLast().last.map { $0.lsn(.lsn) != last.lsn(.lsn) } ?? true
  }

  /// The first and the last failure at a WAL record that a standby without other complaints does not get past.
  public func badRecord(of member: String, in window: Window) -> [Occurrence] {
    let tries = log.occurrences.of(.recoveryEndOfWAL, member: member, in: window)
    let same = tries.filter { $0.reason == .badRecord && $0[.lsn] == tries.last?[.lsn] }
    guard let first = same.first, goesOn(same) else { return [] }
    // Without a stream, such a record is only the end of the WAL.
    let breaks = replication[member]?.breaks.after(first.at) ?? []
    return breaks.allSatisfy { $0.kind == .replicationReceiverStopped } ? same.ends : []
  }

  /// Whether later lines show that an alarming line needs no repair.
  public func isOvercome(_ line: Occurrence) -> Bool {
    switch line.kind {
    case .replicationWALMissing:
      // The archive had the segment, and replay went past it; a new copy would begin at a later one.
      let member = line.isSaidByUpstream ? nil : line.member
      let next = log.occurrences.first(.recoveryRestored, member: member, in: Window(from: line.at, to: nil))
      guard let missing = line.segment, let first = next?.segment else { return false }
      return first <= missing && log.occurrences.last(.recoveryRestored, member: next?.member)?.segment ?? "" > missing
    case .timelineDiverged where line.reason == .behind:
      // A standby asks for its slot only after it has accepted the upstream's timeline.
      return log.occurrences.last(.replicationSlotChanged, member: line.member).map {
        $0.index > line.index && $0.isStreamRefused
      } ?? false
    case .faultSystemIDMismatch where line.reason == .paused:
      // As in a major upgrade, the record was reset in time: otherwise Patroni exits when the pause ends.
      guard let beat = log.occurrences.last(.agentHeartbeat, member: line.member) else { return false }
      return beat.index > line.index && beat[.paused] == nil
    default: return primaryAnswer(behind: line) != nil
    }
  }

  /// The answer of a primary that caused Patroni's `Member pg2 exceeds maximum replication lag`.
  ///
  /// Patroni counts the WAL position of a primary as zero.
  public func primaryAnswer(behind line: Occurrence) -> Occurrence? {
    guard line.kind == .candidatePeerRefused, line.reason == .lag else { return nil }
    let round = Window(from: line.at - Slack.peer, to: line.at)
    let answer = log.occurrences.of(.candidatePeerAnswered, member: line.member, in: round).first {
      $0[.member] == line[.member]
    }
    return answer?.statedRole == .leader ? answer : nil
  }

  /// The last commit of a primary that its successor had replayed; nil if the successor's log does not show it.
  package func lastCommit(of member: String, replacedAt takeover: Instant) -> (at: Instant, by: Occurrence)? {
    let promotion = Window(from: takeover - Slack.step, to: takeover + timing.failover)
    guard let line = first(.lastCommit, of: leadership.leader(at: takeover), in: promotion), line.member != member,
      let printed = line[.time].flatMap({ Instant(rfc3339: $0) })
    else { return nil }
    return (commitTime(printed: printed, by: member).earliest, line)
  }

  /// The earliest and the latest instant at which the last transaction that a standby has replayed was committed.
  ///
  /// PostgreSQL prints the time from the commit's WAL record (`xact_time`), so it comes from the clock of the primary
  /// that wrote the record, not from the standby's.
  func commitTime(printed: Instant, by primary: String) -> (earliest: Instant, latest: Instant) {
    let clock = log.directory.source(of: primary).flatMap { log.clocks[$0] }
    guard let clock, let offset = clock.offset, offset != 0, let upper = clock.upper else {
      // A clock that no line shows to be wrong is taken as it is, but proves nothing beyond its bounds. One without
      // bounds may be in another time zone, so its times prove nothing.
      return (printed, printed + (clock?.lower.map { max(0, -$0) } ?? 86_400))
    }
    return (printed - upper, printed - (clock.lower ?? offset))
  }
}
