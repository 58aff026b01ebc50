import Model

extension Observations {
  /// Nil if the log has no event.
  package func endState(with writes: WritesTrack) -> EndState? {
    guard !isQuiet(in: .always) else { return nil }
    var end = EndState(agentName: agentName)
    end.writes = writes.last.map(belief)
    end.members = directory.members.filter { !leadership.outsiders.contains($0) }.map { self.end(of: $0) }
    end.doubt =
      end.doWritesWork
      ? nil : doubtOfListing ?? obstacle.map { .obstacle($0) } ?? doubtOfStart ?? doubtOfClient ?? doubtOfLeader
    end.isLockFree = isLockFree
    end.isLeaderUnlisted = listing?.lacksLeader == true
    end.leaderTask = leaderTask.flatMap { $0.seconds >= Horizon.task ? $0.clause : nil }
    end.isHeard = directory.members.contains(where: isHeard)
    if isStandbyClusterAtWork || isStandbyCluster(at: lastAt) {
      end.kind = .standby(
        isReplicating: isStandbyClusterAtWork,
        hadWrites: !servers.values.allSatisfy(\.writableSpans.isEmpty)
      )
    }
    return end
  }

  func belief<Value>(in span: StateSpan<Value>) -> Belief<Value> {
    Belief(
      span.state,
      span.basis,
      since: span.from,
      evidence: evidence([span.began, span.latest].compactMap(\.self).distinct)
    )
  }

  private var doubtOfListing: EndState.Doubt? {
    if listing?.lacksLeader == true {
      return .aside("No leader is listed. If the listing is whole, no member accepts writes.")
    }
    if let outage = listing?.outage { return .listedDown(outage) }
    guard listedPromotions > 0, !directory.members.contains(where: isHeard) else { return nil }
    let count = listedPromotions == 1 ? "one promotion" : "\(listedPromotions) promotions"
    return .aside("The history lists \(count); only the members' logs from those times show why.")
  }

  /// What keeps clients from writing although the primary may run.
  private var obstacle: String? {
    closedEntrance
      ?? directory.members.first(where: commitsWait).map {
        "commits on \($0) wait: too few synchronous standbys are connected"
      }
      ?? abandonedWait.map {
        "the promotion of \($0.member ?? "the leader") had not ended at \($0.at.timeOfDay), and only PostgreSQL's log "
          + "shows whether it did"
      }
  }

  /// The leader's own trouble says more than a client that waits for it.
  private var doubtOfClient: EndState.Doubt? {
    guard let last = overdueClient, Unnamed.name(leadership.terms.last?.member).flatMap(lastWord) == nil else {
      return nil
    }
    return .overdueClient("the client \(name(of: last.source)) has logged nothing since \(last.at.timeOfDay)")
  }

  private var doubtOfStart: EndState.Doubt? {
    guard isWithoutRoute, isStarting else { return nil }
    return .aside("The cluster has only just started, and writes do not work yet.")
  }

  private var doubtOfLeader: EndState.Doubt {
    let leader = Unnamed.name(leadership.terms.last?.member)
    if let own = leader.flatMap(lastWord) { return own }
    let unheard = leader.flatMap { isHeard($0) ? nil : $0 }
    guard let claim = listing?.claim else {
      return leaderTask.map { .unfinished($0.clause) } ?? .missingLog(of: unheard)
    }
    return .aside(
      "The log shows no incident: \(claim). Whether writes work, \(unheard ?? "the leader")'s own log would show."
    )
  }

  private func lastWord(of leader: String) -> EndState.Doubt? {
    if hasFallenSilent(leader), let last = agents[leader]?.signs.last {
      let lack = last.marks(.lockRead) ? "not ended the round that it began at" : "logged nothing since"
      return .silence("\(agentName) on \(leader) has \(lack) \(last.at.timeOfDay)")
    }
    if unansweredSign(of: leader) != nil {
      return .silence("at its end PostgreSQL on \(leader) does not answer \(agentName)")
    }
    if let leaderTask { return .unfinished(leaderTask.clause) }
    if let lock = freshLock(of: leader), lock.statedRole == .standbyLeader {
      return .aside(
        "The log ends as \(leader) becomes the standby leader at \(lock.at.timeOfDay). A standby cluster accepts no writes."
      )
    }
    if let lock = freshLock(of: leader), lock == promotion(after: .standbyLeader) {
      return .unfinished(
        "the promotion of the standby leader \(leader) began at \(lock.at.timeOfDay), and no line shows its end"
      )
    }
    if isHeard(leader), let line = doubt(about: leader) {
      return .unfinished(
        "see " + (line.at.isDated ? "the line of \(leader) at \(line.at.timeOfDay)" : "line \(line.lineNumber)")
      )
    }
    guard let end = earlyEnd(of: leader) else { return nil }
    return .silence("the log of \(leader), the leader, ends at \(end.timeOfDay)")
  }
}
