import Model

/// Calculates how far each clock is ahead of the reference, which is the clock that most others agree with.
struct OffsetSolver {
  let evidence: OffsetEvidence
  private let markCounts: [Int]

  init(evidence: OffsetEvidence) {
    self.evidence = evidence
    var counts = [Int](repeating: 0, count: evidence.table.clockCount)
    let marks = evidence.table.marks
    for index in marks.indices {
      if marks[index].ownTime != nil { counts[marks[index].source] += 1 }
      if marks[index].outerTime != nil, evidence.hasCollector[marks[index].input] {
        counts[evidence.table.collector(ofInput: marks[index].input)] += 1
      }
    }
    markCounts = counts
  }

  /// Sources first, then collectors.
  func solve() -> [ClockOffset] {
    var offsets = [ClockOffset](repeating: ClockOffset(), count: evidence.table.clockCount)
    let timed = markCounts.indices.filter { markCounts[$0] > 0 }
    let groups = connectedGroups(of: timed)
    guard let largest = groups.max(by: { rank($0) < rank($1) }) else { return offsets }
    for group in groups {
      let isMain = group == largest
      guard group.count > 1 else {
        offsets[group[0]].isReference = isMain
        continue
      }
      let best = bestExplanation(of: group)

      offsets[best.reference].isReference = isMain
      // Outside of the main group, only clocks that contradict each other get an offset.
      for (clock, segments) in best.segments where isMain || segments.contains(where: \.isSignificant) {
        offsets[clock].segments = segments

      }
      if isMain { follow(group, &offsets) }
    }
    return offsets
  }

  /// Calculates the offsets of clocks that can only be compared with other wrong clocks.
  private func follow(_ group: [Int], _ offsets: inout [ClockOffset]) {
    var isGrowing = true
    while isGrowing {
      isGrowing = false
      for clock in group where !offsets[clock].isReference && offsets[clock].segments.isEmpty {
        let intervals = evidence.links[clock].flatMap { link -> [OffsetInterval] in
          guard let known = offsets[link.other].segments.only else { return [] }
          let found = evidence.intervals(of: clock, against: link.other)
          return found.map { $0.shifted(from: known.lower, to: known.upper) }
        }
        guard !intervals.isEmpty else { continue }
        offsets[clock].segments = ClockOffset.segments(of: intervals)
        isGrowing = isGrowing || !offsets[clock].segments.isEmpty
      }
    }
  }

  /// Prefers groups with many sources, then those with many lines.
  private func rank(_ group: [Int]) -> (Int, Int, Int) {
    let sources = group.filter { $0 < evidence.table.sources.count }.count
    return (sources, group.reduce(0) { $0 + markCounts[$1] }, -(group.first ?? 0))
  }

  /// Groups of clocks that can be compared with each other.
  private func connectedGroups(of clocks: [Int]) -> [[Int]] {
    var seen = Set<Int>()
    return clocks.compactMap { start in
      guard seen.insert(start).inserted else { return nil }
      var group = [start]
      var next = 0
      while next < group.count {
        for link in evidence.links[group[next]] where seen.insert(link.other).inserted { group.append(link.other) }
        next += 1
      }
      return group.sorted()
    }
  }

  /// How well a clock agrees with the others.
  ///
  /// Precise comparisons have more weight, since a clock with few lines never contradicts.
  private func standing(of clock: Int) -> Double {
    evidence.links[clock].reduce(0) { sum, link in
      let width = Double(min(link.mode.upper - link.mode.lower, 1_000_000_000))
      let weight = link.share * 500 / (500 + width)
      return sum + (agrees(link.mode) ? weight : -weight)
    }
  }

  /// The source that agrees best with the others; of similar ones, the one with the most lines.
  private func reference(of group: [Int]) -> Int {
    let sources = group.filter { $0 < evidence.table.sources.count }
    let candidates = sources.isEmpty ? group : sources
    let standings = candidates.map { standing(of: $0) }
    let enough = (standings.max() ?? 0) - 0.25
    let best = candidates.indices.filter { standings[$0] >= enough }
      .max { (markCounts[candidates[$0]], -$0) < (markCounts[candidates[$1]], -$1) }
    return best.map { candidates[$0] } ?? 0
  }

