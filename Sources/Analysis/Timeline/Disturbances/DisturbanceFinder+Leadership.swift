import Model

/// Trouble of the leader: its change, its loss, a free lock and a second primary.
extension DisturbanceFinder {
  func disturbance(_ change: LeadershipChange) -> Disturbance {
    let soon = Window(from: change.acquiredAt, to: change.acquiredAt + tracks.timing.failover)
    let failure = occurrences.last(.promotionFailed, member: change.newPrimary, in: soon)
    let after = Window(from: failure?.at ?? change.acquiredAt - Slack.stamp, to: nil)
    let spans = tracks.servers[change.newPrimary]?.openings ?? []
    // The new leader's own heartbeat may come before the first line in which other members name it.
    let isAtWork = spans.last(upTo: change.acquiredAt).map { $0.nextAt == nil && failure == nil } ?? false
    let isBeforeItsLog = changes.isBeforeLog(of: change.newPrimary, change.acquiredAt)
    let writable =
      isBeforeItsLog ? change.acquiredAt : spans.within(after).first?.from ?? (isAtWork ? change.acquiredAt : nil)
    // A member that reads the new timeline from the new primary, or streams from it, proves the promotion.
    let proofs: [EventKind] = [.timelineOfLeader, .replicationStreaming]
    let since = max(change.acquiredAt, conditions.stillPromoting(change.newPrimary) ?? change.acquiredAt)
    let follower = occurrences.last(proofs, upTo: log.lastAt) {
      $0.at >= since && $0.member != change.newPrimary && !$0.isSaidByUpstream
    }
    let around = Window(from: change.acquiredAt, to: change.acquiredAt).widened(bySeconds: tracks.timing.failover)
    let isSeen = occurrences.list(ofMember: change.newPrimary).within(around).contains {
      ($0.role == .agent && follower == nil) || ($0.role == .server && $0.event.isRecord)
    }
    let unseen = isSeen || failure != nil ? nil : change.acquiredAt
    let implied: Instant? = failure == nil && unseen == nil ? impliedEnd(ofPromotionIn: change, before: writable) : nil
    let end: Instant? = implied ?? writable ?? unseen
    return Disturbance(
      .leadershipChange(change),
      of: Unnamed.name(change.oldPrimary),
      in: Window(from: change.faultAt, to: change.isStandby ? change.acquiredAt : end),
      by: change.faultEvidence + [change.acquired]
    )
  }

  /// The earliest end of a promotion that only later lines prove; it has a length only if the server's lines show one.
  private func impliedEnd(ofPromotionIn change: LeadershipChange, before opening: Instant?) -> Instant? {
    let next: Instant? = leadership.terms.first(after: change.acquiredAt)?.from
    guard let term = leadership.terms.last(upTo: change.acquiredAt), term.member == change.newPrimary,
      let proof = tracks.implications.proofOfPromotion(in: term, until: next),
      opening.map({ $0 > proof.at + tracks.timing.lateRound }) ?? true
    else { return nil }
    let slow = Window(from: change.acquiredAt + Slack.stamp, to: max(proof.at, change.acquiredAt + Slack.stamp))
    return occurrences.last(.timelineSelected, .recoveryCompleted, member: change.newPrimary, in: slow)?.at
      ?? change.acquiredAt
  }

  /// The leader's server stops being writable although leadership stays where it is.
  func primaryInterruptions(besides changes: [LeadershipChange]) -> [Disturbance] {
    log.directory.members.flatMap { member -> [Disturbance] in
      let spans = tracks.servers[member]?.changes ?? []
      return spans.indices.dropFirst().compactMap { index in
        let (before, after) = (spans[index - 1], spans[index])
        let leader = leadership.leader(at: after.from)
        guard before.state == .primary, leader == member || leader == nil else { return nil }
        // A log with whole seconds, or without times, shows only by its order that the server came back.
        let back = spans[index...].first(where: \.state.isWritable)
        // Nobody waits for a primary once the member leads a standby cluster.
        let beats = back == nil ? tracks.agents[member]?.heartbeats.after(after.from) : nil
        let standby = beats?.first { $0.statedRole == .standbyLeader }
        let window = Window(from: lossBefore(after, of: member, since: before.from), to: back?.from ?? standby?.at)
        // A loss after which another member became leader belongs to that change.
        let near = changes.within(Window(from: after.from - Slack.stamp, to: back?.from))
        guard !near.contains(where: { $0.oldPrimary == member }), !isBootstrapping(at: after.from) else { return nil }
        return Disturbance(.primaryInterruption, of: member, in: window, by: [after.began, standby])
      }
    }
  }

