/// Cheap tests that distinguish a component's line from prose.
enum LineShape {
  /// The limit for pasted lines; journald indents continuation lines by more.
  static let deepestIndent = 11

  /// A date, a time, `[`, `{"` or a syslog priority, with which table cells and sentences do not begin.
  static func looksLikeRecord(_ bytes: Span<UInt8>, _ line: Range<Int>) -> Bool {
    let cursor = LineCursor(line)
    switch cursor.peek(bytes) {
    case UInt8(ascii: "["): return line.count > 1 && cursor.peek(bytes, 1) != .blank
    case UInt8(ascii: "{"): return cursor.peek(bytes, 1) == .quote
    case UInt8(ascii: "<"): return cursor.peek(bytes, 1).isDigit
    default: return beginsWithDate(bytes, line) || bytes.looksLike("00:00:00", at: cursor.at, end: cursor.end)
    }
  }

  /// Stricter than `looksLikeRecord`.
  static func isRecord(_ bytes: Span<UInt8>, _ line: Range<Int>) -> Bool {
    let cursor = LineCursor(line)
    let first = cursor.peek(bytes)
    guard first.isDigit || first == UInt8(ascii: "<") || first == UInt8(ascii: "[") || first == UInt8(ascii: "{") else {
      return false
    }
    // The output of `failscope tail`.
    if first.isDigit, bytes.has("Z  ", at: cursor.at + 23, end: cursor.end) {
      return !(26..<64).contains { bytes.looksLike("0000-00-00 ", at: cursor.at + $0, end: cursor.end) }
    }
    var stamps = StampReader()
    return LinePattern.records.contains { $0.mayBegin(with: first) && $0.match(bytes, cursor, &stamps) != nil }
  }

  /// The first record after the start of the line, within `length` bytes.
  static func record(in bytes: Span<UInt8>, _ line: Range<Int>, upTo length: Int = .max) -> Int? {
    line.prefix(length).dropFirst().first { position in
      let (before, isFeed) = (bytes[position - 1], bytes.has("\\n", at: position - 2, end: position))
      return (isFeed || !before.isLetter && !before.isDigit)
        && isRecord(bytes, (position..<line.upperBound).prefix(100))
    }
  }

  static func beginsWithDate(_ bytes: Span<UInt8>, _ line: Range<Int>) -> Bool {
    bytes.looksLike("0000-00-00", at: line.lowerBound, end: line.upperBound)
      || bytes.looksLike("0000/00/00", at: line.lowerBound, end: line.upperBound)
  }

  /// Removes the indentation of a pasted record, but not that of a traceback or a listing.
  static func unindented(_ bytes: Span<UInt8>, _ line: Range<Int>) -> Range<Int> {
    var cursor = LineCursor(line)
    guard 1...deepestIndent ~= cursor.skipBlanks(bytes) else { return line }
    let isTimed = ["0000-00-00 00:00:00", "0000-00-00T00:00:00", "[00:00:00", "00:00:00"].contains {
      (shape: StaticString) in
      bytes.looksLike(shape, at: cursor.at, end: cursor.end)
    }
    let hasLevel = ["INFO: ", "WARNING: ", "ERROR: "].contains { (level: StaticString) in
      bytes.has(level, at: cursor.at, end: cursor.end)
    }
    return isTimed || hasLevel || isRecord(bytes, cursor.at..<line.upperBound) ? cursor.at..<line.upperBound : line
  }
}
