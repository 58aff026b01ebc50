import Diagnosis
import Model

extension Runtime {
  /// Derives the runtime from the format of the log.
  init(source: String, framing: Framing, member: String, typed: Runtime.Kind? = nil, pod: String? = nil) {
    let service = MemberPlace.service(source)
    switch framing {
    // Docker and Kubernetes write the same times, and only the file's name stands for the container.
    case .dockerTimestamps where typed == nil: self.init(kind: .container, name: member.isEmpty ? source : member)
    case .compose, .composeTimestamps, .dockerTimestamps, .dockerJSON:
      let isService = typed == .composeService || framing != .dockerJSON && source != member && service != source
      self.init(kind: isService ? .composeService : .container, name: isService ? service : source)
    case .kubectl, .stern, .cri: self.init(kind: .pod, name: source, pod: pod)
    case .plain, .journaldShort, .journaldISO, .journaldJSON, .journaldExport, .syslogRFC3164, .syslogRFC5424, .svlogd:
      self.init(kind: typed ?? .host, name: member, pod: pod)
    }
  }

  /// The runtime of a component other than the members.
  ///
  /// If the log does not name its node, a container is assumed to be called like the component; for a host, `unknown`
  /// is the placeholder.
  init(
    of source: SourceID,
    _ component: String,
    unknown: String,
    in observations: Observations,
    typed: Runtime.Kind? = nil
  ) {
    let name = observations.log.node(of: source) ?? component
    self.init(
      source: name,
      framing: observations.framing(of: source),
      member: observations.areServicesNumbered ? "" : name,
      typed: typed,
      pod: observations.log.sources[source]?.pod
    )
    if kind == .host, !observations.log.namesHost(source) { self.name = unknown }
    locate(source, in: observations)
    self = Runtime(containerOf: observations.log.name(of: source), in: observations) ?? self
    supervised[component] = observations.tracks.supervision(of: component, in: source)
    if component == "haproxy" { proxyMaster = observations.tracks.proxyMaster(in: source) }
  }

  /// The container of a member, a source or a host, if Docker, a Compose file or the other prefixes show its name.
  init?(containerOf name: String, in observations: Observations) {
    let known = observations.log.knownContainer(of: name) ?? observations.log.configuredService(of: name)
    if let known, known.name.isEmpty {
      self.init(kind: .composeService, name: known.service, origin: observations.log.origin, container: known)
      return
    }
    guard let container = known?.name ?? observations.log.numberedContainer(of: name) else { return nil }
    self.init(kind: .container, name: container, container: known)
  }

  /// The proxy or pooler that only a client's error names; under Compose, a host's name is that of its service.
  init?(missed program: ComponentRole, in observations: Observations) {
    guard observations.isOfCompose, let host = observations.log.unreachableEntrance(program) else { return nil }
    let isContainer = observations.log.sources.contains { $0.name == host }
    self =
      Runtime(containerOf: host, in: observations)
      ?? Runtime(kind: isContainer ? .container : .composeService, name: host, origin: observations.log.origin)
  }

  /// What a fetcher knows of a source overrides what its name suggests.
  mutating func locate(_ source: SourceID?, in observations: Observations) {
    let own = source.flatMap { observations.log.sources[$0]?.origin }
    origin = own ?? observations.log.origin
    // podman-compose prints the names of services, not those of containers.
    if kind == .container, origin.isPodman { kind = .composeService }
    if kind == .host { units = observations.conditions.units(on: name) }
    guard let own, own[.pod] == nil, let known = own[.service] ?? own[.container] ?? own[.host] else { return }
    (kind, name) = (own[.service] != nil ? .composeService : own[.container] != nil ? .container : .host, known)
  }
}

extension TypedCommands {
  var runtime: Runtime.Kind? {
    switch place {
    case .container: .container
    case .composeService: .composeService
    case .pod: .pod
    case nil: nil
    }
  }
}

extension Observations {
  /// The values of placeholders that files give, or else lines.
  var placeholders: [String: String] {
    ["CLUSTER": log.mentionedScope, "HAPROXY_CFG": log.mentionedProxyFile].compactMapValues(\.self)
      .filter { ShellWord.isPlain($1) }.merging(log.configuration.placeholders) { $1 }
  }

  /// A store of logs also has containers that belong to no project.
  fileprivate var isOfCompose: Bool {
    guard log.origin[.project] == nil else { return true }
    return log.origin[.container] == nil
      && log.directory.members.contains { [.compose, .composeTimestamps].contains(tracks.place(of: $0).framing) }
  }

  func checkArguments(for members: [Runtime]) -> [String] {
    guard tracks.manager == .patroni else { return [] }
    guard log.origin.access.check.isEmpty, tracks.isManagerShown else { return log.origin.access.check }
    if members.allSatisfy({ $0.kind == .host }) {
      return log.memberHosts.filter(ShellWord.isPlain).sorted().map { "ssh://" + $0 }
    }
    guard isOfCompose, members.contains(where: \.isDocker) else { return [] }
    return ["--compose"] + (log.origin[.project].map { ["--", "-p", $0] } ?? [])
  }

  /// Compose numbers all containers of a project or none, so the members' names show whether the others have a number.
  var areServicesNumbered: Bool {
    log.directory.members.contains { member in
      guard let source = log.directory.source(of: member) else { return false }
      let container = log.name(of: source)
      return container != member && MemberPlace.service(container) != container
        && log.numberedContainer(of: member) == nil
    }
  }
}
