import Algorithms

/// What all documents together say about one cluster.
struct ClusterConfiguration: Sendable {
  let documents: [Document]
  let services: [Service]
  let members: [ConfiguredMember]
  /// Those of the members, with copies.
  let sources: [MemberSource]
  /// The settings of each etcd, with `version` if its image shows one.
  let stores: [Settings]
  let poolers: [Document]
  /// Those that lead to this cluster.
  let backends: [Backend]
  let otherBackends: [Backend]
  /// Whether it comes from a Compose file that stands beside the usual one.
  let isAlternative: Bool

  /// `neighbours` are the members of other clusters.
  init(
    sources: [MemberSource],
    documents: [Document],
    services: [Service],
    backends: [Backend],
    neighbours: [MemberSource],
    isAlternative: Bool
  ) {
    (self.sources, self.documents, self.services, self.isAlternative) = (sources, documents, services, isAlternative)
    let stored = documents.of(.cluster).last?.settings
    let bootstrap = sources.first { $0.settings.has("bootstrap") }?.settings.below("bootstrap.dcs")
    let members = (sources.isEmpty && stored != nil ? [MemberSource(settings: Settings(), location: "")] : sources)
      .uniqued(on: \.identity).map { ConfiguredMember($0, stored: stored, bootstrap: bootstrap) }
    self.members = members
    stores = Self.stores(in: documents, services)
    poolers = documents.of(.pgbouncer).filter { $0.settings.has("databases", "listen_port") }
    let known = members.flatMap { [$0.port, $0.address?.port] }.compactMap(\.self)
    let ports = Set(
      (known.isEmpty ? [5432] : known) + [6432] + poolers.compactMap { $0.settings["listen_port"]?.number }
    )
    let all = backends.filter { $0.servers.contains { $0.address.port.map(ports.contains) ?? false } }
    // One that names no member may be of any cluster that lies as near.
    func isUndisputed(_ backend: Backend) -> Bool {
      let rivals = neighbours.filter { $0.stack == sources.first?.stack }.map { ($0.location, false) }
      return (sources.map { ($0.location, true) } + rivals).nearest(to: backend.location, by: \.0).allSatisfy(\.1)
    }
    let named = all.filter { $0.servers.contains { server in members.contains { $0.isAt(server.address) } } }
    let own = named.isEmpty ? all.filter(isUndisputed) : named
    let headers = Set(own.map(\.header))
    self.backends = Backend.withPurposes(own, isStandby: members.first?.cluster?.has("standby_cluster"))
    otherBackends = backends.filter { !headers.contains($0.header) }
  }

  var writeBackends: [Backend] { backends.filter { $0.purpose == .writes } }

  var areAllMembersKnown: Bool {
    members.count > 1
      && writeBackends.contains { $0.servers.count == members.count && !$0.servers.contains(where: \.isTemplate) }
  }

  /// With a file, etcd ignores its variables and its other flags.
  private static func stores(in documents: [Document], _ services: [Service]) -> [Settings] {
    let taken = Set(services.flatMap { $0.environmentFiles + $0.files }.map(\.id))
    let free = documents.filter { !taken.contains($0.id) }
    let hostsWithFile = Set(free.filter { $0.settings.has("etcd.config-file") }.map(\.location.host))
    let files =
      free.of(.etcd).map(\.settings)
      + free.of(.environment).filter { !hostsWithFile.contains($0.location.host) }.map { $0.settings.below("etcd") }
    let containers = services.flatMap { service in
      let version = service.settings["image"].map { $0.with(key: "version", text: $0.text.imageVersion) }
      let own = service.environment.below("etcd")
      let scripts = own.isEmpty ? [] : service.files.of(.script)
      let computed = Settings(scripts.flatMap { $0.settings.below("etcd").all }.map(\.unknown))
      let usesFile =
        own.has("config-file") || !own.has("initial-cluster", "advertise-client-urls", "listen-client-urls")
      return (usesFile ? service.files.of(.etcd).map(\.settings) : [computed + own]).map {
        $0 + Settings(service.image.contains("etcd") ? [version].compactMap(\.self) : [])
      }
    }
    return (files + containers).filter {
      $0.has("initial-cluster", "advertise-client-urls", "listen-client-urls") && !$0.has("config-file")
    }
  }
}

extension [Document] {
  func of(_ kind: Document.Kind) -> [Document] { filter { $0.kind == kind } }
}

extension String {
  var imageVersion: String { String(suffix { $0 != ":" }.trimmingPrefix("v")) }

  /// Whether it is a version before `other`; nil if it is none.
  func isVersion(before other: [Int]) -> Bool? {
    let numbers = split(separator: ".").prefix(2).compactMap { Int($0) }
    return numbers.count == 2 ? numbers.lexicographicallyPrecedes(other) : nil
  }
}
