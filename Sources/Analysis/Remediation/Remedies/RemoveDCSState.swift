import Diagnosis
import Model

enum RemoveDCSState: SingleRemedy {
  static let kind = RemedyKind(.removeDCSState, .changesCluster, harm: .forgetsCluster, isForPatroni: true)
  static let meanings: Glossary = """
    remove_dcs_state: Delete the cluster's record in the DCS
      What it does: Deletes all keys of the cluster (patronictl remove), or only the initialize key, so that a member
      can bootstrap.
      Why it helps: Because of an old record, every member waits for a leader that does not exist.
      When to do it: No member leads, the record does not match the data, and you have decided that the record is wrong.
      Before and after: Do this only while all members are stopped, and never while a member with good data runs: it
      also deletes the configuration and the history in the DCS. Afterwards start the member with the data first.
      In failscope check: Needed if every member is down. Dangerous if a member is running. Undecided if a member was
      not queried or does not answer, or if the step only compares the members' data.
      See waiting_for_leader, system_id_mismatch
    """

  static func remedy(in advice: Advice) -> Step? {
    let answered = advice.found(.waitingForLeader, .systemIDMismatch)
    guard !answered.isEmpty else { return nil }
    // The log of one member does not show whether the others need the record.
    let isSeenByOne = advice.context.members.count { $0.condition != .unknown } < 2
    if isSeenByOne, answered == [.systemIDMismatch] { return comparison(in: advice) }
    guard isAllowed(advice) else { return nil }
    // All members' containers are stopped by now, so a new one is used.
    let place = advice.context.members.first?.runtime ?? Runtime(kind: .host, name: "HOST")
    let removal =
      "-c \(advice.commands.configurationFile) remove \(advice.commands.scope)\(advice.commands.groupOption)"
    return Step(
      code: code,
      urgency: advice.has(.waitingForLeader) ? .now : .soon,
      summary: summary(for: answered),
      action: (answered.contains(.waitingForLeader) ? "Make sure that no member is still creating the cluster. " : "")
        + "Delete the record of an earlier cluster from the DCS only",
      // The last leader comes first, as it most likely has the right data.
      commands: identifiers(in: advice) + [place.runningBeside("patronictl", removal)]
        + advice.concerned.map { $0.runtime.starting() },
      risk:
        "This deletes the leader key, the configuration and the history. The first Patroni that starts then defines the "
        + "cluster by its own data, or creates an empty one.",
      preconditions: [
        "check that there is no leader (\(advice.commands.list))",
        "save the configuration: \(advice.commands.showConfiguration)",
        "stop Patroni on all members; start it first on the member whose pg_controldata shows the right data, which "
          + "may not be the last leader",
      ],
      verify: ["\(advice.commands.list) shows the right member as leader, with the right system identifier"],
      answers: answered
    )
  }

  private static func summary(for answered: [FindingCode]) -> String {
    let wait =
      answered.contains(.waitingForLeader)
      ? "Look on every node whether a member is still creating or restoring the cluster: the others wait for it. " : ""
    return wait + "If the record in the DCS is left over from an earlier cluster, delete it and start the member with "
      + "the right data first. Before that, find out what is wrong: the record or a member's data."
  }

  private static func comparison(in advice: Advice) -> Step {
    Step(
      code: code,
      urgency: .now,
      summary: "Find out whose data is wrong: compare the system identifiers of all members with those in the line. A "
        + "member whose data is not the leader's needs a new copy.",
      commands: [advice.commands.list] + identifiers(in: advice).map(\.essential),
      sideEffect: "The data of a member that is copied anew is lost: be sure that it is the wrong one.",
      conditions: [.precaution("delete nothing, neither data nor keys of the DCS, before you know that")],
      verify: ["it is known which members belong to the cluster"],
      answers: [.systemIDMismatch]
    )
  }

  /// Only if no member is running.
  static func check(_ question: Question) -> RemedyAnswer {
    let commands = question.remedy.commands
    guard commands.isEmpty || commands.contains(where: { $0.contains(" remove ") }) else {
      return .unclear("No query shows whose data is right.", tell: "Compare the system identifiers.", look: commands)
    }
    let alive = question.aliveMembers
    guard alive.isEmpty else {
      return question.dangerous(
        "\(listText(alive)) \(alive.count == 1 ? "is" : "are") running, and \(alive.count == 1 ? "needs" : "need") "
          + "this record."
      )
    }
    // Members that only the report mentions may be running, too.
    let silent =
      question.cluster.members.filter { $0.isOutOfReach || !$0.wasQueried }.map(\.name)
      + question.cluster.unmentioned(of: question.report.cluster)
    guard !question.cluster.members.isEmpty, silent.isEmpty else {
      return question.unclear(
        silent.isEmpty ? "No member is known." : "\(listText(silent)) may be running.",
        tell: "Make sure that Patroni and PostgreSQL are stopped on every member: --patroni and --dsn."
      )
    }
    return .needed("No member is running: \(listText(question.cluster.members.map { "\($0.name) is down" })).")
  }

  /// Never while the log shows a member that is leader, runs as primary or follows a leader.
  private static func isAllowed(_ advice: Advice) -> Bool {
    let hadLeader = advice.context.leader != nil
    // If the record keeps all members out, it is advised even if the incident itself was over before.
    let refused = advice.incident.findings.filter { $0.code == .systemIDMismatch }.compactMap(\.member)
    let areAllRefused = advice.context.members.allSatisfy { refused.contains($0.name) }
    return !advice.context.isLeaderHealthy && (!advice.isOver || !hadLeader || areAllRefused)
      && !advice.context.members.contains(where: \.condition.isAlive)
  }

  private static func identifiers(in advice: Advice) -> [Command] {
    advice.concerned.map { member in
      member.runtime.runningBeside("PG_BIN/pg_controldata", "\(member.dataDirectoryWord) | grep 'system identifier'")
        .reading
    }
  }
}
