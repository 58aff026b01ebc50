import Model

/// Keeps a flood of one source's remarks from filling the memory: after the first ones of a kind, most are only counted.
struct RemarkThinner {
  private struct Series {
    var count = 0
    var skipped = 0
    var keptAt: Int64 = 0
  }

  private var series: [UInt64: Series] = [:]
  private static let first = 64
  private static let mostSeries = 256
  /// Often enough to show that the trouble goes on.
  private static let interval: (milliseconds: Int64, lines: Int) = (10_000, 10_000)

  /// Nil if the line is left out; else those left out before it.
  ///
  /// Only kinds that are `isKnown` are bounded in number.
  mutating func take(_ kind: UInt64, isKnown: Bool, at time: Int64) -> FoldedRun? {
    let key = isKnown || series.count < Self.mostSeries || series[kind] != nil ? kind : 0
    var own = series[key] ?? Series()
    defer { series[key] = own }
    own.count += 1
    let pause = abs(time - own.keptAt)
    guard own.count <= Self.first || pause >= Self.interval.milliseconds || own.skipped >= Self.interval.lines else {
      own.skipped += 1
      return nil
    }
    own.keptAt = time
    return FoldedRun(count: exchange(&own.skipped, with: 0), milliseconds: pause)
  }
}
