import Diagnosis
import Model
import Reading

/// Logs of one cluster that were saved together: in one stream, or in one folder.
struct Capture {
  var sources: Set<Int>
  var folder: [Substring]
  /// Whether a collector put the lines of several nodes into one input.
  var isMerged: Bool
  /// As printed, in milliseconds.
  var span: ClosedRange<Int64>
  /// Members whose agents log in it.
  var writers: Set<String> = []
  /// Members that the agents name as leader, or ask in an election.
  var named: Set<String> = []
  /// The agents' lines, including their times.
  var lines: Set<String> = []
  var hasLeader = false
  var hasStandbyLeader = false
  /// Whether a member created the cluster, from nothing or as a clone.
  var isFounded = false
  /// See `NodeTree.cluster`; nil outside such a folder.
  var cluster: Int?

  var members: Set<String> { writers.union(named) }

  /// Whether both are of one cluster in one period.
  func belongs(with other: Capture) -> Bool {
    if let cluster, cluster != other.cluster ?? cluster { return false }
    let distance = -overlap(with: other)
    if writers.isDisjoint(with: other.writers) {
      let isNamed = !named.isDisjoint(with: other.writers) || !other.named.isDisjoint(with: writers)
      return isNamed && distance <= (isMerged && other.isMerged ? SeparateLogs.pause : SeparateLogs.zones)
    }
    // Overlapping captures of one member must have lines in common.
    return distance <= SeparateLogs.pause && (distance > 0 || !lines.isDisjoint(with: other.lines))
  }

  private func overlap(with other: Capture) -> Int64 {
    min(span.upperBound, other.span.upperBound) - max(span.lowerBound, other.span.lowerBound)
  }

  private var isLed: Bool { hasLeader || hasStandbyLeader || !named.isEmpty }

  /// Whether it is a cluster by itself, beside others with which it shares no member.
  ///
  /// A leader that nobody follows may be a second primary, unless one of the two is a standby cluster or a new one.
  private func isCluster(beside all: [Capture]) -> Bool {
    if hasLeader, members.count > 1 { return true }
    return isLed
      && all.contains { other in
        guard other.isLed, writers.isDisjoint(with: other.writers), overlap(with: other) > 0 else { return false }
        let younger = span.lowerBound > other.span.lowerBound ? self : other
        // One cluster does not have two leaders for longer than the shortest ttl.
        return hasStandbyLeader && other.hasLeader || hasLeader && other.hasStandbyLeader || younger.isFounded
          || members.count > 1 && overlap(with: other) >= 20_000
      }
  }

  private mutating func add(_ other: Capture) {
    sources.formUnion(other.sources)
    span = min(span.lowerBound, other.span.lowerBound)...max(span.upperBound, other.span.upperBound)
    writers.formUnion(other.writers)
    named.formUnion(other.named)
    lines.formUnion(other.lines)
    hasLeader = hasLeader || other.hasLeader
    hasStandbyLeader = hasStandbyLeader || other.hasStandbyLeader
    isFounded = isFounded || other.isFounded
  }

  private mutating func add(_ event: Event, keepsLine: Bool) {
    if let name = event[.name] { writers.insert(name) }
    if let leader = event[.leader] { named.insert(leader) }
    if keepsLine, event.stamp?.resolution == 1, event.record == nil { lines.insert(event.text) }
    switch event.kind {
    case .agentHeartbeat:
      hasLeader = hasLeader || event.statedRole == .leader
      hasStandbyLeader = hasStandbyLeader || event.statedRole == .standbyLeader
    case .candidatePeerAnswered, .candidatePeerUnreachable: if let peer = event[.member] { named.insert(peer) }
    case .bootstrapSucceeded: isFounded = true
    default: break
    }
  }
}

extension Capture {
  /// Those with lines of agents that name their members.
  static func all(in classified: Classified, _ sources: [Source]) -> [Capture] {
    let inputs = Dictionary(grouping: sources.indices) { sources[$0].input }
    let merged = Set(inputs.filter { $0.value.count { sources[$0].isNamedByPrefix } > 1 }.keys)
    var ofSource = zip(sources.indices, classified.tallies).map { index, tally -> Capture? in
      let times = tally.stamps.filter { $0.missing == .nothing }.map(\.milliseconds)
      guard let from = times.min(), let to = times.max() else { return nil }
      let folder = SeparateLogs.folder(of: sources[index].path)
      return Capture(sources: [index], folder: folder, isMerged: merged.contains(sources[index].input), span: from...to)
    }
    for index in classified.events.indices where classified.events[index].role == .agent {
      let event = classified.events[index]
      if event.source.index < ofSource.count { ofSource[event.source.index]?.add(event, keepsLine: inputs.count > 1) }
    }
    let captures = inputs.sorted { $0.key < $1.key }.flatMap { _, numbers -> [Capture] in
      let parts = numbers.compactMap { ofSource[SourceID($0)] ?? nil }
      let found = clusters(in: parts.filter { !$0.writers.isEmpty })
      guard var whole = found.only else {
        return SharedStream(numbers, of: sources, classified.events).divided(among: found)
      }
      for part in parts where part.writers.isEmpty { whole.add(part) }
      whole.sources = Set(numbers)
      return [whole]
    }
    let folders = Dictionary(grouping: captures.filter { !$0.isMerged }, by: \.folder)
    let sorted = folders.sorted { $0.key.lexicographicallyPrecedes($1.key) }
    var all = captures.filter(\.isMerged) + sorted.flatMap { clusters(in: $0.value) }
    for (cluster, trees) in Dictionary(grouping: NodeTree.all(in: classified, sources), by: \.cluster).sorted(by: {
      $0.key < $1.key
    }) {
      let own = Set(trees.flatMap(\.sources))
      let inside = all.indices.filter { !all[$0].sources.isDisjoint(with: own) }
      for place in inside { all[place].cluster = cluster }
      if inside.isEmpty {
        all.append(Capture(sources: own, folder: trees[0].folder, isMerged: false, span: trees[0].span))
      }
    }
    return all
  }

  /// Logs that were saved together are of one cluster, unless their members fall into groups that never name each other.
  private static func clusters(in logs: [Capture]) -> [Capture] {
    var found: [Capture?] = []
    var places: [String: Int] = [:]
    for log in logs {
      let known = Set(log.members.compactMap { places[$0] }).sorted()
      let place = known.first ?? found.count
      if place == found.count { found.append(log) } else { found[place]?.add(log) }
      for other in known.dropFirst() {
        guard let cluster = found[other] else { continue }
        found[place]?.add(cluster)
        found[other] = nil
        for member in cluster.members { places[member] = place }
      }
      for member in log.members { places[member] = place }
    }
    let all = found.compactMap(\.self)
    // Comparing each with all would let a forged log take time with the square of its names.
    let rivals = Array(all.prefix(64))
    let isOwn = all.map { $0.isCluster(beside: rivals) }
    var clusters = zip(all, isOwn).filter(\.1).map(\.0)
    var rest = zip(all, isOwn).filter { !$0.1 }.map(\.0)
    if clusters.count < 2 { (clusters, rest) = (Array(all.prefix(1)), Array(all.dropFirst())) }
    let names = ClusterNames(clusters.map(\.members))
    for other in rest { clusters[other.writers.min().flatMap(names.cluster) ?? 0].add(other) }
    return clusters
  }
}

extension SourceTally {
  var stamps: [Stamp] { [first, last].compactMap { $0?.stamp ?? $0?.outer } }
}
