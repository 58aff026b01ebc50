import Algorithms
import Model

/// Finds some hundred literals in one pass over a text, at a cost that does not depend on how varied the texts are.
///
/// Case is ignored. A blank in a literal stands for any byte but a letter or a digit, or for an end of the text.
struct LiteralSearch {
  /// A bit for each group of literals.
  typealias Groups = UInt128

  /// The literals that a text has.
  struct Hits {
    var groups: Groups = 0
    private var starts = InlineArray<32, UInt8>(repeating: 0)

    fileprivate mutating func add(_ group: Groups, at start: Int) {
      groups |= group
      if case let place = group.trailingZeroBitCount, place < starts.count { starts[place] = UInt8(clamping: start) }
    }

    /// Where the first literal of a group begins, or an earlier position.
    func start(of group: Groups) -> Int {
      let place: Int = group.trailingZeroBitCount
      return place < starts.count ? Int(starts[place]) : 0
    }
  }

  private struct Literal {
    /// Four of its bytes, folded; three for the shortest.
    let key: UInt32
    /// The offset of the last byte of its key.
    let keyEnd: Int
    /// In `bytes`.
    let range: Range<Int>
    let group: Groups
  }

  private var bytes: [UInt8] = []
  /// In the order of their buckets.
  private var literals: [Literal] = []
  /// Where each bucket begins in `literals`, and where the last one ends.
  private var starts: [Int] = []
  private var filter = KeyFilter()
  private let folding: [UInt8] = (0...255).map(Self.folded)

  private static let keyLength: Int = 4
  private static var bucketBits: Int { 10 }
  /// The bytes of logs, the most frequent first.
  private static let frequent: [UInt8] = Array(" 0etsroa1inc2lpd5mu".utf8)

  /// Each text has at least three bytes.
  init(_ texts: [(text: [UInt8], group: Groups)]) {
    let symbols: [UInt8] = Array(folding.uniqued())
    for (text, group) in texts {
      let (range, folded) = (bytes.count..<bytes.count + text.count, text.map { folding[Int($0)] })
      let (key, end) = Self.rarestKey(in: folded)
      literals.append(Literal(key: key, keyEnd: end, range: range, group: group))
      // A literal of three bytes may stand behind any byte.
      let befores: [UInt8] = text.count < Self.keyLength ? symbols : [0]
      for before in befores { filter.insert(UInt64(key | UInt32(before) << 24)) }
      bytes += text.map(Self.lowercased)
    }
    literals.sort { Self.bucket(of: $0.key) < Self.bucket(of: $1.key) }
    starts = (0...1 << Self.bucketBits).map { bucket in literals.partitioningIndex { Self.bucket(of: $0.key) >= bucket }
    }
  }

  /// The groups of which the text has a literal.
  func hits(in text: Span<UInt8>) -> Hits {
    var hits = Hits()
    var (key, position): (UInt32, Int) = (0x2020_2020, 0)
    while case let end = nextKey(&key, in: text, from: position), end < text.count {
      addLiterals(withKey: key, endingAt: end, in: text, to: &hits)
      position = end + 1
    }
    key = key << 8 | UInt32(UInt8.blank)
    if KeyFilter.mayContain(UInt64(key), in: filter.words.span) {
      addLiterals(withKey: key, endingAt: text.count, in: text, to: &hits)
    }
    return hits
  }

  /// Where the next four bytes end that may be a key; a function of its own, so that its loop stays in registers.
  @inline(never)
  private func nextKey(_ last: inout UInt32, in text: Span<UInt8>, from start: Int) -> Int {
    let (folded, keys) = (folding.span, filter.words.span)
    // These spare the checks of bounds in the loop.
    precondition(start >= 0 && folded.count == 256 && keys.count == KeyFilter.wordCount)
    var (key, position) = (last, start)
    while position < text.count {
      key = key << 8 | UInt32(folded[Int(text[position])])
      if KeyFilter.mayContain(UInt64(key), in: keys) { break }
      position += 1
    }
    last = key
    return position
  }

  @inline(__always)
  private func addLiterals(withKey key: UInt32, endingAt keyEnd: Int, in text: Span<UInt8>, to hits: inout Hits) {
    let bucket: Int = Self.bucket(of: key)
    let (literals, starts): (Span<Literal>, Span<Int>) = (literals.span, starts.span)
    for index in starts[bucket]..<starts[bucket &+ 1] {
      guard literals[index].key == key || literals[index].key == key & 0xFF_FFFF else { continue }
      let (group, start): (Groups, Int) = (literals[index].group, keyEnd &- literals[index].keyEnd)
      guard hits.groups & group != group, has(literals[index].range, at: start, in: text) else { continue }
      hits.add(group, at: start)
    }
  }

  @inline(__always)
  private func has(_ literal: Range<Int>, at start: Int, in text: Span<UInt8>) -> Bool {
    let all: Span<UInt8> = bytes.span
    let own: Span<UInt8> = all.extracting(literal)
    for offset in own.indices {
      let (wanted, byte) = (own[offset], text[orZero: start &+ offset])
      guard wanted == (wanted == .blank ? Self.folded(byte) : Self.lowercased(byte)) else { return false }
    }
    return true
  }

  /// Capitals become small letters, and all other ASCII characters but digits become a blank.
  private static func folded(_ byte: UInt8) -> UInt8 {
    byte.isLetter ? byte | 0x20 : byte.isDigit || byte >= 0x80 ? byte : .blank
  }

  /// By the last three bytes, which a short literal has, too.
  private static func bucket(of key: UInt32) -> Int { Int(((key << 8) &* 0x9E37_79B1) >> (32 - bucketBits)) }

  private static func lowercased(_ byte: UInt8) -> UInt8 { byte.isCapital ? byte | 0x20 : byte }

  private static func rarestKey(in literal: [UInt8]) -> (key: UInt32, end: Int) {
    var best: (end: Int, rarity: Int) = (literal.count - 1, -1)
    let rarities: [Int] = literal.count > keyLength ? literal.map { frequent.firstIndex(of: $0) ?? frequent.count } : []
    for end in rarities.indices.dropFirst(keyLength - 1) {
      let rarity: Int = rarities[end - keyLength + 1...end].reduce(0, +)
      if rarity > best.rarity { best = (end, rarity) }
    }
    return (literal[...best.end].suffix(keyLength).reduce(0) { $0 << 8 | UInt32($1) }, best.end)
  }
}
