import LineLoop

/// A date and time of day as a calendar shows it, and its conversion to and from epoch milliseconds.
///
/// Uses the proleptic Gregorian calendar in closed form (days counted from 0000-03-01), so that parsing a log line
/// needs neither a time zone database nor Foundation.
public struct CivilTime: Hashable, Sendable {
  public var year: Int
  public var month: Int
  public var day: Int
  public var hour: Int
  public var minute: Int
  public var second: Int
  public var millisecond: Int

  public init(year: Int, month: Int, day: Int, hour: Int = 0, minute: Int = 0, second: Int = 0, millisecond: Int = 0) {
    self.year = year
    self.month = month
    self.day = day
    self.hour = hour
    self.minute = minute
    self.second = second
    self.millisecond = millisecond
  }

  /// Converts milliseconds since the epoch, in UTC.
  public init(milliseconds: Int64) {
    let days = Int(milliseconds.floorDivided(by: Self.millisecondsPerDay))
    let rest = Int(milliseconds - Int64(days) * Self.millisecondsPerDay)
    let date = Self.date(ofDay: days)
    self.init(
      year: date.year,
      month: date.month,
      day: date.day,
      hour: rest / 3_600_000,
      minute: rest / 60_000 % 60,
      second: rest / 1000 % 60,
      millisecond: rest % 1000
    )
  }

  /// Milliseconds since the epoch if the fields are read as UTC.
  public var milliseconds: Int64 {
    let seconds = (Int64(hour) * 60 + Int64(minute)) * 60 + Int64(second)
    return Int64(Self.dayNumber(year: year, month: month, day: day)) * Self.millisecondsPerDay
      + seconds * 1000 + Int64(millisecond)
  }

  /// Whether every field lies in its calendar range (a leap second 60 is accepted).
  public var isValid: Bool {
    Gregorian.isDate(year: year, month: month, day: day)
      && (0...23).contains(hour) && (0...59).contains(minute) && (0...60).contains(second)
      && (0...999).contains(millisecond)
  }

  public static let millisecondsPerDay: Int64 = 86_400_000

  /// Days from 1970-01-01 to the given date.
  public static func dayNumber(year: Int, month: Int, day: Int) -> Int {
    Gregorian.dayNumber(year: year, month: month, day: day)
  }

  public static func year(at milliseconds: Int64) -> Int {
    date(ofDay: Int(milliseconds.floorDivided(by: millisecondsPerDay))).year
  }

  /// The beginning of a year in milliseconds since the epoch.
  public static func newYear(_ year: Int) -> Int64 {
    Int64(dayNumber(year: year, month: 1, day: 1)) * millisecondsPerDay
  }

  public static func isLeap(year: Int) -> Bool { Gregorian.isDate(year: year, month: 2, day: 29) }

  @inline(__always)
  private static func date(ofDay day: Int) -> (year: Int, month: Int, day: Int) {
    let shifted = day + 719_468
    let era = shifted.floorDivided(by: 146_097)
    let dayOfEra = shifted - era * 146_097
    let yearOfEra = (dayOfEra - dayOfEra / 1460 + dayOfEra / 36_524 - dayOfEra / 146_096) / 365
    let dayOfYear = dayOfEra - (365 * yearOfEra + yearOfEra / 4 - yearOfEra / 100)
    let shiftedMonth = (5 * dayOfYear + 2) / 153
    let month = shiftedMonth < 10 ? shiftedMonth + 3 : shiftedMonth - 9
    let year = yearOfEra + era * 400 + (month <= 2 ? 1 : 0)
    return (year, month, dayOfYear - (153 * shiftedMonth + 2) / 5 + 1)
  }

  // MARK: Text

  /// Date and time of day as `2025-08-10T21:57:23.629Z`.
  ///
  /// Fills a single buffer for speed, because reports contain many timestamps.
  var rfc3339Text: String {
    let text = String(unsafeUninitializedCapacity: 24) { text in
      var rest = text[...]
      Self.write(max(0, year), 4, "-", &rest)
      Self.write(month, 2, "-", &rest)
      Self.write(day, 2, "T", &rest)
      Self.write(hour, 2, ":", &rest)
      Self.write(minute, 2, ":", &rest)
      Self.write(second, 2, ".", &rest)
      Self.write(millisecond, 3, "Z", &rest)
      return rest.startIndex
    }
    return (0...9999).contains(year) ? text : year.digits(4) + text.dropFirst(4)
  }

  /// Writes the last `width` digits of a number, followed by `mark`.
  private static func write(
    _ value: Int,
    _ width: Int,
    _ mark: Unicode.Scalar,
    _ text: inout Slice<UnsafeMutableBufferPointer<UInt8>>
  ) {
    var value = value
    let end = text.startIndex + width
    var place = end
    while place > end - width {
      place -= 1
      text.base[place] = UInt8(ascii: "0") + UInt8(truncatingIfNeeded: value % 10)
      value /= 10
    }
    text[end] = UInt8(ascii: mark)
    text = text[(end + 1)...]
  }

  /// The date as `2025-08-10`.
  public var dateText: String { String(rfc3339Text.prefix { $0 != "T" }) }

  /// The time of day as `21:57:23`.
  public var clockText: String { String(rfc3339Text.suffix(13).prefix(8)) }
}

extension BinaryInteger {
  /// The quotient rounded towards negative infinity.
  @inlinable
  public func floorDivided(by divisor: Self) -> Self {
    let quotient = self / divisor
    return self % divisor != 0 && (self < 0) != (divisor < 0) ? quotient - 1 : quotient
  }
}
