import Diagnosis
import Model

enum SalvageDivergedWrites: MemberRepair {
  static let kind = RemedyKind(.salvageDivergedWrites, .changesCluster)
  static let step: RepairPlan = .salvage
  // The copy keeps none of its configuration, which can name an archive, an upstream server and libraries with workers
  // of their own. Subscriptions are in the catalogue, so only the lack of workers stops them.
  static let meanings: Glossary = #"""
    salvage_diverged_writes: Save the writes that only the old primary has
      What it does: Copies the old primary's data directory and reads its WAL after the timelines split with pg_waldump.
      If no line points to a loss, failscope check first counts the commits, and advises a copy only if there are any.
      Why it helps: pg_rewind and reinit delete these writes, and they exist nowhere else.
      When to do it: Before a replaced primary rejoins, unless the log proves that the new one has all of its commits.
      Before and after: The application's owner decides how to merge the rows: both sides may have used the same ids. As
      PostgreSQL's user, unpack the copy into an empty FOLDER. A second archive's folder replaces pg_wal, and copies
      replace links in pg_tblspc. Start it only as follows, without network, subscriptions, archiving or replication.
      Then connect with `psql -h "$PWD"`.
        cd FOLDER && chmod 700 . &&
        ! find pg_wal pg_tblspc -type l | grep . &&
        rm -f ./*.conf standby.signal recovery.signal postmaster.pid &&
        echo 'local all all trust' > pg_hba.conf &&
        printf '%s\n' "listen_addresses=''" "unix_socket_directories='.'" \
          max_worker_processes=0 max_logical_replication_workers=0 \
          wal_level=logical max_replication_slots=1000 > postgresql.conf &&
        awk '$1 >= 18 { print "max_active_replication_origins=1000" }' \
          PG_VERSION >> postgresql.conf &&

        LC_ALL=C PG_BIN/pg_controldata . | sed -n \
          -e 's/^max_prepared_xacts setting:/max_prepared_transactions/p' \
          -e 's/^max_locks_per_xact setting:/max_locks_per_transaction/p' \
          -e 's/^max_connections setting:/max_connections/p' >> postgresql.conf &&
        PG_BIN/pg_ctl -D . -l salvage.log start
      In failscope check: Needed while the member is down, diverged or a second primary, so that its data is unchanged.
      Dangerous if it leads. Undecided if it streams again: then nothing is left to copy.
      See timeline_split, writes_lost, dual_primary
    """#

  static func check(_ question: Question) -> RemedyAnswer {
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
    let answers: [FindingCode] = advice.found(
      [.timelineSplit, .writesLost, .writesAtRisk, .dualPrimary, .rowCountChanged, .standbyAhead, .rewindFailed]
    )
    if let count = count(for: member, in: advice) {
      return Step(
        code: code,
        urgency: isUrgent ? .now : .soon,
        member: member.name,
        summary: "Count the commits that only \(member.name) has, before it rejoins.",
        commands: [count],
        sequels: [Step.Sequel("To copy its data directory", DataCopy(of: member).commands)],
        verify: ["the count is 0, or its data directory has been copied"],
        answers: answers
      )
    }
    let mayWrite = member.condition == .primary
    let copy = DataCopy(of: member)
    let caveat =
      mayWrite && !advice.commands.canStop(member)
      ? "A pod cannot be stopped: the copy may be inconsistent and lacks later writes." : copy.caveat
    let saved = member.wal.flatMap { $0.hasCommits == true ? "has \($0.commitsText)" : nil } ?? "may have writes"
    let timeline = member.fork.map { String($0.timeline) } ?? "OLD_TIMELINE"
    let start = member.fork.map { $0.lsn.description } ?? "FORK_LSN"
    return Step(
      code: code,
      urgency: isUrgent ? .now : .soon,
      member: member.name,
      summary: "Copy \(member.name)'s data directory: it \(saved) that \(advice.leaderName) lacks.",
      commands: copy.commands,
      risk: caveat,
      sideEffect: "The copy needs as much space as the data directory.",
      preconditions: mayWrite ? ["check that no client writes to \(member.name) any more"] : [],
      verify: [
        "the copy has ended without an error; otherwise repeat it",
        "in the unpacked copy, PG_BIN/pg_waldump --path=pg_wal --timeline=\(timeline) --start=\(start) lists the "
          + "commits after the fork",
        "the rows found there are also on \(advice.leaderName), or someone has decided that they are not needed",
      ],
      answers: answers
    )
  }

  /// A copy can take hours, so without a sign of a loss the commits are counted; nil if they have to be copied.
  static func count(for member: MemberOutlook, in advice: Advice) -> Command? {
    let mayLearnMore: Bool = !advice.context.isAsked || member.wal?.needsPermission == true
    return mayLearnMore && !advice.state(of: member).hasSignOfLostWrites ? advice.commands.countingCheck : nil
  }
}
