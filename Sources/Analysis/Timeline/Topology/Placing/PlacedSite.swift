import Algorithms
import Model

/// Places the parts of a site in the order in which they depend on each other, and tells which lines count.
struct PlacedSite {
  let lines: SiteLines
  private(set) var directory: MemberDirectory
  /// For each source with lines of a server or an agent.
  private(set) var servers: [SourceID: Placing]
  /// Those among them that have only some Python program's errors.
  let services: Set<SourceID>
  let secondServers: [SecondServers.Life]
  let stores: [String: Placing]
  private(set) var backends: [Backend]
  let uses: [String: RouteUse]
  let entrances: EntranceIndex
  private(set) var leftOutSources: Set<SourceID> = []

  private let linesOfSecondServers: Set<Int>
  /// The arrival number of the last line of an agent in each source.
  private let lastOfAgents: [SourceID: Int]
  private var otherBackends: [SourceID: Set<String>] = [:]

  init(_ events: [TimedEvent], sources: [Source], configured: [ConfiguredCluster], known: KnownParts) {
    func directory(of events: [TimedEvent]) -> MemberDirectory {
      let contents: [SourceContent] = SourceContent.all(in: events, sources: sources)
      return MemberDirectory(events: events, contents: contents, sources: sources, configured: configured)
    }
    let site = SiteLines(events, sources: sources, known: known)
    let changes: [TimedEvent] = events.filter { $0.event.kind != .remark }
    var members: MemberDirectory = directory(of: changes)
    let placer = ServerPlacer(site, directory: members)
    var servers: [SourceID: Placing] = placer.placings
    let lives: [SecondServers.Life] = SecondServers(site) { Self.host(of: $0, site, members, servers) }.lives
    // A file that no tie has given to a member is the second server's own.
    for life in lives
    where servers[life.start.source]?.tie == .alone && members.member(ofSource: life.start.source) != life.host {
      servers[life.start.source] = .foreign(.secondServer, by: life.start)
    }
    if servers.values.contains(where: { !$0.isOwn }) {
      members = directory(of: changes.filter { !$0.event.role.isOnNode || servers[$0.event.source]?.isOwn != false })
    }
    let nodes: [String] = servers.filter(\.value.isOwn).keys.sorted().map(site.name)
    stores = StorePlacer(site, members: (nodes + members.members).distinct).placings
    backends = BackendPlacer(site, directory: members, servers: servers).backends
    members.addServers(of: backends.filter(\.placing.isOwn))
    entrances = EntrancePlacer(site, directory: members, servers: servers, backends: backends).index
    for (index, backend) in backends.enumerated() {
      let proxy: Placing? = entrances.id(of: backend.proxy, as: .proxy).flatMap { [entrances] in entrances[$0]?.placing
      }
      if let proxy, proxy.tie == .option, !proxy.isOwn { backends[index].placing = proxy }
    }
    let claims: [TimedEvent] = site.of(.agent).filter { servers[$0.event.source]?.isOwn != false }
    uses = BackendUses(claims, directory: members).uses(of: backends.filter(\.placing.isOwn), given: known)
    (lines, self.directory, self.servers) = (site, members, servers)
    services = Set(servers.keys.filter { !placer.hasServer($0) })
    secondServers = lives.filter { servers[$0.start.source]?.isOwn != false }
    lastOfAgents = Dictionary(claims.map { ($0.event.source, $0.event.arrival) }, uniquingKeysWith: max)
    linesOfSecondServers = Set(secondServers.flatMap(\.lines))
    for backend in backends where !backend.placing.isOwn {
      otherBackends[backend.proxy, default: []].insert(backend.name)
    }
    leftOutSources = Set(sources.indices.map(SourceID.init).filter(isLeftOut))
  }

