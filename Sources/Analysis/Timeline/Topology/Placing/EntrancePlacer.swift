import Algorithms
import Model

/// Decides which proxies and poolers lead to the cluster.
struct EntrancePlacer {
  private(set) var index: EntranceIndex

  private let site: SiteLines
  private let directory: MemberDirectory
  private let servers: [SourceID: Placing]
  private let backends: [SourceID: [Backend]]
  private var lines: [Entrance.ID: [TimedEvent]] = [:]
  private let clusterWords: Set<Substring>
  private let foreignStops: ForeignStops

  /// Comparing each with all would let a forged log take time with the square of its names.
  private static let mostCompared: Int = 32

  init(_ site: SiteLines, directory: MemberDirectory, servers: [SourceID: Placing], backends: [Backend]) {
    (self.site, self.directory, self.servers) = (site, directory, servers)
    self.backends = Dictionary(grouping: backends, by: \.proxy)
    index = EntranceIndex(site, directory: directory)
    foreignStops = ForeignStops(site, servers: servers)
    let names: [String] = directory.members + directory.members.flatMap(directory.aliases)
    clusterWords = Set(names.flatMap { ServiceName($0).ownerWords })
    for line in site.of(.proxy) + site.of(.pooler) + site.of(.runtime) {
      if let id = index.id(of: line.event) { lines[id, default: []].append(line) }
    }
    place(.proxy, proof: proof(forProxy:), other: placing(ofProxy:beside:))
    place(.pooler, proof: proof(forPooler:), other: placing(ofPooler:beside:))
    addSilentEntrances()
    for (place, entrance) in index.all.enumerated() {
      index.all[place].use =
        site.known.place(givenTo: entrance.id.name)?.use
        ?? (entrance.member == nil ? ServiceName(entrance.id.name).use : nil)
    }
  }

  /// Those without a proof are compared with those that have one, or else with those whose names say nothing else.
  private mutating func place(
    _ role: ComponentRole,
    proof: (Entrance) -> Placing?,
    other: (Entrance, [Entrance]) -> Placing
  ) {
    let places: [Int] = index.all.indices.filter { index.all[$0].id.role == role }
    var placings: [Placing?] = places.map { place in
      let entrance: Entrance = index.all[place]
      return site.known.fixed(entrance.id.name, entrance.kind) ?? proof(entrance)
        ?? site.known.recalled(entrance.id.name, entrance.kind)
    }
    if !placings.contains(where: { $0?.isOwn == true }) {
      placings = zip(places, placings).map { $1 ?? (isNamedAsOwn(index.all[$0]) ? .own(.name) : nil) }
    }
    let own = Array(
      zip(places, placings).filter { $1?.isOwn == true }.map { index.all[$0.0] }.prefix(Self.mostCompared)
    )
    for (place, placing) in zip(places, placings) { index.all[place].placing = placing ?? other(index.all[place], own) }
  }

  /// Patroni's examples let HAProxy listen on these ports, which no server uses.
  private static func isProxyPort(_ port: Int?) -> Bool { port == 5000 || port == 5001 }

  private func isNamedAsOwn(_ entrance: Entrance) -> Bool {
    guard entrance.id.role == .pooler || !hasOnlyOtherBackends(entrance) || mayHaveUnloggedBackend(entrance) else {
      return false
    }
    if entrance.member != nil { return true }
    return ServiceName(entrance.id.name).ownerWords.isSubset(of: clusterWords) && !mayUseForeignServer(entrance)
  }

  /// A plain name fits the pooler of any server, so its lasting trouble is a question.
  ///
  /// One that kept its connections while a server was down has another server.
  private func mayUseForeignServer(_ entrance: Entrance) -> Bool {
    guard entrance.id.role == .pooler else { return false }
    let all: [TimedEvent] = lines[entrance.id, default: []].filter(\.isPlaced)
    let last: TimedEvent? = lines[entrance.id]?.last {
      $0.event.endsEntrance || $0.event.isOfFailedWork
        || [.poolerStarting, .poolerServerConnected].contains($0.event.kind)
    }
    guard let last, last.event.endsEntrance || last.event.isOfFailedWork, !failsWithLeader(last) else { return false }
    return !foreignStops.areOutlived { down in
      let during: [TimedEvent] = all.filter { down.widened(bySeconds: Slack.stamp).contains($0.at) }
      let hadServer: Bool = all.contains { $0.at < down.from && $0.event.kind == .poolerServerConnected }
      return hadServer && !during.contains(where: \.event.isBrokenServerConnection)
    }
  }

