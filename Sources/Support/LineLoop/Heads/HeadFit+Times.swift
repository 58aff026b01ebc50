/// A date that a head prints in separate parts.
struct SplitDate: Sendable {
  /// -1 for a part that was not printed.
  var year: Int16 = -1
  var month: Int8 = -1
  var day: Int8 = -1
}

/// The steps that read a time; each returns the position behind its part, or nil on a mismatch.
extension HeadFit {
  @inline(__always)
  mutating func takeDateTime(_ step: LayoutStep, in text: Span<UInt8>, at start: Int, _ times: inout TimeCache) -> Int?
  {
    guard step.hasMarks(ofDateTimeIn: text, at: start), let minute = times.minute(in: text, at: start),
      let second = text.number(digits: 2, at: start &+ 17), second <= 60
    else { return nil }
    time = LineTime(.unzoned, milliseconds: minute &+ Int64(second &* 1000))
    return takeMarkedFraction(step, in: text, at: start &+ 19)
  }

  @inline(__always)
  mutating func takeZone(in text: Span<UInt8>, at start: Int, _ times: inout TimeCache) -> Int? {
    guard let (offset, end) = times.zone(in: text, at: start) else { return nil }
    if let offset { (time.kind, time.zoneOffset) = (.zoned, offset) }
    return end
  }

  /// Any other part of a time.
  @inline(never)
  mutating func takePart(_ step: LayoutStep, in text: Span<UInt8>, at start: Int) -> Int? {
    if time.kind == .none { time.kind = .unzoned }
    switch step.kind {
    case .clock:
      guard let clock = text.clock(at: start) else { return nil }
      time.milliseconds &+= Int64(clock.milliseconds)
      return takeMarkedFraction(step, in: text, at: start &+ 8)
    case .epoch: return takeEpoch(in: text, at: start)
    case .fraction:
      hasSplitClock = true
      return text[orZero: start].isDigit ? takeFraction(in: text, at: start) : nil
    case .monthName: return takeMonthName(in: text, at: start)
    case .looseDay:
      let first: Int = text[orZero: start] == .blank ? start &+ 1 : start
      let (day, end) = text.number(upTo: 2, at: first)
      date.day = Int8(day)
      return end > first ? end : nil
    case .year:
      guard let year = text.number(digits: 4, at: start) else { return nil }
      date.year = Int16(year)
      return start &+ 4
    default: return takeTwoDigits(step, in: text, at: start)
    }
  }

  private mutating func takeTwoDigits(_ step: LayoutStep, in text: Span<UInt8>, at start: Int) -> Int? {
    guard let value = text.number(digits: 2, at: start) else { return nil }
    switch step.kind {
    case .month: date.month = Int8(value)
    case .day: date.day = Int8(value)
    default:
      hasSplitClock = true
      let (most, length) = step.kind == .hour ? (23, 3_600_000) : step.kind == .minute ? (59, 60_000) : (60, 1000)
      time.milliseconds += Int64(value * length)
      return value <= most ? takeMarkedFraction(step, in: text, at: start + 2) : nil
    }
    return start + 2
  }

  private mutating func takeEpoch(in text: Span<UInt8>, at start: Int) -> Int? {
    let (seconds, end) = text.number(upTo: 12, at: start)
    guard end - start >= 8 else { return nil }
    time = LineTime(.zoned, milliseconds: Int64(seconds) * 1000)
    return text[orZero: end].is(".") && text[orZero: end + 1].isDigit ? takeFraction(in: text, at: end + 1) : end
  }

  private mutating func takeMonthName(in text: Span<UInt8>, at start: Int) -> Int? {
    guard let month = text.month(at: start) else { return nil }
    date.month = Int8(month)
    return start + 3
  }

  @inline(__always)
  private mutating func takeMarkedFraction(_ step: LayoutStep, in text: Span<UInt8>, at start: Int) -> Int? {
    guard step.fractionMark != 0 else { return start }
    guard text[orZero: start] == step.fractionMark, text[orZero: start &+ 1].isDigit else {
      return step.isFractionOptional ? start : nil
    }
    return takeFraction(in: text, at: start &+ 1)
  }

  /// The first digit is known to be there.
  @inline(__always)
  private mutating func takeFraction(in text: Span<UInt8>, at start: Int) -> Int {
    var (value, end) = text.number(upTo: 3, at: start)
    time.resolution = end == start &+ 3 ? 1 : end == start &+ 2 ? 10 : 100
    time.milliseconds &+= Int64(value &* Int(time.resolution))
    while text[orZero: end].isDigit { end &+= 1 }
    return end
  }

  /// Adds a date that was printed in separate parts; false if there is no such day.
  @inline(__always)
  mutating func finishDate() -> Bool { date.year < 0 && date.month < 0 && date.day < 0 || addDate() }

  @inline(never)
  private mutating func addDate() -> Bool {
    // 1972 is a leap year, so that the 29th of February is a day.
    let (year, month, day) = (
      date.year < 0 ? 1972 : Int(date.year), date.month < 0 ? 1 : Int(date.month), date.day < 0 ? 1 : Int(date.day)
    )
    guard Gregorian.isDate(year: year, month: month, day: day) else { return false }
    time.missing = date.year >= 0 ? 0 : date.month >= 0 ? LineTime.missingYear : LineTime.missingDate
    if date.month >= 0 {
      time.milliseconds += Int64(Gregorian.dayNumber(year: year, month: month, day: day)) * 86_400_000
    }
    return true
  }
}

extension LayoutStep {
  /// Most heads that begin with a date differ in these bytes.
  @inline(__always)
  func hasMarks(ofDateTimeIn text: Span<UInt8>, at start: Int) -> Bool {
    guard start >= 0, start <= text.count &- 19, text[start &+ 16] == .colon else { return false }
    guard Int32(text[start &+ 4]) == number, UInt64(text[start &+ 10]) == self.text else { return false }
    return fractionMark == 0 || isFractionOptional || text[orZero: start &+ 19] == fractionMark
  }
}
