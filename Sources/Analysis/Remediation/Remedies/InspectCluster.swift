import Diagnosis
import Model

enum InspectCluster: RemedyDefinition {
  static let kind = RemedyKind(.inspectCluster, .findsOut)
  static let meanings: Glossary = """
    inspect_cluster: Check the current state of the cluster
      What it does: Runs failscope check where that reaches the cluster.
      Otherwise it lists the members and asks each server whether it is primary, how far it has replayed, and since
      when it runs. If a server answers writes with an error, it looks for the reason of that error instead.
      Why it helps: Writes still fail at the end of the log, and the log does not show what would help. That depends on
      the current state of the cluster.
      When to do it: Writes still fail, and no other remedy brings them back: a server is recovering, Patroni is acting,
      or the log ends in the middle of that. Also if a member has replaced the cluster by a new one, or
      if no line shows the end of a second primary.
      Before and after: It changes nothing. A server in crash recovery refuses the query. Let it continue: a restart
      would begin the recovery again.
      See collect_more_logs, promote_manually
    """

  static func remedies(in advice: Advice) -> [Remedy] {
    let general = [remedy(in: advice)].compactMap(\.self)
    return silentEntrances(in: advice) + general + unhelpedMembers(in: advice, besides: general)
  }

  /// Remedies that do not end an outage.
  private static let besideClients: [RemedyCode] = [
    .fixArchiving, .fixClock, .restoreDCSMember, .salvageDivergedWrites,
  ]
  private static let generalLook = "Check which member is the leader and whether each server works."

  /// Whether a step only asks what is wrong with the cluster, or with that member.
  static func isSearch(_ step: Remedy, on member: String?) -> Bool {
    step.summary == generalLook || step.code == code && step.answers.isEmpty && member != nil && step.member == member
  }

  /// A look at the members; `expected` is what it should show.
  static func listing(_ summary: String, for member: String? = nil, until expected: String, _ advice: Advice) -> Remedy
  {
    Remedy(
      code: code,
      urgency: .now,
      member: member,
      summary: summary,
      commands: [advice.commands.look],
      verify: ["it shows \(expected)"]
    )
  }

  /// A proxy or a pooler that is stopped may log nothing, and starting one that runs changes nothing.
  private static func silentEntrances(in advice: Advice) -> [Remedy] {
    guard advice.context.isLeaderHealthy, advice.areClientsShutOut,
      advice.incident.refusal == nil, !advice.context.isRouteLost, !advice.context.isRouteNew,
      !advice.has(.commitsWaiting, .connectionsExhausted, .poolExhausted),
      !advice.remedies.contains(where: { [.startPooler, .restartProxy].contains($0.code) })
    else { return [] }
    let entrances = [
      (RemedyCode.startPooler, "pooler", advice.context.pooler), (.restartProxy, "proxy", advice.context.proxy),
    ]
    return entrances.filter {
      ($0 != .startPooler || !advice.context.isPoolerHeard) && $2.isDocker && $2.container?.state != "running"
    }.map { code, name, place in
      Remedy(
        code: code,
        urgency: .now,
        summary:
          "Start the \(name) if it is stopped: clients do not get through, and no line shows a fault of \(advice.leaderName).",
        commands: [place.starting(name)] + [advice.commands.dueCheck].compactMap(\.self),
        verify: ["clients can connect through the \(name)"]
      )
    }
  }

  /// A look at each broken member that has no step, unless it only waits for a leader.
  private static func unhelpedMembers(in advice: Advice, besides looks: [Remedy]) -> [Remedy] {
    let steps = (advice.remedies + looks).filter { $0.urgency == .now || $0.code == .checkCloneSource }
    guard advice.context.isLeaderHealthy && !advice.context.store.needsRestoring || steps.isEmpty else { return [] }
    let helped = steps.filter { $0.code != .salvageDivergedWrites }.map(\.member)
    let unhelped = advice.concerned.filter {
      !helped.contains($0.name) && !advice.waitsForResume($0)
        && Unnamed.name($0.name) != nil
        && ($0.name != advice.context.leader || !advice.context.isLeaderHealthy)
    }
    let turning = unhelped.filter {
      advice.context.isLeaderNew && $0.isAgentAlive
        && $0.condition != .unknown && !$0.isRepairOrdered
    }
    return (turning + unhelped.filter { !turning.contains($0) }).map { member in
      let names = turning.contains(member) ? turning.map(\.name) : [member.name]
      let fetch = member.runtime.isDocker ? ": failscope --compose fetches it" : ""
      let summary =
        if member.isRepairOrdered {
          "Wait until \(member.name) has its new data, and check that it replicates."
        } else if !turning.contains(member) {
          "Check whether \(member.name) is back."
            + (member.hasServerLog ? "" : " If it does not stream, analyze its PostgreSQL log, too\(fetch).")
        } else if let leader = Unnamed.name(advice.context.leader), let follow = clause(names, "follows", "follow") {
          "Check in a moment that \(follow) \(leader), which has only just taken over."
        } else {
          "Check in a moment that another member has taken over, and that all others follow it."
        }
      return listing(
        summary,
        for: member.name,
        until: "\(listText(names)) \(advice.commands.streaming) or as leader",
        advice
      )
    }
  }

