import Correlation
import Model
import Reading

/// Separates the logs of different clusters, or of one cluster on different days.
///
/// Files that were saved together stay together. A file without agent lines joins the nearest one by folder and time,
/// except a client's log that fits several groups.
struct SeparateLogs {
  /// The earliest first; a single group unless the logs contradict each other.
  let groups: [Set<Int>]

  /// Captures with a shorter gap continue each other, in milliseconds.
  fileprivate static let pause: Int64 = 60_000
  /// The largest difference of time zones between nodes, in milliseconds.
  private static let zones: Int64 = 14 * 3_600_000

  init(_ classified: Classified, sources: [Source]) {
    let inputs = Set(sources.map(\.input))
    let captures = inputs.count > 1 ? Self.captures(in: classified, sources) : []
    let found = captures.count > 1 ? Self.groups(of: captures) : []
    guard found.count > 1 else {
      groups = [inputs]
      return
    }
    var groups = found.map(\.inputs)
    let clients = Set(classified.events.lazy.filter { $0.role == .client }.map(\.source.index))
    let others = inputs.subtracting(groups.joined())
    let sourcesOfInput = Dictionary(grouping: sources.indices) { sources[$0].input }
    let folders = Self.folders(of: found)
    for (input, own) in sourcesOfInput.filter({ others.contains($0.key) }).sorted(by: { $0.key < $1.key }) {
      let path = sources[own[0]].path
      var folder = Self.folder(of: path)
      while folders[folder] == nil { folder.removeLast() }
      let stamps = own.filter(classified.tallies.indices.contains).flatMap { classified.tallies[$0].stamps }
      let fitting = folders[folder, default: Folder()].groups(fitting: path, stamps, among: found)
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

  /// The captures of one cluster in one period.
  private struct Group {
    /// Their positions in time order.
    var captures: [Int] = []
    var inputs: Set<Int> = []
    var writers: Set<String> = []
    var folders: Set<[Substring]> = []
    var spans: [ClosedRange<Int64>] = []

    mutating func add(_ other: Group) {
      captures += other.captures
      inputs.formUnion(other.inputs)
      writers.formUnion(other.writers)
      folders.formUnion(other.folders)
      spans += other.spans
    }
  }

  /// The earliest first.
  private static func groups(of unsorted: [Capture]) -> [Group] {
    let captures = unsorted.sorted { $0.span.lowerBound < $1.span.lowerBound }
    let reach = captures.allSatisfy(\.isMerged) ? pause : zones
    var (found, placeOfCapture): ([Group], [Int]) = ([], [])
    // Only captures with a member in common, and near enough in time, can belong together.
    var recent: [String: [(number: Int, end: Int64)]] = [:]
    for (number, capture) in captures.enumerated() {
      var places: [Int] = []
      for member in capture.members {
        recent[member]?.removeAll { capture.span.lowerBound - $0.end > reach }
        for (other, _) in recent[member, default: []].reversed() where !places.contains(placeOfCapture[other]) {
          if captures[other].belongs(with: capture) { places.append(placeOfCapture[other]) }
        }
        recent[member, default: []].append((number, capture.span.upperBound))
      }
      let place = places.min() ?? found.count
      if place == found.count { found.append(Group()) }
      // Standbys name only their leader, whose log joins them; groups that share a member were kept apart for a reason.
      for other in places.sorted(by: >).dropLast() where found[other].writers.isDisjoint(with: found[place].writers) {
        let joined = exchange(&found[other], with: Group())
        for moved in joined.captures { placeOfCapture[moved] = place }
        found[place].add(joined)
      }
      placeOfCapture.append(place)
      found[place].add(
        Group(
          captures: [number],
          inputs: capture.inputs,
          writers: capture.writers,
          folders: [capture.folder],
          spans: [capture.span]
        )
      )
    }
    return found.filter { !$0.captures.isEmpty }
  }

  /// The groups with a capture in a folder or below it.
  private struct Folder {
    var groups: [Int] = []
    var firstGroupOfWriter: [String: Int] = [:]

    /// The group whose member the path names, else those that cover a time, else all.
    func groups(fitting path: String, _ stamps: [Stamp], among found: [Group]) -> [Int] {
      guard groups.count > 1 else { return groups }
      if let named = firstGroupOfWriter.filter({ path.contains($0.key) }).values.min() { return [named] }
      guard !stamps.isEmpty else { return groups }
      let during = groups.filter { group in
        found[group].spans.contains { span in stamps.contains { $0.lies(in: span) } }
      }
      return during.isEmpty ? groups : during
    }
  }

  /// The empty path has all groups.
  private static func folders(of groups: [Group]) -> [[Substring]: Folder] {
    var folders: [[Substring]: Folder] = [:]
    for (place, group) in groups.enumerated() {
      for folder in Set(group.folders.flatMap { own in (0...own.count).map { Array(own.prefix($0)) } }) {
        folders[folder, default: Folder()].groups.append(place)
        for writer in group.writers where folders[folder]?.firstGroupOfWriter[writer] == nil {
          folders[folder]?.firstGroupOfWriter[writer] = place
        }
      }
    }
    return folders
  }

  /// Logs that were saved together: one input with several nodes' lines, or the files of one folder.
  private struct Capture {
    var inputs: Set<Int>
    var folder: [Substring]
    /// Whether a collector put the lines of several nodes into one input.
    var isMerged: Bool
    /// As printed, in milliseconds.
    var span: ClosedRange<Int64>
    /// Members whose agents log in it.
    var writers: Set<String> = []
    /// Members that the agents name as leader.
    var named: Set<String> = []
    /// The agents' lines, including their times.
    var lines: Set<String> = []
    var hasLeader = false

    /// Whether both are of one cluster in one period.
    func belongs(with other: Capture) -> Bool {
      let distance = max(other.span.lowerBound - span.upperBound, span.lowerBound - other.span.upperBound)
      if writers.isDisjoint(with: other.writers) {
        let isNamed = !named.isDisjoint(with: other.writers) || !other.named.isDisjoint(with: writers)
        return isNamed && distance <= (isMerged && other.isMerged ? SeparateLogs.pause : SeparateLogs.zones)
      }
      // Overlapping captures of one member must have lines in common.
      return distance <= SeparateLogs.pause && (distance > 0 || !lines.isDisjoint(with: other.lines))
    }

    var members: Set<String> { writers.union(named) }
    /// Whether it may be a cluster by itself.
    var isWhole: Bool { hasLeader && members.count > 1 }

    /// Whether both had a leader for longer than a failover takes, without a member in common.
    func contradicts(_ other: Capture) -> Bool {
      let common = min(span.upperBound, other.span.upperBound) - max(span.lowerBound, other.span.lowerBound)
      return (hasLeader || !named.isEmpty) && (other.hasLeader || !other.named.isEmpty)
        && writers.isDisjoint(with: other.writers) && common >= 20_000
    }

    mutating func add(_ other: Capture) {
      inputs.formUnion(other.inputs)
      span = min(span.lowerBound, other.span.lowerBound)...max(span.upperBound, other.span.upperBound)
      writers.formUnion(other.writers)
      named.formUnion(other.named)
      lines.formUnion(other.lines)
      hasLeader = hasLeader || other.hasLeader
    }
  }

  /// A folder holds one cluster, unless some files have their own leader and standbys that the others never name.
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
    // A leader that nobody follows may be a second primary of the other cluster.
    let isOwn = all.map { file in file.isWhole || file.members.count > 1 && all.contains(where: file.contradicts) }
    var clusters = zip(all, isOwn).filter(\.1).map(\.0)
    var rest = zip(all, isOwn).filter { !$0.1 }.map(\.0)
    if clusters.count < 2 { (clusters, rest) = (Array(all.prefix(1)), Array(all.dropFirst())) }
    for other in rest { clusters[0].add(other) }
    return clusters
  }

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
      if let name = event[.name] { captures[number].writers.insert(name) }
      if let leader = event[.leader] { captures[number].named.insert(leader) }
      if event.stamp?.resolution == 1 { captures[number].lines.insert(event.text) }
      if event.kind == .agentHeartbeat, event[.role] == "leader" { captures[number].hasLeader = true }
    }
    captures.removeAll(where: \.writers.isEmpty)
    let folders = Dictionary(grouping: captures.filter { !$0.isMerged }, by: \.folder)
    let sorted = folders.sorted { $0.key.lexicographicallyPrecedes($1.key) }
    return captures.filter(\.isMerged) + sorted.flatMap { clusters(in: $0.value) }
  }
}

