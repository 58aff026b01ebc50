import Algorithms
import Model

/// Decides for how long a closed way stopped writes: while all ways beside it were closed, too, or a client failed on it.
struct ParallelWays {
  /// A time in which a client or a pooler's clients failed.
  private struct Failing: Timed {
    let window: Window
    /// The names of the parts that it uses, as far as its failures show them.
    let parts: Set<String>
    let isOfPooler: Bool

    var at: Instant { window.from }
  }

  private let log: IdentifiedLog
  private let proxies: ProxyHistory
  private let clients: ClientHistory
  private let leadership: Leadership
  private let address: AddressHistory
  private var topology: Topology { log.topology }
  /// When each backend of each proxy was empty.
  private var emptyTimes: [Entrance.ID: [String: RangeSet<Instant>]] = [:]
  private var closedTimes: [Entrance.ID: RangeSet<Instant>] = [:]
  /// The first line of each entrance that is not known to have run before it.
  private var beginnings: [Entrance.ID: Occurrence] = [:]
  /// In time order.
  private var failings: [Failing] = []
  private let loggedWrites: [Occurrence]
  /// Whether the members' own lines show who led; a proxy's backends may be those of several clusters.
  private let knowsLeaders: Bool

  init(
    _ log: IdentifiedLog,
    closures: [RouteClosure],
    proxies: ProxyHistory,
    clients: ClientHistory,
    leadership: Leadership,
    address: AddressHistory
  ) {
    (self.log, self.proxies, self.clients, self.leadership, self.address) = (log, proxies, clients, leadership, address)
    loggedWrites = log.occurrences.of(.serverWrote)
    knowsLeaders = !leadership.terms.isEmpty && log.contents.contains { $0.hasAgentLines || $0.hasServerLines }
    guard !closures.isEmpty else { return }
    for closure in closures {
      guard let backend = closure.backend else { continue }
      emptyTimes[closure.entrance, default: [:]][backend, default: RangeSet()].insert(contentsOf: closure.window.range)
    }
    for closure in closures where closure.isCertain {
      let lanes: [RangeSet<Instant>] = otherBackends(beside: closure)
      guard let window = whileAllClosed(lanes, from: closure.window), !isOfStandby(closure) else { continue }
      closedTimes[closure.entrance, default: RangeSet()].insert(contentsOf: window.range)
    }
    beginnings = Self.beginnings(in: log)
    for (id, first) in beginnings {
      closedTimes[id, default: RangeSet()].insert(contentsOf: Window.upTo(first.at).range)
    }
    failings = (failingClients + failingPoolers).sorted { $0.at < $1.at }
  }

  /// The closure with its effect on writes; nil if it has turned out to be none.
  func judged(_ found: RouteClosure) -> RouteClosure? {
    var closure: RouteClosure = found
    let entrances: [Entrance] = topology.alternatives(to: closure.entrance)
    if closure.backend == nil, let successor = successor(of: closure, among: entrances) {
      closure.window.to = successor.at
    }
    closure.isIdle = isOfStandby(closure)
    let ways: [RangeSet<Instant>] =
      otherBackends(beside: closure)
      + entrances.filter { !hasMissedLeader($0, during: closure) }.map {
        closedTimes[$0.id] ?? RangeSet()
      }
    let isBypassed: Bool =
      topology.entrances[closure.entrance]?.use == .reads || hasPrimaryWritten(during: closure.window)
    closure.isParallel = !ways.isEmpty || closure.isIdle || isBypassed
    guard closure.isParallel else { return judgedAlone(closure) }
    let needed: Window? = closure.isIdle ? whileLeading(closure) : closure.window
    let shared: Window? = isBypassed ? nil : needed.flatMap { whileAllClosed(ways, from: $0) }
    let proven: [Window] =
      [shared, whileHoldingAddress(closure)].compacted().map(untilNextWrite) + failures(on: closure)
    closure.blocking = proven.first?.around(proven)
    let isReplacedPod: Bool =
      closure.backend == nil && closure.blocking == nil && log.sources[closure.by.source]?.pod != nil
    return closure.blocking == nil && !closure.isCertain || isReplacedPod ? nil : closure
  }

  /// A client that writes on shows that the only way was open, whatever its log lacks.
  private func judgedAlone(_ found: RouteClosure) -> RouteClosure? {
    var closure: RouteClosure = found
    if closure.kind == .exit, log.hasClientSucceeded(after: closure.by) { return nil }
    // Only the log of a Compose project has all of its services.
    let isWhole: Bool =
      topology.entrances[closure.entrance]?.sources.contains { log.sources[$0]?.isOfCompose == true } == true
    let isNamed: Bool = log.sources.contains { $0.isOfCompose && $0.name == closure.entrance.name }
    let blocks: Bool = closure.hurtsClients ?? (closure.kind != .exit || isWhole || isNamed)
    closure.blocking = blocks ? closure.window : nil
    return blocks || closure.kind == .exit ? closure : nil
  }

  // MARK: - Other ways

