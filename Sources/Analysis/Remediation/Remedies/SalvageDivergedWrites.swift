import Diagnosis
import Model

enum SalvageDivergedWrites: MemberRepair {
  static let kind = RemedyKind(.salvageDivergedWrites, .changesCluster)
  static let step: RepairPlan = .salvage
  static let meanings: Glossary = """
    salvage_diverged_writes: Save the writes that only the old primary has
      What it does: Copies the old primary's data directory and reads its WAL after the timelines split with pg_waldump.
      To extract the rows, start the copy as a separate server that the cluster cannot reach.
      Why it helps: pg_rewind and reinit delete these writes, and they exist nowhere else.
      When to do it: The old primary has WAL that the new one does not have, two primaries accepted writes, or confirmed
      writes are missing.
      Before and after: Unpack the copy into an empty folder, as PostgreSQL's user. If there is a second archive, its
      folder replaces pg_wal. Delete standby.signal and postmaster.pid, empty postgresql.conf, and put only `local all
      all peer` into pg_hba.conf. Start it with pg_ctl -D FOLDER -o '-p 5544 -c archive_mode=off' start, never as a
      member. The owner of the application decides how to merge the rows: both sides may have used the same ids.
      In failscope check: Needed while the member is down, diverged or a second primary, so that its data is unchanged.
      Dangerous if it leads. Undecided if it streams again: then nothing is left to copy.
      See timeline_split, writes_lost, dual_primary
    """

  static func check(_ question: Question) -> Decision {
    guard question.target != nil else { return question.withoutTarget }
    switch question.condition {
    case .settled(.leader):
      return question.dangerous("\(question.name) is the leader now: a copy of its changing files is of no use.")
    case .settled(.streaming):
      return .unclear(
        "\(question.name) is streaming again, so the transactions that only it had are gone.",
        tell: "Ask whether somebody copied its data before."
      )
    case .settled(.primary) where question.leader.name == nil: return question.withoutLock
    case .settled(.primary), .settled(.diverged), .settled(.startFailed), .settled(.down), .settled(.running):
      return .needed("\(question.summary): its data seems to be unchanged.")
    case .settled(.unreachable), .settled(.unknown):
      return question.unclear(
        "\(question.summary).",
        tell: "Check whether PostgreSQL on \(question.name) is running, and whether its data is still there."
      )
    case .busy("creating replica"):
      return .unclear(
        "\(question.name) is getting a new copy of the data: transactions that only it had are gone, unless its old data "
          + "directory was kept.",
        tell: "Ask whether somebody copied its data before."
      )
    case .busy(let state):
      return question.unclear("\(question.name) is \(state).", tell: "Run the check again in a minute.")
    }
  }

  static func remedy(for member: MemberOutlook, in advice: Advice) -> Step? {
    // These steps may overwrite the data; a start may, as Patroni can rewind the member then.
    let overwriting = RepairPlan.destructive.union([.fence, .restore, .restart])
    let isUrgent =
      !advice.plan(for: member).isDisjoint(with: overwriting) || member.isCutOff || member.wal?.hasCommits == true
    let mayWrite = member.condition == .primary
    let copy = DataCopy(of: member)
    let caveat =
      mayWrite && !advice.commands.canStop(member)
      ? "A pod cannot be stopped: the copy may be inconsistent and lacks later writes." : copy.caveat
    // The plan before this one may have had the copy, and then started the member.
    let once = member.isAgentAlive && !mayWrite ? " if not done yet" : ""
    let saved = member.wal.flatMap { $0.hasCommits == true ? "has \($0.commitsText)" : nil } ?? "may have writes"
    let timeline = member.fork.map { String($0.timeline) } ?? "OLD_TIMELINE"
    let start = member.fork.map { $0.lsn.description } ?? "FORK_LSN"
    return Step(
      code: code,
      urgency: isUrgent ? .now : .soon,
      member: member.name,
      summary: "Copy \(member.name)'s data\(once): it \(saved) that \(advice.leaderName) lacks.",
      commands: copy.commands,
      risk: caveat,
      sideEffect: "The copy needs as much space as the data directory.",
      preconditions: mayWrite ? ["check that no client writes to \(member.name) any more"] : [],
      verify: [
        "in the unpacked copy, PG_BIN/pg_waldump --path=pg_wal --timeline=\(timeline) --start=\(start) lists the "
          + "commits after the fork",
        "the rows found there are also on \(advice.leaderName), or someone has decided that they are not needed",
      ],
      answers: advice.found(
        [.timelineSplit, .writesLost, .writesAtRisk, .dualPrimary, .rowCountChanged, .standbyAhead, .rewindFailed]
      ),
      purpose: advice.state(of: member).hasSignOfLostWrites ? .needed : .optional
    )
  }
}