  private func failsWithLeader(_ line: TimedEvent) -> Bool {
    let around: Window = Window(from: line.at, to: line.at).widened(bySeconds: Horizon.series)
    return line.event.isOfFailedWork && !site.changesOfLeader { servers[$0]?.isOwn == true }.within(around).isEmpty
  }

  private func isInSeries(_ entrance: Entrance, with own: [Entrance]) -> Bool {
    own.contains { ServiceName($0.id.name).isInSeries(with: ServiceName(entrance.id.name)) }
  }

  /// A client that begins to fail as an entrance ends, and names no other host, uses it.
  private func failureWithStop(of entrance: Entrance) -> Event? {
    let stops: [TimedEvent] = lines[entrance.id, default: []].filter { $0.isPlaced && $0.event.endsEntrance }
    return stops.suffix(Self.mostCompared).firstNonNil { stop in
      site.clientBeginsToFail(near: stop.at) { host in
        host.map {
          !$0.contains(where: \.isLetter) || site.sources(named: $0).contains(where: entrance.sources.contains)
        } ?? true
      }
    }
  }

  // MARK: - Proxies

  private func backends(of proxy: Entrance) -> [Backend] { proxy.sources.flatMap { backends[$0] ?? [] } }

  private func hasOnlyOtherBackends(_ proxy: Entrance) -> Bool {
    let all: [Backend] = backends(of: proxy)
    return !all.isEmpty && !all.contains(where: \.placing.isOwn)
  }

  /// A proxy logs nothing of a calm backend, but marks the standbys DOWN after each of its starts.
  private func mayHaveUnloggedBackend(_ proxy: Entrance) -> Bool {
    guard !directory.members.isEmpty else { return false }
    guard let start = lines[proxy.id]?.first(where: { $0.event.kind == .proxyStarting }) else { return true }
    return !backends(of: proxy).flatMap(\.checks).contains { $0.event.arrival > start.event.arrival }
  }

  private func proof(forProxy proxy: Entrance) -> Placing? {
    let own: [Placing] = backends(of: proxy).map(\.placing).filter(\.isOwn)
    guard !backends(of: proxy).isEmpty else {
      let session: TimedEvent? = lines[proxy.id]?.first { line in
        line.event.kind == .proxyConnected && Self.isProxyPort(line.event[.localAddress]?.port)
          && line.event.text.includes("/TCP)")
      }
      return session.map { .own(.target, by: $0.event) }
    }
    return own.first { !$0.tie.isGuess }.map { .own(.target, by: $0.line) } ?? own.first
  }

  private func placing(ofProxy proxy: Entrance, beside own: [Entrance]) -> Placing {
    let all: [Backend] = backends(of: proxy)
    let isUnplaced: Bool = all.contains { $0.placing.placement == .unplaced }
    let other: Placing = isUnplaced ? .unplaced : .foreign(.target, by: all.first?.checks.first?.event)
    guard !all.isEmpty else {
      return own.isEmpty ? .own(.alone) : isInSeries(proxy, with: own) || isNamedAsOwn(proxy) ? .own(.name) : .unplaced
    }
    guard mayHaveUnloggedBackend(proxy) else { return own.isEmpty && !directory.members.isEmpty ? .unplaced : other }
    guard !own.isEmpty else { return failureWithStop(of: proxy).map { .own(.timing, by: $0) } ?? .unplaced }
    let shared = Set(own.flatMap(backends(of:)).map(\.name))
    if let twin = all.first(where: { shared.contains($0.name) }) { return .own(.twin, by: twin.checks.first?.event) }
    return isInSeries(proxy, with: own) ? .own(.name) : other
  }

