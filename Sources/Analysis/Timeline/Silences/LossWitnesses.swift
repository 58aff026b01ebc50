import Model

/// Evidence from other sources on whether a member was lost after its agent's last line, or only its log ends there.
struct LossWitnesses: ReadsSilences {
  private let member: String
  private let last: Occurrence
  private let pace: Timing.Pace
  let silences: Silences
  private let wasLeader: Bool
  /// The last time at which any log shows the member's agent at work.
  private var seenAt: Instant

  init(of member: String, after last: Occurrence, in silences: Silences) {
    (self.member, self.last, self.silences, seenAt) = (member, last, silences, last.at)
    pace = silences.tracks.timing.pace(of: member)
    wasLeader = silences.tracks.leadership.leader(at: last.at) == member
    // If the agent logs no heartbeats, the server's lines and the renewals of the lock take their place.
    let own = silences.tracks.agents[member]?.logsRounds == true ? nil : silences.tracks.lastSeen(member)
    seenAt = signsOfLife.map(\.at).reduce(own ?? last.at, max)
  }

  private var occurrences: Occurrences { log.occurrences }

  /// The time in which other programs would report the loss of the member.
  ///
  /// A later report may concern a loss after the end of the member's log. If the agent logs no heartbeats, its last
  /// line does not date the loss, so the window has no end.
  private var reportWindow: Window {
    let logsRounds = tracks.agents[member]?.logsRounds == true
    return Window(from: seenAt - Slack.stamp, to: logsRounds ? seenAt + ServerTime.lossNoticed : nil)
  }

  /// The last lines of other programs that show the member's agent at work.
  private var signsOfLife: [Occurrence] {
    let later = Window(from: last.at, to: nil)
    let row = occurrences.last(.clusterMemberListed, member: member, in: later)
    // Only the agent makes a primary a standby, whose upstream may log `replication slot "pg1" does not exist`.
    let slot = String(member.lowercased().map { $0 == "-" || $0 == "." ? "_" : $0 })
    let follows = Sign(.replicationSlotChanged) {
      wasLeader && $0.role == .server && $0.reason == .missing && $0[.slot] == slot
    }
    // Another container may have taken over the address; newer versions of Patroni name the member in the answer.
    let answers = Sign(.candidatePeerAnswered) { line in
      namesMember(line) && line[.value].map { log.directory.canonical($0) == member } != false
    }
    // An excerpt may show a standby that cannot follow, and omit the lines of the start that preceded the error.
    let cannotFollow = Sign(.timelineDiverged, .replicationWALMissing) { $0.event.cannotFollow }
    return [
      [.running, .streaming].contains(row?.state) ? row : nil,
      occurrences.last(answers, member: nil, in: later),
      occurrences.last(follows, member: nil, in: later),
      occurrences.last(cannotFollow, member: member, in: later),
      tracks.proxies.transitions.within(later).last { $0.member == member && $0.by.event.isAnsweredCheck }?.by,
    ].compactMap(\.self)
  }

  /// Whether the agent was still at work when its next line was overdue.
  var showAgentAlive: Bool {
    // The margin is for a longer ttl than assumed, and for a new leader of the DCS, which renews every lease.
    seenAt > last.at + pace.overdue || tracks.leads(member, after: last.at + pace.expiry)
  }

  /// Whether the log ends before the lock of a lost leader would have expired, and no client has written in that time.
  var mayBeLostWithLockUnexpired: Bool {
    let overdue = Window(from: last.at + pace.round, to: nil)
    return wasLeader && log.lastAt <= last.at + pace.expiry
      && tracks.clients.writesSucceeded.within(overdue).isEmpty
  }

  /// Whether a proxy's health check of the member or a request to it failed, or the member's leader lock has expired.
  var isReportedUnreachable: Bool {
    let lastCheck = tracks.proxies.transitions.within(reportWindow).last { $0.member == member }
    if let lastCheck, !lastCheck.isUp, !lastCheck.by.shows(.checkDenied) { return true }
    let failedRequest = Sign(.candidatePeerUnreachable, .faultNameUnresolved, if: namesMember)
    if occurrences.first(failedRequest, member: nil, in: reportWindow) != nil { return true }
    let isLeaderless = occurrences.last(.agentHeartbeat, in: reportWindow)?.statedRole == .leaderless
    return wasLeader && (tracks.leadership.terms.last?.member != member || tracks.isLockFree || isLeaderless)
  }

