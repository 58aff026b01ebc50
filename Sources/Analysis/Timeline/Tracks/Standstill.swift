import Algorithms
import Model

/// A silence of an agent after which the same process went on.
public struct Standstill {
  /// The agent's last line before the silence.
  public let last: Occurrence
  public let silence: Window

  /// A longer silence is more likely to be lines that were left out, in seconds.
  fileprivate static let longest = 600.0

  fileprivate init(after last: Occurrence, until end: Instant) {
    self.last = last
    silence = Window(from: last.at, to: end)
  }

  /// The standstill that let a leader's lock expire; nil if any line shows trouble with the DCS.
  init?(before failure: Occurrence, in occurrences: Occurrences, timing: Timing) {
    guard let member = failure.member, !occurrences.hasStoreTrouble(around: failure.at),
      let beat = occurrences.last(.agentHeartbeat, member: member, in: .upTo(failure.at))
    else { return nil }
    let round = occurrences.list(ofMember: member).after(index: beat.index).prefix { $0.index < failure.index }
    // A line without a time of its own has that of the line before it.
    let lines = [beat] + round.filter { $0.role == .agent && $0.hasOwnTime } + [failure]
    let lengths = min(timing.ttl - Slack.report, Self.longest)...Self.longest
    let gap = lines.adjacentPairs().first { lengths.contains($1.at.seconds(since: $0.at)) && $1.folded == nil }
    guard let (last, next) = gap else { return nil }
    (self.last, silence) = (last, Window(from: last.at, to: next.at))
  }
}

extension ClusterTracks {
  /// The pauses after a heartbeat that end with a late round of Patroni or a timeout of the WAL receiver.
  ///
  /// Patroni logs a late round as `Loop time exceeded, rescheduling immediately.`
  package func standstills(of member: String) -> [Standstill] {
    guard let agent = agents[member], agent.isRegular else { return [] }
    return log.occurrences.of([.agentSlow, .replicationReceiverStopped], member: member).compactMap { late in
      if late.kind == .replicationReceiverStopped { return standstill(endedBy: late) }
      let waking = agent.signs.within(Window(from: late.at - Slack.peer, to: late.at))
      guard let last = agent.signs[..<waking.startIndex].last(where: \.hasOwnTime), last.kind == .agentHeartbeat,
        late.at > last.at + Slack.peer + agent.pace.overdue,
        waking.allSatisfy({ $0.folded == nil && $0.kind != .dcsUnreachable })
      else { return nil }
      return Standstill(after: last, until: late.at)
    }
  }

  /// The pause of a standby's agent that ends with PostgreSQL's `terminating walreceiver due to timeout`.
  func standstill(endedBy failure: Occurrence) -> Standstill? {
    guard failure.kind == .replicationReceiverStopped, failure.reason == .timeout, failure.hasOwnTime,
      let agent = failure.member.flatMap({ agents[$0] }), agent.isRegular
    else { return nil }
    let waking = agent.signs.within(Window(from: failure.at - Slack.peer, to: failure.at + agent.pace.round))
    guard let next = waking.first, next.folded == nil, next.kind != .dcsUnreachable,
      let last = agent.signs[..<waking.startIndex].last, last.kind == .agentHeartbeat, last.hasOwnTime,
      case let length = failure.at.seconds(since: last.at), length > agent.pace.expiry, length <= Standstill.longest
    else { return nil }
    return Standstill(after: last, until: failure.at)
  }

  /// Whether a leader failed to renew its lock after a pause; its late loop shows that no lines are missing there.
  public func hasLostLockInStandstill(_ member: String, in window: Window) -> Bool {
    guard let failure = log.occurrences.first(.leaderRenewFailed, member: member, in: window),
      let standstill = Standstill(before: failure, in: log.occurrences, timing: timing)
    else { return false }
    let waking = Window(from: standstill.silence.from, to: failure.at + timing.lateRound)
    return log.occurrences.contains(.agentSlow, member: member, in: waking)
  }
}
