import Model

extension Observations {
  /// Nil if the log has no event.
  package func endState(with writes: WritesTrack) -> EndState? {
    guard !log.isQuiet(in: .always) else { return nil }
    var end = EndState(agentName: tracks.agentName)
    end.writes = writes.last.map(conditions.belief)
    end.members = log.directory.members.filter { !tracks.leadership.outsiders.contains($0) }.map {
      self.conditions.end(of: $0)
    }
    end.doubt = end.doWritesWork ? nil : doubt
    end.isLockFree = tracks.isLockFree
    end.isLeaderUnlisted = conditions.listing?.lacksLeader == true
    end.leaderTask = conditions.leaderTask.flatMap { $0.seconds >= Horizon.task ? $0.clause : nil }
    end.isHeard = log.directory.members.contains(where: log.isHeard)
    if conditions.isStandbyClusterAtWork || conditions.isStandbyCluster(at: log.lastAt) {
      end.kind = .standby(
        isReplicating: conditions.isStandbyClusterAtWork,
        hadWrites: !tracks.servers.values.allSatisfy(\.openings.isEmpty)
      )
    }
    return end
  }

  /// The most specific reason why the log does not prove that writes work.
  private var doubt: EndState.UnprovenWrites {
    doubtOfListing ?? obstacle.map { .obstacle($0) } ?? doubtOfStart ?? doubtOfClient ?? doubtOfLeader
  }

  private var doubtOfListing: EndState.UnprovenWrites? {
    if conditions.listing?.lacksLeader == true {
      return .aside("No leader is listed. If the listing is whole, no member accepts writes.")
    }
    if let outage = conditions.listing?.outage { return .listedDown(outage) }
    guard conditions.listedPromotions > 0, !log.directory.members.contains(where: log.isHeard) else { return nil }
    let count = conditions.listedPromotions == 1 ? "one promotion" : "\(conditions.listedPromotions) promotions"
    return .aside("The history lists \(count); only the members' logs from those times show why.")
  }

  /// What keeps clients from writing although the primary may run.
  private var obstacle: String? {
    conditions.closedEntrance
      ?? log.directory.members.first(where: tracks.commitsWait).map {
        "commits on \($0) wait: too few synchronous standbys are connected"
      }
      ?? conditions.abandonedWait.map {
        "the promotion of \($0.member ?? "the leader") had not ended at \($0.at.timeOfDay), and only PostgreSQL's log "
          + "shows whether it did"
      }
  }

  /// The leader's own trouble says more than a client that waits for it.
  private var doubtOfClient: EndState.UnprovenWrites? {
    let leader = Unnamed.name(tracks.leadership.terms.last?.member)
    guard let last = silences.overdueClient, leader.flatMap(doubtInOwnLog) == nil else { return nil }
    return .overdueClient("the client \(log.name(of: last.source)) has logged nothing since \(last.at.timeOfDay)")
  }

  private var doubtOfStart: EndState.UnprovenWrites? {
    guard conditions.isWithoutRoute, conditions.isStarting else { return nil }
    return .aside("The cluster has only just started, and writes do not work yet.")
  }

  private var doubtOfLeader: EndState.UnprovenWrites {
    let leader = Unnamed.name(tracks.leadership.terms.last?.member)
    if let own = leader.flatMap(doubtInOwnLog) { return own }
    let unheard = leader.flatMap { log.isHeard($0) ? nil : $0 }
    guard let claim = conditions.listing?.claim else {
      return conditions.leaderTask.map { .unfinished($0.clause) } ?? .missingLog(of: unheard)
    }
    return .aside(
      "The log shows no incident: \(claim). Whether writes work, \(unheard ?? "the leader")'s own log would show."
    )
  }

  private func doubtInOwnLog(of leader: String) -> EndState.UnprovenWrites? {
    guard tracks.implications.rows[leader] == nil else { return nil }
    if silences.hasFallenSilent(leader), let last = tracks.agents[leader]?.signs.last {
      let lack = Sign.lockRead.fits(last) ? "not ended the round that it began at" : "logged nothing since"
      return .silence("\(tracks.agentName) on \(leader) has \(lack) \(last.at.timeOfDay)")
    }
    if tracks.unansweredSign(of: leader) != nil {
      return .silence("at its end PostgreSQL on \(leader) does not answer \(tracks.agentName)")
    }
    if let leaderTask = conditions.leaderTask { return .unfinished(leaderTask.clause) }
    if let lock = conditions.freshLock(of: leader), lock.statedRole == .standbyLeader {
      return .aside(
        "The log ends as \(leader) becomes the standby leader at \(lock.at.timeOfDay). A standby cluster accepts no writes."
      )
    }
    if let lock = conditions.freshLock(of: leader), lock == conditions.promotion(after: .standbyLeader) {
      return .unfinished(
        "the promotion of the standby leader \(leader) began at \(lock.at.timeOfDay), and no line shows its end"
      )
    }
    if log.isHeard(leader), let line = conditions.doubt(about: leader) {
      return .unfinished(
        "see " + (line.at.isDated ? "the line of \(leader) at \(line.at.timeOfDay)" : "line \(line.lineNumber)")
      )
    }
    guard let end = silences.earlyEnd(of: leader) else { return nil }
    return .silence("the log of \(leader), the leader, ends at \(end.timeOfDay)")
  }
}
