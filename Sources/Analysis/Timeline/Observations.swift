import Algorithms
public import Model

/// The facts in a log, grouped by subject, from which incidents are derived.
///
/// They never change. This is a class because many types hold it, and copying one reference is cheaper than copying all
/// properties.
public final class Observations: Sendable {
  public let sources: [Source]
  /// The positions among `sources`.
  let sourcesByName: [String?: [Int]]
  let chronology: Chronology
  public let directory: MemberDirectory
  let occurrences: Occurrences
  /// The lines that change no state; their positions are not comparable with those of `occurrences`.
  let remarks: [Occurrence]
  let undated: UndatedLines
  let files: LineFiles
  /// Empty unless files were given that may be this cluster's.
  public let configuration: ConfiguredCluster
  public let timing: Timing
  /// In time order.
  let promotions: [Promotion]
  public let leadership: Leadership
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
  /// In time order.
  let poolerPauses: [PoolerPause]
  public let store: StoreHistory
  /// In time order.
  package let stackStops: [StackStop]
  public let firstAt: Instant
  public let lastAt: Instant
  /// Until the cluster first works, if the log begins with its start.
  package let startup: Window?
  /// For each source, the role of the first program that logs in it.
  let firstRoles: [ComponentRole?]
  /// Of each container or unit, since only that one can be still open.
  let lastExits: [Occurrence]
  /// For each proxy or client, the arrival of its last line without a time stamp that does not tell of its end.
  let lastUnstampedArrivals: [SourceID: Int]
  /// By member, the times at which others have read its name in the leader lock.
  let lockReadings: [String: [Instant]]
  /// Where the members run, as given or as the log shows it.
  public let origin: Origin
  /// The containers or hosts whose lines were left out as those of other services.
  public let foreignServices: [String]

  /// Whether another program than a proxy names the member.
  package func isNamedBesideProxy(_ member: String) -> Bool {
    occurrences.all.contains { $0.role != .proxy && [$0.member, $0[.leader], $0[.member]].contains(member) }
  }

