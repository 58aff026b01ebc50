import Algorithms
package import Model

/// The end of all members by one order or one event, as with `docker compose stop`.
///
/// Open incidents end here, and afterwards the cluster needs the same evidence as at its first start.
package struct StackStop: Hashable, Sendable, Timed {
  package let at: Instant
  /// For each member its stop, or else its next start; then a line of the DCS, if the DCS stopped too.
  let evidence: [Occurrence]

  /// Whether no member has a line about it, and only the ends of the programs around them suggest it.
  var isPresumed: Bool { evidence.allSatisfy { $0.member == nil } }
}

/// Finds the moments at which all members of Patroni ended together.
struct StackStopFinder {
  let members: [String]
  let occurrences: Occurrences
  let agents: [String: AgentHistory]
  let leadership: Leadership
  let store: StoreHistory
  let timing: Timing
  /// Whether the members' lines are those of a Compose project, whose log has all services.
  let isOfCompose: Bool

  /// The end of one member.
  private struct End {
    /// When the others may have been stopped by the same order.
    let time: Window
    /// The member's next start; nil if there is none.
    let nextStart: Instant?
    let by: Occurrence
  }

  private static let stopKinds: [EventKind] = [.serverShutdownRequested, .agentStopping, .runtimeExited]
  static let startKinds: [EventKind] = [
    .agentStarted, .agentServerDown, .serverStartRequested, .serverStarting,
  ]

  /// In time order.
  func stops() -> [StackStop] {
    var stops: [StackStop] = []
    var restarted = Window.always.from
    for instant in members.flatMap(possibleStops).sorted().uniqued() where instant > restarted {
      let ends = endsOfAll(near: instant)
      guard let stop = stop(with: ends, near: instant) else { continue }
      stops.append(stop)
      guard let nextStart = ends.compactMap(\.nextStart).min() else { return stops }
      restarted = max(nextStart, ends.map(\.time.from).max() ?? nextStart)
    }
    return stops + [unloggedStop(after: restarted)].compacted()
  }

  /// A member's stops and the last rounds before its starts, while it leads or the leader is down already.
  private func possibleStops(of member: String) -> [Instant] {
    let logged = occurrences.of(Self.stopKinds, member: member).map(\.at)
    let silent = occurrences.of(Self.startKinds, member: member).compactMap {
      agents[member]?.lastRound(in: .upTo($0.at))?.at
    }
    return (logged + silent).filter { instant in
      guard let leader = leadership.terms.last(upTo: instant)?.member, leader != member else { return true }
      return isDown(leader, at: instant)
    }
  }

  /// Empty if a member kept running; a member that was already down contributes no end.
  private func endsOfAll(near instant: Instant) -> [End] {
    var ends: [End] = []
    for member in members {
      if let end = end(of: member, near: instant) {
        ends.append(end)
      } else if !isDown(member, at: instant) {
        return []
      }
    }
    return ends
  }

  /// Two members may also fail by chance, so the DCS has to end with them, or both have to stop or start at once.
  private func stop(with ends: [End], near instant: Instant) -> StackStop? {
    guard let moment = ends.map(\.time.from).max() else { return nil }
    let areTogether = ends.allSatisfy { end in end.time.contains(moment) && end.nextStart.map { $0 > moment } != false }
    guard areTogether, !hadLeaderFailed(before: moment, since: instant) else { return nil }
    let lines = ends.map(\.by).sorted { $0.index < $1.index }
    let at = min(moment, lines[0].at)
    let lastStart = ends.compactMap(\.nextStart).max() ?? moment
    let meanwhile = Window(from: moment - RuntimeTime.stopGrace, to: lastStart + timing.ttl)
    let ofStore = occurrences.of(.dcsStopping, .dcsStarting, in: meanwhile)
    if !ofStore.isEmpty, store.storeSources.isSubset(of: ofStore.map(\.source)) {
      return StackStop(at: at, evidence: lines + ofStore.prefix(1))
    }
    let isOneOrder = lines.count > 1 && lines.allSatisfy { $0.at <= lines[0].at + Slack.report }
    return isOneOrder || lines.count > 2 ? StackStop(at: at, evidence: lines) : nil
  }

