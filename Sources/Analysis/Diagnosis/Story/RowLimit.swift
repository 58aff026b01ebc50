import Algorithms
package import Model

/// Chooses the rows that stay where there are too many.
///
/// What repeats most gives way first, so that a flood of one event cannot push out a rare one.
enum RowLimit {
  /// Rows of one group differ only in their times and values.
  struct Row {
    let group: [String?]
    let rank: StoryRank
  }

  /// Deciding rows may exceed a limit so many times.
  private static let decidingFactor = 4

  /// The positions of the rows that stay, in order.
  static func kept(of rows: [Row], limit: Int) -> [Int] {
    let weights: [StoryRank: Int] = [.step: 2, .detail: 6]
    var costs = [Int](repeating: 0, count: rows.count)
    for places in Dictionary(grouping: rows.indices, by: { rows[$0].group }).values {
      // The first and the last of a group say most.
      for (number, place) in places.enumerated() {
        costs[place] = (1 + min(number, places.count - 1 - number)) * weights[rows[place].rank, default: 1]
      }
    }
    let (others, deciding) = rows.indices.sorted { (costs[$0], $1) < (costs[$1], $0) }.partitioned {
      rows[$0].rank == .deciding
    }
    let sure = deciding.prefix(limit * decidingFactor)
    return (sure + others.prefix(max(limit / 2, limit - sure.count))).sorted()
  }

  /// The rows that stay, and one that counts the others at the place of their first.
  static func rows(at kept: [Int], omitting count: Int, isExact: Bool = true, _ row: (Int) -> TimelineEntry)
    -> [TimelineEntry]
  {
    let gap = kept.indices.first { kept[$0] != $0 } ?? kept.count
    var note = row(gap)
    (note.kind, note.member, note.count, note.deciding) = (TimelineEntry.omittedKind, nil, count, nil)
    note.summary = "\(isExact ? "" : "about ")\(countText(count, "row")) left out from here on, mostly repetitions"
    return kept[..<gap].map(row) + [note] + kept[gap...].map(row)
  }
}

extension [TimelineEntry] {
  /// The rows of several parts of a log within a limit; parts overlap, so the count of the others is not exact.
  package func thinned(to limit: Int) -> [TimelineEntry] {
    let (rows, notes) = partitioned { $0.kind == TimelineEntry.omittedKind }
    let groups = rows.map { RowLimit.Row(group: [$0.kind, $0.member ?? $0.source], rank: StoryRank(of: $0)) }
    let kept = RowLimit.kept(of: groups, limit: limit)
    guard kept.count < rows.count else { return self }
    let omitted = notes.compactMap(\.count).reduce(rows.count - kept.count, +)
    return RowLimit.rows(at: kept, omitting: omitted, isExact: false) { rows[$0] }
  }
}
