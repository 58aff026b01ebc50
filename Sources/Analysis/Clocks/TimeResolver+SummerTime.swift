import Algorithms
import Model

extension TimeResolver {
  private static let hour: Int64 = 3_600_000

  /// Gives files without a zone the change of summer time that another log prints, if their times jump with it.
  mutating func followPrintedChange() {
    for printing in groups where printing.offsets.count == 2 && printing.printsZone {
      let runs = printing.marks.runs { stamp($0, printing)?.zoneOffset == stamp($1, printing)?.zoneOffset }
      guard runs.count == 2, let last = stamp(printing.marks[runs[0].upperBound - 1], printing),
        let next = stamp(printing.marks[runs[1].lowerBound], printing)
      else { continue }
      // The lines of a common log have neighbours that show the change.
      for index in groups.indices where groups[index].isOpen && !table.sources[groups[index].source].isNamedByPrefix {
        guard let rules = change(in: groups[index], between: last, next) else { continue }
        groups[index].option = rules
        groups[index].isOptionInferred = true
      }
    }
  }

  /// The change of zone between two stamps, if the group's times jump by as much at a full or half hour.
  private func change(in group: StampGroup, between last: Stamp, _ next: Stamp) -> ZoneRules? {
    let (old, new) = (last.milliseconds - last.time, next.milliseconds - next.time)
    guard abs(new - old) == Self.hour else { return nil }
    let (middle, half) = (last.time + (next.time - last.time) / 2, Self.hour / 2)
    let walls = group.marks.compactMap { stamp($0, group)?.wallTime(near: middle + old) }
    for (before, after) in walls.adjacentPairs() {
      // A longer pause may be a gap in the log, at any hour.
      guard (after - new) - (before - old) < 300_000 else { continue }
      let change = (after - new).floorDivided(by: half) * half
      guard (1..<half).contains(change - (before - old)), last.time < change, change <= next.time else { continue }
      return ZoneRules(transitions: [change / 1000], offsets: [new / 1000], firstOffset: old / 1000)
    }
    return nil
  }

  /// Moves lines to the second pass of the hour that repeats, if only that is near lines that print their zone.
  ///
  /// A log that runs through the end of summer time shows it by itself; one that begins after it does not.
  func chooseRepeatedHour(for readings: inout [StampReading], of group: StampGroup) {
    guard let rules = group.option else { return }
    func isFirstPass(_ line: StampReading) -> Bool {
      rules.offset(at: line.time + Self.hour) == line.offset - Self.hour
    }
    guard let start = readings.firstIndex(where: isFirstPass) else { return }
    let end = readings[start...].firstIndex { !isFirstPass($0) } ?? readings.count
    guard end == readings.count || readings[end].time >= readings[end - 1].time + Self.hour else { return }
    let first = readings[start]
    let zoned = groups.filter { $0.printsZone && $0.origin != nil }
    let adjacent = zoned.filter { $0.source == group.source }.flatMap { other in
      let earlier = other.marks[..<other.marks.partitioningIndex { $0 >= first.mark }]
      return earlier.suffix(1) + other.marks[earlier.count...].prefix(1)
    }
    let witnesses = (adjacent.isEmpty ? zoned.flatMap(\.marks) : Array(adjacent)).compactMap { table.marks[$0].time }
    let known = witnesses + readings[..<start].suffix(1).map(\.time)
    func isNear(_ time: Int64) -> Bool { known.contains { abs($0 - time) < Self.hour / 2 } }
    guard isNear(first.time + Self.hour), !isNear(first.time) else { return }
    for index in start..<end {
      readings[index].time += Self.hour
      readings[index].offset -= Self.hour
    }
  }
}
