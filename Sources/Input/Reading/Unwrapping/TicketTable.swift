import Model

/// A table of tickets, as Jira exports it, in which a description or a comment holds the lines of a log.
struct TicketTable: Hashable, Sendable {
  private let separator: UInt8

  private static let fewestRecords = 3
  /// The marks around a block in Jira's markup, which need no line of their own.
  private static let marks: [StaticString] = ["{code", "{noformat", "{quote", "{panel"]

  /// Nil unless a row of titles is followed by such a cell, or is Jira's.
  init?(_ head: [UInt8]) {
    let header = head.prefix { $0 != 0x0A }
    let separators = Array(",;\t|".utf8)
    guard !header.contains(.colon) || Self.isOfJira(header),
      let separator = separators.max(by: { one, other in header.count { $0 == one } < header.count { $0 == other } }),
      header.contains(separator)
    else { return nil }
    self.separator = separator
    if Self.isOfJira(header) { return }
    // A person may put quotes around a pasted log, too, but no cell before them.
    let cells = texts(in: head).filter { head[..<$0.text.lowerBound].suffix(2).elementsEqual([separator, .quote]) }
    guard cells.contains(where: { Self.holdsLog(Array(head[$0.text])) }) else { return nil }
  }

  /// The texts of all tickets, each in the lines that it has in the file as far as possible.
  func plain(_ table: [UInt8]) -> [UInt8] {
    var plain: [UInt8] = []
    var (position, linesAhead) = (0, 0)
    for cell in texts(in: table) {
      linesAhead += table[position..<cell.text.lowerBound].count { $0 == 0x0A }
      plain += [UInt8](repeating: 0x0A, count: max(0, linesAhead))
      linesAhead = min(0, linesAhead) - 1
      position = cell.text.upperBound
      var text: [UInt8] = []
      cell.encoding.append(cell.text, to: &text, from: table.span)
      plain += Self.withoutMarks(text)
      plain.append(0x0A)
    }
    return plain
  }

  /// The cells with several lines or a record; a row may have more cells than `Cell.rows` reads.
  private func texts(in table: [UInt8]) -> [Cell] {
    let bytes = table.span
    var (cells, start): ([Cell], Int) = ([], 0)
    while start < bytes.count {
      let isQuoted = bytes[start] == .quote
      let close = isQuoted ? Cell.closingQuote(bytes, start) : start
      let end = bytes.firstIndex(of: separator, or: 0x0A, from: close, to: bytes.count)
      let text = isQuoted ? start + 1..<close : start..<end
      if table[text].contains(0x0A) || Self.holdsRecord(bytes, text) {
        cells.append(Cell(text: text, encoding: isQuoted ? .quoted : .verbatim))
      }
      start = end + 1
    }
    return cells
  }

  private static func isOfJira(_ header: ArraySlice<UInt8>) -> Bool {
    header.contains("Issue key".utf8) && header.contains("Summary".utf8)
  }

  private static func holdsLog(_ text: [UInt8]) -> Bool {
    text.lines.count { holdsRecord(text.span, $0) } >= fewestRecords
  }

  private static func holdsRecord(_ bytes: Span<UInt8>, _ line: Range<Int>) -> Bool {
    LineShape.isRecord(bytes, line) || LineShape.record(in: bytes, line, upTo: 200) != nil
  }

  /// A block's title, which may name the server, becomes a heading.
  private static func withoutMarks(_ text: [UInt8]) -> [UInt8] {
    let bytes = text.span
    var (plain, position): ([UInt8], Int) = ([], 0)
    while position < bytes.count {
      let open = bytes.firstIndex(of: UInt8(ascii: "{"), from: position, to: bytes.count)
      plain += text[position..<open]
      let limit = min(bytes.count, open + 200)
      let close = bytes.firstIndex(of: UInt8(ascii: "}"), or: 0x0A, from: open, to: limit)
      guard close < limit, bytes[close] != 0x0A, marks.contains(where: { bytes.has($0, at: open, end: close) }) else {
        plain += text[open...].prefix(1)
        position = open + 1
        continue
      }
      if plain.last ?? 0x0A != 0x0A { plain.append(0x0A) }
      let options = bytes.text(open..<close).split { $0 == ":" || $0 == "|" }
      if let title = options.first(where: { $0.hasPrefix("title=") })?.dropFirst("title=".count) {
        plain += (title.hasSuffix(".log") ? String(title) : "\(title):").utf8
      }
      position = close + 1
      if plain.last ?? 0x0A != 0x0A, position < bytes.count, !bytes[position].isOne(of: "\r\n") { plain.append(0x0A) }
    }
    return plain
  }
}
