import Glibc

#if arch(x86_64)
  import _Builtin_intrinsics.intel
#endif

// All unsafe code of this module is in this file. Each function checks its bounds before it reads or writes.

extension Span<UInt8> {
  /// 0 outside the text, so that a scan for digits, letters or blanks ends there.
  @inlinable @inline(__always)
  public subscript(orZero position: Int) -> UInt8 {
    UInt(bitPattern: position) < UInt(bitPattern: count) ? self[unchecked: position] : 0
  }

  /// Eight bytes as a little-endian number, with zeros beyond the end.
  @inlinable @inline(__always)
  public func word(at position: Int) -> UInt64 {
    guard position >= 0, position <= count &- 8 else { return lastWord(at: position) }
    return UInt64(littleEndian: bytes.unsafeLoadUnaligned(fromUncheckedByteOffset: position, as: UInt64.self))
  }

  /// Four bytes, which must be inside the text.
  @inline(__always)
  func halfWord(at position: Int) -> UInt32 {
    precondition(position >= 0 && position <= count &- 4)
    return UInt32(littleEndian: bytes.unsafeLoadUnaligned(fromUncheckedByteOffset: position, as: UInt32.self))
  }

  /// Sixteen bytes, with zeros beyond the end.
  @inlinable @inline(__always)
  public func vector(at position: Int) -> SIMD16<UInt8> {
    guard position >= 0, position <= count &- 16 else {
      let words = SIMD2<UInt64>(lastWord(at: position).littleEndian, lastWord(at: position &+ 8).littleEndian)
      return unsafeBitCast(words, to: SIMD16<UInt8>.self)
    }
    return bytes.unsafeLoadUnaligned(fromUncheckedByteOffset: position, as: SIMD16<UInt8>.self)
  }

  /// `end` if there is none.
  public func firstIndex(of byte: UInt8, from start: Int, to end: Int) -> Int {
    guard start >= 0, start < end, end <= count else { return end }
    return withUnsafeBytes { all in
      guard let base = all.baseAddress, let found = memchr(base + start, Int32(byte), end &- start) else { return end }
      return base.distance(to: found)
    }
  }

  @inline(__always)
  public func has(_ part: Span<UInt8>, at position: Int) -> Bool {
    guard position >= 0, part.count <= count &- position else { return false }
    return withUnsafeBytes { all in
      part.withUnsafeBytes { wanted in
        guard let base = all.baseAddress, let first = wanted.baseAddress else { return true }
        return memcmp(base + position, first, wanted.count) == 0
      }
    }
  }

  @inline(__always)
  public func has(_ part: StaticString, at position: Int) -> Bool { part.withUTF8Buffer { has($0.span, at: position) } }

  /// Negative if the first text sorts before the other, 0 if they are equal.
  public func compare(_ one: Range<Int>, _ other: Range<Int>) -> Int {
    precondition(
      Swift.min(one.lowerBound, other.lowerBound) >= 0 && Swift.max(one.upperBound, other.upperBound) <= count
    )
    let order: Int32 = withUnsafeBytes { all in
      all.baseAddress.map { memcmp($0 + one.lowerBound, $0 + other.lowerBound, Swift.min(one.count, other.count)) } ?? 0
    }
    return order != 0 ? Int(order) : one.count - other.count
  }

  public func append(_ range: Range<Int>, to target: inout [UInt8]) {
    extracting(range).withUnsafeBufferPointer { target.append(contentsOf: $0) }
  }
}

/// Comparisons that give a bit for each byte. On x86, Swift's own operators often compile to a loop over the lanes.
extension SIMD16<UInt8> {
  #if arch(x86_64)
    @inline(__always) private var register: __m128i { unsafeBitCast(self, to: __m128i.self) }

    @inline(__always)
    func bits(equalTo other: Self) -> UInt32 {
      UInt32(truncatingIfNeeded: _mm_movemask_epi8(_mm_cmpeq_epi8(register, other.register)))
    }

    @inline(__always)
    func bits(equalTo byte: UInt8) -> UInt32 {
      bits(equalTo: unsafeBitCast(_mm_set1_epi8(CChar(bitPattern: byte)), to: Self.self))
    }

