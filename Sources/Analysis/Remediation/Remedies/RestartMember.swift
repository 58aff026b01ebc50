import Diagnosis
import Model

enum RestartMember: MemberRepair {
  static let kind = RemedyKind(.restartMember, .changesCluster)
  static let step: RepairPlan = .restart
  static let meanings: Glossary = """
    restart_member: Start the member again
      What it does: Starts the container, service or server of a member that is down. Patroni then lets it rejoin as a
      replica.
      Why it helps: The cluster has a standby again. If the member's data has not diverged, nothing else is needed.
      When to do it: A member is down, and nothing shows that its data cannot follow the primary.
      Before and after: Make sure that there is another leader, so that the member comes back as a replica. Check with
      patronictl list that it streams on the leader's timeline.
      In failscope check: Done if the member leads or streams. Needed if its port is closed, its server is stopped, or
      it has no key in the DCS. Dangerous if it is a second primary, or if another member has led since, as a rewind
      could overwrite its writes. Undecided if it does not answer, or runs without streaming.
      See leader_lost, member_start_failed
    """

  static func check(_ question: Question) -> RemedyAnswer { question.restart }

  static func remedies(in advice: Advice) -> [Step] {
    let frozen = advice.haltedMembers.filter { $0.need == .kill || $0.need == .wake }
    let planned = advice.concerned.filter { member in
      if let need = advice.halted(member.name)?.need, need != .start { return false }
      return advice.plan(for: member).contains(step) || rejoinsAfterFence(member, in: advice)
    }
    return frozen.map { revival(of: $0, in: advice) }
      + planned.flatMap { member -> [Step] in
        guard let start = remedy(for: member, in: advice) else { return [] }
        return [start] + [startDuringPause(of: member, in: advice)].compactMap(\.self)
      }
  }

  /// In a paused cluster, Patroni starts without its server.
  private static func startDuringPause(of member: MemberOutlook, in advice: Advice) -> Step? {
    guard advice.context.isPaused, advice.context.manager == .patroni, member.isAway, !advice.waitsForResume(member)
    else { return nil }
    return Step(
      code: code,
      urgency: .now,
      member: member.name,
      summary: "When Patroni runs on \(member.name), start PostgreSQL there: a paused Patroni does not.",
      commands: [restartingServer(of: member, in: advice)],
      conditions: [.statedDecision("when Patroni runs there")],
      verify: ["\(advice.commands.list) shows \(member.name) running"],
      answers: advice.found(.leaderLost, .clusterPaused)
    )
  }

  private static func restartingServer(of member: MemberOutlook, in advice: Advice) -> Command {
    advice.commands.patronictl("restart \(advice.commands.scope) \(advice.commands.name(member.name)) --force")
  }

  private static func revival(of halted: HaltedMember, in advice: Advice) -> Step {
    let member = advice.context.member(halted.asked.name)
    let state = advice.state(of: member)
    return Step(
      code: code,
      urgency: .now,
      member: member.name,
      summary: halted.summary,
      commands: halted.commands,
      risk: halted.need == .kill || state.isOldPrimary || state.holdsUniqueWrites ? member.rejoinRisk : nil,
      verify: ["\(advice.commands.list) shows \(member.name) streaming or as leader"],
      answers: [.atRisk]
    )
  }

  /// A stop may leave no line, so the next report could not know that the start is due.
  private static func rejoinsAfterFence(_ member: MemberOutlook, in advice: Advice) -> Bool {
    advice.plan(for: member).contains(.fence) && advice.context.manager == .patroni
      && advice.context.isManagerShown && advice.commands.canStop(member) && advice.context.isLockHeld
  }

  /// After a full disk, Patroni starts the server itself once there is space; a Patroni that exits is started when its
  /// configuration has been corrected.
  private static func isAdvised(for member: MemberOutlook, in advice: Advice) -> Bool {
    let isGivingUp =
      !advice.codes(about: member.name).isDisjoint(with: [.patroniStartFailed, .bootstrapFailed])
      || advice.incident.restoreFailure != nil && member.condition == .startFailed
    // Patroni itself starts a server that stopped, unless the cluster is paused.
    let isAtWork =
      member.condition.isStopped && member.isAgentAlive && !advice.context.isPaused && advice.context.manager != .repmgr
    // It also keeps trying to start the server, so a restart would add nothing to the correction.
    let isRetrying =
      member.isAgentAlive && !advice.context.isPaused && FixConfiguration.removesObstacle(of: member, in: advice)
    // A standby that has nobody to follow, or cannot learn whom, would be the same afterwards.
    let isWaiting = member.condition == .running && (member.isCutOff || advice.context.mayLeaderBeGone)
    let mayRecover = advice.context.isAsked && member.condition == .running && !member.isStreamBroken
    guard !mayRecover, !FixKnownProblem.resumesReplay(on: member, in: advice) else { return false }
    let waitsForSpace = (advice.has(.diskFull) || member.lacksSpace) && member.isAgentAlive
    return !waitsForSpace && !isGivingUp && !isAtWork && !isRetrying && !isWaiting
      && (member.rewindObstacle == nil || !member.isAgentAlive)
  }

