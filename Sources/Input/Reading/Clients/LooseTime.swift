import Model

/// A time anywhere in a line whose layout no head describes.
struct LooseTime {
  var stamp: Stamp
  var range: Range<Int>

  /// Farther into a line, a time is part of the message; only JSON has its keys in any order.
  private static let reach = (text: 80, json: 1024)
  private static let longestDate = 24

  init?(in line: Span<UInt8>, _ stamps: inout StampReader) {
    guard !line.isEmpty else { return nil }
    let limit = min(line.count, line[0] == UInt8(ascii: "{") ? Self.reach.json : Self.reach.text)
    var colon = line.firstIndex(of: .colon, from: 0, to: limit)
    while colon < limit {
      if let time = Self.iso(line, clockAt: colon - 2, &stamps) {
        self = time
        return
      }
      if let clock = Self.timeOfDay(line, at: colon - 2) ?? Self.twelveHourTime(line, at: colon - 1) {
        self = clock.dated(line, &stamps) ?? clock
        return
      }
      colon = line.firstIndex(of: .colon, from: colon + 1, to: limit)
    }
    guard let epoch = Self.epoch(line, upTo: limit, &stamps) else { return nil }
    self = epoch
  }

  private init(_ time: PrintedTime, from start: Int) { (stamp, range) = (time.stamp, start..<time.end) }

  /// `2025-08-10 21:57:43`, as most applications print it; reading its time of day first would double the cost.
  private static func iso(_ line: Span<UInt8>, clockAt clock: Int, _ stamps: inout StampReader) -> LooseTime? {
    let start: Int = clock - 11
    let before: UInt8 = line[orZero: start - 1]
    guard start >= 0, !before.isLetter, !before.isDigit else { return nil }
    return stamps.iso(line, LineCursor(start..<line.count)).map { Self($0, from: start) }
  }

  private static func timeOfDay(_ line: Span<UInt8>, at start: Int) -> LooseTime? {
    guard line.looksLike("00:00:00", at: start, end: line.count), start == 0 || !line[start - 1].isDigit else {
      return nil
    }
    return undated(line, at: start)
  }

  /// `1:53:56 AM`; without the letters, an hour of one digit is more likely a duration.
  private static func twelveHourTime(_ line: Span<UInt8>, at start: Int) -> LooseTime? {
    guard line.looksLike(" 0:00:00", at: start - 1, end: line.count), let time = undated(line, at: start),
      line[time.range.upperBound - 1] == UInt8(ascii: "M")
    else { return nil }
    return time
  }

  private static func undated(_ line: Span<UInt8>, at start: Int) -> LooseTime? {
    let day = CivilTime(year: 1970, month: 1, day: 1)
    return PrintedTime(at: LineCursor(start..<line.count), on: day, line, missing: .date).map { Self($0, from: start) }
  }

  private func dated(_ line: Span<UInt8>, _ stamps: inout StampReader) -> LooseTime? {
    let clock = range.lowerBound
    let isISO = line.looksLike("0000-00-00", at: clock - 11, end: clock)
    for start in (isISO ? clock - 11 : Self.earliestDate(in: line, before: clock))..<clock {
      let before: UInt8 = line[orZero: start - 1]
      guard StampReader.mayBegin(with: line[start]), !before.isLetter, !before.isDigit else { continue }
      var cursor = LineCursor(start..<line.count)
      guard let time = stamps.read(line, &cursor), time.end >= clock + 8 else { continue }
      // `03/04/2026` does not say which is the month.
      let isAmbiguous = line[start].isDigit && (1...2).contains { line.looksLike("/0", at: start + $0, end: clock) }
      return isAmbiguous ? nil : Self(time, from: start)
    }
    return nil
  }

  /// No date has a bracket, as stands before that of an access log.
  private static func earliestDate(in line: Span<UInt8>, before clock: Int) -> Int {
    let first: Int = max(0, clock - longestDate)
    return (first..<clock).last { line[$0] == UInt8(ascii: "[") } ?? first
  }

  /// Identifiers have ten digits, too, so only the years 2017 to 2039 count.
  private static func epoch(_ line: Span<UInt8>, upTo limit: Int, _ stamps: inout StampReader) -> LooseTime? {
    var start = line.firstIndex(of: 0x31, or: 0x32, from: 0, to: limit)
    while start < limit {
      var cursor = LineCursor(start..<line.count)
      if start == 0 || !line[start - 1].isNameByte, line.looksLike("0000000000", at: start, end: line.count),
        let time = stamps.read(line, &cursor), 1_500_000_000_000..<2_200_000_000_000 ~= time.stamp.milliseconds
      {
        return Self(time, from: start)
      }
      start = line.firstIndex(of: 0x31, or: 0x32, from: start + 1, to: limit)
    }
    return nil
  }
}

extension String {
  /// Whether it begins with a date and a time, as `Jan 01, 2027 1:53:56 AM BillingJob main` does.
  package var beginsWithTime: Bool {
    var stamps = StampReader()
    return LooseTime(in: utf8.span, &stamps)?.range.lowerBound == 0
  }
}