  /// The part at the beginning of a window in which all of these ways are closed.
  ///
  /// If one of them closes later, that closure is the one that stops writes.
  private func whileAllClosed(_ ways: [RangeSet<Instant>], from window: Window) -> Window? {
    ways.reduce(window as Window?) { shared, way in
      let range: Range<Instant>? = way.ranges[way.ranges.partitioningIndex { $0.upperBound > window.from }...].first
      return range.flatMap { $0.contains(window.from) ? shared?.intersection(Window($0)) : nil }
    }
  }

  /// When each other backend for writes of the same proxy is closed; one with a single member, unless that leads.
  private func otherBackends(beside closure: RouteClosure) -> [RangeSet<Instant>] {
    guard let name = closure.backend else { return [] }
    return backends(of: closure.entrance).filter { $0.name != name }.compactMap { backend in
      var closed: RangeSet<Instant> = emptyTimes[closure.entrance]?[backend.name] ?? RangeSet()
      guard let member = onlyMember(of: backend) else {
        return topology.uses[backend.name] == .writes && leadsToSameCluster(backend, as: closure) ? closed : nil
      }
      guard !topology.servesReads(backend.name), knowsLeaders else { return nil }
      closed.formUnion(RangeSet(Window.always.range).subtracting(RangeSet(terms(of: member).map(\.range))))
      return closed
    }
  }

  private func leadsToSameCluster(_ other: Backend, as closure: RouteClosure) -> Bool {
    let names: [ServiceName] = backend(of: closure)?.servers.map(ServiceName.init) ?? []
    return knowsLeaders || other.servers.contains { names.contains(where: ServiceName($0).isSibling) }
  }

  private func backend(of closure: RouteClosure) -> Backend? {
    backends(of: closure.entrance).first { $0.name == closure.backend }
  }

  private func backends(of id: Entrance.ID) -> [Backend] {
    topology.backends.filter { topology.entrances.id(of: $0.proxy, as: .proxy) == id }
  }

  private func onlyMember(of backend: Backend) -> String? {
    backend.onlyServer.flatMap { log.directory.canonical("\(backend.name)/\($0)") }
  }

  private func terms(of member: String) -> [Window] {
    let terms: [LeaderTerm] = leadership.terms
    return terms.indices.filter { terms[$0].member == member }.map { place in
      Window(from: place == 0 ? Window.always.from : terms[place].from, to: terms.dropFirst(place + 1).first?.from)
    }
  }

  private func onlyMember(behind closure: RouteClosure) -> String? {
    backend(of: closure).flatMap(onlyMember)
  }

  /// Whether a backend has lost its only server, which had not led for some time.
  private func isOfStandby(_ closure: RouteClosure) -> Bool {
    guard knowsLeaders, let member = onlyMember(behind: closure) else { return false }
    let terms: [Window] = terms(of: member)
    guard otherBackends(beside: closure).isEmpty else { return !terms.contains { $0.contains(closure.window.from) } }
    // A member that passed the check after its last known term may have led again.
    let passed: TimedEvent? = backend(of: closure)?.checks.upTo(closure.window.from).last(where: \.event.confirmsRole)
    if let passed, !terms.contains(where: { $0.contains(passed.at) }) { return false }
    return !terms.contains(
      where: Window(from: closure.window.from - 2 * PatroniDefaults.ttl, to: closure.window.from).overlaps
    )
  }

  private func whileLeading(_ closure: RouteClosure) -> Window? {
    onlyMember(behind: closure).flatMap { terms(of: $0).firstNonNil(closure.window.intersection) }
  }

  /// A proxy that logged nothing while the leader changed was not at work, or its lines are missing.
  private func hasMissedLeader(_ other: Entrance, during closure: RouteClosure) -> Bool {
    guard closure.backend != nil, closure.by.isPlaced else { return false }
    let around: Window = Window(from: closure.window.from, to: closure.window.from).widened(
      bySeconds: PatroniDefaults.ttl
    )
    guard let change = leadership.terms.dropFirst().first(where: { around.contains($0.from) }),
      log.lastAt > change.from + ProxyTime.checks
    else { return false }
    return !proxies.transitions.within(around.widened(bySeconds: ProxyTime.checks)).contains {
      other.sources.contains($0.by.source)
    }
  }

  /// A start, a first server for writes, or the first line of a file or a pod, which may only continue another one.
  private static func beginnings(in log: IdentifiedLog) -> [Entrance.ID: Occurrence] {
    guard log.topology.entrances.all.count > 1 else { return [:] }
    var firsts: [Entrance.ID: Occurrence] = [:]
    for line in log.occurrences.all where line.role == .proxy || line.role == .pooler {
      if let id = log.topology.entrance(of: line), firsts[id] == nil { firsts[id] = line }
    }
    return firsts.filter { _, first in
      let source: Source? = log.sources[first.source]
      let gainsServer: Bool =
        first.kind == .proxyServerUp && first.event.fields.integer(.active) == 1
        && !log.topology.servesReads(first[.backend])
      return first.isPlaced
        && (gainsServer || [.proxyStarting, .poolerStarting].contains(first.kind) || source?.isNamedByPrefix == false
          || source?.pod != nil)
    }
  }

