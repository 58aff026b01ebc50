import Model

/// Finds some hundred literals in one pass over a text, at a cost that does not depend on how varied the texts are.
///
/// Case is ignored. A blank in a literal stands for any byte but a letter or a digit, or for an end of the text.
struct LiteralSearch {
  /// A bit for each group of literals.
  typealias Groups = UInt128

  private struct Literal {
    /// In `bytes`.
    let range: Range<Int>
    /// The offset of the last of the three bytes by which it is in its bucket.
    let keyEnd: Int
    let group: Groups
  }

  private var bytes: [UInt8] = []
  /// In the order of their buckets.
  private var literals: [Literal] = []
  /// For each bucket, the position of its first literal plus one; 0 if it has none.
  private var starts: [UInt16] = Array(repeating: 0, count: 1 << bucketBits)
  /// The bucket of each literal.
  private var buckets: [Int] = []

  private static var bucketBits: Int { 15 }
  private static let keyLength: Int = TraitDefinition.shortestLiteral
  /// The bytes of logs, the most frequent first.
  private static let frequent: [UInt8] = Array(" 0etsroa1inc2lpd5mu".utf8)
  private static let folding: [UInt8] = (0...255).map { (byte: UInt8) in
    if byte.isCapital { return byte | 0x20 }
    return byte.isLetter || byte.isDigit || byte >= 0x80 ? byte : .blank
  }

  /// Each text has at least three bytes.
  init(_ texts: [(text: [UInt8], group: Groups)]) {
    var placed: [(bucket: Int, literal: Literal)] = []
    for (text, group) in texts.prefix(Int(UInt16.max) - 1) {
      let (key, end) = Self.rarestKey(in: text.map { Self.folding[Int($0)] })
      placed.append(
        (Self.bucket(of: key), Literal(range: bytes.count..<bytes.count + text.count, keyEnd: end, group: group))
      )
      bytes += text.map(Self.lowercased)
    }
    placed.sort { $0.bucket < $1.bucket }
    (literals, buckets) = (placed.map(\.literal), placed.map(\.bucket))
    for position in buckets.indices.reversed() { starts[buckets[position]] = UInt16(position + 1) }
  }

  /// The groups of which the text has a literal.
  func groups(in text: Span<UInt8>) -> Groups {
    let folding: [UInt8] = Self.folding
    let (folded, firsts) = (folding.span, starts.span)
    var found: Groups = 0
    var key = UInt32(UInt8.blank)
    for position in text.indices {
      key = key << 8 | UInt32(folded[Int(text[position])])
      let first: UInt16 = firsts[Self.bucket(of: key)]
      if first != 0 { found |= groups(from: Int(first) - 1, in: text, keyEnd: position) }
    }
    let first: UInt16 = firsts[Self.bucket(of: key << 8 | UInt32(UInt8.blank))]
    return first == 0 ? found : found | groups(from: Int(first) - 1, in: text, keyEnd: text.count)
  }

  /// Tries the literals of one bucket.
  @inline(never)
  private func groups(from first: Int, in text: Span<UInt8>, keyEnd: Int) -> Groups {
    var (found, position): (Groups, Int) = (0, first)
    while position < literals.count, buckets[position] == buckets[first] {
      let literal: Literal = literals[position]
      if has(literal, at: keyEnd - literal.keyEnd, in: text) { found |= literal.group }
      position += 1
    }
    return found
  }

  private func has(_ literal: Literal, at start: Int, in text: Span<UInt8>) -> Bool {
    for offset in 0..<literal.range.count {
      let wanted: UInt8 = bytes[literal.range.lowerBound + offset]
      guard text.indices.contains(start + offset) else {
        if wanted == .blank { continue }
        return false
      }
      let byte: UInt8 = text[start + offset]
      guard wanted == (wanted == .blank ? Self.folding[Int(byte)] : Self.lowercased(byte)) else { return false }
    }
    return true
  }

  private static func lowercased(_ byte: UInt8) -> UInt8 { byte.isCapital ? byte | 0x20 : byte }

  @inline(__always)
  private static func bucket(of key: UInt32) -> Int { Int(((key << 8) &* 0x9E37_79B1) >> (32 - bucketBits)) }

  private static func rarestKey(in literal: [UInt8]) -> (key: UInt32, end: Int) {
    var best: (key: UInt32, end: Int, rarity: Int) = (0, 0, -1)
    let rarities: [Int] = literal.map { frequent.firstIndex(of: $0) ?? frequent.count }
    for end in keyLength - 1..<literal.count {
      let rarity: Int = rarities[end - 2] + rarities[end - 1] + rarities[end]
      guard rarity > best.rarity else { continue }
      best = (UInt32(literal[end - 2]) << 16 | UInt32(literal[end - 1]) << 8 | UInt32(literal[end]), end, rarity)
    }
    return (best.key, best.end)
  }
}
