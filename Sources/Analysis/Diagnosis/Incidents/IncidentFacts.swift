import Algorithms
public import Model

/// One incident with all facts from which its phases, causes and findings are derived.
public final class IncidentFacts: Sendable, ReadsObservations {
  public let observations: Observations
  public let draft: IncidentDraft
  public let kind: IncidentKind
  public let status: IncidentStatus
  public let milestones: Milestones
  /// The change of the leader; the last one if there were several.
  public let change: LeadershipChange?
  public let oldPrimary: String?
  public let newPrimary: String?
  /// The lost primary, or else the member that the first problem affected.
  public let subject: String?
  public let start: Instant
  public let end: Instant?
  /// The stop of the whole stack that ended it before its lost members were back.
  let boundary: Instant?
  /// From the start until service and redundancy are restored, a little extended for late lines.
  public let window: Window
  /// The error with which writes were answered, if that is all that went wrong.
  public let refusal: Refusal?
  /// When the old and the new primary both accepted writes, if that is proven or possible.
  let overlap: PrimaryOverlap?
  /// Whether writes work at the end of the log; nil if it does not show that.
  let writesAtEnd: Writes?
  /// Those that clients saw.
  let writeOutages: [ClientOutage]
  let readOutages: [ClientOutage]

  init(draft whole: IncidentDraft, observations: Observations, writesAtEnd: Writes?, until next: Instant?) {
    self.writesAtEnd = writesAtEnd
    let draft = BrokenPath(next.map { whole.ending(before: $0) } ?? whole, observations).withoutBystanders
    let deciding = BrokenPath(draft, observations).deciding
    self.draft = draft
    self.observations = observations
    change = draft.changes.last
    let roles = PrimaryRoles(draft: deciding, observations: observations)
    oldPrimary = roles.old
    newPrimary = roles.new
    subject = roles.subject
    start = draft.start
    let reader = MilestoneReader(draft: draft, roles: roles, observations: observations)
    writeOutages = draft.outages.compactMap(\.client)
    readOutages = reader.readOutages
    var milestones = reader.milestones(writes: writeOutages, reads: readOutages)
    refusal = Refusal(draft, observations)
    overlap = DualPrimaryReader(changes: observations.changes).overlap(in: draft.changes)
    kind = refusal?.kind ?? IncidentClassifier(draft: deciding, observations: observations, overlap: overlap).kind
    let outcome = draft.outcome(redundancyRestoredAt: milestones.redundancyRestoredAt, observations)
    // A member that is still missing after the stop keeps its incident open, and with it the steps for its data.
    let stop = outcome.status == .resolved ? draft.nextStackStop(in: observations) : nil
    boundary = stop.flatMap { $0 < outcome.end ?? $0 ? $0 : nil }
    if boundary != nil { milestones.redundancyRestoredAt = nil }
    // A second primary may outlast the outage.
    let overlapEnd = overlap?.window.to
    let lastEnd = outcome.end.map { max($0, overlapEnd ?? $0) }
    (self.milestones, status, end) = (milestones, outcome.status, boundary ?? lastEnd)
    // Any later line may explain an incident that is not over, up to the next one; one that returns outlasts others.
    let last = status == .resolved ? end?.advanced(bySeconds: Slack.step) : nil
    let limit = max((draft.lastRoundAt == nil ? next : nil) ?? observations.log.lastAt, end ?? start)
    window = Window(from: whole.start - Slack.stamp, to: min(last ?? observations.log.lastAt, limit))
  }

  /// The incident as far as it bears on one outage: without what broke only others, or came after it.
  func narrowed(to outage: WriteOutage) -> IncidentFacts {
    guard draft.outages.count > 1 else { return self }
    let own = Set(outage.breaks.map(\.disturbance))
    let others = Set(draft.outages.flatMap(\.breaks).map(\.disturbance))
    let earlier = draft.outages.last { $0.at < outage.at }?.window.to ?? Window.always.from
    let leader = tracks.leadership.leader(at: outage.at)
    let parts = draft.keeping { part in
      // A takeover long after writes worked again did not end this outage, though its fault may lie in it.
      if let change = part.change, let end = outage.window.to, let next = draft.outages.first(after: outage.at),
        change.acquiredAt > max(end, next.at)
      {
        return false
      }
      if own.contains(part.number) { return true }
      guard !others.contains(part.number), part.start < outage.window.to ?? log.lastAt + Slack.tick else {
        return false
      }
      return part.start >= earlier
        || part.isTrigger && [nil, leader].contains(part.member) && part.window.contains(outage.at)
    }
    guard var narrow = parts else { return self }
    (narrow.serviceEnd, narrow.outages, narrow.assignedOutages) = (outage.window.to, [outage], [])
    return reading(narrow, until: draft.outages.first(after: outage.at)?.at)
  }

