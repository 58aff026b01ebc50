import Model

extension Cell {
  /// Splits a row and moves `position` past its line feed.
  @inline(__always)
  static func row(of text: Span<UInt8>, _ position: inout Int, separator: UInt8, _ visit: (Cell) -> Void) {
    split(row: text, &position, separator: separator, visit)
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
}

extension Cell.Encoding {
  /// Appends the decoded text.
  func append(_ text: Range<Int>, to target: inout [UInt8], from bytes: Span<UInt8>) {
    var cursor = LineCursor(text)
    switch self {
    case .verbatim: bytes.append(text, to: &target)
    case .json, .quoted:
      let quote = text.upperBound < bytes.count ? bytes[text.upperBound] : .quote
      Cell(text: text, encoding: self).decode(bytes, quote: quote, to: &target)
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
