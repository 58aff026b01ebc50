/// A position in a line; each call is given the bytes, so that no pointer outlives them.
struct LineCursor {
  var at: Int
  let end: Int

  var isAtEnd: Bool { at >= end }

  func peek(_ bytes: Span<UInt8>, _ offset: Int = 0) -> UInt8 {
    let position = at + offset
    return position < end ? bytes[position] : 0
  }

  mutating func skip(_ byte: UInt8, _ bytes: Span<UInt8>) -> Bool {
    guard at < end, bytes[at] == byte else { return false }
    at += 1
    return true
  }

  @inline(__always)
  mutating func skip(_ text: StaticString, _ bytes: Span<UInt8>) -> Bool {
    guard bytes.has(text, at: at, end: end) else { return false }
    at += text.utf8CodeUnitCount
    return true
  }

  /// Skips the bytes that fit, and returns their range.
  @discardableResult @inline(__always)
  mutating func take(_ bytes: Span<UInt8>, while fits: (UInt8) -> Bool) -> Range<Int> {
    let first = at
    while at < end, fits(bytes[at]) { at += 1 }
    return first..<at
  }

  @discardableResult mutating func skipBlanks(_ bytes: Span<UInt8>) -> Int { take(bytes) { $0 == .blank }.count }

  /// Skips blanks and control characters.
  mutating func skipSpace(_ bytes: Span<UInt8>) { take(bytes) { $0 <= .blank } }

  mutating func number(digits: Int, _ bytes: Span<UInt8>) -> Int? {
    let first = at
    guard let value = number(upTo: digits, bytes), at - first == digits else { return nil }
    return value
  }

  /// Reads one to `limit` digits; an overflow wraps around.
  mutating func number(upTo limit: Int, _ bytes: Span<UInt8>) -> Int? {
    let first = at
    var value = 0
    while at < end, at - first < limit, bytes[at].isDigit {
      value = value &* 10 &+ Int(bytes[at] - 0x30)
      at += 1
    }
    return at > first ? value : nil
  }

  mutating func word(_ bytes: Span<UInt8>) -> Range<Int> { take(bytes) { $0 != .blank } }

  /// Reads the bytes of a name, and two further ones.
  mutating func name(with mark: UInt8 = 0x2D, or other: UInt8 = 0x2D, _ bytes: Span<UInt8>) -> Range<Int> {
    take(bytes) { $0.isNameByte || $0 == mark || $0 == other }
  }
}

extension LineCursor { init(_ line: Range<Int>) { self.init(at: line.lowerBound, end: line.upperBound) } }
