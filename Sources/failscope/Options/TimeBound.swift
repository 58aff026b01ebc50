import Model

/// The value of `--since` or `--until`.
enum TimeBound: Hashable {
  case exact(Instant)
  /// Milliseconds after midnight in UTC.
  case timeOfDay(Int64)
  /// Seconds before the end of the log.
  case beforeEnd(Double)

  /// Parses `2026-11-23 01:54`, `21:57`, `1h` or `10 min ago`; nil for other text.
  init?(_ text: String) {
    let clock = text.dropFirst().first == ":" ? "0" + text : text
    if let instant = Instant(rfc3339: text) {
      self = .exact(instant)
    } else if let time = Instant(rfc3339: "1970-01-01T" + clock) {
      self = .timeOfDay(time.milliseconds)
    } else if let seconds = Self.seconds(text) {
      self = .beforeEnd(seconds)
    } else {
      return nil
    }
  }

  /// The instant, if it does not depend on the end of the log.
  var exactInstant: Instant? {
    guard case .exact(let instant) = self else { return nil }
    return instant
  }

  /// Resolves the bound for a log that ends at `end`; a time of day means its last occurrence before `end`.
  ///
  /// If that is before `start`, the next occurrence is used, so that `--until 22:00` keeps a log that ends at 21:59.
  func instant(before end: Instant, from start: Instant = Instant(milliseconds: .min)) -> Instant {
    switch self {
    case .exact(let instant): return instant
    case .beforeEnd(let seconds): return end.advanced(bySeconds: -seconds)
    case .timeOfDay(let time):
      let day = CivilTime.millisecondsPerDay
      let rest = (end.milliseconds - time) % day
      let last = Instant(milliseconds: end.milliseconds - (rest < 0 ? rest + day : rest))
      return last < start ? last.advanced(bySeconds: 86_400) : last
    }
  }

  /// The length of `1h`, `90 s`, `1h30m` or `10 min ago`; nil for other text.
  private static func seconds(_ text: String) -> Double? {
    var rest = Substring(text.lowercased().filter { $0 != " " })
    if rest.hasSuffix("ago") { rest.removeLast(3) }
    guard !rest.isEmpty else { return nil }
    var total = 0.0
    while !rest.isEmpty {
      let digits = rest.prefix { $0.isASCII && $0.isNumber }
      let unit = rest.dropFirst(digits.count).prefix { $0.isLetter }
      rest = rest.dropFirst(digits.count + unit.count)
      guard let number = Double(digits), let length = Self.length(ofUnit: String(unit)) else { return nil }
      total += number * length
    }
    return total <= 1e9 ? total : nil
  }

  private static func length(ofUnit unit: String) -> Double? {
    switch unit {
    case "s", "sec", "second", "seconds": 1
    case "m", "min", "minute", "minutes": 60
    case "h", "hour", "hours": 3600
    case "d", "day", "days": 86_400
    default: nil
    }
  }
}
