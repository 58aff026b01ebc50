import Algorithms
import Model

/// Decides which backends lead to the cluster.
///
/// A healthy cluster's own backends may be in no line, so the only backend in a log is not the cluster's for that reason.
struct BackendPlacer {
  private(set) var backends: [Backend]

  private let site: SiteLines
  private let directory: MemberDirectory
  private let servers: [SourceID: Placing]
  /// The lines in which a leader came or went, in time order.
  private let changes: [TimedEvent]
  private let clusterWords: Set<Substring>

  /// `servers` are the placings of the sources with a server's lines.
  init(_ site: SiteLines, directory: MemberDirectory, servers: [SourceID: Placing]) {
    (self.site, self.directory, self.servers) = (site, directory, servers)
    backends = Backend.all(in: site)
    changes = backends.isEmpty ? [] : site.changesOfLeader { servers[$0]?.isOwn != false }
    clusterWords = Set(
      (directory.members + [directory.configuration.scope].compacted()).flatMap { ServiceName($0).ownerWords }
    )
    var placings: [Placing?] = backends.map(proof)
    // The first kind of evidence that fits any backend shows what the cluster's servers are called.
    for evidence in [strongSign, weakSign] where !placings.contains(where: { $0?.isOwn == true }) {
      placings = zip(backends, placings).map { $1 ?? evidence($0) }
    }
    let own: [Backend] = zip(backends, placings).filter { $1?.isOwn == true }.map(\.0)
    let tied = Tied(own, namesMembers: own.contains { $0.servers.contains { directory.member(proxiedAs: $0) != nil } })
    for index in backends.indices {
      backends[index].placing = placings[index] ?? placing(of: backends[index], beside: tied)
    }
  }

  // MARK: - Evidence, the strongest first

  private func proof(for backend: Backend) -> Placing? {
    if let fixed = site.known.fixed(backend.name, .backend), fixed.tie == .option || isAsBefore(backend) {
      return fixed
    }
    if directory.configuration.backends[backend.name] != nil { return .own(.configuration) }
    if let request = backend.httpRequest { return .foreign(.otherWork, by: request) }
    let name = ServiceName(backend.name)
    // A server's name ties a backend to a member's host, where other programs may run, too.
    if name.namesOtherProgram { return .foreign(.name) }
    if let server = backend.servers.first(where: { directory.member(proxiedAs: $0) != nil }) {
      return .own(.target, by: line(about: server, in: backend))
    }
    for server in backend.servers {
      guard let placing = site.sources(named: server).firstNonNil({ servers[$0] }), !placing.isOwn else { continue }
      return placing.placement == .foreign ? .foreign(.target, by: line(about: server, in: backend)) : .unplaced
    }
    if let recalled = site.known.recalled(backend.name, .backend), isAsBefore(backend) { return recalled }
    let names: [ServiceName] = backend.servers.map(ServiceName.init)
    if ([name] + names).contains(where: \.namesPostgres) { return nil }
    let isWeb: Bool = ([name] + names).contains(where: \.namesWeb) || names.contains(where: \.namesApplication)
    let mayBeDatabase: Bool = name.use == .writes || ([name] + names).contains(where: \.namesDatabase)
    if names.contains(where: \.namesOtherProgram) { return .foreign(.name) }
    guard isWeb, !mayBeDatabase else { return nil }
    // A cluster may be named after its web application, and only a member's log shows what its hosts are called.
    let isNamedByServers: Bool = names.contains { $0.namesWeb || $0.namesApplication }
    return directory.members.isEmpty && !isNamedByServers ? .unplaced : .foreign(.name)
  }

  /// Two proxies may each have a backend of one name.
  private func isAsBefore(_ backend: Backend) -> Bool {
    site.known.earlier.contains { $0.name == backend.name && $0.proxy == site.name(of: backend.proxy) }
  }

  private func strongSign(for backend: Backend) -> Placing? {
    let denial: Event? = backend.checks.first(where: \.event.deniesRole)?.event
    if let denial, directory.members.isEmpty || directory.areNumberedAlike(backend.servers) {
      return .own(.target, by: denial)
    }
    return isNamedAsOwn(backend) ? .own(.name) : nil
  }

