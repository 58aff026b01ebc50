import Algorithms
package import Model

/// The times in which writes failed, from the clients' logs where there are any, and from broken links elsewhere.
package struct WritesTrack: Sendable, ReadsConditions {
  /// In time order, and without overlap.
  package private(set) var outages: [WriteOutage] = []
  /// The span that reaches the end of the log.
  package private(set) var last: StateSpan<Writes>?
  /// Runs of clients' errors that no outage accounts for.
  package private(set) var unexplained: [[Occurrence]] = []
  let breaks: [LinkBreak]
  let openOutages: OpenOutages
  var conditions: Conditions { openOutages.conditions }
  /// In time order.
  private let standbyLosses: [Instant]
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
    completeByLinks()
    if !openOutages.tracks.clients.outsiders.clients.isEmpty { addErrorsOfUnparsedClients() }
    settleClientWithoutEnd()
    if outages.last.map({ $0.window.to != nil }) ?? true { unexplained += openOutages.tracks.failuresOfSingleWriters }
    last = outages.last.flatMap(openOutages.state(during:)) ?? openOutages.conditions.signOfWrites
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

  /// Gives the errors of clients without a parser to the outages that account for them.
  private mutating func addErrorsOfUnparsedClients() {
    if let last = outages.last, last.client?.isWithoutParser == true, last.client?.firstGood == nil, last.breaks.isEmpty
    {
      unexplained.append(last.client?.failures ?? [])
    }
    let reads = tracks.clients.outages.of(.read, overlapping: Window(from: log.lastAt, to: nil))
    let failingReads = reads.filter { $0.isWithoutParser && !$0.isBeforeFirstUse && tracks.goesOn($0.failures) }
    unexplained += failingReads.map(\.failures)
    for run in tracks.clients.errorRuns.flatMap(parts) { add(run) }
    unexplained += tracks.clients.answeredRuns.filter { $0.lineCount > 2 }
    merge()
  }

  /// Splits a run of errors at pauses that no outage explains, because the client presumably worked during those.
  private func parts(of run: [Occurrence]) -> [[Occurrence]] {
    let pace = run.adjacentPairs().map { $1.at.seconds(since: $0.at) }.filter { $0 > Slack.burst }.median ?? 0
    let longest = min(pace * 2 + Slack.step, ClientTime.timeout + Slack.step)
    guard !outages(overlapping: Window(from: run[0].at, to: run.last?.at)).isEmpty else { return [run] }
    return run.chunked { earlier, later in
      let broken = outages(overlapping: Window(from: earlier.at, to: later.at)).map {
        min($0.window.to ?? later.at, later.at).seconds(since: max($0.at, earlier.at))
      }
      return later.folded != nil || later.at.seconds(since: earlier.at) - broken.reduce(0, +) <= longest
    }.map(Array.init)
  }

  /// Adds a run of a client's errors to the outages near it, to a new outage, or to `unexplained`.
  private mutating func add(_ run: [Occurrence]) {
    let span = Window(from: run[0].at, to: run[run.count - 1].at)
    let isUnclear = tracks.clients.outsiders.clients[run[0].source]?.use == .unclear
    let success = Sign(.clientSucceeded) { $0.source == run[0].source }
    let hadWorked = log.occurrences.first(success, member: nil, in: .upTo(span.from)) != nil
    let isStarting = !hadWorked && tracks.startup?.contains(span.to ?? span.from) == true
    let takeover = log.occurrences.first(.leaderAcquired, in: span.widened(bySeconds: Slack.step))
    // Without the logs of servers and proxies, no link is seen to break in a quick change of the leader.
    if let takeover, !isUnclear, run.count > 1, log.occurrences.contains(.agentHeartbeat, in: .upTo(span.from)),
      outages(overlapping: span.widened(bySeconds: Slack.report)).isEmpty, !tracks.clients.wouldShow(span),
      span.seconds ?? 0 < Horizon.series
    {
      let window = span.around([Window(from: takeover.at, to: takeover.at)])
      outages.insert(WriteOutage(window: window, breaks: []), at: outages.partitioningIndex { $0.at > span.from })
    }
    let near = outages(overlapping: span.widened(bySeconds: Slack.report)).indices
    // Errors that outlast a proxy's checks and a pooler's retries have another reason, such as a dead standby.
    let reach = near.first.map {
      outages[$0].window.around(outages[near].map(\.window)).widened(bySeconds: ProxyTime.reconnection)
    }
    let isWithin = run.ends.allSatisfy { reach?.contains($0.at) == true }
    for index in near where !isUnclear {
      let next = index + 1 < near.upperBound ? outages[index + 1].at - Slack.step : nil
      let share = Window(from: index == near.first ? span.from : outages[index].at - Slack.step + Slack.tick, to: next)
      let own = run.within(isWithin ? share : outages[index].window)
      outages[index].errors = (outages[index].errors + own).sorted { $0.index < $1.index }
      guard outages[index].client?.firstGood == nil, let first = own.first, let last = own.last else { continue }
      outages[index].window = outages[index].window.around([Window(from: first.at, to: last.at)])
    }
    let last = run[run.count - 1]
    let isFollowedByWrite = tracks.clients.writesSucceeded.last.map { $0.at > last.at } ?? false
    let isOver = isWithin && (reach?.to == nil || isFollowedByWrite || !tracks.goesOn(run))
    // The log may end before a client that has lost its connection has tried again.
    let isFresh = log.lastAt < last.at + ClientTime.timeout && run.contains { $0.shows(.connectionError) }
    let isSignificant = run.count > 2 || isFresh || (isUnclear && tracks.isLastAttempt(last))
    // A service that is not known to use the cluster, and that logs errors between its successes, has not begun to fail.
    let lastSuccess = isUnclear ? tracks.lastSuccess(of: last.source)?.index : nil
    let failsNowAndThen =
      lastSuccess.map { $0 > run[0].index && $0 < last.index && run.after(index: $0).count <= 2 } ?? false
    guard !isOver, !isStarting, isSignificant, !failsNowAndThen || isFresh else { return }
    // One client's failures are no outage while another one writes.
    let hasOtherWritten = !tracks.clients.writesSucceeded.within(span.widened(bySeconds: -Slack.step)).isEmpty
    guard !tracks.clients.wouldShow(span), !hasOtherWritten || !near.isEmpty else {
      if near.isEmpty, run.count > 2 { unexplained.append(run) }
      return
    }
    let mayUseOtherHost = tracks.clients.outsiders.clients[last.source]?.namesOtherHost == true
    let showsOutage = near.isEmpty ? !mayUseOtherHost && isOutage(run, during: span) : isWithin
    guard !isUnclear, showsOutage else { return unexplained.append(run) }
    let window = Window(from: span.from, to: tracks.goesOn(run) ? nil : span.to)
    let outage = WriteOutage(window: window, breaks: [], errors: near.isEmpty ? run : [])
    outages.insert(outage, at: outages.partitioningIndex { $0.at > span.from })
  }

  /// Whether a driver has failed steadily, and not as the reader of a lost standby would.
  private func isOutage(_ run: [Occurrence], during span: Window) -> Bool {
    let attempts = run.filter { !$0.isStatementError }.lineCount
    let seconds = span.seconds ?? 0
    let isSteady = attempts >= ClientSources.fewestRetries && seconds <= Double(attempts) * ClientTime.timeout
    let onset = Window(from: span.from, to: span.from).widened(bySeconds: ProxyTime.checks)
    return isSteady && seconds >= Horizon.delay && standbyLosses.within(onset).isEmpty
  }

  /// Joins outages that have grown into each other, and a client's last failures with the loss that others noticed next.
  private mutating func merge() {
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

  /// Whether a client's failures may go on beyond the end of the log.
  package func isUnended(_ run: [Occurrence]) -> Bool {
    guard let last = run.last else { return false }
    let hasSucceeded = tracks.lastSuccess(of: last.source)?.index ?? -1 > last.index
    return !hasSucceeded && (tracks.goesOn(run) || log.lastAt < last.at + ClientTime.timeout)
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
    return Dictionary(grouping: failures, by: \.source).values.filter(goesOn).sorted { $0[0].index < $1[0].index }
  }

  /// Whether a client that had worked ends with this line, and so does the log.
  fileprivate func isLastAttempt(_ line: Occurrence) -> Bool {
    lastSuccess(of: line.source).map { $0.index < line.index } == true && log.lastAt < line.at + ClientTime.timeout
  }

  fileprivate func lastSuccess(of client: SourceID) -> Occurrence? {
    log.occurrences.last(Sign(.clientSucceeded) { $0.source == client }, member: nil, in: nil)
  }
}