  /// Interruptions whose beginning the server's log does not show.
  ///
  /// A leader that promotes itself again had not been primary, and a release without a successor leaves no primary.
  func unseenInterruptions() -> [Disturbance] {
    let held = occurrences.of(.leaderAcquired).filter { $0.reason == .held }
    let promoted = held.prefix(1).compactMap { lock -> Disturbance? in
      // The leader of a standby cluster is promoted on purpose, and a standby has only just got the lock.
      guard let member = lock.member, let history = tracks.servers[member], lock.statedRole != .standbyLeader,
        ![.standbyLeader, .replica].contains(tracks.agents[member]?.heartbeats.last(upTo: lock.at)?.statedRole),
        history.openings.first.map({ $0.from >= lock.at }) ?? true
      else { return nil }
      let back = history.openings.first?.from
      // Without the agent's heartbeats, the server may have been working until shortly before.
      let heard = silences.lateStart(of: member) ?? log.firstAt
      let isWatched = tracks.agents[member]?.logsRounds == true
      let from = isWatched ? min(heard, lock.at) : max(heard, lock.at - tracks.timing.round)
      return Disturbance(.primaryInterruption, of: member, in: Window(from: from, to: back), by: [lock])
    }
    let anew = promoted.isEmpty ? [restartAtBeginning].compactMap(\.self) : promoted
    guard let last = leadership.terms.last else { return anew }
    if let down = leaderFoundDown(last) { return anew + [down] }
    guard let end = last.ended, end.kind == .leaderReleased, tracks.servers[last.member]?.changes.isEmpty != false
    else { return anew }
    return anew + [Disturbance(.primaryInterruption, of: last.member, in: Window(from: end.at, to: nil), by: [end])]
  }

  /// A leader whose log begins with its restart, while a standby had named it as the leader just before.
  private var restartAtBeginning: Disturbance? {
    guard let lock = occurrences.of(.leaderAcquired).first, let member = lock.member,
      let back = tracks.servers[member]?.openings.first?.from, back >= lock.at
    else { return nil }
    let before = Window(from: lock.at - tracks.timing.ttl, to: lock.at)
    guard let beat = occurrences.last(.agentHeartbeat, in: before), beat.member != member,
      beat[.leader].flatMap(log.directory.canonical) == member
    else { return nil }
    let since = Window(from: beat.at, to: lock.at)
    guard let start = occurrences.first(.serverStartRequested, member: member, in: since) else { return nil }
    let stop: Occurrence = tracks.first(.stopOrder, of: member, in: Window(from: beat.at, to: start.at)) ?? start
    return Disturbance(.primaryInterruption, of: member, in: Window(from: stop.at, to: back), by: [stop, lock])
  }

  /// A member creates a new cluster although there had been one; a standby leader only copies its upstream again.
  func recreations() -> [Disturbance] {
    occurrences.of(.bootstrapSucceeded).compactMap { anew in
      let before = Window(from: log.firstAt, to: anew.at)
      guard let member = anew.member, let start = occurrences.last(.bootstrapStarted, member: member, in: before),
        let sign = lastSignOfCluster(before: start, on: member), sign.statedRole != .standbyLeader
      else { return nil }
      return Disturbance(.primaryInterruption, of: member, in: Window(from: sign.at, to: anew.at), by: [sign, anew])
    }
  }

  /// A container that was created anew has no heartbeats from before, but other members or a client may.
  private func lastSignOfCluster(before bootstrap: Occurrence, on member: String) -> Occurrence? {
    if let own = tracks.agents[member]?.heartbeats.before(index: bootstrap.index).last { return own }
    let earlier = Window.upTo(bootstrap.at - Slack.report)
    let beat = occurrences.last(Sign(.agentHeartbeat) { $0.statedRole != .leaderless }, member: nil, in: earlier)
    // Another service's "inserted" may be about another database.
    let write = tracks.clients.writesSucceeded.within(earlier).last {
      log.sources[$0.source]?.outsider?.speaksPostgres ?? true
    }
    return beat ?? write ?? longWait(before: bootstrap, on: member)
  }

