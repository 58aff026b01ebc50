import Diagnosis
import Model

enum InspectCluster: RemedyDefinition {
  static let kind = RemedyKind(.inspectCluster, .findsOut)
  static let meanings: Glossary = """
    inspect_cluster: Check the current state of the cluster
      What it does: Runs failscope check where that reaches the cluster.
      Otherwise it lists the members and queries each server: whether it is primary, how far it has replayed, and since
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

  static func remedies(in advice: Advice) -> [Step] {
    [decisionOnRival(in: advice)].compactMap(\.self) + looks(in: advice)
  }

  private static func looks(in advice: Advice) -> [Step] {
    let special = specialLook(in: advice)
    // The answers say what is broken, unless clients fail for a reason that none of them shows.
    if advice.context.isAsked, !advice.faults.isEmpty || !advice.areClientsShutOut {
      return advice.faults.compactMap { look(at: $0, in: advice) } + [special].compactMap(\.self)
    }
    let general = [special ?? remedy(in: advice) ?? identification(in: advice)].compactMap(\.self)
    return general + unhelpedMembers(in: advice, besides: general)
  }

  /// Remedies that do not end an outage.
  static let besideClients: [RemedyCode] = [
    .fixArchiving, .fixClock, .restoreDCSMember, .salvageDivergedWrites,
  ]

  /// Whether a step only asks what is wrong with the cluster, or with that member.
  static func isSearch(_ step: Step, on member: String?) -> Bool {
    step.purpose == .search || step.code == code && step.answers.isEmpty && member != nil && step.member == member
  }

  /// A look at the members; `expected` is what it should show.
  static func listing(_ summary: String, for member: String? = nil, until expected: String, _ advice: Advice) -> Step {
    Step(
      code: code,
      urgency: .now,
      member: member,
      summary: summary,
      commands: [advice.commands.look],
      verify: ["it shows \(expected)"]
    )
  }

  /// Nil unless a replica is to be rebuilt that the log does not name.
  private static func identification(in advice: Advice) -> Step? {
    let isUnnamed = advice.remedies.contains { step in
      step.code == .reinitMember && step.urgency == .now
        && step.commands.contains { $0.unknownValues.contains("MEMBER") }
    }
    guard isUnnamed else { return nil }
    let summary = "Find the replica that does not stream, and check that another member leads."
    return Step(code: code, urgency: .now, summary: summary, commands: [advice.commands.list], purpose: .identification)
  }

  /// A look at each broken member that has no step, unless it only waits for a leader.
  private static func unhelpedMembers(in advice: Advice, besides looks: [Step]) -> [Step] {
    let steps = (advice.remedies.map(\.step) + looks).filter { $0.urgency == .now || $0.code == .checkCloneSource }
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
          "Check in a moment that \(follow) \(leader), which has only just become the primary."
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

  /// For what only the log shows: a recreated cluster, or a promotion that does not succeed.
  private static func specialLook(in advice: Advice) -> Step? {
    if let member = advice.incident.recreator.map(advice.context.member) {
      return Step(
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
    return advice.context.stuckPromotion.map { promotion(of: $0, in: advice) }
  }

  /// Only if writes fail, or may go to the wrong server, and no remedy before this one mends that.
  private static func remedy(in advice: Advice) -> Step? {
    if let step = secondPrimary(in: advice) { return step }
    let isReplaced = advice.incident.newPrimary.map { $0 != advice.incident.oldPrimary } ?? false
    let isHelpless = advice.remedies.allSatisfy { remedy in
      remedy.urgency == .later || remedy.purpose == .attempt || besideClients.contains(remedy.code)
        || remedy.code.definition.kind.effect == .findsOut && !(remedy.code == .fixNetwork && remedy.urgency == .now)
        // What restores redundancy does not help clients, who need the new primary.
        || isReplaced && remedy.code == .restartMember && remedy.member != advice.context.leader
    }
    let isLeaderless = advice.isOver && advice.context.isLeaderUnlisted
    guard isLeaderless || !advice.isOver, isHelpless else { return nil }
    if let (summary, command) = advice.incident.refusal.flatMap({ answer(to: $0, in: advice) }) {
      return Step(code: code, urgency: .now, summary: summary, commands: [command], verify: ["a write succeeds"])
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
    let queries = (advice.context.isManagerShown ? asked : running).prefix(4).map {
      advice.commands.query(state, on: $0)
    }
    var step = Step(
      code: code,
      urgency: .now,
      summary: "Check which member is the leader and whether each server works.",
      commands: [advice.commands.look],
      verify: ["it shows a running leader; a server that refuses queries is down or in recovery"],
      answers: isLeaderless ? [.leaderLost] : []
    )
    if advice.commands.dueCheck == nil, advice.context.isManagerShown {
      step.commands += queries.map(\.essential)
    } else if advice.commands.dueCheck == nil, !queries.isEmpty {
      step.sequels = [Step.Sequel("or, without Patroni, query each server", queries)]
    }
    let leader = advice.leaderName
    if isUnsure {
      let recovery = " If it is still in recovery, see what its startup process waits for, often restore_command."
      step.summary =
        "Check whether \(leader) accepts writes, and whether clients reach it."
        + (advice.has(.readOnlyWrites) ? recovery : "")
    } else if advice.incident.areClientsAnswered {
      step.summary = "Read the client's last error, and PostgreSQL's log on \(leader) at that time."
    } else if isReplaced || advice.incident.kind == .routingOutage, advice.context.isLeaderHealthy {
      step.summary =
        "Check that the proxy or pooler in front of \(leader) runs. \(leader) itself works."
      // The list of members would show nothing wrong.
      step.commands = [advice.commands.dueCheck].compactMap(\.self)
    } else {
      step.purpose = .search
    }
    return step
  }

  /// Nil unless several members claim the lock, or no line shows the end of a second primary.
  private static func secondPrimary(in advice: Advice) -> Step? {
    let second = advice.concerned.first {
      $0.name == advice.finding(.dualPrimary)?.member && $0.name != advice.context.leader
    }
    let silent = second?.condition == .unreachable ? second?.name : nil
    let rivals = advice.has(.dualPrimary) ? [] : Array(advice.context.rivalLeaders.prefix(4))
    let names = silent == nil ? rivals : [advice.context.leader, silent].compactMap(\.self)
    guard !names.isEmpty else { return nil }
    let query = "SELECT pg_is_in_recovery(), system_identifier FROM pg_control_system()"
    return Step(
      code: code,
      urgency: .now,
      member: silent,
      summary: silent.map {
        "Check whether \($0) still accepts writes beside \(advice.leaderName): no line shows that it stopped. If both "
          + "answer f, there are two primaries."
      }
        ?? "Query \(listText(names)) for their role. If two answer f with the same identifier, one cluster has two primaries: "
        + "keep clients away from one, and compare scope and DCS in their configurations.",
      commands: names.map { advice.commands.query(query, on: advice.context.member($0)).essential },
      verify: ["only one server of the cluster answers f"],
      answers: advice.found(.dualPrimary)
    )
  }

  private static func promotion(of member: String, in advice: Advice) -> Step {
    let query =
      "SELECT backend_type, wait_event, pg_last_wal_replay_lsn() FROM pg_stat_activity "
      + "WHERE backend_type IN ($$startup$$, $$walreceiver$$)"
    return Step(
      code: code,
      urgency: .now,
      member: member,
      summary:
        "See what recovery on \(member) waits for: it has the leader lock, but no line shows the end of its promotion. If the "
        + "position grows, let it replay. If not, look for a restore_command that hangs, or a WAL receiver that still waits "
        + "for the old primary.",
      commands: [advice.commands.query(query, on: advice.context.member(member))],
      verify: ["the query shows no row, and a write succeeds"]
    )
  }

  static func check(_ question: Question) -> RemedyAnswer {
    question.outOfReach("The report asked for the state of the cluster.", tell: "Read the member list above.")
  }
}
