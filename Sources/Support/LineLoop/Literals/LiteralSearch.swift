/// Finds some hundred literals in one pass over a text, at a cost that does not depend on how varied the texts are.
public struct LiteralSearch: Sendable {
  /// A bit for each group of literals.
  public typealias Groups = UInt128

  /// How a literal is compared with a text.
  public enum Comparison: UInt8, BitwiseCopyable, Sendable {
    /// Byte for byte.
    case exact
    /// A blank stands for any byte but a letter or a digit, or for an end of the text.
    case words
    /// The same, and case is ignored.
    case wordsInAnyCase

    @inline(__always)
    func accepts(_ byte: UInt8, for wanted: UInt8) -> Bool {
      guard wanted != byte, self != .exact else { return wanted == byte }
      let isOtherCase: Bool = self == .wordsInAnyCase && wanted.isLetter && wanted ^ byte == 0x20
      return isOtherCase || wanted == .blank && folded(byte) == .blank
    }

    /// Those in which every accepted byte is like the wanted one.
    fileprivate func fixedBits(of wanted: UInt8) -> UInt8 {
      if self != .exact, wanted == .blank { return 0 }
      return self == .wordsInAnyCase && wanted.isLetter ? ~0x20 : .max
    }
  }

  public struct Literal: Sendable {
    /// It has at least three bytes.
    let text: [UInt8]
    /// One bit.
    let group: Groups
    let comparison: Comparison

    public init(_ text: some Sequence<UInt8>, group: Groups, _ comparison: Comparison) {
      (self.text, self.group, self.comparison) = (Array(text), group, comparison)
    }
  }

  /// The groups of which a text has a literal, and where those of the lowest 32 stand.
  public struct Hits: Sendable {
    public var groups: Groups = 0
    @usableFromInline var starts = SIMD32<UInt8>()

    @inlinable public init() {}

    fileprivate mutating func add(_ literal: SearchedLiteral, at start: Int) {
      groups |= literal.groups
      if Int(literal.group) < starts.scalarCount { starts[Int(literal.group)] = UInt8(clamping: start) }
    }

    /// Where a literal of a group begins, or an earlier position.
    @inlinable
    public func start(of group: Groups) -> Int {
      let place: Int = group.trailingZeroBitCount
      return place < starts.scalarCount ? Int(starts[place]) : 0
    }
  }

  /// Its keys are four folded bytes, two in a row of each literal, so that the search can advance by two bytes.
  public let table: KeyTable
  /// 1 at the hash of each key, so that the table is seldom read; a byte is tested much faster than a bit.
  private var filter: [UInt8] = Array(repeating: 0, count: 1 << filterBits)
  /// For each literal, its first bytes and the bits of them that a text must have, which rule out most candidates.
  private var openings: [(text: UInt64, mask: UInt64)] = []

  private static var keyLength: Int { 4 }
  private static var filterBits: Int { 18 }
  /// The bytes of logs, the most frequent first.
  private static let frequent: [UInt8] = Array(" 012etsroainc3456789lpdmu".utf8)

  public init(_ table: KeyTable) {
    self.table = table
    for key in table.keys { filter[Self.place(of: key.hash)] = 1 }
    for literal in table.literals {
      let opening: ArraySlice<UInt8> = table.bytes[literal.range].prefix(8)
      let mask: UInt64 = opening.reversed().reduce(0) { $0 << 8 | UInt64(literal.comparison.fixedBits(of: $1)) }
      openings.append((opening.span.word(at: 0), mask))
    }
  }

  public init(_ all: [Literal]) {
    let symbols: [UInt8] = (0...255).filter { Self.folded($0) == $0 }
    var (bytes, literals, keys): ([UInt8], [SearchedLiteral], [LiteralKey]) = ([], [], [])
    for literal in all {
      let folded: [UInt8] = literal.text.map(Self.folded)
      let first: Int = Self.rarestShift(in: folded)
      for shift in first...first + 1 {
        let key = UInt32(truncatingIfNeeded: shift < 0 ? folded.span.word(at: 0) << 8 : folded.span.word(at: shift))
        // Any byte may stand beside a literal that is too short for a key.
        let isWhole: Bool = shift >= 0 && shift + Self.keyLength <= folded.count
        for beside in isWhole ? [0] : symbols {
          let hash: UInt32 = Self.hash(of: key | UInt32(beside) << (shift < 0 ? 0 : 24))
          keys.append(LiteralKey(hash: hash, literal: UInt16(literals.count), shift: Int16(shift)))
        }
      }
      let range: Range<Int> = bytes.count..<bytes.count + literal.text.count
      literals.append(SearchedLiteral(range, group: literal.group.trailingZeroBitCount, literal.comparison))
      bytes += literal.text
    }
    self.init(KeyTable(bytes: bytes, literals: literals, sortedKeys: keys.sorted { $0.hash < $1.hash }))
  }