  /// What is likely to end an outage without anybody's help.
  private static func patience(in advice: Advice) -> String? {
    if let member = advice.incident.restartingLeader {
      return
        "See in PostgreSQL's log on \(member) whether it replays WAL. If so, let it: a restart begins the recovery again."
    }
    if let wait = advice.lockWait,
      advice.context.members.contains(where: {
        $0.name != advice.context.leader && $0.condition.isAlive && $0.isAgentAlive
      })
    {
      let assumption = wait.assumedTTL.map { " if ttl is \(Int(min($0, Horizon.memory))) s" } ?? ""
      return
        "Wait for the failover: the lock of \(advice.leaderName) expires at about \(wait.expiresAt.timeOfDay.prefix(8))\(assumption). "
        + "Then check that a standby has taken over."
    }
    if advice.isLossFresh {
      return
        "Give Patroni a moment to start PostgreSQL on \(advice.leaderName) again, or to fail over once its lock has expired. Then check who leads."
    }
    guard advice.context.isLeaderHealthy, advice.context.isRouteNew,
      advice.context.member(advice.leaderName).hasServerLog
    else { return nil }
    return
      "Give clients a moment to reach \(advice.leaderName): a proxy needs a few checks, and PgBouncer waits 15 s by default before "
      + "it tries again. If they still fail, check that proxy and pooler run."
  }

  /// Only if writes fail, or may go to the wrong server, and no remedy before this one mends that.
  static func remedy(in advice: Advice) -> Remedy? {
    if let member = advice.incident.recreator.map(advice.context.member) {
      return Remedy(
        code: code,
        urgency: .now,
        member: member.name,
        summary:
          "\(member.name) serves a newly created cluster. Unless that is intended, stop the clients, and find the "
          + "volume with the old data or restore a backup.",
        commands: [advice.commands.list, member.readingData("df", "-h \(member.dataDirectoryWord)")],
        verify: ["the application's tables are there"],
        answers: advice.found(.writesAtRisk)
      )
    }
    if let member = advice.incident.vetoed, !advice.isOver {
      let summary =
        "Find out why the pre_promote script on \(member) fails: until it succeeds, \(member) is not promoted."
      var step = listing(summary, for: member, until: "a running Leader", advice)
      step.answers = [.promotionFailed]
      return step
    }
    if let member = advice.context.stuckPromotion {
      return promotion(of: member, in: advice)
    }
    if let step = secondPrimary(in: advice) { return step }
    let isReplaced = advice.incident.newPrimary.map { $0 != advice.incident.oldPrimary } ?? false
    let isHelpless = advice.remedies.allSatisfy { remedy in
      remedy.urgency == .later || besideClients.contains(remedy.code)
        || remedy.code.definition.kind.effect == .findsOut && !(remedy.code == .fixNetwork && remedy.urgency == .now)
        // What restores redundancy does not help clients, who need the new primary.
        || isReplaced && remedy.code == .restartMember && remedy.member != advice.context.leader
    }
    let isLeaderless = advice.isOver && advice.context.isLeaderUnlisted
    guard isLeaderless || !advice.isOver, isHelpless else { return nil }
    if let (summary, command) = advice.incident.refusal.flatMap({ answer(to: $0, in: advice) }) {
      return Remedy(code: code, urgency: .now, summary: summary, commands: [command], verify: ["a write succeeds"])
    }
    if let summary = patience(in: advice) {
      return listing(summary, until: "a running Leader, and a write succeeds", advice)
    }
    let isUnsure =
      isReplaced && (!advice.context.isLeaderHealthy || !advice.context.member(advice.leaderName).hasServerLog)
    let running = advice.context.members.filter {
      !$0.isHalted && ($0.name == advice.context.leader || !$0.condition.isStopped)
    }
    // The list has every member's state, so a plan asks only a new primary, which it shows as leader too early.
    let asked = running.filter { isUnsure && $0.name == advice.context.leader }
    let state = "SELECT pg_is_in_recovery(), pg_last_wal_replay_lsn(), now() - pg_postmaster_start_time() AS up"
    let otherwise = advice.context.isManagerShown || running.isEmpty ? [] : ["# or, without Patroni, ask each server:"]
    let queries = (advice.context.isManagerShown ? asked : running).prefix(4).map {
      advice.commands.psql(state, on: $0)
    }
    return Remedy(
      code: code,
      urgency: .now,
      summary: isUnsure
        ? "Check whether \(advice.leaderName) accepts writes, and whether the pooler and the proxy send clients to it."
          + (advice.has(.readOnlyWrites)
            ? " If it is still in recovery, see what its startup process waits for, often restore_command." : "")
        : advice.incident.areClientsAnswered
          ? "Read the client's last error, and PostgreSQL's log on \(advice.leaderName) at that time."
          : (isReplaced || advice.incident.kind == .routingOutage) && advice.context.isLeaderHealthy
            ? "Check that the proxy or pooler in front of \(advice.leaderName) runs, and sends clients to it: \(advice.leaderName) itself leads."
            : generalLook,
      commands: advice.commands.dueCheck.map { [$0] } ?? [advice.commands.list] + otherwise + queries,
      verify: ["it shows a running leader; a server that refuses queries is down or in recovery"],
      answers: isLeaderless ? [.leaderLost] : []
    )
  }

