import Configuration
import Model

/// What a container is there to run, where one image may serve members, proxies, clients and jobs.
extension Container {
  private static let tools: Set = [
    "psql", "pgbench", "pg_isready", "pg_dump", "patronictl", "etcdctl", "curl", "sleep", "tail", "chown", "chmod",
    "mkdir", "cp", "true", "echo",
  ]
  private static let helpers: Set = [
    "init", "setup", "bootstrap", "migrate", "client", "exporter", "backup", "ctl", "cli", "ui", "web", "browser",
    "viewer", "manager", "monitor", "test", "config", "certs", "defrag",
  ]

  /// The programs that its command names.
  var launches: [Launch] { Launch.all(in: command.joined(separator: " "), variable: variable) }

  /// `scripted` are those that its scripts may start.
  func programs(scripted: [Launch], isMember: Bool) -> [String] {
    guard launches.isEmpty else { return launches.filter(\.serves).map(\.program.rawValue).distinct }
    let (service, image) = (Self.words(facts.service), Self.words(self["Image"].lastPart.prefix { $0 != ":" }))
    let arguments = inspection["Config"]?["Cmd"]?.elements?.compactMap(\.string) ?? []
    let words = (arguments.isEmpty ? command : arguments).flatMap { $0.split { $0.isWhitespace || $0 == ";" } }
    let isToolOnly =
      words.contains { Self.tools.contains(String($0).lastPart) }
      && (scripted.isEmpty || !words.contains { $0.hasSuffix(".sh") || $0.contains("entrypoint") })
    let isHelper = isToolOnly || !Self.helpers.isDisjoint(with: service) || image.contains("exporter")
    let isNamed = variable("PATRONI_NAME") != nil
    if isHelper { return isMember && isNamed && !isToolOnly ? ["patroni"] : [] }
    let possible = scripted.filter(\.serves).map(\.program.rawValue).distinct
    func program(in words: [String]) -> String? { words.last { Launch.Program(rawValue: $0) != nil } }
    if isMember || isNamed || image.contains("spilo") && program(in: service) == nil { return ["patroni"] }
    if let named = program(in: service) { return [named] }
    if (service + image).contains("consul") { return ["consul"] }
    if possible.count == 1 || !possible.isEmpty && !possible.contains("patroni") { return possible }
    return program(in: image).flatMap { name in
      arguments.isEmpty || arguments.contains { $0.contains(name) } ? [name] : nil
    } ?? []
  }

  private static func words(_ name: some StringProtocol) -> [String] {
    name.lowercased().split { !$0.isLetter }.map(String.init)
  }
}

extension Launch {
  /// False if it only checks its configuration, or tells its version.
  fileprivate var serves: Bool { !arguments.contains(where: ["--validate-config", "--version", "-c"].contains) }
}