    /// Of the bytes whose XOR with `text` is at most `most`.
    @inline(__always)
    func bits(near text: Self, within most: Self) -> UInt32 {
      most.bits(
        equalTo: unsafeBitCast(_mm_max_epu8(_mm_xor_si128(register, text.register), most.register), to: Self.self)
      )
    }

    /// Adds the bytes to a hash in eight lanes, for which all hexadecimal digits, and a few marks, are the same byte.
    @inline(__always)
    fileprivate func added(to sum: Self) -> Self {
      let moved = _mm_sub_epi8(_mm_xor_si128(register, _mm_set1_epi8(0x20)), _mm_set1_epi8(0x10))
      let product = _mm_mullo_epi16(sum.register, _mm_set1_epi16(0x6F4B))
      return unsafeBitCast(_mm_add_epi16(product, _mm_max_epu8(moved, _mm_set1_epi8(0x36))), to: Self.self)
    }

    /// 0xFF in each byte that lies in a range, and 0 in the others.
    @inline(__always)
    private func marks(in range: ClosedRange<UInt8>) -> SIMD2<UInt64> {
      let offset = _mm_sub_epi8(register, _mm_set1_epi8(CChar(bitPattern: range.lowerBound)))
      let most = _mm_set1_epi8(CChar(bitPattern: range.upperBound &- range.lowerBound))
      return unsafeBitCast(_mm_cmpeq_epi8(_mm_min_epu8(offset, most), offset), to: SIMD2<UInt64>.self)
    }

    @inline(__always)
    private static func bits(of marks: SIMD2<UInt64>) -> UInt32 {
      UInt32(truncatingIfNeeded: _mm_movemask_epi8(unsafeBitCast(marks, to: __m128i.self)))
    }
  #else
    @inline(__always)
    func bits(equalTo other: Self) -> UInt32 { Self.bits(of: self .== other) }

    @inline(__always)
    func bits(equalTo byte: UInt8) -> UInt32 { bits(equalTo: Self(repeating: byte)) }

    /// Of the bytes whose XOR with `text` is at most `most`.
    @inline(__always)
    func bits(near text: Self, within most: Self) -> UInt32 { Self.bits(of: (self ^ text) .<= most) }

    /// Adds the bytes to a hash in eight lanes, for which all hexadecimal digits, and a few marks, are the same byte.
    @inline(__always)
    fileprivate func added(to sum: Self) -> Self {
      let folded = unsafeBitCast(pointwiseMax((self ^ 0x20) &- 0x10, Self(repeating: 0x36)), to: SIMD8<UInt16>.self)
      return unsafeBitCast(unsafeBitCast(sum, to: SIMD8<UInt16>.self) &* 0x6F4B &+ folded, to: Self.self)
    }

    /// 0xFF in each byte that lies in a range, and 0 in the others.
    @inline(__always)
    private func marks(in range: ClosedRange<UInt8>) -> SIMD2<UInt64> {
      unsafeBitCast((self &- range.lowerBound) .<= range.upperBound &- range.lowerBound, to: SIMD2<UInt64>.self)
    }

    @inline(__always)
    private static func bits(of mask: SIMDMask<SIMD16<Int8>>) -> UInt32 {
      bits(of: unsafeBitCast(mask, to: SIMD2<UInt64>.self))
    }

    @inline(__always)
    private static func bits(of halves: SIMD2<UInt64>) -> UInt32 {
      func gathered(_ half: UInt64) -> UInt32 {
        UInt32(((half.littleEndian & 0x8080_8080_8080_8080) &* 0x2_0408_1020_4081) >> 56)
      }
      return gathered(halves[0]) | gathered(halves[1]) << 8
    }
  #endif

  @inline(__always) private var halves: SIMD2<UInt64> { unsafeBitCast(self, to: SIMD2<UInt64>.self) }
  @inline(__always) private static var blanks: SIMD2<UInt64> { SIMD2(repeating: 0x2020_2020_2020_2020) }
  @inline(__always)
  private var letterMarks: SIMD2<UInt64> { unsafeBitCast(halves | Self.blanks, to: Self.self).marks(in: 0x61...0x7A) }

