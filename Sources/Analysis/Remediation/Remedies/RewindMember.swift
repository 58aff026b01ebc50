import Model

enum RewindMember: DataReplacement {
  static let kind = RemedyKind(.rewindMember, .changesCluster, harm: .replacesData, isForPatroni: true)
  static let step: RepairPlan = .rewind
  static let meanings: Glossary = """
    rewind_member: Reset the member with pg_rewind
      What it does: pg_rewind copies the blocks that changed since the timelines split from the new primary. The member
      then follows it.
      Why it helps: For a large database this is much faster than a new copy.
      When to do it: An old primary has diverged, and data checksums or wal_log_hints were on before.
      Before and after: It discards the member's own writes after the split: save them first. If pg_rewind stops
      halfway, the copy is unusable and the member must be reinitialised.
      In failscope check: \(checked)
      See enable_rewind, rewind_failed
    """

  static func remedy(for member: MemberOutlook, in advice: Advice) -> Step? {
    Step(
      code: code,
      urgency: .soon,
      member: member.name,
      summary: "As an alternative to rebuilding \(member.name), let Patroni run pg_rewind on it if data checksums or "
        + "wal_log_hints are enabled.",
      commands: [
        member.readingData("PG_BIN/pg_controldata", member.dataDirectoryWord),
        advice.commands.editConfig("-s postgresql.use_pg_rewind=true"),
        member.runtime.restarting(),
      ],
      risk: member.wal?.hasCommits == false ? nil : "This overwrites the writes that exist only on \(member.name).",
      sideEffect: "If the rewind fails halfway, the member has to be rebuilt.",
      conditions: [.leaderRuns],
      preconditions: preconditions(for: member, in: advice) + [
        "check that pg_controldata shows a data page checksum version above 0, or that wal_log_hints was on before the "
          + "fork",
        "check that \(member.name) still has its WAL back to the last checkpoint before the fork",
        "check that Patroni's rewind or superuser login works on \(advice.leaderName)",
      ],
      verify: verify(member, in: advice),
      answers: advice.found(.timelineSplit, .memberStartFailed, .replicationBroken)
    )
  }
}
