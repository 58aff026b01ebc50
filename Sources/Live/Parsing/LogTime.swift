import Model

/// The current time by the clock of the logs, although some lines may have wrong times.
///
/// A line with a date in the future must not stop the clock, and a source that delivers old lines must not turn it back.
struct LogTime {
  /// Nil before the first line.
  private(set) var instant: Instant?

  /// Successive lines with a time far from the present one, but close to each other.
  private var outliers = 0
  private var outlier: Instant?
  /// Whether only one line supports the present time.
  private var isUnconfirmed = true

  /// Times support each other if they are at most so many seconds apart.
  private static let tolerance = 3600.0
  /// So many successive lines move the clock forwards, and so many move it backwards.
  private static let linesToAdvance = 2
  private static let linesToRewind = 50

  /// Adds the time of a line.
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
