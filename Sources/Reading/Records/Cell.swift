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

  /// Splits a row (RFC 4180) and moves `position` past its line feed; true if it ends inside quotes.
  @discardableResult @inline(__always)
  static func row(of text: Span<UInt8>, _ position: inout Int, separator: UInt8, _ visit: (Cell) -> Void) -> Bool {
    let end = text.count
    var (column, isOpen) = (UInt64(0), false)
    repeat {
      defer { column += 1 }
      if column > 0 { position += 1 }
      if position < end, text[position] == .quote {
        let close = closingQuote(text, position)
        visit(Cell(column: column, text: position + 1..<close, encoding: .quoted))
        isOpen = close == end
        position = min(close + 1, end)
      } else {
        let start = position
        position = text.firstIndex(of: separator, or: 0x0A, from: position, to: end)
        // Tables drawn with bars are padded with blanks.
        let filler: UInt8 = separator == UInt8(ascii: "|") ? .blank : 0x0D
        let last = (start..<position).last { text[$0] != 0x0D && text[$0] != filler } ?? start - 1
        let first = (start..<last + 1).first { text[$0] != filler } ?? last + 1
        visit(Cell(column: column, text: first..<last + 1))
      }
    } while position < end && text[position] == separator && column < 256
    position = text.firstIndex(of: 0x0A, from: position, to: end) + 1
    return isOpen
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
    var position = start + 1
    while true {
      position = text.firstIndex(of: text[start], from: position, to: text.count)
      guard position + 1 < text.count, text[position + 1] == text[start] else { return position }
      position += 2
    }
  }
}

extension Cell.Encoding {
  /// Appends the decoded text.
  func append(_ text: Range<Int>, to target: inout [UInt8], from bytes: Span<UInt8>) {
    var cursor = LineCursor(text)
    switch self {
    case .verbatim: bytes.append(text, to: &target)
    case .json:
      while !cursor.isAtEnd {
        let backslash = bytes.firstIndex(of: .backslash, from: cursor.at, to: cursor.end)
        bytes.append(cursor.at..<backslash, to: &target)
        guard backslash + 1 < cursor.end else { return }
        let length = bytes.extracting(backslash + 1..<cursor.end).unescape(into: &target)
        // Python's `\'` stands for its second character, and a broken `\u` is kept.
        if length == nil, bytes[backslash + 1] == UInt8(ascii: "u") { target.append(.backslash) }
        cursor.at = backslash + 1 + (length ?? 0)
      }
    case .quoted:
      let quote = text.upperBound < bytes.count ? bytes[text.upperBound] : .quote
      while !cursor.isAtEnd {
        let next = min(bytes.firstIndex(of: quote, from: cursor.at, to: cursor.end) + 1, cursor.end)
        bytes.append(cursor.at..<next, to: &target)
        cursor.at = next + 1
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
