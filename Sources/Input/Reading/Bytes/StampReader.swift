import Model

/// A time with the details of its format, which identify the tool that printed it.
struct PrintedTime {
  var stamp: Stamp
  /// The format's letter in `LinePattern`.
  var form: Unicode.Scalar
  /// Docker and the kubelet always print nine.
  var fractionDigits = 0
  var end: Int
}

/// Parses the times of collectors and exports: ISO 8601, Unix time, and dates with a month's name or number.
struct StampReader: Sendable {
  private static let dash = UInt8(ascii: "-")
  private static let weekdays: [StaticString] = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"]

  /// Whether `08/10/2025` is in October; dates with points always have the day first.
  var isDayFirst = false
  private var times = TimeCache()
  private var lastMonth: (name: UInt64, number: Int?) = (0, nil)

  static func mayBegin(with byte: UInt8) -> Bool {
    byte.isDigit || byte.isLetter || byte >= 0x80 || byte == UInt8(ascii: "@")
  }

  /// `isJournal` allows a weekday in any language before the date, as `journalctl` prints it.
  mutating func read(_ bytes: Span<UInt8>, _ cursor: inout LineCursor, isJournal: Bool = false) -> PrintedTime? {
    let first = cursor.peek(bytes)
    let numeric =
      first.isDigit
      ? iso(bytes, cursor) ?? compact(bytes, cursor) ?? epoch(bytes, cursor) ?? numbered(bytes, cursor) : nil
    let other = first == UInt8(ascii: "@") ? label(bytes, cursor) : nil
    guard let time = numeric ?? other ?? named(bytes, cursor, isJournal: isJournal) else { return nil }
    cursor.at = time.end
    return time
  }

  /// Parses a whole cell: a time, at most with a zone's name or in `/Date(1754863063741)/`.
  mutating func read(_ bytes: Span<UInt8>, _ text: Range<Int>) -> Stamp? {
    var cursor = LineCursor(text)
    cursor.skipBlanks(bytes)
    _ = cursor.skip(.backslash, bytes)
    _ = cursor.skip("/Date(", bytes)
    guard let time = read(bytes, &cursor), cursor.end - cursor.at <= 5 else { return nil }
    return (cursor.at..<cursor.end).contains { bytes[$0].isDigit } ? nil : time.stamp
  }

  /// Reads `YYYY-MM-DD`, any byte, `hh:mm:ss` and a fraction if there is one, without a zone.
  mutating func dateTime(_ bytes: Span<UInt8>, _ start: LineCursor) -> PrintedTime? {
    var cursor = start
    guard start.at + 19 <= start.end, start.peek(bytes, 4) == Self.dash else { return nil }
    cursor.at += 16
    guard let minute = times.minute(in: bytes, at: start.at), cursor.skip(.colon, bytes),
      let second = cursor.number(digits: 2, bytes), second <= 60
    else { return nil }
    let separator = start.peek(bytes, 10)
    let form: Unicode.Scalar = separator == .blank ? "L" : separator == UInt8(ascii: "_") ? "U" : "T"
    let milliseconds = minute + Int64(second * 1000)
    var time = PrintedTime(stamp: Stamp(milliseconds: milliseconds, resolution: 1000), form: form, end: cursor.at)
    time.takeFraction(bytes, start.end)
    return time
  }

  /// `2025-08-10T21:57:43.742Z`, `2025-08-10 23:57:43 +02:00`, and svlogd's `2025-08-10_21:57:43.74201`, which is in UTC.
  mutating func iso(_ bytes: Span<UInt8>, _ start: LineCursor) -> PrintedTime? {
    guard start.peek(bytes, 10).isOne(of: "T _"), var time = dateTime(bytes, start) else { return nil }
    if time.form == "U" { time.stamp.zoneOffset = 0 } else { time.takeZone(bytes, start.end) }
    if time.form == "T", time.stamp.zoneOffset == nil { time.form = "A" }
    return time
  }

  /// `20250810T215743Z`, ISO 8601 without marks.
  private func compact(_ bytes: Span<UInt8>, _ start: LineCursor) -> PrintedTime? {
    var cursor = start
    guard let day = cursor.number(digits: 8, bytes), cursor.skip(UInt8(ascii: "T"), bytes),
      let time = cursor.number(digits: 6, bytes)
    else { return nil }
    var date = CivilTime(year: day / 10_000, month: day / 100 % 100, day: day % 100)
    (date.hour, date.minute, date.second) = (time / 10_000, time / 100 % 100, time % 100)
    guard date.isValid else { return nil }
    let stamp = Stamp(milliseconds: date.milliseconds, resolution: 1000)
    var printed = PrintedTime(stamp: stamp, form: "A", end: cursor.at)
    printed.takeFraction(bytes, start.end)
    printed.takeZone(bytes, start.end)
    return printed
  }

  private static let epochUnits = [(10, 1), (13, 1000), (16, 1_000_000), (19, 1_000_000_000)]

