import Model

enum RestoreFromBackup: SingleRemedy {
  static let kind = RemedyKind(.restoreFromBackup, .changesCluster)
  static let meanings: Glossary = """
    restore_from_backup: Restore from a backup
      What it does: Restores the cluster or the member from the last good backup and the archived WAL.
      Why it helps: If no member has intact data, a backup is the only way back to a known state.
      When to do it: There is no healthy leader to copy from, and a member's data is damaged, or the members wait for a
      leader.
      Before and after: Keep the damaged directories. Restore into new ones, check what is missing, and only then let
      clients connect.
      In failscope check: Dangerous if a member is running. Otherwise undecided: compare pg_controldata of all members.
      See wal_corrupt, waiting_for_leader, recovery_stuck
    """

  static func remedy(in advice: Advice) -> Step? {
    let damaged = advice.concerned.first { advice.plan(for: $0).contains(.restore) }
    let isStuck = advice.has(.recoveryStuck, .waitingForLeader) && !advice.context.isLeaderHealthy && !advice.isOver
    guard damaged != nil || isStuck else { return nil }
    let member = damaged ?? advice.concerned.first
    // A server that recovers may only need time: its log comes first.
    let urgency: Urgency = damaged != nil ? .now : advice.has(.waitingForLeader) ? .soon : .later
    // Even a standby that lags usually has newer data than a backup.
    let hasStandby = member?.name == advice.incident.oldPrimary && PromoteManually.remedy(in: advice) != nil
    return Step(
      code: code,
      urgency: hasStandby ? .later : urgency,
      summary: "If no member's data can be used, restore a backup next to the old data and start only that server."
        + (member == nil ? "" : " The command saves the old data first."),
      commands: member.map { DataCopy(of: $0, as: "damaged").commands } ?? [],
      risk:
        "A restore loses everything that was written after the backup and its archived WAL. Do not use pg_resetwal, and do "
        + "not delete WAL, history files or backup_label: that makes damage permanent.",
      conditions: advice.has(.dataDirectoryLost)
        ? [.precaution("check first that the volume with the data is mounted")] : [],
      preconditions: [
        "check with pg_controldata that no member has newer usable data",
        "stop all members, and keep their data directories",
      ],
      verify: [
        "the restored server starts and pg_amcheck --all --install-missing finds nothing",
        "\(advice.commands.list) shows it as leader",
      ],
      answers: advice.found(
        [
          .dataDirectoryLost, .walCorrupt, .historyFileInvalid, .controlFileRewritten, .systemIDMismatch,
          .recoveryStuck, .waitingForLeader,
        ]
      )
    )
  }

  /// Only if no member's data can be used.
  static func check(_ question: Question) -> RemedyAnswer {
    if question.leader.isHealthy {
      return question.dangerous(
        "\(question.leaderName) is the leader\(question.onTimeline): its data is newer than any backup."
      )
    }
    let alive = question.aliveMembers
    guard alive.isEmpty else {
      return question.dangerous("\(listText(alive)) \(alive.count == 1 ? "is" : "are") running: check that data first.")
    }
    return question.unclear(
      "No queried member is running.",
      tell: "Run pg_controldata on every member, to see which data is the newest."
    )
  }
}
