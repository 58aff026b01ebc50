import Algorithms
import Diagnosis
import Model

/// The looks at a known fault whose cure depends on what they show.
extension InspectCluster {
  static func look(at fault: Fault, in advice: Advice) -> Step? {
    let member = advice.context.member(fault.member ?? "")
    func step(_ summary: String, _ command: Command) -> Step {
      Step(code: code, urgency: .now, member: fault.member, summary: summary, commands: [command], answers: [.atRisk])
    }
    switch fault.kind {
    case .refusal(.commitsWait) where advice.faults.count == 1:
      return answer(to: .synchronousStandby, in: advice).map(step)
    case .silentAgent where member.condition == .leader && RestartPatroni.restart(after: fault, in: advice) == nil:
      let summary =
        "Watch \(member.name): if its Patroni goes on hanging, a replica takes over. Then stop \(member.name) at once, "
        + "or there are two primaries."
      return advice.commands.check.map { step(summary, $0) }
    case .noCandidate:
      let summary = "Make at least one replica fit for a failover and reload its configuration, or add a replica."
      return step(summary, advice.commands.list)
    case .noConnections where !advice.remedies.contains { $0.code == .addConnectionHeadroom && $0.urgency == .now }:
      return answer(to: .connections, in: advice).map(step)
    case .lockedTable:
      let query =
        "SELECT pid, state, pg_blocking_pids(pid), now() - xact_start AS age FROM pg_stat_activity WHERE xact_start IS NOT NULL"
      return step(
        "See which session holds the lock, and let it finish or end it.",
        advice.commands.query(query, on: member)
      )
    case .lostSlot where advice.faults.count == 1:
      let query = "SELECT slot_name, slot_type, wal_status FROM pg_replication_slots"
      let summary = "See which slot is lost. Whatever used it needs a new copy of the data, and a new slot."
      return step(summary, advice.commands.query(query, on: member))
    default: return nil
    }
  }

  /// Only a person knows whether the other cluster is a successor or a deliberate clone.
  static func decisionOnRival(in advice: Advice) -> Step? {
    guard let rival = advice.context.rival else { return nil }
    let choice: String =
      switch rival.standing {
      case .splitBrain:
        "Send all clients to one of the two primaries, stop the other cluster, and copy its data aside."
      case .besidePrimary:
        "Unless one is a deliberate clone, send all clients to one of the two primaries, stop the other cluster, and "
          + "copy its data aside."
      case .writing: "If the other cluster has taken over, leave this one stopped, and rebuild it as a standby cluster."
      case .stopped:
        "Start only one of the two clusters: the one that took the last writes. Check it by itself for the steps, and "
          + "rebuild the other as a standby cluster."
      }
    return Step(code: code, urgency: .now, summary: choice, answers: [.dualPrimary])
  }

  /// Trouble that is not shown to be over never stands without a step.
  static func closingLook(after plan: [Remedy], isTroubleOpen: Bool, in advice: Advice) -> Step? {
    if let step = repeatedCheck(after: plan, in: advice) { return step }
    guard plan.isEmpty, isTroubleOpen else { return nil }
    let summary = "Check that there is a leader, that every other member follows it, and that clients can write."
    var look = listing(summary, until: "one leader, and all other members \(advice.commands.streaming)", advice)
    look.urgency = .soon
    return look
  }

  /// For what no step mends: Patroni may be about to, or the answers were not all there.
  private static func repeatedCheck(after plan: [Remedy], in advice: Advice) -> Step? {
    guard let present = advice.context.present, advice.context.rival == nil else { return nil }
    let mending = plan.filter { $0.code != .salvageDivergedWrites && $0.code != .restoreDCSMember }
    let left = advice.faults.filter { fault in
      if case .halted = fault.kind { return false }
      let isOfReplica = advice.context.isLeaderHealthy && fault.member != present.leader && fault.member != nil
      return mending.isEmpty
        || isOfReplica && !mending.contains { $0.member == fault.member || $0.code == .resumeCluster }
    }
    guard !left.isEmpty || advice.faults.isEmpty && !present.unasked.isEmpty else { return nil }
    let summary =
      left.isEmpty
      ? "Check again once every part can answer."
      : "Give the cluster half a minute, and check again. If nothing has changed, read the last lines of "
        + (left.firstNonNil(\.member) ?? "its logs") + "."
    return Step(code: code, urgency: .now, summary: summary, commands: [advice.commands.check].compactMap(\.self))
  }

  /// Where to look if a server answers writes with an error: the list of members would show nothing wrong.
  static func answer(to refusal: Refusal.Reason, in advice: Advice) -> (summary: String, command: Command)? {
    let (name, leader) = (advice.leaderName, advice.context.member(advice.context.leader ?? ""))
    func psql(_ query: String) -> Command { advice.commands.query(query, on: leader) }
    func shell(_ command: String) -> Command { leader.runtime.runningHere(command).reading }
    switch refusal {
    case .storage, .corruption:
      let kernel = leader.runtime.readingOnHost("sudo dmesg --ctime --level err,crit,alert,emerg")
      return (
        "Check the disk of \(name). If it fails, switch over to a standby; do not rebuild any from \(name).", kernel
      )
    case .memory:
      return ("Find out which processes hold the memory of \(name).", shell("ps -eo rss,pid,args --sort=-rss"))
    case .descriptors: return ("Raise the limit of open files on \(name).", shell("cat /proc/sys/fs/file-nr"))
    case .processes:
      let summary = "Raise the limit of processes on \(name) (nproc, TasksMax or pids.max), or end idle sessions."
      return (summary, shell("ps -u postgres -o pid,etime,args"))
    case .diskSpace:
      let command = leader.readingData("df", "-h \(leader.dataDirectoryWord)")
      return ("Free space on \(name), but never delete files from pg_wal yourself.", command)
    case .connections:
      let query = "SELECT usename, client_addr, state, count(*) FROM pg_stat_activity GROUP BY 1, 2, 3 ORDER BY 4 DESC"
      return ("Find out which clients hold the connections of \(name).", psql(query))
    case .synchronousStandby:
      let query = "SELECT application_name, state, sync_state, reply_time FROM pg_stat_replication"
      return ("Find out which synchronous standby does not answer \(name).", psql(query))
    case .readOnly:
      let query =
        "SELECT source, sourcefile, setting FROM pg_settings WHERE name = $$default_transaction_read_only$$ "
        + "UNION ALL SELECT setrole::regrole::text, datname, setconfig::text "
        + "FROM pg_db_role_setting LEFT JOIN pg_database d ON d.oid = setdatabase"
      return ("Find out where default_transaction_read_only is set on \(name).", psql(query))
    case .login:
      let query = "SELECT line_number, database, user_name, address, auth_method, error FROM pg_hba_file_rules"
      return ("Check the client's user and password, and pg_hba.conf on \(name).", psql(query))
    case .other:
      let query =
        "SELECT pid, state, wait_event, pg_blocking_pids(pid), now() - xact_start AS age, left(query, 60) "
        + "FROM pg_stat_activity WHERE xact_start IS NOT NULL ORDER BY xact_start LIMIT 10"
      return ("Look up the clients' error, and see what runs on \(name).", psql(query))
    case .transactionIDs: return nil
    }
  }
}
