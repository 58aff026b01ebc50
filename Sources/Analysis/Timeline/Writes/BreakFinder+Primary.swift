import Model

extension BreakFinder {
  /// The break from the end of a primary's work to the next primary, and the wait until the proxy routes to that one.
  func lossOfPrimary(in disturbance: Disturbance) -> [LinkBreak] {
    guard var loss = disturbance.change.map({ loss(in: $0, until: disturbance.window.to) }) ?? interruption(disturbance)
    else { return [] }
    let next = nextPrimary(after: loss.window.from)
    loss.window.to = [loss.window.to, next?.at].compactMap(\.self).min()
    guard let back = loss.window.to, back >= loss.window.from,
      let member = next?.at == back ? next?.member : disturbance.change?.newPrimary
    else { return [loss] }
    let proxies = tracks.proxies
    let checks = proxies.transitions.within(Window(from: loss.window.from, to: back + ProxyTime.checks))
    guard let check = checks.first(where: { proxies.isForWrites($0, to: member) }), check.isUp, check.at > back else {
      return [loss]
    }
    let opening = proxies.opening(by: check)
    let wait = Window(from: back, to: opening.at)
    return [loss, LinkBreak(link: .route, window: wait, basis: .presumed(.links), by: opening)]
  }

  /// The first member that becomes a primary, or takes the lock as one that had never stopped.
  func nextPrimary(after instant: Instant, besides other: String? = nil) -> (member: String, at: Instant)? {
    let members = log.directory.members.filter { $0 != other && !tracks.leadership.outsiders.contains($0) }
    let promoted = members.compactMap { member in
      tracks.servers[member]?.openings.first(after: instant).map { (member: member, at: $0.from) }
    }
    let stale = tracks.leadership.terms.after(instant).prefix(1).filter {
      $0.member != other && tracks.serverState(of: $0.member, at: $0.from).isWritable
    }
    return (promoted + stale.map { (member: $0.member, at: $0.from) }).min { $0.at < $1.at }
  }

  private func interruption(_ disturbance: Disturbance) -> LinkBreak? {
    guard disturbance.evidence.last?.statedRole != .standbyLeader else { return nil }
    var window = disturbance.window
    guard disturbance.isShownOnlyByFreeLock else {
      let found = disturbance.evidence.first
      let certainAt = min(found?.at ?? window.from, window.to ?? log.lastAt)
      var loss: LinkBreak = serverBreak(of: disturbance.member, in: window, by: found, certainAt: certainAt)
      // A former primary that streams has found another one, which may have taken over at once.
      if let member = disturbance.member, let back = window.to, tracks.hasStartedStream(on: member, in: window),
        !log.directory.members.contains(where: { $0 != member && log.isHeard($0) })
      {
        loss.doubt = max(loss.doubt, back.seconds(since: loss.window.from))
      }
      return loss
    }
    // A primary goes on without the lock while its agent stands still, or the cluster is paused.
    let end = window.to ?? log.lastAt
    if let old = disturbance.member,
      tracks.servers[old]?.staysWritable(from: window.from, to: end - Slack.tick) == true,
      tracks.agents[old]?.lastSign(upTo: end).map({ $0.at >= window.from }) == true
    {
      return nil
    }
    if let old = disturbance.member, !log.isHeard(old), !conditions.pause(in: window).isEmpty { return nil }
    if let first = disturbance.evidence.first, let read = tracks.lock.provenSpans.last(upTo: first.at)?.to,
      window.to ?? read > read + tracks.timing.ttl
    {
      window.to = read
    }
    return LinkBreak(link: .lock, window: window, basis: .presumed(.links), by: disturbance.evidence.first)
  }

