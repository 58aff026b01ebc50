import Model

/// What the last lines claim about writes; a held lock, a server that is UP or a lack of complaints claim nothing.
extension Observations {
  /// The clients' word counts first, then a closed route or a refusal, then the primary.
  var lastWrites: StateSpan<Writes>? {
    let primary = directory.members.first(where: isPrimaryAtWork)
    let loss = lossOfLastPrimary
    let claim =
      failingClient(hasPrimary: primary != nil) ?? writingClient(after: loss?.from) ?? closedRoute ?? refusal
      ?? (primary == nil
        ? followedPrimary ?? loss.flatMap { isSeenByOthers($0) ? $0 : nil } ?? listedOutage : work(of: primary))
    let isDoubted = claim?.state == .fail ? hasOnlyTrouble : closedEntrance != nil
    return isDoubted ? nil : claim
  }

  private func isRecent(_ line: Occurrence) -> Bool { lastAt.seconds(since: line.at) <= Horizon.series }

  private var hasClients: Bool { clients.areThere(in: Window(from: lastAt, to: lastAt)) }

  private func failingClient(hasPrimary: Bool) -> StateSpan<Writes>? {
    let good = clients.writesSucceeded.last
    let bad = clients.writesFailed.after(index: good?.index ?? -1).last { good == nil || !$0.isStatementError }
    // An application that logs only failures stops logging when writes work.
    guard let bad, good != nil || !hasPrimary, isRecent(bad), coverage.silence(after: bad) > 0 || hasClients else {
      return nil
    }
    let open = clients.outages.of(.write, overlapping: Window(from: lastAt, to: nil))
    return (clients.isByShape(bad) || clients.isThinned) && open.allSatisfy(\.isBeforeFirstUse)
      ? nil : StateSpan(.fail, .shown, since: bad)
  }

  /// Writes on the old primary prove nothing about the new one, nor does a client that has fallen silent.
  private func writingClient(after loss: Instant?) -> StateSpan<Writes>? {
    let moved = leadership.terms.last.flatMap { $0.beginning == .found ? nil : $0.from }
    let good = clients.writesSucceeded.last { clients.outsiders.clients[$0.source]?.isPresumed != true }
    let killed = leadership.terms.last.flatMap { lastingKill(of: $0.member) }?.at
    guard let good, isRecent(good), hasClients,
      coverage.silence(after: good) <= clients.longestPause,
      [loss, moved, killed, closedRoute?.from].compactMap(\.self).allSatisfy({ good.at > $0 })
    else { return nil }
    return StateSpan(.work, .shown, since: good)
  }

  private var closedRoute: StateSpan<Writes>? {
    let emptied = proxies.withoutServer.last.flatMap { $0.window.to == nil ? $0.by : nil }
    return (emptied ?? endOfOnlyProxy).map { StateSpan(.fail, .presumed(.links), since: $0) }
  }

  private var refusal: StateSpan<Writes>? {
    guard let line = wraparounds.last, line.index > clients.writesSucceeded.last?.index ?? -1, isRecent(line) else {
      return nil
    }
    return StateSpan(.fail, .shown, since: line)
  }

  private var listedOutage: StateSpan<Writes>? {
    listing.flatMap { $0.outage == nil ? nil : $0.lastRow }.map { StateSpan(.fail, .presumed(.links), since: $0) }
  }

  private func work(of primary: String?) -> StateSpan<Writes>? {
    guard let primary, !isClientWaiting else { return nil }
    return occurrences.last(of: primary, where: \.isWrittenByMember).map {
      StateSpan(.work, .presumed(.links), since: $0)
    }
  }

  /// Whether a client that wrote until the primary was lost has not written since another one, or the same, is there.
  private var isClientWaiting: Bool {
    guard let last = clients.writesSucceeded.last, !clients.isByShape(last), let term = leadership.terms.last,
      coverage.silence(after: last) > ClientTime.timeout
    else { return false }
    let ready = servers[term.member]?.writableSpans.last { $0.began != nil }?.from
    let back = max(ready ?? term.from, term.from)
    return last.at < back && back.seconds(since: last.at) < ClientTime.longestWait
  }

  /// Whether nobody can have taken over unseen: the log ends soon after the loss, or somebody else tells of the time after
  /// it.
  private func isSeenByOthers(_ span: StateSpan<Writes>) -> Bool {
    // A boot is logged long after the loss that it shows.
    let booted = span.began.flatMap { $0.isBoot ? $0.member : nil }
    let loss = booted.flatMap { agents[$0]?.lastSign(upTo: span.from)?.at } ?? span.from
    let logging = agents.values.count { !$0.signs.isEmpty }
    return lastAt.seconds(since: loss) < timing.ttl || logging != 1 || !store.storeSources.isEmpty
      || !proxies.withoutServer.isEmpty || isLeaderRead(after: loss)
  }