extension Stamp {
  /// Whether it is in a capture's span or near it; a time without a date may be of any day.
  fileprivate func lies(in span: ClosedRange<Int64>) -> Bool {
    let (day, distance): (Int64, Int64) = (86_400_000, milliseconds - span.lowerBound + SeparateLogs.pause)
    let since = missing == .nothing ? distance : (distance % day + day) % day
    return since >= 0 && since <= span.upperBound - span.lowerBound + 2 * SeparateLogs.pause
  }
}

extension SourceTally {
  fileprivate var stamps: [Stamp] { [first, last].compactMap { $0?.stamp ?? $0?.outer } }
}

extension ReportMaterial {
  /// The members whose agents have logged.
  var writers: Set<String> { Set(classified.events.lazy.filter { $0.role == .agent }.compactMap { $0[.name] }) }

  /// The counts of some sources, numbered by their position, without any lines; the others count as empty.
  func counts(of ids: [SourceID], where isOwn: (SourceID) -> Bool = { _ in true }) -> ReportMaterial {
    var part = self
    part.sources = ids.map { sources[$0.index] }
    part.classified.tallies = ids.map {
      isOwn($0) && $0.index < classified.tallies.count ? classified.tallies[$0.index] : SourceTally()
    }
    (part.classified.events, part.classified.readings) = ([], [])
    return part
  }

