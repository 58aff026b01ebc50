import Model

/// A renewal that failed because the leader lock was gone from a DCS that worked.
public struct LostLock {
  public let member: String
  public let failure: Occurrence
  /// The answer of the DCS that shows the lock gone.
  public let answer: Occurrence
  public let stall: Standstill?

  /// Nil unless the line is Patroni's `failed to update leader lock` and no trouble with the DCS explains it.
  init?(at failure: Occurrence, in occurrences: Occurrences, timing: Timing) {
    guard failure.kind == .leaderRenewFailed, let member = failure.member,
      !occurrences.hasStoreTrouble(around: failure.at)
    else { return nil }
    let beat = occurrences.last(.agentHeartbeat, member: member, in: .upTo(failure.at))
    let around = Window(from: failure.at - timing.failover, to: failure.at + timing.ttl)
    let readings = occurrences.of(.agentLockOwner, member: member, in: around)
    let read = readings.last { $0.index < failure.index && $0.index > beat?.index ?? -1 }
    // A silence within a round may also be a request that hangs.
    stall = Standstill(before: failure, in: occurrences, timing: timing).flatMap { $0.last == beat ? $0 : nil }
    let before = Window(from: (beat?.at ?? failure.at) - Slack.step, to: failure.at)
    let gone = occurrences.of(.dcsLeaseLost, member: member, in: before).last { $0.reason == .key }
    // A request that took long may have let the lock expire.
    let isPrompt = read.map { failure.at.seconds(since: $0.at) < Slack.step } ?? (stall != nil)
    let nextRead = readings.first { $0.index > failure.index }
    let reread = nextRead.flatMap { isPrompt && $0[.leader] != $0[.name] ? $0 : nil }
    guard let answer = gone ?? reread else { return nil }
    (self.member, self.failure, self.answer) = (member, failure, answer)
  }
}

extension Occurrences {
  /// Whether any line shows trouble with the DCS that may have made a request fail at this instant.
  func hasStoreTrouble(around instant: Instant) -> Bool {
    let kinds: [EventKind] = [
      .dcsUnreachable, .dcsFailsafe, .dcsQuorumLost, .dcsLeaderLost, .dcsTimedOut, .dcsSpaceExceeded, .dcsSlow,
    ]
    let around = Window(from: instant - StoreTime.aftermath, to: instant + StoreTime.lossNoticed)
    return contains(kinds, member: nil, in: around)
  }
}

extension ClusterTracks {
  /// The lost lock for which a leader steps down.
  public func lostLock(before step: Occurrence) -> LostLock? {
    let before = Window(from: step.at - timing.failover, to: step.at)
    let failure = log.occurrences.last(.leaderRenewFailed, member: step.member, in: before)
    return failure.flatMap { LostLock(at: $0, in: log.occurrences, timing: timing) }
  }

  /// Whether the last line about the lock shows it free, as `Lock owner: None; I am pg1` does; a primary may still run.
  public var isLockFree: Bool {
    guard let last = lock.changes.last, last.state == .free, let line = last.latest, implications.leadersRow == nil
    else { return false }
    return line.reason != .lostRace && log.lastAt.seconds(since: line.at) <= timing.ttl
  }
}