  /// Patroni's `waiting for leader to bootstrap` long before any bootstrap, which shows an older cluster in the DCS.
  private func longWait(before bootstrap: Occurrence, on member: String) -> Occurrence? {
    let earlier = Window.upTo(bootstrap.at - tracks.timing.ttl)
    guard !occurrences.contains(.bootstrapStarted, .bootstrapFailed, in: earlier) else { return nil }
    return occurrences.first(.bootstrapWaiting, member: member, in: earlier)
  }

  /// A leader that holds the lock while its server is not running from the first line on.
  private func leaderFoundDown(_ term: LeaderTerm) -> Disturbance? {
    guard term.beginning == .found, let history = tracks.servers[term.member], let first = history.changes.first,
      [.starting, .stopping, .down, .resetting].contains(first.state), let began = first.began,
      !occurrences.contains(.bootstrapStarted, .bootstrapSucceeded, .agentStarted, member: term.member)
    else { return nil }
    let back = history.openings.first?.from
    guard (back ?? log.lastAt).seconds(since: first.from) >= Horizon.task else { return nil }
    return Disturbance(.primaryInterruption, of: term.member, in: Window(from: first.from, to: back), by: [began])
  }

  /// Times in which members read in the DCS that nobody holds the lock, if no other line shows a loss.
  func leaderless(besides found: [Disturbance]) -> [Disturbance] {
    tracks.lock.changes.compactMap { span in
      guard span.state == .free, let first = span.began, let last = span.latest else { return nil }
      let window = span.untilNext
      let isKnown = found.contains { $0.kind != .client && !$0.affectsOnlyReplica && $0.window.overlaps(window) }
      // A cluster has no leader while it is being started.
      let isStart = span.nextAt != nil && leadership.terms.within(window).first?.from == leadership.terms.first?.from
      guard last.at.seconds(since: first.at) >= Horizon.task, !isKnown, !isStart, !isCreation(window),
        !isPrimaryAlive(in: window)
      else { return nil }
      let before = leadership.terms.last(upTo: first.at)?.member
      // Patroni finds its server stopped before it reads the lock, and both are one incident.
      let stop = found.first {
        before == nil && $0.affectsOnlyReplica && $0.start < window.from && $0.start + tracks.timing.round > window.from
      }
      let whole = Window(from: stop?.start ?? window.from, to: window.to)
      return Disturbance(.primaryInterruption, of: Unnamed.name(before), in: whole, by: [first, last])
    }
  }

  /// Whether a standby found at the end of a span that a primary still runs without it.
  private func isPrimaryAlive(in span: Window) -> Bool {
    let end = span.to ?? log.lastAt
    let recent = Window(from: max(span.from, end - tracks.timing.ttl), to: end)
    return occurrences.of(.candidateRefused, in: recent).contains { $0.reason == .primaryAlive }
  }

  /// Whether a bootstrap that will succeed is under way; it restarts its server before anyone can use it.
  private func isBootstrapping(at instant: Instant) -> Bool {
    guard let first = tracks.lock.changes.first(where: { $0.state != .free }), first.from > instant else {
      return false
    }
    return occurrences.contains(.bootstrapStarted, in: .upTo(instant)) && occurrences.contains(.bootstrapSucceeded)
  }

  /// Whether the cluster is being created or restored, so that it had no primary to lose.
  private func isCreation(_ span: Window) -> Bool {
    let tasks = occurrences.of(.agentTaskRunning, in: span)
    if tasks.contains(where: { $0.action == .bootstrap }) { return true }
    let isLed = leadership.terms.first.map { ($0.began?.at ?? $0.from) < span.from } ?? false
    return !isLed && occurrences.contains(.bootstrapWaiting, .bootstrapStarted, in: span)
  }

  /// A server that is found stopped, or starts again, was lost before that line.
  private func lossBefore(_ span: ServerChange, of member: String, since start: Instant) -> Instant {
    guard span.state == .starting || span.state == .down else { return span.from }
    return PrimaryLoss(of: member, before: span.from, after: start, changes: conditions.changes).at
  }

