import Algorithms
import Model

extension CausalPairs {
  /// Pairs of lines that can only be in one order.
  ///
  /// Needs times with their dates and zones, to leave out lines that are far apart.
  func orderings() -> [CausalPair] {
    let takers = takers()
    let near = (operatorRequests() + elections() + shutdowns() + routes(takers)).filter { pair in
      guard let earlier = time(pair.earlier), let later = time(pair.later) else { return false }
      return abs(later - earlier) <= 15_000
    }
    // A timeline's number tells its promotion from any other.
    return withoutUnrelated(leaderships(takers), areSeenByAll: true) + timelines() + demotions(takers)
      + withoutUnrelated(interruptions() + endsOfStream(), areSeenByAll: false) + near + launches()
  }

  // MARK: The leader lock

  /// A member's source, its name, and the marks at which it takes the lock.
  private typealias Taker = (source: Int, name: String, takings: [Int])

  /// The members that take the lock, by the names that their Patroni says most often.
  private func takers() -> [Taker] {
    let beats = bySource(marks(of: .agentHeartbeat, .agentLockOwner))
    let takings = marks(of: .leaderAcquired).filter { [nil, .lock].contains(event($0).reason) }
    return bySource(takings).sorted { $0.key < $1.key }.compactMap { source, takings in
      let names = beats[source, default: []].compactMap { event($0)[.name] }
      let counts = Dictionary(names.map { ($0, 1) }, uniquingKeysWith: +)
      return counts.max { ($0.value, $1.key) < ($1.value, $0.key) }.map { (source, $0.key, takings) }
    }
  }

  /// No member names the new leader before it has taken the lock.
  ///
  /// The tolerances allow for a leader that reports the lock late, and for others that report an old state.
  private func leaderships(_ takers: [Taker]) -> [CausalPair] {
    let changes = changesOfLeader()
    var pairs: [CausalPair] = []
    for (leader, name, takings) in takers {
      for (witness, seen) in changes.enumerated() where witness != leader {
        let changes = seen.filter { $0.leader == name }
        guard changes.count == takings.count else { continue }
        for (taking, change) in zip(takings, changes) {
          pairs.append(.order(taking, change.new, minimumDelay: -1000))
          pairs.append(.order(change.old, taking, minimumDelay: -2500))
        }
      }
    }
    return pairs
  }

  /// A leader without the DCS steps down before its lock expires.
  ///
  /// It may be late with that, so this counts only if the lock also seems to be taken while it was still renewed.
  private func demotions(_ takers: [Taker]) -> [CausalPair] {
    guard let taking = takers.only?.takings.only, let taken = time(taking) else { return [] }
    let beats = bySource(marks(of: .agentHeartbeat))
    let steps = bySource(marks(of: .leaderDemoting).filter { event($0).reason == .dcs })
    return steps.sorted { $0.key < $1.key }.compactMap { leader, steps in
      guard let step = steps.first, table.marks[step].input != table.marks[taking].input,
        let beat = beats[leader]?.before(step).last, event(beat).statedRole == .leader,
        let renewed = time(beat), let demoted = time(step),
        Double(demoted - renewed) / 1000 <= PatroniDefaults.ttl,
        (-PatroniDefaults.shortestLock...PatroniDefaults.longestSkew).contains(Double(renewed - taken) / 1000),
        beats[source(taking)]?.before(taking).last.map({ event($0)[.leader] == event(beat)[.name] }) == true
      else { return nil }
      return CausalPair(earlier: step, later: taking, minimumDelay: 0, maximumDelay: 30_000, weight: 3)
    }
  }

  /// Where each source begins to name another leader, in order.
  private func changesOfLeader() -> [[(old: Int, new: Int, leader: String)]] {
    var last = [(mark: Int, trusted: Int, leader: String)?](repeating: nil, count: table.sources.count)
    var changes = [[(old: Int, new: Int, leader: String)]](repeating: [], count: table.sources.count)
    for mark in marks(of: .agentHeartbeat, .agentLockOwner) {
      guard let leader = namedLeader(event(mark)) else { continue }
      let witness = source(mark)
      var trusted = mark
      if let before = last[witness], before.leader != leader {
        changes[witness].append((before.trusted, mark, leader))
      } else if let before = last[witness], hasStoodStill(from: before.mark, to: mark) {
        // A Patroni that wakes up finishes its round with what it had read before the pause.
        trusted = before.mark
      }
      last[witness] = (mark, trusted, leader)
    }
    return changes
  }

  private func hasStoodStill(from earlier: Int, to later: Int) -> Bool {
    guard event(later).folded == nil, let start = time(earlier), let end = time(later) else { return false }
    return Double(end - start) / 1000 > PatroniDefaults.lateRound
  }

  /// A leader that was frozen still believes that it leads, so only a renewed lock counts.
  private func namedLeader(_ event: Event) -> String? {
    let name = event[.name]
    guard let leader = event[.leader] else { return event.statedRole == .leader ? name : nil }
    return event.kind == .agentLockOwner && leader == name ? nil : leader
  }

  // MARK: Timelines

  /// No member names a timeline before the promoted server has chosen it.
  ///
  /// A timeline that two members chose is ambiguous, and left out.
  private func timelines() -> [CausalPair] {
    func byTimeline(_ marks: [Int]) -> [String: [Int]] {
      Dictionary(grouping: marks) { event($0)[.timeline] ?? "" }
    }
    let chosen = byTimeline(marks(of: .timelineSelected))
    let mentions = byTimeline(marks(of: .timelineOfLeader, .timelineFetching, .replicationStreaming))
    return chosen.sorted { $0.key < $1.key }.flatMap { timeline, choices -> [CausalPair] in
      guard !timeline.isEmpty, choices.count == 1, let choice = choices.first else { return [] }
      var witnesses = Set([source(choice)])
      return (mentions[timeline] ?? []).filter { witnesses.insert(source($0)).inserted }
        .map { .order(choice, $0, minimumDelay: -100) }
    }
  }

