import Algorithms
import Model

/// Measures what an incident did to clients; their own lines are worth more than those of proxies and servers.
struct ImpactReader {
  let facts: IncidentFacts

  func impact() -> Impact {
    let seen = windows(facts.writeOutages)
    let writes = seen.isEmpty ? unobservedWriteOutages : seen
    let reads = windows(facts.readOutages)
    let (failedWrites, failedReads) = (failures(facts.writeOutages), failures(facts.readOutages))
    let errors = failedWrites.merging(failedReads, uniquingKeysWith: +).map { ErrorCount(text: $0, count: $1) }
    return Impact(
      writeOutage: longest(writes),
      otherWriteOutages: allButLongest(writes),
      readOutage: longest(reads),
      otherReadOutages: allButLongest(reads),
      readOnlyWindow: readOnlyWindow,
      routingOutage: routingOutage,
      failedWrites: facts.hasClients ? failedWrites.values.reduce(0, +) : nil,
      failedReads: facts.hasClients ? failedReads.values.reduce(0, +) : nil,
      errors: errors.sorted { ($1.count, $0.text) < ($0.count, $1.text) },
      lostWrites: LostWritesReader.worst(in: facts),
      dualPrimary: dualPrimary
    )
  }

  // MARK: - Outages

  private func windows(_ outages: [ClientOutage]) -> [ImpactWindow] {
    outages.filter(\.window.from.isDated).map { outage in
      let earliest = outage.lastGood?.earliest ?? outage.window.from
      let latest = outage.lastGood?.latest ?? outage.window.from
      // Without a success before it, the client may have failed or waited for any time.
      let isOpen = outage.lastGood == nil
      let minimum =
        isOpen
        ? outage.window.seconds
        : (outage.heardUntil ?? outage.firstGood?.earliest).map { max(0, $0.seconds(since: latest) - outage.rhythm) }
      let maximum = isOpen ? nil : outage.firstGood?.latest.seconds(since: earliest)
      return window(outage.window, minimum ?? facts.lastAt.seconds(since: latest), maximum, by: .client)
    }
  }

  private func window(_ span: Window, _ minimum: Double, _ maximum: Double?, by observer: Observer) -> ImpactWindow {
    ImpactWindow(
      from: span.from,
      to: span.to,
      duration: span.seconds,
      minimum: minimum.roundedToMilliseconds,
      maximum: maximum?.roundedToMilliseconds,
      observedBy: observer
    )
  }

  private func longest(_ windows: [ImpactWindow]) -> ImpactWindow? {
    windows.max { ($0.duration ?? .infinity) < ($1.duration ?? .infinity) }
  }

  private func allButLongest(_ windows: [ImpactWindow]) -> [ImpactWindow] {
    let longest = longest(windows)
    return windows.filter { $0 != longest }
  }

  /// Whether the lines show when the old primary was lost and when the new one took over.
  ///
  /// A member that only reads about the change in the DCS later shows neither.
  private var showsBothEnds: Bool {
    guard let change = facts.change else { return true }
    let isWitnessed =
      facts.observations.isLogging(change.oldPrimary) || change.isWitnessed
    return isWitnessed && change.faultAt < change.acquiredAt
      && (facts.observations.isLogging(change.newPrimary, around: change.acquiredAt)
        || facts.milestones.routedAt != nil)
  }

  /// Without client lines, the lines of servers and proxies have to show when writes did not work.
  private var unobservedWriteOutages: [ImpactWindow] {
    // The leader's own lines may end before it stepped down.
    if facts.kind == .dcsOutage, !facts.hasClients, !affectsWrites, let routingOutage { return [routingOutage] }
    if !facts.hasClients, mayHaveWorkedOn { return routingOutage.map { [$0] } ?? [] }
    guard !facts.hasClients, affectsWrites, showsBothEnds, let fault = lossOfWrites, fault.isDated else { return [] }
    let back = [facts.milestones.writableAt, facts.milestones.routedAt].compactMap { $0 }.max()
    let end = facts.status == .ongoing ? nil : back ?? facts.draft.serviceEnd
    // If the new primary accepted writes before the old one stopped, there was no time without writes.
    if let end, end < fault { return [] }
    let doubt = isLossUnseen ? 0 : Slack.stamp
    return withoutWork(in: Window(from: fault, to: end)).map { span in
      let length = span.seconds ?? facts.lastAt.seconds(since: span.from)
      let minimum = length - (lossDoubt(at: span.from) ?? (span.to == nil ? 0 : doubt))
      return window(span, max(0, minimum), nil, by: observer)
    }
  }

