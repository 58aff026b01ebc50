import Algorithms

/// What all documents together say about one cluster.
struct ClusterConfiguration: Sendable {
  let documents: [Document]
  let services: [Service]
  let members: [ConfiguredMember]
  /// The settings of each etcd, with `version` if its image shows one.
  let stores: [Settings]
  let poolers: [Settings]
  /// Those that lead to this cluster.
  let backends: [Backend]

  /// One for each `scope`.
  static func all(in given: [Document]) -> [ClusterConfiguration] {
    let documents = given.filter { $0.problem == nil && !$0.isSnippet(among: given) }
    // Further Compose files are more often alternatives than additions.
    let compose = documents.of(.compose).min { $0.path.count < $1.path.count }
    let services = compose.map { Service.all(in: $0, among: documents) } ?? []
    let members = members(in: documents, services)
    let scopes = Array(members.compactMap { $0["scope"]?.value }.uniqued())
    guard scopes.count > 1 else { return [ClusterConfiguration(members, documents, services, isAlone: true)] }
    return scopes.map { scope in
      ClusterConfiguration(members.filter { $0["scope"]?.value == scope }, documents, services, isAlone: false)
    }
  }

  private init(_ files: [Settings], _ documents: [Document], _ services: [Service], isAlone: Bool) {
    (self.documents, self.services) = (documents, services)
    let stored = isAlone ? documents.of(.cluster).last?.settings : nil
    let bootstrap = files.first { $0.has("bootstrap") }?.below("bootstrap.dcs")
    let members = (files.isEmpty && stored != nil ? [Settings()] : files).map {
      ConfiguredMember(own: $0, stored: stored, bootstrap: bootstrap)
    }
    self.members = members
    stores = Self.stores(in: documents, services)
    poolers = documents.of(.pgbouncer).filter { $0.settings.has("databases") || $0.settings.has("listen_port") }.map {
      Self.pooler($0, among: documents)
    }
    let known = members.flatMap { [$0.port, $0.address?.port] }.compactMap(\.self)
    let ports = Set((known.isEmpty ? [5432] : known) + [6432] + poolers.compactMap { $0["listen_port"]?.number })
    let all = Backend.all(in: documents.of(.haproxy)).filter {
      $0.servers.contains { $0.address.port.map(ports.contains) ?? false }
    }
    let own = all.filter { $0.servers.contains { server in members.contains { $0.isAt(server.address) } } }
    backends = own.isEmpty && isAlone ? all : own
  }

  var writeBackends: [Backend] { backends.filter { !$0.isForReads } }

  var areAllMembersKnown: Bool {
    members.count > 1
      && writeBackends.contains { $0.servers.count == members.count && !$0.servers.contains(where: \.isTemplate) }
  }

  /// Each file with the variables of each container or unit that runs it.
  private static func members(in documents: [Document], _ services: [Service]) -> [Settings] {
    let files = patroniFiles(in: documents)
    let taken = Set(services.flatMap(\.environmentFiles).map(\.path))
    let units = documents.of(.environment).filter { !taken.contains($0.path) && $0.settings.has("patroni") }
    let containers = services.filter { $0.environment.has("patroni") }
    let computed = documents.of(.script).flatMap { script in
      let edit = script.lines.first { $0.text.contains("sed ") }
      let edited = ["name", "restapi.connect_address", "postgresql.connect_address"].compactMap { edit?.with(key: $0) }
      return (script.settings.below("patroni").all + edited).map { $0.with(text: String(Template.mark)) }
    }
    let variants = files.flatMap { path, file -> [Settings] in
      let near = units.filter { unit in
        files.allSatisfy { $0.path.nearness(to: unit.path) <= path.nearness(to: unit.path) }
      }
      let (common, named) = near.map { $0.settings.below("patroni") }.partitioned { $0.has("name") }
      let own =
        containers.filter { files.count == 1 || documents.filter { $0.path == path }.contains(where: $0.uses) }.map {
          $0.environment.below("patroni")
        } + named
      return (own.isEmpty ? [Settings()] : own).map { common.reduce(file, +) + $0 }
    }
    let all = files.isEmpty ? containers.map { $0.environment.below("patroni") } : variants
    // Copies of one file, also with later changes, are one member.
    return all.map { $0 + Settings(computed) }.uniqued { member in
      [
        member["scope"]?.text, member["name"]?.value ?? member.all.first?.path, member["restapi.connect_address"]?.text,
        member["postgresql.connect_address"]?.text,
      ]
    }
  }

  /// Patroni merges the files of a folder; they are such parts if no two of them set the same basic key.
  private static func patroniFiles(in documents: [Document]) -> [(path: String, settings: Settings)] {
    documents.of(.patroni).sorted { ($0.path.folder, $0.path) < ($1.path.folder, $1.path) }.chunked(on: \.path.folder)
      .flatMap { _, files in
        let areParts = ["name", "postgresql.data_dir", "restapi.listen"].allSatisfy { key in
          files.count { $0.settings[key] != nil } <= 1
        }
        return areParts
          ? files.prefix(1).map { ($0.path, files.map(\.settings).reduce(Settings(), +)) }
          : files.map { ($0.path, $0.settings) }
      }
  }

  private static func stores(in documents: [Document], _ services: [Service]) -> [Settings] {
    let taken = Set(services.flatMap(\.environmentFiles).map(\.path))
    let files =
      documents.of(.etcd).map(\.settings)
      + documents.of(.environment).filter { !taken.contains($0.path) }.map { $0.settings.below("etcd") }
    let containers = services.map { service in
      let version = service.settings["image"].map { $0.with(key: "version", text: $0.text.imageVersion) }
      return service.environment.below("etcd") + Settings([version].compactMap(\.self))
    }
    return (files + containers).filter {
      $0.has("initial-cluster", "advertise-client-urls", "listen-client-urls") && !$0.has("config-file")
    }
  }

  /// With what it includes; a file that is not there may set any size.
  private static func pooler(_ document: Document, among documents: [Document]) -> Settings {
    document.lines.filter { $0.text.hasPrefix("%include") }.reduce(document.settings) { settings, line in
      let part = documents.filter { $0.path.fileName == line.text.words.last?.fileName }.max {
        $0.path.nearness(to: line.path) < $1.path.nearness(to: line.path)
      }
      let later = Settings(document.settings.all.filter { $0.line > line.line })
      return settings
        + (part?.settings ?? Settings([line.with(key: "max_db_connections", text: String(Template.mark))])) + later
    }
  }
}

extension Document {
  /// Debian keeps the section for the DCS in a file of its own, and copies it into Patroni's file.
  func isSnippet(among documents: [Document]) -> Bool {
    func isOfStore(_ setting: Setting) -> Bool {
      ["etcd", "consul", "zookeeper"].contains(where: setting.key.hasPrefix)
    }
    return kind == .patroni && problem == nil && settings.all.allSatisfy(isOfStore)
      && documents.of(.patroni).contains {
        $0.location.folder == location.folder && $0.settings.has("scope") && $0.settings.all.contains(where: isOfStore)
      }
  }
}

extension [Document] {
  func of(_ kind: Document.Kind) -> [Document] { filter { $0.kind == kind } }
}

extension String {
  var imageVersion: String { String(suffix { $0 != ":" }.trimmingPrefix("v")) }
}