  private func hadLeaderFailed(before moment: Instant, since instant: Instant) -> Bool {
    let before = Window(from: min(instant, moment - Slack.report) - Slack.stamp, to: moment - Slack.report)
    return occurrences.contains(.replicationBroken, in: before)
      || occurrences.contains(.leaderDemoting, .leaderDemoted, in: Window(from: before.from, to: moment))
  }

  private func end(of member: String, near instant: Instant) -> End? {
    let near = Window(from: instant, to: instant).widened(bySeconds: timing.round + Slack.step)
    let stop = occurrences.of(Self.stopKinds, member: member, in: near).first { !$0.isAgentKilled }
    let later = Window(from: instant + Slack.tick, to: nil)
    let start = Self.startKinds.compactMap { occurrences.first($0, member: member, in: later) }.min { $0.at < $1.at }
    let round = agents[member]?.lastRound(in: start.map { .upTo($0.at) } ?? .always)
    if let stop {
      // A search may have left out the rounds and the start, but not the next takeover.
      let takeover = occurrences.last(.leaderAcquired, member: member, in: start.map { .upTo($0.at) } ?? .always)
      let keptRunning = [round, takeover].compacted().contains { $0.at > stop.at + Slack.step }
      let time = Window(from: stop.at, to: stop.at + RuntimeTime.stopGrace)
      return keptRunning ? nil : End(time: time, nextStart: start?.at, by: stop)
    }
    guard let start, let round, near.contains(round.at) else { return nil }
    return End(time: Window(from: round.at, to: round.at + timing.round + Slack.step), nextStart: start.at, by: start)
  }

  /// Whether a member's Patroni had fallen silent long before an instant, and is next heard with a start, if at all.
  private func isDown(_ member: String, at instant: Instant) -> Bool {
    guard let agent = agents[member], agent.isRegular, let last = agent.lastSign(upTo: instant),
      instant > last.at + agent.pace.overdue
    else { return false }
    guard let next = agent.signs.first(after: instant) else { return true }
    let firstLines = Window(from: next.at, to: next.at + Slack.report)
    return !agent.starts.within(firstLines).isEmpty
      || occurrences.contains(Self.startKinds, member: member, in: firstLines)
  }

  /// A stop that only the DCS and a proxy or pooler log, while no member complains about the DCS.
  ///
  /// Patroni does not log its own end, and PostgreSQL may log into files.
  private func unloggedStop(after restart: Instant) -> StackStop? {
    let lost = store.lostMembers.map(\.by).filter { $0.kind == .dcsStopping }
    guard isOfCompose, let storeEnd = lost.last, storeEnd.at > restart, store.storeSources == Set(lost.map(\.source))
    else { return nil }
    // Compose stops one service after the other, and waits for each.
    let order = Window(from: storeEnd.at - 3 * RuntimeTime.stopGrace, to: nil)
    let lastSigns = members.compactMap { agents[$0]?.signs.last }
    guard let lastSign = lastSigns.max(by: { $0.at < $1.at }), order.contains(lastSign.at),
      lastSign.at <= storeEnd.at + Slack.step, !occurrences.contains(.runtimeExited, in: order),
      let entrance = occurrences.last(.proxyStopping, .proxyStarting, .poolerStopping, .poolerStarting, in: order),
      [.proxyStopping, .poolerStopping].contains(entrance.kind)
    else { return nil }
    return StackStop(at: storeEnd.at, evidence: [entrance, storeEnd])
  }
}

extension ClusterTracks {
  /// The last stop of the whole stack, if this member has neither started nor logged since.
  func lastingStackStop(of member: String) -> StackStop? {
    guard let stop = stackStops.last, let last = log.occurrences.last(of: member, where: \.isWrittenByMember),
      last.at <= stop.at + RuntimeTime.stopGrace + Slack.report
    else { return nil }
    let later = Window(from: stop.at + Slack.tick, to: nil)
    let hasStarted =
      log.occurrences.contains(StackStopFinder.startKinds, member: member, in: later)
      || agents[member]?.starts.after(stop.at).isEmpty == false
    return hasStarted ? nil : stop
  }

  /// Whether the whole stack was stopped, and no member has been started since.
  package var isStackStopped: Bool {
    !stackStops.isEmpty && log.directory.members.filter(log.isHeard).allSatisfy { lastingStackStop(of: $0) != nil }
  }
}
