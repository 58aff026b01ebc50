import Algorithms
import Clocks
public import Model

/// A span in which two members accepted writes.
public struct PrimaryOverlap: Hashable, Sendable {
  /// The member that should have stopped, and the one that took over.
  public var old: String
  public var new: String
  public var window: Window
  /// Whether this holds in spite of the uncertainty of the clocks.
  public var isProven: Bool
  public var evidence: [Occurrence]
}

/// Compares the times in which two members accepted writes, within the uncertainty of their clocks.
public struct DualPrimaryReader: ReadsChanges {
  let changes: Changes

  public init(changes: Changes) { self.changes = changes }

  /// Limits the earlier primaries compared per change: one rules out `excluded`, and a forged log may have hundreds.
  private static let mostRivals = 4

  /// The worst overlap after any of the changes: a proven one, and the longest of these.
  public func overlap(in changes: [LeadershipChange]) -> PrimaryOverlap? {
    func severity(_ overlap: PrimaryOverlap) -> (Int, Double) {
      (overlap.isProven ? 1 : 0, overlap.window.seconds ?? .infinity)
    }
    // The result of a search for errors contains promotions, but not the lines in which primaries stop.
    guard !tracks.coverage.routine.isSearchResult else { return nil }
    return changes.flatMap(rivalries).compactMap(overlap).max { severity($0) < severity($1) }
  }

  /// The change, and the same from each earlier primary whose server is not known to have stopped by then.
  private func rivalries(in change: LeadershipChange) -> [LeadershipChange] {
    let others = log.directory.members.filter { member in
      ![change.oldPrimary, change.newPrimary].contains(member) && !tracks.leadership.outsiders.contains(member)
        && tracks.serverState(of: member, at: change.acquiredAt).isWritable
    }
    return [change]
      + others.prefix(Self.mostRivals).map { member in
        var other = change
        (other.oldPrimary, other.request) = (member, nil)
        return other
      }
  }

  /// The time in which both the old and the new primary accepted writes, if that is proven or possible.
  private func overlap(in change: LeadershipChange) -> PrimaryOverlap? {
    guard let (oldSpan, newSpan) = spans(of: change) else { return nil }
    let limits = [tracks.servers[change.oldPrimary]?.limit(of: oldSpan), newSpan.nextAt].compactMap(\.self)
    let end = limits.min() ?? log.lastAt
    guard end.seconds(since: newSpan.from) > Slack.burst else { return nil }
    let old = change.oldPrimary
    let silence = silences.silence(ofPrimary: old, around: newSpan.from)
    guard let first = signOfLife(of: old, after: newSpan.from, until: end) else {
      guard oldSpan.nextAt == nil, silence?.leavesServerRunning == true else { return nil }
      let lines = [newSpan.began, tracks.agents[old]?.signs.last].compactMap(\.self)
      return PrimaryOverlap(
        old: old,
        new: change.newPrimary,
        window: newSpan.untilNext,
        isProven: false,
        evidence: lines
      )
    }
    let lag = clockLag(in: change)
    let proof = signOfLife(of: change.oldPrimary, after: min(newSpan.from + lag, end), until: end) ?? first
    // The line must be later than the new primary's first write access in spite of both clocks' uncertainty.
    let doubt = max(lag, newSpan.began.map { tracks.clockDoubt(between: proof, $0) } ?? 0)
    // In a file of its own, the last lines of a dead primary with a fast clock look the same.
    let isInOtherFile = log.sources[proof.source]?.input != newSpan.began.flatMap { log.sources[$0.source]?.input }
    let mayBeSkew = isInOtherFile || tracks.leadership.terms.last(upTo: change.acquiredAt)?.lateHeartbeat != nil
    let isBeyondDoubt = proof.earliest > (newSpan.began?.latest ?? newSpan.from) + doubt
    let isProven = (oldSpan.nextAt != nil || !mayBeSkew) && isBeyondDoubt
    let wasFrozen = isProven && silence.map { $0.extent != .agentOnly && $0.window.to != nil } == true
    let resumedAt = tracks.agents[old]?.signs.first(after: newSpan.from)?.at ?? proof.at
    let start = wasFrozen ? min(resumedAt, proof.at) : newSpan.from
    return PrimaryOverlap(
      old: old,
      new: change.newPrimary,
      window: Window(from: start, to: limits.min()),
      isProven: isProven,
      evidence: [newSpan.began, proof].compactMap { $0 }
    )
  }

  /// How far the new leader's clock may be behind if it seems to take a lock that the old one still renewed, in seconds.
  private func clockLag(in change: LeadershipChange) -> Double {
    lastRenewal(after: change).map { $0 + tracks.timing.ttl } ?? 0
  }