  /// The member whose log a source is, or else the one whose Patroni alone logs into the same folder.
  private static func host(
    of source: SourceID,
    _ site: SiteLines,
    _ directory: MemberDirectory,
    _ servers: [SourceID: Placing]
  )
    -> (member: String, isOwnLog: Bool)?
  {
    guard let placing = servers[source], placing.isOwn, let member = directory.member(ofSource: source) else {
      return nil
    }
    guard placing.tie == .alone, let file = site.sources[source], !file.isNamedByPrefix else { return (member, true) }
    func folder(_ id: SourceID) -> [Substring] { (site.sources[id]?.path ?? "").split(separator: "/").dropLast() }
    let agents: [SourceID] = servers.filter { $0.value.isOwn && $0.value.line?.role == .agent }.map(\.key)
    let beside = Set(agents.filter { folder($0) == folder(source) }.compactMap(directory.member(ofSource:)))
    return beside.only.map { ($0, false) } ?? (member, true)
  }

  /// Whether a source has a part that is not the cluster's, and none that is.
  private func isLeftOut(_ source: SourceID) -> Bool {
    let ways: [Placing?] = [ComponentRole.proxy, .pooler].map {
      entrances.id(of: source, as: $0).flatMap { entrances[$0]?.placing }
    }
    let placings: [Placing] = ([servers[source], stores[lines.name(of: source)]] + ways).compactMap(\.self)
    guard !placings.isEmpty, !placings.contains(where: \.isOwn) else { return false }
    // The rest of a stream, or a file with everything in it, also has the lines of runtimes and clients.
    return lines.sources[source]?.isNamedByPrefix == true
      || lines.sources.count { $0.input == lines.sources[source]?.input } == 1 && lines.sources.count > 1
  }

  // MARK: - Lines

  func counts(_ line: Event) -> Bool {
    switch line.role {
    case .client: return !leftOutSources.contains(line.source)
    case .operation: return true
    case .agent, .server:
      return servers[line.source]?.isOwn != false && !linesOfSecondServers.contains(line.arrival)
    case .dcs: return stores[lines.name(of: line.source)]?.isOwn != false
    case .pooler: return isOwnEntrance(in: line) != false
    case .proxy:
      let backend: String? = line[.backend] ?? (line.kind == .proxyConnected ? line[.frontend] : nil)
      return isOwnEntrance(in: line) != false && backend.map { otherBackends[line.source]?.contains($0) } != true
    case .runtime: return counts(ofRuntime: line)
    }
  }

  private func isOwnEntrance(in line: Event) -> Bool? {
    entrances.id(of: line).flatMap { entrances[$0]?.placing.isOwn }
  }

  /// A runtime's line counts as the container or the unit that it is about does.
  private func counts(ofRuntime line: Event) -> Bool {
    guard let subject = line[.name] else { return !leftOutSources.contains(line.source) }
    if let isOwn = isOwnEntrance(in: line) { return isOwn }
    let name = ServiceName(subject)
    if line.shows(.supervised) { return name.isClusterProgram || directory.canonical(subject) != nil }
    let sources: [SourceID] = line.unit == nil ? lines.sources(named: subject) : []
    if !sources.isEmpty, sources.allSatisfy(leftOutSources.contains) { return false }
    if directory.member(on: line) != nil { return true }
    if leftOutSources.contains(line.source) || lines.known.place(givenTo: subject) == .foreign { return false }
    if let store = stores[subject] ?? sources.first.flatMap({ stores[lines.name(of: $0)] }) { return store.isOwn }
    guard line.unit != nil || line.state == .oom else {
      return name.mayRoute || sources.isEmpty || sources.contains { lines.sources[$0]?.outsider?.use != .unrelated }
    }
    return name.mayRunServer || name.isStore || name.mayRoute || mayHaveEndedMember(line)
  }

  /// A unit of any name may run Patroni, unless the member on its host logs on after the unit was killed.
  private func mayHaveEndedMember(_ line: Event) -> Bool {
    guard line.unit != nil, line.kind == .runtimeExited, line[.signal] == "9", let last = lastOfAgents[line.source]
    else { return false }
    return last < line.arrival
  }
}