  // MARK: Others

  /// Patroni logs the process ID of the server that it starts, so the two logs are of one host and one clock.
  ///
  /// Containers reuse process IDs, so the ID must be unique within five minutes. The pair outweighs pairs that are
  /// found by counting outages, which may agree by chance.
  private func launches() -> [CausalPair] {
    func byProcess(_ kind: EventKind, _ process: (Event) -> Int?) -> [Int?: [Int]] {
      Dictionary(grouping: marks(of: kind).sorted { time($0) ?? 0 < time($1) ?? 0 }) { process(event($0)) }
    }
    func only(of marks: [Int], near instant: Int64) -> Int? {
      let reach = Int64(PatroniDefaults.longestSkew * 1000)
      let later = marks[marks.partitioningIndex { time($0) ?? 0 >= instant - reach }...]
      let near = later.prefix(2).filter { time($0) ?? 0 <= instant + reach }
      return near.count == 1 ? near.first : nil
    }
    let starts = byProcess(.serverStarting, \.processID)
    let launches = byProcess(.serverLaunched) { $0.fields.integer(.pid) }
    let delays: ClosedRange<Int64> = -500...3000
    return marks(of: .serverLaunched).compactMap { launch in
      guard let process = event(launch).fields.integer(.pid), let launched = time(launch),
        only(of: launches[process, default: []], near: launched) == launch,
        let start = only(of: starts[process, default: []], near: launched), source(start) != source(launch),
        let started = time(start), delays.contains(launched - started)
      else { return nil }
      return CausalPair(
        earlier: start,
        later: launch,
        minimumDelay: delays.lowerBound,
        maximumDelay: delays.upperBound,
        weight: 12
      )
    }
  }

  private func operatorRequests() -> [CausalPair] {
    matched(marks(of: .operatorRequested), marks(of: .operatorProceeding)) { $0[.action] }
      .map { CausalPair(earlier: $0.left, later: $0.right, minimumDelay: -20) }
  }

  /// No etcd member names the leader of a term before its election.
  private func elections() -> [CausalPair] {
    let started = Dictionary(grouping: marks(of: .dcsElectionStarted), by: { event($0)[.term] ?? "" })
    return marks(of: .dcsLeaderElected).compactMap { elected in
      guard let term = event(elected)[.term], let candidates = started[term], candidates.count == 1,
        source(candidates[0]) != source(elected)
      else { return nil }
      return CausalPair(earlier: candidates[0], later: elected, minimumDelay: -20)
    }
  }

  /// Without the streams that only ended with their timeline, and went on at once with the next one.
  var lostStreams: [Int] {
    let lines = bySource(marks(of: .replicationTerminated, .timelineFetching, .replicationStreaming)).values
    let switches = lines.flatMap { $0.adjacentPairs() }.filter { end, next in
      event(next).kind != .replicationTerminated && (time(next) ?? 0) - (time(end) ?? 0) < 500
    }
    let switched = Set(switches.map(\.0))
    return marks(of: .replicationTerminated, .replicationBroken).filter { !switched.contains($0) }
  }

  /// A standby's stream ends after its primary was told to stop.
  private func shutdowns() -> [CausalPair] {
    matched(marks(of: .serverShutdownRequested), lostStreams) { _ in "" }
      .map { CausalPair(earlier: $0.left, later: $0.right, minimumDelay: -20) }
  }

  /// A primary ends its standbys' streams just before it is down.
  ///
  /// If both sides report the same number, they belong together in order.
  private func endsOfStream() -> [CausalPair] {
    let ends = bySource(lostStreams.filter { event($0).kind == .replicationTerminated }).sorted { $0.key < $1.key }
    let beats = bySource(marks(of: .agentHeartbeat))
    let ofPrimaries = marks(of: .serverShutDown).filter { stop in
      // The source last called itself the leader.
      beats[source(stop)]?.before(stop).last.map { event($0).statedRole == .leader } ?? false
    }
    let stops = bySource(ofPrimaries).sorted { $0.key < $1.key }
    return stops.flatMap { primary, stops in
      ends.flatMap { standby, ends -> [CausalPair] in
        guard standby != primary, ends.count == stops.count, stops.count <= 2 else { return [] }
        return zip(stops, ends).map { stop, end in
          CausalPair(earlier: end, later: stop, minimumDelay: -500, maximumDelay: 2500, weight: 3)
        }
      }
    }
  }

  /// A proxy sends writes to a member only after it has taken the lock.
  private func routes(_ takers: [Taker]) -> [CausalPair] {
    takers.flatMap { _, name, takings -> [CausalPair] in
      let ups = onlyOpenings(to: name)
      return takings.flatMap { taking in ups.map { .order(taking, $0, minimumDelay: -1000) } }
    }
  }

  /// For each backend, the line that opens it to this member for good while other servers are down.
  private func onlyOpenings(to name: String) -> [Int] {
    let downs = marks(of: .proxyServerDown)
    let backends = Dictionary(grouping: marks(of: .proxyServerUp).filter { event($0)[.server] == name }) {
      event($0)[.backend] ?? ""
    }
    return backends.sorted { $0.key < $1.key }.compactMap { backend, ups in
      guard ups.count == 1 else { return nil }
      let others = downs.filter { event($0)[.backend] == backend }
      let isLeft = others.contains { event($0)[.server] != name }
      let isWell = !others.contains { event($0)[.server] == name && $0 > ups[0] && source($0) == source(ups[0]) }
      return isLeft && isWell ? ups[0] : nil
    }
  }
}