  /// Nil if a line shows another primary working.
  private var lossOfLastPrimary: StateSpan<Writes>? {
    guard let term = leadership.terms.last else {
      let last = directory.members.filter(wasPrimary).compactMap { servers[$0]?.spans.last }
      let down = last.filter { Self.withoutService.contains($0.state) }.max { $0.from < $1.from }
      return last.contains { $0.state == .primary } ? nil : down?.meaning(.fail, .presumed(.links))
    }
    let server = servers[term.member]
    // After some time, a promotion may have ended in lines that are missing here, unless the server still refuses writes.
    let down = server?.spans.last.flatMap { last in
      let isPromoting =
        last.state == .promoting && server?.hasServerLog == true && !hasOnlyBegun(term)
        && (lastAt.seconds(since: last.from) < timing.ttl || harm(to: term.member) != nil)
      return Self.withoutService.contains(last.state) || isPromoting
        ? last.meaning(Writes.fail, .presumed(.links)) : nil
    }
    let ended = term.ended.map { StateSpan(Writes.fail, .presumed(.links), since: $0) }
    return [down, ended].compactMap(\.self).filter { !mayHaveEndedUnseen(since: $0.from) }.max { $0.from < $1.from }
  }

  /// Whether the log ends as a promotion begins, and no line shows that a primary was lost before it.
  private func hasOnlyBegun(_ term: LeaderTerm) -> Bool {
    (term.began?.kind == .promotionRequested && term.began == occurrences.all.last
      || term.began?.hasTime == true && lastAt.seconds(since: term.from) < Slack.stamp)
      && leadership.terms.dropLast().allSatisfy { Unnamed.name($0.member) == nil }
      && !occurrences.contains(.replicationBroken, .replicationConnectFailed)
  }

  /// Whether the member's server accepted writes or would do so after its crash recovery: only then does its end take the
  /// writes away.
  private func wasPrimary(_ member: String) -> Bool {
    guard !isStandby(member) else { return false }
    let recoveries = occurrences.of(.serverCrashRecovery, member: member)
    return servers[member]?.writableSpans.isEmpty == false || recoveries.contains { $0.role == .server }
  }

  private static let withoutService: [ServerState] = [.down, .starting, .stopping, .resetting]

  /// Whether the member's own lines show a primary near the end of the log, without an open problem with the DCS.
  private func isPrimaryAtWork(_ member: String) -> Bool {
    isAtWork(member, as: .primary) && !commitsWait(on: member) && !leadership.outsiders.contains(member)
      && agents[member]?.heartbeats.last?.statedRole != .replica && doubt(about: member) == nil && !isMissed(member)
      && abandonedWait?.member != member
  }

  func isAtWork(_ member: String, as state: ServerState) -> Bool {
    guard servers[member]?.finalState == state,
      let last = occurrences.last(of: member, where: { $0.role == .agent || $0.role == .server })
    else { return false }
    let patience = timing.pace(of: member).expiry
    let isAnswering = unansweredSign(of: member) == nil
    // A member may report that it stays primary without the DCS.
    let isCutOff = store.unreachable.contains { outage in
      outage.member == member && outage.window.to == nil
        && !occurrences.contains(.dcsFailsafe, .leaderKept, member: member, in: outage.window)
    }
    return lastAt.seconds(since: last.at) <= patience && !isCutOff && isAnswering && !hasFallenSilent(member)
  }

  /// A new primary has left recovery if a standby streams from it, or has read its new timeline.
  private var followedPrimary: StateSpan<Writes>? {
    guard let term = leadership.terms.last, term.beginning != .found, term.ended == nil, !term.isStandbyLeader,
      harm(to: term.member) == nil, !commitsWait(on: term.member), !isClientWaiting
    else { return nil }
    let since = stillPromoting(term.member) ?? abandonedWait?.at ?? term.from
    if let read = occurrences.last(.timelineOfLeader, in: Window(from: since, to: nil)), isRecent(read),
      !occurrences.contains(.replicationConnectFailed, in: Window(from: read.at, to: nil))
    {
      return StateSpan(.work, .presumed(.others), since: read)
    }
    // A primary may step down without a line in its standby's log, so the lock must still be known as its own.
    guard lock.shown.last?.latest.map(isRecent) ?? true else { return nil }
    let streams = directory.members.filter { $0 != term.member }.compactMap { replication[$0] }.filter(
      \.isStreamingAtEnd
    )
    return streams.compactMap(\.track.spans.last).first { $0.from >= since }?.meaning(.work, .presumed(.others))
  }

  /// Whether somebody has searched the log for errors, so that it shows no recovery.
  private var hasOnlyTrouble: Bool {
    let levels = occurrences.all.lazy.map(\.event.level)
    return levels.allSatisfy { $0 ?? .warning >= .warning } && levels.filter { $0 != nil }.prefix(5).count == 5
  }
}
