import CByteScan

extension Span<UInt8> {
  /// Whether `text` stands at `position` and ends before `end`.
  func has(_ text: StaticString, at position: Int, end: Int) -> Bool {
    hasShape(text, at: position, end: end) { $0 == $1 }
  }

  /// Whether the bytes at `position` look like `shape`, in which `0` stands for any digit.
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

  /// The first position of either byte in `start..<end`, or `end`.
  func firstIndex(of first: UInt8, or other: UInt8? = nil, from start: Int, to end: Int) -> Int {
    guard start < end, end <= count else { return end }
    return withUnsafeBufferPointer { bytes in
      guard let base = bytes.baseAddress else { return end }
      return start + byte_find(base + start, end - start, first, other ?? first)
    }
  }

  /// The range without the blanks and tabs with which it begins.
  func skippingBlanks(in range: Range<Int>) -> Range<Int> {
    (range.first { !self[$0].isBlank } ?? range.upperBound)..<range.upperBound
  }

  /// The bytes in `range` as text, with U+FFFD in place of what is not UTF-8.
  func text(_ range: Range<Int>) -> String {
    extracting(range).withUnsafeBufferPointer { String(decoding: $0, as: UTF8.self) }
  }

  func append(_ range: Range<Int>, to target: inout [UInt8]) {
    extracting(range).withUnsafeBufferPointer { target.append(contentsOf: $0) }
  }

  /// Goes on with a hash (FNV-1a), so that names are told apart without making a `String`.
  func hash(_ range: Range<Int>, from seed: UInt64 = 0xCBF2_9CE4_8422_2325) -> UInt64 {
    var hash = seed
    for position in range { hash = (hash ^ UInt64(self[position])) &* 0x100_0000_01B3 }
    return hash
  }
}

extension [UInt8] {
  /// Whether some bytes stand anywhere in these; `contains` takes a hundred times as long.
  func holds(_ part: [UInt8]) -> Bool {
    indices.contains { self[$0] == part[0] && self[$0...].starts(with: part) }
  }

  /// The lines, without their line feeds and the carriage returns before them.
  var lines: [Range<Int>] {
    var lines: [Range<Int>] = []
    var start = 0
    while start < count {
      let feed = span.firstIndex(of: 0x0A, from: start, to: count)
      var end = feed
      while end > start, self[end - 1] == 0x0D { end -= 1 }
      lines.append(start..<end)
      start = feed + 1
    }
    return lines
  }
}
