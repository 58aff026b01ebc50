import Model

extension ReservationFinder {
  /// A member that is not seen with data after one method of copying it failed.
  var unfinishedCopy: Finding? {
    let failures = tracks.episode(.failedCopyMethod)
    let open = failures?.members.compactMap { failures?.on($0) }.last(where: tracks.isOpen)
    return open.flatMap {
      finding(
        .partialView,
        by: $0.last,
        "no line shows that \(Unnamed.name($0.member) ?? "a member") got its data after a copy failed"
      )
    }
  }

  /// Three crashes of one server within an hour, if the log ends too soon after them to show that they are over.
  var crashLoop: Finding? {
    let isTold = end.present == nil && incidents.contains { $0.isOnProbation && $0.crashLoop != nil }
    guard !isTold, let last = tracks.episode(.sessionReset)?.last else { return nil }
    let hour = Window(from: last.at - Horizon.memory, to: nil)
    let crashes = tracks.episode(.sessionReset, of: last.member, in: hour)
    guard let crashes, let run = crashes.burst(of: 3, within: .infinity),
      log.lastAt.seconds(since: last.at) <= run.seconds
    else { return nil }
    let place = Unnamed.name(last.member).map { " on \($0)" } ?? ""
    return finding(
      .atRisk,
      by: last,
      "PostgreSQL\(place) keeps crashing: \(crashes.count) times, last at \(last.at.timeOfDay)"
    )
  }

  /// A pod that is named like the members and kept failing, unless its agent is at work.
  var failingPod: Finding? {
    (tracks.episode(.failingPod)?.named(.name) ?? []).first { pod in
      guard conditions.isNamedLikeMember(pod) else { return false }
      let beat = tracks.agents[log.directory.canonical(pod) ?? pod]?.lastRound()
      return beat.map { log.lastAt.seconds(since: $0.at) > tracks.timing.failover } ?? true
    }.flatMap {
      finding(
        .partialView,
        by: tracks.episode(.failingPod)?.last,
        "the pod \($0) kept failing, and no line of \(tracks.agentName) shows that it is back"
      )
    }
  }

  var recreation: Finding? {
    incidents.compactMap(\.recreation).last.flatMap {
      finding(.atRisk, by: $0, "\($0.member ?? "the primary") serves a newly created cluster")
    }
  }

  /// That the server has started again does not show its disk mended.
  var failingDisk: Finding? {
    incidents.compactMap { $0.episode(.failingDisk)?.last }.last.flatMap {
      finding(.atRisk, by: $0, "the disk of \($0.member ?? "the server") reported an error at \($0.at.timeOfDay)")
    }
  }

  /// Replication connections that are refused for half a minute and up to the end of the log.
  ///
  /// An upstream does not say whether they come from a standby or from a backup.
  var refusedReplication: Finding? {
    // A standby that streams now may have been the one that was refused.
    let lastStream = tracks.replication.values.compactMap(\.streams.last?.from).max()
    let end = Window(from: max(log.lastAt - Horizon.recent, lastStream ?? log.firstAt), to: nil)
    guard let refusals = tracks.episode(.refusedReplication, in: end), tracks.isOpen(refusals),
      refusals.seconds >= Horizon.trouble,
      !self.end.members.contains(where: { $0.replication?.value == .broken })
    else { return nil }
    return
      finding(
        .openQuestion,
        by: refusals.last,
        "replication connections keep being refused, last at \(refusals.last.at.timeOfDay): a standby may not be streaming"
      )
  }

  /// A role that is refused ever since sessions were ended had been at work, unlike a probe or a stranger.
  var lockedOutRole: Finding? {
    guard let leader, let all = tracks.episode(.refusedLogin, of: leader), let user = all.last[.user],
      let refusals = all.of(user: user), tracks.isOpen(refusals), case let since = refusals.first.at,
      tracks.has(.terminatedSession, of: leader, in: Window(from: since - Slack.report, to: since)),
      !end.members.contains(where: { $0.replication?.value == .broken })
    else { return nil }
    let rejected = tracks.episode(
      .unreachableUpstream,
      in: Window(from: refusals.last.at - Slack.stamp, to: nil)
    )?.because(.authentication)
    if let line = rejected?.last, let standby = line.member,
      tracks.hasStartedStream(on: standby, in: Window(from: max(line.at, refusals.last.at), to: nil))
    {
      return nil
    }
    return finding(
      .openQuestion,
      by: refusals.first,
      "\(leader) has refused the logins of \(user.prefix(63)) since \(since.timeOfDay): a standby or a client may be locked out"
    )
  }

  /// The last time in which Patroni's log alone shows that commits waited; it names a standby up to a round late.
  var pastStall: Finding? {
    let stalls = tracks.synchrony.values.flatMap(\.provenSpans).filter { span in
      span.state == .waiting && span.window.seconds ?? 0 >= tracks.timing.round + Horizon.delay
        && !tracks.awaitsFirstStandby(at: span.from)
    }
    guard let last = stalls.max(by: { $0.from < $1.from }), let end = last.to else { return nil }
    return finding(
      .openQuestion,
      by: last.began,
      "commits waited for a synchronous standby from \(last.from.timeOfDay) to \(end.timeOfDay)"
    )
  }

  /// In synchronous mode, Patroni promotes only a synchronous standby; naming another one takes it a few seconds.
  var lostSynchrony: Finding? {
    guard let leader, let term = tracks.leadership.terms.last,
      let span = tracks.synchrony[leader]?.changes.last,
      span.state == .dropped, let drop = span.latest, drop.at >= term.from
    else { return nil }
    let time = drop.at.timeOfDay
    return log.lastAt.seconds(since: drop.at) > tracks.timing.lateRound
      ? finding(
        .atRisk,
        by: drop,
        "\(leader) has had no synchronous standby since \(time): no standby takes over automatically"
      )
      : finding(
        .openQuestion,
        by: drop,
        "\(leader) dropped its last synchronous standby at \(time), and the log ends before it has another"
      )
  }
}
