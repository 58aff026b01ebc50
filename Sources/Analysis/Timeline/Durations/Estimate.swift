/// A number of seconds that is known within bounds.
public struct Estimate: Hashable, Sendable {
  public var lower: Double
  public var likely: Double
  public var upper: Double

  public init(lower: Double, likely: Double, upper: Double) {
    self.likely = likely
    self.lower = min(lower, likely)
    self.upper = max(upper, likely)
  }

  /// An exact number.
  public init(_ seconds: Double) {
    self.init(lower: seconds, likely: seconds, upper: seconds)
  }

  /// A number that is known only by its bounds.
  public init(between lower: Double, and upper: Double) {
    self.init(lower: lower, likely: (lower + upper) / 2, upper: upper)
  }

  public static func + (left: Estimate, right: Estimate) -> Estimate {
    Estimate(lower: left.lower + right.lower, likely: left.likely + right.likely, upper: left.upper + right.upper)
  }

  public static func - (left: Estimate, right: Estimate) -> Estimate {
    Estimate(lower: left.lower - right.upper, likely: left.likely - right.likely, upper: left.upper - right.lower)
  }

  /// The later of two moments.
  public static func later(_ left: Estimate, _ right: Estimate) -> Estimate {
    let (lower, upper) = (max(left.lower, right.lower), max(left.upper, right.upper))
    return Estimate(lower: lower, likely: max(left.likely, right.likely), upper: upper)
  }

  /// The estimate with negative numbers raised to zero.
  public var notNegative: Estimate {
    Estimate(lower: max(0, lower), likely: max(0, likely), upper: max(0, upper))
  }

  /// Whether another estimate is equal to the millisecond.
  public func isClose(to other: Estimate) -> Bool {
    abs(lower - other.lower) < 0.0015 && abs(likely - other.likely) < 0.0015 && abs(upper - other.upper) < 0.0015
  }
}
