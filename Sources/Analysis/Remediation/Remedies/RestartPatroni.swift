import Diagnosis
import Model

enum RestartPatroni: SingleRemedy {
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

  static func remedy(in advice: Advice) -> Remedy? {
    guard let finding = advice.finding(.patroniKilled), let name = finding.member else { return nil }
    let member = advice.context.member(name)
    guard !member.isAgentAlive, !member.condition.isStopped, !advice.plan(for: member).contains(.fence),
      member.condition != .streaming
    else { return nil }
    return Remedy(
      code: code,
      urgency: .now,
      member: name,
      summary: "Start Patroni on \(name) again: PostgreSQL has been running without it.",
      commands: [member.runtime.restarting()],
      risk: "If another member is the leader, Patroni demotes the server at once. In a container, PostgreSQL restarts "
        + "as well.",
      preconditions: ["copy \(name)'s data directory aside if it stayed primary while another member was the leader"],
      verify: ["\(advice.commands.list) shows \(name) streaming"],
      answers: [.patroniKilled]
    )
  }

  /// PostgreSQL is running, Patroni is not.
  static func check(_ question: Question) -> Decision {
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