  /// Whether others fail to reach the member in the last round of the log, and after its last sign of life.
  var isUnreachableAtEnd: Bool {
    let lastRound = Window(from: max(seenAt, log.lastAt - tracks.timing.lateRound), to: nil)
    let failure = Sign(.candidatePeerUnreachable, .faultNameUnresolved, .replicationConnectFailed, if: namesMember)
    return occurrences.first(failure, member: nil, in: lastRound) != nil
  }

  /// Whether something broke as it would at the member's loss, or the member's server went on without the agent.
  var hasSymptomsOfLoss: Bool {
    let isServerHeard = log.lastSign(of: member, upTo: log.lastAt).map {
      $0.role == .server && $0.hasTime && $0.at > last.at + pace.overdue
    }
    if isServerHeard == true, pace.isObserved { return true }
    if tracks.lostDCSMember(beside: member, at: last.at) != nil { return true }
    return wasLeader ? showsLossOfPrimary : showsLossOfStandby
  }

  private var showsLossOfPrimary: Bool {
    let complaint = Sign(.replicationBroken, .replicationConnectFailed, .replicationReceiverStopped) { line in
      let upstream = line[.host].flatMap(log.directory.canonical) ?? member
      return upstream == member && (line.kind != .replicationReceiverStopped || line.reason == .timeout)
    }
    let before = Window(from: last.at - tracks.timing.lateRound, to: reportWindow.from)
    let lastStream = occurrences.last(.replicationStreaming)?.index ?? -1
    let isStreamBroken = log.directory.members.contains { other in
      guard other != member, let line = occurrences.last(complaint, member: other, in: reportWindow) else {
        return false
      }
      // The complaint of a standby that already failed to connect earlier is no evidence of a new loss.
      return line.index > lastStream && occurrences.first(complaint, member: other, in: before) == nil
    }
    let failing = tracks.clients.outages.of(.write, overlapping: Window(from: log.lastAt, to: nil)).last
    let haveClientsFailed = failing.map {
      $0.firstGood == nil && abs($0.window.from.seconds(since: last.at)) < pace.overdue
    }
    let vacancy = tracks.routes.withoutServer.last?.window
    let hasProxyNoServer = vacancy.map { $0.to == nil && $0.from >= reportWindow.from } == true
    return isStreamBroken || hasProxyNoServer || haveClientsFailed == true
  }

  private var showsLossOfStandby: Bool {
    func isSynchronous(at instant: Instant) -> Bool {
      tracks.synchronousStandbys(upTo: instant)?.contains(member) ?? false
    }
    if isSynchronous(at: last.at), !isSynchronous(at: log.lastAt) { return true }
    let lostStream = Sign(.replicationSenderStopped, .replicationSyncMissing) {
      $0.member != member && silences.isAbout($0, member)
    }
    guard let loss = occurrences.first(lostStream, member: nil, in: reportWindow) else { return false }
    let rejoin = Sign(.replicationSyncChanged) { $0.reason == .joined && $0[.members] == member }
    guard occurrences.first(rejoin, member: nil, in: Window(from: loss.at, to: nil)) == nil else { return false }
    if namesMember(loss) { return true }
    // A primary seldom names the standby, so the line may concern another standby whose own log shows a break then.
    let margin = loss.reason == .timeout ? ServerTime.replicationTimeout : Slack.report
    let around = Window(from: loss.at, to: loss.at).widened(bySeconds: margin)
    return tracks.replication.allSatisfy { $0.key == member || $0.value.breaks.within(around).isEmpty }
  }

  private func namesMember(_ line: Occurrence) -> Bool {
    line.member != member && (line[.member] ?? line[.host]).flatMap(log.directory.canonical) == member
  }
}
