import Algorithms
public import Model

/// The first stage: the cluster's lines in time order, and the member on whose node each was written.
///
/// This is a class because many types hold it, and copying one reference is cheaper than copying all properties.
public final class IdentifiedLog: Sendable {
  public let sources: [Source]
  /// The positions among `sources`.
  let sourcesByName: [String?: [Int]]
  /// For each source, the programs that log in it.
  let contents: [SourceContent]
  let chronology: Chronology
  public let directory: MemberDirectory
  public let topology: Topology
  /// The sources of foreign and unplaced parts.
  package let leftOutSources: Set<SourceID>
  let occurrences: Occurrences
  /// The lines that change no state; their positions are not comparable with those of `occurrences`.
  let remarks: [Occurrence]
  let undated: UndatedLines
  let undatedRoutes: UndatedRoutes
  let routeChanges: RouteChanges
  /// The clients without a parser.
  let outsiders: ClientSources
  let files: LineFiles
  /// Empty unless files were given that may be this cluster's.
  public let configuration: ConfiguredCluster
  public let firstAt: Instant
  public let lastAt: Instant
  /// For each source, the role of the first program that logs in it.
  let firstRoles: [ComponentRole?]
  /// For each proxy or client, the arrival number of its last undated line, not counting lines about its own exit.
  let lastUnstampedArrivals: [SourceID: Int]
  /// Where the members run, as given or as the log shows it.
  public let origin: Origin

  /// `observe` runs all stages on a log without its unknown clients, whose lines are then compared with the result.
  init(_ own: OwnLines, origin: Origin, observe: (OwnLines) -> Observations) {
    var chronology = own.chronology
    let (sources, directory, topology) = (own.sources, own.directory, own.topology)
    (self.directory, self.topology, leftOutSources) = (directory, topology, own.leftOut)
    let remarks = chronology.events.indices.filter { chronology.events[$0].event.kind == .remark }.map {
      chronology.events[$0]
    }
    if !remarks.isEmpty { chronology.events.removeAll { $0.event.kind == .remark } }
    PoolerPause.removeRefused(from: &chronology.events)
    ProxyStarts.removeFailed(from: &chronology.events)
    var events: [TimedEvent] = chronology.events
    let undatedAttempts = events.filter { !$0.isPlaced && $0.event.kind.isOfClient }
    let outsiders = ClientSources(judging: &events, sources: sources, topology: topology) { observe(own.keeping($0)) }
    let contents = SourceContent.all(in: events, sources: sources)
    files = LineFiles(sources: sources, events: chronology.events + remarks)
    configuration = directory.configuration
    self.remarks = Self.placed(remarks, directory)
    TableOrder.sort(&events, directory)
    ExitTimes.followLastLines(in: &events, directory)
    let changes = RouteChanges(in: events, topology: topology)
    changes.removeUndatedPromotions(from: &events)
    let routes = UndatedRoutes(events, directory: directory, topology: topology)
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
    UndatedLines.moveFinalProxyLines(in: &events, to: lastAt, topology: topology)
    let occurrences = Occurrences(events, directory: directory)
    (self.sources, self.chronology, self.occurrences, firstAt) = (sources, chronology, occurrences, first)
    sourcesByName = Dictionary(grouping: sources.indices) { sources[$0].name }
    // A Kubernetes operator often runs in another namespace, so only the members' sources give the origin.
    let nodes = zip(sources, contents).filter { $1.hasServerLines || $1.hasAgentLines }.map(\.0)
    var origin = nodes.firstNonNil(\.origin) ?? origin
    origin[.namespace] = origin[.namespace] ?? Self.namespace(in: occurrences, nodes.compactMap(\.viewer))
    origin.isPodman = sources.contains(where: \.isOfPodman)
    self.origin = origin

    (self.contents, self.outsiders, undatedRoutes, routeChanges) = (contents, outsiders, routes, changes)
    var roles = [ComponentRole?](repeating: nil, count: sources.count)
    for line in occurrences.all where roles.indices.contains(line.source.index) && roles[line.source.index] == nil {
      if line.role != .runtime { roles[line.source.index] = line.role }
    }
    firstRoles = roles
    lastUnstampedArrivals =
      occurrences.contains(.runtimeExited) ? Self.lastUnstampedArrivals(in: chronology.events) : [:]
  }

  /// The remarks with their members.
  private static func placed(_ remarks: [TimedEvent], _ directory: MemberDirectory) -> [Occurrence] {
    let log = OccurrenceLog(remarks, members: remarks.map { directory.member(on: $0.event) })
    return remarks.indices.map { Occurrence($0, in: log) }
  }

  private static func lastUnstampedArrivals(in events: [TimedEvent]) -> [SourceID: Int] {
    let exitKinds: [EventKind] = [.proxyStopping, .proxyWorkerDied, .faultOther]
    let lines = events.lazy.map(\.event).filter { line in
      line.stamp == nil && line.outer == nil && [.proxy, .client].contains(line.role) && !exitKinds.contains(line.kind)
    }
    return Dictionary(lines.map { ($0.source, $0.arrival) }, uniquingKeysWith: max)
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

  func evidence(_ line: Event, at instant: Instant?) -> Evidence {
    var evidence = Evidence(source: name(of: line.source), line: line.line, at: instant, text: line.text)
    evidence.path = files.path(of: line)
    return evidence
  }

  /// Whether any line here was written on the member's node.
  public func isHeard(_ member: String) -> Bool {
    directory.source(of: member) != nil || directory.sharedSource(of: member) != nil
  }

  /// Whether another program than a proxy names the member.
  package func isNamedBesideProxy(_ member: String) -> Bool {
    occurrences.all.contains { $0.role != .proxy && [$0.member, $0[.leader], $0[.member]].contains(member) }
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
