import Diagnosis
import Model

enum RestartPatroni: RemedyDefinition {
  static let kind = RemedyKind(.restartPatroni, .changesCluster, isForPatroni: true)
  static let meanings: Glossary = """
    restart_patroni: Start Patroni again
      What it does: Starts Patroni on a member where it died. It takes over a running PostgreSQL without restarting it.
      Why it helps: Without Patroni, nothing renews the leader lock, demotes PostgreSQL or repairs it.
      When to do it: Patroni was killed or exited while PostgreSQL ran on, and it is not back.
      Before and after: If another member leads by now, Patroni demotes the local PostgreSQL at once, and pg_rewind may
      discard its additional writes. Copy its data directory first.
      In failscope check: Done if the member's Patroni answers or renews its key in the DCS. Needed if the port of its
      REST API is closed, or if it has no key. Dangerous if its PostgreSQL is a primary beside the leader. Undecided if
      its Patroni was not queried.
      See patroni_killed
    """

  static func remedies(in advice: Advice) -> [Step] {
    guard advice.context.isAsked else { return [afterKill(in: advice)].compactMap(\.self) }
    let halted = advice.haltedMembers.filter { $0.need == .agent }.map {
      let risk = $0.asked.patroni.needsContainerRestart ? "PostgreSQL restarts, too." : nil
      return step($0.summary, for: $0.asked.name, $0.commands, risk: risk, in: advice)
    }
    return halted + advice.faults.compactMap { restart(after: $0, in: advice) }
  }

  private static func afterKill(in advice: Advice) -> Step? {
    let killedLeader = advice.context.leader.flatMap { advice.context.member($0).isAgentKilled ? $0 : nil }
    guard let name = killedLeader ?? advice.finding(.patroniKilled)?.member else { return nil }
    let member = advice.context.member(name)
    guard !member.isAgentAlive, !member.condition.isStopped, !advice.plan(for: member).contains(.fence),
      member.condition != .streaming
    else { return nil }
    let restartsServer = member.runtime.kind != .host && member.runtime.supervised["patroni"] == nil
    var step = step(
      "Start Patroni on \(name) again: without it, nothing looks after PostgreSQL.",
      for: name,
      [member.runtime.restarting()],
      risk: (restartsServer ? "PostgreSQL restarts, too. " : "")
        + "If another member is the leader, Patroni demotes the server at once.",
      in: advice
    )
    step.preconditions = [
      "copy \(name)'s data directory aside if it stayed primary while another member was the leader"
    ]
    return step
  }

  /// Only where a restart loses nothing: on a replica that streams, or on a leader that no replica can replace.
  ///
  /// A stopped member that is started beside such a leader would take the free lock, and be a second primary.
  static func restart(after fault: Fault, in advice: Advice) -> Step? {
    guard case .silentAgent = fault.kind, let member = fault.member.map(advice.context.member),
      advice.context.present?.member(member.name)?.patroni.isNew == false
    else { return nil }
    let isAlone: Bool = advice.context.members.allSatisfy { $0.name == member.name || $0.isAway }
    guard member.condition == .streaming || member.condition == .leader && isAlone else { return nil }
    let risk = "This ends all sessions on \(member.name)."
    return step(
      "Restart Patroni on \(member.name).",
      for: member.name,
      [member.runtime.restarting()],
      risk: risk,
      in: advice
    )
  }

  private static func step(_ summary: String, for name: String, _ commands: [Command], risk: String?, in advice: Advice)
    -> Step
  {
    Step(
      code: code,
      urgency: .now,
      member: name,
      summary: summary,
      commands: commands,
      risk: risk,
      verify: ["\(advice.commands.list) shows \(name) streaming or as leader"],
      answers: advice.context.isAsked ? [.atRisk] : [.patroniKilled]
    )
  }

  /// PostgreSQL is running, Patroni is not.
  static func check(_ question: Question) -> RemedyAnswer {
    guard question.target != nil else { return question.withoutTarget }
    if question.member.agent != nil { return .done("\(question.name)'s Patroni answers.") }
    if question.condition == .settled(.primary) {
      return question.dangerous(
        "\(question.name) is a second primary beside \(question.leaderName): Patroni would demote it, which may delete transactions that "
          + "only it has. Copy its data first."
      )
    }
    if let problem = question.member.agentProblem, problem.failure == .refused {
      return .needed("\(question.name)'s Patroni is not running: \(problem.words).")
    }
    if question.member.role?.source == .dcs {
      return .done("\(question.name)'s Patroni is running: it renews its key in \(question.cluster.store).")
    }
    if question.cluster.listedBy == .dcs {
      return .needed("\(question.name) has no key in \(question.cluster.store): its Patroni is stopped or cut off.")
    }
    return question.unclear("\(question.name)'s Patroni was not queried.", tell: "Query it: --patroni.")
  }
}
