/// Iterates over one JSON object or list without building a tree.
///
/// It accepts truncated text, and what Python (`{'a': 1}`), Ruby (`{"a"=>1}`) and Node.js (`{ a: 1 }`) print.
struct JSONWalker {
  let isList: Bool
  private var cursor: LineCursor
  /// Without its quotes.
  private(set) var key = 0..<0
  /// A string without its quotes; anything else as printed.
  private(set) var value = Cell()

  var position: Int { cursor.at }

  /// Nil unless an object or a list begins there.
  init?(_ text: Span<UInt8>, _ part: Range<Int>) {
    cursor = LineCursor(part)
    cursor.skipSpace(text)
    isList = cursor.skip(UInt8(ascii: "["), text)
    guard isList || cursor.skip(UInt8(ascii: "{"), text) else { return nil }
  }

  /// For a sequence of values without brackets.
  init(valuesFrom start: Int, to end: Int) {
    isList = true
    cursor = LineCursor(at: start, end: end)
  }

  /// False at the end, or at invalid JSON.
  mutating func next(_ text: Span<UInt8>) -> Bool { nextKey(text) && readValue(text) }

  /// The position of the value of the next key with this name.
  mutating func valueStart(of name: [UInt8], _ text: Span<UInt8>) -> Int? {
    while nextKey(text) {
      if isKey(name, text) { return position }
      guard readValue(text) else { return nil }
    }
    return nil
  }

  @inline(__always) func isKey(_ name: [UInt8], _ text: Span<UInt8>) -> Bool {
    name.count == key.count && name.indices.allSatisfy { text[key.lowerBound + $0] == name[$0] }
  }

  private mutating func nextKey(_ text: Span<UInt8>) -> Bool {
    cursor.skipSpace(text)
    if cursor.skip(UInt8(ascii: ","), text) { cursor.skipSpace(text) }
    guard !isList, !cursor.isAtEnd else { return !cursor.isAtEnd }
    if Self.isQuote(text[position]) {
      guard let key = string(text) else { return false }
      self.key = key.text
    } else {
      key = cursor.name(text)
    }
    cursor.skipSpace(text)
    guard cursor.skip(.colon, text) || cursor.skip("=>", text) else { return false }
    cursor.skipSpace(text)
    return !cursor.isAtEnd
  }

  mutating func readValue(_ text: Span<UInt8>) -> Bool {
    guard let value = Self.isQuote(text[position]) ? string(text) : other(text) else { return false }
    self.value = value
    return true
  }

  private static func isQuote(_ byte: UInt8) -> Bool { byte == .quote || byte == UInt8(ascii: "'") }

  /// Nil if the string is not closed.
  @inline(__always) private mutating func string(_ text: Span<UInt8>) -> Cell? {
    let (start, quote) = (position + 1, text[position])
    var index = start
    while true {
      index = text.firstIndex(of: quote, or: .backslash, from: index, to: cursor.end)
      guard index < cursor.end else { return nil }
      if text[index] == quote { break }
      index += 2
    }
    cursor.at = index + 1
    guard index == start, cursor.skip(.quote, text) else { return Cell(text: start..<index, encoding: .json) }
    // Kibana's console puts three quotes around a value with quotes in it.
    let end = (position..<cursor.end).first {
      text.has("\"\"\"", at: $0, end: cursor.end) && !text.has("\"", at: $0 + 3, end: cursor.end)
    }
    cursor.at = end.map { $0 + 3 } ?? cursor.end
    return end.map { Cell(text: start + 2..<$0, encoding: .json) }
  }

  private mutating func other(_ text: Span<UInt8>) -> Cell? {
    let start = position
    var depth = 0
    var isWhole = false
    while !cursor.isAtEnd, !isWhole {
      switch text[position] {
      case UInt8(ascii: "{"), UInt8(ascii: "["): depth += 1
      case UInt8(ascii: "}"), UInt8(ascii: "]"):
        depth -= 1
        isWhole = depth <= 0
        if depth < 0 { continue }
      case UInt8(ascii: ",") where depth == 0:
        isWhole = true
        continue
      case .quote, UInt8(ascii: "'"):
        if depth == 0 { return nil }
        if string(text) == nil { cursor.at = cursor.end }
        continue
      default: break
      }
      cursor.at += 1
    }
    // A truncated number would have a wrong value.
    return position > start && (isWhole || depth > 0) ? Cell(text: start..<position) : nil
  }
}
