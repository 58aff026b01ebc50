import Algorithms
import Model

/// What the lines of proxies show that have an order but no times, as in a saved Compose log.
struct UndatedRoutes: Sendable {
  /// The first proxy with such lines.
  private(set) var source: SourceID?
  private(set) var readBackends: Set<String> = []
  /// The arrival numbers of the lines whose state still holds at the end of the proxy's log.
  private(set) var holdingAtEnd: Set<Int> = []
  /// The lines in which a backend for writes lost its last server, and had one again later.
  private(set) var losses: [Event] = []
  /// The starts of a proxy that had run before.
  private(set) var restarts: [Event] = []
  private var hadLeader = false

  /// `events` are those of all programs.
  init(_ events: [TimedEvent], directory: MemberDirectory) {
    let undated = events.indices.filter { !events[$0].isPlaced && events[$0].event.role == .proxy }
    guard !undated.isEmpty else { return }
    let leaders = events.of([.agentHeartbeat, .leaderAcquired, .bootstrapSucceeded]).filter {
      $0.kind != .agentHeartbeat || $0.statedRole == .leader
    }.compactMap(directory.member(on:))
    // Without a new leader in the log, the cluster worked whenever a proxy started.
    hadLeader = !leaders.isEmpty && events.of([.leaderAcquired, .bootstrapSucceeded]).isEmpty
    let proxies = Dictionary(grouping: undated.map { events[$0].event }, by: \.source)
    source = proxies.keys.min()
    for (_, lines) in proxies.sorted(by: { $0.key < $1.key }) { read(lines, leaders: leaders, directory) }
  }

  private mutating func read(_ lines: [Event], leaders: [String], _ directory: MemberDirectory) {
    restarts += ProxyStarts.restarts(among: lines)
    let starts = lines.filter { $0.kind == .proxyStarting }.map(\.arrival)
    let lastRun = lines.suffix { $0.kind != .proxyStarting }
    let checks = lines.filter(Self.isCheck)
    let served = lines.filter { $0.kind == .proxySessionEnded && $0.reason == nil }.map(\.arrival)
    let backends = Dictionary(grouping: checks) { $0[.backend] ?? "" }
    readBackends.formUnion(Self.forReads(backends, leaders: leaders, directory))
    // Alerts and stops that a later check has followed are over.
    var holding = lastRun.suffix { !Self.isCheck($0) }.filter { $0.kind.routine == .never }
    for (backend, changes) in backends.sorted(by: { $0.key < $1.key }) {
      let current = Array(changes.suffix { $0.arrival > (starts.last ?? -1) })
      if readBackends.contains(backend) {
        holding += Self.lostStandbys(in: current)
      } else if !ProxyHistory.isOfOtherProgram(backend, server: changes.firstNonNil { $0[.server] } ?? "") {
        let open = current.suffix { $0.kind != .proxyServerUp }
        holding += open.filter(\.emptiesBackend)
        losses += lossesOfLastServer(in: changes.dropLast(open.count), starts: starts, served: served)
      }
    }
    holdingAtEnd.formUnion(holding.map(\.arrival))
  }

  private static func isCheck(_ line: Event) -> Bool {
    [.proxyServerUp, .proxyServerDown, .proxyNoServer].contains(line.kind)
  }

  /// The backends for reads; a neutral name counts if members that never led, or several at once, pass its check.
  private static func forReads(_ backends: [String: [Event]], leaders: [String], _ directory: MemberDirectory)
    -> [String]
  {
    let led = Set(leaders)
    func member(_ line: Event) -> String? { line[.server].flatMap(directory.canonical) }
    func dropsLeader(_ changes: [Event]) -> Bool {
      changes.last { member($0) != nil && member($0) == leaders.last }?.kind == .proxyServerDown
    }
    // One backend is for writes, and a name may rule out the others.
    let candidates = backends.keys.count { !ProxyHistory.isForReads($0) }
    let isLeaderRouted = backends.contains { !ProxyHistory.isForReads($0) && !dropsLeader($1) }
    let hasServer = backends.contains { !ProxyHistory.isForReads($0) && $1.last?.confirmsRole == true }
    return backends.filter { backend, changes in
      if let isForWrites = directory.configuration.backends[backend] { return !isForWrites }
      guard ProxyHistory.lastRole(in: backend) == nil else { return ProxyHistory.isForReads(backend) }
      let ups = changes.filter { $0.kind == .proxyServerUp && $0.reason == .check }
      // Without a known leader, an empty backend proves no outage while another candidate for writes has a server.
      if led.isEmpty { return changes.last?.emptiesBackend == true && hasServer }
      guard candidates > 1 else { return false }
      let admitsStandby = ups.contains { member($0).map { !led.contains($0) } ?? false }
      let admitsSeveral = (ups.last?.fields.integer(.active) ?? 0) > 1
      return admitsStandby || admitsSeveral || isLeaderRouted && dropsLeader(changes)
    }.map(\.key)
  }

  /// Servers that had passed the check for standbys, and no longer answer it.
  private static func lostStandbys(in changes: [Event]) -> [Event] {
    Dictionary(grouping: changes) { $0[.server] }.values.compactMap { own in
      let isLost = own.contains { $0.kind == .proxyServerUp } && own.last?.kind == .proxyServerDown
      return isLost && own.last?.deniesRole == false ? own.last : nil
    }
  }

  /// A proxy that starts before the cluster has no server until its first UP, which is no loss.
  ///
  /// Beside a working primary it logs no UP, as it takes its servers for available at the start. `starts` and `served`
  /// are the arrivals of its starts and of the sessions that got a server.
  private func lossesOfLastServer(in changes: ArraySlice<Event>, starts: [Int], served: [Int]) -> [Event] {
    var losses: [Event] = []
    var hasServer: Bool? = true
    var run = 0
    var checksOfRun: ArraySlice<Event> = changes
    for (place, line) in zip(changes.indices, changes) {
      let started = starts.partitioningIndex { $0 > line.arrival }
      if exchange(&run, with: started) != started { (hasServer, checksOfRun) = (nil, changes[place...]) }
      if line.kind == .proxyServerUp { hasServer = true }
      guard line.emptiesBackend else { continue }
      let lastSession = served[..<served.partitioningIndex { $0 > line.arrival }].last
      let hadServed: Bool = started > 0 && lastSession ?? -1 > starts[started - 1]
      let hadPrimary: Bool = hadLeader && line.kind == .proxyServerDown && line.reason == .check
      let isLoss: Bool = exchange(&hasServer, with: false) ?? (hadPrimary || hadServed)
      if isLoss, hadServed || !Self.isFailedFirstRound(checksOfRun[...place]) { losses.append(line) }
    }
    return losses
  }

  /// Whether a proxy took several servers for available, and none of them answered its first check.
  private static func isFailedFirstRound(_ checks: ArraySlice<Event>) -> Bool {
    guard let first = checks.first, first.fields.integer(.active) ?? 0 > 0 else { return false }
    return checks.allSatisfy { $0.kind == .proxyServerDown && !$0.isAnsweredCheck }
  }
}
