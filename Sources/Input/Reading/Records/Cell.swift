import CByteScan
import Model

/// A member of an object, a cell of a table, or a word in a line's prefix.
struct Cell {
  enum Encoding {
    case verbatim
    /// The inside of a JSON string.
    case json
    /// A JSON list of bytes, as journald writes messages that are not UTF-8.
    case byteList
    /// The inside of quotes, which are doubled in it.
    case quoted
    /// Syslog's `#011` for a tab.
    case octal
  }

  /// A hash of its key's path, or its position.
  var column: UInt64 = 0
  var text = 0..<0
  var encoding = Encoding.verbatim

  /// Splits a row and moves `position` past its line feed.
  @inline(__always)
  static func row(of text: Span<UInt8>, _ position: inout Int, separator: UInt8, _ visit: (Cell) -> Void) {
    for column in 0..<UInt64(256) {
      visit(
        Cell(
          text.withUnsafeBufferPointer { table_cell($0.baseAddress, &position, $0.count, separator) },
          column: column
        )
      )
      guard position < text.count, text[position] == separator else { break }
      position += 1
    }
    position = text.firstIndex(of: 0x0A, from: position, to: text.count) + 1
  }

  /// Visits the rows of a table, except empty ones and rules.
  static func rows(of text: Span<UInt8>, separator: UInt8, _ visit: ([Cell]) -> Void) {
    var (position, cells) = (0, [Cell]())
    while position < text.count {
      cells.removeAll(keepingCapacity: true)
      row(of: text, &position, separator: separator) { cells.append($0) }
      if cells.contains(where: { $0.holdsWords(text) }) { visit(cells) }
    }
  }

  /// Skips doubled quotes; returns the end of the text if the value is not closed.
  static func closingQuote(_ text: Span<UInt8>, _ start: Int) -> Int {
    precondition(text.indices.contains(start))
    return text.withUnsafeBufferPointer { closing_quote($0.baseAddress, start, $0.count) }
  }
}

extension Cell {
  init(_ cell: text_cell, column: UInt64 = 0) {
    self.init(
      column: column,
      text: cell.start..<cell.end,
      encoding: cell.encoding == CELL_JSON ? .json : cell.encoding == CELL_QUOTED ? .quoted : .verbatim
    )
  }
}

extension Cell.Encoding {
  /// Appends the decoded text.
  func append(_ text: Range<Int>, to target: inout [UInt8], from bytes: Span<UInt8>) {
    var cursor = LineCursor(text)
    switch self {
    case .verbatim: bytes.append(text, to: &target)
    case .json, .quoted:
      let quote = text.upperBound < bytes.count ? bytes[text.upperBound] : .quote
      let cell = text_cell(start: 0, end: text.count, encoding: self == .json ? CELL_JSON : CELL_QUOTED)
      bytes.extracting(text).withUnsafeBufferPointer { printed in
        target.append(addingCapacity: text.count) { room in
          room.withUnsafeMutableBufferPointer { $1 = cell_decode(printed.baseAddress, cell, quote, $0.baseAddress) }
        }
      }
    case .byteList:
      while !cursor.isAtEnd {
        if let byte = cursor.number(upTo: 3, bytes) { target.append(UInt8(truncatingIfNeeded: byte)) }
        cursor.at += 1
      }
    case .octal:
      while !cursor.isAtEnd {
        let isTab = cursor.skip("#011", bytes)
        target.append(isTab ? .tab : cursor.peek(bytes))
        if !isTab { cursor.at += 1 }
      }
    }
  }
}