  /// A note on the first change whose order is impossible, as the DCS gives the lock to one member at a time.
  package func orderWarning(among changes: [LeadershipChange]) -> String? {
    changes.firstNonNil { change in
      guard let late = lastRenewal(after: change), late > Slack.report else { return nil }
      return
        "\(change.oldPrimary) seems to renew the leader lock \(Int(late)) s after \(change.newPrimary) took it, so their "
        + "clocks differ. The order of events and their lengths may be wrong."
    }
  }

  /// The seconds from a takeover to the old leader's last renewal, if they are by different clocks and near each other.
  private func lastRenewal(after change: LeadershipChange) -> Double? {
    guard let lock = change.acquired, lock.kind == .leaderAcquired,
      let beats = tracks.agents[change.oldPrimary]?.heartbeats,
      var last = beats.last(upTo: lock.at) ?? beats.first, last.statedRole == .leader
    else { return nil }
    let isPastedAfter = last.source == lock.source && !log.directory.isMixed(change.oldPrimary)
    guard isPastedAfter || tracks.clockDoubt(between: last, lock) > 0 else { return nil }
    for beat in beats.after(lock.at) {
      guard beat.statedRole == .leader, beat.folded != nil || beat.at <= last.at + tracks.timing.slowRound else {
        break
      }
      last = beat
    }
    let late = last.at.seconds(since: lock.at)
    return (-PatroniDefaults.shortestLock...PatroniDefaults.longestSkew).contains(late) ? late : nil
  }

  /// Whether two members accepted writes at once; `excluded` needs both logs to show one stop before the other begins.
  public func verdict(on changes: [LeadershipChange], overlap: PrimaryOverlap?, during trouble: Window)
    -> DualPrimaryVerdict
  {
    if let overlap { return overlap.isProven ? .proven : .possible }
    guard !silences.mayLackAnyLine, !tracks.coverage.mayHaveCut(in: trouble) else { return .unknown }
    if hasTwoWriters(during: trouble) || hasUnloggedTakeover(during: trouble) { return .unknown }
    guard !changes.isEmpty else { return hasSinglePossibleWriter(during: trouble) ? .excluded : .unknown }
    guard silences.coversAllHeard(during: trouble) else { return .unknown }
    let verdicts = changes.flatMap(rivalries).map(verdict)
    return [.possible, .unknown].first(where: verdicts.contains) ?? .excluded
  }

  /// Whether Patroni's `Lock owner:` line names its own member although that has no term, so that lines are missing.
  private func hasUnloggedTakeover(during trouble: Window) -> Bool {
    log.occurrences.of(.agentLockOwner, in: trouble).contains { line in
      guard let member = line.member, let owner = line[.leader], owner == line[.name] else { return false }
      return !tracks.leadership.terms.upTo(line.at + Slack.report).contains { $0.member == member }
    }
  }

  /// Whether an overlap that began with an earlier incident's change of the leader lasts into this time.
  private func hasTwoWriters(during trouble: Window) -> Bool {
    let later = trouble.from + Slack.stamp
    let writers = log.directory.members.filter { member in
      !tracks.leadership.outsiders.contains(member)
        && [trouble.from, later].allSatisfy { tracks.serverState(of: member, at: $0).isWritable }
    }
    return writers.count > 1
  }

  private func verdict(on change: LeadershipChange) -> DualPrimaryVerdict {
    guard let old = tracks.servers[change.oldPrimary], let new = tracks.servers[change.newPrimary],
      old.hasServerLog, new.hasServerLog
    else { return .unknown }
    // The end of the promotion may be missing, so an old primary that ran on after the election rules nothing out.
    let mayLackPromotion =
      tracks.coverage.routine.withoutRounds.contains(change.newPrimary)
      || new.openings.first(after: change.acquiredAt - Slack.stamp) == nil
    if mayLackPromotion, [.primary, .unknown].contains(old.state(at: change.acquiredAt + Slack.stamp)) {
      return .unknown
    }
    if isPromotionMissing(of: change.oldPrimary, before: change.acquiredAt) { return .unknown }
    guard let (oldSpan, newSpan) = spans(of: change) else {
      // One of the two never accepted writes, unless the old one did before its first line.
      guard let first = new.openings.first else { return .excluded }
      let wasOldIdle = [.down, .starting, .recovery].contains(old.state(at: first.from))
      return old.openings.isEmpty && wasOldIdle ? .excluded : .unknown
    }
    guard let end = shownEnd(of: oldSpan, in: old) else { return .unknown }
    let isWritableAgain = old.openings.contains { $0.from > oldSpan.from && $0.untilNext.overlaps(newSpan.untilNext) }
    if isWritableAgain { return .unknown }
    if changes.smartShutdown(of: change.oldPrimary, lastingPast: newSpan.from) != nil { return .possible }
    // In a planned change, the new leader takes the lock only after the old one has stopped.
    let isOrdered = change.isPlanned && end.at <= newSpan.from
    if isOrdered || end.latest <= (newSpan.began?.earliest ?? newSpan.from) { return .excluded }
    // An agent that finds the server stopped does not show when the server had stopped.
    let showsTimeOfStop = end.role != .agent || [.leaderDemoting, .leaderDemoted].contains(end.kind)
    return showsTimeOfStop ? .possible : .unknown
  }