  /// Nil unless several members claim the lock, or no line shows the end of a second primary.
  private static func secondPrimary(in advice: Advice) -> Remedy? {
    let second = advice.concerned.first {
      $0.name == advice.finding(.dualPrimary)?.member && $0.name != advice.context.leader
    }
    let silent = second?.condition == .unreachable ? second?.name : nil
    let rivals = advice.has(.dualPrimary) ? [] : Array(advice.context.rivalLeaders.prefix(4))
    let names = silent == nil ? rivals : [advice.context.leader, silent].compactMap(\.self)
    guard !names.isEmpty else { return nil }
    let query = "SELECT pg_is_in_recovery(), system_identifier FROM pg_control_system()"
    return Remedy(
      code: code,
      urgency: .now,
      member: silent,
      summary: silent.map {
        "Check whether \($0) still accepts writes beside \(advice.leaderName): no line shows that it stopped. If both "
          + "answer f, there are two primaries."
      }
        ?? "Ask \(listText(names)) for their role. If two answer f with the same identifier, one cluster has two primaries: "
        + "keep clients away from one, and compare scope and DCS in their configurations.",
      commands: names.map { advice.commands.psql(query, on: advice.context.member($0)) },
      verify: ["only one server of the cluster answers f"],
      answers: advice.found(.dualPrimary)
    )
  }

  private static func promotion(of member: String, in advice: Advice) -> Remedy {
    let query =
      "SELECT backend_type, wait_event, pg_last_wal_replay_lsn() FROM pg_stat_activity "
      + "WHERE backend_type IN ($$startup$$, $$walreceiver$$)"
    return Remedy(
      code: code,
      urgency: .now,
      member: member,
      summary:
        "See what recovery on \(member) waits for: it has the leader lock, but no line shows the end of its promotion. If the "
        + "position grows, let it replay. If not, look for a restore_command that hangs, or a WAL receiver that still waits "
        + "for the old primary.",
      commands: [advice.commands.psql(query, on: advice.context.member(member))],
      verify: ["the query shows no row, and a write succeeds"]
    )
  }

  /// Where to look if a server answers writes with an error: the list of members would show nothing wrong.
  static func answer(to refusal: Refusal.Reason, in advice: Advice) -> (summary: String, command: String)? {
    let (name, leader) = (advice.leaderName, advice.context.member(advice.context.leader ?? ""))
    func psql(_ query: String) -> String { advice.commands.psql(query, on: leader) }
    let shell = leader.runtime.runningHere
    switch refusal {
    case .storage, .corruption:
      let kernel = leader.runtime.runningOnHost("sudo dmesg --ctime --level err,crit,alert,emerg")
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

  static func check(_ question: Question) -> Decision {
    question.outOfReach("The report asked for the state of the cluster.", tell: "Read the member list above.")
  }
}
