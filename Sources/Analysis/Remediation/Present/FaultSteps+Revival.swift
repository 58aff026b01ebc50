import Diagnosis
import Model

/// The steps for a program that is stopped, frozen or off its network.
extension FaultSteps {
  func revival(of program: AskedProgram, besides remedies: [Remedy]) -> Remedy? {
    let isStore = present.stores.contains { $0.program == program }
    guard !isStore || !context.store.isMemberRemoved else { return nil }
    let repair = isStore && program.process == .absent ? context.store.repair.map { " Before that: " + $0 } : nil
    return Remedy(
      code: isStore
        ? (present.isStoreOut ? .restoreDCS : .restoreDCSMember) : program.isProxy ? .restartProxy : .startPooler,
      urgency: .now,
      summary: program.revivalWords(for: program.title) + (repair ?? ""),
      commands: (program.process == .absent ? waitForNames(program, besides: remedies) : []) + program.connecting
        + program.reviving,
      answers: [isStore ? .dcsMemberLost : .atRisk]
    )
  }

  /// HAProxy exits at its start if the name of a stopped container does not resolve.
  func waitForNames(_ program: AskedProgram, besides remedies: [Remedy]) -> [String] {
    let isHeldBack = remedies.contains { $0.code == .restartMember && $0.commands.first?.hasPrefix("#") == true }
    return program.isProxy && program.container != nil && isHeldBack ? ["# when all members run:"] : []
  }

  func revival(of asked: AskedMember, besides remedies: [Remedy]) -> Remedy? {
    let (member, agent) = (context.member(asked.name), asked.patroni)
    let start = remedies.first { $0.code == .restartMember && $0.member == asked.name }
    var step = start ?? Remedy(code: .restartMember, urgency: .now, member: asked.name, summary: "", answers: [.atRisk])
    if agent.process == .absent, asked.condition == .down, agent.container?.state != "restarting" {
      // Without its guarded start, something has to be corrected first.
      guard start != nil else { return nil }
      step.commands =
        agent.connecting + step.commands.flatMap { $0 == member.runtime.starting() ? agent.reviving : [$0] }
      return step
    }
    if wouldBeSecondPrimary(asked) {
      step.summary = "Kill \(asked.name) and start it again. Woken up, it would take itself for the primary."
      step.commands = agent.connecting + agent.killing(with: asked.postgres)
    } else {
      let subject = agent.trouble == nil ? asked.postgres : agent
      let isWhole = member.runtime.isHalted || !agent.lostNetworks.isEmpty || asked.postgres.isFrozen && agent.isFrozen
      step.summary = subject.revivalWords(
        for: (isWhole ? "" : subject == agent ? "Patroni on " : "PostgreSQL on ") + asked.name
      )
      step.commands =
        (agent.connecting + (asked.postgres.isFrozen ? asked.postgres.reviving : []) + agent.reviving).distinct
      step.code =
        !agent.lostNetworks.isEmpty ? .fixNetwork : isWhole || subject != agent ? .restartMember : .restartPatroni
      step.risk = agent.process == .absent && agent.container?.state == "running" ? "PostgreSQL restarts, too." : nil
    }
    step.preconditions.removeAll { $0.hasSuffix("is reachable") }
    if step.risk == nil, advice.state(of: member).isOldPrimary || wouldBeSecondPrimary(asked) {
      step.risk = "Writes that only \(asked.name) has are discarded when it rejoins."
    }
    return step
  }

  /// Another member may take over before the step is pasted, unless this one's Patroni keeps the lock.
  private func wouldBeSecondPrimary(_ asked: AskedMember) -> Bool {
    let keepsLock = asked.name == present.leader && asked.patroni.isRunning && !asked.isAgentSilent
    return asked.postgres.isFrozen && !asked.condition.isAlive && !context.member(asked.name).wasStandby && !keepsLock
      && present.members.contains { $0.name != asked.name && ($0.condition != .down || asked.name != context.leader) }
  }
}

extension AskedProgram {
  fileprivate func revivalWords(for title: String) -> String {
    switch container?.state {
    case "paused": "Unpause \(title)."
    case "restarting": "Read why \(title) ends, and correct that."
    case _ where process == .absent: "Start \(title) again."
    case _ where isFrozen: "Let \(title) go on: a signal has stopped it."
    default: "Connect \(title) to its network again, under the names that the others know."
    }
  }

  /// Nil if it has all its names; Docker gives a container names only when it connects.
  var renaming: Remedy? {
    guard !networksWithoutAliases.isEmpty else { return nil }
    let leaving = networksWithoutAliases.map {
      "docker network disconnect \(ShellWord.word($0.name, or: "PROJECT")) \(Runtime(self).word)"
    }
    return Remedy(
      code: .fixNetwork,
      urgency: .now,
      summary: "Connect \(node) anew: it lacks the name by which the others look for it.",
      commands: leaving + connecting(to: networksWithoutAliases),
      risk: "May end all sessions on \(node).",
      answers: [.atRisk]
    )
  }

  fileprivate var connecting: [String] { connecting(to: lostNetworks) }

  private func connecting(to networks: [ContainerFacts.Network]) -> [String] {
    networks.map { network in
      let options = network.aliases.map { ("alias", $0) } + [network.address].compactMap(\.self).map { ("ip", $0) }
      let words = options.map { "--\($0) " + ShellWord.word($1, or: "SERVICE") + " " }.joined()
      return "docker network connect \(words)\(ShellWord.word(network.name, or: "PROJECT")) \(Runtime(self).word)"
    }
  }

  /// Empty if it runs.
  fileprivate var reviving: [String] {
    let place = Runtime(self)
    return switch (container?.state, process) {
    case ("restarting", _): ["docker logs --tail 20 \(place.word)"]
    case ("running", .absent): [place.restarting(name)]
    case ("paused", _), (_, .absent): [place.starting(name)]
    case (_, .frozen(let ids)): [signalling("CONT", ids)]
    default: []
    }
  }

  fileprivate func killing(with server: AskedProgram) -> [String] {
    let place = Runtime(self)
    guard container == nil else { return ["docker kill \(place.word)", "docker start \(place.word)"] }
    let ids = [server, self].flatMap { program -> [Int] in
      if case .frozen(let ids) = program.process { ids } else { [] }
    }
    return [signalling("KILL", ids), place.restarting(name)]
  }

  /// Small images have `kill` only in their shell.
  private func signalling(_ signal: String, _ ids: [Int]) -> String {
    let (place, command) = (Runtime(self), "kill -\(signal) " + ids.map(String.init).joined(separator: " "))
    return container == nil ? place.runningHere("sudo " + command) : place.runningScript(command)
  }
}
