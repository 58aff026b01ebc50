import Algorithms
public import Model

/// A change of the leader, from the loss of the old one to the new one's lock.
public struct LeadershipChange: Hashable, Sendable {
  public var oldPrimary: String
  public var newPrimary: String
  /// When the new leader took the lock, or was first seen with it.
  public var acquiredAt: Instant
  public var acquired: Occurrence?
  /// The first sign of the old primary's loss; for a planned change, of the request.
  public var faultAt: Instant
  public var faultEvidence: [Occurrence]
  /// The request, or the demotion because of it; nil for an unplanned change.
  public var request: Occurrence?

  /// Whether the new leader leads a standby cluster and stays in recovery by design.
  public var isStandby = false

  /// False if no line shows that another member had led, so that the leader may only have been restarted.
  public var hasPredecessor = true

  public var isPlanned: Bool { request != nil }

  /// The new leader and the minute of its takeover as printed, since other sources may correct its zone and clock.
  package var key: String? {
    guard let name = Unnamed.name(newPrimary), acquiredAt.isDated else { return nil }
    let printed = (acquired?.event.stamp ?? acquired?.event.outer)?.wallTime(near: acquiredAt.milliseconds)
    return "\(name)/\((printed.map { Instant(milliseconds: $0) } ?? acquiredAt).rfc3339.prefix(16))"
  }
}

extension LeadershipChange: Timed {
  public var at: Instant { acquiredAt }
}

extension Changes {
  /// The time from which the new leader accepted writes; nil if its log lacks that promotion.
  ///
  /// A container that was created anew has lost its earlier lines, and its next promotion belongs to a later term.
  package func promotion(in change: LeadershipChange) -> ServerChange? {
    guard !isBeforeLog(of: change.newPrimary, change.acquiredAt) else { return nil }
    let nextTerm = tracks.leadership.terms.after(change.acquiredAt).first { $0.member != change.newPrimary }
    let later = Window(from: change.acquiredAt - Slack.stamp, to: nil)
    let span = tracks.servers[change.newPrimary]?.openings.within(later).first
    if let span, let nextTerm, span.from > nextTerm.from + tracks.timing.ttl { return nil }
    return span
  }

  /// Whether the log of a member begins only after an instant.
  func isBeforeLog(of member: String, _ instant: Instant) -> Bool {
    silences.lateStart(of: member).map { $0 > instant + Slack.report } ?? false
  }
}

/// Finds the changes of the leader between two terms.
extension DisturbanceFinder {
  func leadershipChanges() -> [LeadershipChange] {
    let terms = leadership.terms
    return terms.adjacentPairs().compactMap { old, new in
      guard old.member != new.member, new.beginning != .bootstrap else { return nil }
      // All members of a stack start as standbys, so that its first leader is promoted, too.
      if Unnamed.name(old.member) == nil, tracks.startup?.contains(new.from) == true { return nil }
      return change(from: old, to: new)
    }
  }

  private func change(from old: LeaderTerm, to new: LeaderTerm) -> LeadershipChange {
    // If the old leader's term began before the log and no line shows the change, the loss may be long ago.
    let reach =
      new.beginning == .implied && old.beginning == .found ? Horizon.unseenChange : tracks.timing.longestFailover
    let loss = PrimaryLoss(of: old.member, before: new.from, after: old.from, changes: conditions.changes, reach: reach)
    let isUndated = loss.evidence.allSatisfy { $0.at >= new.from - Slack.step }
    if new.beginning == .implied, isUndated, let outage = outage(ending: old, before: new.from),
      let end = outage.firstGood?.at
    {
      // No line shows when the lock moved, but clients could not write during that time.
      return LeadershipChange(
        oldPrimary: old.member,
        newPrimary: new.member,
        acquiredAt: end,
        acquired: new.began,
        faultAt: outage.window.from,
        faultEvidence: outage.failures
      )
    }
    let request = plannedRequest(from: old, to: new).flatMap { request in
      wasLost(old.member, loss, before: request) || wasSilent(old.member, before: request, until: new.from)
        ? nil : request
    }
    return LeadershipChange(
      oldPrimary: old.member,
      newPrimary: new.member,
      acquiredAt: new.from,
      acquired: new.began,
      faultAt: request?.at ?? loss.at,
      faultEvidence: request.map { [$0] + loss.evidence } ?? loss.evidence,
      request: request,
      isStandby: new.isStandbyLeader,
      hasPredecessor: request != nil || old.member != Unnamed.formerPrimary || hasFollowedAnother(before: new)
    )
  }

