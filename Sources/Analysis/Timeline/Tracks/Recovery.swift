import Algorithms
import Model

/// How far a member's repair, start or restore has got.
extension Observations {

  /// The line in which the restore of a backup fails: it misses its target, or gets no WAL from the archive.
  public func failedRestore(on subject: String?, in span: Window) -> Occurrence? {
    let failure = occurrences.of(.serverStartFailed, member: subject, in: span).last {
      $0.reason == .target || $0.reason == .backup
    }
    guard let failure, failure.reason == .backup else { return failure }
    // A standby takes its data from a leader, and a segment that was fetched may well be damaged.
    let others: [EventKind] = [.recoveryStandbyEntered, .rewindSucceeded, .cloneSucceeded, .recoveryRestored]
    let before = Window(from: span.from, to: failure.at)
    let isOther = occurrences.contains(others, member: failure.member, in: before)
    return leadership.terms.isEmpty && !isOther ? failure : nil
  }

  /// The beginning of a copy to a member that had been running, if nobody had removed its data or asked for new ones.
  public func unorderedCopy(to member: String, in window: Window) -> Occurrence? {
    guard let copy = occurrences.first(.cloneStarted, member: member, in: window) else { return nil }
    let before = Window.upTo(copy.at)
    let isOrdered =
      occurrences.contains(.cloneDataRemoved, .cloneFailed, member: member, in: before)
      || first(.reinitOrder, in: before) != nil
    let hasRun = occurrences.contains(
      .replicationStreaming,
      .serverReadyReadOnly,
      .agentHeartbeat,
      member: member,
      in: before
    )
    return hasRun && !isOrdered ? copy : nil
  }

  /// The last line of a start in which redo has made no progress for minutes.
  public func standstill(of member: String, in span: ServerSpan) -> Occurrence? {
    let kinds: [EventKind] = [.serverRefusedSession, .agentTaskRunning, .recoveryProgress]
    let signs = occurrences.of(kinds, member: member, in: span.window)
    // During a long pause of the log, the server may have been up.
    let pauses = zip([span.from] + signs.map(\.at), signs).map { $1.at.seconds(since: $0) }
    let shown = pauses.filter { $0 < Timing.longestRecovery }.reduce(0, +)
    guard let last = signs.last, shown >= Timing.longestRecovery, !isMoving(signs) else { return nil }
    let restored = occurrences.of(.recoveryRestored, member: member, in: span.window)
    let newest = restored.max { $0.segment ?? "" < $1.segment ?? "" }
    if let newest, last.at.seconds(since: newest.at) < Timing.longestRecovery { return nil }
    return last
  }

  /// Whether redo reported new positions until the end.
  private func isMoving(_ signs: [Occurrence]) -> Bool {
    let positions = signs.filter { $0.kind == .recoveryProgress && $0.lsn(.lsn) != nil }
    guard let last = positions.last, let end = signs.last, end.at.seconds(since: last.at) < Timing.longestRecovery
    else { return false }
    return positions.dropLast().last.map { $0.lsn(.lsn) != last.lsn(.lsn) } ?? true
  }

  /// The first and the last failure at a WAL record that a standby without other complaints does not get past.
  public func badRecord(of member: String, in window: Window) -> [Occurrence] {
    let tries = occurrences.of(.recoveryEndOfWAL, member: member, in: window)
    let same = tries.filter { $0.reason == .badRecord && $0[.lsn] == tries.last?[.lsn] }
    guard let first = same.first, goesOn(same) else { return [] }
    // Without a stream, such a record is only the end of the WAL.
    let breaks = replication[member]?.breaks.after(first.at) ?? []
    return breaks.allSatisfy { $0.kind == .replicationReceiverStopped } ? same.ends : []
  }
}
