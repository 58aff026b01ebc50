import Model

/// What `docker inspect` says about a container of a Compose project.
struct Container {
  let id: String
  let project: String
  var facts: ContainerFacts
  let inspection: JSONValue
  /// `NAME=value`, with passwords.
  let variables: [String]
  /// The entry point and its arguments.
  let command: [String]

  /// Nil unless its names are safe as arguments and as the names of folders.
  init?(_ inspection: JSONValue) {
    func label(_ name: String) -> String? { inspection["Config"]?["Labels"]?["com.docker.compose." + name]?.string }
    guard let id = inspection["Id"]?.string, let project = label("project"), let service = label("service"),
      let name = inspection["Name"]?.string.map({ String($0.trimmingPrefix("/")) }),
      [id, project, service, name].allSatisfy(\.isName), label("oneoff") != "True"
    else { return nil }
    (self.id, self.project, self.inspection) = (id, project, inspection)
    variables = inspection["Config"]?["Env"]?.elements?.compactMap(\.string) ?? []
    command = ["Entrypoint", "Cmd"].flatMap { inspection["Config"]?[$0]?.elements ?? [] }.compactMap(\.string)
    let isNumbered = ["-", "_"].contains {
      name == [project, service, label("container-number") ?? "1"].joined(separator: $0)
    }
    facts = ContainerFacts(
      name: name,
      source: isNumbered ? String(name.dropFirst(project.count + 1)) : name,
      service: service
    )
    facts.state = inspection["State"]?["Status"]?.string
    facts.mounts = inspection["Mounts"]?.elements?.filter { $0["Type"]?.string != "tmpfs" }.compactMap {
      $0["Destination"]?.string
    }.sorted()
    facts.aliases = [self["Hostname"]].filter(\.isName)
    facts.project = [
      "project-name": project, "project-directory": label("project.working_dir"),
      "file": label("project.config_files"), "env-file": label("project.environment_file"),
    ].compactMapValues { $0?.split(separator: ",").map(String.init) }
  }

  /// A text in its `Config`.
  subscript(key: String) -> String { inspection["Config"]?[key]?.string ?? "" }

  func variable(_ name: String) -> String? {
    variables.last { $0.hasPrefix(name + "=") }.map { String($0.dropFirst(name.count + 1)) }
  }

  /// How reports name a file in it.
  func title(of path: String) -> String { "docker://\(facts.name)/\(path.trimmingPrefix("/"))" }

  var isRunning: Bool { facts.state == "running" }
  var startsAsRoot: Bool { ["", "0", "root"].contains(self["User"].prefix { $0 != ":" }) }
  var createdAt: Instant? { inspection["Created"]?.string.flatMap { Instant(rfc3339: $0) } }

  var networks: JSONValue? { inspection["NetworkSettings"]?["Networks"] }
  /// The name of its first network, or how it does without.
  var networkMode: String { inspection["HostConfig"]?["NetworkMode"]?.string ?? "" }

  /// The source of each mount by its place.
  var mounts: [String: String] {
    let all = inspection["Mounts"]?.elements ?? []
    return Dictionary(all.map { ($0["Destination"]?.string ?? "", $0["Source"]?.string ?? "") }) { $1 }
  }

  /// The keys of a Compose file that say by which names and addresses it is reached.
  var addressing: [String: String] {
    let fixed = networks?.keys.compactMap { networks?[$0]?["IPAMConfig"]?["IPv4Address"]?.string }.first { !$0.isEmpty }
    return [
      "container_name": facts.name, "hostname": self["Hostname"], "ipv4_address": fixed,
      "network_mode": networkMode == "host" || networkMode.hasPrefix("container:") ? networkMode : nil,
    ].compactMapValues(\.self)
  }

  /// A path without `..`; nil if it is the root, a view of the kernel, or has characters that a shell would interpret.
  func resolved(_ path: String?, in folder: String? = nil) -> String? {
    guard let path, path.wholeMatch(of: #/[A-Za-z0-9_.@+/-]{1,255}/#) != nil else { return nil }
    guard path.hasPrefix("/") else { return resolved("/\(folder ?? self["WorkingDir"])/\(path)") }
    var parts: [Substring] = []
    for part in path.split(separator: "/") where part != "." {
      if part == ".." { _ = parts.popLast() } else { parts.append(part) }
    }
    return [nil, "proc", "sys", "dev"].contains(parts.first) ? nil : "/" + parts.joined(separator: "/")
  }
}

extension String {
  var isName: Bool { wholeMatch(of: #/[A-Za-z0-9_][A-Za-z0-9_.-]{0,199}/#) != nil }
  var lastPart: String { String(split(separator: "/").last ?? "") }
}
