/// The minute and the zone of a source's last line, which most lines repeat.
public struct TimeCache: Sendable {
  private var minuteText = SIMD16<UInt8>(repeating: .max)
  private var minuteStart: Int64?
  /// The zone's bytes with the one after them.
  private var zoneText: UInt64 = 0
  private var zoneLength: Int = 0
  private var zoneOffset: Int32?

  public init() {}

  /// The milliseconds of `YYYY-MM-DD hh:mm`, with any separators in the date and before the time.
  @inline(__always)
  public mutating func minute(in text: Span<UInt8>, at position: Int) -> Int64? {
    text.vector(at: position).bits(equalTo: minuteText) == 0xFFFF ? minuteStart : readMinute(in: text, at: position)
  }

  @inline(never)
  private mutating func readMinute(in text: Span<UInt8>, at start: Int) -> Int64? {
    guard text[orZero: start + 4] == text[orZero: start + 7], text[orZero: start + 13] == .colon,
      let year = text.number(digits: 4, at: start), let month = text.number(digits: 2, at: start + 5),
      let day = text.number(digits: 2, at: start + 8), Gregorian.isDate(year: year, month: month, day: day),
      let hour = text.number(digits: 2, at: start + 11), hour < 24,
      let minute = text.number(digits: 2, at: start + 14), minute < 60
    else { return nil }
    minuteText = text.vector(at: start)
    minuteStart = Int64((Gregorian.dayNumber(year: year, month: month, day: day) * 24 + hour) * 60 + minute) * 60_000
    return minuteStart
  }

  /// The offset is nil for a name that several zones share.
  @inline(__always)
  mutating func zone(in text: Span<UInt8>, at start: Int) -> (offset: Int32?, end: Int)? {
    let isKnown: Bool = zoneLength > 0 && text.has(word: zoneText, length: zoneLength &+ 1, at: start)
    return isKnown ? (zoneOffset, start &+ zoneLength) : readZone(in: text, at: start)
  }

  @inline(never)
  private mutating func readZone(in text: Span<UInt8>, at start: Int) -> (offset: Int32?, end: Int)? {
    guard
      let zone = text[orZero: start].isOne(of: "+-") ? Self.offset(in: text, at: start) : Self.name(in: text, at: start)
    else { return nil }
    // The byte behind it must show that the same zone ends there in the next line, too.
    let next: UInt8 = text[orZero: zone.end]
    if zone.end - start < 8, !next.isDigit, next != .colon || text[start].isLetter {
      (zoneText, zoneLength, zoneOffset) = (text.word(at: start), zone.end - start, zone.offset)
    }
    return zone
  }

  /// `+02`, `+0200` or `+02:00`.
  private static func offset(in text: Span<UInt8>, at start: Int) -> (offset: Int32?, end: Int)? {
    guard let hours = text.number(digits: 2, at: start + 1), hours <= 15 else { return nil }
    let sign: Int = text[start].is("-") ? -60 : 60
    let place: Int = start + (text[orZero: start + 3] == .colon ? 4 : 3)
    guard let minutes = text.number(digits: 2, at: place), minutes < 60 else {
      return (Int32(sign * hours * 60), start + 3)
    }
    return (Int32(sign * (hours * 60 + minutes)), place + 2)
  }

  /// An abbreviation or a region's name.
  private static func name(in text: Span<UInt8>, at start: Int) -> (offset: Int32?, end: Int)? {
    guard text[orZero: start].isLetter else { return nil }
    var end: Int = start
    while end - start < 40, text[orZero: end].isWordByte || text[orZero: end].isOne(of: "/-+") { end += 1 }
    // An application's logger prints its level here, and may quote a server's error behind it.
    if end - start == 5 && text.has("ERROR", at: start) || text.has("WARN", at: start) { return nil }
    let known = zones.first { $0.name.utf8CodeUnitCount == end - start && text.has($0.name, at: start) }
    return (known.map { $0.quarters * 900 }, end)
  }

  /// Abbreviations that mean one offset the world over, in quarters of an hour, from the IANA time zone database.
  ///
  /// Names that several zones share (CST, IST, BST, PST, AST, MST …) are not here: the clock's zone is then found from
  /// other evidence.
  private static let zones: [(name: StaticString, quarters: Int32)] = [
    ("UTC", 0), ("GMT", 0), ("UCT", 0), ("Z", 0), ("WET", 0), ("WEST", 4), ("CET", 4), ("CEST", 8), ("MET", 4),
    ("MEST", 8), ("EET", 8), ("EEST", 12), ("MSK", 12), ("SAST", 8), ("EAT", 12), ("WAT", 4), ("CAT", 8), ("PKT", 20),
    ("NPT", 23), ("WIB", 28), ("WITA", 32), ("WIT", 36), ("HKT", 32), ("JST", 36), ("KST", 36), ("AEST", 40),
    ("AEDT", 44), ("ACST", 38), ("ACDT", 42), ("AWST", 32), ("NZST", 48), ("NZDT", 52), ("EST", -20), ("EDT", -16),
    ("MDT", -24), ("PDT", -28), ("AKST", -36), ("AKDT", -32), ("HST", -40), ("NST", -14), ("NDT", -10), ("BRT", -12),
    ("ART", -12), ("CLT", -16), ("IDT", 12),
  ]
}
