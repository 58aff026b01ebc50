import Model

/// Estimates how far the clock of the logs is behind the system clock.
///
/// Logs without a time zone are off by quarter hours, those without a date by days. The offset only counts if lines
/// keep arriving with it, since a log that has ended lags just as much.
struct ClockShift {
  /// In seconds.
  private(set) var seconds = 0.0
  private var latest: Instant?
  private var candidate = 0.0
  /// Uptime since which lines have arrived with the candidate offset.
  private var since = 0.0

  private static let quarterHour = 900.0
  private static let maximumDelay = 60.0
  private static let confirmationTime = 10.0
  private static let maximumZoneOffset = 15 * 3600.0

  mutating func note(_ line: Instant, now: Instant, uptime: Double) {
    guard line != latest else { return }
    latest = line
    let lag = now.seconds(since: line)
    let nearest = (lag / Self.quarterHour).rounded() * Self.quarterHour
    guard nearest == candidate, abs(lag - nearest) <= Self.maximumDelay else {
      (candidate, since) = (nearest, uptime)
      return
    }
    let isPossible = abs(lag) <= Self.maximumZoneOffset || !line.hasDay
    if isPossible, uptime - since >= Self.confirmationTime { seconds = lag }
  }
}