  /// The last leader stops logging for good, and others report that it is missing.
  func silentLeader() -> [Disturbance] {
    guard let term = leadership.terms.last, let agent = tracks.agents[term.member] else { return [] }
    guard let last = agent.signs.last else { return lostLeaderWithoutLog(term) }
    let loss = PrimaryLoss(of: term.member, before: log.lastAt, after: term.from, changes: conditions.changes)
    // A pooler's lost connection alone can have many reasons, so another program has to report the loss as well.
    let reports = loss.evidence.filter { $0.kind != .poolerServerClosed }
    let seen = max(last.at, tracks.lastSeen(term.member) ?? last.at)
    let isWitnessed = (silences.silence(of: term.member)?.meaning ?? .witnessed) == .witnessed
    let isLongSilent = isWitnessed && log.lastAt > seen + agent.pace.silence
    guard tracks.servers[term.member]?.changes.last?.state == .primary,
      changes.isUnreachableForOthers(term) || isLongSilent, reports.contains(where: { $0.at > seen - Slack.stamp })
    else { return [] }
    return [Disturbance(.primaryInterruption, of: term.member, in: Window(from: loss.at, to: nil), by: loss.evidence)]
  }

  /// A leader without a log of its own that others neither reach nor name any more.
  private func lostLeaderWithoutLog(_ term: LeaderTerm) -> [Disturbance] {
    let end = log.lastAt
    let renewed = tracks.lastRenewal(by: term.member, upTo: end)
    let named = renewed?.advanced(bySeconds: tracks.timing.ttl) ?? term.from
    let start = renewed ?? term.from
    let reach = end.seconds(since: start)
    let loss = PrimaryLoss(of: term.member, before: end, after: start, changes: conditions.changes, reach: reach)
    let later = Window(from: named + Slack.tick, to: nil)
    // Standbys look for the healthiest member only while nobody holds the lock.
    let isFree = occurrences.of(.candidateRefused, in: later).count >= 3
    let failures = occurrences.of(.replicationConnectFailed, in: later).filter {
      [.refused, .noRoute, .timeout, .dns].contains($0.reason)
    }
    let isDead =
      failures.count >= 3 && end.seconds(since: named) > tracks.timing.ttl
      && failures.last.map { end.seconds(since: $0.at) < tracks.timing.ttl } ?? false
    let isAtWork =
      occurrences.of(.replicationStreaming, in: Window(from: loss.at, to: nil)).contains { !$0.isSaidByUpstream }
      || tracks.clients.writesSucceeded.last.map { $0.at > loss.at } ?? false
    guard isFree || isDead, !isAtWork, !isPrimaryAlive(in: later) else { return [] }
    return [Disturbance(.primaryInterruption, of: term.member, in: Window(from: loss.at, to: nil), by: loss.evidence)]
  }

  /// A leader's server that does not answer its agent for several loops although it was not stopped.
  func stalledServers() -> [Disturbance] {
    var result: [Disturbance] = []
    for sign in tracks.episode(.stall)?.lines ?? [] {
      guard let member = sign.member, conditions.writableLeader(at: sign.at) == member else { continue }
      if let last = result.indices.last, result[last].member == member, result[last].window.contains(sign.at) {
        result[last].evidence.append(sign)
        continue
      }
      let back = tracks.agents[member]?.heartbeats.first(after: sign.at)?.at
      result.append(Disturbance(.primaryInterruption, of: member, in: Window(from: sign.at, to: back), by: [sign]))
    }
    return result.filter { $0.evidence.count >= 2 }
  }

  /// A leader that steps down because of the DCS, or stays primary in failsafe mode.
  func leadersWithoutStore() -> [Disturbance] {
    let lines = occurrences.of(.leaderDemoting, .leaderDemoted, .dcsFailsafe, .leaderKept)
    var result: [Disturbance] = []
    for occurrence in lines where occurrence.isFailsafe || isStepDownForStore(occurrence) {
      guard let member = occurrence.member else { continue }
      if let last = result.indices.last,
        result[last].window.widened(bySeconds: tracks.timing.ttl).contains(occurrence.at)
      {
        result[last].evidence.append(occurrence)
        continue
      }
      let outage = tracks.store.unreachable.first {
        $0.member == member && $0.window.widened(bySeconds: tracks.timing.retryTimeout).contains(occurrence.at)
      }
      let later = Window(from: occurrence.at, to: nil)
      let back = occurrences.first(.agentHeartbeat, .leaderAcquired, member: member, in: later)?.at
      // A leader that steps down is not back as soon as the DCS answers.
      let end = outage.map { outage in
        occurrence.isFailsafe ? outage.window.to : outage.window.to.flatMap { end in back.map { max($0, end) } }
      }
      let window = Window(from: min(outage?.window.from ?? occurrence.at, occurrence.at), to: end ?? back)
      result.append(Disturbance(.leaderWithoutStore, of: member, in: window, by: [outage?.by, occurrence]))
    }
    return result
  }

