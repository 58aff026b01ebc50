import Diagnosis
import Model

enum FixNetwork: RemedyDefinition {
  static let kind = RemedyKind(.fixNetwork, .findsOut, isForPatroni: true)
  static let meanings: Glossary = """
    fix_network: Repair the network
      What it does: Finds where the connection between the named nodes is interrupted or loses packets: firewall,
      routes, overlay network, cables.
      Why it helps: Every timeout in the cluster assumes that packets arrive.
      When to do it: One member could not reach the DCS although others could, a standby gets no connection to a
      working leader, or the proxy does not reach a healthy leader.
      Before and after: From the affected node, test each port separately: 5432, 8008 and the ports of the DCS.
      In failscope check: Done if the member's Patroni reaches the DCS, needed if it does not. For a standby, done if it
      streams. Undecided if the problem is between the proxy and the members.
      See dcs_unreachable, network_partition, no_server_available, replication_broken
    """

  static func remedies(in advice: Advice) -> [Step] {
    let store = cutOff(advice)
    let lasting = store + towardsUpstream(advice).filter { !store.map(\.member).contains($0.member) }
    let current = (lasting.isEmpty ? [towardsStore(advice)].compactMap(\.self) : lasting).filter {
      advice.halted($0.member)?.asked.patroni.trouble == nil
    }
    let detached = advice.haltedMembers.filter { $0.need == .network }.map {
      shown($0.summary, for: $0.asked.name, $0.commands)
    }
    return detached + advice.brokenRoutes.compactMap { repair(of: $0, advice) }
      + advice.faults.compactMap { repair(of: $0, advice) } + [towardsMembers(advice)].compactMap(\.self) + current
  }

  private static func repair(of route: BrokenRoute, _ advice: Advice) -> Step? {
    switch route.need {
    case .alias: renaming(route.program)
    case .network(let target): link(from: route.program.title, to: target, at: route.entrance.unreached[target], advice)
    case .correction, .release, .refresh: nil
    }
  }

  private static func repair(of fault: Fault, _ advice: Advice) -> Step? {
    let member = advice.context.member(fault.member ?? "")
    switch fault.kind {
    case .cutOffStore(let program) where !program.isNew:
      let summary =
        "Check that \(program.title) runs, and that firewall and routes let it reach the members and the rest of the DCS."
      return renaming(program) ?? shown(summary, [advice.commands.check])
    case .stream where member.cannotConnect:
      let address = advice.context.present?.member(member.name)?.unreached[advice.leaderName]
      return link(from: member.name, to: advice.leaderName, at: address, for: member.name, advice)
    case .lostSource:
      let summary =
        "Check that the server in standby_cluster.host runs, and that \(member.name) reaches it and may log in."
      return shown(summary, for: member.name, [advice.commands.showConfiguration])
    default: return nil
    }
  }

  /// A step against what the cluster's answers show.
  private static func shown(_ summary: String, for member: String? = nil, _ commands: [Command?]) -> Step {
    Step(
      code: code,
      urgency: .now,
      member: member,
      summary: summary,
      commands: commands.compactMap(\.self),
      answers: [.atRisk]
    )
  }

  private static func link(
    from source: String,
    to target: String,
    at address: String?,
    for member: String? = nil,
    _ advice: Advice
  ) -> Step {
    if let program = advice.context.present?.member(target)?.patroni, let step = renaming(program) { return step }
    let summary =
      "Repair the network between \(source) and \(target): \(address ?? target) takes no connection from there. "
      + "Check firewall, routes and name resolution; a restart does not help."
    return shown(summary, for: member, [advice.commands.check])
  }

  /// Nil if the container has all its names.
  private static func renaming(_ program: AskedProgram) -> Step? {
    guard !program.renaming.isEmpty else { return nil }
    var step = shown("Reconnect \(program.node): it lacks the name by which the others look for it.", program.renaming)
    step.risk = "This may end all sessions on \(program.node)."
    return step
  }

  /// Patroni knows its own connection to the DCS, not that of the proxy.
  static func check(_ question: Question) -> RemedyAnswer {
    if question.remedy.answers == [.replicationBroken] { return question.decisionByCondition }
    guard question.remedy.answers.contains(.dcsUnreachable), question.target != nil else {
      return .unclear(
        "failscope does not query the proxy.",
        tell: "Run the request in the report on the proxy's host.",
        look: question.storeCommands
      )
    }
    switch question.cluster.isStoreSeen(by: question.member) {
    case true?: return .done("Patroni on \(question.name) reaches \(question.cluster.store).")
    case false?: return .needed("Patroni on \(question.name) cannot reach \(question.cluster.store).")
    case nil:
      return .unclear(
        "No source shows whether Patroni on \(question.name) reaches \(question.cluster.store).",
        tell: "Query it: --patroni.",
        look: question.storeCommands
      )
    }
  }

  /// The members that still cannot reach a DCS of which no line says that it is down.
  private static func cutOff(_ advice: Advice) -> [Step] {
    let store = advice.context.store
    let seemsWell =
      !store.members.isEmpty && !store.lacksQuorum && !store.members.contains(where: \.isHalted) && store.refusal == nil
      && store.lostMembers.count * 2 < store.members.count
    guard !store.needsRestoring || seemsWell else { return [] }
    let members = advice.concerned.filter(\.isCutOff)
    let names = listText(members.map(\.name))
    // If nobody reaches the DCS, it is the first suspect.
    return members.prefix(store.needsRestoring ? 1 : .max).map { member in
      let task =
        store.needsRestoring
        ? "If the DCS is healthy, repair the network between it and \(names). Check firewall, routes and DNS."
        : "Find out why \(member.name) cannot reach the DCS. Check the network: firewall, routes and DNS."
      var step = probe(from: member, task, advice)
      if member.runtime.isDocker || advice.context.isAsked, store.refusal == nil, let check = advice.commands.check {
        step.commands = [check]
      }
      return step
    }
  }

