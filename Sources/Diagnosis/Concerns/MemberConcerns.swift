import Model

extension ConcernReader {
  /// A member that is not seen with data after one method of copying it failed.
  var unfinishedCopy: String? {
    let failures = observations.episode(.failedCopyMethod)
    let open = failures?.members.compactMap { failures?.on($0) }.last(where: observations.isOpen)
    return open.map { "no line shows that \(Unnamed.name($0.member) ?? "a member") got its data after a copy failed" }
  }

  /// The first of the members whose agent has missed a round.
  func silence(of members: [String]) -> String? {
    members.first(where: observations.isOverdue).flatMap { member in
      if let last = observations.agents[member]?.lastSign(upTo: observations.lastAt), last.marks(.lockRead) {
        return "\(observations.agentName) on \(member) has not ended the round that it began at \(last.at.timeOfDay)"
      }
      return observations.lastLine(of: member).map { last in
        "\(observations.agentName) on \(member) has logged nothing since \(last.timeOfDay)"
      }
    }
  }

  /// Three crashes of one server within an hour, if the log ends too soon after them to show that they are over.
  var crashLoop: String? {
    guard let last = observations.episode(.sessionReset)?.last else { return nil }
    let hour = Window(from: last.at - Horizon.memory, to: nil)
    let crashes = observations.episode(.sessionReset, of: last.member, in: hour)
    guard let crashes, let run = crashes.burst(of: 3, within: .infinity),
      observations.lastAt.seconds(since: last.at) <= run.seconds
    else { return nil }
    let place = Unnamed.name(last.member).map { " on \($0)" } ?? ""
    return "PostgreSQL\(place) keeps crashing: \(crashes.count) times, last at \(last.at.timeOfDay)"
  }

  var stuckArchiving: String? {
    guard let first = observations.stuckArchiving else { return nil }
    let name = Unnamed.name(first.member) ?? "the server"
    return "WAL archiving on \(name) has failed since \(first.at.timeOfDay): pg_wal grows, and backups lack that WAL"
  }

  /// A pod that is named like the members and kept failing, unless its agent is at work.
  var failingPod: String? {
    (observations.episode(.failingPod)?.named(.name) ?? []).first { pod in
      guard observations.isNamedLikeMember(pod) else { return false }
      let beat = observations.agents[observations.directory.canonical(pod) ?? pod]?.lastRound()
      return beat.map { observations.lastAt.seconds(since: $0.at) > observations.timing.failover } ?? true
    }.map { "the pod \($0) kept failing, and no line of \(observations.agentName) shows that it is back" }
  }

  /// Why a standby could not take over.
  func weakness(of member: String) -> String? {
    guard member != leader else { return nil }
    if observations.isCutOff(member) { return "\(member) cannot connect to its upstream" }
    if let kill = observations.lastingKill(of: member) {
      return "\(observations.agentName) on \(member) was killed at \(kill.at.timeOfDay), and no line shows it back"
    }
    return observations.failingRounds(of: member).map {
      "\(member) has not worked as a standby since \($0.at.timeOfDay)"
    }
  }

  /// A lost member of the DCS; if the log ends soon after the loss, the whole cluster may have been stopped.
  var storesWeakness: String? {
    guard let end = observations.edges().last?.at else { return nil }
    if let loss = observations.store.withoutQuorum.last, loss.window.to == nil,
      !observations.isLockKept(after: loss.window.from)
    {
      return "the DCS has lost its quorum: until it is back, no member can become leader"
    }
    let lost = observations.store.lostMembers.filter { end.seconds(since: $0.by.at) >= StoreTime.lossNoticed }
    if lost.count > 1, !observations.hasStoreMajority {
      return
        "\(listText(lost.map(\.name))), members of the DCS, are missing: without a majority of them, nobody can lead"
    }
    return lost.first.map { "\($0.name), a member of the DCS, is missing: losing another one may stop the cluster" }
  }

}