  /// Unix time in seconds, milliseconds, microseconds or nanoseconds, by the number of digits.
  private func epoch(_ bytes: Span<UInt8>, _ start: LineCursor) -> PrintedTime? {
    var cursor = start
    guard let number = cursor.number(upTo: 19, bytes), !cursor.peek(bytes).isDigit,
      let (_, divisor) = Self.epochUnits.first(where: { digits, _ in digits == cursor.at - start.at })
    else { return nil }
    let milliseconds = divisor == 1 ? number * 1000 : number / (divisor / 1000)
    let stamp = Stamp(milliseconds: Int64(milliseconds), zoneOffset: 0, resolution: divisor == 1 ? 1000 : 1)
    var time = PrintedTime(stamp: stamp, form: "A", end: cursor.at)
    if divisor == 1 { time.takeFraction(bytes, start.end) }
    if time.fractionDigits > 0 { time.form = "J" }
    // Identifiers of the same length rarely lie between the years 2001 and 2096.
    let isLetterNext = time.end < start.end && bytes[time.end].isLetter
    return 1_000_000_000..<4_000_000_000 ~= number / divisor && !isLetterNext ? time : nil
  }

  /// `8/10/2025, 11:57:59.788 PM`, `10.08.25 23:57`, `2025/08/10 21:57:43`, `10/Aug/2025:21:57:43`.
  private mutating func numbered(_ bytes: Span<UInt8>, _ start: LineCursor) -> PrintedTime? {
    var cursor = start
    guard let first = cursor.number(upTo: 4, bytes) else { return nil }
    let mark = cursor.peek(bytes)
    guard mark.isOne(of: "/.- "), cursor.skip(mark, bytes) else { return nil }
    let name = cursor.take(bytes) { $0.isLetter }
    // Looking a name up is slow, and `333 INFO:` is in most lines of Patroni.
    let named = name.isEmpty || cursor.peek(bytes) != mark ? nil : month(named: name, bytes)
    guard let second = named ?? cursor.number(upTo: 2, bytes), cursor.skip(mark, bytes),
      let last = cursor.number(upTo: 4, bytes)
    else { return nil }
    var date = CivilTime(year: last < 100 ? 2000 + last : last, month: first, day: second)
    if first > 31 {
      date = CivilTime(year: first, month: second, day: last)
    } else if isDayFirst || named != nil || mark == UInt8(ascii: ".") {
      (date.month, date.day) = (second, first)
    }
    return PrintedTime(on: date, bytes, cursor)
  }

  /// `Aug 10 21:57:43` or `Aug 10, 2025 @ 23:57:59.788`, also after a weekday; `Sun 2025-08-10 21:57:43 CEST`.
  mutating func named(_ bytes: Span<UInt8>, _ start: LineCursor, isJournal: Bool = false) -> PrintedTime? {
    var cursor = start
    var word = cursor.word(bytes)
    guard (2...12).contains(word.count), cursor.skipBlanks(bytes) > 0 else { return nil }
    let bare = bytes[word.upperBound - 1] == UInt8(ascii: ",") ? word.dropLast() : word
    let isWeekday = Self.weekdays.contains { bytes.equal(bare, $0) }
    if isWeekday || isJournal, cursor.peek(bytes, 4) == Self.dash, var time = iso(bytes, cursor) {
      // Zone names are ambiguous, so they are skipped.
      cursor.at = time.end
      if time.stamp.zoneOffset == nil, isJournal, cursor.skip(.blank, bytes) { _ = cursor.word(bytes) }
      (time.form, time.end) = ("J", cursor.at)
      return time
    }
    if isWeekday, cursor.peek(bytes).isDigit { return numbered(bytes, cursor) }
    if isWeekday {
      word = cursor.word(bytes)
      cursor.skipBlanks(bytes)
    }
    guard let day = cursor.number(upTo: 2, bytes), (3...12).contains(word.count) else { return nil }
    guard let month = month(named: word, bytes) else { return nil }
    let hasYear = cursor.skip(", ", bytes) || bytes.looksLike(" 0000 ", at: cursor.at, end: cursor.end)
    if hasYear { cursor.skipBlanks(bytes) }
    // 1972 is a leap year, so that the 29th of February is a day.
    guard let year = hasYear ? cursor.number(digits: 4, bytes) : 1972 else { return nil }
    var date = CivilTime(year: year, month: month, day: day)
    let time = PrintedTime(on: date, bytes, cursor, missing: hasYear ? .nothing : .year)
    guard let time, isWeekday, !hasYear else { return time }
    // `date` prints the year behind the time and its zone.
    var rest = LineCursor(at: time.end + 1, end: cursor.end)
    if rest.peek(bytes).isCapital { _ = (rest.word(bytes), rest.skipBlanks(bytes)) }
    guard let last = rest.number(digits: 4, bytes), !rest.peek(bytes).isDigit else { return time }
    date.year = last
    var dated = PrintedTime(on: date, bytes, cursor)
    dated?.end = rest.at
    return dated
  }

  private mutating func month(named word: Range<Int>, _ bytes: Span<UInt8>) -> Int? {
    if word.count == 3, let english = bytes.month(at: word.lowerBound) { return english }
    if case let name = bytes.hash(word), lastMonth.name != name {
      lastMonth = (name, MonthNames.month(bytes.text(word)))
    }
    return lastMonth.number
  }

