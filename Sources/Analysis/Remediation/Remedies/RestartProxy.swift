import Diagnosis
import Model

enum RestartProxy: RemedyDefinition {
  static let kind = RemedyKind(.restartProxy, .changesSurroundings)
  static let meanings: Glossary = """
    restart_proxy: Start or reload the proxy
      What it does: Starts HAProxy, enables a server in it, or reloads it, so that it looks up the members anew.
      Why it helps: HAProxy looks up names only at a start or reload. A member that was recreated may have a new address.
      If its log never names the member, its configuration may lack it: add a server line first.
      When to do it: The proxy ended and was not started again, or a primary accepts writes, but the proxy still has no
      server for them.
      Before and after: A reload keeps the sessions through the proxy; a restart ends them all. If it still finds no
      server, its checks do not reach Patroni's REST API: check the network.
      See proxy_missed_primary, resolve_at_runtime
    """

  static func remedies(in advice: Advice) -> [Step] {
    let asked = advice.askedEntrances(.proxy)
    guard !asked.isEmpty else { return [presumed(in: advice)].compactMap { $0.map { withNameHint($0, in: advice) } } }
    let halted = asked.filter { $0.trouble != nil }.map { proxy in
      var step = step(proxy.revivalWords(for: proxy.title), proxy.reviving)
      if proxy.process == .absent { step.conditions = conditionsOfStart(of: proxy, in: advice) }
      return step
    }
    return halted + advice.brokenRoutes.filter(\.program.isProxy).compactMap { repair(of: $0, in: advice) }
      + advice.faults.compactMap { readPort($0, in: advice) }
  }

  /// Makes a running proxy look up these members anew.
  private static func refresh(_ proxy: Runtime, for members: [String]) -> Step {
    loading(proxy, by: proxy.reloadingProxy) {
      "\($0.capitalised) the proxy, so that it looks up \(listText(members)) anew."
    }
  }

  /// The name of a stopped container does not resolve, which ends HAProxy unless it has `init-addr none`.
  private static func withNameHint(_ start: Step, in advice: Advice) -> Step {
    let stopped: [String] = advice.concerned.filter(\.isHalted).map(\.name)
    guard advice.isOnlyRouteNeeded, !stopped.isEmpty else { return start }
    var step: Step = start
    step.conditions.append(.precaution("if it exits over an unknown name, start \(listText(stopped)) first"))
    return step
  }

  /// By the log alone.
  private static func presumed(in advice: Advice) -> Step? {
    let proxy = advice.context.proxy
    if let stopped = advice.context.stoppedProxy {
      let summary: String =
        advice.context.hasOtherProxy
        ? "Start the proxy \(stopped.name) again, unless somebody stopped it on purpose."
        : "Start the proxy again: without it, clients reach no server."
      var step = step(summary, [stopped.starting("haproxy")])
      step.answers = advice.found(.proxyMissedPrimary, .noServerAvailable)
      return step
    }
    if !advice.isOver, let finding = advice.finding(.proxyMissedPrimary) {
      let leader = finding.member ?? advice.leaderName
      var step =
        advice.context.proxiedMembers.contains(leader)
        ? refresh(proxy, for: [leader])
        : afterEdit(
          "Make sure that the proxy's configuration has a server line for \(leader), which its log never names",
          proxy
        )
      step.answers = [.proxyMissedPrimary]
      return step
    }
    guard advice.mayEntranceBeStopped || advice.context.isStackStopped, proxy.isDocker,
      proxy.container?.state != "running"
    else { return nil }
    var step = step(
      "Start the proxy if it is stopped.\(advice.context.isStackStopped ? "" : Runtime.ifPaused)",
      [proxy.starting("haproxy")]
    )
    (step.purpose, step.answers) = (.attempt, [])
    return step
  }

  private static func repair(of route: BrokenRoute, in advice: Advice) -> Step? {
    let proxy = Runtime(route.program)
    switch route.need {
    case .alias, .network: return nil
    case .correction(let instruction): return afterEdit(instruction, proxy)
    case .release:
      var step = enabling(route)
      step.conditions = [.proviso("if that maintenance is over")]
      return step
    case .refresh:
      var step = refresh(proxy, for: route.members)
      step.summary += " If that does not help, correct its configuration."
      step.conditions = conditionsOfStart(of: route.program, in: advice)
      return step
    }
  }

  /// Without a socket for orders, a reload resets the servers' states.
  private static func enabling(_ route: BrokenRoute) -> Step {
    let (proxy, entrance) = (Runtime(route.program), route.entrance)
    let members = route.members.filter(entrance.disabled.contains)
    let servers = members.compactMap { entrance.serverNames[$0] }
    guard let socket = entrance.adminSocket, servers.count == members.count else {
      return loading(proxy, by: proxy.reloadingProxy) {
        "\($0.capitalised) the proxy: somebody has disabled \(listText(members)) in it. If its server line says `disabled`, remove that first."
      }
    }
    let orders = servers.map { "set server \($0) state ready" }.joined(separator: "; ")
    let command = proxy.runningScript("echo \"\(orders)\" | \(proxy.kind == .host ? "sudo " : "")socat - \(socket)")
    return step("Enable \(listText(members)) in the proxy again: somebody has disabled it there.", [command])
  }

  private static func readPort(_ fault: Fault, in advice: Advice) -> Step? {
    guard case .deadReadPort(let program, let port) = fault.kind, !program.isNew,
      advice.context.present?.members.contains(where: \.postgres.isNew) == false
    else { return nil }
    let instruction =
      "Check the server lines and the health check for port \(port), and whether its servers are disabled"
    return afterEdit(instruction, Runtime(program))
  }

  /// A container may not see a file that an editor has replaced, so only a host gets a reload.
  private static func afterEdit(_ instruction: String, _ proxy: Runtime) -> Step {
    var step = loading(proxy, by: proxy.kind == .host ? proxy.reloadingProxy : nil) {
      "\(instruction). Then \($0) the proxy."
    }
    step.conditions = [.corrected]
    return step
  }

  /// A restart takes the place of a missing reload; `summary` gets the verb.
  private static func loading(_ proxy: Runtime, by reload: Command?, summary: (String) -> String) -> Step {
    var step = step(summary(reload == nil ? "restart" : "reload"), [reload ?? proxy.restarting("haproxy")])
    if reload == nil { step.risk = "This ends all sessions through it." }
    step.verify = ["the proxy's checks reach every member; if they do not, check the network to Patroni's REST API"]
    return step
  }

  /// HAProxy does not start or reload while the name of a stopped container does not resolve.
  private static func conditionsOfStart(of proxy: AskedProgram, in advice: Advice) -> [Condition] {
    let isMemberHeldBack = advice.remedies.contains { step in
      step.code == .restartMember && step.waitsForPerson && step.commands.contains { $0.startedContainer != nil }
    }
    return proxy.container != nil && isMemberHeldBack ? [.decision("when all members run")] : []
  }

  private static func step(_ summary: String, _ commands: [Command]) -> Step {
    Step(
      code: code,
      urgency: .now,
      summary: summary,
      commands: commands,
      verify: ["clients can connect through the proxy"],
      answers: [.atRisk]
    )
  }

  static func check(_ question: Question) -> RemedyAnswer {
    question.notQueried("the proxy", tell: "Look at the servers in its statistics.")
  }
}