  // MARK: - Poolers

  /// Where a pooler connects: `address:port`, or a host that it could not resolve.
  private func targets(of pooler: Entrance) -> [(host: String, port: Int?, line: Event)] {
    let named: [Event] = lines[pooler.id, default: []].map(\.event).filter {
      $0.isOfServerSide || $0.kind == .faultNameUnresolved
    }
    return named.uniqued { $0[.peer] ?? $0[.host] }.prefix(Self.mostCompared).compactMap { line in
      guard line.isOfServerSide else { return line[.host].map { ($0, nil, line) } }
      return line[.peer].map { ($0.withoutPort, $0.port, line) }
    }
  }

  /// The own proxy or the member that has a name or an address.
  func ownPart(at host: String) -> String? {
    let proxies: [Entrance] = index.all.filter { $0.id.role == .proxy && $0.placing.isOwn }
    let sources: [SourceID] = site.sources(named: host)
    let proxy: Entrance? = proxies.first { proxy in
      proxy.sources.contains(where: sources.contains)
        || lines[proxy.id]?.contains { $0.event[.localAddress]?.withoutPort == host } == true
    }
    return proxy?.id.name ?? directory.canonical(host)
  }

  private func proof(forPooler pooler: Entrance) -> Placing? {
    let targets: [(host: String, port: Int?, line: Event)] = targets(of: pooler)
    if let target = targets.first(where: { ownPart(at: $0.host) != nil }) { return .own(.target, by: target.line) }
    if pooler.member != nil { return .own(.manager) }
    let foreign = targets.first { site.sources(named: $0.host).contains { servers[$0]?.placement == .foreign } }
    if let foreign { return .foreign(.target, by: foreign.line) }
    let checked = Set(backends.values.joined().filter(\.placing.isOwn).flatMap(\.servers))
    if checked.contains(where: { site.sources(named: $0).contains(where: pooler.sources.contains) }) {
      return .own(.mention)
    }
    if let session = sessionThroughProxy(of: pooler) { return .own(.mention, by: session) }
    let proxied = targets.first { Self.isProxyPort($0.port) }
    return breakWithServer(of: pooler) ?? proxied.map { .own(.target, by: $0.line) }
  }

  /// A line in which an own proxy has the pooler as the client of an own backend.
  private func sessionThroughProxy(of pooler: Entrance) -> Event? {
    let addresses = Set(lines[pooler.id, default: []].compactMap { $0.event[.localAddress] })
    guard !addresses.isEmpty else { return nil }
    let own = Set(backends.values.joined().filter(\.placing.isOwn).map(\.name))
    return site.of(.proxy).lazy.map(\.event).first { line in
      line[.peer].map(addresses.contains) == true && (line[.backend] ?? line[.frontend]).map(own.contains) == true
    }
  }

  /// A pooler loses its connections at the moment when its server, or the proxy before that, ends.
  private func breakWithServer(of pooler: Entrance) -> Placing? {
    let breaks: [TimedEvent] = lines[pooler.id, default: []].filter { $0.event.isBrokenServerConnection }
    let firsts: [TimedEvent] = breaks.chunked { $1.at <= $0.at + Horizon.trouble }.compactMap(\.first)
    guard !firsts.isEmpty else { return nil }
    let changes: [TimedEvent] = site.changesOfLeader { servers[$0]?.isOwn == true }
    let own: TimedEvent? = firsts.first {
      !changes.within(Window(from: $0.at, to: $0.at).widened(bySeconds: Slack.report)).isEmpty
    }
    if let own { return .own(.timing, by: own.event) }
    let connections: [Instant] = lines[pooler.id, default: []].filter { $0.event.kind == .poolerServerConnected }.map(
      \.at
    )
    let isForeign: Bool = breaks.map(\.at).chunked { $1 <= $0 + Horizon.trouble }.allSatisfy {
      foreignStops.explain(Array($0), despite: connections, delay: Slack.stamp)
    }
    return isForeign ? .foreign(.timing, by: firsts[0].event) : nil
  }

