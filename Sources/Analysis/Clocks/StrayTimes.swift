import Model

/// Finds single lines with a wrong date, such as those of a host that starts in 1970 until it gets the time.
///
/// Such a line would extend an outage by days, so it gets a time between its neighbours.
struct StrayTimes {
  private(set) var marks: [Int] = []
  private(set) var warnings: [String] = []

  /// Milliseconds; a change between summer and winter time is smaller.
  private static let leap: Int64 = 2 * 3_600_000
  /// A host whose hardware clock keeps local time starts with an error of less than this.
  private static let zones: Int64 = 15 * 3_600_000
  private static let month = 31 * CivilTime.millisecondsPerDay
  /// 2000-01-01: no log of such a cluster is older.
  private static let earliest: Int64 = 946_684_800_000

  init(in table: ClockTable) {
    // Times with and without a zone are checked separately.
    var lines = [[Int]](repeating: [], count: table.sources.count * 2)
    for index in table.marks.indices {
      guard let stamp = table.marks[index].own, stamp.missing == .nothing else { continue }
      lines[table.marks[index].source * 2 + (stamp.zoneOffset == nil ? 0 : 1)].append(index)
    }
    for (key, dated) in lines.enumerated() {
      let strays = Self.strays(among: dated) { table.marks[$0].own?.time ?? 0 }
      guard let first = strays.first, let stamp = table.marks[first].own else { continue }
      marks += strays
      let count = strays.count == 1 ? "A line" : "\(strays.count) lines"
      warnings.append(
        "\(count) of \(table.sources[key / 2].name) \(strays.count == 1 ? "has" : "have") an unlikely date "
          + "(\(CivilTime(milliseconds: stamp.milliseconds).dateText)), which is ignored."
      )
    }
  }

  /// Finds a few lines whose time jumps away from the others and back again.
  private static func strays(among lines: [Int], time: (Int) -> Int64) -> [Int] {
    let runs = lines.runs { abs(time($1) - time($0)) < leap }
    guard runs.count > 1 else { return [] }
    let isModern = lines.contains { time($0) >= earliest }
    return runs.indices.filter { index in
      let run = runs[index]
      if isModern, time(lines[run.lowerBound]) < earliest { return true }
      guard index > 0, index + 1 < runs.count, run.count <= max(1, lines.count / 10) else { return false }
      let (before, after) = (time(lines[run.lowerBound - 1]), time(lines[run.upperBound]))
      let (first, last) = (time(lines[run.lowerBound]), time(lines[run.upperBound - 1]))
      // Files that are named by the day and joined by name put a whole piece of the log between two others.
      let isOfOtherDay = (zones..<month).contains(abs(first - before))
      let isPiece = run.count > 3 && isOfOtherDay && (first > before || last - first > after - before)
      return !isPiece && abs(after - before) * 4 < abs(first - before)
    }.flatMap { lines[runs[$0]] }
  }
}

extension Array {
  /// The ranges in which all neighbours belong together.
  func runs(where belongTogether: (Element, Element) -> Bool) -> [Range<Int>] {
    let starts = indices.filter { $0 == 0 || !belongTogether(self[$0 - 1], self[$0]) }
    return zip(starts, starts.dropFirst() + [count]).map { $0..<$1 }
  }
}
