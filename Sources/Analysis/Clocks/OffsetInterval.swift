/// The clock offsets that one observation allows, in milliseconds ahead.
struct OffsetInterval: Hashable {
  /// No bound; small enough for additions not to overflow.
  static let unbounded: Int64 = 4_000_000_000_000_000

  var lower: Int64
  var upper: Int64
  var weight = 1
  /// The line of the observation.
  var mark = 0

  var isTwoSided: Bool { lower > -Self.unbounded && upper < Self.unbounded }

  /// The same observation, for the other clock.
  var reversed: OffsetInterval {
    OffsetInterval(lower: -upper, upper: -lower, weight: weight, mark: mark)
  }

  /// Adds the offset of the other clock, which is between two bounds.
  func shifted(from least: Int64, to most: Int64) -> OffsetInterval {
    var copy = self
    copy.lower = max(-Self.unbounded, lower > -Self.unbounded ? lower + least : lower)
    copy.upper = min(Self.unbounded, upper < Self.unbounded ? upper + most : upper)
    return copy
  }

  func contains(_ offset: Int64, slack: Int64 = 0) -> Bool {
    lower - slack <= offset && offset <= upper + slack
  }
}
