import Diagnosis
import Model

/// The commands for a program that `check` has found stopped, frozen or off its network.
extension AskedProgram {
  func revivalWords(for title: String) -> String {
    switch container?.state {
    case "paused": "Unpause \(title)."
    case "restarting": "Read why \(title) keeps exiting, and correct that."
    case _ where process == .absent: "Start \(title) again."
    case _ where isFrozen: "Unfreeze \(title): a signal has stopped it."
    default: "Connect \(title) to its Docker network again."
    }
  }

  /// Empty if nothing is wrong with it.
  var reviving: [Command] { connecting + waking }

  var connecting: [Command] { connecting(to: lostNetworks) }

  /// Empty if it has all its names; Docker gives a container names only when it connects.
  var renaming: [Command] {
    networksWithoutAliases.map {
      Command("docker network disconnect \(ShellWord.word($0.name, or: "PROJECT")) \(Runtime(self).word)")
    } + connecting(to: networksWithoutAliases)
  }

  /// Whether only a restart of its running container can start it.
  var needsContainerRestart: Bool { process == .absent && container?.state == "running" && supervision == nil }

  /// Empty if it runs.
  var waking: [Command] {
    let place = Runtime(self)
    if needsContainerRestart { return [place.restarting(name)] }
    return switch (container?.state, process) {
    case ("restarting", _): [Command("docker logs --tail 20 \(place.word)", .reads).essential]
    case ("paused", _), (_, .absent): [place.starting(name)]
    case (_, .frozen(let ids)): [place.signalling("CONT", ids)]
    default: []
    }
  }

  func killing(with server: AskedProgram) -> [Command] {
    let place = Runtime(self)
    guard container == nil else {
      return [Command("docker kill \(place.word)"), Command("docker start \(place.word)")]
    }
    let ids = [server, self].flatMap { program -> [Int] in
      if case .frozen(let ids) = program.process { ids } else { [] }
    }
    return [place.signalling("KILL", ids), place.restarting(name)]
  }

  private func connecting(to networks: [ContainerFacts.Network]) -> [Command] {
    networks.map { network in
      let options = network.aliases.map { ("alias", $0) } + [network.address].compactMap(\.self).map { ("ip", $0) }
      let words = options.map { "--\($0) " + ShellWord.word($1, or: "SERVICE") + " " }.joined()
      let name = ShellWord.word(network.name, or: "PROJECT")
      return Command("docker network connect \(words)\(name) \(Runtime(self).word)")
    }
  }
}