  private func placing(ofPooler pooler: Entrance, beside own: [Entrance]) -> Placing {
    let targets: [(host: String, port: Int?, line: Event)] = targets(of: pooler)
    let ownHosts = Set(own.flatMap(self.targets).map(\.host))
    if let twin = targets.first(where: { ownHosts.contains($0.host) }) { return .own(.twin, by: twin.line) }
    let others: [ServiceName] = servers.filter { !$0.value.isOwn }.keys.map { ServiceName(site.name(of: $0)) }
    let names: [String] = [pooler.id.name] + targets.compactMap { $0.line[.database] }
    let words = Set(names.flatMap { ServiceName($0).ownerWords }).subtracting(clusterWords)
    if others.contains(where: { !$0.ownerWords.isDisjoint(with: words) }) { return .foreign(.name) }
    if isInSeries(pooler, with: own) { return .own(.name) }
    if own.isEmpty { return others.isEmpty ? .own(.alone) : .unplaced }
    let isElsewhere: Bool = !targets.isEmpty && !ownHosts.isEmpty && !others.isEmpty
    return isElsewhere ? .foreign(.target, by: targets.first?.line) : .unplaced
  }

  // MARK: - Without lines

  /// A proxy logs nothing while nothing changes, so one that is known in another way is still a route.
  private mutating func addSilentEntrances() {
    let containers: [ContainerFacts] = site.sources.firstNonNil { $0.origin?.containers } ?? []
    for (role, kind, program) in [
      (ComponentRole.proxy, SitePart.Kind.proxy, "haproxy"), (.pooler, .pooler, "pgbouncer"),
    ] {
      let own = Array(index.all.filter { $0.id.role == role && $0.placing.isOwn }.prefix(Self.mostCompared))
      let running: [String] = containers.filter { $0.programs == [program] && $0.state == "running" }.map(\.source)
      let asked: [(String, Placing)] = site.known.asked[kind, default: []].sorted().map { ($0, .own(.check)) }
      let earlier: [SitePart] = site.known.earlier.filter { $0.kind == kind && $0.placement == .own && $0.lost != true }
      let siblings: [String] = running.filter { isInSeries(Entrance(id: Entrance.ID(role: role, name: $0)), with: own) }
      for (name, placing) in asked + earlier.map({ ($0.name, .own($0.tie)) }) + siblings.map({ ($0, .own(.name)) }) {
        let id = Entrance.ID(role: role, name: name)
        guard index[id] == nil, site.known.place(givenTo: name) != .foreign else { continue }
        let place: Int = index.add(id)
        index.all[place].placing = placing
      }
    }
    for (place, entrance) in index.all.enumerated() where entrance.id.role == .pooler && entrance.placing.isOwn {
      index.all[place].leadsTo = targets(of: entrance).compactMap { ownPart(at: $0.host) }.distinct
    }
  }
}

extension Event {
  /// Whether a whole proxy or pooler ends; a reload stops only the listeners of the old worker.
  var endsEntrance: Bool {
    [.proxyStopping, .proxyWorkerDied, .poolerStopping, .runtimeExited].contains(kind) && self[.frontend] == nil
  }

  fileprivate var isOfServerSide: Bool {
    [.poolerServerConnected, .poolerServerClosed, .poolerLoginFailed].contains(kind)
  }

  fileprivate var isOfFailedWork: Bool {
    isBrokenServerConnection || [.poolerClientFailed, .poolerLoginFailed].contains(kind)
  }

  fileprivate var isBrokenServerConnection: Bool {
    kind == .poolerServerClosed && [.crashed, .connectFailed].contains(reason)
      || kind == .poolerClientFailed && reason == .crashed
  }
}

extension String {
  /// `192.0.2.7` in `192.0.2.7:5432`.
  var withoutPort: String { String(self[..<(lastIndex(of: ":") ?? endIndex)]) }

  var port: Int? { lastIndex(of: ":").flatMap { Int(self[index(after: $0)...]) } }
}
