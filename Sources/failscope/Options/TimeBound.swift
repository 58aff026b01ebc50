import Model
import Platform

/// The value of `--since` or `--until`.
enum TimeBound: Hashable {
  case exact(Instant)
  /// A date and time without a zone, which is that of the display.
  case wallTime(Instant)
  /// Milliseconds after midnight.
  case timeOfDay(Int64)
  /// Milliseconds after the last midnight by this machine's clock, as journalctl takes `today` and `yesterday`.
  case fromToday(Int64)
  /// Seconds before the end of the log.
  case beforeEnd(Double)

  /// Parses `2026-11-23 01:54`, `21:57`, `yesterday`, `today 8:00`, `1h` or `10 min ago`; nil for other text.
  init?(_ text: String) {
    let words = text.lowercased().split(separator: " ", maxSplits: 1).map(String.init)
    if let wall = Instant(rfc3339: text + "Z") {
      self = .wallTime(wall)
    } else if let instant = Instant(rfc3339: text) {
      self = .exact(instant)
    } else if let time = Self.milliseconds(ofClock: text) {
      self = .timeOfDay(time)
    } else if let days: Int64 = ["today": 0, "yesterday": -1][words.first ?? ""] {
      guard let time = words.count == 1 ? 0 : Self.milliseconds(ofClock: words[1]) else { return nil }
      self = .fromToday(days * CivilTime.millisecondsPerDay + time)
    } else if let seconds = Self.seconds(text) {
      self = .beforeEnd(seconds)
    } else {
      return nil
    }
  }

  /// The instant, if it does not depend on the end of the log.
  var exactInstant: Instant? {
    switch self {
    case .exact, .wallTime, .fromToday: instant(before: System.now)
    case .timeOfDay, .beforeEnd: nil
    }
  }

  /// Resolves the bound for a log that ends at `end`; a time of day means its last occurrence before `end`.
  ///
  /// If that is before `start`, the next occurrence is used, so that `--until 22:00` keeps a log that ends at 21:59.
  func instant(before end: Instant, from start: Instant = Instant(milliseconds: .min)) -> Instant {
    switch self {
    case .exact(let instant): return instant
    case .beforeEnd(let seconds): return end.advanced(bySeconds: -seconds)
    case .wallTime(let wall): return DisplayZone.current.instant(atWallTime: wall)
    case .fromToday(let time):
      let midnight = Self.lastWallTime(0, upTo: System.now)
      return DisplayZone.current.instant(atWallTime: Instant(milliseconds: midnight.milliseconds + time))
    case .timeOfDay(let time):
      let wall = Self.lastWallTime(time, upTo: end)
      let last = DisplayZone.current.instant(atWallTime: wall)
      return last < start ? DisplayZone.current.instant(atWallTime: wall.advanced(bySeconds: 86_400)) : last
    }
  }

  private static func lastWallTime(_ timeOfDay: Int64, upTo end: Instant) -> Instant {
    let (wall, day) = (DisplayZone.current.wallTime(at: end).milliseconds, CivilTime.millisecondsPerDay)
    let rest = (wall - timeOfDay) % day
    return Instant(milliseconds: wall - (rest < 0 ? rest + day : rest))
  }

  private static func milliseconds(ofClock text: String) -> Int64? {
    Instant(rfc3339: "1970-01-01T" + (text.dropFirst().first == ":" ? "0" + text : text))?.milliseconds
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