  /// Why a member could not use the DCS for a while.
  private static func towardsStore(_ advice: Advice) -> Step? {
    let store = advice.context.store
    guard let name = advice.finding(.dcsUnreachable)?.member, !store.isOut else { return nil }
    // It has turned from a failed member of the DCS to another, or its lock ran out while it stood still.
    let isExplained = advice.has(.dcsMemberLost) || advice.incident.frozen == name && !store.isNetworkBlamed
    guard !isExplained || store.cutOff.contains(name) else { return nil }
    let failure =
      store.isNetworkBlamed
      ? "reach the DCS: check the network, firewall and name resolution"
      : "use the DCS: read the log of the DCS for that time, then check the network"
    let summary =
      advice.incident.wasStoreFull
      ? "Check the size of etcd's database, and turn on auto-compaction-retention so that it does not fill up again."
      : "Find out why \(name) could not \(failure)."
    return probe(from: advice.context.member(name), summary, advice)
  }

  private static func probe(from member: MemberOutlook, _ summary: String, _ advice: Advice) -> Step {
    let store = advice.context.store
    return Step(
      code: code,
      urgency: member.isAgentAlive && store.cutOff.contains(member.name) ? .now : .soon,
      member: member.name,
      summary: store.refusal.map { "\($0.repair), on \(member.name)." } ?? summary,
      commands: advice.commands.againstStoreRefusal + [advice.commands.reachingStore(from: member)],
      risk: store.refusal?.risk,
      verify: ["from \(member.name), every member of the DCS answers within a second"],
      answers: [.dcsUnreachable]
    )
  }

  /// A standby that gets no connection although the leader works, which no restart would change.
  private static func towardsUpstream(_ advice: Advice) -> [Step] {
    guard !advice.context.isAsked, advice.context.isLeaderReported || advice.context.isLockHeld else { return [] }
    let host = advice.commands.name(
      advice.commands.leader.flatMap { $0.runtime.kind == .pod ? nil : $0.runtime.name },
      or: "PRIMARY_HOST"
    )
    let port = advice.commands.leader?.runtime.serverPort.map { " --port=\($0)" } ?? ""
    let doubt = advice.context.isLeaderHealthy ? "" : "that PostgreSQL runs there, "
    return advice.concerned.filter { member in
      let state = advice.state(of: member)
      return member.cannotConnect && !member.isLoginRefused && member.condition == .running
        && !advice.context.isLeaderNew
        && state.plan.subtracting(.salvage).isEmpty
    }.map { member in
      let leader = advice.leaderName
      let search =
        if member.hasJustLostLeader {
          "Check whether \(leader) still runs: \(member.name) has just lost it. If it does, check the network between them."
        } else {
          "Find out why \(member.name) gets no connection to \(leader): check \(doubt)the network and the firewall "
            + "between them, and that primary_conninfo names the right server."
        }
      return Step(
        code: code,
        urgency: .now,
        member: member.name,
        summary: "\(search) A restart of \(member.name) does not help.",
        commands: [member.runtime.runningHere("pg_isready --host=\(host)\(port)").reading],
        sequels: [
          Step.Sequel("to see where it connects", [advice.commands.query("SHOW primary_conninfo", on: member)])
        ],
        verify: ["\(advice.commands.list) shows \(member.name) streaming"],
        answers: [.replicationBroken]
      )
    }
  }

  /// A proxy that has no server although the leader works cannot reach Patroni's REST API.
  private static func towardsMembers(_ advice: Advice) -> Step? {
    guard advice.context.isRouteLost, !advice.context.store.needsRestoring, advice.context.stoppedProxy == nil,
      !advice.isOver, advice.askedEntrances(.proxy).isEmpty, advice.context.routeLoss != .disabled,
      advice.context.isLeaderHealthy, let leader = advice.context.leader,
      !advice.context.member(leader).isAgentKilled
    else { return nil }
    let (proxy, place) = (advice.context.proxy, advice.context.member(leader).runtime)
    let host = advice.commands.name(place.isDocker ? place.name : leader)
    let request = "curl -sS --max-time 3 http://\(host):8008/primary"
    // HAProxy's image has no curl, and its log says why a check fails.
    let probe =
      proxy.isDocker
      ? advice.commands.dueCheck ?? Command("\(proxy.docker) logs --tail 20 \(proxy.word)")
      : proxy.isRemote ? proxy.running(request) : Command(request, on: "the proxy's host")
    let summary =
      advice.context.routeLoss == .unanswered
      ? "Find out why Patroni on \(leader) does not answer the proxy's health checks in time: PostgreSQL may hang."
      : "Find out why the proxy's health checks do not reach the leader \(leader): check that it runs, then the "
        + "network, firewall and Patroni's REST API."
    return Step(
      code: code,
      urgency: .now,
      summary: summary,
      commands: [probe.reading],
      verify: ["the proxy marks \(leader) UP"],
      answers: [.noServerAvailable]
    )
  }
}
