import Model

extension Reservations {
  /// A member that is not seen with data after one method of copying it failed.
  var unfinishedCopy: Finding? {
    let failures = observations.episode(.failedCopyMethod)
    let open = failures?.members.compactMap { failures?.on($0) }.last(where: observations.isOpen)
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
    guard !isTold, let last = observations.episode(.sessionReset)?.last else { return nil }
    let hour = Window(from: last.at - Horizon.memory, to: nil)
    let crashes = observations.episode(.sessionReset, of: last.member, in: hour)
    guard let crashes, let run = crashes.burst(of: 3, within: .infinity),
      observations.lastAt.seconds(since: last.at) <= run.seconds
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
    (observations.episode(.failingPod)?.named(.name) ?? []).first { pod in
      guard observations.isNamedLikeMember(pod) else { return false }
      let beat = observations.agents[observations.directory.canonical(pod) ?? pod]?.lastRound()
      return beat.map { observations.lastAt.seconds(since: $0.at) > observations.timing.failover } ?? true
    }.flatMap {
      finding(
        .partialView,
        by: observations.episode(.failingPod)?.last,
        "the pod \($0) kept failing, and no line of \(observations.agentName) shows that it is back"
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
    let end = Window(from: observations.lastAt - Horizon.recent, to: nil)
    guard let refusals = observations.episode(.refusedReplication, in: end), observations.isOpen(refusals),
      refusals.outside(observations.waitsForSlots(in: end))?.seconds ?? 0 >= Horizon.trouble,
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
    guard let leader, let all = observations.episode(.refusedLogin, of: leader), let user = all.last[.user],
      let refusals = all.of(user: user), observations.isOpen(refusals), case let since = refusals.first.at,
      observations.has(.terminatedSession, of: leader, in: Window(from: since - Slack.report, to: since)),
      !end.members.contains(where: { $0.replication?.value == .broken })
    else { return nil }
    let rejected = observations.episode(
      .unreachableUpstream,
      in: Window(from: refusals.last.at - Slack.stamp, to: nil)
    )?.because(.authentication)
    if let line = rejected?.last, let standby = line.member,
      observations.hasStartedStream(on: standby, in: Window(from: max(line.at, refusals.last.at), to: nil))
    {
      return nil
    }
    return finding(
      .openQuestion,
      by: refusals.first,
      "\(leader) has refused the logins of \(user.prefix(63)) since \(since.timeOfDay): a standby or a client may be locked out"
    )
  }

  /// The last time of half a minute or more in which a primary in strict mode confirmed no commit.
  var pastStall: Finding? {
    let stalls = observations.synchrony.values.flatMap(\.spans).filter { span in
      // A new cluster waits for its first standby.
      span.state == .waiting && span.window.seconds ?? 0 >= Horizon.trouble
        && observations.first(.founding, in: Window(from: span.from - ServerTime.start, to: span.from)) == nil
    }
    guard let last = stalls.max(by: { $0.from < $1.from }), let end = last.to else { return nil }
    return finding(
      .openQuestion,
      by: last.began,
      "commits waited for a synchronous standby from \(last.from.timeOfDay) to \(end.timeOfDay)"
    )
  }

  /// The last time at which three sessions in two minutes gave up their wait; a single one may have its own reason.
  var givenUpWaits: Finding? {
    observations.episode(.abandonedCommit)?.burst(of: 3, within: Horizon.recent).flatMap {
      finding(
        .openQuestion,
        by: $0.last,
        "sessions kept giving up their wait for a synchronous standby until \($0.last.at.timeOfDay)"
      )
    }
  }

  /// In synchronous mode, Patroni promotes only a synchronous standby; naming another one takes it a few seconds.
  var lostSynchrony: Finding? {
    guard let leader, let term = observations.leadership.terms.last,
      let span = observations.synchrony[leader]?.spans.last,
      span.state == .dropped, let drop = span.latest, drop.at >= term.from
    else { return nil }
    let time = drop.at.timeOfDay
    return observations.lastAt.seconds(since: drop.at) > observations.timing.lateRound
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
