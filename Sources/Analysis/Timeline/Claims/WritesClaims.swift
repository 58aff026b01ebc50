import Model

/// What shows that writes work at the end of a log without an open outage.
///
/// A held lock, a server that is UP or a lack of complaints show nothing.
extension Observations {
  /// A client's write, or else a primary at work, if no client is overdue and the way to it is open.
  var signOfWrites: StateSpan<Writes>? {
    guard closedEntrance == nil else { return nil }
    if let writingClient { return writingClient }
    guard overdueClient == nil, !isWithoutRoute else { return nil }
    guard let primary = directory.members.first(where: isPrimaryAtWork) else { return followedPrimary }
    return occurrences.last(of: primary, where: \.isWrittenByMember).map {
      StateSpan(.work, .presumed(.links), since: $0)
    }
  }

  func isRecent(_ line: Occurrence) -> Bool { lastAt.seconds(since: line.at) <= Horizon.series }

  /// Whether the log ends in the first seconds of the whole stack.
  var isStarting: Bool { startup?.contains(lastAt) == true }

  /// Whether a proxy has no server for writes.
  var isWithoutRoute: Bool { proxies.withoutServer.last.map { $0.window.to == nil } ?? false }

  /// The last write of a regular client that has been silent since, although the log that it is in goes on.
  ///
  /// A client that hangs logs nothing. After the usual limits of such a wait, it is taken for stopped.
  var overdueClient: Occurrence? {
    guard let last = occurrences.last(.clientWriteSucceeded, .clientWriteFailed, .clientConnectFailed),
      last.kind == .clientWriteSucceeded, clients.writesSucceeded.count >= ClientSources.fewestRetries,
      case let silence = coverage.silence(after: last), silence > clients.longestPause, silence <= Horizon.recent
    else { return nil }
    let container = name(of: last.source)
    let hasExited = lastExits.contains { $0.index > last.index && $0[.name]?.isContainer(ofSource: container) == true }
    let isHeard = clients.answeredRuns.contains { $0.last?.source == last.source && $0.last?.index ?? -1 > last.index }
    return hasExited || isHeard || takesTurnsToEnd(last) ? nil : last
  }

  /// Whether a client's lines alternate with others up to the end of their stream, so that only its clock is behind.
  private func takesTurnsToEnd(_ last: Occurrence) -> Bool {
    let later = occurrences.all.after(last.at).filter { $0.source != last.source }
    let silence = Window(from: last.at, to: lastAt - clients.longestPause)
    guard let earlier = clients.writesSucceeded.last(upTo: last.at - timing.lateRound), let newest = later.last else {
      return false
    }
    return newest.arrival > earlier.arrival && later.contains { $0.arrival < last.arrival }
      && later.within(silence).allSatisfy { $0.arrival < last.arrival }
  }

  /// Writes on the old primary prove nothing about the new one, nor does a client that has fallen silent.
  private var writingClient: StateSpan<Writes>? {
    let term = leadership.terms.last
    let moved = term.flatMap { $0.beginning == .found ? nil : $0.from }
    let good = clients.writesSucceeded.last { clients.outsiders.clients[$0.source]?.isPresumed != true }
    let killed = term.flatMap { lastingKill(of: $0.member) }?.at
    guard let good, isRecent(good), clients.areThere(in: Window(from: lastAt, to: lastAt)),
      coverage.silence(after: good) <= clients.longestPause,
      [term?.ended?.at, moved, killed].compactMap(\.self).allSatisfy({ good.at > $0 })
    else { return nil }
    return StateSpan(.work, .shown, since: good)
  }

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
      harm(to: term.member) == nil, !commitsWait(on: term.member)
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
}
