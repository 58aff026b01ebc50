/// Says whether a text has any of some thousand long literals, by looking at every fourth position.
public struct LongLiteralSearch: Sendable {
  /// Each literal is in it with `step` shifts in a row, so that the search can advance by so many bytes.
  public let table: KeyTable
  /// A Bloom filter with two bits of one word for each key, so that the table is seldom read.
  private var filter: [UInt64] = Array(repeating: 0, count: 1 << filterBits)

  public static var shortestLiteral: Int { keyLength + step - 1 }
  private static var step: Int { 4 }
  private static var keyLength: Int { 8 }
  private static var filterBits: Int { 13 }

  public init(_ table: KeyTable) {
    self.table = table
    for key in table.keys { filter[Self.place(of: key.hash)] |= 1 &<< (key.hash >> 13) | 1 &<< (key.hash >> 7) }
  }

  public init(_ texts: [[UInt8]]) {
    var (bytes, literals, keys): ([UInt8], [SearchedLiteral], [LiteralKey]) = ([], [], [])
    for text in texts {
      // The keys are from the middle of the text, as many begin alike.
      let first: Int = min((text.count - Self.shortestLiteral) / 2, 1000)
      for shift in first..<first + Self.step {
        let hash: UInt32 = Self.hash(of: text.span.word(at: shift))
        keys.append(LiteralKey(hash: hash, literal: UInt16(literals.count), shift: Int16(shift)))
      }
      literals.append(SearchedLiteral(bytes.count..<bytes.count + text.count))
      bytes += text
    }
    self.init(KeyTable(bytes: bytes, literals: literals, sortedKeys: keys.sorted { $0.hash < $1.hash }))
  }

  public func occurs(in text: Span<UInt8>) -> Bool {
    let filter: Span<UInt64> = filter.span
    // This spares the check of bounds in the loop.
    precondition(filter.count == 1 << Self.filterBits)
    var position: Int = 0
    while position >= 0, position <= text.count &- Self.keyLength {
      let hash: UInt32 = Self.hash(of: text.word(at: position))
      let word: UInt64 = filter[Self.place(of: hash)]
      if word &>> (hash >> 13) & 1 != 0, word &>> (hash >> 7) & 1 != 0,
        hasLiteral(withKey: hash, at: position, in: text)
      {
        return true
      }
      position &+= Self.step
    }
    return false
  }

  @inline(__always)
  private static func hash(of key: UInt64) -> UInt32 {
    UInt32(truncatingIfNeeded: (key &* 0x9E37_79B9_7F4A_7C15) &>> 32)
  }

  @inline(__always)
  private static func place(of hash: UInt32) -> Int { Int(hash >> UInt32(32 - filterBits)) }

  @inline(never)
  private func hasLiteral(withKey hash: UInt32, at position: Int, in text: Span<UInt8>) -> Bool {
    let bytes: Span<UInt8> = table.bytes.span
    return table.hasLiteral(withKey: hash, at: position) { number, start in
      let range: Range<Int> = table.literals[number].range
      return text.word(at: start) == bytes.word(at: range.lowerBound) && text.has(bytes.extracting(range), at: start)
    }
  }
}
