import Model

/// Keeps a flood of one source's remarks from filling the memory: after the first ones of a kind, most are only counted.
struct RemarkThinner {
  private struct Series {
    private var count = 0
    private var skipped = 0
    private var keptAt: Int64 = 0

    mutating func take(at time: Int64) -> FoldedRun? {
      count += 1
      let pause: Int64 = abs(time - keptAt)
      guard count <= first || pause >= interval.milliseconds || skipped >= interval.lines else {
        skipped += 1
        return nil
      }
      keptAt = time
      return FoldedRun(count: exchange(&skipped, with: 0), milliseconds: pause)
    }
  }

  private var series: HashedValues<Series> = HashedValues()
  private static let first = 64
  private static let mostSeries = 256
  /// Often enough to show that the trouble goes on.
  private static let interval: (milliseconds: Int64, lines: Int) = (10_000, 10_000)

  /// Nil if the line is left out; else those left out before it.
  ///
  /// Only kinds that are `isKnown` are bounded in number.
  mutating func take(_ kind: UInt64, isKnown: Bool, at time: Int64) -> FoldedRun? {
    if let known = series.index(of: kind) { return series[known].take(at: time) }
    let key: UInt64 = isKnown || series.count < Self.mostSeries ? kind : 0
    return series[series.index(of: key) ?? series.add(Series(), for: key)].take(at: time)
  }
}