  /// svlogd's TAI64N label `@400000005f842f7f18f7c6bc`: 16 hexadecimal digits of seconds, 8 of nanoseconds.
  private func label(_ bytes: Span<UInt8>, _ start: LineCursor) -> PrintedTime? {
    let end = start.at + 25
    guard end <= start.end, let seconds = UInt64(bytes.text(start.at + 1..<start.at + 17), radix: 16),
      let nanoseconds = UInt64(bytes.text(start.at + 17..<end), radix: 16)
    else { return nil }
    // svlogd counts from 2^62 + 10 and knows no leap seconds.
    let epoch: UInt64 = 1 << 62 + 10
    guard seconds >= epoch, seconds - epoch < 1 << 36, nanoseconds < 1_000_000_000 else { return nil }
    let milliseconds = Int64(seconds - epoch) * 1000 + Int64(nanoseconds / 1_000_000)
    return PrintedTime(stamp: Stamp(milliseconds: milliseconds, zoneOffset: 0), form: "U", end: end)
  }
}

extension PrintedTime {
  /// The time of day after a date: `, 11:57:59.788 PM`, ` @ 23:57`.
  fileprivate init?(on date: CivilTime, _ bytes: Span<UInt8>, _ end: LineCursor, missing: Stamp.Missing = .nothing) {
    var cursor = end
    _ = cursor.skip(UInt8(ascii: ","), bytes) || cursor.skip(" @", bytes)
    guard cursor.skipBlanks(bytes) > 0 || cursor.skip(.colon, bytes) else { return nil }
    self.init(at: cursor, on: date, bytes, missing: missing)
  }

  init?(at start: LineCursor, on date: CivilTime, _ bytes: Span<UInt8>, missing: Stamp.Missing) {
    var (cursor, civil) = (start, date)
    guard let hour = cursor.number(upTo: 2, bytes),
      cursor.skip(.colon, bytes), let minute = cursor.number(digits: 2, bytes)
    else { return nil }
    let hasSecond = cursor.skip(.colon, bytes)
    guard let second = hasSecond ? cursor.number(digits: 2, bytes) : 0 else { return nil }
    (civil.hour, civil.minute, civil.second) = (hour, minute, second)
    let stamp = Stamp(milliseconds: 0, missing: missing, resolution: hasSecond ? 1000 : 60_000)
    self.init(stamp: stamp, form: missing == .year ? "J" : "A", end: cursor.at)
    if hasSecond { takeFraction(bytes, cursor.end) }
    cursor.at = self.end
    // Since version 20, Java puts a narrow no-break space before these letters.
    if cursor.skip(" AM", bytes) || cursor.skip("\u{202F}AM", bytes) { civil.hour %= 12 }
    if cursor.skip(" PM", bytes) || cursor.skip("\u{202F}PM", bytes) { civil.hour = hour % 12 + 12 }
    guard civil.isValid else { return nil }
    self.stamp.milliseconds += civil.milliseconds
    self.end = cursor.at
    if missing == .nothing { takeZone(bytes, cursor.end) }
  }

  /// Reads `Z`, `UTC`, `+02`, `+02:00` or `+0200`, if that follows.
  fileprivate mutating func takeZone(_ bytes: Span<UInt8>, _ end: Int) {
    var cursor = LineCursor(at: self.end, end: end)
    cursor.skipBlanks(bytes)
    let sign = cursor.peek(bytes)
    var (hours, minutes): (Int?, Int?) = (0, 0)
    if cursor.skip(UInt8(ascii: "Z"), bytes) || cursor.skip("UTC", bytes) || cursor.skip("GMT", bytes) {
      guard !cursor.peek(bytes).isLetter else { return }
    } else {
      guard sign.isOne(of: "+-"), cursor.skip(sign, bytes) else { return }
      hours = cursor.number(digits: 2, bytes)
      if cursor.skip(.colon, bytes) || cursor.peek(bytes).isDigit { minutes = cursor.number(digits: 2, bytes) }
    }
    guard let hours, let minutes, hours <= 14, minutes < 60 else { return }
    let seconds = Int32(hours * 3600 + minutes * 60)
    (stamp.zoneOffset, self.end) = (sign == UInt8(ascii: "-") ? -seconds : seconds, cursor.at)
  }

  fileprivate mutating func takeFraction(_ bytes: Span<UInt8>, _ end: Int) {
    var cursor = LineCursor(at: self.end, end: end)
    guard cursor.peek(bytes).isOne(of: ".,"), cursor.peek(bytes, 1).isDigit else { return }
    cursor.at += 1
    let digits = cursor.take(bytes) { $0.isDigit }
    fractionDigits = digits.count
    stamp.resolution = fractionDigits == 1 ? 100 : fractionDigits == 2 ? 10 : 1
    let fraction: Int = bytes.number(digits: min(fractionDigits, 3), at: digits.lowerBound) ?? 0
    stamp.milliseconds += Int64(fraction) * Int64(stamp.resolution)
    self.end = cursor.at
  }
}
