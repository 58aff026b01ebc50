import Algorithms
public import Model

/// The second stage: one history for each subject, such as the leader lock, a server or a proxy.
public final class ClusterTracks: Sendable {
  public let log: IdentifiedLog
  public let timing: Timing
  /// In time order.
  let promotions: [Promotion]
  public let leadership: Leadership
  let implications: Implications
  public let servers: [String: ServerHistory]
  public let agents: [String: AgentHistory]
  public let manager: ClusterManager
  /// Whether the log has lines of the manager.
  public let isManagerShown: Bool
  public let replication: [String: ReplicationHistory]
  public let synchrony: [String: Track<SynchronyState>]
  public let lock: Track<LockState>
  /// True while the cluster is paused.
  public let maintenance: Track<Bool>
  public let coverage: LogCoverage
  public let clients: ClientHistory
  public let proxies: ProxyHistory
  public let poolers: PoolerHistory
  package let routes: RouteTracks
  /// In time order.
  let poolerPauses: [PoolerPause]
  public let store: StoreHistory
  /// In time order.
  package let stackStops: [StackStop]
  /// The time until the cluster first works, if the log begins with its start.
  package let startup: Window?
  /// For each member, the times at which other members read its name in the leader lock.
  let lockReadings: [String: [Instant]]

  init(_ log: IdentifiedLog) {
    self.log = log
    let (occurrences, directory, sources, contents) = (log.occurrences, log.directory, log.sources, log.contents)
    let coverage = LogCoverage(log)
    let timing = coverage.timing
    (self.coverage, self.timing) = (coverage, timing)
    startup = Window(firstStartIn: occurrences, sources: sources)
    proxies = ProxyHistory(log)
    promotions = Promotion.all(in: occurrences, directory: directory)
    let witnesses = LeadWitnesses(occurrences, directory, proxies, timing, coverage.routine)
    leadership = Leadership(witnesses, promotions: promotions, from: log.firstAt)
    implications = Implications(occurrences, leadership: leadership)
    agents = Self.each(directory) { AgentHistory(of: $0, in: occurrences, timing: timing, coverage: coverage) }
    servers = agents.reduce(into: [:]) { servers, entry in
      let (member, agent) = entry
      servers[member] = ServerHistory(of: member, in: occurrences, agent: agent, coverage: coverage, from: log.firstAt)
    }
    lockReadings = Self.lockReadings(by: agents, occurrences, directory)
    synchrony = Self.each(directory) { Track(synchronyOf: $0, in: occurrences, coverage: coverage) }
    lock = Track(lockIn: occurrences, directory: directory, coverage: coverage)
    maintenance = Track(maintenanceIn: occurrences, coverage: coverage)
    let managers = Set(contents.flatMap(\.managers))
    manager = ClusterManager(components: managers)
    // Only Patroni needs a DCS.
    let hasStore = contents.contains { !$0.stores.isEmpty }
    isManagerShown = hasStore || managers.contains { ClusterManager.agents[$0] != nil || $0 == "cnpg" }
    replication = Self.each(directory) { ReplicationHistory(of: $0, in: occurrences, coverage: coverage) }
    let outsiders = log.outsiders
    clients = ClientHistory(occurrences, outsiders: outsiders, startup: startup, logEnd: log.lastAt, coverage: coverage)
    poolers = PoolerHistory(occurrences, contents: contents, directory: directory)
    routes = RouteTracks(log, coverage: coverage, proxies: proxies, clients: clients, leadership: leadership)
    poolerPauses = PoolerPause.all(in: occurrences, sources: sources)
    store = StoreHistory(
      occurrences,
      contents: contents,
      sources: sources,
      directory: directory,
      timing: timing,
      implications
    )
    let members = directory.members.filter { [leadership] in !leadership.outsiders.contains($0) }
    stackStops =
      manager != .patroni
      ? []
      : StackStopFinder(
        members: members,
        occurrences: occurrences,
        agents: agents,
        leadership: leadership,
        store: store,
        timing: timing,
        isOfCompose: zip(sources, contents).allSatisfy { $0.isOfCompose || !$1.hasServerLines && !$1.hasAgentLines }
      ).stops()
  }

