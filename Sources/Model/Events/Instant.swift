/// A point in time, in milliseconds since 1970-01-01T00:00:00Z.
public struct Instant: Hashable, Comparable, Sendable {
  /// Milliseconds since the Unix epoch; leap seconds are ignored, as every log format here does.
  public var milliseconds: Int64

  public init(milliseconds: Int64) { self.milliseconds = milliseconds }

  /// The placeholder time for logs without any timestamp.
  public static let undated = Instant(milliseconds: 0)

  /// False for the `undated` placeholder.
  public var isDated: Bool { self != .undated }

  public static func < (left: Instant, right: Instant) -> Bool { left.milliseconds < right.milliseconds }

  /// The instant `seconds` later (earlier if negative), rounded to the millisecond.
  public func advanced(bySeconds seconds: Double) -> Instant {
    Instant(milliseconds: milliseconds + Int64((seconds * 1000).rounded()))
  }

  /// Seconds from `other` until this instant; negative if this one is earlier.
  public func seconds(since other: Instant) -> Double {
    Double(milliseconds - other.milliseconds) / 1000
  }

  // MARK: RFC 3339

  /// The instant as RFC 3339 in UTC with milliseconds, such as `2025-08-10T21:57:23.629Z`.
  public var rfc3339: String { CivilTime(milliseconds: milliseconds).rfc3339Text }

  /// RFC 3339 with the offset of the display zone, such as `2025-08-10T23:57:23.629+02:00`.
  public var zonedText: String {
    let zone = DisplayZone.current
    let minutes = Int(zone.offset(self) / 60_000)
    guard minutes != 0 else { return rfc3339 }
    return zone.wallTime(at: self).rfc3339.dropLast()
      + "\(minutes < 0 ? "-" : "+")\((abs(minutes) / 60).digits(2)):\((abs(minutes) % 60).digits(2))"
  }

  /// The same for use in a sentence; the year is omitted if it is the placeholder 1970.
  public var displayText: String {
    let text = zonedText
    return text.hasPrefix("1970-") ? String(text.dropFirst(5)) : text
  }

  /// False for logs that print only times of day, which are placed on the first day of 1970.
  public var hasDay: Bool { !(-86_400_000..<172_800_000).contains(milliseconds) }

  /// The time of day in the display zone with milliseconds, such as `21:57:23.629`; question marks if no line has a time.
  public var timeOfDay: String {
    isDated ? String(DisplayZone.current.wallTime(at: self).rfc3339.suffix(13).dropLast()) : "??:??:??.???"
  }

  /// For a sentence: to the second, such as `2025-08-10 21:57:23 UTC`; the time alone if no line has a date.
  public var dateAndTime: String {
    let time = "\(timeOfDay.prefix(8)) \(DisplayZone.current.name)"
    return hasDay ? displayText.prefix { $0 != "T" } + " " + time : time
  }

  /// Reads RFC 3339 (`2025-08-10T21:57:23.629Z`), also with a space instead of `T`, or without time, seconds or offset.
  ///
  /// A text without an offset is taken as UTC. Returns nil for anything else.
  public init?(rfc3339 text: String) {
    var reader = DigitReader(rest: text.utf8[...])
    guard let year = reader.number(digits: 4), reader.skip("-"), let month = reader.number(digits: 2),
      reader.skip("-"), let day = reader.number(digits: 2)
    else { return nil }
    var civil = CivilTime(year: year, month: month, day: day)
    if reader.skip("T") || reader.skip(" ") || reader.skip("t") {
      guard let hour = reader.number(digits: 2), reader.skip(":"), let minute = reader.number(digits: 2) else {
        return nil
      }
      civil.hour = hour
      civil.minute = minute
      if reader.skip(":") {
        guard let second = reader.number(digits: 2) else { return nil }
        civil.second = second
        if reader.skip(".") || reader.skip(",") { civil.millisecond = reader.milliseconds() }
      }
    }
    guard let offset = reader.offsetSeconds(), reader.isAtEnd, civil.isValid else { return nil }
    milliseconds = civil.milliseconds - Int64(offset) * 1000
  }

  // MARK: Nanoseconds since 1970, the unit of container runtimes and log stores

  /// Reads a time such as `2025-08-10T21:57:23.629123456Z`; nil for anything else.
  public static func nanoseconds(_ text: String) -> Int64? {
    guard let instant = Instant(rfc3339: text), instant.milliseconds.magnitude < 9_000_000_000_000 else { return nil }
    guard let point = text.lastIndex(where: { $0 == "." || $0 == "," }) else { return instant.milliseconds * 1_000_000 }
    let digits = text[text.index(after: point)...].prefix { $0.isASCII && $0.isNumber }.prefix(9)
    let rest = Int64((digits + String(repeating: "0", count: 9 - digits.count)).dropFirst(3)) ?? 0
    return instant.milliseconds * 1_000_000 + rest
  }

  /// Formats nanoseconds since 1970 as RFC 3339.
  public static func text(nanoseconds: Int64) -> String {
    let (milliseconds, rest) = nanoseconds.quotientAndRemainder(dividingBy: 1_000_000)
    return Instant(milliseconds: milliseconds).rfc3339.dropLast() + max(0, rest).digits(6) + "Z"
  }
}

/// Reads digits and single characters from the front of ASCII text.
private struct DigitReader {
  var rest: Substring.UTF8View

  var isAtEnd: Bool { rest.isEmpty }

  mutating func skip(_ character: Unicode.Scalar) -> Bool {
    guard rest.first == UInt8(ascii: character) else { return false }
    rest.removeFirst()
    return true
  }

  mutating func digit() -> Int? {
    guard let byte = rest.first, byte >= 0x30, byte <= 0x39 else { return nil }
    rest.removeFirst()
    return Int(byte - 0x30)
  }

  mutating func number(digits: Int) -> Int? {
    var value = 0
    for _ in 0..<digits {
      guard let digit = digit() else { return nil }
      value = value * 10 + digit
    }
    return value
  }

  /// A fraction of a second of any length, cut to milliseconds.
  mutating func milliseconds() -> Int {
    var value = 0
    var weight = 100
    while let digit = digit() {
      value += digit * weight
      weight /= 10
    }
    return value
  }

  /// `Z`, `+hh:mm`, `-hhmm`, `+hh`, or nothing (UTC), in seconds east of Greenwich.
  mutating func offsetSeconds() -> Int? {
    if isAtEnd || skip("Z") || skip("z") { return 0 }
    let sign = skip("+") ? 1 : skip("-") ? -1 : 0
    guard sign != 0, let hours = number(digits: 2) else { return nil }
    if isAtEnd { return sign * hours * 3600 }
    _ = skip(":")
    guard let minutes = number(digits: 2) else { return nil }
    return sign * (hours * 60 + minutes) * 60
  }
}
