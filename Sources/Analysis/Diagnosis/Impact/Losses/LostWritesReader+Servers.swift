import Model

/// What the servers' own lines show, which holds for all clients.
extension LostWritesReader {
  // MARK: - Proofs

  /// The old primary shut down cleanly, and the standby received its WAL up to the end.
  func cleanHandover(_ change: LeadershipChange) -> LostWrites? {
    guard let proof = facts.changes.cleanHandover(in: change),
      walBytes ?? 0 <= TimelineFork.shutdownCheckpointBytes
    else { return nil }
    return verdict(by: .cleanHandover(change), proof) {
      "\(change.oldPrimary) shut down cleanly, and \(change.newPrimary) had received all its WAL before it was promoted."
    }
  }

  /// The new primary had been a synchronous standby, so commits were confirmed only after they had reached it.
  ///
  /// A session can turn that wait off. So this is no proof beside a second primary, or beside WAL that was discarded.
  func synchronous(_ change: LeadershipChange) -> LostWrites? {
    guard facts.overlap?.isProven != true, !mayHaveDiscardedCommits(change),
      let line = facts.changes.synchronousProof(of: change)
    else { return nil }
    return verdict(by: .synchronousStandby(change), [line]) {
      "\(change.newPrimary) was a synchronous standby, so every confirmed commit had reached it."
    }
  }

  private func verdict(by proof: LossProof, _ lines: [Occurrence] = [], _ explanation: () -> String) -> LostWrites {
    var lost = LossPremises(facts: facts, present: present).verdict(on: proof, by: lines, explanation())
    lost.walBytes = walBytes
    return lost
  }

  func mayHaveDiscardedCommits(_ change: LeadershipChange) -> Bool {
    if let walBytes { return walBytes > TimelineFork.shutdownCheckpointBytes }
    return fork?.isSplit == true || facts.first(.forkFound, of: change.oldPrimary, in: sequel(of: change)) != nil
  }

  // MARK: - Signs of a loss

  /// A replaced primary that takes the lock back without having been a standby has received nothing from its successor.
  func takenBack(_ change: LeadershipChange) -> LostWrites? {
    guard let lock = change.acquired, lock.reason == .alreadyPrimary,
      let stale = facts.tracks.servers[change.newPrimary]?.openings.last(upTo: lock.at),
      let successor = facts.tracks.servers[change.oldPrimary]?.openings.last(upTo: lock.at),
      let began = successor.began, stale.from < successor.from, successor.from < lock.at - Slack.stamp
    else { return nil }
    return found(.possible, by: [began, lock]) {
      "\(change.newPrimary) took the lock back as a running primary, so it lacks whatever was written to "
        + "\(change.oldPrimary) after \(successor.from.timeOfDay)."
    }
  }

  /// Nil if no line suggests that the new primary lacks commits.
  func signOfLoss(_ change: LeadershipChange) -> LostWrites? {
    if let walBytes, walBytes > TimelineFork.shutdownCheckpointBytes {
      return found(.possible, by: fork?.evidence ?? []) {
        "\(bytesText(walBytes)) of \(change.oldPrimary)'s WAL are not part of the new timeline."
      }
    }
    if let lag = facts.episode(.declinedElection, of: change.newPrimary)?.because(.lag)?.last {
      return found(.possible, by: [lag]) {
        "\(lag.member ?? "The new primary") was promoted although it had lagged by more than maximum_lag_on_failover."
      }
    }
    guard let (broken, beat) = facts.tracks.unreplicatedLead(before: change) else { return unreplayedPeriod(change) }
    return found(.possible, by: [broken, beat]) {
      "\(change.newPrimary) had not replicated since \(broken.at.timeOfDay), and \(change.oldPrimary) still led at "
        + "\(beat.at.timeOfDay)."
    }
  }

  /// The new primary replayed nothing from the old one's last seconds, and that one's WAL was discarded.
  ///
  /// A database that had been idle for minutes looks the same, and a client that logs its writes tells more.
  private func unreplayedPeriod(_ change: LeadershipChange) -> LostWrites? {
    guard let replayEnd, replayEnd.losses.isEmpty, let broken = change.brokenStream,
      (Slack.report...Horizon.lately).contains(broken.at.seconds(since: replayEnd.printed)),
      walBytes == nil, let line = facts.first(.forkFound, of: change.oldPrimary, in: sequel(of: change))
    else { return nil }
    return found(.possible, by: [replayEnd.line, broken, line]) {
      "Commits from \(replayEnd.printed.timeOfDay.prefix(8)) to \(broken.at.timeOfDay.prefix(8)) are likely lost: "
        + "\(change.newPrimary) replayed none of that time, and \(discarded(by: line, at: line[.lsn]))."
    }
  }

