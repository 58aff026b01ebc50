import Algorithms

/// A `listen` or `backend` section of HAProxy, with all that it inherits.
struct Backend: Sendable {
  struct Server: Sendable {
    let name: String
    let address: Address
    let line: Setting
    let options: Settings
    /// Whether the line stands for servers whose number or names are not known.
    let isTemplate: Bool

    var isChecked: Bool { options.has("check") || options.has("track") }

    /// In seconds, with HAProxy's defaults.
    func interval(_ name: String) -> Double? {
      (options[name] ?? options["inter"]).map { $0.seconds(unit: 0.001) } ?? 2
    }

    /// The longest time until a server that has begun to pass its check is UP.
    var riseTime: Double? {
      guard let down = interval("downinter"), let fast = interval("fastinter"),
        let rise = options["rise"].map(\.number) ?? 2
      else { return nil }
      let seconds = down + Double(rise - 1) * fast
      return (0...1e9).contains(seconds) ? seconds : nil
    }
  }

  let name: String
  let header: Setting
  /// By their first word, or their first two for `timeout`, `option` and the steps of a check.
  let directives: Settings
  /// Those of the sections in which its clients arrive.
  let entrances: [Settings]
  let servers: [Server]

  static let leaderPaths: Set<String> = [
    "/", "/primary", "/master", "/leader", "/read-write", "/standby-leader", "/standby_leader",
  ]
  static let replicaPaths: Set<String> = ["/replica", "/sync", "/synchronous", "/async", "/asynchronous", "/quorum"]
  static let anyRolePaths: Set<String> = [
    "/health", "/read-only", "/read-only-sync", "/read-only-quorum", "/patroni", "/liveness", "/readiness", "/cluster",
    "/metrics", "/config",
  ]

  /// The line that gives the path of an HTTP check, with that path as its value.
  var checkPath: Setting? {
    if let send = directives["tcp-check send"], let path = send.text.words.first(where: { $0.hasPrefix("/") }) {
      return send.with(text: String(path.prefix { $0 != "\\" && $0 != "?" }))
    }
    guard let option = directives["option httpchk"] else { return nil }
    let uri = directives["http-check send"].flatMap { send in send.word(after: "uri").map { send.with(text: $0) } }
    let path = uri ?? option.with(text: option.text.words.first { $0.hasPrefix("/") || $0.known == nil } ?? "/")
    return path.with(text: String(path.text.prefix { $0 != "?" }))
  }

  /// A check may ask for the role in the body of any answer.
  var expectsRole: Bool {
    directives.all.contains {
      $0.key.hasSuffix("expect") && ["primary", "master", "leader"].contains(where: $0.text.contains)
    }
  }

  var isForReads: Bool {
    if let path = checkPath?.value, Self.replicaPaths.contains(path) { return true }
    return checkPath?.value.map(Self.leaderPaths.contains) != true && name.namesReads
  }

  func checkPort(of server: Server) -> Int? {
    if let port = directives["http-check connect"]?.word(after: "port")
      ?? directives["tcp-check connect"]?.word(after: "port")
    {
      return Int(port)
    }
    return server.options["port"].map(\.number) ?? server.address.port
  }

  func checksWithTLS(_ server: Server) -> Bool {
    directives["http-check connect"]?.text.words.contains("ssl") == true || server.options.has("check-ssl")
      || server.options.has("ssl") && !server.options.has("port")
  }
}

extension Backend {
  private struct Section {
    let header: Setting
    var lines: [Setting]

    var kind: String { header.text.words[0] }
    var name: String { header.text.words.dropFirst().first ?? "" }

    var directives: Settings {
      var found: [String: Setting] = [:]
      for line in lines {
        let words = line.text.words.drop { $0 == "no" }
        let length = ["timeout", "option", "http-check", "tcp-check"].contains(words.first) ? 2 : 1
        let key = words.prefix(length).joined(separator: " ")
        // The last kind of check replaces an inherited one.
        if ["option pgsql-check", "option tcp-check"].contains(key) { found["option httpchk"] = nil }
        if key == "tcp-check send", found[key] != nil { continue }
        found[key] =
          words.startIndex > 0 ? nil : line.with(key: key, text: words.dropFirst(length).joined(separator: " "))
      }
      return Settings(Array(found.values))
    }

    var servers: [Server] {
      var defaults: [Setting] = []
      return lines.compactMap { line in
        let words = line.text.words
        func options(from index: Int) -> [Setting] {
          (words.dropFirst(index) + [""]).adjacentPairs().map { line.with(key: $0, text: $1) }
        }
        if words[0] == "default-server" { defaults = Settings(defaults + options(from: 1)).all }
        guard let place = ["server": 2, "server-template": 3][words[0]], words.count > place else { return nil }
        let isTemplate =
          place == 3 || words[1].known == nil || words.last == String(Template.mark) && words[place].known == nil
        return Server(
          name: words[1],
          address: Address(words[place]),
          line: line,
          options: Settings(defaults + options(from: place + 1)),
          isTemplate: isTemplate
        )
      }
    }
  }

  static let sectionKinds =
    "global defaults listen frontend backend resolvers peers userlist mailers cache ring program http-errors".words
  /// Each section copies its defaults, so a forged file would cost the square of its length.
  private static let mostSections = 500

  /// Files without `defaults` of their own, as in `conf.d`, continue the others.
  static func all(in documents: [Document]) -> [Backend] {
    let (parts, mains) = documents.partitioned { $0.lines.contains { $0.text.words.first == "defaults" } }
    var sections: [Section] = []
    for line in (mains + parts).flatMap(\.lines) where sections.count <= mostSections {
      if sectionKinds.contains(line.text.words[0]) {
        let parent = line.word(after: "from")
        let inherits = parent != nil || line.text.words[0] != "defaults"
        let defaults = sections.last { inherits && $0.kind == "defaults" && $0.name == parent ?? $0.name }
        sections.append(Section(header: line, lines: Array(defaults?.lines.prefix(100) ?? [])))
      } else if !sections.isEmpty {
        sections[sections.count - 1].lines.append(line)
      }
    }
    let fronts = sections.filter { $0.kind == "frontend" }.map { front in
      (
        targets: front.lines.compactMap { $0.word(after: "default_backend") ?? $0.word(after: "use_backend") },
        directives: front.directives
      )
    }
    return sections.filter { $0.kind == "listen" || $0.kind == "backend" }.map { section in
      let entrances =
        section.kind == "listen"
        ? [section.directives] : fronts.filter { $0.targets.contains(section.name) }.map(\.directives)
      return Backend(
        name: section.name,
        header: section.header,
        directives: section.directives,
        entrances: entrances,
        servers: section.servers
      )
    }
  }
}

extension Setting {
  fileprivate func word(after keyword: String) -> String? { text.words.drop { $0 != keyword }.dropFirst().first }
}

extension String {
  /// Whether a backend or a database is named as one for reads.
  var namesReads: Bool {
    let words = Set(lowercased().split { !$0.isLetter }.map(String.init))
    let reads =
      "replica replicas read reads reader readers ro readonly standby standbys slave slaves secondary offline report reports reporting"
    return !words.isDisjoint(with: reads.words)
      && words.isDisjoint(with: ["write", "writes", "rw", "primary", "master"])
  }
}
