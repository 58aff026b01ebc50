import Reading
import Configuration
import Model

/// Finds out what runs in a container, how that is configured, and where it keeps log files.
struct ContainerSurvey {
  struct LogFolder: Hashable {
    let path: String
    let program: String
    /// How the names of its files begin.
    let stem: String
    /// The data directory, if the folder is in it and so is copied with it.
    var data: String?
  }

  var container: Container
  private(set) var documents: [Document] = []
  /// A member's copy of the cluster's settings, with the time of its last change.
  private(set) var stored: (document: Document, changedAt: Int)?
  private(set) var logFolders: [LogFolder] = []
  /// What could not be read.
  private(set) var problems: [String] = []
  private(set) var mayBeOfCluster = false
  private let docker: Docker
  private let others: [Container]

  private static let usualFiles = [
    "/home/postgres/postgres.yml", "/home/postgres/patroni.yml", "/etc/patroni.yml", "/etc/patroni", "/patroni.yml",
  ]

  init(_ container: Container, among others: [Container], docker: Docker) {
    (self.container, self.others, self.docker) = (container, others, docker)
    let named = container.launches
    let signs =
      [container["Image"], container.facts.service] + container.mounts.keys
      + container.variables.map { String($0.prefix { $0 != "=" }) }
    let words = Launch.Program.allCases.map(\.rawValue) + ["spilo", "postgres", "pg", "consul"]
    guard !named.isEmpty || signs.contains(where: { sign in words.contains { sign.lowercased().contains($0) } }) else {
      return
    }
    mayBeOfCluster = true
    // A script may have a branch for each program, of which its argument chooses one.
    let scripted = named.contains { !$0.arguments.isEmpty } ? [] : launchesOfScript()
    let chosen = named.isEmpty ? scripted : named + scripted.filter { $0.program == named.last?.program }
    let launches = Dictionary(chosen.map { ($0.program, $0) }) { $1 }
    if named.isEmpty || launches[.patroni] != nil { readMember(launches[.patroni], isCertain: !named.isEmpty) }
    self.container.facts.programs = container.programs(scripted: scripted, isMember: !documents.isEmpty)
    guard documents.isEmpty || !named.isEmpty else { return }
    if let etcd = launches[.etcd] { readStore(etcd) }
    if let proxy = launches[.haproxy] {
      self.container.facts.paths["HAPROXY_CFG"] = add(.haproxy, at: proxy.paths).first
    }
    if let pooler = launches[.pgbouncer] { add(.pgbouncer, at: pooler.paths) }
  }

  // MARK: - Files

  private mutating func files(at path: String?, isOfImage: Bool = false) -> [Docker.File] {
    guard let path = container.resolved(path) else { return [] }
    do {
      return try docker.files(at: path, in: container, isOfImage: isOfImage)
    } catch {
      // podman cannot copy a mounted file out of a stopped container, but another may have the same one.
      if let source = container.mounts[path],
        let twin = others.first(where: { $0.isRunning && $0.mounts[path] == source }),
        let files = try? docker.files(at: path, in: twin)
      {
        return files
      }
      if docker.obstacle == nil { problems.append("\(container.title(of: path)) was not read: \(error.dockerReason)") }
      return []
    }
  }

  private mutating func read(_ kind: Document.Kind, at path: String?) -> [Document] {
    let endings = [".yml", ".yaml", ".cfg"]
    let all = files(at: path).filter {
      $0.path == container.resolved(path) || endings.contains(where: $0.path.hasSuffix)
    }
    .compactMap { Document($0.text, path: container.title(of: $0.path)) }.filter { $0.kind == kind }
    problems += all.compactMap(\.flaw)
    return all
  }

  /// Returns the paths that have such a configuration.
  @discardableResult
  private mutating func add(_ kind: Document.Kind, at paths: [String]) -> [String] {
    paths.prefix(8).compactMap { path in
      let found = read(kind, at: path)
      documents += found
      return found.isEmpty ? nil : container.resolved(path)
    }
  }

  private func launchesOfScript() -> [Launch] {
    let scripts = container.command.filter { $0.hasSuffix(".sh") || $0.contains("entrypoint") }.prefix(2)
    let paths = scripts.flatMap { $0.contains("/") ? [$0] : [$0, "/usr/local/bin/" + $0] }
    return paths.compactMap { container.resolved($0) }.flatMap {
      (try? docker.files(at: $0, in: container, isOfImage: true)) ?? []
    }
    .flatMap { Launch.all(in: $0.text, variable: container.variable) }
  }

  private mutating func readStore(_ launch: Launch) {
    guard add(.etcd, at: launch.paths + [container.variable("ETCD_CONFIG_FILE")].compactMap(\.self)).isEmpty else {
      return
    }
    let title = container.title(of: "environment")
    documents.append(
      .etcd(command: launch.arguments, variables: container.variables, image: container["Image"], at: title)
    )
  }

  // MARK: - Members

