import Algorithms
import Model

/// Compares clocks by the order in which lines arrived.
///
/// A line between two lines of another source was written between them, apart from a short delay.
struct ArrivalEvidence {
  /// Milliseconds that a line may normally take to arrive.
  static let delay: Int64 = 100
  /// Lines of a source that are compared with each other source.
  private static let sampleSize = 200
  /// With more sources, each is compared only with the busiest ones.
  private static let sourceLimit = 16
  /// Milliseconds by which lines may overtake each other on their way.
  static let overtaking: Int64 = 5000
  /// Compose prints a container's past in a few pieces.
  private static let openingRuns = 8
  private static let fewestTurns = 6

  let table: ClockTable
  private(set) var intervals: [OffsetEvidence.Pair: [OffsetInterval]] = [:]
  /// The offset on which most intervals of a pair agree.
  private(set) var modes: [OffsetEvidence.Pair: OffsetMode] = [:]
  private(set) var isOrdered: [Bool] = []

  init(table: ClockTable, hasCollector: [Bool]) {
    self.table = table
    var marksOfSource = [[Int]](repeating: [], count: table.sources.count)
    for (input, range) in table.inputs.enumerated() {
      // If the collector's clock runs backwards, the lines were reordered later.
      if hasCollector[input] ? runsBack(range, by: \.outerTime) : beginsWithBacklog(range) {
        isOrdered.append(false)
        continue
      }
      var sources: [Int] = []
      for index in range where table.marks[index].ownTime != nil {
        let source = table.marks[index].source
        if marksOfSource[source].isEmpty { sources.append(source) }
        marksOfSource[source].append(index)
      }
      sources.sort()
      defer { for source in sources { marksOfSource[source] = [] } }
      let busiest = Set(
        sources.sorted { (-marksOfSource[$0].count, $0) < (-marksOfSource[$1].count, $1) }.prefix(Self.sourceLimit)
      )
      let isFromCompose = !hasCollector[input] && sources.contains { table.sources[$0].framing == .compose }
      var agreement = Agreement()
      var isShuffled = false
      for (position, first) in sources.enumerated() {
        for second in sources[(position + 1)...] where busiest.contains(first) || busiest.contains(second) {
          let found = compare(marksOfSource[first], marksOfSource[second])
          // A few pieces of saved logs, or of the backlog of `logs -f`, can confirm two clocks, but not correct one.
          let areClocksConfirmed = found.allSatisfy { $0.lower <= 0 && 0 <= $0.upper }
          if isFromCompose, !areClocksConfirmed, !Self.takeTurns(marksOfSource[first], marksOfSource[second]) {
            continue
          }
          let foundModes = OffsetMode.modes(of: found, atMost: 2)
          intervals[OffsetEvidence.Pair(first: first, second: second)] = found
          modes[OffsetEvidence.Pair(first: first, second: second)] = foundModes.first
          agreement.add(found, foundModes)
          if !hasCollector[input], table.sources[first].framing == .compose, let mode = foundModes.first {
            isShuffled = isShuffled || isByChance(mode, marksOfSource[first], marksOfSource[second])
          }
        }
      }
      let isConvincing = isShuffled ? false : agreement.isConvincing(percent: isFromCompose ? 90 : 70)
      isOrdered.append(sources.count < 2 || isConvincing ?? !runsBack(range) { $0.ownTime ?? $0.outerTime })
    }
  }

  /// Whether two sources alternate so often that their lines are more than a few pieces of saved logs.
  private static func takeTurns(_ first: [Int], _ second: [Int]) -> Bool {
    var (next, other) = (first[...], second[...])
    for _ in 0...fewestTurns {
      guard let mark = other.first else { return false }
      next = next[next.partitioningIndex { $0 > mark }...]
      swap(&next, &other)
    }
    return true
  }

