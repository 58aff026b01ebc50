import Algorithms
import Model

/// The zones of the groups that are settled.
struct KnownZones {
  /// Of the groups whose zone had to be inferred.
  private(set) var firstGroupOfWriter: [String: Int] = [:]
  /// In the order of the groups; two sources are enough for a zone, as only one is ever left out.
  private var entries: [(group: Int, source: Int, offset: Int64)] = []

  mutating func add(_ group: StampGroup, at index: Int, writer: String?) {
    guard let offset = group.mainOffset else { return }
    if let writer, group.isOpen { firstGroupOfWriter[writer] = min(index, firstGroupOfWriter[writer] ?? index) }
    entries.insert((index, group.source, offset), at: entries.partitioningIndex { $0.group > index })
    var sources: [Int] = []
    entries = entries.filter { entry in
      guard entry.offset == offset else { return true }
      guard sources.count < 2, !sources.contains(entry.source) else { return false }
      sources.append(entry.source)
      return true
    }
  }

  /// The zone offsets of the other sources, in the order of their first groups.
  func offsets(besides source: Int) -> [Int64] { entries.filter { $0.source != source }.map(\.offset).distinct }
}
