/// A time as a line prints it.
public struct LineTime: BitwiseCopyable, Sendable {
  @frozen public enum Kind: Sendable { case none, unzoned, zoned }

  /// Since 1970, or since midnight, read as if it were UTC.
  public var milliseconds: Int64 = 0
  /// The other properties in one word, which is copied much faster.
  @usableFromInline var details: UInt64 = 0

  @inlinable public var kind: Kind {
    get { details & 1 == 0 ? .none : details & 2 == 0 ? .unzoned : .zoned }
    set { details = details & ~3 | (newValue == .none ? 0 : newValue == .unzoned ? 1 : 3) }
  }
  /// The raw value of a `Stamp.Missing`.
  @inlinable public var missing: UInt8 {
    get { UInt8(truncatingIfNeeded: details >> 8) }
    set { details = details & ~0xFF00 | UInt64(newValue) << 8 }
  }
  @inlinable public var resolution: UInt16 {
    get { UInt16(truncatingIfNeeded: details >> 16) }
    set { details = details & ~0xFFFF_0000 | UInt64(newValue) << 16 }
  }
  /// Seconds east of Greenwich, if there is a zone.
  @inlinable public var zoneOffset: Int32 {
    get { Int32(truncatingIfNeeded: details >> 32) }
    set { details = details & 0xFFFF_FFFF | UInt64(UInt32(bitPattern: newValue)) << 32 }
  }

  static var missingYear: UInt8 { 1 }
  static var missingDate: UInt8 { 2 }

  /// No time.
  @inlinable public init() {}

  @inline(__always)
  init(_ kind: Kind, milliseconds: Int64 = 0, missing: UInt8 = 0) {
    (self.kind, self.milliseconds, self.missing, resolution) = (kind, milliseconds, missing, 1000)
  }
}

/// The proleptic Gregorian calendar.
public enum Gregorian {
  /// Days from 1970-01-01 to a date.
  @inlinable
  public static func dayNumber(year: Int, month: Int, day: Int) -> Int {
    let shifted: Int = month <= 2 ? year - 1 : year
    let era: Int = (shifted >= 0 ? shifted : shifted - 399) / 400
    let yearOfEra: Int = shifted - era * 400
    let dayOfYear: Int = (153 * (month + (month > 2 ? -3 : 9)) + 2) / 5 + day - 1
    return era * 146_097 + yearOfEra * 365 + yearOfEra / 4 - yearOfEra / 100 + dayOfYear - 719_468
  }

  @inlinable
  public static func isDate(year: Int, month: Int, day: Int) -> Bool {
    guard month >= 1, month <= 12, day >= 1 else { return false }
    guard month == 2 else { return day <= 30 + (month + month / 8) % 2 }
    let isLeap: Bool = year % 4 == 0 && (year % 100 != 0 || year % 400 == 0)
    return day <= (isLeap ? 29 : 28)
  }
}

extension Span<UInt8> {
  /// Reads `hh:mm:ss`, which may be a leap second.
  @inline(__always)
  func clock(at position: Int) -> (milliseconds: Int, second: Int)? {
    // XOR leaves each digit's value and 0 for each colon; the addition sets the top bit of bytes that are out of range.
    let digits: UInt64 = word(at: position) ^ 0x3030_3A30_303A_3030
    guard ((digits &+ 0x7676_7F76_7A7F_7676) | digits) & 0x8080_8080_8080_8080 == 0 else { return nil }
    let pairs = Int(truncatingIfNeeded: digits &* 10 &+ (digits &>> 8))
    let (hour, minute, second) = (pairs & 0xFF, (pairs &>> 24) & 0xFF, (pairs &>> 48) & 0xFF)
    guard hour < 24, second <= 60 else { return nil }
    return (((hour &* 60 &+ minute) &* 60 &+ second) &* 1000, second)
  }
}

extension Span<UInt8> {
  /// The number of the month whose English name begins with the next three bytes, in any case.
  @inline(__always)
  public func month(at position: Int) -> Int? {
    func name(_ letters: StaticString) -> UInt64 {
      letters.withUTF8Buffer { UInt64($0[0]) | UInt64($0[1]) << 8 | UInt64($0[2]) << 16 }
    }
    return switch word(at: position) & 0xFF_FFFF | 0x20_2020 {
    case name("jan"): 1
    case name("feb"): 2
    case name("mar"): 3
    case name("apr"): 4
    case name("may"): 5
    case name("jun"): 6
    case name("jul"): 7
    case name("aug"): 8
    case name("sep"): 9
    case name("oct"): 10
    case name("nov"): 11
    case name("dec"): 12
    default: nil
    }
  }
}
