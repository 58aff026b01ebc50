/// Detects lines that a terminal has wrapped at its width, or a mail program between words.
///
/// The width counts only if several of the first lines have it, none is longer, and no record begins after them.
struct HardWraps: Sendable {
  /// In characters; 0 if lines are not wrapped.
  private(set) var width = 0
  private(set) var isBrokenAtWords = false

  /// Narrower rows would not hold a record's time.
  private static let widths = 30...512
  /// Below this width, ordinary short lines are often equally long, and no mail program wraps.
  private static let narrow = 60
  /// Copying from a terminal drops blanks at the end of a row.
  private static let mostBlanksLost = 3
  /// The longest word that a mail program is assumed to move to the next line.
  private static let longestWord = 30

  init() {}

  /// `isFramed` says which of the lines have a prefix.
  init(_ bytes: Span<UInt8>, at lines: [Range<Int>], isFramed: [Bool]) {
    let lengths = lines.map { Self.characters(bytes, $0) }
    guard let longest = lengths.max(), Self.widths ~= longest else { return }
    let full = lines.indices.filter { lengths[$0] == longest }
    let begins = lines.indices.map { isFramed[$0] ? .record : Beginning(bytes, lines[$0]) }
    var words = (goingOn: 0, notFull: 0, others: 0)
    var columns = (goingOn: 0, complete: 0)
    var isInRecord = false
    for index in lines.indices {
      if begins[index] == .rest, isInRecord {
        let hadRoom = lengths[index - 1] + 1 + Self.firstWord(bytes, lines[index]) <= longest
        if hadRoom { words.others += 1 } else { words.goingOn += 1 }
        // A terminal's copy lacks the blank at the end of some lines.
        if !hadRoom, lengths[index - 1] < longest - 1 { words.notFull += 1 }
      }
      isInRecord = !lines[index].isEmpty && (begins[index] == .record || begins[index] == .rest && isInRecord)
      guard index > 0, lengths[index - 1] == longest else { continue }
      // Records of one program often begin alike; the pieces of a wrapped line rarely do.
      let isAlike =
        lines[index].count >= 3
        && (0..<3).allSatisfy { bytes[lines[index - 1].lowerBound + $0] == bytes[lines[index].lowerBound + $0] }
      if isAlike || begins[index] == .record {
        // The edge may lie between a prefix and its record.
        if isAlike || isFramed[index] || !isFramed[index - 1] { columns.complete += 1 }
      } else if begins[index] == .rest {
        columns.goingOn += 1
      }
    }
    if longest >= Self.narrow {
      isBrokenAtWords = words.goingOn >= 3 && words.goingOn > words.others * 4 && words.notFull * 3 > words.goingOn
    } else if columns.goingOn * 5 < lines.count || !Self.differ(bytes, full.map { lines[$0] }) {
      return
    }
    let isBroken = isBrokenAtWords || columns.goingOn >= 3 && columns.goingOn > columns.complete * 4
    if isBroken { width = longest }
  }

  /// The width at which lines are cut off: a pager has marked it with `>`, or records of several messages end there.
  static func cutWidth(_ bytes: Span<UInt8>, at lines: [Range<Int>]) -> Int? {
    let lengths = lines.map { characters(bytes, $0) }
    guard let longest = lengths.max(), longest >= widths.lowerBound else { return nil }
    // Python prints an error as `<…>`, which is no pager's mark.
    let full = zip(lines, lengths).filter { $1 == longest }.map(\.0).filter { line in
      bytes[line.upperBound - 1] != UInt8(ascii: ">") || !line.contains { bytes[$0] == UInt8(ascii: "<") }
    }
    let marked = full.count { bytes[$0.upperBound - 1] == UInt8(ascii: ">") }
    // Tables and screens fill their rows up to one length.
    let records = full.filter {
      !bytes[$0.upperBound - 1].isOne(of: "|+ ")
        && (LineShape.looksLikeRecord(bytes, $0) || LineShape.record(in: bytes, $0, upTo: 100) != nil)
    }
    return marked >= 3 && marked * 10 >= full.count * 9 || records.count >= 5 && differ(bytes, records) ? longest : nil
  }

  /// The columns left behind a line; nil if there are too many for it to have a continuation.
  func room(behind line: Range<Int>, _ bytes: Span<UInt8>) -> Int? {
    guard width > 0 else { return nil }
    let room = width - Self.characters(bytes, line)
    return 0...(isBrokenAtWords ? Self.longestWord : Self.mostBlanksLost) ~= room ? room : nil
  }

  /// Whether a line continues one that had `room` columns left; behind a prefix, it may look like a record.
  func isRest(_ line: Range<Int>, _ bytes: Span<UInt8>, room: Int, followsPrefix: Bool) -> Bool {
    if followsPrefix, room <= 1, !isBrokenAtWords { return !line.isEmpty }
    let hadRoom = isBrokenAtWords && Self.firstWord(bytes, line) < room
    return !hadRoom && Beginning(bytes, line) != .record
  }

  /// Whether equally long lines are of several messages, whose length an edge explains better than chance.
  private static func differ(_ bytes: Span<UInt8>, _ lines: [Range<Int>]) -> Bool {
    Set(lines.map { line in line.dropFirst().count { bytes[$0] == .blank && bytes[$0 - 1] != .blank } }).count >= 3
  }

  private static func firstWord(_ bytes: Span<UInt8>, _ line: Range<Int>) -> Int {
    bytes.firstIndex(of: .blank, from: line.lowerBound, to: line.upperBound) - line.lowerBound
  }

  /// Characters, not bytes: a terminal counts columns.
  static func characters(_ bytes: Span<UInt8>, _ line: Range<Int>) -> Int {
    // Without optimisation, iterating over the range would take a tenth of a short analysis.
    var (index, count) = (line.lowerBound, 0)
    while index < line.upperBound {
      if bytes[index] & 0xC0 != 0x80 { count += 1 }
      index += 1
    }
    return count
  }

  private enum Beginning {
    case record
    /// A traceback, a listing or a tool's output, which may or may not be the rest of a line.
    case indented
    case rest

    init(_ bytes: Span<UInt8>, _ line: Range<Int>) {
      var cursor = LineCursor(line)
      let next = cursor.peek(bytes, 1)
      let isProcessID = line.dropFirst().first { !bytes[$0].isDigit }.map { bytes[$0] } == UInt8(ascii: "]")
      let isPlainBracket = cursor.peek(bytes) == UInt8(ascii: "[") && (isProcessID || !next.isDigit && !next.isCapital)
      // Tools such as pg_basebackup, pg_isready and runit begin their lines with a name and a colon.
      let isOfTool = line.prefix { bytes[$0] != .blank }.last { !bytes[$0].isDigit }.map { bytes[$0] } == .colon
      if cursor.peek(bytes).isBlank {
        self = .indented
      } else if line.isEmpty || cursor.peek(bytes).isOne(of: "|+")
        || !isPlainBracket && LineShape.looksLikeRecord(bytes, line)
        || bytes.has("Traceback (most", at: line.lowerBound, end: line.upperBound)
      {
        self = .record
      } else if isOfTool {
        self = .indented
      } else {
        let word = bytes.text(cursor.word(bytes))
        let isWeekday = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"].contains(word)
        self = isWeekday || MonthNames.month(word) != nil ? .record : .rest
      }
    }
  }
}
