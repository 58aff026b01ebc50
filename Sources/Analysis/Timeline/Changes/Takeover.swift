import Algorithms
public import Model

extension LeadershipChange {
  /// Whether a standby lost its stream from the old primary.
  public var endedStream: Bool {
    faultEvidence.contains { [.replicationBroken, .replicationTerminated].contains($0.kind) }
  }

  /// The line in which the new primary's stream broke off.
  public var brokenStream: Occurrence? {
    faultEvidence.first { $0.kind == .replicationBroken && $0.member == newPrimary }
  }

  /// Whether another program logged the old primary's loss when it happened, and not only a failed attempt later.
  public var isWitnessed: Bool {
    endedStream || faultEvidence.contains { [.proxyServerDown, .proxySessionEnded, .runtimeExited].contains($0.kind) }
  }
}

extension Occurrence {
  /// Whether a sign of a primary's loss also shows that the primary had worked until then.
  public var showsWorkUntilLoss: Bool {
    if [.replicationBroken, .replicationTerminated, .runtimeExited].contains(kind) { return true }
    return factsBefore.map { $0.writes ?? ($0.leads == true || $0.runs == true) } ?? false
  }
}

extension Changes {
  /// The old primary's clean shutdown, and the line in which the new one had received its WAL to the end.
  public func cleanHandover(in change: LeadershipChange) -> [Occurrence]? {
    let window = Window(from: change.faultAt - Slack.stamp, to: change.acquiredAt + Slack.stamp)
    guard let down = log.occurrences.first(.serverShutDown, member: change.oldPrimary, in: window),
      let ended = log.occurrences.last(.replicationTerminated, .timelineEnded, member: change.newPrimary, in: window)
    else { return nil }
    return [down, ended]
  }

  /// Traces of a change of the primary that the log does not show itself; empty without any.
  public func tracesOfChange(in window: Window, leader: String?, besidesItsPromotion: Bool) -> [Occurrence] {
    let kinds: [EventKind] = [
      .timelineSelected, .timelineDiverged, .rewindStarted, .rewindDiverged, .rewindSucceeded, .rewindFailed,
    ]
    let former = log.occurrences.of(.serverWasShutDown, in: window).filter {
      $0.member != leader && $0.statedRole == nil
    }
    let traces = log.occurrences.of(kinds, in: window).filter {
      !(besidesItsPromotion && $0.kind == .timelineSelected && $0.member == leader)
    }
    return (traces + former).ends
  }

  /// The first line of a new primary that had been down itself and took over soon after its return.
  public func returnOfNewPrimary(in change: LeadershipChange, freeAt free: Instant) -> Occurrence? {
    guard !change.isPlanned else { return nil }
    let span = Window(from: change.faultAt - Slack.step, to: free)
    let signs = tracks.agents[change.newPrimary]?.signs ?? []
    if let exit = log.occurrences.last(.runtimeExited, member: change.newPrimary, in: span) {
      return signs.first(after: exit.at).flatMap { (0..<Slack.report).contains(free.seconds(since: $0.at)) ? $0 : nil }
    }
    // A power failure leaves no line: the agent's next line is that of a start, long after any lock had expired.
    guard let back = signs.first(after: change.faultAt + Slack.step),
      back.at.seconds(since: change.faultAt) > tracks.timing.handover,
      [.agentStarted, .dcsReconnected, .agentServerDown].contains(back.kind)
    else { return nil }
    return (0..<tracks.timing.ttl).contains(free.seconds(since: back.at)) ? back : nil
  }

  /// How far a source's clock may be ahead, in seconds, although its times are not corrected.
  func maximumClockLead(_ source: SourceID) -> Double {
    guard let clock = log.clocks[source], clock.offset == 0 else { return 0 }
    return max(0, clock.upper ?? 0)
  }
}