  private static func each<Value>(_ directory: MemberDirectory, _ make: (String) -> Value) -> [String: Value] {
    Dictionary(uniqueKeysWithValues: directory.members.map { ($0, make($0)) })
  }

  /// The state in which a member's server had last logged at an instant; unknown where its lines are missing.
  public func serverState(of member: String, at instant: Instant) -> ServerState {
    servers[member]?.state(at: instant) ?? .unknown
  }

  /// Whether the log has lines of the member's own agent or server from about that time; a file may be missing.
  public func isLogging(_ member: String, around instant: Instant) -> Bool {
    let around = Window(from: instant - timing.failover, to: instant + timing.failover)
    return log.occurrences.list(ofMember: member).within(around).contains(where: \.isWrittenByMember)
  }

  /// Whether the member's own agent or server logged anything.
  public func isLogging(_ member: String) -> Bool {
    agents[member]?.signs.isEmpty == false || servers[member]?.hasServerLog == true
  }

  /// A warning about the time for which neither a client nor another source has lines; nil if there is none.
  public var gapWarning: String? {
    guard let gap = clients.gaps.max(by: { $0.seconds < $1.seconds }) else { return nil }
    let others = clients.gaps.count > 1 ? ", the longest of \(clients.gaps.count) gaps" : ""
    return "No log has lines from \(gap.lowerBound.timeOfDay.prefix(8)) to \(gap.upperBound.timeOfDay.prefix(8))"
      + "\(others); silence alone is not counted as an outage."
  }

  /// A warning that names the sources without timestamps and says how to get them; nil if there are none.
  public var timesWarning: String? {
    let untimed = clients.outsiders.clients.filter { $0.value.use == .untimed }.keys.sorted()
    let all = (untimed + [proxies.undated.source].compactMap(\.self)).compactMap { log.sources[$0] }
    guard !all.isEmpty, log.firstAt.isDated else { return nil }
    let remedy = all.contains { $0.framing == .compose } ? "`docker compose logs --timestamps`" : "a log with times"
    return "The lines of \(all.prefix(4).map(\.name).list()) have no times; \(remedy) gives a better figure."
  }

  public func evidence(_ occurrence: Occurrence) -> Evidence {
    log.evidence(occurrence.event, at: coverage.hasTime(occurrence) ? occurrence.at : nil)
  }

  /// The lines of at most `limit` occurrences as evidence: the first ones and the last.
  public func evidence(_ occurrences: [Occurrence], limit: Int = 4) -> [Evidence] {
    guard occurrences.count > limit, let last = occurrences.last else { return occurrences.map(evidence) }
    return occurrences.prefix(limit - 1).map(evidence) + [evidence(last)]
  }

  /// Nil unless the source was read as a client without a parser.
  public func client(_ source: SourceID) -> SourceClient? {
    clients.outsiders.clients[source].map { client in
      let at = client.use == .untimed ? nil : client.by.at
      return SourceClient(shows: client.use, evidence: log.evidence(client.by.event, at: at))
    }
  }

  package func lastWrite(of writer: SteadyWriter) -> Evidence { log.evidence(writer.lastWrite, at: writer.lastWriteAt) }

  /// The times in which a backend for reads had no server, in time order.
  package var vacanciesOfReads: [RouteClosure] { proxies.vacancies.filter { log.topology.servesReads($0.backend) } }

  /// Whether a source is a client without a parser that only reads.
  package func isReader(_ source: SourceID) -> Bool { clients.outsiders.clients[source]?.use == .reads }

  /// The name of the program that looks after the servers, for a sentence.
  public var agentName: String { manager.agent }
}