  /// The facts of a part of the incident; without a next one, it reaches as far as the whole.
  func reading(_ part: IncidentDraft, until next: Instant? = nil) -> IncidentFacts {
    IncidentFacts(draft: part, observations: observations, writesAtEnd: writesAtEnd, until: next ?? window.to)
  }

  /// Whether only the expected return of its trouble keeps it open.
  var isOnProbation: Bool { status == .resolved && draft.probation != nil }

  /// Whether all that keeps it open is a clean stop.
  var isPlannedStop: Bool {
    guard status != .resolved, change == nil else { return false }
    if let stop = draft.stackStop { return conditions.isPlannedStop(stop) }
    let open: [Disturbance] = draft.disturbances.filter { $0.isTrigger && $0.window.to == nil }
    return !open.isEmpty && open.allSatisfy(conditions.isPlannedStop)
  }

  /// Whether there are client lines for this time.
  var hasClients: Bool { tracks.clients.hasLines(in: window) }

  /// The line in which the primary steps down because its cluster is made a standby cluster.
  var stepToStandby: Occurrence? {
    first(.stepToStandby, of: subject)
  }

  /// Whether it happened in a standby cluster, which has no writes to lose.
  var isInStandbyCluster: Bool { conditions.isStandbyCluster(at: start) }

  /// Whether the log has lines of any program beside a server, such as Patroni.
  var hasAgents: Bool { tracks.agents.values.contains(where: \.isHeard) }

  /// The line in which the holder of the leader lock gives it back because it has no data.
  var emptyLeader: Occurrence? { episode(.lockRelease)?.because(.noData)?.first }

  /// The term in which a replaced primary takes the lock back without having been a standby, which restores no redundancy.
  var staleReturn: LeaderTerm? {
    guard let back = milestones.redundancyRestoredAt, let term = tracks.leadership.terms.last(upTo: back),
      term.from == back, term.began?.reason == .alreadyPrimary, term.member != newPrimary
    else { return nil }
    return term
  }

  /// Patroni gives up only in its next round after the server did.
  public var failedRestore: Occurrence? {
    tracks.failedRestore(on: subject, in: Window(from: start - tracks.timing.ttl, to: window.to))
  }

  /// The line in which a member that had been running replaces the cluster by a new one.
  public var recreation: Occurrence? {
    draft.all(.primaryInterruption).compactMap(\.evidence.last).last { Sign.founding.fits($0) }
  }
}

extension IncidentDraft {
  /// The first stop of the whole stack after clients worked again, or after a replica was lost.
  fileprivate func nextStackStop(in observations: Observations) -> Instant? {
    let since = isReplicaOnly ? start + observations.tracks.timing.lateRound : serviceEnd
    return since.flatMap { observations.tracks.stackStops.first(after: $0)?.at }
  }

  /// The incident without an outage of the next one, which may have seemed to prolong it: clients worked in between.
  fileprivate func ending(before next: Instant) -> IncidentDraft {
    guard !isReplicaOnly, lastRoundAt == nil, serviceEnd.map({ $0 > next }) ?? true else { return self }
    let own = all(.client).map(\.window)
    let later = assignedOutages.filter { $0.from >= next && !own.contains($0) }.map(\.from).min()
    guard let later, serviceEnd.map({ $0 > later }) ?? true, own.allSatisfy({ $0.to.map { $0 <= later } ?? false })
    else { return self }
    var draft = self
    draft.serviceEnd = own.compactMap(\.to).max() ?? later
    return draft
  }
}

/// The primary before and after an incident.
struct PrimaryRoles {
  let old: String?
  let new: String?
  let subject: String?

