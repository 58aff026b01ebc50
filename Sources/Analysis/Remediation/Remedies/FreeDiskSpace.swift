import Diagnosis
import Model

enum FreeDiskSpace: RemedyDefinition {
  static let kind = RemedyKind(.freeDiskSpace, .changesCluster)
  static let meanings: Glossary = """
    free_disk_space: Free disk space
      What it does: Enlarges the volume, or removes files that are not data: old logs, core dumps, forgotten copies.
      Why it helps: If the WAL disk is full, PostgreSQL cannot even shut down cleanly.
      When to do it: A write failed because the disk was full.
      Before and after: Never delete files in pg_wal or the data directory. Drop unused replication slots, repair
      archiving, then run CHECKPOINT so that PostgreSQL recycles WAL.
      See disk_full, fix_archiving
    """

  static func remedies(in advice: Advice) -> [Step] {
    let found = advice.finding(.diskFull).map { [$0.member] } ?? []
    let full = advice.concerned.filter(\.lacksSpace).map { Optional($0.name) }
    let hasRoomAgain = { (name: String?) in
      advice.context.present.map { $0.member(name)?.isDiskFull == false && $0.isWell(name) } ?? false
    }
    return (found + full).distinct.filter { !hasRoomAgain($0) }.map {
      remedy(for: $0, isFull: full.contains($0), in: advice)
    }
  }

  private static func remedy(for name: String?, isFull: Bool, in advice: Advice) -> Step {
    let member = name.map(advice.context.member)
    return Step(
      code: code,
      // While archiving is stuck, the disk fills up again.
      urgency: advice.isShortageOver && !isFull && advice.context.stuckArchiver == nil ? .soon : .now,
      member: name,
      summary: "Free space on \(name ?? "the full disk"): delete files that do not belong to PostgreSQL, or "
        + "enlarge the volume."
        + (advice.context.hasArchivingFailures ? " WAL archiving has failed: repair it, or the disk fills again." : ""),
      commands: member.map { commands(for: $0, in: advice) } ?? [],
      risk: "Never delete files from pg_wal yourself: PostgreSQL may not start without them.",
      sideEffect: "If you drop a replication slot, its replica has to be rebuilt.",
      preconditions: ["if you want to drop a replication slot, check that no replica needs it"],
      verify: ["the disk has more free space than the WAL of a busy day", "a CHECKPOINT succeeds"],
      answers: [.diskFull]
    )
  }

  static func check(_ question: Question) -> RemedyAnswer {
    question.outOfReach("PostgreSQL does not report how full its disk is.", tell: "Run df on \(question.name).")
  }

  private static func commands(for member: MemberOutlook, in advice: Advice) -> [Command] {
    let directory = member.dataDirectoryWord
    let slots =
      "SELECT slot_name, active, pg_size_pretty(pg_wal_lsn_diff(CASE WHEN pg_is_in_recovery() THEN "
      + "pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END, restart_lsn)) AS keeps FROM pg_replication_slots "
      + "ORDER BY restart_lsn"
    return [
      member.readingData("df", "-h \(directory) \(directory)/pg_wal"),
      member.readingData("du", "-xsh \(directory)/pg_wal \(directory)/base"),
    ] + (!member.condition.isAlive ? [] : [advice.commands.query(slots, on: member)])
  }
}
