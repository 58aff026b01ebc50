import Diagnosis
import Model

extension CheckedCluster {
  init(_ cluster: ObservedCluster, leader: ObservedLeader, unmentioned: [String]) {
    var others = unmentioned.map { CheckedMember(ObservedMember(name: $0), in: cluster, leader: leader) }
    if cluster.listedBy == nil, others.count <= Set(cluster.unnamed).count {
      // They may be the servers without a name, which are judged on their own.
      for index in others.indices { others[index].isOut = false }
    }
    self.init(
      name: cluster.scope,
      systemIdentifier: cluster.systemIdentifier(leader: leader),
      leader: leader.name,
      timeline: leader.timeline,
      isPaused: cluster.isPaused,
      members: cluster.members.map { CheckedMember($0, in: cluster, leader: leader) } + others
    )
  }
}

extension CheckedMember {
  init(_ member: ObservedMember, in cluster: ObservedCluster, leader: ObservedLeader) {
    let condition = cluster.condition(of: member, leader: leader)
    let faults = Self.faults(of: member, in: cluster)
    self.init(
      name: member.name,
      summary: ([Self.summary(of: member, condition, in: cluster)] + faults).joined(separator: "; "),
      condition: condition.word,
      facts: Self.facts(of: member),
      isOut: ![.settled(.leader), .settled(.streaming)].contains(condition) || !faults.isEmpty
    )
  }

  /// What keeps a member from taking part in a failover although its PostgreSQL runs.
  private static func faults(of member: ObservedMember, in cluster: ObservedCluster) -> [String] {
    let replay = member.isReplayPaused?.value == true ? ["its replay is paused"] : []
    guard member.server != nil, member.agent == nil else { return replay }
    if let problem = member.agentProblem, problem.failure != .unwilling {
      return replay + ["its Patroni does not answer: \(problem.words)"]
    }
    let isUnlisted = cluster.listedBy != nil && member.role == nil && !cluster.unnamed.contains(member.name)
    return replay + (isUnlisted ? ["Patroni does not list it"] : [])
  }

  private static func summary(of member: ObservedMember, _ condition: LiveCondition, in cluster: ObservedCluster)
    -> String
  {
    let timeline = member.onTimeline
    let problem = (member.serverProblem ?? member.agentProblem).map { ": \($0.words)" } ?? ""
    let lag = member.lag.map { $0.value > 0 ? ", \(bytesText(Int(clamping: $0.value))) behind" : ", without lag" } ?? ""
    let absence = ": it is stopped or cut off, or was removed"
    switch condition {
    case .busy(let state): return "is \(state)"
    case .settled(.leader):
      let silence = member.serverProblem.map { ", but PostgreSQL does not answer: \($0.words)" } ?? ""
      return member.isInRecovery?.value == true && member.role?.value != "standby_leader"
        ? "holds the leader lock, but is a standby\(timeline)" : "is the leader\(timeline)\(silence)"
    case .settled(.primary): return "is a primary without the leader lock\(timeline)"
    case .settled(.streaming):
      let sender = member.server?.receiver?.sender.flatMap { sender in
        cluster.members.first { $0.place == sender }?.name ?? sender.description
      }
      return "is streaming" + (sender.map { " from \($0)" } ?? "") + timeline + lag
    case .settled(.running): return "is running, but not streaming\(timeline)"
    case .settled(.diverged): return "has diverged\(timeline)"
    case .settled(.startFailed): return "does not start (\(member.state?.value ?? "start failed"))"
    case .settled(.down): return "is down" + (problem.isEmpty ? member.state.map { " (\($0.value))" } ?? "" : problem)
    case .settled(.unreachable) where member.isOnlyAgentDown:
      return "has no running Patroni\(problem); its PostgreSQL was not queried, and may still run"
    case .settled(.unreachable):
      let isAbsent = cluster.isAbsentFromStore(member)
      return (isAbsent ? "has no key in \(cluster.store)" : "does not answer")
        + (member.wasQueried ? problem : absence)
    case .settled(.unknown):
      if let name = member.possibleName { return "is a primary\(timeline), and may be \(name) under another address" }
      if cluster.isUnlisted(member) { return "is not in the saved list\(absence)" }
      guard let state = member.state?.value ?? member.isInRecovery.map({ _ in "a standby" }) else {
        return "was not queried, and no source shows its state"
      }
      return "is \(state)\(timeline); no source shows whether it is streaming"
    }
  }

  private static func facts(of member: ObservedMember) -> [CheckedFact] {
    func fact<Value>(_ name: String, _ fact: Fact<Value>?) -> CheckedFact? {
      fact.map { CheckedFact(name: name, value: "\($0.value)", source: $0.source.rawValue) }
    }
    let facts = [
      fact("role", member.role),
      fact("state", member.state),
      fact("in_recovery", member.isInRecovery),
      fact("timeline", member.timeline),
      fact("position", member.position),
      fact("streaming", member.isStreaming),
      fact("lag_bytes", member.lag),
      fact("replay_paused", member.isReplayPaused),
      fact("restart_pending", member.isRestartPending),
      fact("system_identifier", member.systemIdentifier),
    ]
    let slots = (member.server?.slots ?? []).map { slot in
      let words = [slot.isActive ? "active" : "inactive", slot.walStatus].compactMap { $0 }.joined(separator: ", ")
      return CheckedFact(name: "slot \(slot.name)", value: words, source: FactSource.postgresql.rawValue)
    }
    return facts.compactMap { $0 } + slots
  }
}
