import Model
import Reading

/// Tells inputs apart that are not of one story: logs of different clusters, or of one cluster on different days.
///
/// What was saved together stays together; a file in which no agent speaks goes with what it lies next to, at its
/// time. A client that may be of several stories is of none.
struct SeparateLogs {
  /// The inputs of each story, the earliest first; one group of all if nothing speaks against it.
  let groups: [Set<Int>]

  /// Captures this close to each other go on from one to the next, in milliseconds.
  private static let pause: Int64 = 60_000
  /// Files of single nodes may be apart by what their zones differ.
  private static let zones: Int64 = 14 * 3_600_000

  init(_ classified: Classified, sources: [Source]) {
    let inputs = Set(sources.map(\.input))
    let captures = inputs.count > 1 ? Self.captures(in: classified, sources) : []
    var found: [[Capture]] = []
    for capture in captures.sorted(by: { $0.span.lowerBound < $1.span.lowerBound }) {
      if let place = found.firstIndex(where: { group in group.contains { $0.belongs(with: capture) } }) {
        found[place].append(capture)
      } else {
        found.append([capture])
      }
    }
    guard found.count > 1 else {
      groups = [inputs]
      return
    }
    var groups = found.map { Set($0.flatMap(\.inputs)) }
    let clients = Set(classified.events.lazy.filter { $0.role == .client }.map(\.source.index))
    for input in inputs.subtracting(groups.joined()).sorted() {
      let own = sources.indices.filter { sources[$0].input == input }
      let path = sources[own[0]].path
      let folder = Self.folder(of: path)
      let depths = found.map { group in
        group.map { zip($0.folder, folder).prefix { $0 == $1 }.count }.max() ?? 0
      }
      let nearest = depths.indices.filter { depths[$0] == depths.max() }
      let named = nearest.first { group in found[group].contains { $0.speakers.contains { path.contains($0) } } }
      let stamps = own.filter(classified.tallies.indices.contains).flatMap { classified.tallies[$0].stamps }
      let during = nearest.filter { group in found[group].contains { stamps.contains(where: $0.covers) } }
      let fitting = named.map { [$0] } ?? (during.isEmpty ? nearest : during)
      if fitting.count > 1, own.contains(where: clients.contains) {
        // Its writes would prove that the wrong cluster works.
        groups.append([input])
      } else {
        groups[fitting[0]].insert(input)
      }
    }
    self.groups = groups
  }

  private static func folder(of path: String) -> [Substring] { path.split(separator: "/").dropLast() }

  /// What was saved together: one input with several nodes' lines, or the files of one folder.
  private struct Capture {
    var inputs: Set<Int>
    var folder: [Substring]
    /// Whether a collector put the lines of several nodes into one input.
    var isMerged: Bool
    /// As printed, in milliseconds.
    var span: ClosedRange<Int64>
    /// Members whose agents speak in it.
    var speakers: Set<String> = []
    /// Members that they name.
    var named: Set<String> = []
    /// What the agents say, with their times in it.
    var lines: Set<String> = []
    /// Whether an agent says that it leads.
    var hasLeader = false

    /// Whether both tell of one cluster in one stretch of time.
    func belongs(with other: Capture) -> Bool {
      let distance = max(other.span.lowerBound - span.upperBound, span.lowerBound - other.span.upperBound)
      if speakers.isDisjoint(with: other.speakers) {
        let isNamed = !named.isDisjoint(with: other.speakers) || !other.named.isDisjoint(with: speakers)
        return isNamed && distance <= (isMerged && other.isMerged ? SeparateLogs.pause : SeparateLogs.zones)
      }
      // One member cannot say two things at once: the same stretch fetched twice has the same lines.
      return distance <= SeparateLogs.pause && (distance > 0 || !lines.isDisjoint(with: other.lines))
    }

    /// Whether a printed time lies in it, or nearly; one without a date may be of any day.
    func covers(_ stamp: Stamp) -> Bool {
      let (day, distance): (Int64, Int64) = (86_400_000, stamp.milliseconds - span.lowerBound + SeparateLogs.pause)
      let since = stamp.missing == .nothing ? distance : (distance % day + day) % day
      return since >= 0 && since <= span.upperBound - span.lowerBound + 2 * SeparateLogs.pause
    }

    /// Every member that it tells of.
    var members: Set<String> { speakers.union(named) }
    /// Whether it has a leader and others, so that it may be a cluster by itself.
    var isWhole: Bool { hasLeader && members.count > 1 }

