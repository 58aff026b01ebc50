import Model

/// What the Compose files of a project ask for, which its containers may have lost.
struct ComposeModel {
  /// Nil if the files are not on this machine.
  private let json: JSONValue?

  init(of container: Container, docker: Docker) {
    // The user may have named the project alone, from a folder with another one.
    let options = container.facts.project.sorted { $0.key < $1.key }.flatMap { key, all in all.map { "--\(key)=\($0)" }
    }
    let hasFiles = container.facts.project["file"] != nil
    let text = hasFiles ? try? docker.text(["compose"] + options + ["config", "--format=json"]) : nil
    json = text.flatMap { JSONValue(parsing: $0.utf8) }
  }

  /// Without the files, only the first is known.
  func networks(of container: Container) -> [ContainerFacts.Network] {
    let (service, mode) = (container.facts.service, container.networkMode)
    guard mode.isName, !["host", "none", "bridge", "default"].contains(mode) else { return [] }
    let wanted = json?["services"]?[service]?["networks"]
    let all = (wanted?.keys ?? []).compactMap { key -> ContainerFacts.Network? in
      guard let name = json?["networks"]?[key]?["name"]?.string, name.isName else { return nil }
      let aliases = wanted?[key]?["aliases"]?.elements?.compactMap(\.string).filter(\.isName) ?? []
      let address = wanted?[key]?["ipv4_address"]?.string.flatMap { $0.isName ? $0 : nil }
      return ContainerFacts.Network(name: name, aliases: ([service] + aliases).distinct, address: address)
    }
    return all.contains { $0.name == mode } ? all : [ContainerFacts.Network(name: mode, aliases: [service])]
  }

  func lostNetworks(of container: Container) -> [ContainerFacts.Network] {
    guard let joined = container.networks else { return [] }
    let names = joined.keys + joined.keys.compactMap { joined[$0]?["NetworkID"]?.string }
    return networks(of: container).filter { !names.contains($0.name) }
  }

  /// Those that it has been connected to again without its names.
  func networksWithoutAliases(of container: Container) -> [ContainerFacts.Network] {
    networks(of: container).filter { network in
      guard let joined = container.networks?[network.name] else { return false }
      let names = (joined["Aliases"]?.elements ?? []).compactMap(\.string) + [container.facts.name]
      return !network.aliases.allSatisfy(names.contains)
    }
  }

  /// The services of the cluster that have no container, as Compose would make them.
  func removed(beside all: [Container]) -> [Container] {
    guard let services = json?["services"], let first = all.first else { return [] }
    return services.keys.filter { name in !all.contains { $0.facts.service == name } }.prefix(200).compactMap { name in
      guard let service = services[name], (service["scale"] ?? service["deploy"]?["replicas"])?.integer != 0 else {
        return nil
      }
      let settings: JSONValue = [
        "Labels": ["com.docker.compose.project": .string(first.project), "com.docker.compose.service": .string(name)],
        "Env": .array((service["environment"]?.fields ?? [:]).map { .string("\($0)=\($1)") }),
        "Image": service["image"] ?? .null, "Hostname": service["hostname"] ?? .null,
        "Entrypoint": service["entrypoint"] ?? .null, "Cmd": service["command"] ?? .null,
      ]
      let title = service["container_name"] ?? .string("\(first.project)-\(name)-1")
      guard var container = Container(["Id": title, "Name": title, "State": ["Status": "removed"], "Config": settings])
      else { return nil }
      let twin = all.first { $0.facts.service.filter(\.isLetter) == name.filter(\.isLetter) }
      let programs = twin?.facts.programs ?? container.programs(scripted: [], isMember: false)
      (container.facts.project, container.facts.programs) = (first.facts.project, programs)
      container.facts.aliases += [container.variable("PATRONI_NAME") ?? ""].filter(\.isName)
      return programs.isEmpty ? nil : container
    }
  }
}
