/// Says whether a text has any of some thousand long literals, by looking at every fourth position.
public struct LongLiteralSearch: Sendable {
  private var literals = LiteralList()
  /// Each literal is in it with `step` shifts in a row, so that the search can advance by so many bytes.
  private let table: KeyTable
  /// A Bloom filter with two bits of one word for each key, so that the table is seldom read.
  private var filter: [UInt64] = Array(repeating: 0, count: 1 << filterBits)

  public static var shortestLiteral: Int { keyLength + step - 1 }
  private static var step: Int { 4 }
  private static var keyLength: Int { 8 }
  private static var filterBits: Int { 13 }

  public init(_ texts: [[UInt8]]) {
    var entries: [KeyTable.Entry] = []
    for text in texts {
      let number: Int32 = literals.add(text)
      // The keys are from the middle of the text, as many begin alike.
      let first: Int = (text.count - Self.shortestLiteral) / 2
      for shift in first..<first + Self.step {
        entries.append(KeyTable.Entry(key: text.span.word(at: shift), literal: number, shift: Int32(shift)))
      }
    }
    table = KeyTable(entries)
    for (word, first, second) in entries.map({ Self.place(of: $0.key) }) { filter[word] |= 1 &<< first | 1 &<< second }
  }

  public func occurs(in text: Span<UInt8>) -> Bool {
    let filter: Span<UInt64> = filter.span
    // This spares the check of bounds in the loop.
    precondition(filter.count == 1 << Self.filterBits)
    var position: Int = 0
    while position >= 0, position <= text.count &- Self.keyLength {
      let key: UInt64 = text.word(at: position)
      let (word, first, second) = Self.place(of: key)
      if filter[word] &>> first & filter[word] &>> second & 1 != 0, hasLiteral(withKey: key, at: position, in: text) {
        return true
      }
      position &+= Self.step
    }
    return false
  }

  @inline(__always)
  private static func place(of key: UInt64) -> (word: Int, first: UInt64, second: UInt64) {
    let hash: UInt64 = key &* 0x9E37_79B9_7F4A_7C15
    return (Int(hash >> UInt64(64 - filterBits)), hash >> 38, hash >> 44)
  }

  @inline(never)
  private func hasLiteral(withKey key: UInt64, at position: Int, in text: Span<UInt8>) -> Bool {
    let bytes: Span<UInt8> = literals.bytes.span
    return table.hasEntry(withKey: key) { entry in
      let (range, start) = (literals.ranges[Int(entry.literal)], position &- Int(entry.shift))
      return text.word(at: start) == bytes.word(at: range.lowerBound) && text.has(bytes.extracting(range), at: start)
    }
  }
}
