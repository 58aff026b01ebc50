import Model

extension TimeResolver {
  private static let hour: Int64 = 3_600_000

  /// Moves lines to the second pass of the hour that repeats, if only that is near lines that print their zone.
  ///
  /// A log that runs through the end of summer time shows it by itself; one that begins after it does not.
  func chooseRepeatedHour(for readings: inout [StampReading], of group: StampGroup) {
    guard case .rules(let rules) = group.option else { return }
    func isFirstPass(_ line: StampReading) -> Bool {
      rules.offset(at: line.time + Self.hour) == line.offset - Self.hour
    }
    guard let start = readings.firstIndex(where: isFirstPass) else { return }
    let end = readings[start...].firstIndex { !isFirstPass($0) } ?? readings.count
    guard end == readings.count || readings[end].time >= readings[end - 1].time + Self.hour else { return }
    let first = readings[start]
    let zoned = groups.filter { $0.printsZone && $0.origin != nil }
    let adjacent = zoned.filter { $0.source == group.source }.flatMap { other in
      let earlier = other.marks.before(first.mark)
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