  init(draft: IncidentDraft, observations: Observations) {
    if let first = draft.changes.first, let last = draft.changes.last {
      old = Unnamed.name(first.oldPrimary)
      new = Unnamed.name(last.newPrimary)
      subject = old
      return
    }
    // A member that steps down because of the DCS was the leader, even if the log begins later, and so was a server that
    // had accepted writes, if nobody tells of a leader.
    let leader =
      observations.tracks.leadership.leader(at: draft.start)
      ?? draft.all(.leaderWithoutStore).lazy.compactMap(\.member).first
      ?? draft.all(.primaryInterruption).lazy.compactMap(\.member).first
    old = leader
    // With cascading replication, the replica that stopped comes before the one that lost its stream.
    let gone = draft.disturbances.first { trouble in
      trouble.member != nil && trouble.kind == .replicaTrouble
        && trouble.evidence.first.map { !observations.tracks.shows(.brokenStream, $0) } ?? false
    }
    let named = (draft.isReplicaOnly ? gone : nil)?.member ?? draft.disturbances.first { $0.member != nil }?.member
    subject = draft.all(.primaryInterruption).first?.member ?? named ?? (draft.isReplicaOnly ? nil : leader)
    let writable = draft.serviceEnd.flatMap { end in
      leader.flatMap { observations.tracks.serverState(of: $0, at: end).isWritable ? $0 : nil }
    }
    let isLeaderConcerned = draft.has(.primaryInterruption) || draft.has(.leaderWithoutStore) || draft.has(.diskFull)
    new = isLeaderConcerned || draft.serviceEnd == nil ? writable : leader
  }
}

extension IncidentFacts {
  /// Whether nobody read the lock for longer than it lives, while a member without a log could have taken it.
  private var mayHaveMissedLeader: Bool {
    let members = log.directory.members
    guard members.count < 2 || !members.allSatisfy(log.isHeard), let back = last(.lockTaken),
      !tracks.store.withoutQuorum.contains(where: { $0.window.overlaps(window) })
    else { return false }
    let readings = tracks.lock.provenSpans.upTo(back.at)
    // After so long without the DCS, the lock that it finds may come from a cache or from a member that lags.
    if back.reason == .held {
      return kind == .dcsOutage && members.count > 1 && members.count(where: log.isHeard) == 1
        && back.at > start + tracks.timing.ttl
    }
    return readings.suffix(readings.after(start).count + 1).adjacentPairs().contains {
      $1.from > ($0.to ?? $0.from) + tracks.timing.ttl
    }
  }

  /// Whether the lock could have expired between two readings, while the log of another member is missing.
  private var isLockUnwatched: Bool {
    // Without the DCS, nobody reads the lock, and nobody can take it.
    guard kind != .dcsOutage else { return false }
    let readings = tracks.lock.provenSpans
    let during = readings.upTo(draft.trouble.to ?? log.lastAt).after(start)
    let around = readings.upTo(start).suffix(1) + during + readings.after(during.last?.from ?? start).prefix(1)
    return around.adjacentPairs().contains { earlier, later in
      let pause = Window(from: earlier.to ?? earlier.from, to: later.from)
      return pause.overlaps(draft.trouble) && later.from > pause.from + tracks.timing.ttl
        && log.directory.members.contains { $0 != oldPrimary && !silences.covers($0, during: pause) }
    }
  }

  /// Whether the log continues long enough after the loss to prove that no other member took over.
  var showsNoTakeover: Bool {
    let isCovered = log.directory.members.contains { silences.covers($0, during: draft.trouble) }
    guard isCovered, !silences.mayLackAnyLine, !mayHaveMissedLeader, !isLockUnwatched else { return false }
    if conditions.hasLockMovedUnseen(during: draft.trouble) { return false }
    if let oldPrimary, tracks.proxies.hasRouted(besides: oldPrimary, in: draft.trouble) { return false }
    // A leader without a log that others first name after the loss may be the one that took over.
    if let term = tracks.leadership.terms.first, term.beginning == .found, term.began?.at ?? start > start {
      let lostServer = draft.all(.routing).first?.evidence.first?[.server].flatMap(log.directory.canonical)
      if let lostServer, lostServer != term.member { return false }
      if !silences.covers(term.member, during: Window(from: start, to: start)) { return false }
    }
    // In failsafe mode, every member has just confirmed the leader.
    if let confirmed = episode(.failsafe)?.last, status == .ongoing,
      log.lastAt.seconds(since: confirmed.at) < tracks.timing.slowRound
    {
      return true
    }
    // No server passes the proxy's check, and the lock of a leader that was heard so recently cannot have expired.
    if kind == .routingOutage, draft.all(.routing).last.map({ $0.window.to == nil }) == true,
      let beat = oldPrimary.flatMap({ tracks.agents[$0]?.lastRound() }), beat.statedRole == .leader,
      log.lastAt.seconds(since: beat.at) < tracks.timing.slowRound
    {
      return true
    }
    // If clients write again and the primary is not seen to return, another member may be serving them.
    if let end = draft.serviceEnd, !draft.openInterruptions.isEmpty { return conditions.isLeaderRead(after: end) }
    return conditions.isLeaderRead(after: start)
      && (status != .ongoing || log.lastAt.seconds(since: start) >= tracks.timing.ttl)
  }
}
