import Diagnosis
import Model
import Reading

/// Separates the logs of different clusters, or of one cluster on different days.
///
/// Files that were saved together stay together. A file without agent lines joins the nearest one by folder and time,
/// except a client's log that fits several groups.
struct SeparateLogs {
  /// The sources of each, the earliest first; a single group unless the logs contradict each other.
  let groups: [Set<Int>]

  /// Captures with a shorter gap continue each other, in milliseconds.
  static let pause: Int64 = 60_000
  /// The largest difference of time zones between nodes, in milliseconds.
  static let zones: Int64 = 14 * 3_600_000

  init(_ classified: Classified, sources: [Source]) {
    let captures = sources.count > 1 ? Capture.all(in: classified, sources) : []
    let found = captures.count > 1 ? Self.groups(of: captures) : []
    guard found.count > 1 else {
      groups = [Set(sources.indices)]
      return
    }
    var groups = found.map(\.sources)
    let clients = Set(classified.events.lazy.filter { $0.role == .client }.map(\.source.index))
    let others = Set(sources.indices).subtracting(groups.joined()).sorted()
    let folders = Self.folders(of: found)
    var apart: [(group: Int, near: ClosedRange<Int64>)] = []
    for (_, own) in Dictionary(grouping: others, by: { sources[$0].input }).sorted(by: { $0.key < $1.key }) {
      let path = sources[own[0]].path
      var folder = Self.folder(of: path)
      while folders[folder] == nil { folder.removeLast() }
      let stamps = own.filter(classified.tallies.indices.contains).flatMap { classified.tallies[$0].stamps }
      let fitting = folders[folder, default: Folder()].groups(fitting: path, stamps, among: found)
      let times = stamps.filter { $0.missing == .nothing }.map(\.milliseconds)
      if let first = times.min(), let last = times.max(), case let near = first - Self.zones...last + Self.zones,
        fitting.count > 1, !fitting.contains(where: { found[$0].spans.contains(where: near.overlaps) })
      {
        // Neither folder nor day ties it to any of them.
        let group = apart.first { $0.near.overlaps(first...last) }?.group ?? groups.count
        if group == groups.count {
          groups.append([])
          apart.append((group, near))
        }
        groups[group].formUnion(own)
      } else if fitting.count > 1, own.contains(where: clients.contains) {
        // Its writes would prove that the wrong cluster works.
        groups.append(Set(own))
      } else {
        groups[fitting[0]].formUnion(own)
      }
    }
    self.groups = groups
  }

  static func folder(of path: String) -> [Substring] { path.split(separator: "/").dropLast() }

  /// The captures of one cluster in one period.
  private struct Group {
    /// Their positions in time order.
    var captures: [Int] = []
    var sources: Set<Int> = []
    var writers: Set<String> = []
    var folders: Set<[Substring]> = []
    var spans: [ClosedRange<Int64>] = []

    mutating func add(_ other: Group) {
      captures += other.captures
      sources.formUnion(other.sources)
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
          sources: capture.sources,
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

}

extension Stamp {
  /// Whether it is in a capture's span or near it; a time without a date may be of any day.
  fileprivate func lies(in span: ClosedRange<Int64>) -> Bool {
    let (day, distance): (Int64, Int64) = (86_400_000, milliseconds - span.lowerBound + SeparateLogs.pause)
    let since = missing == .nothing ? distance : (distance % day + day) % day
    return since >= 0 && since <= span.upperBound - span.lowerBound + 2 * SeparateLogs.pause
  }
}