  /// Nil unless the lines show both that the old primary was lost, and when the new one took over.
  private func loss(in change: LeadershipChange, until back: Instant?) -> LinkBreak? {
    let around = Window(from: change.acquiredAt - Slack.stamp, to: change.acquiredAt + tracks.timing.ttl)
    let silence = silences.silence(ofPrimary: change.oldPrimary, around: change.acquiredAt)
    let hasWorkedOn =
      !change.endedStream && (silence.map { $0.extent == .agentOnly } ?? isHeardAsPrimary(during: change))
    guard !change.isStandby, change.faultAt < change.acquiredAt, !hasWorkedOn,
      tracks.isLogging(change.oldPrimary) || change.isWitnessed,
      tracks.isLogging(change.newPrimary, around: change.acquiredAt)
        || tracks.proxies.firstUp(of: change.newPrimary, in: around) != nil
    else { return nil }
    let (window, sign) = (Window(from: change.faultAt, to: back), change.faultEvidence.first)
    var loss = serverBreak(of: change.oldPrimary, in: window, by: sign, certainAt: change.acquiredAt)
    if let later = afterLastCommit(loss, in: change) { return later }
    // The outage lies between none and the length of the silence.
    if silence?.extent == .unknown, !change.endedStream {
      loss.basis = .presumed(.silence)
      loss.doubt = max(loss.doubt, (back ?? change.acquiredAt).seconds(since: loss.window.from))
      return loss
    }
    // An agent that does not answer may be frozen beside a server that works until the proxy drops it.
    if loss.basis != .shown, let sign = loss.by, tracks.shows(.peerTimeout, sign) {
      loss.doubt += ProxyTime.checks
    }
    return loss
  }

  /// The rest of a break, if the successor has replayed a commit from within it: the server had outlived its agent.
  private func afterLastCommit(_ loss: LinkBreak, in change: LeadershipChange) -> LinkBreak? {
    guard let commit = tracks.lastCommit(of: change.oldPrimary, replacedAt: change.acquiredAt),
      loss.basis != .shown, commit.at > loss.window.from + max(loss.doubt, Slack.step), commit.at < change.acquiredAt
    else { return nil }
    let since = Window(from: commit.at, to: change.acquiredAt)
    let broken: Occurrence? = log.occurrences.first(.replicationBroken, member: change.newPrimary, in: since)
    let window = Window(from: commit.at, to: loss.window.to)
    var rest = LinkBreak(link: .server, window: window, basis: .presumed(.silence), by: broken ?? commit.by)
    rest.doubt = (broken?.at ?? change.acquiredAt).seconds(since: commit.at)
    return rest
  }

  /// Whether the old primary's agent logged on beside a writable server while another member took over.
  private func isHeardAsPrimary(during change: LeadershipChange) -> Bool {
    let old = change.oldPrimary
    guard tracks.serverState(of: old, at: change.acquiredAt).isWritable else { return false }
    let beat = tracks.agents[old]?.firstRound(after: change.acquiredAt)
    let claimsLock = beat.map { $0.isLeaderHeartbeat && tracks.leadership.leader(at: $0.at) != old } ?? false
    return claimsLock
      || tracks.agents[old]?.track.period(at: change.acquiredAt).provenState == .running
        && tracks.agents[old]?.signs.last?.at ?? change.faultAt >= change.acquiredAt
  }

