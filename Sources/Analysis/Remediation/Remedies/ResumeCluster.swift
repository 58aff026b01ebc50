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

  static func remedy(in advice: Advice) -> Step? {
    let waiting = advice.concerned.first(where: advice.waitsForResume)?.name
    guard advice.context.isPaused, let command = advice.commands.resume else { return nil }
    // A pause that has harmed nothing may be wanted.
    let mayBeWanted = !advice.has(.clusterPaused) && waiting == nil && advice.incident.kind == nil
    if mayBeWanted, !advice.context.isLeaderHealthy { return nil }
    let agent = advice.context.manager.agent
    // Beside a second primary, not even a running leader counts as healthy.
    let isRivalled =
      advice.commands.leader?.condition == .leader && advice.context.members.contains { $0.condition == .primary }
    let mayPromote = !advice.context.isLeaderHealthy && !isRivalled
    let isOver = "if the maintenance is over"
    // Without a leader, the outage weighs more than the reason for the pause.
    var conditions: [Condition] = mayPromote ? [] : [mayBeWanted ? .decision(isOver) : .proviso(isOver)]
    if mayPromote, let old = advice.context.leader,
      !advice.remedies.contains(where: { $0.code == .restartMember && $0.member == old })
    {
      conditions.append(.precaution("first start PostgreSQL on \(old) if you can, and wait until it leads"))
    }
    let promotion = "Resuming without a leader promotes a replica, and writes that it lacks are lost."
    return Step(
      code: code,
      urgency: mayBeWanted ? .soon : .now,
      summary: "Resume the cluster: while it is paused, \(agent) promotes no standby and starts no server.",
      action: "Resume the paused cluster",
      commands: (mayBeWanted ? [advice.commands.list] : []) + [command],
      risk: [mayPromote ? promotion : nil, waiting.flatMap { advice.context.member($0).rejoinRisk }].sentences,
      sideEffect: [mayPromote ? nil : promotion, "A primary without the leader lock is demoted at once."].sentences,
      conditions: conditions,
      preconditions: (mayPromote ? ["check that the reason for the pause no longer applies"] : [])
        + (waiting.map {
          ["leave PostgreSQL on \($0) stopped: started during the pause, it would be a second primary"]
        } ?? []),
      verify: ["\(advice.commands.list) shows a leader and no maintenance mode"],
      answers: advice.found(waiting == nil ? [.clusterPaused] : [.clusterPaused, .leaderLost])
    )
  }

  /// Without a leader, Patroni then promotes any member that it reaches.
  static func check(_ question: Question) -> RemedyAnswer {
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