  /// Whether a member has led although its server's last line before a takeover leaves it a standby.
  private func isPromotionMissing(of member: String, before takeover: Instant) -> Bool {
    guard let span = tracks.servers[member]?.changes.last(upTo: takeover),
      [.starting, .recovery, .promoting].contains(span.state)
    else { return false }
    let later = Window(from: span.from, to: takeover)
    return log.occurrences.contains(.timelineSelected, member: member, in: later)
      || tracks.agents[member]?.lastLead(in: later) != nil
  }

  /// The new primary's first writable span, and the old primary's last one that began before it.
  private func spans(of change: LeadershipChange) -> (old: ServerChange, new: ServerChange)? {
    guard let new = changes.promotion(in: change),
      let old = tracks.servers[change.oldPrimary]?.openings.last(where: { $0.from < new.from })
    else { return nil }
    return (old, new)
  }

  /// The line that shows the end of a span; nil if it only shows a later start of the server.
  private func shownEnd(of span: ServerChange, in history: ServerHistory) -> Occurrence? {
    guard let index = history.changes.firstIndex(of: span), index + 1 < history.changes.count,
      let line = history.changes[index + 1].began
    else { return nil }
    let isLater = Self.isOfNonPrimary(line.kind) || line.kind == .serverStartRequested || line.kind == .agentHeartbeat
    return isLater ? nil : line
  }

  /// Whether the logs of all members are present, and show that all but one never accepted writes.
  private func hasSinglePossibleWriter(during trouble: Window) -> Bool {
    let members = log.directory.members
    let standbys = members.filter { member in
      // A member that needed a rewind may have been a primary in lines that are missing.
      guard let server = tracks.servers[member],
        !log.occurrences.contains(.rewindSucceeded, member: member, in: Window(from: trouble.from, to: nil))
      else { return false }
      return server.openings.isEmpty && !server.changes.isEmpty
    }
    let checks = tracks.proxies.transitions.within(trouble).filter(\.by.event.confirmsRole)
    if checks.contains(where: { check in standbys.contains { tracks.proxies.isForWrites(check, to: $0) } }) {
      return false
    }
    // Without heartbeats, a member's promotion would show in too few lines to rely on.
    let hasRounds = silences.isExcerpt || tracks.coverage.routine.withoutRounds.isEmpty
    return hasRounds && members.count > 1 && members.allSatisfy { log.directory.source(of: $0) != nil }
      && standbys.count >= members.count - 1 && standbys.allSatisfy { silences.covers($0, during: trouble) }
  }

  /// A line that shows the old primary still running as primary after the new one had become writable.
  private func signOfLife(of old: String, after start: Instant, until end: Instant) -> Occurrence? {
    let window = Window(from: start + Slack.signal, to: end)
    return log.occurrences.list(ofMember: old).within(window).first { occurrence in
      if [.serverShutdownRequested, .leaderDemoting].contains(occurrence.kind) { return true }
      // A round that had begun before may still end with a leader's heartbeat.
      if occurrence.kind == .agentHeartbeat {
        let isSecond = tracks.agents[old]?.lastLead(in: Window(from: start, to: occurrence.at - Slack.tick)) != nil
        return occurrence.statedRole == .leader && (isSecond || occurrence.at > start + tracks.timing.lateRound)
      }
      // The end of a demotion shows a primary only if no line shows its beginning.
      if occurrence.kind == .leaderDemoted {
        let before = Window(from: start - tracks.timing.longestFailover, to: occurrence.at)
        return !log.occurrences.contains(.leaderDemoting, member: old, in: before)
      }
      if occurrence.kind == .leaderAcquired, occurrence.reason == .alreadyPrimary { return true }
      let isWithinOverlap = occurrence.hasOwnTime && occurrence.earliest > start && occurrence.at < end
      return occurrence.role == .server && isWithinOverlap && !Self.isOfNonPrimary(occurrence.kind)
    }
  }

  /// Lines of a starting server or of a standby, or of tools that need a stopped one; they do not show a primary.
  private static func isOfNonPrimary(_ kind: EventKind) -> Bool {
    switch kind {
    case .serverRefusedSession, .serverStarting, .serverWasInterrupted, .serverCrashRecovery, .serverWasShutDown,
      .serverProbed, .timelineDiverged, .timelineEnded, .timelineFetching, .rewindStarted,
      .rewindDiverged, .rewindSucceeded, .rewindNotRequired, .rewindFailed, .rewindImpossible:
      true
    default: kind.rawValue.hasPrefix("recovery.") || kind.rawValue.hasPrefix("replication.")
    }
  }
}