  /// The lines of each group of inputs.
  func split(into groups: [Set<Int>]) -> [MaterialGroup] {
    let sourcesOfInput = Dictionary(grouping: sources.indices.map(SourceID.init)) { sources[$0.index].input }
    var places: [SourceID: (group: Int, source: SourceID)] = [:]
    var parts = groups.enumerated().map { group, inputs in
      let own = Set(inputs.flatMap { sourcesOfInput[$0] ?? [] })
      let ids = [SourceID](own, of: sources.count)
      for (position, id) in ids.enumerated() where own.contains(id) { places[id] = (group, SourceID(position)) }
      return MaterialGroup(material: counts(of: ids, where: own.contains), ids: ids, own: own)
    }
    for event in classified.events {
      guard let place = places[event.source] else { continue }
      parts[place.group].material.classified.events.append(event.placed(in: place.source, arrival: event.arrival))
    }
    for var reading in classified.readings {
      guard let place = places[reading.source] else { continue }
      reading.source = place.source
      parts[place.group].material.classified.readings.append(reading)
    }
    return parts
  }
}

/// One of several separate logs, with its sources numbered anew.
struct MaterialGroup {
  var material: ReportMaterial
  /// The numbers of its sources among all.
  let ids: [SourceID]
  let own: Set<SourceID>

  /// Its result with the sources numbered as among all.
  func renumbered(_ result: AnalysisResult) -> AnalysisResult {
    var result = result
    for index in result.events.indices {
      let event = result.events[index].event
      result.events[index].event = event.placed(in: ids[event.source.index], arrival: event.arrival)
    }
    let entries = result.sourceReports.entries.map { (ids[$0.key.index], $0.value) }
    result.sourceReports.entries = Dictionary(uniqueKeysWithValues: entries.filter { own.contains($0.0) })
    return result
  }
}
