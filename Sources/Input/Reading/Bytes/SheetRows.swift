import Model

/// Restores the lines of a log that was opened in a spreadsheet and saved again.
///
/// The spreadsheet cuts each line into cells at its separator, quotes some of them, and fills the row with empty ones.
struct SheetRows: Sendable {
  /// A line feed if there is one column.
  private let separator: UInt8
  /// Where the lines were cut, which differs if the sheet was saved with another separator than it was opened with.
  private var joint: UInt8
  /// Whether empty cells show the form, and not only quotes.
  private(set) var isPadded = false

  private static let comma = UInt8(ascii: ","), feed: UInt8 = 0x0A
  private static let fewestRows = 3

  /// Nil for any other text, including a table whose columns have a meaning.
  init?(lookingAt text: [UInt8]) {
    let lines = text.lines.prefix(LineBuffer.sampleLines).filter { !$0.isEmpty }
    let separators: [UInt8] = [Self.comma, UInt8(ascii: ";"), .tab, Self.feed]
    let isTouched = lines.count { text[$0.lowerBound] == .quote || separators.contains(text[$0.upperBound - 1]) }
    guard isTouched >= Self.fewestRows else { return nil }
    let found = separators.compactMap { SheetRows(text, lines, separator: $0) }
    guard let best = found.first(where: \.isPadded) ?? found.first else { return nil }
    self = best
  }

  private init?(_ text: [UInt8], _ lines: [Range<Int>], separator: UInt8) {
    self.separator = separator
    joint = separator
    let rows = lines.map { Self.cells(text.span, $0, separator) }
    let steps = zip(rows, rows.dropFirst()).count { $0.count != $1.count }
    // Excel may fill each block of 16 rows to a width of its own, and the sample may end within a row.
    guard steps <= rows.count / 16 + 1 else { return nil }
    if rows.contains(where: { Self.isCutAtMilliseconds($0, text.span) }) { joint = Self.comma }
    let cut = joint
    let wholeLines = rows.count { row in row.contains { $0.encoding == .quoted && text[$0.text].contains(cut) } }
    let records = rows.filter { Self.showsTime($0[0].text, text.span) }
    isPadded = records.count { Self.isPadded($0, text) } >= Self.fewestRows
    let isQuoted = records.count { $0[0].encoding == .quoted } >= Self.fewestRows
    guard wholeLines * 10 <= rows.count, isPadded || isQuoted else { return nil }
  }

  /// Restores `bytes[start..<end]` in place and returns the new end.
  func apply(to bytes: inout [UInt8], _ start: Int, _ end: Int) -> Int {
    var cells = Self.cells(bytes.span, start..<end, separator)
    while cells.last?.text.isEmpty == true { cells.removeLast() }
    var line: [UInt8] = []
    for (index, cell) in cells.enumerated() {
      if index > 0 { line.append(joint) }
      cell.encoding.append(cell.text, to: &line, from: bytes.span)
    }
    bytes.replaceSubrange(start..<start + line.count, with: line)
    return start + line.count
  }

  /// Restores all lines of a text.
  func joined(_ rows: [UInt8]) -> [UInt8] {
    var (text, plain): ([UInt8], [UInt8]) = (rows, [])
    for line in rows.lines {
      let end = apply(to: &text, line.lowerBound, line.upperBound)
      plain += text[line.lowerBound..<end]
      plain.append(Self.feed)
    }
    return plain
  }

  /// A cell that only begins with a quote, as a key of JSON does, is taken as it stands.
  private static func cells(_ bytes: Span<UInt8>, _ line: Range<Int>, _ separator: UInt8) -> [Cell] {
    var (cells, start): ([Cell], Int) = ([], line.lowerBound)
    while start <= line.upperBound {
      var end = bytes.firstIndex(of: separator, from: start, to: line.upperBound)
      var cell = Cell(text: start..<end)
      if start < end, bytes[start] == .quote {
        let close = Cell.closingQuote(bytes.extracting(0..<line.upperBound), start)
        if close + 1 == line.upperBound || close < line.upperBound && bytes[close + 1] == separator {
          (cell, end) = (Cell(text: start + 1..<close, encoding: .quoted), close + 1)
        }
      }
      cells.append(cell)
      start = end + 1
    }
    return cells
  }

  private static func showsTime(_ cell: Range<Int>, _ bytes: Span<UInt8>) -> Bool {
    cell.prefix(200).contains { bytes.looksLike("0:00:00", at: $0, end: cell.upperBound) }
  }

  /// A statement in PostgreSQL's log, or a string in a list, may end with one separator of its own.
  private static func isPadded(_ row: [Cell], _ text: [UInt8]) -> Bool {
    let empty = row.reversed().prefix(while: \.text.isEmpty).count
    guard empty == 1 else { return empty > 1 }
    return row[0].encoding == .verbatim && !text.span.extracting(row[0].text).holds(Array(":  ".utf8))
  }

  /// Patroni prints a comma in its times: `21:57:21,333 INFO: `.
  private static func isCutAtMilliseconds(_ row: [Cell], _ bytes: Span<UInt8>) -> Bool {
    guard row.count > 1 else { return false }
    let (time, rest) = (row[0].text, row[1].text)
    return bytes.looksLike("00:00:00", at: time.upperBound - 8, end: time.upperBound) && beginsWithLevel(rest, bytes)
  }

  private static func beginsWithLevel(_ rest: Range<Int>, _ bytes: Span<UInt8>) -> Bool {
    let forms: [StaticString] = ["000 INFO: ", "000 WARNING: ", "000 ERROR: ", "000 DEBUG: "]
    return forms.contains { bytes.looksLike($0, at: rest.lowerBound, end: rest.upperBound) }
  }

  /// Whether a spreadsheet has taken the first half of Patroni's times for dates, and saved them without seconds.
  static func hasLostSeconds(_ text: [UInt8]) -> Bool {
    let bytes = text.span
    let lost = text.lines.count { line in
      guard let cut = line.prefix(24).first(where: { bytes[$0].isOne(of: ",;\t") }), cut + 1 < line.upperBound else {
        return false
      }
      let rest = cut + (bytes[cut + 1] == .quote ? 2 : 1)..<line.upperBound
      let colons = text[line.lowerBound..<cut].count { $0 == .colon }
      return bytes[line.lowerBound].isDigit && colons == 1 && beginsWithLevel(rest, bytes)
    }
    return lost >= fewestRows
  }
}
