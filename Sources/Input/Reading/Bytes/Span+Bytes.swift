extension Span<UInt8> {
  @inline(__always)
  func has(_ text: StaticString, at position: Int, end: Int) -> Bool {
    hasShape(text, at: position, end: end) { $0 == $1 }
  }

  /// False for an empty part; the standard library's search takes a hundred times as long.
  package func holds(_ part: [UInt8]) -> Bool { firstIndex(of: part.span, from: 0) != nil }

  func range(_ range: Range<Int>, beginsWith texts: StaticString...) -> Bool {
    texts.contains { has($0, at: range.lowerBound, end: range.upperBound) }
  }

  /// `0` in `shape` stands for any digit.
  func looksLike(_ shape: StaticString, at position: Int, end: Int) -> Bool {
    hasShape(shape, at: position, end: end) { $1 == 0x30 ? $0.isDigit : $0 == $1 }
  }

  @inline(__always)
  private func hasShape(_ shape: StaticString, at position: Int, end: Int, _ fits: (UInt8, UInt8) -> Bool) -> Bool {
    let length = shape.utf8CodeUnitCount
    guard position >= 0, position + length <= end, end <= count else { return false }
    return shape.withUTF8Buffer { wanted in
      for offset in 0..<length where !fits(self[position + offset], wanted[offset]) { return false }
      return true
    }
  }

  func equal(_ range: Range<Int>, _ text: StaticString) -> Bool {
    range.count == text.utf8CodeUnitCount && has(text, at: range.lowerBound, end: range.upperBound)
  }

  /// Visits the positions of one or two rare bytes.
  func forEach(of first: UInt8, or other: UInt8? = nil, in range: Range<Int>, _ visit: (Int) -> Void) {
    var position = firstIndex(of: first, or: other ?? first, from: range.lowerBound, to: range.upperBound)
    while position < range.upperBound {
      visit(position)
      position = firstIndex(of: first, or: other ?? first, from: position + 1, to: range.upperBound)
    }
  }

  func skippingBlanks(in range: Range<Int>) -> Range<Int> {
    (range.first { !self[$0].isBlank } ?? range.upperBound)..<range.upperBound
  }

  func text(_ range: Range<Int>) -> String {
    extracting(range).withUnsafeBufferPointer { String(decoding: $0, as: UTF8.self) }
  }

  /// FNV-1a, which compares names without making a `String`.
  func hash(_ range: Range<Int>, from seed: UInt64 = 0xCBF2_9CE4_8422_2325) -> UInt64 {
    var hash = seed
    for position in range { hash = (hash ^ UInt64(self[position])) &* 0x100_0000_01B3 }
    return hash
  }

  /// A name as the key of a dictionary; the same name with another `kind` is another key.
  func key(_ name: Range<Int>, kind: UInt64 = 0) -> UInt64 { hash(name, from: kind &* 0x100_0000_01B3) }
}

extension [UInt8] {
  /// Without their line feeds and carriage returns.
  var lines: [Range<Int>] {
    var lines: [Range<Int>] = []
    var start = 0
    while start < count {
      let feed = span.firstIndex(of: 0x0A, from: start, to: count)
      var end = feed
      while end > start, self[end - 1] == 0x0D { end -= 1 }
      while start < end, self[start] == 0x0D { start += 1 }
      lines.append(start..<end)
      start = feed + 1
    }
    return lines
  }

  /// Rewrites the text from `start` on as its `lines`, each followed by a line feed, and visits them.
  mutating func endLines(from start: Int, _ visit: (Range<Int>) -> Void) {
    if count > start, last != 0x0A { append(0x0A) }
    if span.firstIndex(of: 0x0A, or: 0x0D, from: start, to: count) == count - 1 { return visit(start..<count - 1) }
    let text = Array(self[start...])
    removeLast(text.count)
    for line in text.lines {
      visit(count..<count + line.count)
      self += text[line] + [0x0A]
    }
  }
}
