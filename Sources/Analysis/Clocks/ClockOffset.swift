import Algorithms
import Model

/// How far a clock is ahead of the reference clock, in milliseconds.
struct ClockOffset {
  /// A part of the log in which the clock was not set.
  struct Segment: Hashable {
    var firstMark: Int
    var lower: Int64
    var upper: Int64
    var estimate: Int64
    /// Whether the offset is certain and large enough to correct times.
    var isSignificant: Bool
    var observations: Int

    var correction: Int64 { isSignificant ? estimate : 0 }
  }

  var isReference = false
  /// In order; empty if nothing is known about the clock.
  var segments: [Segment] = []

  /// The segment with the most observations.
  var main: Segment? {
    segments.max { ($0.observations, $1.firstMark) < ($1.observations, $0.firstMark) }
  }

  func segment(at mark: Int) -> Segment? {
    segments.last { $0.firstMark <= mark } ?? segments.first
  }
}

extension ClockOffset.Segment {
  /// Decides whether an offset is significant.
  ///
  /// Some late or queued lines must not look like a slow clock: an offset counts if it is larger than its uncertainty,
  /// at least half a second, and confirmed by several lines.
  init(firstMark: Int, mode: OffsetMode, observations: Int) {
    self.firstMark = firstMark
    self.observations = observations
    let excludesZero = mode.lower > 0 || mode.upper < 0
    // If the uncertainty is more than a minute, use the smallest possible offset.
    let isVague = mode.upper - mode.lower > 60_000
    estimate = isVague ? min(max(0, mode.lower), mode.upper) : mode.estimate
    let isAttested = mode.depth >= 10 || mode.depth >= 3 && estimate.magnitude >= 2500
    isSignificant = excludesZero && estimate.magnitude >= 500 && isAttested
    lower = isSignificant ? mode.lower : min(0, mode.lower)
    upper = isSignificant ? mode.upper : max(0, mode.upper)
  }
}

extension ClockOffset {
  /// The number of contradicting observations that justifies the assumption that the clock was set.
  private static let stepCost = 4
  /// The fewest observations between two steps.
  static let smallestSegment = 8

  /// Splits the log where the clock was set.
  static func segments(of intervals: [OffsetInterval]) -> [Segment] {
    let isInOrder = intervals.indices.dropFirst().allSatisfy { intervals[$0 - 1].mark < intervals[$0].mark }
    let sorted =
      isInOrder ? intervals : intervals.sorted { ($0.mark, $0.lower, $0.upper) < ($1.mark, $1.lower, $1.upper) }
    let modes = OffsetMode.modes(of: sorted)
    guard let first = modes.first, let start = sorted.first?.mark else { return [] }
    let whole = [Segment(firstMark: start, mode: first, observations: sorted.count)]
    guard modes.count > 1 else { return whole }
    let runs = path(sorted, through: modes).runs(where: ==)
    guard runs.count > 1, runs.count <= 8, runs.allSatisfy({ $0.count >= smallestSegment }) else { return whole }
    let segments = runs.compactMap { run in
      OffsetMode(Array(sorted[run])).map { mode in
        Segment(firstMark: sorted[run.lowerBound].mark, mode: mode, observations: run.count)
      }
    }
    let isStepped = segments.adjacentPairs().allSatisfy { abs($0.estimate - $1.estimate) > 1000 }
    return isStepped && !comesBackLate(segments) ? segments : whole
  }

  /// Assigns an offset to each observation at the lowest cost, where each change has a cost (Viterbi algorithm).
  private static func path(_ intervals: [OffsetInterval], through modes: [OffsetMode]) -> [Int] {
    var costs = [Int](repeating: 0, count: modes.count)
    var origins: [[Int]] = []
    origins.reserveCapacity(intervals.count)
    for interval in intervals {
      let cheapest = costs.indices.min { costs[$0] < costs[$1] } ?? 0
      var next = costs
      var origin = Array(modes.indices)
      for mode in modes.indices {
        if costs[cheapest] + stepCost < costs[mode] {
          next[mode] = costs[cheapest] + stepCost
          origin[mode] = cheapest
        }
        if !interval.contains(modes[mode].estimate, slack: OffsetMode.slack) { next[mode] += interval.weight }
      }
      costs = next
      origins.append(origin)
    }
    var mode = costs.indices.min { costs[$0] < costs[$1] } ?? 0
    var path = [Int](repeating: 0, count: intervals.count)
    for index in intervals.indices.reversed() {
      path[index] = mode
      mode = origins[index][mode]
    }
    return path
  }

  /// After a pause, a process prints queued lines: its clock only seems slow for a time.
  private static func comesBackLate(_ segments: [Segment]) -> Bool {
    guard segments.count >= 3 else { return false }
    return zip(segments.adjacentPairs(), segments.dropFirst(2)).contains { pair, after in
      let (before, middle) = pair
      return abs(before.estimate - after.estimate) < 1000 && (0...3000).contains(before.estimate - middle.estimate)
    }
  }
}