  /// The break of a server, dated by the server's own line about its stop, or else by the first sign of its loss.
  private func serverBreak(of member: String?, in trouble: Window, by sign: Occurrence?, certainAt: Instant)
    -> LinkBreak
  {
    var loss = LinkBreak(link: .server, window: trouble, basis: .presumed(.others), by: sign)
    if let sign, !sign.hasOwnTime, sign.at == trouble.from {
      loss.doubt = min(sign.latest, certainAt).seconds(since: sign.at)
    }
    guard let member, let server = tracks.servers[member], let agent = tracks.agents[member] else { return loss }
    let work = server.openings.last(upTo: max(trouble.from, certainAt) - Slack.tick)
    let alive = Window(from: trouble.from, to: min(certainAt, work?.nextAt ?? certainAt))
    if let stop = ownStop(of: member, after: work, from: trouble.from, certainAt: certainAt) {
      let isWatched = server.hasServerLog && log.directory.members.allSatisfy(log.isHeard)
      let window = Window(from: stop.from, to: trouble.to)
      loss = LinkBreak(link: .server, window: window, basis: isWatched ? .shown : .presumed(.links), by: stop.began)
    } else if log.occurrences.first(.dcsUnreachable, member: member, in: alive)?.at == trouble.from,
      let lastSign = log.occurrences.last(.dcsUnreachable, .dcsFailsafe, .leaderKept, member: member, in: alive)
    {
      let demotion = log.occurrences.first(.leaderDemoting, .leaderDemoted, member: member, in: alive)
      loss.by = demotion ?? lastSign
      loss.window.from = (demotion ?? lastSign).at
      loss.doubt = demotion == nil ? agent.pace.round : 0
    } else if tracks.lastCommit(of: member, replacedAt: certainAt)?.at == trouble.from,
      let beat = agent.lastRound(in: .upTo(trouble.from))
    {
      // The primary may have been idle until its next round was due.
      loss.basis = .presumed(.silence)
      loss.doubt = max(0, (beat.at + agent.pace.round).seconds(since: trouble.from))
    } else if isLastRound(of: member, at: trouble.from) {
      let isWatched = agent.track.provenSpans.last(upTo: trouble.from)?.window.contains(certainAt) == true
      loss.basis = .presumed(.silence)
      loss.doubt = isWatched ? certainAt.seconds(since: trouble.from) : agent.pace.round
    }
    // The host has accepted the proxy's check, so only the agent may be frozen, and clients write until it is dropped.
    if loss.basis == .presumed(.silence), let sign, sign.shows(.checkAsked), sign.shows(.timedOut),
      silences.silence(ofPrimary: member, around: certainAt)?.extent != .wholeMember
    {
      loss.doubt = max(loss.doubt, min(sign.at, certainAt).seconds(since: trouble.from))
    }
    if let expiry = unwatchedExpiry(ofLockOf: member, in: loss.window), expiry < trouble.to ?? log.lastAt {
      loss.basis = .presumed(.silence)
      loss.doubt += (trouble.to ?? log.lastAt).seconds(since: max(expiry, loss.window.from))
    }
    return loss
  }

  /// When a lost primary's lock expired, if another member may have taken over then and no log would show it.
  private func unwatchedExpiry(ofLockOf member: String, in absence: Window) -> Instant? {
    guard let agent = tracks.agents[member] else { return nil }
    let loss: Instant = absence.from
    let expiry: Instant =
      (agent.lastLead(in: Window(from: loss - tracks.timing.ttl, to: loss))?.at ?? loss) + tracks.timing.ttl
    let moment = Window(from: expiry, to: expiry)
    // An outage without an end is outdated in this case; see `OpenOutages`.
    let wasCutOff: Bool = absence.to != nil && tracks.store.mayBeCutOffAlone(member, at: expiry)
    let isAway: Bool = agent.silence(reaching: expiry)?.to != nil || wasCutOff
    let isWatched: Bool = log.directory.members.contains { $0 != member && silences.covers($0, during: moment) }
    return isAway && !isWatched ? expiry : nil
  }

  /// The state that followed a primary's work, if its line dates the end of that work better than the trouble does.
  private func ownStop(of member: String, after work: ServerChange?, from trouble: Instant, certainAt: Instant)
    -> ServerChange?
  {
    guard let end = work?.nextAt, end >= tracks.leadership.terms.last(upTo: trouble)?.from ?? end,
      nextPrimary(after: end)?.at ?? trouble >= trouble,
      let spans = tracks.servers[member]?.changes.within(Window(from: end, to: end)),
      let next = spans.first(where: { !$0.state.isWritable })
    else { return nil }
    guard end <= certainAt else {
      let wasRunning = next.state == .stopping || next.began?.kind == .leaderDemoted
      let extent = silences.silence(ofPrimary: member, around: certainAt)?.extent ?? .agentOnly
      return wasRunning && extent == .agentOnly ? next : nil
    }
    let isLateExit = next.began?.kind == .runtimeExited && end > trouble + Slack.report
    return [.stopping, .recovery, .resetting].contains(next.state) || isLateExit ? next : nil
  }

  /// Whether a loss is dated by the primary's last heartbeat, or by the last renewal of its lock.
  private func isLastRound(of member: String, at loss: Instant) -> Bool {
    guard let beat = tracks.agents[member]?.lastRound(in: .upTo(loss)) else { return false }
    if beat.at == loss { return true }
    return log.lastSign(of: member, upTo: loss)?.at != loss
      && tracks.lastRenewal(by: member, upTo: loss + tracks.timing.ttl) == loss
  }
}
