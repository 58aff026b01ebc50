import Model

/// The current time according to the logs, ignoring outliers.
///
/// A line with a date in the future must not stop the clock, and a source that delivers old lines must not turn it
/// back.
struct LogTime {
  /// Nil before the first line.
  private(set) var instant: Instant?

  /// The number of consecutive lines that agree with each other, but not with `instant`.
  private var outliers = 0
  private var outlier: Instant?
  /// Whether `instant` rests on a single line.
  private var isUnconfirmed = true

  /// Times agree if they are at most this many seconds apart.
  private static let tolerance = 3600.0
  private static let linesToAdvance = 2
  private static let linesToRewind = 50

  mutating func note(_ time: Instant) {
    guard let present = instant else {
      instant = time
      return
    }
    let distance = time.seconds(since: present)
    let isNear = abs(distance) <= Self.tolerance
    if !isNear {
      outliers = outlier.map { abs(time.seconds(since: $0)) <= Self.tolerance } == true ? outliers + 1 : 1
      outlier = time
      guard outliers >= (distance > 0 || isUnconfirmed ? Self.linesToAdvance : Self.linesToRewind) else { return }
    }
    instant = isNear ? max(present, time) : time
    outlier = nil
    outliers = 0
    isUnconfirmed = false
  }
}