  public init(

    chronology: Chronology,
    sources: [Source],
    origin: Origin = Origin(),
    configured: [ConfiguredCluster] = []
  ) {
    var chronology = chronology
    let remarks = chronology.events.indices.filter { chronology.events[$0].event.kind == .remark }.map {
      chronology.events[$0]
    }
    if !remarks.isEmpty { chronology.events.removeAll { $0.event.kind == .remark } }
    SupervisedPrograms.removeOthers(from: &chronology.events)
    PoolerPause.removeRefused(from: &chronology.events)
    var events: [TimedEvent]
    (events, foreignServices) = ForeignServices.removed(from: chronology.events, sources: sources)
    let undatedAttempts = events.filter { !$0.isPlaced && $0.event.kind.isOfClient }
    let outsiders = ClientSources(judging: &events, sources: sources, besides: foreignServices) { [chronology] own in
      var without = chronology
      without.events = own
      return Observations(chronology: without, sources: sources, configured: configured)
    }
    let contents = SourceContent.all(in: events, sources: sources)
    files = LineFiles(sources: sources, events: chronology.events + remarks)
    directory = MemberDirectory(events: events, contents: contents, sources: sources, configured: configured)
    configuration = directory.configuration
    self.remarks = Self.placed(remarks, sources: sources, besides: foreignServices, directory)
    TableOrder.sort(&events, directory)
    ExitTimes.followLastLines(in: &events, directory)
    let changes = RouteChanges(in: events)
    changes.removeUndatedPromotions(from: &events)
    let routes = UndatedRoutes(events, directory: directory)
    func isPast(_ line: TimedEvent) -> Bool {
      !line.isPlaced && line.event.role == .proxy && !routes.holdingAtEnd.contains(line.event.arrival)
    }
    let pastChecks = routes.source == nil ? [] : events.filter(isPast)
    if !pastChecks.isEmpty { events.removeAll(where: isPast) }
    let pastAttempts = undatedAttempts.filter { outsiders.clients[$0.event.source]?.use == .untimed }
    // Files without events of the cluster do not extend its log.
    let sightings = zip(chronology.sightings, contents).filter { !$1.isSilent }.map(\.0)
    let first = sightings.compactMap { $0.first }.min() ?? chronology.events.first?.at ?? Instant(milliseconds: 0)
    let lastAt = max(sightings.compactMap { $0.last }.max() ?? first, events.last(where: \.isPlaced)?.at ?? first)
    self.lastAt = lastAt
    // Without a cluster's log, a client's lines are all that there is, and stay among the events.
    let hasCluster = !directory.members.isEmpty || routes.source != nil
    undated = UndatedLines(pastChecks + (hasCluster ? pastAttempts : []), listedAt: lastAt)
    UndatedLines.moveLastWords(in: &events, to: lastAt)
    let occurrences = Occurrences(events, directory: directory)
    self.sources = sources
    sourcesByName = Dictionary(grouping: sources.indices) { sources[$0].name }
    self.chronology = chronology
    self.occurrences = occurrences
    // An operator often runs in another namespace.
    let own = zip(sources, contents).filter { $1.isServers || $1.isAgents }.map(\.0)
    var origin = own.firstNonNil(\.origin) ?? origin
    origin[.namespace] = origin[.namespace] ?? Observations.namespace(in: occurrences, own.compactMap(\.viewer))
    origin.isPodman = sources.contains(where: \.isOfPodman)
    self.origin = origin

    firstAt = first
    let whole = first...max(first, lastAt)
    let routine = RoutineLines(occurrences, whole: whole)
    let timing = Timing(occurrences, routine: routine, configured: configuration)
    self.timing = timing
    var roles = [ComponentRole?](repeating: nil, count: sources.count)
    for line in occurrences.all where roles.indices.contains(line.source.index) && roles[line.source.index] == nil {
      if line.role != .runtime { roles[line.source.index] = line.role }
    }
    firstRoles = roles
    lastExits = occurrences.of(.runtimeExited).lastOfEachProgram
    lastUnstampedArrivals = lastExits.isEmpty ? [:] : Self.lastUnstampedArrivals(in: chronology.events)
    startup = Window(firstStartIn: occurrences, sources: sources)
    proxies = ProxyHistory(
      occurrences,
      directory: directory,
      timing: timing,
      undated: routes,
      undatedChange: changes.last
    )
    promotions = Promotion.all(in: occurrences, directory: directory)
    leadership = Leadership(
      LeadWitnesses(occurrences, directory, proxies, chronology.clocks, timing, routine),
      promotions: promotions,
      from: first
    )
    let coverage = LogCoverage(chronology, contents, sources: sources, routine: routine, timing: timing, whole: whole)
    self.coverage = coverage
    agents = Observations.each(directory) { AgentHistory(of: $0, in: occurrences, timing: timing, coverage: coverage) }
    servers = agents.reduce(into: [:]) { servers, agent in
      servers[agent.key] = ServerHistory(
        of: agent.key,
        in: occurrences,
        agent: agent.value,
        coverage: coverage,
        from: first
      )
    }
    lockReadings = Self.lockReadings(by: agents, occurrences, directory)
    synchrony = Observations.each(directory) { Track(synchronyOf: $0, in: occurrences, coverage: coverage) }
    lock = Track(lockIn: occurrences, directory: directory, timing: timing)
    maintenance = Track(maintenanceIn: occurrences)
    let managers = Set(contents.flatMap(\.managers))
    manager = ClusterManager(components: managers)
    // Only Patroni needs a DCS.
    let hasStore = contents.contains { !$0.stores.isEmpty }
    isManagerShown = hasStore || managers.contains { ClusterManager.agents[$0] != nil || $0 == "cnpg" }
    replication = Observations.each(directory) { ReplicationHistory(of: $0, in: occurrences, coverage: coverage) }
    clients = ClientHistory(occurrences, outsiders: outsiders, startup: startup, logEnd: lastAt, coverage: coverage)
    poolers = PoolerHistory(occurrences, clients: clients, coverage: coverage, contents: contents, directory: directory)
    poolerPauses = PoolerPause.all(in: occurrences, sources: sources)
    store = StoreHistory(occurrences, contents: contents, sources: sources, directory: directory, timing: timing)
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
        isOfCompose: own.allSatisfy(\.isOfCompose)
      ).stops()
  }

  private static func placed(
    _ remarks: [TimedEvent],
    sources: [Source],
    besides foreign: [String],
    _ directory: MemberDirectory
  ) -> [Occurrence] {
    let own = remarks.filter { !foreign.contains(sources[$0.event.source]?.name ?? "") }
    let log = OccurrenceLog(own, members: own.map { directory.member(on: $0.event) })
    return own.indices.map { Occurrence($0, in: log) }
  }

  private static func lastUnstampedArrivals(in events: [TimedEvent]) -> [SourceID: Int] {
    let lastWords: [EventKind] = [.proxyStopping, .proxyWorkerDied, .faultOther]
    let lines = events.lazy.map(\.event).filter { line in
      line.stamp == nil && line.outer == nil && [.proxy, .client].contains(line.role) && !lastWords.contains(line.kind)
    }
    return Dictionary(lines.map { ($0.source, $0.arrival) }, uniquingKeysWith: max)
  }

  private static func each<Value>(_ directory: MemberDirectory, _ make: (String) -> Value) -> [String: Value] {
    Dictionary(uniqueKeysWithValues: directory.members.map { ($0, make($0)) })
  }

  /// The state of a member's server at an instant.
  public func serverState(of member: String, at instant: Instant) -> ServerState {
    servers[member]?.state(at: instant) ?? .unknown
  }

  /// Whether the log has lines of the member's own agent or server from about that time; a file may be missing.
  public func isLogging(_ member: String, around instant: Instant) -> Bool {
    let around = Window(from: instant - timing.failover, to: instant + timing.failover)
    return occurrences.list(ofMember: member).within(around).contains(where: \.isWrittenByMember)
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

  /// Which lines would give a better figure if they had times, and how to get them; nil if there are none.
  public var timesWarning: String? {
    let untimed = clients.outsiders.clients.filter { $0.value.use == .untimed }.keys.sorted()
    let all = (untimed + [proxies.undated.source].compactMap(\.self)).compactMap { sources[$0] }
    guard !all.isEmpty, firstAt.isDated else { return nil }
    let cure = all.contains { $0.framing == .compose } ? "`docker compose logs --timestamps`" : "a log with times"
    return "The lines of \(all.prefix(4).map(\.name).list()) have no times; \(cure) gives a better figure."
  }

  public var clocks: [SourceClock] { chronology.clocks }

  public func name(of source: SourceID) -> String { sources[source]?.name ?? "?" }

  /// Only for the list of events, as conclusions come from the tracks.
  @_spi(Story) public func events(within window: Window) -> some Sequence<Occurrence> { occurrences.all.within(window) }

  /// The name of a source as that of its node; nil if it is the only one and called `stdin` or the like.
  public func node(of source: SourceID) -> String? {
    sources.count == 1 ? sources[0].nodeName(isAlone: true) : name(of: source)
  }

  /// Whether the name of a source may be a host's; `haproxy.log` names only a program.
  public func namesHost(_ source: SourceID) -> Bool {
    guard let node = node(of: source) else { return false }
    return node.contains(where: \.isNumber) || sources[source]?.nodeName(isAlone: false) != nil
  }

  /// The line of an occurrence as evidence.
  public func evidence(_ occurrence: Occurrence) -> Evidence {
    evidence(occurrence.event, at: coverage.hasTime(occurrence) ? occurrence.at : nil)
  }

  func evidence(_ line: Event, at instant: Instant?) -> Evidence {
    var evidence = Evidence(source: name(of: line.source), line: line.line, at: instant, text: line.text)
    evidence.path = files.path(of: line)
    return evidence
  }

  /// The lines of at most `limit` occurrences as evidence: the first ones and the last.
  public func evidence(_ occurrences: [Occurrence], limit: Int = 4) -> [Evidence] {
    guard occurrences.count > limit, let last = occurrences.last else { return occurrences.map(evidence) }
    return occurrences.prefix(limit - 1).map(evidence) + [evidence(last)]
  }

  /// Nil unless the source was read as a client without a parser.
  public func client(_ source: SourceID) -> SourceClient? {
    clients.outsiders.clients[source].map { client in
      let (line, at) = (client.by.event, client.use == .untimed ? nil : client.by.at)
      return SourceClient(
        shows: client.use,
        evidence: evidence(line, at: at)
      )
    }
  }

  /// Whether any line here was written on the member's node.
  public func isHeard(_ member: String) -> Bool {
    directory.source(of: member) != nil || directory.sharedSource(of: member) != nil
  }

  /// The first and the last event, of one source if one is given.
  public func edges(of source: SourceID? = nil) -> (first: Occurrence?, last: Occurrence?) {
    func isMeant(_ line: Occurrence) -> Bool { source == nil || line.source == source }
    return (occurrences.all.first(where: isMeant), occurrences.all.last(where: isMeant))
  }

  /// When a member's node first shows in the log.
  public func appearance(of member: String) -> Instant? { occurrences.list(ofMember: member).first?.at }

  /// The last sign of a member's node up to an instant.
  public func lastSign(of member: String, upTo instant: Instant) -> Occurrence? {
    occurrences.list(ofMember: member).last(upTo: instant)
  }

  public func isQuiet(in window: Window) -> Bool { occurrences.all.within(window).isEmpty }

  /// Whether the log had shown a working cluster, or an order to one, before an instant.
  public func showsCluster(before instant: Instant) -> Bool {
    let signs: [EventKind] = [
      .agentHeartbeat, .agentLockOwner, .clientWriteSucceeded, .clusterMemberListed, .operatorRequested,
      .operatorCommand,
    ]
    return occurrences.contains(signs, member: nil, in: .upTo(instant - Slack.tick))
  }

  /// The first line that names each of these members.
  public func mentions(of names: Set<String>) -> [String: Occurrence] {
    var naming: [String: Occurrence] = [:]
    for line in occurrences.all where naming.count < names.count {
      for field in [Field.leader, .candidate, .member, .name, .host] {
        if let name = line[field], names.contains(name), naming[name] == nil { naming[name] = line }
      }
    }
    return naming
  }
}