  /// Bytes beyond ASCII count as letters.
  @inline(__always) var letterBits: UInt32 { Self.bits(of: letterMarks | halves) }
  @inline(__always) var digitBits: UInt32 { Self.bits(of: marks(in: 0x30...0x39)) }
  @inline(__always) private var hexDigitMarks: SIMD2<UInt64> { marks(in: 0x30...0x39) | marks(in: 0x61...0x66) }
  @inline(__always) var hexDigitBits: UInt32 { Self.bits(of: hexDigitMarks) }

  /// As two little-endian numbers, in which capitals are small letters, and other ASCII characters but digits are blanks.
  ///
  /// Bytes beyond ASCII keep only four bits.
  @inline(__always)
  var foldedWords: (low: UInt64, high: UInt64) {
    let beyondASCII: SIMD2<UInt64> = halves & marks(in: 0x80...0xFF) & 0x8F8F_8F8F_8F8F_8F8F
    let folded: SIMD2<UInt64> = halves & (letterMarks | marks(in: 0x30...0x39)) | beyondASCII | Self.blanks
    return (folded[0].littleEndian, folded[1].littleEndian)
  }
}

/// The two passes over a line whose shape is looked up; its last row ends with it, and so may overlap the one before.
extension Span<UInt8> {
  /// It ignores all hexadecimal digits, so that a line finds a shape with identifiers.
  @inline(__always)
  func hashOfShape(seed: SIMD2<UInt64>) -> SIMD2<UInt64> {
    var (sum, position) = (unsafeBitCast(seed, to: SIMD16<UInt8>.self), 0)
    while position < count &- 16 {
      sum = bytes.unsafeLoadUnaligned(fromUncheckedByteOffset: position, as: SIMD16<UInt8>.self).added(to: sum)
      position &+= 16
    }
    return unsafeBitCast(vector(at: Swift.max(0, count &- 16)).added(to: sum), to: SIMD2<UInt64>.self)
  }

  @inline(__always)
  func fits(_ rows: Span<ShapeRow>, from first: Int) -> Bool {
    precondition(first >= 0 && first &+ (count &- 1) &>> 4 < rows.count && !isEmpty)
    var (row, position) = (first, 0)
    while position < count &- 16 {
      guard
        rows[unchecked: row].fits(bytes.unsafeLoadUnaligned(fromUncheckedByteOffset: position, as: SIMD16<UInt8>.self))
      else {
        return false
      }
      (row, position) = (row &+ 1, position &+ 16)
    }
    return rows[unchecked: row].fits(vector(at: Swift.max(0, count &- 16)))
  }
}

extension ShortText {
  /// The text must fit.
  @inline(__always)
  mutating func assign(_ text: Span<UInt8>) {
    precondition(text.count <= capacity)
    count = text.count
    withUnsafeMutableBytes(of: &bytes) { target in text.withUnsafeBytes { target.copyMemory(from: $0) } }
  }
}

extension ParserTables {
  /// `TableWriter` has written an item of this type at that place.
  @inlinable @inline(__always)
  public subscript<Item: BitwiseCopyable>(list: TableList<Item>, index: Int) -> Item {
    let offset: Int = Int(list.offset) &+ Int(UInt32(truncatingIfNeeded: index)) &* MemoryLayout<Item>.stride
    precondition(offset &+ MemoryLayout<Item>.size <= size)
    return words.withUnsafeBytes {
      $0.baseAddress.unsafelyUnwrapped.loadUnaligned(fromByteOffset: offset, as: Item.self)
    }
  }

  public func items<Item: BitwiseCopyable>(of list: TableList<Item>) -> [Item] {
    withItems(list) { $0.withUnsafeBufferPointer(Array.init) }
  }

  /// For a loop over the items, which then needs only one check.
  @inline(__always)
  func withItems<Item: BitwiseCopyable, Result>(_ list: TableList<Item>, _ body: (Span<Item>) -> Result) -> Result {
    precondition(Int(list.offset) &+ list.count &* MemoryLayout<Item>.stride <= size)
    return words.withUnsafeBytes { all in
      let first: UnsafeRawPointer = all.baseAddress.unsafelyUnwrapped + Int(list.offset)
      return body(Span(_unsafeStart: first.assumingMemoryBound(to: Item.self), count: list.count))
    }
  }
}