  /// Unless it `isCertain` that Patroni runs, the container may be a client with the members' image.
  private mutating func readMember(_ launch: Launch?, isCertain: Bool) {
    let before = self
    let (path, own) = patroni(launch)
    let data = container.resolved(own["postgresql.data_dir"] ?? container.variable("PGDATA"))
    let dynamic = files(at: data.map { $0 + "/patroni.dynamic.json" }).first
    guard isCertain || dynamic != nil || launch != nil && own["scope"] != nil else {
      if launch == nil { self = before }
      return
    }
    if own["scope"] == nil, problems.isEmpty {
      problems.append("Patroni's configuration in \(container.facts.name) was not found")
    }
    documents.append(own)
    if let dynamic, let document = Document(dynamic.text, path: container.title(of: dynamic.path)) {
      stored = (document, dynamic.header.changedAt)
      problems += [document.flaw].compactMap(\.self)
    }
    let programs =
      own["postgresql.bin_dir"]
      ?? files(at: data.map { $0 + "/postmaster.opts" }).first.map { $0.text.prefix { !$0.isWhitespace } + "/.." }
    container.facts.paths = ["PATRONI_YML": path, "DATA_DIRECTORY": data, "PG_BIN": container.resolved(programs)]
      .compactMapValues(\.self)
    container.facts.aliases += [own["name"] ?? ""].filter(\.isName)
    container.facts.superuser =
      container.variable("PATRONI_SUPERUSER_USERNAME") ?? own["postgresql.authentication.superuser.username"]
    if container.startsAsRoot { container.facts.user = user(dynamic?.header.owner ?? 0) }
    if let folder = container.resolved(own["log.dir"]) {
      logFolders.append(LogFolder(path: folder, program: "patroni", stem: "patroni.log"))
    }
    if let data { findServerLogs(in: data, own) }
  }

  /// The path is empty if Patroni has only variables, and nil if it is not known.
  private mutating func patroni(_ launch: Launch?) -> (path: String?, settings: Document) {
    let (variables, title) = (container.variables, container.title(of: "environment"))
    if let named = container.resolved(launch?.paths.first) {
      return (named, .patroni(files: read(.patroni, at: named), variables: variables, at: title))
    }
    if let text = container.variable("PATRONI_CONFIGURATION"), launch?.paths.isEmpty != false,
      let document = Document(text, path: container.title(of: "PATRONI_CONFIGURATION"))
    {
      problems += [document.flaw].compactMap(\.self)
      // Patroni then ignores its other variables.
      return ("", .patroni(files: [document], variables: [], at: title))
    }
    let bare = Document.patroni(files: [], variables: variables, at: title)
    if launch?.paths.isEmpty == true { return ("", bare) }
    let mentioned = variables.filter { $0.hasPrefix("PATRONI") }.map { String($0.drop { $0 != "=" }.dropFirst()) }
    let hinted = (mentioned + container.command + container.mounts.keys.sorted()).filter {
      $0.hasSuffix(".yml") || $0.hasSuffix(".yaml")
    }
    for path in (hinted.prefix(4) + Self.usualFiles).distinct {
      let files = read(.patroni, at: path)
      guard !files.isEmpty, !files.contains(where: { $0.hasPlaceholders && $0["postgresql.data_dir"] == nil }) else {
        continue
      }
      // Of a template, a script has made the real file somewhere else.
      let isReal = !files.contains { $0.hasPlaceholders && $0["name"] == nil }
      return (isReal ? container.resolved(path) : nil, .patroni(files: files, variables: variables, at: title))
    }
    return (nil, bare)
  }

  /// The name of the data's owner; podman calls every file root's.
  private mutating func user(_ id: Int) -> String? {
    let accounts = files(at: "/etc/passwd", isOfImage: true).flatMap { $0.text.split(separator: "\n") }.map {
      $0.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
    }
    let account = accounts.first { $0.count > 2 && $0[0].isName && (id == 0 ? $0[0] == "postgres" : $0[2] == "\(id)") }
    return account?[0] ?? (id == 0 ? nil : "\(id)")
  }

  private mutating func findServerLogs(in data: String, _ own: Document) {
    let cluster = stored?.document
    func parameter(_ name: String) -> String? {
      let key = "postgresql.parameters." + name
      return own[key] ?? cluster?[key] ?? own["bootstrap.dcs." + key]
    }
    // Its lines are a format and a path; a copy that has never started has no such file.
    let current = files(at: data + "/current_logfiles").flatMap { $0.text.split(separator: "\n") }.prefix(3)
    let isCollected = ["on", "true", "yes", "1"].contains(parameter("logging_collector")?.lowercased())
    let folders =
      current.isEmpty && isCollected
      ? [parameter("log_directory") ?? "log"]
      : current.map { String($0.drop { $0 != " " }.dropFirst()) }.map { $0.dropLast($0.lastPart.count) + "." }
    let stem = String(parameter("log_filename")?.prefix { $0 != "%" && $0 != "." } ?? "")
    for folder in folders.distinct {
      guard let path = container.resolved(folder, in: data) else {
        problems.append("PostgreSQL's log files in \(container.facts.name) were not read: their folder has an odd name")
        continue
      }
      logFolders.append(
        LogFolder(path: path, program: "postgresql", stem: stem, data: (path + "/").hasPrefix(data + "/") ? data : nil)
      )
    }
  }
}

extension Document {
  /// Without the parser's words, which may quote a password.
  fileprivate var flaw: String? { problem?.split(separator: ": ").first.map { "\($0) cannot be read as YAML" } }
}