  public func hits(in text: Span<UInt8>) -> Hits {
    var hits = Hits()
    let filter: Span<UInt8> = filter.span
    // This spares the checks of bounds in the loop.
    precondition(filter.count == 1 << Self.filterBits)
    // The first key begins two bytes before the text, and the last one ends behind a blank behind the text.
    var (position, before): (Int, UInt64) = (0, 0x2020 << 48)
    while position < text.count &+ 2 {
      let (low, high) = text.vector(at: position).foldedWords
      var candidates: UInt32 =
        Self.keys(endingIn: low, behind: before, filter) | Self.keys(endingIn: high, behind: low, filter) << 4
      while candidates != 0 {
        let pair: Int = candidates.trailingZeroBitCount
        let (word, previous) = pair < 4 ? (low, before) : (high, low)
        let hash: UInt32 = Self.hash(of: Self.key(endingWith: pair & 3, of: word, behind: previous))
        addLiterals(withKey: hash, at: position &+ 2 &* pair &- 2, in: text, to: &hits)
        candidates &= candidates &- 1
      }
      (position, before) = (position &+ 16, high)
    }
    return hits
  }

  /// A bit for each pair of a word with which a key may end; it has no branch, which random words would make unpredictable.
  @inline(__always)
  private static func keys(endingIn word: UInt64, behind before: UInt64, _ filter: Span<UInt8>) -> UInt32 {
    var bits: UInt32 = 0
    for pair in (0..<4).reversed() {
      bits = bits &* 2 &+ UInt32(filter[place(of: hash(of: key(endingWith: pair, of: word, behind: before)))])
    }
    return bits
  }

  @inline(__always)
  private static func key(endingWith pair: Int, of word: UInt64, behind before: UInt64) -> UInt32 {
    UInt32(
      truncatingIfNeeded: pair == 0 ? before >> 48 | word << 16 : word &>> UInt64(truncatingIfNeeded: 16 &* pair &- 16)
    )
  }

  @inline(__always)
  private static func hash(of key: UInt32) -> UInt32 { key &* 0x9E37_79B1 }

  @inline(__always)
  private static func place(of hash: UInt32) -> Int { Int(hash >> UInt32(32 - filterBits)) }

  @inline(never)
  private func addLiterals(withKey hash: UInt32, at position: Int, in text: Span<UInt8>, to hits: inout Hits) {
    _ = table.hasLiteral(withKey: hash, at: position) { number, start in
      guard start < 0 || (text.word(at: start) ^ openings[number].text) & openings[number].mask == 0 else {
        return false
      }
      let literal: SearchedLiteral = table.literals[number]
      if has(literal, at: start, in: text), hits.groups & literal.groups == 0 { hits.add(literal, at: start) }
      return false
    }
  }

  @inline(__always)
  private func has(_ literal: SearchedLiteral, at start: Int, in text: Span<UInt8>) -> Bool {
    let all: Span<UInt8> = table.bytes.span
    let own: Span<UInt8> = all.extracting(literal.range)
    for offset in own.indices where !literal.comparison.accepts(text[orZero: start &+ offset], for: own[offset]) {
      return false
    }
    return true
  }

  /// As `SIMD16.foldedWords` does it.
  @inline(__always)
  static func folded(_ byte: UInt8) -> UInt8 {
    byte >= 0x80 ? byte & 0x8F | 0x20 : byte.isLetter || byte.isDigit ? byte | 0x20 : .blank
  }

  /// Where the five bytes begin that logs have least often; they may begin before a literal, or end behind it.
  private static func rarestShift(in literal: [UInt8]) -> Int {
    guard literal.count >= keyLength else { return -1 }
    let rarities: [Int] = literal.prefix(1000).map { frequent.firstIndex(of: $0) ?? frequent.count }
    guard literal.count > keyLength else { return rarities[0] > rarities[keyLength - 1] ? -1 : 0 }
    let sums: [Int] = (0..<rarities.count - keyLength).map { rarities[$0...$0 + keyLength].reduce(0, +) }
    return sums.indices.max { sums[$0] < sums[$1] } ?? 0
  }
}
