import Model

/// What other sources say of a member after its agent's last line.
struct LossWitnesses: ReadsSilences {
  private let member: String
  private let last: Occurrence
  private let pace: Timing.Pace
  let silences: Silences
  private let hasLed: Bool
  /// When its agent last showed itself, to others or in its own log.
  private var seenAt: Instant

  init(of member: String, after last: Occurrence, in silences: Silences) {
    (self.member, self.last, self.silences, seenAt) = (member, last, silences, last.at)
    pace = silences.tracks.timing.pace(of: member)
    hasLed = silences.tracks.leadership.leader(at: last.at) == member
    // Without its rounds, the lines of its server and the lock that it keeps have to stand in.
    let own = silences.tracks.agents[member]?.logsRounds == true ? nil : silences.tracks.lastSeen(member)
    seenAt = signsOfLife.map(\.at).reduce(own ?? last.at, max)
  }

  private var occurrences: Occurrences { log.occurrences }
  /// Who misses it later may miss one whose log had ended before; without its rounds, its last line dates nothing.
  private var soon: Window {
    Window(
      from: seenAt - Slack.stamp,
      to: tracks.agents[member]?.logsRounds == true ? seenAt + ServerTime.lossNoticed : nil
    )
  }

  /// The last lines of others that show its agent at work.
  private var signsOfLife: [Occurrence] {
    let later = Window(from: last.at, to: nil)
    let row = occurrences.last(.clusterMemberListed, member: member, in: later)
    // Only its agent turns a primary into a standby, which then asks for the slot with its name.
    let slot = String(member.lowercased().map { $0 == "-" || $0 == "." ? "_" : $0 })
    let follows = Sign(.replicationSlotChanged) {
      hasLed && $0.role == .server && $0.reason == .missing && $0[.slot] == slot
    }
    // Another container may have been given its address; newer versions say in the answer whose it is.
    let answers = Sign(.candidatePeerAnswered) { line in
      namesIt(line) && line[.value].map { log.directory.canonical($0) == member } != false
    }
    return [
      [.running, .streaming].contains(row?.state) ? row : nil,
      occurrences.last(answers, member: nil, in: later),
      occurrences.last(follows, member: nil, in: later),
      // Whoever adds such a line to a log leaves out those of the start.
      occurrences.last(
        Sign(.timelineDiverged, .replicationWALMissing) { $0.event.cannotFollow },
        member: member,
        in: later
      ),
      tracks.proxies.transitions.within(later).last { $0.member == member && $0.by.event.isAnsweredCheck }?.by,
    ].compactMap(\.self)
  }

  /// Whether its agent was at work when its next line was overdue.
  var haveSeenItSince: Bool {
    // The margin is for a longer ttl than assumed, and for a new leader of the DCS, which renews every lease.
    seenAt > last.at + pace.overdue || tracks.leads(member, after: last.at + pace.expiry)
  }

  /// Whether the log ends before the lock of a lost leader would have expired, and no client has written in that time.
  var mayHoldLockInVain: Bool {
    let overdue = Window(from: last.at + pace.round, to: nil)
    return hasLed && log.lastAt <= last.at + pace.expiry
      && tracks.clients.writesSucceeded.within(overdue).isEmpty
  }

  /// Whether a request to it or a check of it got no answer, or its lock has expired.
  var isMissedByName: Bool {
    let isLeaderless = occurrences.last(.agentHeartbeat, in: soon)?.statedRole == .leaderless
    let check = tracks.proxies.transitions.within(soon).last { $0.member == member }
    return check.map { !$0.isUp && !$0.by.shows(.checkDenied) } ?? false
      || occurrences.first(Sign(.candidatePeerUnreachable, .faultNameUnresolved, if: namesIt), member: nil, in: soon)
        != nil
      || hasLed && (tracks.leadership.terms.last?.member != member || tracks.isLockFree || isLeaderless)
  }

  /// The same in the result of a search, which may lack its return: the loss is recent, or others still fail to reach it.
  var isMissedUntilEnd: Bool {
    guard isMissedByName else { return false }
    let lately = Window(from: log.lastAt - tracks.timing.failover, to: nil)
    let failure = Sign(.candidatePeerUnreachable, .faultNameUnresolved, .replicationConnectFailed, if: namesIt)
    return lately.contains(seenAt) || occurrences.first(failure, member: nil, in: lately) != nil
  }

  /// Whether something broke as it would at the member's loss, or its own server went on without it.
  var hasSymptomsOfLoss: Bool {
    let isServerHeard = log.lastSign(of: member, upTo: log.lastAt).map {
      $0.role == .server && $0.hasTime && $0.at > last.at + pace.overdue
    }
    return isServerHeard == true && pace.isObserved || tracks.lostDCSMember(beside: member, at: last.at) != nil
      || (hasLed ? missPrimary : missStandby)
  }

  private var missPrimary: Bool {
    let complaint = Sign(.replicationBroken, .replicationConnectFailed, .replicationReceiverStopped) { line in
      line[.host].flatMap(log.directory.canonical) ?? member == member
        && (line.kind != .replicationReceiverStopped || line.reason == .timeout)
    }
    let before = Window(from: last.at - tracks.timing.lateRound, to: soon.from)
    let lastStream = occurrences.last(.replicationStreaming)?.index ?? -1
    let isStreamBroken = log.directory.members.contains { other in
      guard other != member, let line = occurrences.last(complaint, member: other, in: soon) else { return false }
      // A standby that did not reach it before tells nothing new.
      return line.index > lastStream && occurrences.first(complaint, member: other, in: before) == nil
    }
    let failing = tracks.clients.outages.of(.write, overlapping: Window(from: log.lastAt, to: nil)).last
    let haveClientsFailed = failing.map {
      $0.firstGood == nil && abs($0.window.from.seconds(since: last.at)) < pace.overdue
    }
    let vacancy = tracks.proxies.withoutServer.last?.window
    return isStreamBroken || vacancy.map { $0.to == nil && $0.from >= soon.from } == true || haveClientsFailed == true
  }

  private var missStandby: Bool {
    func isSynchronous(at instant: Instant) -> Bool {
      tracks.synchronousStandbys(upTo: instant)?.contains(member) ?? false
    }
    if isSynchronous(at: last.at), !isSynchronous(at: log.lastAt) { return true }
    let lostStream = Sign(.replicationSenderStopped, .replicationSyncMissing) {
      $0.member != member && silences.isAbout($0, member)
    }
    guard let loss = occurrences.first(lostStream, member: nil, in: soon) else { return false }
    // A primary seldom names the standby, which may be one whose own log tells of that break.
    let around = Window(from: loss.at, to: loss.at).widened(
      bySeconds: loss.reason == .timeout ? ServerTime.replicationTimeout : Slack.report
    )
    let isBack = Sign(.replicationSyncChanged) { $0.reason == .joined && $0[.members] == member }
    return occurrences.first(isBack, member: nil, in: Window(from: loss.at, to: nil)) == nil
      && (namesIt(loss)
        || tracks.replication.allSatisfy { $0.key == member || $0.value.breaks.within(around).isEmpty })
  }

  private func namesIt(_ line: Occurrence) -> Bool {
    line.member != member && (line[.member] ?? line[.host]).flatMap(log.directory.canonical) == member
  }
}
