import Algorithms
import Model

/// The errors of clients without a parser: an outage that they show lasts until they end.
extension WritesTrack {
  /// Gives the errors to the outages that account for them, or makes outages of them.
  mutating func addErrorsOfUnparsedClients() {
    if let last = outages.last, last.client?.isWithoutParser == true, last.client?.firstGood == nil, last.breaks.isEmpty
    {
      unexplained.append(last.client?.failures ?? [])
    }
    let reads = tracks.clients.outages.of(.read, overlapping: Window(from: log.lastAt, to: nil))
    let failingReads = reads.filter { $0.isWithoutParser && !$0.isBeforeFirstUse && tracks.keepsFailing($0.failures) }
    unexplained += failingReads.map(\.failures)
    let runs: [[Occurrence]] = tracks.clients.errorRuns.flatMap(parts)
    // A client that has failed with the cluster knows it under the name in its errors.
    let tied = Set(runs.filter(beginsWithOutage).map { $0[0].source })
    for run in runs {
      let client: ClientSources.Client? = tracks.clients.outsiders.clients[run[0].source]
      guard let host = client?.otherHost, !tied.contains(run[0].source) else {
        add(run)
        continue
      }
      guard run.lineCount >= ClientSources.fewestFailures else { continue }
      if log.topology.mayBeAlias(host) { unexplained.append(run) } else { elsewhere.append(run) }
    }
    unexplained += tracks.clients.answeredRuns.filter { $0.lineCount >= ClientSources.fewestFailures }
    merge()
  }

  /// Whether a client's failures may go on beyond the end of the log.
  package func isUnended(_ run: [Occurrence]) -> Bool {
    guard let last = run.last else { return false }
    let hasSucceeded = tracks.lastSuccess(of: last.source)?.index ?? -1 > last.index
    return !hasSucceeded && (tracks.keepsFailing(run) || log.lastAt < last.at + ClientTime.timeout)
  }

  /// Splits a run of errors at pauses that no outage explains, because the client presumably worked during those.
  private func parts(of run: [Occurrence]) -> [[Occurrence]] {
    guard !outages(overlapping: run.period).isEmpty else { return [run] }
    let pace = run.adjacentPairs().map { $1.at.seconds(since: $0.at) }.filter { $0 > Slack.burst }.median ?? 0
    let longest = min(pace * 2 + Slack.step, [Occurrence].usualPause)
    return run.runs { earlier, later in
      let broken = outages(overlapping: Window(from: earlier.at, to: later.at)).map {
        min($0.window.to ?? later.at, later.at).seconds(since: max($0.at, earlier.at))
      }
      return later.at.seconds(since: earlier.at) - broken.reduce(0, +) <= longest
    }
  }

  private func beginsWithOutage(_ run: [Occurrence]) -> Bool {
    !outages(overlapping: Window(from: run[0].at - Slack.report, to: run[0].at + PatroniDefaults.ttl)).isEmpty
  }

  /// Adds a run of a client's errors to the outages near it, to a new outage, or to `unexplained`.
  private mutating func add(_ run: [Occurrence]) {
    // The client's own words may be about any service.
    let isUnclear: Bool = tracks.clients.outsiders.clients[run[0].source]?.mayUseOtherService == true
    if !isUnclear { addQuickTakeover(during: run) }
    let near: Range<Int> = outages(overlapping: run.period.widened(bySeconds: Slack.report)).indices
    // After the repair of a link, a proxy's checks and a pooler's retries still take their time.
    let reach: Window? = near.first.map {
      outages[$0].window.around(outages[near].map(\.window)).widened(bySeconds: ProxyTime.reconnection)
    }
    let isWithin: Bool = run.ends.allSatisfy { reach?.contains($0.at) == true }
    let alone: [Occurrence] = partWithoutOtherWriter(of: run)
    let isOutage: Bool = !isUnclear && !isOfStart(run) && showsOutage(alone)
    let goesOn: Bool =
      tracks.keepsFailing(run) && tracks.lastSuccess(of: run[0].source)?.index ?? -1 < run[run.count - 1].index
    if isOutage, !isWithin { return insertOutage(shownBy: alone, goesOn: goesOn) }
    if !isUnclear { share(run, among: near, isWithin: isWithin) }
    if isWithin, reach?.to == nil || !goesOn || hasWritten(after: run) { return }
    // Errors that the repair explains may have ended with it, once the next one is overdue.
    let isOverdue: Bool = run.nextDue.map { log.lastAt > $0 } ?? false
    if isOutage, !isOverdue { return insertOutage(Window(from: alone[0].at, to: nil), errors: []) }
    if raisesQuestion(run, isUnclear: isUnclear, isNearOutage: !near.isEmpty) { unexplained.append(run) }
  }

