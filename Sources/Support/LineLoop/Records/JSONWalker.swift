/// Iterates over one JSON object or list without building a tree.
///
/// It accepts truncated text, and what Python (`{'a': 1}`), Ruby (`{"a"=>1}`) and Node.js (`{ a: 1 }`) print.
public struct JSONWalker {
  public private(set) var isList: Bool = true
  public private(set) var position: Int
  /// Without its quotes.
  public private(set) var key: Range<Int> = 0..<0
  /// A string without its quotes; anything else as printed.
  public private(set) var value = Cell()
  private let end: Int

  /// Nil unless an object or a list begins there.
  @inline(__always)
  public init?(_ text: Span<UInt8>, _ part: Range<Int>) {
    self.init(valuesFrom: part.lowerBound, to: part.upperBound)
    guard enter(text) else { return nil }
  }

  /// For a sequence of values without brackets.
  public init(valuesFrom start: Int, to end: Int) { (position, self.end) = (start, end) }

  /// False at the end, or at invalid JSON.
  @inline(__always)
  public mutating func next(_ text: Span<UInt8>) -> Bool { takeKey(text) && takeValue(text) }

  /// Reads up to the next member with this name.
  public mutating func find(_ name: [UInt8], _ text: Span<UInt8>) -> Bool { go(to: name.span, text) && takeValue(text) }

  /// Stops before the value of the next member with this name.
  mutating func go(to name: Span<UInt8>, _ text: Span<UInt8>) -> Bool {
    while takeKey(text) {
      if key.count == name.count, text.has(name, at: key.lowerBound) { return true }
      guard takeValue(text) else { return false }
    }
    return false
  }

  /// Goes into the object or list that begins here.
  @inline(__always)
  mutating func enter(_ text: Span<UInt8>) -> Bool {
    skipSpace(text)
    isList = skip("[", text)
    return isList || skip("{", text)
  }

  @inline(__always)
  private mutating func skipSpace(_ text: Span<UInt8>) {
    while position < end, text[position] <= .blank { position &+= 1 }
  }

  @inline(__always)
  private mutating func skip(_ character: Unicode.Scalar, _ text: Span<UInt8>) -> Bool {
    guard position < end, text[position].is(character) else { return false }
    position &+= 1
    return true
  }

  @inline(__always)
  private static func isQuote(_ byte: UInt8) -> Bool { byte == .quote || byte.is("'") }

  @inline(__always)
  private mutating func takeKey(_ text: Span<UInt8>) -> Bool {
    skipSpace(text)
    if skip(",", text) { skipSpace(text) }
    guard !isList, position < end else { return position < end }
    guard let name = Self.isQuote(text[position]) ? takeString(text) : takeBareKey(text) else { return false }
    key = name
    skipSpace(text)
    guard skip(":", text) || skip("=", text) && skip(">", text) else { return false }
    skipSpace(text)
    return position < end
  }

  @inline(__always)
  private mutating func takeValue(_ text: Span<UInt8>) -> Bool {
    guard position < end else { return false }
    let isString: Bool = Self.isQuote(text[position])
    guard let range = isString ? takeString(text) : takeOther(text) else { return false }
    value = Cell(text: range, encoding: isString ? .json : .verbatim)
    return true
  }

  private mutating func takeBareKey(_ text: Span<UInt8>) -> Range<Int> {
    let start: Int = position
    while position < end, text[position].isNameByte { position += 1 }
    return start..<position
  }

  /// Nil if the string is not closed.
  @inline(__always)
  private mutating func takeString(_ text: Span<UInt8>) -> Range<Int>? {
    let (start, quote) = (position &+ 1, text[position])
    var close: Int = start
    while true {
      close = text.firstIndex(of: quote, or: .backslash, from: close, to: end)
      guard close < end else { return nil }
      if text[close] == quote { break }
      close &+= 2
    }
    position = close &+ 1
    return close == start && skip("\"", text) ? takeLongString(text) : start..<close
  }

  /// Kibana's console puts three quotes around a value with quotes in it.
  @inline(never)
  private mutating func takeLongString(_ text: Span<UInt8>) -> Range<Int>? {
    let start: Int = position
    for close in stride(from: start, through: end - 3, by: 1) where text.has("\"\"\"", at: close) {
      if close + 3 < end, text[close + 3] == .quote { continue }
      position = close + 3
      return start..<close
    }
    position = end
    return nil
  }

  /// Any value but a string.
  private mutating func takeOther(_ text: Span<UInt8>) -> Range<Int>? {
    let start: Int = position
    var (depth, isWhole) = (0, false)
    while position < end, !isWhole {
      let byte: UInt8 = text[position]
      if Self.isQuote(byte) {
        guard depth > 0 else { return nil }
        if takeString(text) == nil { position = end }
      } else if byte.is("}") || byte.is("]") || byte.is(",") && depth == 0 {
        if depth > 0 { (depth, position) = (depth &- 1, position &+ 1) }
        isWhole = depth == 0
      } else {
        if byte.is("{") || byte.is("[") { depth &+= 1 }
        position &+= 1
      }
    }
    // A truncated number would have a wrong value.
    return position > start && (isWhole || depth > 0) ? start..<position : nil
  }
}
