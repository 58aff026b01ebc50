extension Span<UInt8> {
  @usableFromInline @inline(never)
  func lastWord(at position: Int) -> UInt64 {
    guard position >= 0, position < count else { return 0 }
    if count >= 8 {
      let last: Int = Swift.min(position, count &- 8)
      return word(at: last) &>> UInt64(truncatingIfNeeded: 8 &* (position &- last))
    }
    var word: UInt64 = 0
    for place in position..<count { word |= UInt64(self[place]) << (8 * (place - position)) }
    return word
  }

  /// Compares one to eight bytes with a little-endian number.
  @inline(__always)
  func has(word wanted: UInt64, length: Int, at position: Int) -> Bool {
    (word(at: position) ^ wanted) &<< UInt64(truncatingIfNeeded: 64 &- length &* 8) == 0
  }

  /// The position of the first of two bytes, or `end`; it is faster than the C library where the byte is near.
  @inline(__always)
  public func firstIndex(of first: UInt8, or second: UInt8, from start: Int, to end: Int) -> Int {
    firstIndex(from: start, to: end) { $0.bits(equalTo: first) | $0.bits(equalTo: second) }
  }

  /// `test` gives a bit for each of sixteen bytes.
  @inline(__always)
  func firstIndex(from start: Int, to end: Int, where test: (SIMD16<UInt8>) -> UInt32) -> Int {
    guard start >= 0, end <= count else { return end }
    var position: Int = start
    while position < end, position <= count &- 16 {
      let found: UInt32 = test(vector(at: position))
      if found != 0 { return Swift.min(position &+ found.trailingZeroBitCount, end) }
      position &+= 16
    }
    guard position < end else { return end }
    // The last sixteen bytes are read, and those before the position are shifted out.
    let place: Int = Swift.max(0, count &- 16)
    let found: UInt32 = test(vector(at: place)) &>> UInt32(truncatingIfNeeded: position &- place)
    return Swift.min(position &+ found.trailingZeroBitCount, end)
  }

  /// Nil also for an empty part.
  public func firstIndex(of part: Span<UInt8>, from start: Int) -> Int? {
    guard !part.isEmpty else { return nil }
    let end: Int = count - part.count + 1
    var position: Int = firstIndex(of: part[0], from: start, to: end)
    while position < end, !has(part, at: position) { position = firstIndex(of: part[0], from: position + 1, to: end) }
    return position < end ? position : nil
  }

  /// The number of digits from a position on, up to eight.
  @inline(__always)
  func digitCount(at position: Int) -> Int {
    // XOR leaves each digit's value, and the addition sets the top bit of every other byte.
    let digits: UInt64 = word(at: position) ^ 0x3030_3030_3030_3030
    return (((digits &+ 0x7676_7676_7676_7676) | digits) & 0x8080_8080_8080_8080).trailingZeroBitCount &>> 3
  }

  /// Nil unless all are digits.
  @inline(__always)
  public func number(digits: Int, at position: Int) -> Int? {
    var value: Int = 0
    for place in 0..<digits {
      let byte: UInt8 = self[orZero: position &+ place]
      guard byte.isDigit else { return nil }
      value = value &* 10 &+ Int(byte &- 0x30)
    }
    return value
  }

  /// Reads up to `most` digits, which must be fewer than 19.
  @inline(__always)
  func number(upTo most: Int, at start: Int) -> (value: Int, end: Int) {
    var (value, position) = (0, start)
    while self[orZero: position].isDigit, position &- start < most {
      value = value &* 10 &+ Int(self[orZero: position] &- 0x30)
      position &+= 1
    }
    return (value, position)
  }

  /// Without the blanks and line ends at both ends.
  public func trimming(_ range: Range<Int>) -> Range<Int> {
    var (start, end) = (range.lowerBound, range.upperBound)
    while end > start, self[end - 1].isSpace { end -= 1 }
    while start < end, self[start].isSpace { start += 1 }
    return start..<end
  }
}

/// A copy of a text that needs no allocation.
struct ShortText<let capacity: Int>: Sendable {
  var bytes = InlineArray<capacity, UInt8>(repeating: 0)
  var count: Int = 0

}
