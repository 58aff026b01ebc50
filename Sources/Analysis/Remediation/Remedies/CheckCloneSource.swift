import Diagnosis
import Model

enum CheckCloneSource: SingleRemedy {
  static let kind = RemedyKind(.checkCloneSource, .findsOut, isForPatroni: true)
  static let meanings: Glossary = """
    check_clone_source: Check where replicas are copied from
      What it does: Tests the replication connection, pg_hba.conf, max_wal_senders and disk space between the new
      replica and its source.
      Why it helps: Nearly every failed base backup has one of these four causes.
      When to do it: Patroni could not create a replica, and no later copy succeeded.
      Before and after: The tag clonefrom may name a member that no longer exists. Check: Patroni logs `replica has been
      created`, and the member streams.
      In failscope check: Done if the member streams. Needed if its server is down or does not start. Undecided while a
      copy is running.
      See replica_creation_failed
    """

  static func remedy(in advice: Advice) -> Step? {
    guard let finding = advice.finding(.replicaCreationFailed), !advice.has(.reinitRan) else { return nil }
    // A refused login is to be corrected first.
    let member = finding.member.map { advice.context.member($0) }
    if let member, member.condition.isGood || member.isLoginRefused { return nil }
    let name = finding.member ?? "the new replica"
    if advice.incident.isCopyTargetInUse {
      return Step(
        code: code,
        urgency: .soon,
        member: name,
        summary: "Look into the directory on \(name) that the error names, and empty it if nobody needs what is in "
          + "it: the copy needs an empty one.",
        verify: ["\(advice.commands.list) shows the member creating replica, then streaming"],
        answers: [.replicaCreationFailed]
      )
    }
    if finding.evidence.contains(where: { cannotRunProgram($0.text) }) {
      let commands = ["grep bin_dir \(advice.commands.configurationFile)", "ls -lL PG_BIN/pg_basebackup"]
      return Step(
        code: code,
        urgency: .now,
        member: name,
        summary: "Let Patroni on \(name) run pg_basebackup: install it, or set postgresql.bin_dir to its folder, which "
          + "Patroni's user must be allowed to use. Then restart Patroni there.",
        commands: commands.map { (member?.runtime.runningHere($0) ?? Command($0)).reading },
        verify: ["\(advice.commands.list) shows the member creating replica, then streaming"],
        answers: [.replicaCreationFailed]
      )
    }
    let query = "SELECT pid, backend_start, state FROM pg_stat_replication WHERE application_name LIKE '%basebackup%'"
    return Step(
      code: code,
      urgency: .soon,
      member: name,
      summary: "Check the member or the backup that \(name) copies its data from: "
        + "login, free WAL senders, network and disk space.",
      commands: advice.commands.leader.map { source in
        [
          advice.commands.query("SHOW max_wal_senders", on: source), advice.commands.query(query, on: source),
          source.readingData("df", "-h \(source.dataDirectoryWord)"),
        ]
      } ?? [],
      verify: ["\(advice.commands.list) shows the member creating replica, then streaming"],
      answers: [.replicaCreationFailed]
    )
  }

  /// Python 2 does not name the program that it could not start.
  private static func cannotRunProgram(_ line: String) -> Bool {
    ["[Errno 2] No such file or directory", "[Errno 13] Permission denied"].contains { error in
      line.contains("with pg_basebackup: \(error)") && (line.contains("pg_basebackup'") || !line.contains("\(error):"))
    }
  }

  static func check(_ question: Question) -> RemedyAnswer {
    guard question.target != nil else { return question.withoutTarget }
    guard question.condition == .busy("creating replica") else { return question.decisionByCondition }
    return question.unclear(
      "\(question.name) is copying the data.",
      tell: "Run the check again when it has finished."
    )
  }
}
