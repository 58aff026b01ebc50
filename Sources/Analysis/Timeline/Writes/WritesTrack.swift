import Algorithms
package import Model

/// The times in which writes failed, from the clients' logs where there are any, and from broken links elsewhere.
package struct WritesTrack: Sendable, ReadsConditions {
  /// In time order, and without overlap.
  package internal(set) var outages: [WriteOutage] = []
  /// The span that reaches the end of the log.
  package private(set) var last: StateSpan<Writes>?
  /// Runs of clients' errors that no outage accounts for.
  package internal(set) var unexplained: [[Occurrence]] = []
  /// Runs of clients' errors that name a host which is not the cluster's.
  package internal(set) var elsewhere: [[Occurrence]] = []
  let breaks: [LinkBreak]
  let openOutages: OpenOutages
  var conditions: Conditions { openOutages.conditions }
  /// In time order.
  let standbyLosses: [Instant]
  /// By the number of a disturbance, the last outage that it took part in.
  private var lastOutage: [Int?: Int] = [:]

  package init(_ openOutages: OpenOutages, disturbances: [Disturbance]) {
    self.openOutages = openOutages
    standbyLosses = disturbances.filter(\.affectsOnlyReplica).map(\.start)
    breaks = BreakFinder(conditions: openOutages.conditions).breaks(in: disturbances)
    outages = seenByClients(during: disturbances)
    let crashes = Set<Int?>(disturbances.filter(\.isCrash).map(\.number))
    var unseen: [WriteOutage] = []
    for whole in breaks {
      let seen = outages(overlapping: whole.window).indices
      for index in seen { outages[index].breaks.append(whole) }
      guard let part = unseenPart(of: whole, besides: outages[seen]) else { continue }
      // Between the rounds of a crash loop a primary is hardly reached; those moments are left out of "at least".
      let gap = crashes.contains(part.disturbance) ? Horizon.delay - Slack.tick : Slack.stamp
      if let open = unseen.last?.window, open.widened(bySeconds: gap).overlaps(part.window) {
        unseen[unseen.count - 1].window = open.around([part.window])
        unseen[unseen.count - 1].breaks.append(part)
      } else {
        unseen.append(WriteOutage(window: part.window, breaks: [part]))
      }
    }
    outages = (outages + unseen).sorted { $0.at < $1.at }
    endPausesOfStoppedClients()
    completeByLinks()
    if !openOutages.tracks.clients.outsiders.clients.isEmpty { addErrorsOfUnparsedClients() }
    settleClientWithoutEnd()
    if outages.last.map({ $0.window.to != nil }) ?? true { unexplained += openOutages.tracks.failuresOfSingleWriters }
    last = outages.last.flatMap(openOutages.state(during:)) ?? openOutages.conditions.signOfWrites
    // A table shows that trouble is over, but not that there was none.
    let hadTrouble: Bool = !disturbances.isEmpty || !openOutages.tracks.promotions.isEmpty
    if !hadTrouble, last?.state == .work, last?.began?.kind == .clusterMemberListed { last = nil }
    for (index, outage) in outages.enumerated() {
      for part in outage.breaks { lastOutage[part.disturbance] = index }
    }
  }

  /// Nil if nothing near the end of the log shows whether writes work.
  package var atEnd: Writes? { last.flatMap { $0.basis == .presumed(.outdated) ? nil : $0.state } }

  package func outages(overlapping span: Window) -> ArraySlice<WriteOutage> {
    let later = outages[outages.partitioningIndex { $0.window.to ?? span.from >= span.from }...]
    return span.to.map { later.upTo($0) } ?? later
  }

  /// When a disturbance no longer kept writes from working; nil if the log does not show that.
  package func recovery(from disturbance: Disturbance) -> Instant? {
    if disturbance.kind == .client || disturbance.affectsOnlyReplica { return disturbance.window.to }
    let reach = Window(from: disturbance.start - Slack.client, to: disturbance.window.to.map { $0 + Slack.report })
    let isCutOff = disturbance.kind == .leaderWithoutStore
    var end = disturbance.window.to
    if end == nil, isCutOff {
      end = BreakFinder(conditions: conditions).nextPrimary(after: disturbance.start, besides: disturbance.member)?.at
    }
    let seen = outages(overlapping: reach).lastIndex { $0.client?.isCertain == true }
    if let index = [seen, lastOutage[disturbance.number]].compactMap(\.self).max() {
      let client = outages[index].client.flatMap { $0.isWithoutParser && $0.heardUntil != nil ? nil : $0 }
      return client?.firstGood?.at ?? outages[index].window.to.map { max($0, end ?? $0) }
    }
    // Writes work in failsafe mode, so they do not show that the DCS is back.
    if isCutOff, disturbance.evidence.last?.isFailsafe == true { return end }
    // A write proves a recovery only after the last line of the trouble, which may spare some clients.
    let last = max(disturbance.evidence.last?.at ?? disturbance.start, disturbance.start)
    return end ?? tracks.clients.writesSucceeded.after(last).first { $0.earliest > last }?.at
  }

  /// The part of a break that no client's log covers; nil if clients show the outage, or show that writes worked.
  private func unseenPart(of whole: LinkBreak, besides seen: ArraySlice<WriteOutage>) -> LinkBreak? {
    let clients = tracks.clients
    var part = whole
    let lastWrite = clients.writesSucceeded.last?.at
    guard whole.window.to == nil, lastWrite ?? whole.certainAt <= whole.certainAt + Slack.answer else {
      // A client's later success closes a break whose own end is not logged.
      part.window.to = whole.window.to ?? clients.writesSucceeded.first(after: whole.certainAt + Slack.answer)?.at
      return seen.isEmpty && ![whole.window, part.window].contains(where: clients.wouldShow) ? part : nil
    }
    if let last = seen.last, last.client?.firstGood == nil { return nil }
    part.window.from = max(whole.window.from, lastWrite ?? whole.window.from)
    part.doubt = max(0, whole.certainAt.seconds(since: part.window.from))
    return part
  }

  private func seenByClients(during disturbances: [Disturbance]) -> [WriteOutage] {
    let clients = tracks.clients
    // A cluster that starts has no outage before it first works.
    let certain = clients.outages.of(.write, overlapping: .always).filter { outage in
      !outage.isBeforeFirstUse
        || disturbances.contains { $0.isTrigger && !$0.affectsOnlyReplica && $0.window.overlaps(outage.window) }
    }
    // If a server was down during a longer pause of a client, the client was waiting for it.
    var stops: [ClientOutage: [Window]] = [:]
    for stop in disturbances.filter(\.stopsWrites).map(\.window) {
      for pause in clients.unprovenPauses.of(.write, overlapping: stop)
      where pause.mayBelong(to: stop) || openOutages.isWaiting(in: pause, for: stop) {
        stops[pause, default: []].append(stop)
      }
    }
    let waits = stops.map { $0.caused(by: $1) }.filter { $0.window.seconds != 0 }
    return (certain + waits).map { WriteOutage(window: $0.window, client: $0, breaks: []) }.sorted { $0.at < $1.at }
  }

  /// A client that was stopped with the stack may be started long after it, and waits for nothing until then.
  private mutating func endPausesOfStoppedClients() {
    for (index, outage) in outages.enumerated() {
      guard let client = outage.client, client.failures.isEmpty, let resumed = client.firstGood?.at,
        let stop = tracks.stackStops.within(outage.window).last, let first = outage.breaks.first,
        let repaired = first.window.around(outage.breaks.map(\.window)).to, repaired > stop.at,
        resumed > repaired + ProxyTime.reconnection
      else { continue }
      outages[index] = WriteOutage(window: Window(from: outage.at, to: repaired), breaks: outage.breaks)
    }
  }

  /// Where a client shows failures but not their beginning or their end, the links say when those came.
  private mutating func completeByLinks() {
    for (index, outage) in outages.enumerated() {
      guard let client = outage.client else { continue }
      let whole = outage.window.around(outage.breaks.map(\.window))
      let writes = tracks.clients.writesSucceeded
      if client.lastGood == nil, client.heardFrom == nil, whole.from < outage.at - Slack.step {
        outages[index].window.from = max(whole.from, writes.last(upTo: outage.at)?.at ?? whole.from)
      }
      if let end = client.heardUntil, client.isWithoutParser || client.firstGood == nil {
        let next = client.isWithoutParser ? nil : writes.first(after: end)?.at
        outages[index].window.to = [whole.to, next].compactMap(\.self).min()
      }
    }
    merge()
  }

  /// Joins outages that have grown into each other, and a client's last failures with the loss that others noticed next.
  mutating func merge() {
    outages = outages.sorted { $0.at < $1.at }.reduce(into: []) { all, next in
      // A success between two outages keeps them apart.
      guard let last = all.last, last.client == nil || next.client?.lastGood == nil else { return all.append(next) }
      let isCut = last.breaks.isEmpty && last.client?.isWithoutParser == true && last.client?.heardUntil != nil
      guard last.window.widened(bySeconds: isCut ? ClientTime.timeout : 0).overlaps(next.window) else {
        return all.append(next)
      }
      var client = last.client ?? next.client
      if last.client != nil, let later = next.client {
        client?.failures += later.failures
        client?.firstGood = later.firstGood
        client?.heardUntil = later.heardUntil
      }
      all[all.count - 1] = WriteOutage(
        window: last.window.around([next.window]),
        client: client,
        breaks: (last.breaks + next.breaks).distinct,
        errors: last.errors + next.errors
      )
    }
  }

  /// A client's log may end in failures that show no lasting outage: errors of single statements, or a file's early end.
  private mutating func settleClientWithoutEnd() {
    guard let open = outages.last, open.window.to == nil, let client = open.client else { return }
    if open.breaks.isEmpty, client.failures.allSatisfy(\.isStatementError), conditions.signOfWrites?.basis == .shown {
      outages.removeLast()
    } else if silences.isCut(client), open.breaks.allSatisfy({ $0.window.to != nil }) {
      outages[outages.count - 1].window.to = (open.breaks.map(\.window.to) + [client.failures.last?.at]).compacted()
        .max()
    }
  }
}

extension ClusterTracks {
  /// The last lines of each writer that keeps failing, which the successes of another one would hide.
  fileprivate var failuresOfSingleWriters: [[Occurrence]] {
    let lastSuccesses = Dictionary(clients.writesSucceeded.lazy.map { ($0.source, $0.index) }) { $1 }
    guard lastSuccesses.count > 1 else { return [] }
    let failures = log.occurrences.of(.clientWriteFailed, .clientConnectFailed).filter {
      $0.index > lastSuccesses[$0.source] ?? .max && !$0.isStatementError
    }
    return Dictionary(grouping: failures, by: \.source).values.filter(keepsFailing).sorted { $0[0].index < $1[0].index }
  }
}
