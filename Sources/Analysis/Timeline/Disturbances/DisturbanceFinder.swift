import Algorithms
import Model

/// Collects all problems in a log, in time order.
struct DisturbanceFinder: ReadsConditions {
  let conditions: Conditions

  var occurrences: Occurrences { log.occurrences }
  var leadership: Leadership { tracks.leadership }

  func disturbances() -> [Disturbance] {
    let changes = leadershipChanges()
    let exhausted = exhaustedPools()
    let found =
      changes.map(disturbance)
      + primaryInterruptions(besides: changes) + unseenInterruptions() + silentLeader() + stalledServers()
      + leadersWithoutStore() + strayPrimaries() + recreations()
      + replicaTroubles() + upstreamComplaints()
      + routing() + entranceStops()
      + shortages(.connectionsExhausted, of: conditions.lackOfConnections())
      + shortages(.diskFull, of: occurrences.of(.faultDiskFull).filter { !mayBeForeign($0) })
      + shortages(.transactionIDsExhausted, of: conditions.wraparounds)
      + shortages(.descriptorsExhausted, of: occurrences.of(.faultFileDescriptors))
      + exhausted + poolerComplaints(besides: exhausted)
      + (bootstrapFailure.map { [$0] } ?? []) + clientOutages()
    let known: [Disturbance] = withStackStops(leaderless(besides: found) + found)
    var all = (known + waitingCommits(besides: known)).filter { !isOfStartup($0) }.map(endedByTable).sorted {
      ($0.start, $0.isTrigger ? 0 : 1) < ($1.start, $1.isTrigger ? 0 : 1)
    }
    for index in all.indices { all[index].number = index }
    return all
  }

  /// A table of a working cluster ends the trouble of its members, but not that of proxies, poolers or clients.
  private func endedByTable(_ disturbance: Disturbance) -> Disturbance {
    let isOfMembers: Bool =
      switch disturbance.kind {
      case .leadershipChange, .stackStop: true
      case .primaryInterruption, .leaderWithoutStore, .replicaTrouble, .strayPrimary:
        disturbance.member.map { tracks.implications.rows[$0] != nil } ?? true
      default: false
      }
    guard isOfMembers, disturbance.window.to == nil, let row = tracks.implications.leadersRow,
      row.at >= disturbance.start
    else { return disturbance }
    var ended: Disturbance = disturbance
    (ended.window.to, ended.hasImpliedEnd) = (row.at, true)
    return ended
  }

  /// Adds each stop of the whole stack, and moves losses dated only by a silence to that stop, to form one incident.
  private func withStackStops(_ found: [Disturbance]) -> [Disturbance] {
    guard !tracks.stackStops.isEmpty else { return found }
    let losses = found.filter { $0.stopsWrites && !$0.isCrash }.sorted { $0.start < $1.start }
    let added = tracks.stackStops.flatMap { disturbances(of: $0, among: losses) }
    let stops = added.filter { $0.kind == .stackStop }
    return added
      + found.map { part in
        guard let next = stops[stops.partitioningIndex { $0.start > part.start }...].first,
          part.window.contains(next.start), mayBegin(part, with: next)
        else { return part }
        var part = part
        part.window.from = next.start
        return part
      }
  }

  /// The stop, which lasts while there is no primary, and the primary's loss if no member has logged it.
  private func disturbances(of stop: StackStop, among losses: [Disturbance]) -> [Disturbance] {
    let reach = tracks.timing.round + Slack.step + RuntimeTime.stopGrace
    let begun = losses[..<losses.partitioningIndex { $0.start > stop.at + reach }]
    if let loss = begun.suffix(4).first(where: { $0.window.to.map { $0 > stop.at } ?? true }) {
      let start = loss.start < stop.at - reach ? stop.at : min(loss.start, stop.evidence[0].at)
      return [Disturbance(.stackStop, in: Window(from: start, to: loss.window.to), by: stop.evidence)]
    }
    guard stop.isPresumed else { return [] }
    let window = Window(from: stop.at, to: nil)
    return [
      Disturbance(.stackStop, in: window, by: stop.evidence),
      Disturbance(.primaryInterruption, of: leadership.leader(at: stop.at), in: window, by: [stop.evidence.last]),
    ]
  }

  /// A standby logs in every round, while a pooler or a proxy that is well may be silent for long before its new start.
  private func mayBegin(_ part: Disturbance, with stop: Disturbance) -> Bool {
    if part.kind == .replicaTrouble { return stop.start < part.start + tracks.timing.lateRound }
    let hasOnlyStart = part.evidence.allSatisfy { [.poolerStarting, .proxyStarting].contains($0.kind) }
    let earlier = Window(from: part.start, to: max(part.start, stop.start - tracks.timing.round))
    let hadClientsFailed = !tracks.clients.writesFailed.within(earlier).isEmpty
    return part.stopsEntrance && hasOnlyStart && !hadClientsFailed
  }

  /// Whether members or a route were only missing because the stack was being started.
  private func isOfStartup(_ found: Disturbance) -> Bool {
    let end = found.window.to ?? log.lastAt
    guard let startup = tracks.startup, startup.contains(end), !tracks.shows(.founding, found.evidence.last),
      [.replicaTrouble, .primaryInterruption, .routing].contains(found.kind)
    else { return false }
    let before = Window.upTo(found.start - Slack.tick)
    let areChecksDue = !startup.contains(end + ProxyTime.poolerAttempt)
    if found.kind == .routing, found.window.to == nil, areChecksDue { return false }
    let signOfWork: EventKind = found.kind == .routing ? .proxyServerUp : .agentHeartbeat
    if occurrences.contains(signOfWork, member: found.member, in: before) { return false }
    let failures: [EventKind] = [.serverStartFailed, .timelineDiverged, .runtimeExited]
    return !occurrences.contains(failures, member: found.member, in: .upTo(end))
  }