  /// Whether only the old primary's agent is known to have failed, so that its server may have taken writes all along.
  private var mayHaveWorkedOn: Bool {
    if facts.kind == .primaryOutage, facts.draft.all(.primaryInterruption).contains(where: \.isFreeLock),
      let old = facts.oldPrimary
    {
      let end = facts.draft.serviceEnd ?? facts.lastAt
      return facts.servers[old]?.writableSpans.last(upTo: facts.start)?.window.contains(end) == true
        && facts.agents[old]?.lastSign(upTo: end).map { $0.at >= facts.start } == true
    }
    guard let change = facts.draft.changes.first,
      facts.observations.serverState(of: change.oldPrimary, at: change.acquiredAt).isWritable,
      !change.endedStream
    else { return false }
    let (old, span) = (change.oldPrimary, Window(from: change.faultAt, to: change.acquiredAt))
    return facts.observations.unansweredRequest(to: old, in: span) != nil
      || facts.observations.isLeftRunning(old, at: change.acquiredAt)
      || facts.agentStall != nil || facts.agents[old]?.track.shown(at: change.acquiredAt) == .running
  }

  /// Whose lines show the outage if no client's do.
  private var observer: Observer {
    if facts.kind == .routingOutage { return .proxy }
    if facts.refusal != nil || facts.newPrimary.flatMap({ facts.servers[$0] })?.hasServerLog == true { return .server }
    if facts.hasAgents { return .cluster }
    return facts.proxies.transitions.isEmpty && facts.servers.values.contains(where: \.hasServerLog) ? .server : .proxy
  }

  /// How much longer the primary may have worked if its loss is dated by its last heartbeat, or by the last renewal of
  /// its lock, in seconds.
  private func lossDoubt(at loss: Instant) -> Double? {
    guard let old = facts.oldPrimary, let agent = facts.agents[old], let beat = agent.lastRound(in: .upTo(loss)) else {
      return nil
    }
    let isLogged = facts.observations.lastSign(of: old, upTo: loss)?.at == loss
    let isRenewal = !isLogged && facts.observations.lastRenewal(by: old, upTo: loss + facts.timing.ttl) == loss
    return beat.at == loss || isRenewal ? agent.pace.round : nil
  }

  /// The span without the times in which all was back for some seconds before something failed again.
  private func withoutWork(in span: Window) -> [Window] {
    let troubles = facts.draft.disturbances.filter { !$0.isReplicas }
    let stops = troubles.map(\.window)
    // After other trouble, no line tells when clients had their way again.
    let ended: [Disturbance.Kind] = [.primaryInterruption, .routing, .proxyRestart, .poolerDown, .poolerFailing]
    guard troubles.allSatisfy({ ended.contains($0.kind) }) else { return [span] }
    var (parts, back) = ([span], span.from)
    for (stop, next) in stops.adjacentPairs() {
      guard let end = stop.to else { break }
      back = max(back, end)
      guard back > span.from, next.from.seconds(since: back) >= Horizon.delay, span.contains(next.from) else {
        continue
      }
      parts[parts.count - 1].to = back
      parts.append(Window(from: next.from, to: span.to))
    }
    return parts
  }

  /// Whether the primary was already lost when the log began: neither the first sign of the loss nor a line before it
  /// shows a working primary.
  private var isLossUnseen: Bool {
    guard facts.change?.isPlanned != true, facts.beginsUnseen else { return false }
    // A primary that cannot reach the DCS works until it steps down.
    if facts.draft.all(.leaderWithoutStore).first?.start == facts.start { return false }
    let loss = (facts.change?.faultEvidence ?? facts.draft.disturbances.first { $0.stopsWrites }?.evidence)?.first
    return loss?.endsWork != true
  }