  static func remedy(for member: MemberOutlook, in advice: Advice) -> Step? {
    guard isAdvised(for: member, in: advice) else { return nil }
    let state = advice.state(of: member)
    let isWhole = advice.context.manager != .patroni || member.isAway || member.condition == .primary
    let waits = advice.waitsForResume(member)
    guard isWhole || !waits else { return nil }
    let start = MemberStart(member, in: advice)
    return Step(
      code: code,
      urgency: .now,
      member: member.name,
      summary: summary(for: member, in: advice) + start.explanation,
      action: member.condition == .primary ? "Start \(member.name) again as a replica" : nil,
      commands: isWhole ? start.commands : [restartingServer(of: member, in: advice)],
      sequels: isWhole ? start.sequels : [],
      risk: [risk(for: member, state: state, in: advice), start.risk].sentences,
      sideEffect: advice.context.manager == .repmgr && !state.isLeader
        ? "repmgr's rewind needs wal_log_hints or checksums, and overwrites settings in the data directory." : nil,
      conditions: conditions(for: member, state: state, in: advice),
      preconditions: state.codes.contains(.diskFull) ? ["free space on its disk"] : [],
      verify: [
        "\(advice.commands.list) shows \(member.name) \(advice.commands.streaming)"
          + (state.isLeader ? " or as leader" : waits ? " once the cluster is resumed" : "")
      ],
      answers: advice.found(.leaderLost, .memberStartFailed, .replicationBroken, .noPromotableMember)
        .filter { $0 != .noPromotableMember || state.isLeader },
      ruleAdvice: ruleAdvice(for: member, in: advice)
    )
  }

  /// What a rule advises against the error that has to be corrected before the restart.
  private static func ruleAdvice(for member: MemberOutlook, in advice: Advice) -> String? {
    switch member.condition {
    case .down, .unreachable, .primary: nil
    case .startFailed: advice.context.startAdvice[member.name]
    default: advice.context.causeAdvice[member.name]
    }
  }

  private static func summary(for member: MemberOutlook, in advice: Advice) -> String {
    switch member.condition {
    case .down, .unreachable:
      if member.runtime.kind == .pod {
        return "Find out why the pod of \(member.name) does not come back: its controller should restart it."
      }
      if advice.context.isPaused, member.isAgentAlive {
        return "Start PostgreSQL on \(member.name): Patroni runs there, but starts nothing while it is paused."
      }
      if let leader = leaderToWaitFor(member, in: advice) {
        return
          "Start \(member.name) only when \(leader) leads again: alone, it could be promoted without the last writes."
      }
      if advice.waitsForResume(member) {
        return "Start Patroni on \(member.name) again, but not PostgreSQL: it rejoins when the cluster is resumed."
      }
      if advice.context.leader == member.name, advice.isOver {
        // Clients write again, so another member may have newer writes.
        return "Start \(member.name) again: it was the last leader that the log shows."
      }
      return advice.context.leader == member.name
        ? "Start \(member.name) again: it was the last leader and has all committed writes."
        : advice.context.manager == .repmgr
          ? "Let \(member.name) rejoin as a standby to restore redundancy."
          : "Start \(member.name) again."
    case .primary: return "Start \(member.name) again once it has stopped: Patroni makes it a standby."
    case .startFailed:
      return ruleAdvice(for: member, in: advice).map {
        "Restart PostgreSQL on \(member.name) once it can start. \($0)"
      }
        ?? "Find in PostgreSQL's log on \(member.name) what keeps it from starting, correct that, then restart it."
    default:
      return ruleAdvice(for: member, in: advice).map { "Restart \(member.name) only after this: \($0)" }
        ?? "Restart \(member.name): it is running but not replicating."
    }
  }

  /// The last leader, if it is down and no member runs that could take over.
  static func leaderToWaitFor(_ member: MemberOutlook, in advice: Advice) -> String? {
    guard let leader = advice.context.leader, leader != member.name, advice.context.member(leader).condition.isStopped,
      !advice.context.members.contains(where: { $0.condition.isAlive })
    else { return nil }
    return leader
  }

