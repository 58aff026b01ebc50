import Algorithms
import Diagnosis
import Model

/// Gives each fault that the answers show a step; all that touches data stays with the guarded remedies.
struct FaultSteps {
  let advice: Advice
  let present: Present

  var context: AdviceContext { advice.context }

  /// `remedies` are those that are due by the same state.
  func plan(with remedies: [Remedy]) -> [Remedy] {
    let faults = present.faults
    let kept = remedies.filter { !isOverruled($0, by: faults) }.map(withoutAnsweredConditions)
    let own = faults.compactMap { step(for: $0, besides: kept) }.map(advice.finished).distinct
    return own
      + kept.filter { remedy in
        !own.contains { $0.member != nil && $0.member == remedy.member }
          || ![.restartMember, .investigateStall].contains(remedy.code)
      }
  }

  /// For what no step mends: Patroni may be about to, or the answers were not all there.
  func look(after plan: [Remedy]) -> Remedy? {
    let mending = plan.filter { $0.code != .salvageDivergedWrites && $0.code != .restoreDCSMember }
    let left = present.faults.filter { fault in
      if case .halted = fault.kind { return false }
      return mending.isEmpty
        || context.isLeaderHealthy && fault.member != present.leader && fault.member != nil
          && !mending.contains { $0.member == fault.member || $0.code == .resumeCluster }
    }
    guard !left.isEmpty || present.faults.isEmpty && !present.unasked.isEmpty else { return nil }
    let summary =
      left.isEmpty
      ? "Ask again once every part can answer."
      : "Give the cluster half a minute, and ask again. If nothing has changed, read the last lines of "
        + (left.firstNonNil(\.member) ?? "its logs") + "."
    return Remedy(
      code: .inspectCluster,
      urgency: .now,
      summary: summary,
      commands: [advice.commands.check].compactMap(\.self)
    )
  }

  /// Whether it mends or searches for what the answers know better.
  private func isOverruled(_ remedy: Remedy, by faults: [Fault]) -> Bool {
    switch remedy.code {
    case .restartProxy, .startPooler:
      present.entrances.contains { $0.program.isProxy == (remedy.code == .restartProxy) }
    case .restoreDCSMember: !present.stores.isEmpty && !context.store.isMemberRemoved
    case .restoreDCS: present.stores.contains { $0.program.trouble != nil }
    case .restartPatroni: true
    case .fixNetwork where remedy.member == nil: present.entrances.contains(where: \.program.isProxy)
    case .fixNetwork:
      remedy.urgency != .now || !remedy.answers.contains(.dcsUnreachable)
        || present.member(remedy.member)?.patroni.trouble != nil
    case .freeDiskSpace: present.member(remedy.member)?.isDiskFull == false && present.isWell(remedy.member)
    case .disableStrictMode: present.primary?.refusal != .commitsWait
    case .restartMember:
      remedy.member.map(context.member).map {
        $0.condition == .running && !$0.isStreamBroken || $0.lacksSpace && $0.isAgentAlive
      } ?? false
    case .inspectCluster:
      (!faults.isEmpty || !advice.areClientsShutOut) && !remedy.answers.contains(.promotionFailed)
        && (remedy.member == nil || ![advice.incident.recreator, context.stuckPromotion].contains(remedy.member))
    case .investigateStall, .investigateCrash, .fixDNS, .fixDCSLatency:
      remedy.urgency != .now && !advice.incident.isCrashLoop
    default: false
    }
  }

  private func withoutAnsweredConditions(_ remedy: Remedy) -> Remedy {
    var remedy = remedy
    remedy.preconditions.removeAll {
      $0.hasPrefix("check that") && ($0.contains(" running leader") || $0.contains("leads by now"))
    }
    return remedy
  }

