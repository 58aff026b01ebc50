/// Rules out most keys of a search with one bit each, so that its table is seldom read and its branch is predictable.
struct KeyFilter {
  private(set) var words: [UInt64] = Array(repeating: 0, count: wordCount)

  static var wordCount: Int { 1 << (bits - 6) }
  private static var bits: Int { 19 }

  mutating func insert(_ key: UInt64) { words[Self.place(of: key) >> 6] |= 1 &<< UInt64(Self.place(of: key)) }

  /// `words` are those of a filter, borrowed once for a whole search.
  @inline(__always)
  static func mayContain(_ key: UInt64, in words: Span<UInt64>) -> Bool {
    let place: Int = place(of: key)
    return words[place >> 6] & (1 &<< UInt64(place)) != 0
  }

  @inline(__always)
  private static func place(of key: UInt64) -> Int { Int((key &* 0x9E37_79B9_7F4A_7C15) >> UInt64(64 - bits)) }
}