  /// Whether the DCS makes a leader step down; a leader that had been replaced before only notices its loss late.
  private func isStepDownForStore(_ step: Occurrence) -> Bool {
    guard step.isDemotionForStoreFailure else { return false }
    guard step.reason == .renewFailed else { return true }
    // A search may have left out the takeover, so only the DCS's own trouble shows that it was at fault.
    if tracks.coverage.routine.isSearchResult, !occurrences.hasStoreTrouble(around: step.at) { return false }
    return leadership.leader(at: step.at) == step.member && tracks.lostLock(before: step) == nil
  }

  /// A server that accepts writes while another member is the leader: promoted manually, or started without Patroni.
  func strayPrimaries() -> [Disturbance] {
    log.directory.members.flatMap { member -> [Disturbance] in
      guard let history = tracks.servers[member], !leadership.outsiders.contains(member) else { return [] }
      return history.openings.compactMap { span in
        guard let began = span.began, began.kind == .serverReady,
          let beat = leaderBeat(besides: member, in: span, from: began)
        else { return pausedStray(member, in: span) }
        return Disturbance(.strayPrimary, of: member, in: span.untilNext, by: [began, beat])
      }
    }
  }

  /// A primary in a paused cluster that reads another member's name in the lock for longer than a dead leader keeps it.
  private func pausedStray(_ member: String, in span: ServerChange) -> Disturbance? {
    let kept = occurrences.of(.leaderKept, member: member, in: span.untilNext).filter { $0.reason == .paused }
    guard let first = kept.first, let last = kept.last else { return nil }
    let window = Window(from: first.at, to: span.nextAt)
    let reads = occurrences.of(.agentLockOwner, member: member, in: Window(from: first.at - Slack.stamp, to: last.at))
    guard let read = reads.last(where: { ($0[.leader].flatMap(log.directory.canonical) ?? member) != member }),
      read.at.seconds(since: first.at) > tracks.timing.ttl,
      leadership.terms.last(upTo: read.at)?.isStandbyLeader != true,
      leadership.leader(at: last.at + tracks.timing.ttl) != member
    else { return nil }
    return Disturbance(.strayPrimary, of: member, in: window, by: [first, read])
  }

  /// A heartbeat of another leader while the member accepted writes without having taken the lock.
  private func leaderBeat(besides member: String, in span: ServerChange, from began: Occurrence) -> Occurrence? {
    guard let leader = conditions.writableLeader(at: span.from), leader != member else { return nil }
    let near = Window(from: span.from - tracks.timing.handover, to: (span.nextAt ?? span.from) + tracks.timing.ttl)
    guard !leadership.terms.contains(where: { $0.member == member && near.contains($0.from) }) else { return nil }
    // Without an agent, the leader's checkpoints show that it still runs, and only a former primary is known to be of
    // the same cluster.
    let beats = tracks.agents[leader]?.heartbeats ?? []
    let terms = leadership.terms.upTo(span.from).suffix(2)
    let first = occurrences.list(ofMember: member).first?.at ?? span.from
    let isFormer = terms.first?.member == member && terms.last.map { first < $0.from } == true
    let signs = beats.isEmpty && isFormer ? occurrences.of(.serverCheckpoint, member: leader) : beats
    return signs.within(span.untilNext.widened(bySeconds: Slack.stamp)).first { beat in
      let doubt = tracks.clockDoubt(between: beat, began)
      let leads = beats.isEmpty ? tracks.serverState(of: leader, at: beat.at).isWritable : beat.statedRole == .leader
      return leads && beat.earliest > span.from.advanced(bySeconds: Slack.burst + doubt)
    }
  }
}
