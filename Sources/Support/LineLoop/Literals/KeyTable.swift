/// One literal of a search; its text is a part of the search's bytes.
public struct SearchedLiteral: BitwiseCopyable, Sendable {
  private let start: UInt32
  private let length: UInt16
  /// The number of its bit in `LiteralSearch.Groups`.
  let group: UInt8
  let comparison: LiteralSearch.Comparison

  init(_ range: Range<Int>, group: Int = 0, _ comparison: LiteralSearch.Comparison = .exact) {
    // The beginning of a very long literal is in every text that has the whole.
    (start, length) = (UInt32(range.lowerBound), UInt16(clamping: range.count))
    (self.group, self.comparison) = (UInt8(group), comparison)
  }

  var range: Range<Int> { Int(start)..<Int(start) &+ Int(length) }
  var groups: LiteralSearch.Groups { 1 &<< LiteralSearch.Groups(group) }
}

/// Some bytes of a literal, by which a search finds it.
public struct LiteralKey: BitwiseCopyable, Sendable {
  let hash: UInt32
  let literal: UInt16
  /// Where the key begins in the literal.
  let shift: Int16
}

/// The parts of a `KeyTable` in the block of `ParserTables`.
public struct StoredKeys: BitwiseCopyable, Sendable {
  public var bytes = TableList<UInt8>()
  public var literals = TableList<SearchedLiteral>()
  public var keys = TableList<LiteralKey>()

  public init() {}
}

/// Leads from the hash of some bytes of a text to the literals that may have them.
public struct KeyTable: Sendable {
  public let bytes: [UInt8]
  public let literals: [SearchedLiteral]
  /// In the order of their hashes.
  public let keys: [LiteralKey]
  /// For each bucket the position of its first key, then the total.
  private var starts: [Int32] = Array(repeating: 0, count: (1 << bucketBits) + 1)

  /// The number of a literal has sixteen bits.
  public static var mostLiterals: Int { 1 << 16 }
  private static var bucketBits: Int { 13 }

  init(bytes: [UInt8], literals: [SearchedLiteral], sortedKeys: [LiteralKey]) {
    (self.bytes, self.literals, keys) = (bytes, literals, sortedKeys)
    for key in keys { starts[Self.bucket(of: key.hash) + 1] += 1 }
    for bucket in 1..<starts.count { starts[bucket] += starts[bucket - 1] }
  }

  public init(_ stored: StoredKeys, in tables: ParserTables) {
    self.init(
      bytes: tables.items(of: stored.bytes),
      literals: tables.items(of: stored.literals),
      sortedKeys: tables.items(of: stored.keys)
    )
  }

  /// Whether any literal with this hash of a key passes the test; `position` is where the key begins in the text.
  @inline(__always)
  func hasLiteral(withKey hash: UInt32, at position: Int, where test: (_ literal: Int, _ start: Int) -> Bool) -> Bool {
    let (bucket, all) = (Self.bucket(of: hash), keys)
    let keys: Span<LiteralKey> = all.span
    var place = Int(starts[bucket])
    while keys.indices.contains(place), case let key = keys[place], key.hash <= hash {
      if key.hash == hash, test(Int(key.literal), position &- Int(key.shift)) { return true }
      place &+= 1
    }
    return false
  }

  @inline(__always)
  private static func bucket(of hash: UInt32) -> Int { Int(hash &>> UInt32(32 - bucketBits)) }
}
