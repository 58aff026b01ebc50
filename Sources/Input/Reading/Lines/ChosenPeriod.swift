public import Model

/// Tells by their first bytes that lines are far outside `--since` and `--until`, so that they need not be parsed.
public struct ChosenPeriod: Sendable {
  /// The largest offset of a time zone, and an hour for a wrong clock, in milliseconds.
  public static let margin: Int64 = 15 * 3_600_000
  /// The printed times that may be inside.
  let printed: (from: Int64, to: Int64)
  /// The same as `YYYYMMDDhh`, for a line in any zone and for one that says UTC.
  private let wide, narrow: (from: Int, to: Int)

  public init?(since: Instant?, until: Instant?) {
    guard since != nil || until != nil else { return nil }
    func hour(_ instant: Instant?, _ shift: Int64) -> Int? {
      instant.flatMap { Int(Instant(milliseconds: $0.milliseconds + shift).rfc3339.prefix(13).filter(\.isNumber)) }
    }
    printed = (since.map { $0.milliseconds - Self.margin } ?? .min, until.map { $0.milliseconds + Self.margin } ?? .max)
    wide = (hour(since, -Self.margin) ?? .min, hour(until, Self.margin) ?? .max)
    narrow = (hour(since, -3_600_000) ?? .min, hour(until, 3_600_000) ?? .max)
  }

  /// The hour with which a line begins, as `YYYYMMDDhh`.
  static func hour(of line: Range<Int>, _ bytes: Span<UInt8>) -> (number: Int, isUTC: Bool)? {
    let (first, end) = (line.lowerBound, line.upperBound)
    let start = bytes.has("{\"timestamp\":\"", at: first, end: end) ? first + 14 : first
    guard bytes.looksLike("0000-00-00", at: start, end: end), bytes.looksLike("00:", at: start + 11, end: end) else {
      return nil
    }
    var hour = 0
    for place in start..<start + 13 where bytes[place].isDigit { hour = hour * 10 + Int(bytes[place] - 0x30) }
    return (hour, bytes.has(" UTC", at: start + 23, end: end) || bytes.has(" UTC", at: start + 19, end: end))
  }

  /// -1 before the period, 1 after it, and 0 if it may be inside.
  func side(of hour: (number: Int, isUTC: Bool)) -> Int {
    let hours = hour.isUTC ? narrow : wide
    return hour.number < hours.from ? -1 : hour.number > hours.to ? 1 : 0
  }

  /// Every line with a date is looked at, since a file may consist of several logs; the others continue records.
  func excludes(_ block: LineBlock) -> Bool {
    let bytes = block.bytes.span
    var undated = 0
    for line in block.lines {
      guard let hour = Self.hour(of: line.range, bytes) else {
        undated += 1
        if undated > 100 || line.start < line.end && bytes[Int(line.start)].isOne(of: "{[<") { return false }
        continue
      }
      undated = 0
      if side(of: hour) == 0 { return false }
    }
    return undated < block.lines.count
  }
}
