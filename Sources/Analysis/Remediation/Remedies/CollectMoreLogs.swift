import Model

enum CollectMoreLogs: SingleRemedy {
  static let kind = RemedyKind(.collectMoreLogs, .findsOut)
  static let meanings: Glossary = """
    collect_more_logs: Fetch the missing logs
      What it does: Fetches the logs of all members for the same minutes, from the components that the report names.
      Why it helps: The log of one node cannot separate cause from effect, and cannot rule out a second primary.
      When to do it: A log is missing or incomplete, or a conclusion depends on a component that logged nothing.
      Before and after: Fetch them before the containers are recreated. Begin ten minutes before the first error, and
      include the timestamps of the runtime (docker logs --timestamps).
      See missing_source, truncated_log, timeline_skipped, recovery_stuck
    """

  static func remedy(in advice: Advice) -> Step? {
    let answered = advice.found(.timelineSkipped, .missingSource, .truncatedLog, .recoveryStuck).filter {
      // If the log names the setting that pauses recovery, more lines are not needed.
      $0 != .recoveryStuck || FixConfiguration.membersWithWrongSettings(in: advice).isEmpty
    }
    guard !answered.isEmpty else { return nil }
    return Step(
      code: code,
      urgency: advice.isOver ? .later : .soon,
      summary: summary(for: answered, in: advice),
      commands: members(in: advice).map(advice.commands.log) + [advice.commands.history].compactMap { $0 },
      verify: ["failscope analyze with the files in \(Runtime.logFolder) and the other logs shows the missing part"],
      answers: answered
    )
  }

  static func check(_ question: Question) -> RemedyAnswer {
    question.outOfReach("The report lacks logs.", tell: "Collect them, and run failscope analyze again.")
  }

  private static func summary(for answered: [FindingCode], in advice: Advice) -> String {
    if answered.contains(.timelineSkipped) {
      return "Fetch longer logs of all members: a promotion is missing from these."
    }
    if let missing = advice.finding(.missingSource)?.member {
      return "Fetch the missing log of \(missing) for the same time: it may change the conclusions."
    }
    if answered.contains(.recoveryStuck) {
      return "Fetch PostgreSQL's log since the server was started: it shows which WAL recovery is waiting for."
    }
    return "Fetch longer logs of all members: the given ones begin or end during the incident."
  }

  /// Nobody types more commands.
  private static let most = 8

  /// The members whose log is missing, else all of them.
  private static func members(in advice: Advice) -> [MemberOutlook] {
    let missing = advice.incident.findings.filter { $0.code == .missingSource }.compactMap(\.member)
    return missing.isEmpty
      ? Array(advice.context.members.prefix(most)) : missing.prefix(most).map(advice.context.member)
  }
}