  /// Without the logs of servers and proxies, no link is seen to break in a quick change of the leader.
  private mutating func addQuickTakeover(during run: [Occurrence]) {
    let span: Window = run.period
    guard let takeover = log.occurrences.first(.leaderAcquired, in: span.widened(bySeconds: Slack.step)),
      run.count > 1, span.seconds ?? 0 < Horizon.series,
      log.occurrences.contains(.agentHeartbeat, in: .upTo(span.from)),
      outages(overlapping: span.widened(bySeconds: Slack.report)).isEmpty, !tracks.clients.wouldShow(span)
    else { return }
    insertOutage(span.around([Window(from: takeover.at, to: takeover.at)]), errors: [])
  }

  /// Gives each outage its errors, and lets it last as long as they do unless a success has ended it.
  private mutating func share(_ run: [Occurrence], among near: Range<Int>, isWithin: Bool) {
    for index in near {
      let next = index + 1 < near.upperBound ? outages[index + 1].at - Slack.step : nil
      let from = index == near.first ? run[0].at : outages[index].at - Slack.step + Slack.tick
      let own = run.within(isWithin ? Window(from: from, to: next) : outages[index].window)
      outages[index].errors = (outages[index].errors + own).sorted { $0.index < $1.index }
      guard outages[index].client?.firstGood == nil, let first = own.first, let last = own.last else { continue }
      outages[index].window = outages[index].window.around([Window(from: first.at, to: last.at)])
    }
  }

  private mutating func insertOutage(shownBy run: [Occurrence], goesOn: Bool) {
    insertOutage(Window(from: run[0].at, to: goesOn ? nil : run.period.to), errors: run)
  }

  private mutating func insertOutage(_ window: Window, errors: [Occurrence]) {
    outages.insert(
      WriteOutage(window: window, breaks: [], errors: errors),
      at: outages.partitioningIndex { $0.at > window.from }
    )
    merge()
  }

  /// One client's failures are no outage while another one writes.
  private func partWithoutOtherWriter(of run: [Occurrence]) -> [Occurrence] {
    let clients: ClientHistory = tracks.clients
    let lastWrite: Instant? = clients.writesSucceeded.within(run.period.widened(bySeconds: -Slack.step)).last?.at
    let rest: [Occurrence] = lastWrite.map { Array(run.after($0 + clients.longestPause)) } ?? run
    return rest.isEmpty || clients.wouldShow(rest.period) ? [] : rest
  }

  /// Whether a driver has failed for some time, and not as the reader of a lost standby would.
  private func showsOutage(_ run: [Occurrence]) -> Bool {
    guard let first = run.first, run.isLasting else { return false }
    let onset: Window = Window(from: first.at, to: first.at).widened(bySeconds: ProxyTime.checks)
    return standbyLosses.within(onset).isEmpty
  }

  /// Whether a client has only failed until a new cluster first worked.
  private func isOfStart(_ run: [Occurrence]) -> Bool {
    let success = Sign(.clientSucceeded, .clientWriteSucceeded) { $0.source == run[0].source }
    let hadWorked: Bool = log.occurrences.first(success, member: nil, in: .upTo(run[0].at)) != nil
    return !hadWorked && tracks.startup?.contains(run[run.count - 1].at) == true
  }

  private func hasWritten(after run: [Occurrence]) -> Bool {
    tracks.clients.writesSucceeded.last.map { $0.at > run[run.count - 1].at } ?? false
  }

  /// Whether errors that prove no outage are more than a single broken connection that is over.
  private func raisesQuestion(_ run: [Occurrence], isUnclear: Bool, isNearOutage: Bool) -> Bool {
    guard !isOfStart(run) else { return false }
    let last: Occurrence = run[run.count - 1]
    let isRepeated: Bool = run.lineCount >= ClientSources.fewestFailures
    if tracks.clients.wouldShow(run.period) {
      return isRepeated && (!isNearOutage || tracks.keepsFailing(run))
    }
    // The log may end before a client that has lost its connection has tried again.
    let isFresh: Bool = log.lastAt < last.at + ClientTime.timeout && run.contains { $0.shows(.connectionError) }
    if isFresh { return true }
    guard isUnclear, let lastSuccess = tracks.lastSuccess(of: last.source)?.index else { return isRepeated }
    // A service that is not known to use the cluster, and that logs errors between its successes, has not begun to fail.
    guard lastSuccess < last.index else { return isRepeated }
    if lastSuccess > run[0].index, run.after(index: lastSuccess).count < ClientSources.fewestFailures { return false }
    return isRepeated || log.lastAt < last.at + ClientTime.timeout
  }
}

extension [Occurrence] {
  /// From the first to the last of these lines, of which there is at least one.
  fileprivate var period: Window { Window(from: self[0].at, to: self[count - 1].at) }
}

extension ClusterTracks {
  fileprivate func lastSuccess(of client: SourceID) -> Occurrence? {
    log.occurrences.last(Sign(.clientSucceeded, .clientWriteSucceeded) { $0.source == client }, member: nil, in: nil)
  }
}
