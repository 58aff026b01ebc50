import Diagnosis
import Model

enum FixArchiving: SingleRemedy {
  static let kind = RemedyKind(.fixArchiving, .changesSurroundings)
  static let meanings: Glossary = """
    fix_archiving: Repair WAL archiving
      What it does: Finds out why archive_command fails, and lets archiving catch up.
      Why it helps: PostgreSQL keeps WAL until it is archived: the disk fills up, and point-in-time recovery has a gap.
      When to do it: One WAL file still cannot be archived at the end of the log, or the disk was full and the
      log also shows `archive command failed`.
      Before and after: pg_stat_archiver shows the last failure. An archive_command that reports success without copying
      the file loses WAL.
      In failscope check: Done if WAL was archived after the last failure, needed if the last attempt failed. Undecided
      if PostgreSQL was not queried.
      See disk_full
    """

  static func remedy(in advice: Advice) -> Step? {
    let full = advice.context.hasArchivingFailures ? advice.finding(.diskFull) : nil
    let stuck = advice.context.stuckArchiver.map(advice.context.member).flatMap { $0.condition.isStopped ? nil : $0 }
    // Unless it has filled a disk, it belongs to no incident.
    guard full != nil || stuck != nil && advice.isOver else { return nil }
    let member = stuck ?? full?.member.map(advice.context.member)
    let query =
      "SELECT archived_count, last_archived_wal, failed_count, last_failed_wal, last_failed_time FROM pg_stat_archiver"
    return Step(
      code: code,
      urgency: stuck == nil ? .soon : .now,
      summary: "Repair archive_command: WAL that cannot be archived stays on the disk.",
      commands: member.map {
        [advice.commands.query(query, on: $0), advice.commands.query("SHOW archive_command", on: $0)]
      } ?? [],
      risk: "An archive_command that only pretends to work (/bin/true) frees the disk but breaks every later restore.",
      verify: ["last_archived_wal advances and failed_count does not"],
      answers: advice.found(.diskFull)
    )
  }

  static func check(_ question: Question) -> RemedyAnswer {
    guard let server = (question.target ?? question.leader.name).flatMap({ question.cluster.member($0).server })
    else {
      return .unclear("No source shows the state of WAL archiving.", tell: "Query PostgreSQL: --dsn.")
    }
    if server.settings["archive_mode"] == "off" {
      return .unclear("archive_mode is off.", tell: "Decide whether WAL should be archived.")
    }
    guard let last = server.lastArchived ?? server.lastArchivingFailure else {
      return .unclear(
        "PostgreSQL has not tried to archive WAL since its statistics were reset.",
        tell: "Run the check again later."
      )
    }
    if let failed = server.lastArchivingFailure, failed >= (server.lastArchived ?? failed) {
      return .needed("The last attempt to archive WAL failed, at \(failed.rfc3339).")
    }
    return .done("WAL was archived at \(last.rfc3339), without a failure since then.")
  }
}
