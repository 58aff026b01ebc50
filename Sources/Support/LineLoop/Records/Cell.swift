/// A member of an object, a cell of a table, or a word in a line's prefix.
public struct Cell: Sendable {
  public enum Encoding: Sendable {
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
  public var column: UInt64
  /// Without its quotes.
  public var text: Range<Int>
  public var encoding: Encoding

  @inlinable
  public init(column: UInt64 = 0, text: Range<Int> = 0..<0, encoding: Encoding = .verbatim) {
    (self.column, self.text, self.encoding) = (column, text, encoding)
  }

  /// Splits a row (RFC 4180), and leaves `position` on the byte behind its last cell.
  @inlinable @inline(__always)
  public static func split(row text: Span<UInt8>, _ position: inout Int, separator: UInt8, _ visit: (Cell) -> Void) {
    for column in 0..<UInt64(256) {
      var cell: Cell = Cell(in: text, &position, separator: separator)
      cell.column = column
      visit(cell)
      guard position < text.count, text[position] == separator else { return }
      position &+= 1
    }
  }

  @usableFromInline @inline(__always)
  init(in text: Span<UInt8>, _ position: inout Int, separator: UInt8) {
    var first: Int = position
    guard first < text.count, text[first] != separator else {
      self.init(text: first..<first)
      return
    }
    guard text[first] != .quote else {
      let close: Int = Self.closingQuote(text, first)
      position = min(close &+ 1, text.count)
      self.init(text: first &+ 1..<close, encoding: .quoted)
      return
    }
    position = text.firstIndex(of: separator, or: .lineFeed, from: first, to: text.count)
    // Tables drawn with bars are padded with blanks.
    let filler: UInt8 = separator.is("|") ? .blank : .carriageReturn
    var last: Int = position
    while last > first, text[last &- 1] == .carriageReturn || text[last &- 1] == filler { last &-= 1 }
    while first < last, text[first] == filler { first &+= 1 }
    self.init(text: first..<last)
  }

  /// Skips doubled quotes; returns the end of the text if the value is not closed.
  @inline(__always)
  public static func closingQuote(_ text: Span<UInt8>, _ start: Int) -> Int {
    let quote: UInt8 = text[start]
    var position: Int = start &+ 1
    while true {
      position = text.firstIndex(of: quote, or: quote, from: position, to: text.count)
      guard position &+ 1 < text.count, text[position &+ 1] == quote else { return position }
      position &+= 2
    }
  }

  /// Whether a cell of a record differs from its plain text.
  @inline(__always)
  public func needsDecoding(in bytes: Span<UInt8>) -> Bool {
    guard encoding != .verbatim else { return false }
    let mark: UInt8 = encoding == .json ? .backslash : .quote
    return bytes.firstIndex(of: mark, or: .quote, from: text.lowerBound, to: text.upperBound) < text.upperBound
  }

  /// Appends the plain text of a cell in JSON or in quotes; `quote` is the byte that is doubled.
  public func decode(_ bytes: Span<UInt8>, quote: UInt8 = .quote, to plain: inout [UInt8]) {
    let (printed, mark) = (bytes.extracting(text), encoding == .json ? UInt8.backslash : quote)
    var position: Int = 0
    while position < printed.count {
      let next: Int = printed.firstIndex(of: mark, or: mark, from: position, to: printed.count)
      printed.append(position..<next, to: &plain)
      if next < printed.count, encoding == .quoted { plain.append(quote) }
      guard printed.count - next >= 2 else { return }
      position = encoding == .json ? Self.unescape(printed, at: next, to: &plain) : next + 2
    }
  }

  /// Decodes one escape, and returns its end.
  private static func unescape(_ text: Span<UInt8>, at start: Int, to plain: inout [UInt8]) -> Int {
    if let unit = codeUnit(text, at: start) {
      let next: UInt32? = unit & 0xFC00 == 0xD800 ? codeUnit(text, at: start + 6) : nil
      let pair: UInt32? = next.flatMap { $0 & 0xFC00 == 0xDC00 ? 0x10000 + ((unit & 0x3FF) << 10 | $0 & 0x3FF) : nil }
      UTF8.encode(Unicode.Scalar(pair ?? unit) ?? "\u{FFFD}") { plain.append($0) }
      return start + (pair == nil ? 6 : 12)
    }
    switch Unicode.Scalar(text[start + 1]) {
    case "b": plain.append(0x08)
    case "f": plain.append(0x0C)
    case "n": plain.append(.lineFeed)
    case "r": plain.append(.carriageReturn)
    case "t": plain.append(.tab)
    // A broken number is kept.
    case "u": text.append(start..<start + 2, to: &plain)
    // So Python's escaped apostrophe stands for itself, too.
    default: plain.append(text[start + 1])
    }
    return start + 2
  }

  /// The number in an escape of six bytes.
  private static func codeUnit(_ text: Span<UInt8>, at start: Int) -> UInt32? {
    guard text[orZero: start] == .backslash, text[orZero: start + 1].is("u") else { return nil }
    var unit: UInt32 = 0
    for place in start + 2..<start + 6 {
      let (byte, letter) = (text[orZero: place], (text[orZero: place] | 0x20) &- 0x61)
      guard byte.isDigit || letter < 6 else { return nil }
      unit = unit << 4 | UInt32(byte.isDigit ? byte - 0x30 : letter + 10)
    }
    return unit
  }
}