  /// Whether two logs end together by their own clocks, but not with the offset that their order suggests.
  ///
  /// Compose mixes saved logs as it gets them, so that two with the same pace seem to have a constant offset.
  private func isByChance(_ mode: OffsetMode, _ first: [Int], _ second: [Int]) -> Bool {
    guard mode.lower > 0 || mode.upper < 0, let one = first.last.flatMap({ table.marks[$0].ownTime }),
      let other = second.last.flatMap({ table.marks[$0].ownTime })
    else { return false }
    let round = Int64(PatroniDefaults.lateRound * 1000)
    return abs(other - one) <= round && abs(other - one - mode.estimate) > round
  }

  /// Compares a sample of each source's lines with their neighbours from the other source.
  private func compare(_ first: [Int], _ second: [Int]) -> [OffsetInterval] {
    bracket(second, by: first) + bracket(first, by: second).map(\.reversed)
  }

  private func bracket(_ lines: [Int], by others: [Int]) -> [OffsetInterval] {
    var result: [OffsetInterval] = []
    var next = 0
    for position in stride(from: 0, to: lines.count, by: max(1, lines.count / Self.sampleSize)) {
      let line = lines[position]
      while next < others.count, others[next] < line { next += 1 }
      guard next > 0, next < others.count else { continue }
      let interval = Self.interval(of: line, between: others[next - 1], and: others[next], in: table.marks)
      if let interval { result.append(interval) }
    }
    return result
  }

  /// The possible offsets of a line's clock from that of its two neighbours.
  static func interval(of index: Int, between first: Int, and last: Int, in marks: [Mark]) -> OffsetInterval? {
    guard let time = marks[index].ownTime, let earlier = marks[first].ownTime, let later = marks[last].ownTime else {
      return nil
    }
    let lower = time - later - marks[last].ownWidth - delay
    let upper = time + marks[index].ownWidth - earlier + delay
    return OffsetInterval(lower: min(lower, upper), upper: max(lower, upper), mark: index)
  }

  /// Whether two sources begin by going through the same time, each while all others are silent.
  ///
  /// `docker compose logs -f` first prints the past of one container after the other; wrong clocks would run side by side.
  private func beginsWithBacklog(_ range: Range<Int>) -> Bool {
    var runs: [(source: Int, from: Int64, to: Int64)] = []
    var counts = [Int](repeating: 0, count: table.sources.count)
    var current = -1
    for mark in table.marks[range] {
      guard let time = mark.ownTime else { continue }
      let isNew = exchange(&current, with: mark.source) != mark.source
      if isNew { counts[current] += 1 }
      guard counts[current] <= Self.openingRuns else { continue }
      if isNew { runs.append((current, time, time)) } else { runs[runs.count - 1].to = time }
    }
    let long = runs.filter { $0.to - $0.from > Self.overtaking }.sorted { $0.from < $1.from }
    return zip(long, long.dropFirst()).contains { $0.source != $1.source && $0.to - $1.from > Self.overtaking }
  }

  /// Whether the time jumps back anywhere.
  private func runsBack(_ range: Range<Int>, by time: (Mark) -> Int64?) -> Bool {
    var latest: Int64?
    for mark in table.marks[range] {
      guard let time = time(mark) else { continue }
      if let latest, time < latest - Self.overtaking { return true }
      latest = max(latest ?? time, time)
    }
    return false
  }
}

/// Whether the sources of an input have constant offsets, which is only so if its lines are in order of arrival.
private struct Agreement {
  private var agreeing = 0
  private var all = 0

  mutating func add(_ intervals: [OffsetInterval], _ modes: [OffsetMode]) {
    guard intervals.count >= 3 else { return }
    let fitting = intervals.count { interval in
      modes.contains { interval.contains($0.estimate, slack: OffsetMode.slack) }
    }
    // Limits the influence of a busy pair.
    let weight = min(intervals.count, 100)
    agreeing += weight * fitting / intervals.count
    all += weight
  }

  /// Nil if there are too few lines.
  func isConvincing(percent: Int) -> Bool? { all == 0 ? nil : agreeing * 100 >= all * percent }
}