  /// The clocks that agree with the reference, directly or indirectly.
  ///
  /// The most reliable ones are added first; a clock that contradicts one of them stays out.
  private func agreeing(with reference: Int, in group: [Int]) -> Set<Int> {
    var trusted: Set<Int> = [reference]
    let ranked = group.map { (clock: $0, standing: standing(of: $0)) }
      .sorted { ($0.standing, -$0.clock) > ($1.standing, -$1.clock) }
      .map(\.clock)
    var isGrowing = true
    while isGrowing {
      isGrowing = false
      for clock in ranked where !trusted.contains(clock) {
        let known = evidence.links[clock].filter { trusted.contains($0.other) }
        if known.contains(where: { agrees($0.mode) && $0.share > 0.7 }), known.allSatisfy({ agrees($0.mode) }) {
          trusted.insert(clock)
          isGrowing = true
          break
        }
      }
    }
    return trusted
  }

  /// Whether the clocks show the same time, apart from delays.
  private func agrees(_ mode: OffsetMode) -> Bool {
    mode.lower <= 150 && mode.upper >= -150
  }
}

// MARK: - Which clock was set

extension OffsetSolver {
  /// The offsets of a group's clocks, measured without the `distrusted` ones.
  private struct Explanation {
    let distrusted: Set<Int>
    let reference: Int
    let trusted: Set<Int>
    var segments: [Int: [ClockOffset.Segment]] = [:]
    /// The steps that it assumes or leaves unexplained.
    var changes = 0

    func isSteady(_ clock: Int) -> Bool { segments[clock, default: []].changes == 0 }
  }

  /// Limits the clocks that are tried and distrusted, since each try reads all marks.
  private static let suspectLimit = 6

  /// Stops trusting clocks that were set, one by one, so that the fewest changes remain.
  ///
  /// Such a clock may agree with the others for most of the log, and makes them seem set for the rest of it.
  private func bestExplanation(of group: [Int]) -> Explanation {
    var best = explanation(of: group, distrusting: [])
    while best.changes > 0, best.distrusted.count < min(Self.suspectLimit, group.count - 1) {
      let suspects = best.trusted.filter { !best.isSteady($0) }.sorted().prefix(Self.suspectLimit)
      let trials = (suspects + [best.reference]).compactMap { suspect -> Explanation? in
        let trial = explanation(of: group, distrusting: best.distrusted.union([suspect]))
        return !trial.isSteady(suspect) && (suspect != best.reference || trial.changes < best.changes) ? trial : nil
      }
      guard let next = trials.min(by: { $0.changes < $1.changes }) else { break }
      best = next
    }
    return best
  }

  private func explanation(of group: [Int], distrusting distrusted: Set<Int>) -> Explanation {
    let candidates = group.filter { !distrusted.contains($0) }
    let reference = reference(of: candidates)
    let trusted = agreeing(with: reference, in: candidates)
    let observations = TrustedObservations(evidence: evidence, trusted: trusted, reference: reference)
    var result = Explanation(distrusted: distrusted, reference: reference, trusted: trusted)
    for clock in group where clock != reference {
      let segments = ClockOffset.segments(of: observations.intervals(of: clock))
      result.segments[clock] = segments
      result.changes += segments.changes
    }
    // A step of the reference shows in no offset if the other trusted clocks outvote it.
    result.changes += evidence.links[reference].count {
      result.isSteady($0.other) && changes($0.mode, from: reference, to: $0.other)
    }
    return result
  }

  /// Whether the difference of two clocks, which is `usual` most of the time, changes within the log.
  private func changes(_ usual: OffsetMode, from clock: Int, to other: Int) -> Bool {
    let intervals = evidence.intervals(of: max(clock, other), against: min(clock, other))
    let estimate = clock < other ? usual.estimate : -usual.estimate
    // Counting spares nearly all logs the search.
    return intervals.count { !$0.contains(estimate, slack: OffsetMode.slack) } >= ClockOffset.smallestSegment
      && ClockOffset.segments(of: intervals).changes > 0
  }
}

extension [ClockOffset.Segment] {
  /// How often the clock was set.
  fileprivate var changes: Int { Swift.max(0, count - 1) }
}
