import Algorithms
import Diagnosis
import Model
import Reading

/// A folder with the logs of several nodes, beside others whose nodes have the same names.
struct NodeTree {
  private(set) var sources: Set<Int> = []
  let folder: [Substring]
  /// Trees with the same number may be of one cluster.
  private(set) var cluster = 0
  private var logs: Set<Log> = []
  private var times: [Int64] = []
  private var lines: Set<String> = []
  /// The timelines that its servers began, and the highest that they followed.
  private var (begun, followed) = (Set<Int>(), 0)

  private struct Log: Hashable {
    let node: String
    let role: ComponentRole
  }

  /// As printed, in milliseconds.
  var span: ClosedRange<Int64> { times.minAndMax().map { $0...$1 } ?? 0...0 }

  /// Empty unless some are of different clusters.
  static func all(in classified: Classified, _ sources: [Source]) -> [NodeTree] {
    let folders = sources.map { SeparateLogs.folder(of: $0.path) }
    let depth = folders.map { zip($0, folders[0]).prefix { $0 == $1 }.count }.min() ?? 0
    let own = sources.indices.filter { !sources[$0].isNamedByPrefix && $0 < classified.tallies.count }
    let groups = Dictionary(grouping: own) { Array(folders[$0].prefix(depth + 1)) }
      .filter { Set($0.value.map { sources[$0].name }).count > 1 }
    guard groups.count > 1 else { return [] }
    let events = Dictionary(
      grouping: classified.events.filter { $0.role == .agent || $0.role == .server },
      by: \.source.index
    )
    var trees = groups.map { folder, numbers in
      var tree = NodeTree(folder: folder)
      for number in numbers { tree.add(events[number] ?? [], of: sources[number], number, classified.tallies[number]) }
      return tree
    }.filter(\.hasSeveralNodes).sorted {
      ($0.span.lowerBound, $0.sources.min() ?? 0) < ($1.span.lowerBound, $1.sources.min() ?? 0)
    }
    for place in trees.indices {
      let namesakes = trees[..<place].suffix(64).filter { !$0.logs.isDisjoint(with: trees[place].logs) }
      trees[place].cluster = namesakes.isEmpty ? 0 : namesakes.last(where: trees[place].continues)?.cluster ?? place
    }
    return trees.contains { $0.cluster > 0 } ? trees : []
  }

  private init(folder: [Substring]) { self.folder = folder }

  /// The files of one host have several names, too, but one for each program.
  private var hasSeveralNodes: Bool {
    !times.isEmpty && Dictionary(grouping: logs, by: \.role).values.contains { $0.count > 1 }
  }

  private mutating func add(_ events: [Event], of source: Source, _ number: Int, _ tally: SourceTally) {
    guard !events.isEmpty, let node = source.nodeName(isAlone: false) else { return }
    sources.insert(number)
    for event in events where event.kind == .timelineSelected || event.kind == .replicationStreaming {
      guard let timeline = event.fields.integer(.timeline) else { continue }
      if event.kind == .timelineSelected { begun.insert(timeline) }
      followed = max(followed, timeline)
    }
    logs.insert(Log(node: node, role: events.contains { $0.role == .agent } ? .agent : .server))
    times += tally.stamps.filter { $0.missing == .nothing }.map(\.milliseconds)
    lines.formUnion(events.lazy.compactMap(\.exactLine))
  }

  /// As the folder of the next day does, or a later copy of the same files.
  private func continues(_ earlier: NodeTree) -> Bool {
    let (distance, length) = (span.lowerBound - earlier.span.upperBound, Int64(min(span.count, earlier.span.count)))
    let goesBack = !begun.isDisjoint(with: earlier.begun) || followed > 0 && followed < earlier.followed
    return !goesBack && (-length / 4...max(SeparateLogs.pause, length / 4)).contains(distance)
      || !lines.isDisjoint(with: earlier.lines)
  }
}

extension Event {
  /// Only a copy of the same log has it; the further lines of a record lack the time in their text.
  fileprivate var exactLine: String? { stamp.flatMap { $0.resolution == 1 ? "\($0.milliseconds) \(text)" : nil } }
}

extension AnalysisResult {
  /// Whether a name in the prefixes of two files stands for two agents: they write other lines at the same time.
  var joinsNamesakes: Bool {
    let beats = events.filter { $0.event.kind == .agentHeartbeat && sources[$0.event.source]?.isNamedByPrefix == true }
    return Dictionary(grouping: beats.map(\.event), by: \.source).values.contains { own in
      // A line's place among all lines is ahead of its number by the length of the files before its own.
      let files = own.sorted { $0.arrival < $1.arrival }.chunked { $1.arrival - $1.line < $0.arrival }
      return files.adjacentPairs().contains { one, other in
        let spans = [one, other].compactMap { $0.compactMap { $0.stamp?.milliseconds }.minAndMax() }
        return spans.count == 2 && max(spans[0].min, spans[1].min) < min(spans[0].max, spans[1].max)
          && Set(one.map(\.text)).isDisjoint(with: other.map(\.text))
      }
    }
  }
}
