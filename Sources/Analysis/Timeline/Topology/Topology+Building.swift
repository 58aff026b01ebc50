import Algorithms
import Model

extension Topology {
  init(_ site: PlacedSite) {
    let described: [(part: SitePart, trouble: TimedEvent?)] =
      site.entranceParts + site.backendParts + site.serverParts + site.storeParts
    parts = described.map(\.part)
    questions = described.compactMap { part, trouble in
      part.placement == .unplaced ? trouble.map { Question(part: part, line: $0) } : nil
    }
    (entrances, backends, uses) = (site.entrances, site.backends.filter(\.placing.isOwn), site.uses)
    let poolers: [Entrance] = site.entrances.all.filter { $0.id.role == .pooler && $0.placing.placement == .foreign }
    foreignStops = ForeignStops(site.lines, servers: site.servers, poolers: poolers.flatMap(\.sources))
    usesOfPorts = site.usesOfPorts
    var hosts: [String: SitePart] = [:]
    for part in parts where [.proxy, .pooler, .server].contains(part.kind) {
      let aliases: [String] = part.kind == .server ? site.directory.aliases(of: part.name) : []
      let service = String(part.name.withoutReplicaNumber)
      // A container's name may begin with that of its project, and the service's does not.
      let last: String? = service.split(separator: "-").last.map(String.init).flatMap {
        ServiceName($0).mayBeEntrance ? $0 : nil
      }
      for name in [part.name, service] + aliases {
        hosts[name] = hosts[name].flatMap { $0.name == name ? $0 : nil } ?? part
      }
      if let last, hosts[last] == nil, part.placement == .own { hosts[last] = part }
    }
    partsByHost = hosts
  }
}

/// Each part with the line of its trouble, if that lasts to the end of the log.
extension PlacedSite {
  private func part(_ name: String, _ kind: SitePart.Kind, _ placing: Placing) -> SitePart {
    SitePart(name, kind, placing, in: lines.sources)
  }

  /// The last of the lines about an unplaced part, if it tells of its end.
  private func lastEnd(of placing: Placing, among lines: () -> [TimedEvent], _ isEnd: (Event) -> Bool) -> TimedEvent? {
    guard placing.placement == .unplaced else { return nil }
    let told: [TimedEvent] = lines().filter { $0.event.kind != .remark && $0.event.kind != .runtimeStateChanged }
    return told.max { ($0.at, $0.event.arrival) < ($1.at, $1.event.arrival) }.flatMap { isEnd($0.event) ? $0 : nil }
  }

  private func lines(of role: ComponentRole, named name: String) -> [TimedEvent] {
    lines.of(role).filter { lines.name(of: $0.event.source) == name }
      + lines.of(.runtime).filter { $0.event[.name]?.isContainer(ofSource: name) == true }
  }

  fileprivate var entranceParts: [(part: SitePart, trouble: TimedEvent?)] {
    entrances.all.sorted { ($0.id.role == .proxy ? 1 : 0, $0.id.name) < ($1.id.role == .proxy ? 1 : 0, $1.id.name) }.map
    { entrance in
      var part: SitePart = part(entrance.id.name, entrance.kind, entrance.placing)
      let own: [Backend] = backends.filter { $0.placing.isOwn && entrance.sources.contains($0.proxy) }
      part.use = entrance.use
      part.leadsTo = entrance.id.role == .proxy ? own.map(\.name).distinct : entrance.leadsTo
      let end: TimedEvent? = lastEnd(of: entrance.placing) {
        (lines.of(entrance.id.role) + lines.of(.runtime)).filter { entrances.id(of: $0.event) == entrance.id }
      } _: {
        $0.endsEntrance || $0.kind == .poolerClientFailed && $0.reason == .serverLogin
      }
      return (part, end)
    }
  }

  fileprivate var backendParts: [(part: SitePart, trouble: TimedEvent?)] {
    let all: [(part: SitePart, trouble: TimedEvent?)] = backends.map { backend in
      var part: SitePart = part(backend.name, .backend, backend.placing)
      part.proxy = entrances.id(of: backend.proxy, as: .proxy)?.name
      if backend.placing.isOwn {
        part.use = uses[backend.name]
        part.leadsTo = backend.servers.map { directory.canonical("\(backend.name)/\($0)") ?? $0 }.distinct.sorted()
      }
      let open: ArraySlice<TimedEvent> = backend.checks.suffix { $0.event.kind != .proxyServerUp }
      return (part, open.first(where: \.event.emptiesBackend))
    }
    return all.uniqued { [$0.part.proxy, $0.part.name] }
  }

  fileprivate var serverParts: [(part: SitePart, trouble: TimedEvent?)] {
    let members: [SitePart] = directory.members.filter { Unnamed.name($0) != nil }.map { member in
      let placing: Placing? = (directory.source(of: member) ?? directory.sharedSource(of: member)).flatMap {
        servers[$0]
      }
      return part(member, .server, placing ?? .own(.mention))
    }
    let seconds: [SitePart] = secondServers.map { life in
      let name: String =
        life.start.processID.map { "process \($0) on \(life.host)" } ?? "a second server on \(life.host)"
      return part(name, .server, .foreign(.secondServer, by: life.start))
    }
    let others: [(part: SitePart, trouble: TimedEvent?)] = servers.filter { !$1.isOwn }.sorted { $0.key < $1.key }.map {
      source,
      placing in
      let name: String = lines.name(of: source)
      let end: TimedEvent? = lastEnd(of: placing) {
        lines(of: .server, named: name)
      } _: {
        [.serverShutDown, .runtimeExited, .serverStartFailed].contains($0.kind)
      }
      return (part(name, services.contains(source) ? .service : .server, placing), end)
    }
    return (members + seconds.suffix(Self.mostSecondServers)).map { ($0, nil) } + others.uniqued(on: \.part.name)
  }

  private static let mostSecondServers: Int = 3

  fileprivate var storeParts: [(part: SitePart, trouble: TimedEvent?)] {
    stores.sorted { $0.key < $1.key }.map { name, placing in
      let end: TimedEvent? = lastEnd(of: placing) {
        lines(of: .dcs, named: name)
      } _: {
        $0.kind == .dcsStopping || $0.kind == .runtimeExited
      }
      return (part(name, .dcs, placing), end)
    }
  }

  /// `Connect from … to 192.0.2.7:5001 (replicas/TCP)` names the port, and so may a backend itself, as `pg_5001`.
  fileprivate var usesOfPorts: [Int: RouteUse] {
    var found: [Int: RouteUse] = [:]
    for (name, use) in uses.sorted(by: { $0.key < $1.key }) {
      if let port = name.split(whereSeparator: { !$0.isNumber }).last.flatMap({ Int($0) }), port > 1023 {
        found[port] = use
      }
    }
    let sessions: [Event] = lines.of(.proxy).map(\.event).filter { $0.kind == .proxyConnected && counts($0) }
    for line in sessions.uniqued(on: { $0[.frontend] }) {
      guard let port = line[.localAddress]?.port, let frontend = line[.frontend] else { continue }
      found[port] = uses[frontend] ?? ServiceName(frontend).use ?? found[port]
    }
    return found
  }
}
