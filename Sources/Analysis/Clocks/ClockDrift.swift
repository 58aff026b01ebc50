import Model

/// The drift of a clock that runs too fast or too slowly.
struct ClockDrift: Hashable {
  /// Milliseconds gained per millisecond.
  var rate: Double
  /// The printed time at which the drift is zero.
  var middle: Int64
  /// Half the observed time.
  var halfSpan: Int64

  /// Milliseconds gained since `middle`.
  func gain(at time: Int64) -> Int64 { Int64((Double(time - middle) * rate).rounded()) }

  /// The absolute gain between `middle` and the end of the observed time.
  var largestGain: Int64 { Int64((Double(halfSpan) * rate.magnitude).rounded()) }

  /// The observation without the drift.
  func removed(from interval: OffsetInterval, at time: Int64) -> OffsetInterval {
    let gain = gain(at: time)
    return interval.shifted(from: -gain, to: -gain)
  }
}

extension ClockDrift {
  /// Smaller gains, in milliseconds, do not change the order of lines.
  private static let smallestGain: Int64 = 1000
  /// With a larger rate, it is not a drift: the clock was set repeatedly.
  private static let largestRate = 0.05
  private static let chunkCount = 8
  private static let smallestChunk = 5

  /// The drift that fits the observations; nil if there is none.
  ///
  /// The rate is the median slope between parts of the log, so that a few late lines do not change it. It is calculated
  /// twice, because the drift also blurs the offset within each part.
  init?(_ intervals: [OffsetInterval], time: (Int) -> Int64?) {
    let samples = intervals.compactMap { interval -> (time: Int64, interval: OffsetInterval)? in
      guard interval.isTwoSided, let time = time(interval.mark) else { return nil }
      return (time, interval)
    }
    guard samples.count >= Self.chunkCount * Self.smallestChunk, let first = samples.map(\.time).min(),
      let last = samples.map(\.time).max(), last > first
    else { return nil }
    self.init(rate: 0, middle: first + (last - first) / 2, halfSpan: (last - first) / 2)
    for _ in 0..<2 {
      let steady = samples.map { (time: $0.time, interval: removed(from: $0.interval, at: $0.time)) }
      guard let slope = Self.slope(of: steady) else { return nil }
      rate += slope
      // Otherwise, the gain may overflow.
      guard rate.magnitude <= Self.largestRate else { return nil }
    }
    guard largestGain * 2 >= Self.smallestGain else { return nil }
  }

  /// The median slope between equal parts of the log.
  private static func slope(of samples: [(time: Int64, interval: OffsetInterval)]) -> Double? {
    let size = samples.count / chunkCount
    let points = (0..<chunkCount).compactMap { chunk -> (time: Int64, offset: Int64)? in
      let part = samples[(chunk * size)..<((chunk + 1) * size)]
      return OffsetMode(part.map(\.interval)).map { (part[part.startIndex + size / 2].time, $0.estimate) }
    }
    let slopes = points.indices.flatMap { first in
      points[(first + 1)...].compactMap { second -> Double? in
        let time = second.time - points[first].time
        return time > 0 ? Double(second.offset - points[first].offset) / Double(time) : nil
      }
    }
    return slopes.isEmpty ? nil : slopes.sorted()[slopes.count / 2]
  }
}