  /// The start of a new pod or container that has taken the place of a stopped one.
  private func successor(of closure: RouteClosure, among others: [Entrance]) -> Occurrence? {
    guard closure.window.to == nil, log.sources[closure.by.source]?.pod != nil else { return nil }
    return others.compactMap { beginnings[$0.id] }.filter { $0.at > closure.window.from }.min { $0.index < $1.index }
  }

  /// Whether the leader logged finished writes from the beginning of a window to its end.
  private func hasPrimaryWritten(during window: Window) -> Bool {
    let writes: ArraySlice<Occurrence> = loggedWrites.within(window.widened(bySeconds: -Slack.step))
    guard let last = writes.last, writes.count >= ClientSources.fewestRetries else { return false }
    return last.member == leadership.leader(at: last.at) && last.at + Horizon.calm >= window.to ?? log.lastAt
  }

  private func whileHoldingAddress(_ closure: RouteClosure) -> Window? {
    guard !closure.isIdle, closure.isCertain else { return nil }
    return address.holding(by: closure.entrance.name, at: closure.window.from).flatMap(closure.window.intersection)
      .flatMap { $0.seconds ?? .infinity > Slack.step ? $0 : nil }
  }

  private func untilNextWrite(_ window: Window) -> Window {
    Window(from: window.from, to: window.to ?? clients.writesSucceeded.first(after: window.from + Slack.step)?.at)
  }

  // MARK: - Clients

  /// The parts of a closure in which a client failed that began to fail with it, and is not known to use another way.
  private func failures(on closure: RouteClosure) -> [Window] {
    let others = Set(topology.alternatives(to: closure.entrance).map(\.id.name))
    // A proxy notices a lost server long after the clients, and a killed one logs only its next start.
    let isDatedByStart: Bool = [.proxyStarting, .poolerStarting].contains(closure.by.kind)
    let lead: Double =
      closure.backend != nil
      ? 2 * PatroniDefaults.ttl : isDatedByStart ? Horizon.memory : Slack.report + clients.longestPause
    let onset = Window(
      from: closure.by.earliest - lead,
      to: max(closure.window.from, closure.by.latest) + ProxyTime.poolerAttempt
    )
    return failings.within(onset).compactMap { failing in
      let usesOther: Bool = !failing.parts.contains(closure.entrance.name) && !failing.parts.isDisjoint(with: others)
      guard !usesOther, !failing.isOfPooler || closure.entrance.role == .proxy else { return nil }
      guard !closure.isIdle || whileLeading(closure) != nil || failing.at >= closure.window.from - Slack.report else {
        return nil
      }
      let reach = Window(
        from: min(failing.at, max(closure.window.from, failing.at - ProxyTime.poolerAttempt)),
        to: failing.window.to
      )
      return reach.intersection(closure.window)
    }
  }

  private var failingClients: [Failing] {
    func parts(of source: SourceID?) -> Set<String> {
      Set(source.flatMap { clients.outsiders.clients[$0] }?.route.parts.map(\.name) ?? [])
    }
    let outages: [ClientOutage] = clients.outages.of(.write, overlapping: .always).filter { !$0.isBeforeFirstUse }
    let runs: [[Occurrence]] = clients.errorRuns.filter { run in
      run.isLasting
        && clients.outsiders.clients[run[0].source].map { !$0.mayUseOtherService && $0.otherHost == nil } ?? true
    }
    return outages.map { Failing(window: $0.window, parts: parts(of: $0.failures.first?.source), isOfPooler: false) }
      + runs.map { Failing(window: window(of: $0), parts: parts(of: $0[0].source), isOfPooler: false) }
  }

  /// An idle pooler that has lost its proxy fails no write, so only the clients that it sends away count.
  private var failingPoolers: [Failing] {
    let refusals: [Occurrence] = log.occurrences.of(.poolerClientFailed).filter {
      [.serverLogin, .waitTimeout, .loginTimeout].contains($0.reason)
    }
    return Dictionary(grouping: refusals, by: topology.entrance).flatMap { id, own -> [Failing] in
      let parts = Set(id.flatMap { topology.entrances[$0]?.leadsTo } ?? [])
      return own.runs().filter(\.isLasting).map { Failing(window: window(of: $0), parts: parts, isOfPooler: true) }
    }
  }

  private func window(of run: [Occurrence]) -> Window {
    let last: Occurrence = run[run.count - 1]
    return Window(from: run[0].at, to: log.lastAt <= last.at + run.lull ? nil : last.at)
  }
}

extension IdentifiedLog {
  /// Whether a client has succeeded well after a line; a request that began earlier may end a moment after the line.
  func hasClientSucceeded(after line: Occurrence) -> Bool {
    // A reader without a parser may use another route.
    let read: Occurrence? = occurrences.last(.clientReadSucceeded).flatMap {
      outsiders.clients[$0.source] == nil ? $0 : nil
    }
    return [occurrences.last(.clientWriteSucceeded), read].contains { $0.map { $0.at >= line.at + Slack.step } == true }
  }
}
