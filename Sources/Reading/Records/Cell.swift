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

  /// Splits a row (RFC 4180) and moves `position` past its line feed; `isOpen` says that it ends inside quotes.
  static func row(of text: Span<UInt8>, _ position: inout Int, separator: UInt8) -> (cells: [Cell], isOpen: Bool) {
    let end = text.count
    var cells: [Cell] = []
    var isOpen = false
    repeat {
      if !cells.isEmpty { position += 1 }
      if position < end, text[position] == .quote {
        let close = closingQuote(text, position)
        cells.append(Cell(column: UInt64(cells.count), text: position + 1..<close, encoding: .quoted))
        isOpen = close == end
        position = min(close + 1, end)
      } else {
        let start = position
        position = text.firstIndex(of: separator, or: 0x0A, from: position, to: end)
        // Tables drawn with bars are padded with blanks.
        let filler: UInt8 = separator == UInt8(ascii: "|") ? .blank : 0x0D
        let last = (start..<position).last { text[$0] != 0x0D && text[$0] != filler } ?? start - 1
        let first = (start..<last + 1).first { text[$0] != filler } ?? last + 1
        cells.append(Cell(column: UInt64(cells.count), text: first..<last + 1))
      }
    } while position < end && text[position] == separator && cells.count < 256
    position = text.firstIndex(of: 0x0A, from: position, to: end) + 1
    return (cells, isOpen)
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
  /// Whether the text needs decoding.
  func changes(_ text: Range<Int>, in bytes: Span<UInt8>) -> Bool {
    switch self {
    case .verbatim: false
    case .json: bytes.firstIndex(of: .backslash, from: text.lowerBound, to: text.upperBound) < text.upperBound
    case .quoted:
      bytes.firstIndex(of: Self.quote(behind: text, bytes), from: text.lowerBound, to: text.upperBound)
        < text.upperBound
    case .byteList, .octal: true
    }
  }

  /// Appends the decoded text.
  func append(_ text: Range<Int>, to target: inout [UInt8], from bytes: Span<UInt8>) {
    var cursor = LineCursor(text)
    switch self {
    case .verbatim: bytes.append(text, to: &target)
    case .json: Self.appendString(bytes, &cursor, to: &target)
    case .quoted:
      let quote = Self.quote(behind: text, bytes)
      while !cursor.isAtEnd {
        target.append(bytes[cursor.at])
        cursor.at += bytes[cursor.at] == quote ? 2 : 1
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

  private static func quote(behind text: Range<Int>, _ bytes: Span<UInt8>) -> UInt8 {
    text.upperBound < bytes.count ? bytes[text.upperBound] : .quote
  }

  /// Invalid escapes are kept as written.
  private static func appendString(_ text: Span<UInt8>, _ cursor: inout LineCursor, to target: inout [UInt8]) {
    while !cursor.isAtEnd {
      let run = cursor.at
      cursor.at = text.firstIndex(of: .backslash, from: run, to: cursor.end)
      text.append(run..<cursor.at, to: &target)
      guard cursor.at + 1 < cursor.end else { return }
      let escape = text[cursor.at + 1]
      cursor.at += 2
      switch escape {
      case UInt8(ascii: "n"): target.append(0x0A)
      case UInt8(ascii: "t"): target.append(.tab)
      case UInt8(ascii: "r"): target.append(0x0D)
      case UInt8(ascii: "b"): target.append(0x08)
      case UInt8(ascii: "f"): target.append(0x0C)
      case UInt8(ascii: "u"): target += (character(text, &cursor) ?? "\\u").utf8
      default: target.append(escape)
      }
    }
  }

  /// Decodes the digits of `\u`, and the second half of a surrogate pair.
  private static func character(_ text: Span<UInt8>, _ cursor: inout LineCursor) -> String? {
    guard let first = unit(text, cursor.at, cursor.end) else { return nil }
    cursor.at += 4
    guard UTF16.isLeadSurrogate(first), text.has("\\u", at: cursor.at, end: cursor.end),
      let second = unit(text, cursor.at + 2, cursor.end), UTF16.isTrailSurrogate(second)
    else { return String(decoding: [first], as: UTF16.self) }
    cursor.at += 6
    return String(decoding: [first, second], as: UTF16.self)
  }

  private static func unit(_ text: Span<UInt8>, _ position: Int, _ end: Int) -> UInt16? {
    guard position + 4 <= end, text[position].hexDigit != nil else { return nil }
    return UInt16(text.text(position..<position + 4), radix: 16)
  }
}
