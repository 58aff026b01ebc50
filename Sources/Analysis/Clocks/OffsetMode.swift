/// The clock offset on which most observations agree.
struct OffsetMode: Hashable {
  var lower: Int64
  var upper: Int64
  var estimate: Int64
  /// The weight of the observations that agree.
  var depth: Int

  /// Where the number of observations that allow an offset changes.
  private typealias Edge = (at: Int64, change: Int)

  /// A range of offsets that equally many observations allow.
  private struct OffsetRange {
    var from: Int64
    var to: Int64
    var depth: Int
  }

  /// Nil without observations.
  ///
  /// The bounds include offsets that almost as many observations allow, so that a few late lines do not exclude the
  /// true one.
  init?(_ intervals: [OffsetInterval]) {
    let stretches = Self.stretches(of: intervals)
    guard let best = Self.deepest(stretches) else { return nil }
    depth = stretches[best].depth
    let enough = depth - depth * 15 / 100
    var (first, last) = (best, best)
    while first > 0, stretches[first - 1].depth >= enough { first -= 1 }
    while last + 1 < stretches.count, stretches[last + 1].depth >= enough { last += 1 }
    lower = stretches[first].from
    upper = stretches[last].to
    estimate = Self.center(stretches[best].from, stretches[best].to)
  }

  /// All offsets from the lowest to the highest bound, in order.
  private static func stretches(of intervals: [OffsetInterval]) -> [OffsetRange] {
    // Missing bounds are sorted apart, since their many digits would slow down the sorting of all.
    var (edges, far): ([Edge], [Edge]) = ([], [])
    edges.reserveCapacity(intervals.count * 2)
    for interval in intervals where interval.lower <= interval.upper {
      // The upper bound is part of the interval.
      let (first, last) = ((interval.lower, interval.weight), (interval.upper + 1, -interval.weight))
      if abs(first.0) < OffsetInterval.unbounded / 2 { edges.append(first) } else { far.append(first) }
      if abs(last.0) < OffsetInterval.unbounded / 2 { edges.append(last) } else { far.append(last) }
    }
    edges = sorted(edges)
    far.sort { $0.at < $1.at }
    edges.insert(contentsOf: far.prefix { $0.at < 0 }, at: 0)
    edges += far.drop { $0.at < 0 }
    var stretches: [OffsetRange] = []
    stretches.reserveCapacity(edges.count)
    var depth = 0
    for (index, edge) in edges.enumerated() {
      depth += edge.change
      let next = index + 1 < edges.count ? edges[index + 1].at : edge.at + 1
      if next > edge.at { stretches.append(OffsetRange(from: edge.at, to: next - 1, depth: depth)) }
    }
    return stretches
  }

  /// Steady clocks give thousands of edges within a few milliseconds, which are faster to add up than to compare.
  private static func sorted(_ edges: [Edge]) -> [Edge] {
    guard let first = edges.lazy.map(\.at).min(), let last = edges.lazy.map(\.at).max(), last - first < 8 * edges.count
    else { return edges.sorted { $0.at < $1.at } }
    var sums = [Int?](repeating: nil, count: Int(last - first) + 1)
    for edge in edges { sums[Int(edge.at - first)] = (sums[Int(edge.at - first)] ?? 0) + edge.change }
    return zip(first..., sums).compactMap { at, sum in sum.map { (at, $0) } }
  }

  /// The most frequent offset; of several, the one nearest to zero.
  private static func deepest(_ stretches: [OffsetRange]) -> Int? {
    func distance(_ index: Int) -> Int64 { max(0, stretches[index].from, -stretches[index].to) }
    let best = stretches.indices.max { left, right in
      (stretches[left].depth, -distance(left), -left) < (stretches[right].depth, -distance(right), -right)
    }
    return best.flatMap { stretches[$0].depth > 0 ? $0 : nil }
  }

  /// The middle, or the bound nearest to zero if the other one is missing.
  private static func center(_ lower: Int64, _ upper: Int64) -> Int64 {
    if lower > -OffsetInterval.unbounded, upper < OffsetInterval.unbounded { return lower + (upper - lower) / 2 }
    return lower > 0 ? lower : upper < 0 ? upper : 0
  }
}

extension OffsetMode {
  /// Milliseconds that a line may arrive late before it contradicts an offset.
  static let slack: Int64 = 500

  /// The same difference, for the other clock.
  var reversed: OffsetMode {
    var copy = self
    (copy.lower, copy.upper, copy.estimate) = (-upper, -lower, -estimate)
    return copy
  }

  /// All offsets on which many observations agree, most frequent first.
  ///
  /// There are several if the clock was set, or if two clocks write to one source.
  static func modes(of intervals: [OffsetInterval], atMost limit: Int = 4) -> [OffsetMode] {
    var rest = intervals
    var modes: [OffsetMode] = []
    while modes.count < limit, let mode = OffsetMode(rest) {
      let isApart = modes.allSatisfy { abs($0.estimate - mode.estimate) > 1000 }
      guard modes.isEmpty || isApart && mode.depth >= 3 else { break }
      modes.append(mode)
      let remaining = rest.filter { !$0.contains(mode.estimate, slack: slack) }
      if remaining.count == rest.count { break }
      rest = remaining
    }
    return modes
  }
}