  private func step(for fault: Fault, besides remedies: [Remedy]) -> Remedy? {
    let member = context.member(fault.member ?? "")
    func step(_ code: RemedyCode, _ summary: String, _ commands: [String], risk: String? = nil) -> Remedy {
      Remedy(
        code: code,
        urgency: .now,
        member: fault.member,
        summary: summary,
        commands: commands,
        risk: risk,
        answers: [.atRisk]
      )
    }
    switch fault.kind {
    case .halted(let program): return revival(of: program, besides: remedies)
    case .haltedMember(let asked): return revival(of: asked, besides: remedies)
    case .misrouted(let entrance): return reroute(entrance, to: [advice.leaderName], besides: remedies)
    case .unchecked(let entrance, let names): return reroute(entrance, to: names, besides: remedies)
    case .deadReadPort(let program, let port)
    where !program.isNew && !present.members.contains(where: \.postgres.isNew):
      return step(
        .restartProxy,
        "Check the backend of port \(port) in \(program.title): its server lines, its health check, and whether somebody has disabled its servers.",
        ["# after that:", Runtime(program).restarting(program.name)],
        risk: "Ends all sessions through \(program.title), also those that write."
      )
    case .cutOffStore(let program) where !program.isNew:
      return program.renaming
        ?? step(
          .fixNetwork,
          "Check that \(program.title) runs, and repair its network: check firewall and routes to the members and to the rest of the DCS.",
          [advice.commands.check].compactMap(\.self)
        )
    case .stream where member.cannotConnect:
      let address = present.member(member.name)?.unreached[advice.leaderName]
      return advice.guarded(network(from: member.name, to: advice.leaderName, at: address, for: member.name))
    case .silentAgent where member.condition == .streaming && present.member(member.name)?.patroni.isNew == false:
      return step(
        .restartPatroni,
        "Restart Patroni on \(member.name).",
        [member.runtime.restarting()],
        risk: "Ends all sessions on \(member.name)."
      )
    case .replay(.paused) where member.startFailure == .none: return advice.resumingReplay(on: member)
    case .replay(.stuck), .replay(.behind):
      let query =
        "SELECT pid, backend_type, wait_event, now() - xact_start AS age FROM pg_stat_activity ORDER BY xact_start"
      return step(
        .investigateStall,
        "See what the startup process on \(member.name) waits for. If a long query holds it up, end that.",
        [advice.commands.psql(query, on: member)]
      )
    case .refusal(let refusal) where refusal == .readOnly || present.faults.count == 1:
      let reset =
        ["# if it is in postgresql.auto.conf, and nobody wants it there:"]
        + ["ALTER SYSTEM RESET default_transaction_read_only", "SELECT pg_reload_conf()"].map {
          advice.commands.psql($0, on: member)
        }
      return InspectCluster.answer(to: refusal == .readOnly ? .readOnly : .synchronousStandby, in: advice).map {
        step(.inspectCluster, $0.summary, [$0.command] + (refusal == .readOnly ? reset : []))
      }
    case .noCandidate:
      return step(
        .inspectCluster,
        "Correct that for at least one replica and reload the changed configuration, or add a replica.",
        []
      )
    case .noConnections where !remedies.contains { $0.urgency == .now }:
      let query =
        "SELECT usename, application_name, state, count(*) FROM pg_stat_activity GROUP BY 1, 2, 3 ORDER BY 4 DESC"
      return step(
        .inspectCluster,
        "See who holds the connections, and end those that are not needed.",
        [advice.commands.psql(query, on: member)]
      )
    case .lockedTable:
      let query =
        "SELECT pid, state, pg_blocking_pids(pid), now() - xact_start AS age FROM pg_stat_activity WHERE xact_start IS NOT NULL"
      return step(
        .inspectCluster,
        "See which session holds the lock, and let it finish or end it.",
        [advice.commands.psql(query, on: member)]
      )
    case .lostSource:
      return step(
        .fixNetwork,
        "Check that the server in standby_cluster.host runs, and that \(member.name) reaches it and may log in.",
        []
      )
    default: return nil
    }
  }

  private func network(from source: String, to target: String, at address: String?, for member: String? = nil) -> Remedy
  {
    present.member(target)?.patroni.renaming
      ?? Remedy(
        code: .fixNetwork,
        urgency: .now,
        member: member,
        summary:
          "Repair the network between \(source) and \(target): \(address ?? target) takes no connection from there. "
          + "Check firewall, routes and name resolution; a restart does not help.",
        commands: [advice.commands.check].compactMap(\.self),
        answers: [.atRisk]
      )
  }

  /// What a restart alone would not change.
  private func correction(of entrance: AskedEntrance, for names: [String]) -> String? {
    if entrance.way == .closed {
      return "Check the address on which \(entrance.program.title) listens, and the firewall before it"
    }
    guard entrance.program.isProxy else { return nil }
    if !entrance.members.isEmpty, !names.allSatisfy(entrance.members.contains) {
      return "Add a server line for \(listText(names))"
    }
    guard case .member(let other) = entrance.way, other != present.leader, entrance.followsPrimary else { return nil }
    return "Make the health check of the backend for writes ask Patroni for /primary"
  }

  /// Nil while its checks and retries may still find the way.
  private func reroute(_ entrance: AskedEntrance, to names: [String], besides remedies: [Remedy]) -> Remedy? {
    let (program, place) = (entrance.program, Runtime(entrance.program))
    if entrance.way == .closed, let step = program.renaming { return step }
    let next = program.isProxy ? names : entrance.unreached.keys.sorted()
    if let target = next.first(where: { entrance.unreached[$0] != nil }) {
      return network(from: program.title, to: target, at: entrance.unreached[target])
    }
    let isChanging =
      present.entrances.contains { $0.program.isNew && ($0.program.isProxy || $0.program == program) }
      || names.contains { present.member($0)?.postgres.isNew == true }
      || names.contains(advice.leaderName) && (context.isLeaderNew || context.isRouteNew && !program.isProxy)
    let isDisabled = names.contains(where: entrance.disabled.contains)
    guard !isChanging || isDisabled else { return nil }
    let correction = correction(of: entrance, for: names)
    let isPaused = !program.isProxy && context.poolerPause != nil
    let summary =
      if let correction {
        "\(correction). Then restart \(program.title)."
      } else if isDisabled || isPaused {
        "Restart \(program.title): somebody has \(isPaused ? "paused it" : "disabled \(listText(names)) in it")."
      } else {
        "Restart \(program.title), so that it looks up \(program.isProxy ? listText(names) : "its server") anew. "
          + "If that does not help, correct its configuration."
      }
    return Remedy(
      code: program.isProxy ? .restartProxy : .startPooler,
      urgency: .now,
      summary: summary,
      commands: (correction == nil ? waitForNames(program, besides: remedies) : ["# after that:"]) + [
        place.restarting(program.name)
      ],
      risk: "Ends all sessions through \(program.title).",
      preconditions: isDisabled || isPaused ? ["ask who did that, and whether the work is done"] : [],
      answers: [.atRisk]
    )
  }
}