  /// When the old primary stopped accepting writes, by its own lines; else when it was lost.
  ///
  /// Nil if it was still primary when the new one accepted writes.
  private var lossOfWrites: Instant? {
    guard let fault = facts.milestones.faultAt else { return nil }
    guard let old = facts.oldPrimary, let spans = facts.servers[old]?.spans,
      let index = spans.firstIndex(where: { $0.state == .primary && ($0.to.map { $0 >= fault } ?? true) }),
      let end = spans[index].to, index + 1 < spans.count,
      [.stopping, .recovery, .resetting].contains(spans[index + 1].state)
    else {
      // A leader without the DCS works until it steps down.
      let isStoreFirst = facts.kind == .dcsOutage && facts.change == nil
      return max(fault, (isStoreFirst ? facts.episode(.stepDown, of: facts.oldPrimary)?.first.at : nil) ?? fault)
    }
    let loss = max(fault, end)
    if facts.change != nil, let writable = facts.milestones.writableAt, loss >= writable { return nil }
    return loss
  }

  private var affectsWrites: Bool {
    if facts.change?.isStandby == true || facts.isInStandbyCluster || facts.draft.endsAsStandby { return false }
    return switch facts.kind {
    case .failover, .switchover, .primaryOutage, .routingOutage: true
    // A second primary takes no writes away.
    case .splitBrain: facts.draft.disturbances.contains { $0.kind != .strayPrimary && !$0.isReplicas }
    // The sessions that fill a pool can still write.
    case .poolerOutage:
      facts.draft.disturbances.flatMap(\.evidence).contains { ![.waitTimeout, .tooMany].contains($0.reason) }
    case .dcsOutage: facts.draft.has(.primaryInterruption)
    // The last refusal is not the end of it.
    case .saturation: facts.refusal?.reason == .transactionIDs && facts.status == .ongoing
    case .replicaOutage, .bootstrapFailure: false
    }
  }

  // MARK: - What clients met

  /// From the first to the last write that a server refused because it was in recovery.
  private var readOnlyWindow: ImpactWindow? {
    guard let refused = facts.refusedWrites else { return nil }
    let (first, last, isClient) = (refused.first, refused.last, refused.trouble == .failedWrite)
    let minimum = max(0, last.earliest.seconds(since: first.latest))
    let maximum = last.latest.seconds(since: first.earliest)
    return window(Window(from: first.at, to: last.at), minimum, maximum, by: isClient ? .client : .server)
  }

  private var routingOutage: ImpactWindow? {
    let spans = facts.draft.all(.routing).map(\.window)
    guard let span = spans.max(by: { ($0.seconds ?? .infinity) < ($1.seconds ?? .infinity) }) else { return nil }
    let minimum = span.seconds.map { max(0, $0 - Slack.stamp) } ?? facts.lastAt.seconds(since: span.from)
    return window(span, minimum, span.seconds.map { $0 + Slack.stamp }, by: .proxy)
  }

  /// The number of failed operations by error, with the lines that were folded into others.
  private func failures(_ outages: [ClientOutage]) -> [String: Int] {
    guard let start = outages.map(\.window.from).min() else { return [:] }
    var counts: [String: Int] = [:]
    var previous: [SourceID: String] = [:]
    for line in outages.flatMap(\.failures) where !facts.observations.shows(.failedConnection, line) {
      let error = line[.error] ?? "unknown"
      let before = previous.updateValue(error, forKey: line.source)
      counts[error, default: 0] += 1
      // A run that began earlier holds failures of other incidents.
      guard let run = line.folded, line.latest - Double(run.milliseconds) / 1000 >= start else { continue }
      // Lines are folded whatever their error is.
      counts[before == error ? error : "unknown", default: 0] += run.count
    }
    return counts
  }

  private var dualPrimary: DualPrimaryVerdict {
    let strays = facts.draft.all(.strayPrimary)
    // The lock alone shows no primary, as its holder may lead a standby cluster.
    let isShown = strays.compactMap(\.evidence.last).contains {
      !$0.marks(.lockRead) || facts.observations.writableLeader(at: $0.at) != nil
    }
    if isShown { return .proven }
    let verdict = DualPrimaryReader(observations: facts.observations).verdict(
      on: facts.draft.changes,
      overlap: facts.overlap
    )
    return strays.isEmpty || verdict == .proven ? verdict : .possible
  }
}

extension IncidentFacts {
  /// The writes that servers in recovery refused, by the lines of servers or clients.
  var refusedWrites: Episode? {
    let span = Window(from: start - Slack.step, to: draft.serviceEnd ?? window.to)

    // Servers print milliseconds and clients whole seconds, so the servers' lines are preferred.
    return episode(.readOnlyWrite, in: span) ?? episode(.failedWrite, in: span)?.because(.readOnly)
  }
}
