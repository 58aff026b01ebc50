import Model

/// Whether an outage without an end still lasts at the end of the log.
package struct OpenOutages: Sendable, ReadsConditions {
  let conditions: Conditions

  /// The state of writes during an outage without an end; outdated unless a log confirms it or would show its end.
  func state(during outage: WriteOutage) -> StateSpan<Writes>? {
    guard outage.window.to == nil else { return nil }
    let line =
      outage.client.flatMap { $0.failures.last ?? $0.lastGood } ?? outage.breaks.first?.by ?? outage.errors.last
    let from = outage.client == nil ? outage.at : line?.at ?? outage.at
    let outdated = StateSpan(state: Writes.fail, from: from, began: line, basis: .presumed(.outdated))
    guard !hasOnlyWarningsAndErrors else { return outdated }
    if let failure = lastingFailure(in: outage) { return StateSpan(.fail, .shown, since: failure) }
    if let part = outage.breaks.last(where: isConfirmed) {
      return StateSpan(state: .fail, from: max(outage.at, part.window.from), began: part.by, basis: .presumed(.links))
    }
    let isAwaited = outage.client.map { pause in outage.breaks.contains { isWaiting(in: pause, for: $0.window) } }
    return isAwaited == true ? outdated.meaning(.fail, .presumed(.silence)) : outdated
  }

  /// Whether a client fell silent as a stop began, and proxy and pooler may not have let it through since.
  func isWaiting(in pause: ClientOutage, for stop: Window) -> Bool {
    guard let last = pause.lastGood, pause.firstGood == nil, last == silences.overdueClient else { return false }
    return stop.from < last.at + ClientOutage.patience(pause.rhythm)
      && log.lastAt <= (stop.to ?? log.lastAt) + ProxyTime.reconnection
  }

  private func lastingFailure(in outage: WriteOutage) -> Occurrence? {
    if tracks.keepsFailing(outage.errors) { return outage.errors.last }
    guard let failures = outage.client?.failures else { return nil }
    if tracks.keepsFailing(failures) { return failures.last }
    let hasWorked = !tracks.clients.writesSucceeded.isEmpty
    guard let last = failures.last(where: { hasWorked ? !$0.isStatementError : $0.kind == .clientWriteFailed }),
      conditions.isRecent(last)
    else { return nil }
    // An application that logs only failures stops logging when writes work.
    guard hasWorked || conditions.signOfWrites == nil else { return nil }
    return tracks.coverage.silence(after: last) > 0
      || tracks.clients.hasLines(in: Window(from: log.lastAt, to: log.lastAt)) ? last : nil
  }

  private func isConfirmed(_ part: LinkBreak) -> Bool {
    guard part.window.to == nil else { return false }
    // These links log their own return, but a line without a time that a search has found may be of any age.
    guard part.link == .server || part.link == .lock else {
      return !tracks.coverage.routine.isSearchResult || part.by?.hasTime != false
    }
    if part.basis == .presumed(.lastLine) { return part.doubt <= Horizon.series }
    let server = tracks.leadership.terms.last.flatMap { tracks.servers[$0.member]?.changes.last?.began }
    // A boot is logged long after the loss that it shows.
    let lastSign = max(part.window.from, server.flatMap { $0.isBoot ? nil : $0.at } ?? part.window.from)
    let worksSince = conditions.signOfWrites.map { $0.from >= lastSign } ?? false
    if worksSince || mayBePromoted(after: part.window.from) { return false }
    if conditions.listing?.outage != nil { return true }
    let leader = tracks.leadership.terms.last.flatMap { tracks.servers[$0.member] }
    // The leader's next lines would show its return.
    let isLeaderCovered = leader.map { $0.changes.isEmpty || $0.currentChange != nil } ?? true
    guard isLeaderCovered || tracks.isLockFree else { return false }
    return tracks.coverage.isComplete(since: lastSign) && wouldShowTakeover(after: lastSign)
  }

  /// Whether a successor has the lock, and the end of its promotion may be in lines that are missing here.
  func mayBePromoted(after loss: Instant) -> Bool {
    guard let term = tracks.leadership.terms.last, term.from > loss, term.ended == nil else { return false }
    guard let server = tracks.servers[term.member], let last = server.changes.last else { return true }
    guard last.state == .promoting else { return [.unknown, .recovery, .primary].contains(last.state) }
    return !server.hasServerLog
      || log.lastAt >= last.from + tracks.timing.ttl && conditions.harm(to: term.member) == nil
  }

  /// One member's log does not show that another one has taken over, unless it reads the lock.
  private func wouldShowTakeover(after loss: Instant) -> Bool {
    // A former primary that streams has found another server to follow.
    if let only = log.directory.members.filter(log.isHeard).only, tracks.servers[only]?.openings.isEmpty == false,
      tracks.hasStartedStream(on: only, in: Window(from: loss, to: nil))
    {
      return false
    }
    if log.lastAt < loss + tracks.timing.ttl || tracks.agents.values.count(where: { !$0.signs.isEmpty }) != 1 {
      return true
    }
    let hasOtherWitness = !tracks.store.storeSources.isEmpty || !tracks.routes.withoutServer.isEmpty
    let isCutOff = log.directory.members.contains { tracks.store.mayBeCutOffAlone($0, at: log.lastAt) }
    // A member that may not write to the DCS can still read the lock.
    let stillReads = tracks.lock.provenSpans.last?.latest.map { log.lastAt <= $0.at + tracks.timing.round } ?? false
    return hasOtherWitness || conditions.isLeaderRead(after: loss) && (!isCutOff || stillReads)
  }

  /// Whether somebody has searched the log for errors, so that it shows no recovery.
  private var hasOnlyWarningsAndErrors: Bool {
    let levels = log.occurrences.all.lazy.map(\.event.level)
    return levels.allSatisfy { $0 ?? .warning >= .warning } && levels.filter { $0 != nil }.prefix(5).count == 5
  }
}
