import Model

/// What shows that writes work at the end of a log without an open outage.
///
/// A held lock, a server that is UP in the proxy, or a lack of errors proves nothing.
extension Conditions {
  /// A client's write, or else a primary at work, if no client is overdue and the way to it is open.
  var signOfWrites: StateSpan<Writes>? {
    guard closedEntrance == nil else { return nil }
    if let writingClient { return writingClient }
    guard silences.overdueClient == nil, !isWithoutRoute else { return nil }
    guard let primary = log.directory.members.first(where: isPrimaryAtWork) else {
      return followedPrimary ?? listedPrimary
    }
    return log.occurrences.last(of: primary, where: \.isWrittenByMember).map {
      StateSpan(.work, .presumed(.links), since: $0)
    }
  }

  func isRecent(_ line: Occurrence) -> Bool { log.lastAt.seconds(since: line.at) <= Horizon.series }

  /// Whether the log ends in the first seconds of the whole stack.
  var isStarting: Bool { tracks.startup?.contains(log.lastAt) == true }

  /// Whether a proxy has no server for writes.
  var isWithoutRoute: Bool { tracks.routes.withoutServer.last.map { $0.window.to == nil } ?? false }

  /// A recent write of a client that still logs; a write on the old primary proves nothing about the new one.
  private var writingClient: StateSpan<Writes>? {
    let term = tracks.leadership.terms.last
    let moved = term.flatMap { $0.beginning == .found ? nil : $0.from }
    let success = tracks.clients.writesSucceeded.last {
      tracks.clients.outsiders.clients[$0.source]?.isPresumed != true
    }
    let killed = term.flatMap { lastingKill(of: $0.member) }?.at
    guard let success, isRecent(success), tracks.clients.hasLines(in: Window(from: log.lastAt, to: log.lastAt)),
      tracks.coverage.silence(after: success) <= tracks.clients.longestPause,
      [term?.ended?.at, moved, killed].compactMap(\.self).allSatisfy({ success.at > $0 })
    else { return nil }
    return StateSpan(.work, .shown, since: success)
  }

  /// Whether the member's own lines show a primary near the end of the log, without an open problem with the DCS.
  private func isPrimaryAtWork(_ member: String) -> Bool {
    guard isAtWork(member, as: .primary), !tracks.commitsWait(on: member),
      !tracks.leadership.outsiders.contains(member),
      tracks.agents[member]?.heartbeats.last?.statedRole != .replica
    else { return false }
    return doubt(about: member) == nil && !isLostByOthers(member) && abandonedWait?.member != member
  }

  func isAtWork(_ member: String, as state: ServerState) -> Bool {
    guard tracks.servers[member]?.finalState == state,
      let last = log.occurrences.last(of: member, where: { $0.role == .agent || $0.role == .server })
    else { return false }
    let patience = tracks.timing.pace(of: member).expiry
    let isAnswering = tracks.unansweredSign(of: member) == nil
    // A member may report that it stays primary without the DCS.
    let isCutOff = tracks.store.unreachable.contains { outage in
      outage.member == member && outage.window.to == nil
        && !log.occurrences.contains(.dcsFailsafe, .leaderKept, member: member, in: outage.window)
    }
    return log.lastAt.seconds(since: last.at) <= patience && !isCutOff && isAnswering
      && !silences.hasFallenSilent(member)
  }

  private var listedPrimary: StateSpan<Writes>? {
    guard let row = tracks.implications.leadersRow, let leader = row.member, isRecent(row),
      !tracks.commitsWait(on: leader)
    else { return nil }
    return StateSpan(.work, .presumed(.others), since: row)
  }

  /// A new primary has left recovery if a standby streams from it, or has read its new timeline.
  private var followedPrimary: StateSpan<Writes>? {
    guard let term = tracks.leadership.terms.last, term.beginning != .found, term.ended == nil, !term.isStandbyLeader,
      harm(to: term.member) == nil, !tracks.commitsWait(on: term.member)
    else { return nil }
    let since = stillPromoting(term.member) ?? abandonedWait?.at ?? term.from
    if let read = log.occurrences.last(.timelineOfLeader, in: Window(from: since, to: nil)), isRecent(read),
      !log.occurrences.contains(.replicationConnectFailed, in: Window(from: read.at, to: nil))
    {
      return StateSpan(.work, .presumed(.others), since: read)
    }
    // A primary may step down without a line in its standby's log, so the lock must still be known as its own.
    guard tracks.lock.provenSpans.last?.latest.map(isRecent) ?? true else { return nil }
    let standbys = log.directory.members.filter { $0 != term.member }.compactMap { tracks.replication[$0] }
    let streams = standbys.filter(\.isStreamingAtEnd).compactMap(\.currentChange)
    return streams.first { $0.from >= since }?.meaning(.work, .presumed(.others))
  }
}