    /// Whether both knew a leader at the same time, for longer than a change takes; as no member is in both, these were
    /// two.
    func contradicts(_ other: Capture) -> Bool {
      let common = min(span.upperBound, other.span.upperBound) - max(span.lowerBound, other.span.lowerBound)
      return (hasLeader || !named.isEmpty) && (other.hasLeader || !other.named.isEmpty)
        && speakers.isDisjoint(with: other.speakers) && common >= 20_000
    }

    mutating func add(_ other: Capture) {
      inputs.formUnion(other.inputs)
      span = min(span.lowerBound, other.span.lowerBound)...max(span.upperBound, other.span.upperBound)
      speakers.formUnion(other.speakers)
      named.formUnion(other.named)
      lines.formUnion(other.lines)
      hasLeader = hasLeader || other.hasLeader
    }
  }

  /// The files of one folder are of one cluster, unless some have a leader and standbys of their own and the others never
  /// name them.
  private static func clusters(in files: [Capture]) -> [Capture] {
    var found: [Capture?] = []
    var places: [String: Int] = [:]
    for file in files {
      let known = Set(file.members.compactMap { places[$0] }).sorted()
      let place = known.first ?? found.count
      if place == found.count { found.append(file) } else { found[place]?.add(file) }
      for other in known.dropFirst() {
        guard let cluster = found[other] else { continue }
        found[place]?.add(cluster)
        found[other] = nil
        for member in cluster.members { places[member] = place }
      }
      for member in file.members { places[member] = place }
    }
    let all = found.compactMap(\.self)
    let isOwn = all.map { file in file.isWhole || all.contains(where: file.contradicts) }
    var clusters = zip(all, isOwn).filter(\.1).map(\.0)
    var rest = zip(all, isOwn).filter { !$0.1 }.map(\.0)
    if clusters.count < 2 { (clusters, rest) = (Array(all.prefix(1)), Array(all.dropFirst())) }
    for other in rest { clusters[0].add(other) }
    return clusters
  }

  /// The captures in which agents speak.
  private static func captures(in classified: Classified, _ sources: [Source]) -> [Capture] {
    let merged = Dictionary(grouping: sources.filter(\.isNamedByPrefix), by: \.input).filter { $0.value.count > 1 }
    var captures: [Capture] = []
    var captureOfInput: [Int: Int] = [:]
    for (index, source) in sources.enumerated() where index < classified.tallies.count {
      let times = classified.tallies[index].stamps.filter { $0.missing == .nothing }.map(\.milliseconds)
      guard let from = times.min(), let to = times.max() else { continue }
      let (folder, isMerged) = (folder(of: source.path), merged[source.input] != nil)
      let capture = Capture(inputs: [source.input], folder: folder, isMerged: isMerged, span: from...to)
      if let number = captureOfInput[source.input] {
        captures[number].add(capture)
      } else {
        captureOfInput[source.input] = captures.count
        captures.append(capture)
      }
    }
    for event in classified.events where event.role == .agent && event.source.index < sources.count {
      guard let number = captureOfInput[sources[event.source.index].input] else { continue }
      if let name = event[.name] { captures[number].speakers.insert(name) }
      if let leader = event[.leader] { captures[number].named.insert(leader) }
      if event.stamp?.resolution == 1 { captures[number].lines.insert(event.text) }
      if event.kind == .agentHeartbeat, event[.role] == "leader" { captures[number].hasLeader = true }
    }
    captures.removeAll(where: \.speakers.isEmpty)
    let folders = Dictionary(grouping: captures.filter { !$0.isMerged }, by: \.folder)
    let sorted = folders.sorted { $0.key.lexicographicallyPrecedes($1.key) }
    return captures.filter(\.isMerged) + sorted.flatMap { clusters(in: $0.value) }
  }
}

extension SourceTally {
  /// The first and the last time, as printed.
  fileprivate var stamps: [Stamp] { [first, last].compactMap { $0?.stamp ?? $0?.outer } }
}

extension ReportMaterial {
  /// What some of the inputs hold; sources keep their numbers.
  func of(inputs: Set<Int>) -> ReportMaterial {
    func isOf(_ source: SourceID) -> Bool {
      source.index < sources.count && inputs.contains(sources[source.index].input)
    }
    var part = self
    part.classified.events.removeAll { !isOf($0.source) }
    part.classified.readings.removeAll { !isOf($0.source) }
    for index in part.classified.tallies.indices where !isOf(SourceID(index)) {
      part.classified.tallies[index] = SourceTally()
    }
    return part
  }
}
