import Model

/// Finds lines with a later time than those that arrived after them.
///
/// This shows that a clock is ahead, even if it wrote only one line. A clock that is behind cannot be found this way,
/// since its lines may just be late.
struct FutureLines {
  typealias Time = CorrectedTimes.Time

  /// Milliseconds by which lines may overtake each other on their way.
  private static let overtaking: Int64 = 5000
  /// How many lines, from how many other sources, must contradict.
  private static let witnesses = (lines: 4, sources: 2)
  /// How many lines to search for them.
  private static let reach = 60

  let table: ClockTable
  let range: Range<Int>
  let times: [Time?]

  /// The new times of these lines, between their neighbours.
  ///
  /// An application's lines at the start may be its past, which Compose prints in one piece. Moved back, its last errors
  /// would seem to be over.
  var corrections: [(index: Int, time: Time)] {
    range.drop { table.sources[table.marks[$0].source].outsider != nil }.compactMap { index in
      guard let time = times[index], isSuspect(time, at: index), let after = witness(against: time, after: index)
      else { return nil }
      let before = index > range.lowerBound ? times[index - 1]?.earliest : nil
      let earliest = min(before ?? after.earliest - 1000, after.earliest)
      return (index, Time(at: after.at, earliest: earliest, latest: after.latest))
    }
  }

  /// A quick check of the next line, which suffices for most lines.
  private func isSuspect(_ time: Time, at index: Int) -> Bool {
    let next = index + 1
    guard next < range.upperBound else { return false }
    let isLater = times[next].map { time.earliest > $0.latest + Self.overtaking } ?? true
    return isLater && !isBorneOut(time, before: index)
  }

  /// Whether another source had a similar time just before: then an older part of the log follows here.
  private func isBorneOut(_ time: Time, before index: Int) -> Bool {
    let source = table.marks[index].source
    let before = max(range.lowerBound, index - Self.reach)
    guard let previous = (before..<index).last(where: { table.marks[$0].source != source && times[$0] != nil }),
      let known = times[previous]
    else { return false }
    return time.earliest <= known.latest + Self.overtaking
  }

  /// The first line after `index` that contradicts, if enough others do, too.
  private func witness(against time: Time, after index: Int) -> Time? {
    let source = table.marks[index].source
    var lines = 0
    var sources: Set<Int> = []
    var first: Time?
    for next in (index + 1)..<min(range.upperBound, index + 1 + Self.reach) where table.marks[next].source != source {
      guard let other = times[next] else { continue }
      guard time.earliest > other.latest + Self.overtaking else { return nil }
      first = first ?? other
      lines += 1
      sources.insert(table.marks[next].source)
      if lines >= Self.witnesses.lines, sources.count >= Self.witnesses.sources { return first }
    }
    return nil
  }
}
