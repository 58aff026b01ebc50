import Algorithms
import Model

/// What the lines of proxies show that have an order but no times, as in a saved Compose log.
struct UndatedRoutes: Sendable {
  /// The first proxy with such lines.
  private(set) var source: SourceID?
  /// The arrival numbers of the lines whose state still holds at the end of the proxy's log.
  private(set) var holdingAtEnd: Set<Int> = []
  /// The lines in which a backend for writes lost its last server, and had one again later.
  ///
  /// Of parallel proxies, they are those of the one with the fewest, as only a loss in all of them stops writes.
  private(set) var losses: [Event] = []
  /// The starts of the only proxy after it had run before.
  private(set) var restarts: [Event] = []
  private var hadLeader = false

  /// `events` are those of all programs.
  init(_ events: [TimedEvent], directory: MemberDirectory, topology: Topology) {
    let undated = events.indices.filter { !events[$0].isPlaced && events[$0].event.role == .proxy }
    guard !undated.isEmpty else { return }
    let leaders = events.of([.agentHeartbeat, .leaderAcquired, .bootstrapSucceeded]).filter {
      $0.kind != .agentHeartbeat || $0.statedRole == .leader
    }.compactMap(directory.member(on:))
    // Without a new leader in the log, the cluster worked whenever a proxy started.
    hadLeader = !leaders.isEmpty && events.of([.leaderAcquired, .bootstrapSucceeded]).isEmpty
    let proxies = Dictionary(grouping: undated.map { events[$0].event }, by: \.source)
    source = proxies.keys.min()
    let all: [[Event]] = proxies.sorted { $0.key < $1.key }.map { read($0.value, topology) }
    let isSingle: Bool = topology.isSingle(source.flatMap { topology.entrances.id(of: $0, as: .proxy) })
    losses = isSingle ? all.flatMap(\.self) : all.min { $0.count < $1.count } ?? []
    if !isSingle { restarts = [] }
  }

  /// Returns the losses of one proxy.
  private mutating func read(_ lines: [Event], _ topology: Topology) -> [Event] {
    restarts += ProxyStarts.restarts(among: lines)
    let starts = lines.filter { $0.kind == .proxyStarting }.map(\.arrival)
    let lastRun = lines.suffix { $0.kind != .proxyStarting }
    let served = lines.filter { $0.kind == .proxySessionEnded && $0.reason == nil }.map(\.arrival)
    let backends = Dictionary(grouping: lines.filter(\.isChangeOfBackend)) { $0[.backend] ?? "" }
    // Alerts and stops that a later check has followed are over.
    var holding = lastRun.suffix { !$0.isChangeOfBackend }.filter { $0.kind.routine == .never }
    var losses: [[Event]] = []
    for (backend, changes) in backends.sorted(by: { $0.key < $1.key }) {
      var current = Array(changes.suffix { $0.arrival > (starts.last ?? -1) })
      // A new worker that logs no check has kept its servers DOWN, unless it serves a session.
      if current.isEmpty, served.last ?? -1 < starts.last ?? -1, !topology.servesReads(backend) { current = changes }
      guard !topology.servesReads(backend) else {
        holding += Self.lostStandbys(in: current)
        continue
      }
      let open = current.suffix { $0.kind != .proxyServerUp }
      holding += open.filter(\.emptiesBackend)
      losses.append(lossesOfLastServer(in: changes.dropLast(open.count), starts: starts, served: served))
    }
    holdingAtEnd.formUnion(holding.map(\.arrival))
    return losses.min { $0.count < $1.count } ?? []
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
