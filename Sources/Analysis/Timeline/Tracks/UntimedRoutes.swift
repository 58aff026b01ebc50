import Algorithms
import Model

/// The lines of proxies that have an order but no times, as in a saved Compose log.
///
/// The last of them are the route's state at the end. The earlier ones are matched in order with the primaries.
struct UntimedRoutes: Sendable {
  /// A time in which a backend for writes had no server.
  private struct Gap {
    var loss: Event
    /// The member that ended it, if its name is known.
    var member: String?
  }

  private(set) var source: SourceID?
  private(set) var readBackends: Set<String> = []
  /// The place of each proxy's last start among the lines.
  private(set) var lastStarts: [SourceID: Int] = [:]
  /// Each proxy's last line about a new worker.
  private(set) var lastForks: [SourceID: Event] = [:]
  /// The last loss of the route that no primary's start accounts for.
  private(set) var unexplained: Event?
  /// The losses that a member ended by becoming the leader at this time.
  private(set) var explained: [(loss: Event, ledAt: Instant)] = []
  /// The last change of the primary that nothing but these lines shows.
  private(set) var undatedChange: (down: Event, up: Event)?
  /// How often a proxy was started again.
  let restarts: Int

  /// Leaves of these lines only those that still hold at the end.
  init(taking events: inout [TimedEvent], directory: MemberDirectory) {
    restarts = Self.restarts(in: events)
    undatedChange = RouteChanges(in: events).place(in: &events)
    let places = events.indices.filter { !events[$0].isPlaced && events[$0].event.role == .proxy }
    guard !places.isEmpty else { return }
    let leaders = events.of([.agentHeartbeat, .leaderAcquired, .bootstrapSucceeded]).filter {
      $0.kind != .agentHeartbeat || $0.statedRole == .leader
    }.compactMap(directory.member(on:))
    let starts = events.filter { [.leaderAcquired, .bootstrapSucceeded].contains($0.event.kind) }.map {
      (member: directory.member(on: $0.event), at: $0.at)
    }
    var lasting = Set<Int>()
    let proxies = Dictionary(grouping: places.map { events[$0].event }, by: \.source)
    for (source, lines) in proxies.sorted(by: { $0.key < $1.key }) {
      self.source = self.source ?? source
      lastStarts[source] = lines.last { $0.kind == .proxyStarting }?.arrival
      lastForks[source] = lines.last { $0.kind == .proxyStarting && $0[.pid] != nil }
      let run = lines[(lines.lastIndex { $0.kind == .proxyStarting }.map { $0 + 1 } ?? 0)...]
      let checks = lines.filter { [.proxyServerUp, .proxyServerDown, .proxyNoServer].contains($0.kind) }
      let backends = Dictionary(grouping: checks) { $0[.backend] ?? "" }
      readBackends.formUnion(Self.forReads(backends, leaders: leaders, directory))
      // Alerts and stops that a later check has followed are over.
      lasting.formUnion(run.suffix { $0[.backend] == nil }.filter { $0.kind.routine == .never }.map(\.arrival))
      let ofRun = Set(run.map(\.arrival))
      for (backend, changes) in backends.sorted(by: { $0.key < $1.key }) {
        let current = changes.filter { ofRun.contains($0.arrival) }
        if readBackends.contains(backend) {
          lasting.formUnion(Self.lostStandbys(in: current).map(\.arrival))
        } else if !ProxyHistory.isOfOtherProgram(backend, server: changes.firstNonNil { $0[.server] } ?? "") {
          lasting.formUnion(current.suffix { $0.kind != .proxyServerUp }.filter(\.emptiesBackend).map(\.arrival))
          match(Self.gaps(in: current, directory), with: starts[...])
        }
      }
    }
    events.removeAll { !$0.isPlaced && $0.event.role == .proxy && !lasting.contains($0.event.arrival) }
  }

  /// A reload forks a worker with a new process ID, while a container that starts again uses the same one.
  private static func restarts(in events: [TimedEvent]) -> Int {
    let forks = events.filter { !$0.isPlaced && $0.event.kind == .proxyStarting && $0.event[.pid] != nil }
    return forks.count - Set(forks.map { [$0.event.source: $0.event[.pid]] }).count
  }

  /// A neutral name is a backend for reads if members that never led, or several at once, pass its check.
  private static func forReads(_ backends: [String: [Event]], leaders: [String], _ directory: MemberDirectory)
    -> [String]
  {
    let led = Set(leaders)
    func member(_ line: Event) -> String? { line[.server].flatMap(directory.canonical) }
    func dropsLeader(_ changes: [Event]) -> Bool {
      changes.last { member($0) != nil && member($0) == leaders.last }?.kind == .proxyServerDown
    }
    let isRouted = backends.contains { !ProxyHistory.isForReads($0) && !dropsLeader($1) }
    return backends.filter { backend, changes in
      if let isForWrites = directory.configuration.backends[backend] { return !isForWrites }
      guard ProxyHistory.lastRole(in: backend) == nil else { return ProxyHistory.isForReads(backend) }
      let ups = changes.filter { $0.kind == .proxyServerUp && $0.reason == .check }
      return backends.count > 1 && !led.isEmpty
        && (ups.contains { member($0).map { !led.contains($0) } ?? false } || isRouted && dropsLeader(changes)
          || ups.last?.fields.integer(.active) ?? 0 > 1)
    }.map(\.key)
  }

  /// Servers that had passed the check for standbys, and no longer answer it.
  private static func lostStandbys(in changes: [Event]) -> [Event] {
    Dictionary(grouping: changes) { $0[.server] }.values.compactMap { own in
      let isLost = own.contains { $0.kind == .proxyServerUp } && own.last?.kind == .proxyServerDown
      return isLost && own.last?.deniesRole == false ? own.last : nil
    }
  }

  private static func gaps(in changes: [Event], _ directory: MemberDirectory) -> [Gap] {
    var gaps: [Gap] = []
    var loss: Event?
    for line in changes {
      if line.emptiesBackend { loss = loss ?? line }
      guard line.kind == .proxyServerUp, line.reason == .check, let lost = loss.take() else { continue }
      gaps.append(Gap(loss: lost, member: line[.server].flatMap(directory.canonical)))
    }
    return gaps
  }

  /// Each gap must end with a member that became the leader, in that order.
  private mutating func match(_ gaps: [Gap], with starts: ArraySlice<(member: String?, at: Instant)>) {
    // With fewer gaps than leaders, a gap may belong to an earlier one.
    let isCertain = gaps.count >= starts.count
    var starts = starts
    for gap in gaps.reversed() {
      guard let match = starts.lastIndex(where: { gap.member == nil || $0.member == gap.member }) else {
        unexplained = gaps.last?.loss
        return
      }
      if isCertain { explained.append((gap.loss, starts[match].at)) }
      starts = starts[..<match]
    }
  }
}