  private func weakSign(for backend: Backend) -> Placing? {
    guard !showsOtherProgram(backend) else { return nil }
    func followsChange(_ check: TimedEvent) -> Bool {
      !changes.within(Window(from: check.at - ProxyTime.checks, to: check.at + PatroniDefaults.ttl)).isEmpty
    }
    // Any backend may lose a server during a failover by chance, but hardly get one back with the next leader, too.
    let dated: [TimedEvent] = backend.checks.filter(\.isPlaced)
    if let gain = dated.first(where: { $0.event.kind == .proxyServerUp && followsChange($0) }) {
      return .own(.timing, by: gain.event)
    }
    for check in dated where check.event.emptiesBackend && !followsChange(check) {
      let failure: Event? = site.clientBeginsToFail(near: check.at) { host in
        host.map { site.sources(named: $0).contains(backend.proxy) || ServiceName($0).mayBeEntrance } ?? true
      }
      if let failure { return .own(.timing, by: failure) }
    }
    return directory.areNumberedAlike(backend.servers) ? .own(.name) : nil
  }

  private func isNamedAsOwn(_ backend: Backend) -> Bool {
    let name = ServiceName(backend.name)
    if name.use != nil { return true }
    let databases: [ServiceName] = ([name] + backend.servers.map(ServiceName.init)).filter(\.namesDatabase)
    return databases.contains { directory.members.isEmpty || $0.ownerWords.isSubset(of: clusterWords) }
  }

  /// Patroni answers a check with 200 or 503, and a server that is an unrelated service has not logged as a member does.
  private func showsOtherProgram(_ backend: Backend) -> Bool {
    guard !directory.members.isEmpty else { return false }
    return backend.checks.contains { !["200", "503", "0", nil].contains($0.event[.code]) }
      || backend.servers.flatMap(site.sources(named:)).contains { site.sources[$0]?.outsider != nil }
  }

  // MARK: - The others

  /// The backends that are the cluster's so far.
  private struct Tied {
    let names: Set<String>
    let servers: Set<String>
    let shapes: [ServiceName]
    let namesMembers: Bool

    init(_ backends: [Backend], namesMembers: Bool) {
      (names, servers) = (Set(backends.map(\.name)), Set(backends.flatMap(\.servers)))
      (shapes, self.namesMembers) = (servers.sorted().prefix(MemberDirectory.most).map(ServiceName.init), namesMembers)
    }
  }

  private func placing(of backend: Backend, beside tied: Tied) -> Placing {
    let first: Event? = backend.checks.first?.event
    if !tied.servers.isDisjoint(with: backend.servers) { return .own(.twin, by: first) }
    guard !backend.servers.isEmpty else {
      if tied.names.contains(backend.name) { return .own(.twin, by: first) }
      return isNamedAsOwn(backend)
        ? .own(.name) : directory.members.isEmpty && tied.names.isEmpty ? .own(.alone) : .unplaced
    }
    guard !tied.names.isEmpty else {
      if showsOtherProgram(backend) { return .foreign(.otherWork, by: first) }
      return directory.members.isEmpty ? .own(.alone) : .unplaced
    }
    let names: [ServiceName] = backend.servers.map(ServiceName.init)
    if isNamedAsOwn(backend), names.allSatisfy({ $0.entrance == .pooler }) { return .own(.name) }
    // An excerpt may name only the leader in one backend, and only standbys in the other.
    let areSiblings: Bool = names.allSatisfy { tied.shapes.contains(where: $0.isSibling) }
    let isForReads: Bool = ServiceName(backend.name).use == .reads
    if areSiblings, !tied.namesMembers || isForReads || tied.names.contains(backend.name) { return .own(.name) }
    return .foreign(.target, by: first)
  }

  private func line(about server: String, in backend: Backend) -> Event? {
    backend.checks.first { $0.event[.server] == server }?.event
  }
}

extension SiteLines {
  /// The dated lines in which a primary came or went, in time order.
  func changesOfLeader(in isOwn: (SourceID) -> Bool) -> [TimedEvent] {
    let kinds: Set<EventKind> = [
      .leaderAcquired, .leaderDemoting, .replicationBroken, .serverShutdownRequested, .serverResettingSessions,
      .serverReady, .agentServerDown,
    ]
    let lines: [TimedEvent] = (of(.agent) + of(.server)).filter {
      kinds.contains($0.event.kind) && $0.isPlaced && isOwn($0.event.source)
    }
    return lines.sorted { $0.at < $1.at }
  }
}
