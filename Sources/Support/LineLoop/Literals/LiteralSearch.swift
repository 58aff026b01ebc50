/// Finds some hundred literals in one pass over a text, at a cost that does not depend on how varied the texts are.
public struct LiteralSearch: Sendable {
  /// A bit for each group of literals.
  public typealias Groups = UInt128

  /// How a literal is compared with a text.
  public enum Comparison: Sendable {
    /// Byte for byte.
    case exact
    /// A blank stands for any byte but a letter or a digit, or for an end of the text.
    case words
    /// The same, and case is ignored.
    case wordsInAnyCase
  }

  public struct Literal: Sendable {
    /// It has at least three bytes.
    let text: [UInt8]
    let group: Groups
    let comparison: Comparison

    public init(_ text: some Sequence<UInt8>, group: Groups, _ comparison: Comparison) {
      (self.text, self.group, self.comparison) = (Array(text), group, comparison)
    }
  }

  /// The groups of which a text has a literal, and where those of the lowest 32 stand.
  public struct Hits: Sendable {
    public var groups: Groups = 0
    @usableFromInline var starts = InlineArray<32, UInt8>(repeating: 0)

    @inlinable public init() {}

    fileprivate mutating func add(_ group: Groups, at start: Int) {
      groups |= group
      if case let place = group.trailingZeroBitCount, place < starts.count { starts[place] = UInt8(clamping: start) }
    }

    /// Where a literal of a group begins, or an earlier position.
    @inlinable
    public func start(of group: Groups) -> Int {
      let place: Int = group.trailingZeroBitCount
      return place < starts.count ? Int(starts[place]) : 0
    }
  }

  private var literals = LiteralList()
  private let kinds: [(group: Groups, comparison: Comparison)]
  /// Its keys are four folded bytes of each literal.
  private let table: KeyTable
  /// 1 at the hash of each key, so that the table is seldom read; a byte is tested much faster than a bit.
  private var filter: [UInt8] = Array(repeating: 0, count: 1 << filterBits)

  private static var keyLength: Int { 4 }
  private static var filterBits: Int { 18 }
  /// The bytes of logs, the most frequent first.
  private static let frequent: [UInt8] = Array(" 012etsroainc3456789lpdmu".utf8)

  public init(_ all: [Literal]) {
    kinds = all.map { ($0.group, $0.comparison) }
    let symbols: [UInt8] = (0...255).filter { Self.folded($0) == $0 }
    var entries: [KeyTable.Entry] = []
    for text: [UInt8] in all.map(\.text) {
      let (number, folded) = (literals.add(text), text.map(Self.folded))
      let shift: Int = Self.rarestShift(in: folded)
      let key: UInt64 = folded.span.word(at: shift) & 0xFFFF_FFFF
      // Any byte may follow a literal of three.
      for next in text.count < Self.keyLength ? symbols : [0] {
        entries.append(KeyTable.Entry(key: key | UInt64(next) << 24, literal: number, shift: Int32(shift)))
      }
    }
    table = KeyTable(entries)
    for entry in entries { filter[Self.place(of: UInt32(entry.key))] = 1 }
  }

  public func hits(in text: Span<UInt8>) -> Hits {
    var hits = Hits()
    let filter: Span<UInt8> = filter.span
    // This spares the checks of bounds in the loop.
    precondition(filter.count == 1 << Self.filterBits)
    // The first key ends at the text's first byte, and the last one behind a blank behind the text.
    var (position, before): (Int, UInt64) = (0, 0x2020_2020 << 32)
    while position < text.count &+ 2 {
      let (low, high) = text.vector(at: position).foldedWords
      var candidates: UInt32 =
        Self.keys(endingIn: low, behind: before, filter) | Self.keys(endingIn: high, behind: low, filter) << 8
      while candidates != 0 {
        let last: Int = candidates.trailingZeroBitCount
        let (word, previous) = last < 8 ? (low, before) : (high, low)
        let key = UInt64(Self.key(endingAt: last & 7, of: word, behind: previous))
        addLiterals(withKey: key, at: position &+ last &- 3, in: text, to: &hits)
        candidates &= candidates &- 1
      }
      (position, before) = (position &+ 16, high)
    }
    return hits
  }

  /// A bit for each byte of a word at which a key may end; it has no branch, which random words would make unpredictable.
  @inline(__always)
  private static func keys(endingIn word: UInt64, behind before: UInt64, _ filter: Span<UInt8>) -> UInt32 {
    var bits: UInt32 = 0
    for last in (0..<8).reversed() {
      bits = bits &* 2 &+ UInt32(filter[place(of: key(endingAt: last, of: word, behind: before))])
    }
    return bits
  }

  @inline(__always)
  private static func key(endingAt last: Int, of word: UInt64, behind before: UInt64) -> UInt32 {
    let (bytes, first) = last < 3 ? (before >> 40 | word << 24, last) : (word, last &- 3)
    return UInt32(truncatingIfNeeded: bytes &>> UInt64(truncatingIfNeeded: 8 &* first))
  }

  @inline(__always)
  private static func place(of key: UInt32) -> Int { Int((key &* 0x9E37_79B1) >> UInt32(32 - filterBits)) }

  @inline(never)
  private func addLiterals(withKey key: UInt64, at position: Int, in text: Span<UInt8>, to hits: inout Hits) {
    _ = table.hasEntry(withKey: key) { entry in
      let (group, start) = (kinds[Int(entry.literal)].group, position &- Int(entry.shift))
      if hits.groups & group != group, has(Int(entry.literal), at: start, in: text) { hits.add(group, at: start) }
      return false
    }
  }

  @inline(__always)
  private func has(_ literal: Int, at start: Int, in text: Span<UInt8>) -> Bool {
    let all: Span<UInt8> = literals.bytes.span
    let own: Span<UInt8> = all.extracting(literals.ranges[literal])
    let comparison: Comparison = kinds[literal].comparison
    for offset in own.indices {
      let (wanted, byte) = (own[offset], text[orZero: start &+ offset])
      if wanted == byte { continue }
      let isOtherCase: Bool = comparison == .wordsInAnyCase && wanted.isLetter && wanted ^ byte == 0x20
      let isOtherMark: Bool = comparison != .exact && wanted == .blank && Self.folded(byte) == .blank
      guard isOtherCase || isOtherMark else { return false }
    }
    return true
  }

  /// As `SIMD16.foldedWords` does it.
  @inline(__always)
  private static func folded(_ byte: UInt8) -> UInt8 {
    byte.isLetter || byte.isDigit || byte >= 0x80 ? byte | 0x20 : .blank
  }

  /// Where the four bytes begin that logs have least often.
  private static func rarestShift(in literal: [UInt8]) -> Int {
    guard literal.count > keyLength else { return 0 }
    let rarities: [Int] = literal.map { frequent.firstIndex(of: $0) ?? frequent.count }
    let sums: [Int] = (0...literal.count - keyLength).map { rarities[$0..<$0 + keyLength].reduce(0, +) }
    return sums.indices.max { sums[$0] < sums[$1] } ?? 0
  }
}
