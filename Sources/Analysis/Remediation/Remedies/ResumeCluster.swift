import Diagnosis
import Model

enum ResumeCluster: SingleRemedy {
  static let kind = RemedyKind(.resumeCluster, .changesCluster, harm: .allowsFailover)
  static let meanings: Glossary = """
    resume_cluster: End maintenance mode
      What it does: patronictl resume turns automatic failover on again.
      Why it helps: While the cluster is paused, Patroni does not replace a failed leader.
      When to do it: The cluster is still paused at the end of the log.
      Before and after: Patroni acts at once: it demotes a primary without the lock and starts stopped servers. Check
      patronictl list first, and use --wait.
      In failscope check: Done if the cluster is not paused. Needed if it is paused, and resuming loses nothing.
      Dangerous if the last leader is away, or if there are two primaries. Undecided if Patroni was not queried.
      See cluster_paused
    """

  static func remedy(in advice: Advice) -> Remedy? {
    let waiting = advice.concerned.first(where: advice.waitsForResume)?.name
    guard advice.context.isPaused, let command = advice.commands.resume else { return nil }
    // A pause that has harmed nothing may be wanted.
    let mayBeWanted = !advice.has(.clusterPaused) && waiting == nil && advice.incident.kind == nil
    if mayBeWanted, !advice.context.isLeaderHealthy { return nil }
    let agent = advice.context.manager.agent
    var conditions = ["check that the reason for the pause no longer applies"]
    // Beside a second primary, not even a running leader counts as healthy.
    let isRivalled =
      advice.commands.leader?.condition == .leader && advice.context.members.contains { $0.condition == .primary }
    if !advice.context.isLeaderHealthy, !isRivalled, let old = advice.context.leader {
      if !advice.remedies.contains(where: { $0.code == .restartMember && $0.member == old }) {
        conditions.append(
          "start PostgreSQL on \(old) if it can be started, and wait until it is the leader: it has the newest writes"
        )
      } else if advice.context.member(old).isAgentAlive {
        conditions.append("wait until \(old) leads: it has the newest writes")
      }
    }
    if let waiting {
      conditions.append(
        "leave PostgreSQL on \(waiting) stopped: started during the pause, it would be a second primary"
      )
    }
    let rejoin = waiting.map { " \($0) rejoins as a standby, which discards writes that exist only there." } ?? ""
    return Remedy(
      code: code,
      urgency: mayBeWanted ? .soon : .now,
      summary: "Resume the cluster: while it is paused, \(agent) promotes no standby and starts no server.",
      commands: (mayBeWanted ? [advice.commands.list, "# only if the maintenance is over:"] : []) + [command],
      risk: "\(agent) acts at once: without a leader, it promotes the best member that it can reach, and writes that "
        + "exist only on an unreachable member are lost; a primary without the leader lock is demoted." + rejoin,
      preconditions: conditions,
      verify: ["\(advice.commands.list) shows a leader and no maintenance mode"],
      answers: advice.found(waiting == nil ? [.clusterPaused] : [.clusterPaused, .leaderLost])
    )
  }

  /// Without a leader, Patroni then promotes any member that it reaches.
  static func check(_ question: Question) -> Decision {
    guard let isPaused = question.cluster.isPaused else {
      return question.unclear(
        "No source shows whether the cluster is paused.",
        tell: "Query Patroni: --patroni. A paused cluster also has the line 'Maintenance mode: on' in patronictl list."
      )
    }
    guard isPaused else { return .done("The cluster is not paused.") }
    switch question.leader.health {
    case .healthy:
      return .needed("The cluster is paused, and \(question.leaderName) is the leader\(question.onTimeline).")
    case .missing(let why):
      if question.cluster.primaries.count > 1 {
        return question.dangerous(
          "There are several primaries (\(why)): Patroni would demote one of them at once. Decide which one to keep, "
            + "and copy the data of the others."
        )
      }
      if let old = question.incident.oldPrimary,
        [.settled(.down), .settled(.unreachable)].contains(question.conditionOf(old))
      {
        return question.dangerous(
          "\(old), the last leader, is not running: Patroni would promote another member, and transactions that only "
            + "\(old) has would be lost. Start \(old) first, if possible."
        )
      }
      return .needed("The cluster is paused, and there is no leader: \(why).")
    case .unknown(let why):
      return question.unclear(
        "The cluster is paused, but its leader is not known: \(why).",
        tell: "Query PostgreSQL on every member: --dsn."
      )
    }
  }
}
