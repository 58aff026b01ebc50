/// Removes a framing that an earlier line had, by comparing bytes and reading a time of day.
public struct KnownFramings: Sendable {
  /// What stands around the lines of one writer on one day.
  public struct Entry: Sendable {
    /// The lengths before and behind the text; only JSON has a suffix.
    public var prefix: Int = 0
    public var suffix: Int = 0
    /// Where the text begins: behind the prefix, or at 0 in a record that names its writer itself.
    public var text: Int = 0
    /// The position of the collector's `hh:mm:ss`; negative from the end of the line.
    public var clock: Int = 0
    public var source: Int32 = 0
    public var program: Int32 = 0
    public var midnight = LineTime()
    /// The first row of the prefix; those of the suffix follow.
    fileprivate var row: Int = 0

    public init() {}
  }

  /// An entry's number fits into a byte.
  public static let most: Int = 256

  private var entries: [Entry] = []
  private var rows: [ShapeRow] = []
  /// The entry that last matched, by a hash of sixteen bytes at `name`.
  private var byHash: [UInt8] = Array(repeating: 0, count: 1 << 14)
  private var name: Int = 0
  /// The number of the entry that the last line had.
  public private(set) var latest: Int = 0

  public init() {}

  public var count: Int { entries.count }

  /// `name` is where the lines of different writers differ.
  public mutating func add(_ entry: Entry, rows new: [ShapeRow], name: Int) {
    entries.append(entry)
    entries[entries.count - 1].row = rows.count
    rows += new
    self.name = name
  }

  /// Writes records up to the first line without a known framing; `number` is that of the first line.
  public mutating func write(
    _ lines: Span<LineRange>,
    of bytes: Span<UInt8>,
    number: Int,
    to records: inout OutputSpan<LineRecord>
  ) {
    let (allEntries, allRows) = (entries, rows)
    let entries: Span<Entry> = allEntries.span
    let rows: Span<ShapeRow> = allRows.span
    for index in lines.indices {
      let line: LineRange = lines[index]
      // The next line's writer cannot be predicted, so a hash is faster than a search.
      let start: Int = Int(line.start) &+ name
      let hash = Int(((bytes.word(at: start) &+ bytes.word(at: start &+ 8) &* 5) &* 0x9E37_79B9_7F4A_7C15) &>> 50)
      var entry = Int(byHash[hash])
      var record: LineRecord? = entries[entry].record(of: line, in: bytes, rows)
      if record == nil {
        guard let other = Self.search(entries, for: line, in: bytes, rows) else { return }
        (entry, record) = other
        byHash[hash] = UInt8(entry)
      }
      record?.number = Int64(number &+ index)
      if let record { records.append(record) }
      latest = entry
    }
  }

  @inline(never)
  private static func search(_ entries: Span<Entry>, for line: LineRange, in bytes: Span<UInt8>, _ rows: Span<ShapeRow>)
    -> (
      Int, LineRecord
    )?
  {
    for entry in entries.indices.reversed() {
      if let record = entries[entry].record(of: line, in: bytes, rows) { return (entry, record) }
    }
    return nil
  }
}

extension KnownFramings.Entry {
  /// Nil if the line has another framing.
  @inline(__always)
  fileprivate func record(of line: LineRange, in bytes: Span<UInt8>, _ rows: Span<ShapeRow>) -> LineRecord? {
    let (first, last) = (Int(line.start), Int(line.end))
    guard prefix &+ suffix <= last &- first, Self.matches(rows, from: row, bytes, at: first, length: prefix) else {
      return nil
    }
    let (start, end) = (first &+ text, last &- suffix)
    var outer: LineTime = midnight
    if midnight.kind == .none {
      // Syslog's `#011` needs decoding, and `--timestamps` puts a time after the name.
      guard !bytes[orZero: start].is("#") else { return nil }
      if bytes[orZero: start &+ 10].is("T"), Self.mayHaveCollectorsTime(bytes.extracting(start..<end)) { return nil }
    } else {
      guard isWhole(start..<end, in: bytes, rows),
        let time = timeOfDay(in: bytes, at: (clock < 0 ? last : first) &+ clock)
      else { return nil }
      outer.milliseconds &+= Int64(time)
    }
    let length = UInt32(truncatingIfNeeded: end &- start)
    return LineRecord(
      start: UInt32(truncatingIfNeeded: start),
      length: length,
      source: source,
      program: program,
      number: 0,
      outer: outer
    )
  }

  @inline(__always)
  private static func matches(
    _ rows: Span<ShapeRow>,
    from first: Int,
    _ bytes: Span<UInt8>,
    at start: Int,
    length: Int
  ) -> Bool {
    var (row, offset) = (first, 0)
    while offset < length {
      guard rows[row].fits(bytes.vector(at: start &+ offset)) else { return false }
      (row, offset) = (row &+ 1, offset &+ 16)
    }
    return true
  }

  /// Whether the framing ends where the text begins, and its suffix follows the text.
  @inline(__always)
  private func isWhole(_ text: Range<Int>, in bytes: Span<UInt8>, _ rows: Span<ShapeRow>) -> Bool {
    guard suffix > 0 else { return !Self.mayContinuePrefix(bytes, at: text.lowerBound) }
    guard Self.matches(rows, from: row &+ (prefix &+ 15) / 16, bytes, at: text.upperBound, length: suffix) else {
      return false
    }
    // Escapes in JSON need decoding, and a quote means further members.
    return bytes.firstIndex(of: .backslash, or: .quote, from: text.lowerBound, to: text.upperBound) == text.upperBound
  }

  /// With a stream's name, a type of `docker events`, `#011`, a byte order mark or syslog's `[12-1]`.
  @inline(__always)
  private static func mayContinuePrefix(_ bytes: Span<UInt8>, at start: Int) -> Bool {
    let first: UInt8 = bytes[orZero: start]
    if first.isDigit { return false }
    if first.is("[") { return bytes[orZero: start + 1 + bytes.digitCount(at: start + 1)].is("-") }
    return first == 0 || first == 0xEF || first.isOne(of: "cnivs#")
  }

  /// In milliseconds; the rows have shown that these are digits.
  @inline(__always)
  private func timeOfDay(in bytes: Span<UInt8>, at start: Int) -> Int? {
    guard let clock = bytes.clock(at: start), clock.second < 60 else { return nil }
    return clock.milliseconds &+ (midnight.resolution == 1 ? bytes.number(digits: 3, at: start &+ 9) ?? 0 : 0)
  }

  /// Whether a text with a `T` behind ten bytes may begin with a collector's time: one with many digits, or before a record.
  @inline(never)
  private static func mayHaveCollectorsTime(_ text: Span<UInt8>) -> Bool {
    guard text.count >= 20, text[4].is("-") else { return false }
    let next: Int = text.firstIndex(of: .blank, from: 19, to: text.count) + 1
    if text.digitCount(at: 20) > 6 || next > text.count { return true }
    guard text[orZero: next].is("[") else { return text[orZero: next].isDigit || text[orZero: next].isOne(of: "<{+-") }
    if text[orZero: next + 1].isDigit { return true }
    // HAProxy's lines begin with `[WARNING]  (8)`.
    var behind: Int = text.firstIndex(of: UInt8(ascii: "]"), from: next, to: text.count) + 1
    while text[orZero: behind].isBlank { behind += 1 }
    return text[orZero: behind].is("(")
  }
}
