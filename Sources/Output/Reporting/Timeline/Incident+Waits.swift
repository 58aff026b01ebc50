import Model

extension Impact {
  /// Whether a client saw both ends of a single outage, so that title and timeline say all there is about clients.
  var isPlain: Bool {
    guard let outage = writeOutage, otherWriteOutages.isEmpty else { return false }
    return outage.observedBy == .client && outage.to != nil && !outage.isLowerBound
  }
}

extension Phase {
  /// How long it took, or has taken so far.
  var seconds: Double { duration ?? minimum ?? 0 }
}

extension Incident {
  /// The waits that are over, and that made up a good part of an outage that was not brief.
  var longWaits: [DowntimeSegment] {
    let total = downtime.reduce(0) { $0 + ($1.duration ?? 0) }
    guard total >= 5 else { return [] }
    return downtime.filter { !$0.isVague && $0.duration ?? 0 >= total / 5 }
  }

  /// Whether the wait began with the outage, at a time that the log only bounds.
  func isStartVague(of wait: DowntimeSegment) -> Bool {
    impact.writeOutage.map { $0.isStartVague && $0.from == wait.from } ?? false
  }

  /// Whether no client shows when writes stopped, and the fault was logged well before the line that proves the stop.
  var mayOutageBeginEarlier: Bool {
    guard let outage = impact.writeOutages.first, outage.observedBy != .client, !outage.isStartVague else {
      return false
    }
    return outage.from.seconds(since: milestones.faultAt ?? startedAt) > 2
  }

  /// Whether a wait may have begun before the outage is known to have.
  func mayBeginEarlier(_ wait: DowntimeSegment) -> Bool {
    mayOutageBeginEarlier && wait.from.seconds(since: impact.writeOutages.first?.from ?? wait.from) < 1
  }
}

extension DowntimeSegment {
  /// An outage is counted from the last write, a moment before the phase in which it waits.
  func isSameTime(as phase: Phase) -> Bool {
    guard let to, let end = phase.to, phase.duration != nil else { return false }
    return (-1..<2).contains(phase.from.seconds(since: from)) && abs(end.seconds(since: to)) < 1
  }
}
