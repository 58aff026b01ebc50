import Algorithms
import Model

/// Finds the file of a line: each piece of a rotated log numbers its lines from 1, and a member may have several logs.
struct LineFiles: Sendable {
  private let sources: [Source]
  /// The names under which lines of several files are cited.
  private let sharedNames: Set<String>

  init(sources: [Source], events: [TimedEvent]) {
    self.sources = sources
    guard sources.contains(where: { $0.files.count > 1 }) else {
      sharedNames = []
      return
    }
    var ends = [ClosedRange<Int>?](repeating: nil, count: sources.count)
    for line in events where ends.indices.contains(line.event.source.index) {
      let (index, arrival) = (line.event.source.index, line.event.arrival)
      ends[index] = min(ends[index]?.lowerBound ?? arrival, arrival)...max(ends[index]?.upperBound ?? arrival, arrival)
    }
    var paths: [String: Set<String>] = [:]
    for (source, arrivals) in zip(sources, ends) {
      // The events of a rotated log's earlier pieces may have been discarded, so its own path counts, too.
      let own = [arrivals?.lowerBound, arrivals?.upperBound].compacted().map { Self.path(of: $0, in: source) }
      paths[source.name, default: []].formUnion(own + [source.path])
    }
    sharedNames = Set(paths.filter { $0.value.count > 1 }.keys)
  }

  /// Nil if the name of the source leads to the file.
  func path(of line: Event) -> String? {
    guard !sharedNames.isEmpty, let source = sources[line.source], sharedNames.contains(source.name) else { return nil }
    return Self.path(of: line.arrival, in: source)
  }

  private static func path(of arrival: Int, in source: Source) -> String {
    source.files[..<source.files.partitioningIndex { $0.arrival > arrival }].last?.path ?? source.path
  }
}
