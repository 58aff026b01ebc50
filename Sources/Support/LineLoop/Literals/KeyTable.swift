/// Leads from some bytes of a text to the literals that have them.
struct KeyTable: Sendable {
  struct Entry: Sendable {
    var key: UInt64 = 0
    /// The literal's number; -1 for an empty place.
    var literal: Int32 = -1
    /// Where the key begins in the literal.
    var shift: Int32 = 0
  }

  /// An open hash table.
  private var entries: [Entry]

  init(_ all: [Entry]) {
    entries = Array(repeating: Entry(), count: 2 << (Int.bitWidth - all.count.leadingZeroBitCount))
    for entry in all {
      var place: Int = firstPlace(of: entry.key)
      while entries[place].literal >= 0 { place = (place + 1) & (entries.count - 1) }
      entries[place] = entry
    }
  }

  /// Whether any entry with this key passes the test.
  @inline(__always)
  func hasEntry(withKey key: UInt64, where test: (Entry) -> Bool) -> Bool {
    let entries: Span<Entry> = entries.span
    var place: Int = firstPlace(of: key)
    while entries[place].literal >= 0 {
      if entries[place].key == key, test(entries[place]) { return true }
      place = (place &+ 1) & (entries.count &- 1)
    }
    return false
  }

  @inline(__always)
  private func firstPlace(of key: UInt64) -> Int { Int((key &* 0xC2B2_AE3D_27D4_EB4F) >> 40) & (entries.count &- 1) }
}

/// Literals side by side in one array.
struct LiteralList: Sendable {
  private(set) var bytes: [UInt8] = []
  private(set) var ranges: [Range<Int>] = []

  /// Returns its number.
  mutating func add(_ text: [UInt8]) -> Int32 {
    ranges.append(bytes.count..<bytes.count + text.count)
    bytes += text
    return Int32(ranges.count - 1)
  }
}