  /// Whether the new leader had been a running standby; a restarted primary is promoted from recovery, too.
  private func hasFollowedAnother(before term: LeaderTerm) -> Bool {
    guard Unnamed.name(term.member) != nil else { return true }
    let signs = Sign(
      .replicationStreaming,
      .replicationBroken,
      .replicationTerminated,
      .replicationConnectFailed,
      .agentHeartbeat
    ) {
      $0.kind == .agentHeartbeat ? $0.statedRole == .replica : !$0.isSaidByUpstream
    }
    if occurrences.first(signs, member: term.member, in: .upTo(term.from)) != nil { return true }
    // `terminating walreceiver process due to administrator command`: the promotion ends a stream from another server.
    let promotion = Window(from: term.from, to: term.from).widened(bySeconds: Slack.stamp)
    if occurrences.contains(.replicationReceiverStopped, member: term.member, in: promotion) { return true }
    // Only a former primary has WAL that the new timeline lacks.
    return occurrences.contains(.rewindDiverged, .leaderDemoting, .leaderDemoted, in: Window(from: term.from, to: nil))
  }

  /// The clients' outage in which an unseen change of the leader took place.
  ///
  /// The outage must have begun during the old leader's term, and lasted beyond that leader's last heartbeat.
  private func outage(ending term: LeaderTerm, before end: Instant) -> ClientOutage? {
    let beats = tracks.agents[term.member]?.heartbeats.within(Window(from: term.from, to: end))
    let since = beats?.last { $0.statedRole == .leader }?.at ?? term.from
    return tracks.clients.outages.of(.write, overlapping: Window(from: since, to: end)).last { outage in
      !outage.failures.isEmpty && !outage.isBeforeFirstUse && outage.window.from >= term.from
    }.flatMap { $0.firstGood.map { $0.at <= end } == true ? $0 : nil }
  }

  /// Whether the leader was lost before the request, which then ended an outage and did not cause it.
  private func wasLost(_ member: String, _ loss: PrimaryLoss, before request: Occurrence) -> Bool {
    guard !loss.evidence.isEmpty, loss.at < request.at - Slack.report else { return false }
    let after = tracks.agents[member]?.signs.first(after: loss.at + Slack.stamp)
    return after.map { $0.at <= request.at } != true
  }

  /// Whether the leader's agent had missed a round before the request, and did not answer it, while others went on.
  private func wasSilent(_ member: String, before request: Occurrence, until takeover: Instant) -> Bool {
    guard let agent = tracks.agents[member], agent.isRegular,
      let last = agent.signs.last(upTo: takeover + Slack.report), last.kind == .agentHeartbeat
    else { return false }
    return request.at.seconds(since: last.at) > agent.pace.overdue
      && tracks.coverage.silence(after: last) > agent.pace.overdue
  }

  /// A change is planned if there was a request, or the old leader stepped down for one, shortly before the lock moved.
  private func plannedRequest(from old: LeaderTerm, to new: LeaderTerm) -> Occurrence? {
    let start = max(old.from, new.from - tracks.timing.handover)
    let window = Window(from: start, to: new.from + Slack.peer)
    let requests = occurrences.of(.operatorRequested, .operatorCommand, in: window).filter {
      [.switchover, .failover].contains($0.action)
    }
    let steps =
      occurrences.of(.operatorProceeding, in: window)
      + occurrences.of(.candidateRefused, in: window).filter { $0.reason == .waiting && $0[.member] != nil }
      + occurrences.of(.leaderDemoting, .leaderDemoted, .leaderReleased, in: window).filter { $0.reason == .request }
    // A step after which the server accepted writes anew belongs to an earlier request.
    let since = tracks.servers[old.member]?.openings.last(upTo: new.from)?.from ?? start
    if let step = steps.filter({ $0.at >= since }).min(by: { $0.index < $1.index }) {
      // A scheduled request causes no trouble until the leader carries it out.
      let request = requests.last { $0.index <= step.index }
      return request?[.scheduledAt] == nil ? request ?? step : step
    }
    let completed = occurrences.first(.operatorCompleted, member: new.member, in: window.widened(bySeconds: Slack.peer))
    let announced = new.began.flatMap { $0.announcesLeader && endsWorkingTerm($0, of: old.member) ? $0 : nil }
    return (completed ?? announced).map { requests.last ?? $0 }
  }

  /// `patronictl failover` also replaces a dead leader, but it first lists the members as they are.
  private func endsWorkingTerm(_ answer: Occurrence, of leader: String) -> Bool {
    if answer.action == .switchover { return true }
    let command: Occurrence? = occurrences.of(.operatorCommand).before(index: answer.index).last
    let row: Occurrence? = occurrences.of(.clusterMemberListed, member: leader).before(index: answer.index).last
    guard let command, let row, row.index > command.index else { return false }
    return row.statedRole == .leader && row.state == .running
  }
}