  // MARK: - Replicas

  private func replicaTroubles() -> [Disturbance] {
    log.directory.members.filter { !leadership.outsiders.contains($0) }
      .flatMap { ReplicaTrouble(member: $0, conditions: conditions).all }
  }

  /// An unnamed standby keeps asking for WAL that is gone, as only its upstream reports.
  private func upstreamComplaints() -> [Disturbance] {
    let lines = occurrences.of(.replicationWALMissing)
    guard lines.allSatisfy(\.isSaidByUpstream), let first = lines.first, let last = lines.last,
      last.at.seconds(since: first.at) >= Horizon.trouble || log.lastAt.seconds(since: last.at) < Horizon.trouble
    else { return [] }
    return [Disturbance(.replicaTrouble, in: Window(from: first.at, to: nil), by: [first, last])]
  }

  // MARK: - Resources and clients

  /// Events of one kind within this time, in seconds, are one disturbance.
  private static let lull = Horizon.trouble

  /// Groups the lines by member, so that a standby's shortage is not taken for the primary's.
  private func shortages(_ kind: Disturbance.Kind, of lines: [Occurrence]) -> [Disturbance] {
    lines.map(\.member).distinct.flatMap { member in groups(kind, of: lines.filter { $0.member == member }) }.map {
      var shortage = $0
      let leaders = [$0.start, $0.window.to ?? log.lastAt].compactMap(leadership.leader)
      shortage.isOnStandby = $0.member.flatMap(Unnamed.name).map { !leaders.isEmpty && !leaders.contains($0) } == true
      return shortage
    }
  }

  func groups(_ kind: Disturbance.Kind, of lines: [Occurrence]) -> [Disturbance] {
    var result: [Disturbance] = []
    for line in lines {
      // Lines that were only counted fill the time before this one, if there were enough of them.
      let counted = line.folded.map { min(Double($0.milliseconds) / 1000, Double($0.count) * Self.lull) } ?? 0
      // Kubernetes starts a container again after five minutes at most, and nothing is logged in between.
      let isNextStart = kind == .diskFull && result.last?.evidence.last?.index == line.index - 1
      let lull = isNextStart ? RuntimeTime.restartDelay + Self.lull : Self.lull + counted
      if let last = result.indices.last, result[last].window.widened(bySeconds: lull).contains(line.at) {
        result[last].window.to = line.at
        result[last].evidence.append(line)
      } else {
        result.append(Disturbance(kind, of: line.member, in: Window(from: line.at, to: line.at), by: [line]))
      }
    }
    if let last = result.indices.last, isOpen(result[last]) { result[last].window.to = nil }
    return result
  }

  /// Whether a line without a log prefix in a host's journal may be another program's, as the agent works as usual.
  private func mayBeForeign(_ line: Occurrence) -> Bool {
    guard line.role == .agent, line.event.level == nil, let framing = log.sources[line.source]?.framing,
      framing.isOfHost
    else { return false }
    // A traceback follows the agent's own error.
    let before = occurrences.all.within(Window(from: line.at - Slack.stamp, to: line.at)).suffix(20)
    if before.contains(where: { $0.role == .agent && $0.source == line.source && $0.event.level ?? .info >= .error }) {
      return false
    }
    let around = Window(from: line.at, to: line.at).widened(bySeconds: Self.lull)
    return occurrences.contains(.agentHeartbeat, member: line.member, in: around)
  }

  /// Whether a problem may not be over: the log ends with it, or nothing shows that the primary serves clients again.
  private func isOpen(_ found: Disturbance) -> Bool {
    if found.kind == .transactionIDsExhausted, let end = found.window.to {
      // Only a client's write shows the end of a wraparound stop, which would otherwise absorb every later incident.
      let changes = [leadership.terms.last?.from, found.member.flatMap { tracks.servers[$0]?.changes.last?.from }]
      if changes.contains(where: { $0 ?? end > end }) { return false }
    }
    guard let end = found.window.to else { return true }
    if let member = found.member, !conditions.isStandby(member), let harm = conditions.harm(to: member) {
      // A server that has run on since then and now lacks something else has a new problem.
      let isOtherShortage =
        [.faultDiskFull, .faultFileDescriptors, .faultConnectionsExhausted, .serverRefusedWrite].contains(harm.kind)
        && harm.kind != found.evidence.last?.kind && found.isShortage && harm.at > end + Self.lull
      if !isOtherShortage { return true }
    }
    let age = log.lastAt.seconds(since: end)
    let isRefusal = found.kind == .poolerFailing || found.kind == .poolExhausted
    if !isRefusal, age < Self.lull, found.evidence.count > 2 { return true }
    let lastsToEnd = age < Slack.step || (isRefusal && tracks.goesOn(found.evidence))
    return lastsToEnd && conditions.signOfWrites == nil
  }

  /// Failed operations of clients; a mere pause counts only as a part of another problem.
  private func clientOutages() -> [Disturbance] {
    conditions.tracks.clients.outages.all.filter { !$0.isBeforeFirstUse && !$0.isAbandoned }.compactMap { outage in
      guard outage.operation == .write || (outage.failures.count > 1 && !outage.isWithoutParser) else { return nil }
      let evidence = [outage.lastGood] + outage.failures.prefix(4).map(Optional.some) + [outage.firstGood]
      var window = outage.window
      if silences.isCut(outage) { window.to = outage.failures.last?.at }
      return Disturbance(.client, in: window, by: evidence)
    }
  }
}

extension Observations {
  /// The stretches of all tracks in which something was wrong, in time order.
  public var disturbances: [Disturbance] { DisturbanceFinder(conditions: conditions).disturbances() }
}