  /// Says where the old timeline ended, so that a reader can look for lost writes.
  var unknown: LostWrites {
    var shown: [(clause: String, by: Occurrence)] = []
    if let change, let replayEnd {
      shown.append(
        ("\(change.newPrimary)'s last replayed commit is from \(replayEnd.printedText)", replayEnd.line)
      )
      if let broken = change.brokenStream { shown.append(("its stream broke at \(broken.at.timeOfDay)", broken)) }
    }
    if let change, let line = facts.first(.forkFound, of: change.oldPrimary, in: sequel(of: change)),
      let lsn = line[.lsn]
    {
      shown.append((discarded(by: line, at: lsn), line))
    }
    return found(.unknown, by: shown.map(\.by)) {
      shown.isEmpty
        ? "The log does not show whether the last confirmed writes reached the new primary."
        : shown.map(\.clause).joined(separator: "; ") + "."
    }
  }

  private func discarded(by line: Occurrence, at lsn: String?) -> String {
    let isDone =
      facts.first(.rewound, of: line.member, in: Window(from: line.at - Slack.step, to: facts.window.to)) != nil
    let owner = line.member.map { "\($0)'s" } ?? "a member's"
    guard isDone, facts.changes.discardingRewinds(in: facts.window).contains(line) else {
      return "pg_rewind found the fork in \(owner) WAL" + (lsn.map { " at \($0)" } ?? "")
    }
    return "pg_rewind discarded \(owner) WAL after " + (lsn ?? "the fork")
  }

  private func sequel(of change: LeadershipChange) -> Window {
    Window(from: change.acquiredAt - Slack.step, to: facts.window.to)
  }

  // MARK: - Without a change of the primary

  /// Whether another member may still be promoted, so that even what has survived so far may be lost.
  var isUndecided: Bool {
    let isLeaderFull = facts.kind == .saturation && facts.draft.has(.diskFull)
    return facts.status == .ongoing && ([.primaryOutage, .dcsOutage].contains(facts.kind) || isLeaderFull)
  }

  /// Without a visible failover, nothing is lost only if the leader is known, no new timeline began, and no other member
  /// had been a primary before.
  var withoutChange: LostWrites {
    let leader = Unnamed.name(
      facts.tracks.leadership.leader(at: facts.start) ?? facts.tracks.leadership.terms.first?.member
    )
    // The lead may move in another incident while a replica is away.
    let next = facts.tracks.leadership.terms.after(facts.start).first { $0.member != leader }
    let own = Window(
      from: facts.window.from,
      to: [facts.window.to, next.map { $0.from - Slack.step }].compactMap(\.self).min()
    )
    // A leader that stepped down or was restarted begins a new timeline when it leads again.
    let forks = facts.changes.tracesOfChange(in: own, leader: leader, besidesItsPromotion: areAllHeard)
    if let ahead = facts.episode(.standbyAhead)?.last {
      return found(.possible, by: [ahead]) {
        "\(ahead.member ?? "A standby") has WAL that \(leader ?? "the primary") does not have; it may contain "
          + "confirmed writes."
      }
    }
    let rewinds = facts.changes.discardingRewinds(in: own)
    let isHarmless = facts.splits.contains { $0.discardedBytes ?? .max <= TimelineFork.shutdownCheckpointBytes }
    if let rewind = rewinds.first(where: { $0[.lsn] != nil }) ?? rewinds.first, !isHarmless {
      return found(.possible, by: [rewind]) { discarded(by: rewind, at: rewind[.lsn]) + "." }
    }
    guard let leader, forks.isEmpty, facts.draft.barePromotions.isEmpty, facts.showsNoTakeover,
      facts.kind != .dcsOutage || !hasHole
    else {
      return found(.unknown, by: forks) {
        if facts.kind == .bootstrapFailure { return "The log does not show whether there had been a cluster before." }
        return facts.has(.divergence)
          ? "A new timeline had begun, and the log does not show whether all confirmed writes are on it."
          : "The log does not rule out that another member led in between."
      }
    }
    if let stray = facts.draft.all(.strayPrimary).first {
      return found(.unknown, by: stray.evidence) {
        "Whatever was written to \(stray.member ?? "the second primary") in that time is not on \(leader)."
      }
    }
    if isUndecided, !facts.isInStandbyCluster {
      return found(.unknown, from: 0) {
        "The newest writes may exist only on \(facts.oldPrimary ?? leader); promoting another member could lose them."
      }
    }
    return verdict(by: .samePrimary(leader, in: own)) { "The primary did not change, so no writes were discarded." }
  }

  /// Whether there is a standby, and every member's agent logs before the incident and after the lock was taken again.
  private var areAllHeard: Bool {
    guard let back = facts.last(.lockTaken), facts.log.directory.members.count > 1 else { return false }
    return facts.log.directory.members.allSatisfy { member in
      let agent = facts.tracks.agents[member]
      return agent?.lastSign(upTo: facts.start) != nil && agent?.firstRound(after: back.at) != nil
    }
  }

  /// Whether nobody wrote a line for a part of the incident.
  private var hasHole: Bool {
    facts.tracks.coverage.gaps.contains {
      facts.start <= $0.upperBound && $0.lowerBound <= facts.end ?? facts.log.lastAt
    }
  }
}
