import Model

extension Observations {
  /// For each member, its stop or else its next start, if all ended together near an instant; nil otherwise.
  ///
  /// Two members may also fail by chance, so the DCS has to end with them, or all have to stop or start at once.
  func stackStop(near instant: Instant) -> [Occurrence]? {
    let members = directory.members.filter { !leadership.outsiders.contains($0) }
    let ends = members.compactMap { end(of: $0, near: instant) }
    guard manager == .patroni, ends.count == members.count,
      let moment = ends.map(\.time.from).max()
    else { return nil }
    let areTogether = ends.allSatisfy { end in end.time.contains(moment) && end.back.map { $0 > moment } != false }
    let before = Window(from: min(instant, moment - Slack.report) - Slack.stamp, to: moment - Slack.report)
    let hadFailedBefore =
      occurrences.contains(.replicationBroken, in: before)
      || occurrences.contains(.leaderDemoting, .leaderDemoted, in: Window(from: before.from, to: moment))
    let meanwhile = Window(
      from: moment - RuntimeTime.stopGrace,
      to: (ends.compactMap(\.back).max() ?? moment) + timing.ttl
    )
    guard areTogether, !hadFailedBefore else { return nil }
    let lines = ends.map(\.by).sorted { $0.index < $1.index }
    let ofStore = occurrences.of(.dcsStopping, .dcsStarting, in: meanwhile)
    if !ofStore.isEmpty, store.storeSources.isSubset(of: ofStore.map(\.source)) { return lines + ofStore.prefix(1) }
    let isOneOrder = lines.count > 1 && lines.allSatisfy { $0.at <= lines[0].at + Slack.report }
    return isOneOrder ? lines : nil
  }

  /// `time` is when the others may have been stopped by the same order, and `back` is nil without a new start.
  private func end(of member: String, near instant: Instant) -> (time: Window, back: Instant?, by: Occurrence)? {
    let near = Window(from: instant, to: instant).widened(bySeconds: timing.round + Slack.step)
    let stop = occurrences.first(.serverShutdownRequested, .agentStopping, .runtimeExited, member: member, in: near)
    let later = Window(from: instant, to: nil)
    let start = occurrences.first(.agentStarted, .agentServerDown, .serverStartRequested, member: member, in: later)
    let round = agents[member]?.lastRound(in: .upTo(start?.at ?? lastAt))
    if let stop {
      let hasGoneOn = round.map { $0.at > stop.at + Slack.step } == true
      return hasGoneOn ? nil : (Window(from: stop.at, to: stop.at + RuntimeTime.stopGrace), start?.at, stop)
    }
    guard let start, let round, near.contains(round.at) else { return nil }
    return (Window(from: round.at, to: round.at + timing.round + Slack.step), start.at, start)
  }
}
