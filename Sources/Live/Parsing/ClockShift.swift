import Model

/// How far the clock of the logs is behind this machine's.
///
/// Logs without a time zone are off by quarters of an hour, those without a date by days. It shows only when lines arrive
/// one by one: the times of a log that has ended are as far back, but it is just old.
struct ClockShift {
  /// In seconds.
  private(set) var seconds = 0.0
  private var latest: Instant?
  private var candidate = 0.0
  /// When lines began to arrive with the candidate's distance, as uptime.
  private var since = 0.0

  private static let quarterHour = 900.0
  private static let maximumDelay = 60.0
  private static let confirmationTime = 10.0
  private static let maximumZoneOffset = 15 * 3600.0

  /// Takes the time of the latest line, and the current one on this machine.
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