  /// The leader, if it may have died seconds ago, so that this member alone would take over with its old data.
  private static func leaderInDoubt(beside member: MemberOutlook, in advice: Advice) -> String? {
    let context = advice.context
    guard let leader = context.leader, leader != member.name, member.isAway, advice.areClientsShutOut, !context.isAsked,
      [.routingOutage, .primaryOutage].contains(advice.incident.kind), !advice.has(.commitsWaiting)
    else { return nil }
    return context.members.contains { $0.name != leader && $0.condition.isAlive } ? nil : leader
  }

  private static func risk(for member: MemberOutlook, state: RepairState, in advice: Advice) -> String? {
    if state.holdsUniqueWrites, !state.isLeader {
      return member.rejoinRisk
    }
    if state.isOldPrimary, member.condition.isStopped, !advice.past(of: member.name).isAllWALHandedOver {
      return member.rejoinRisk
    }
    if state.isLeader, member.condition.isStopped, !state.isPaused, advice.context.members.count > 1 {
      return "If another member takes over first, writes that only \(member.name) has are discarded."
    }
    return member.condition == .running ? "This ends all sessions on \(member.name)." : nil
  }

  private static func conditions(for member: MemberOutlook, state: RepairState, in advice: Advice) -> [Condition] {
    var conditions: [Condition] = []
    if let leader = leaderToWaitFor(member, in: advice) {
      let clause = "when \(advice.commands.name(leader)) leads again"
      conditions.append(member.condition.isStopped ? .statedDecision(clause) : .decision(clause))
    } else if let leader = leaderInDoubt(beside: member, in: advice) {
      let name = advice.commands.name(leader)
      conditions += [
        .decision("if \(name) still runs"), .precaution("if \(name) is down, start it first: its data is newer"),
      ]
    }
    if FixConfiguration.removesObstacle(of: member, in: advice) { conditions.append(.corrected) }
    if state.isOldPrimary, advice.context.manager == .repmgr {
      let instruction =
        member.runtime.kind == .host
        ? "stop PostgreSQL on \(member.name) if it started at boot: it would be a second primary"
        : "check that the container runs repmgr node rejoin or standby clone before it starts PostgreSQL: otherwise "
          + "\(member.name) starts as a second primary"
      conditions.append(.precaution(instruction))
    }
    let mayOthersRun = advice.context.members.contains { $0.name != member.name && !$0.runtime.isHalted }
    if state.isLeader, member.condition.isStopped, mayOthersRun { conditions.append(.noLeaderBut(member.name)) }
    if member.condition == .unreachable, member.runtime.kind == .host { conditions.append(.hostAnswers(member.name)) }
    return conditions
  }
}

// MARK: - The check of a live cluster

extension Question {
  fileprivate var restart: RemedyAnswer {
    guard target != nil else { return withoutTarget }
    switch condition {
    case .settled(.leader):
      return leader.isHealthy
        ? .done("\(name) is running as the leader\(onTimeline).")
        : unclear("\(name) is not a healthy leader: \(leaderTrouble).", tell: "Read \(name)'s log.")
    case .settled(.streaming): return .done("\(name) is running and streaming\(member.onTimeline).")
    case .settled(.primary):
      return dangerous("\(name) is running as a second primary beside \(leaderName): fence it instead.")
    case .settled(.down), .settled(.startFailed): return startOfStopped
    case .settled(.running), .settled(.diverged), .settled(.unknown):
      return unclear(
        "\(summary). A restart may not be enough, or the member is still catching up.",
        tell: "Run failscope analyze on \(name)'s newer log."
      )
    case .settled(.unreachable):
      if cluster.isAbsentFromStore(member) || member.isOnlyAgentDown { return startOfStopped }
      return unclear(
        "\(summary).",
        tell: "Check its host and network: a host that is up would have refused the connection."
      )
    case .busy(let state): return unclear("\(name) is \(state).", tell: "Run the check again in a minute.")
    }
  }

  /// Patroni may rewind a former primary when it starts, which discards the writes that only it has.
  private var startOfStopped: RemedyAnswer {
    if promotionOfTarget?.answer == .nowDangerous { return ledSince }
    let wasLast = incident.newPrimary == nil && incident.oldPrimary == target
    if wasLast, leader.name != nil, leader.name != target, leader.isHealthy {
      return dangerous(
        "\(leaderName) became the leader\(onTimeline) after the end of the report. With use_pg_rewind, a start deletes "
          + "transactions that only \(name) has: copy its data first."
      )
    }
    var decision = RemedyAnswer.needed("\(summary).")
    if remedy.commands.contains(where: { !$0.hasPrefix("#") && $0.contains("patronictl") }),
      member.agentProblem?.failure == .refused
    {
      decision.reasons.append("Its Patroni is stopped, too, so patronictl cannot start it: do it on its host.")
    }
    return decision
  }
}
