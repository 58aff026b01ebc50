import Model

// A replica whose server does not finish its start.

extension ReplicaTrouble {
  /// A longer start counts as trouble, in seconds.
  private static let longestStart = 120.0

  /// Recovery that takes minutes, unless the member was just copied and has much WAL to replay.
  var longStarts: [Disturbance] {
    let signs: [EventKind] = [.serverRefusedSession, .agentTaskRunning, .recoveryProgress, .serverReadyReadOnly]
    return (tracks.servers[member]?.changes ?? []).compactMap { span in
      guard span.state == .starting, !isInitialising, !isLeader(at: span.from), !isBeingBuilt(at: span.from),
        let last = occurrences.of(signs, member: member, in: span.untilNext).last,
        last.at.seconds(since: span.from) > Self.longestStart
      else { return nil }
      return trouble(from: span.from, to: recovery(after: span.from), by: span.began, last)
    }
  }

  /// States that need an operator: replay that is paused until a setting is changed, and a failed pg_rewind.
  var stuckRecoveries: [Disturbance] {
    let pauses = occurrences.of(.recoveryPaused, member: member).filter { $0.reason == .parameters }
    return [pauses, occurrences.of(.rewindFailed, member: member)].compactMap { lines in
      lines.first { !isLeader(at: $0.at) }.map { trouble(from: $0.at, to: recovery(after: $0.at), by: $0) }
    }
  }
}
