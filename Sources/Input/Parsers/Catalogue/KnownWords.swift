import Vocabulary

/// The fixed words of the messages that the parsers know.
///
/// Any other word may be somebody's data.
public struct KnownWords: Sendable {
  /// Sorted.
  ///
  /// The compiler computes them, so that no start has to.
  public let hashes: [UInt64]

  /// They tell what kind of statement has failed.
  private static let keywords: String = """
    ALTER ANALYZE AND AS BEGIN BY CALL COMMIT CONFLICT COPY CREATE DATABASE DELETE DO DROP EXISTS FOR FROM GRANT GROUP \
    IF IN INDEX INSERT INTO IS JOIN LIMIT LINE LOCK NOT NULL ON OR ORDER PREPARE RETURNING ROLE ROLLBACK SELECT SET SHOW \
    SYSTEM TABLE TO TRANSACTION TRUNCATE UPDATE USER VACUUM VALUES WHERE WITH
    """

  public init(hashes: [UInt64] = []) { self.hashes = hashes }

  /// Letters, digits, the underscore, and everything outside ASCII.
  public static func isOfWord(_ byte: UInt8) -> Bool {
    (byte | 0x20) &- 0x61 < 26 || byte &- 0x30 < 10 || byte == 0x5F || byte >= 0x80
  }

  /// The number of bytes of a quotation mark, a symbol or a wide blank at this position; 0 for anything else.
  public static func lengthOfSymbol(in text: [UInt8], at position: Int) -> Int {
    let length: Int =
      switch text[position] {
      case 0xC2: 2
      case 0xE2, 0xEF: 3
      case 0xE3 where position + 1 < text.count && text[position + 1] == 0x80: 3
      case 0xF0: 4
      default: 0
      }
    return min(length, text.count - position)
  }

  /// Case counts, as a name such as `Page` differs from a word only in that.
  public func contains(_ word: ArraySlice<UInt8>) -> Bool {
    let hash: UInt64 = Self.hash(word)
    var (low, high): (Int, Int) = (0, hashes.count)
    while low < high {
      let middle: Int = (low + high) / 2
      if hashes[middle] < hash { low = middle + 1 } else { high = middle }
    }
    return low < hashes.count && hashes[low] == hash
  }

  /// Whether a rule for clients' lines looks for it in any case, as for `failed`; those are known in capitals, too.
  public func isSign(_ word: ArraySlice<UInt8>) -> Bool {
    contains(word.map { $0 &- 0x61 < 26 ? $0 & ~0x20 : $0 }[...])
      && contains(word.map { $0 &- 0x41 < 26 ? $0 | 0x20 : $0 }[...])
  }

  /// With the words of the definitions that were loaded last, which have this rank.
  public func adding(wordsOf catalogue: ParserCatalogue, rank: Int = 0) -> KnownWords {
    var patterns: [String] = catalogue.traits.filter { $0.location != .bundled }.map(\.pattern)
    var texts: [String] = catalogue.troubles.filter { $0.location != .bundled }.flatMap(\.rule.signs)
    texts.append(Self.keywords)
    for component in catalogue.components {
      let messages: [MessageDefinition] = component.messages.filter { $0.rank == rank }
      patterns += messages.compactMap(\.pattern)
      texts += component.levels.map(\.word) + component.heads.filter { $0.rank == rank }.compactMap(\.layout)
      // A pattern has only as many of a server's or a driver's words as tell its message from others.
      guard [.server, .client].contains(component.component.role) else { continue }
      texts += messages.filter { !$0.isPrivate }.flatMap(\.examples).map(\.line)
    }
    var words: [[UInt8]] = texts.map { Array($0.utf8) }
    for pattern in patterns {
      words += PatternWords(pattern).all
      for word in PatternWords(Self.caselessPart(of: pattern)).all.map({
        String(decoding: $0, as: UTF8.self).lowercased()
      }) {
        words += [word, word.uppercased(), word.prefix(1).uppercased() + word.dropFirst()].map { Array($0.utf8) }
      }
    }
    return KnownWords(hashes: Set(hashes + words.flatMap(Self.words).map(Self.hash)).sorted())
  }

  /// All of a pattern that begins with `(?i)`, else its groups `(?i:…)`.
  private static func caselessPart(of pattern: String) -> String {
    if pattern.hasPrefix("(?i)") { return pattern }
    return pattern.split(separator: "(?i:", omittingEmptySubsequences: false).dropFirst().map {
      $0.prefix { $0 != ")" }
    }
    .joined(separator: "|")
  }

  /// Without those that begin with a digit, since the numbers of an example are no fixed words.
  private static func words(in text: [UInt8]) -> [ArraySlice<UInt8>] {
    var plain: [UInt8] = text
    for position in text.indices {
      for offset in 0..<lengthOfSymbol(in: text, at: position) { plain[position + offset] = 0x20 }
    }
    return plain.split { !isOfWord($0) }.filter { $0[$0.startIndex] &- 0x30 >= 10 }
  }

  /// FNV-1a.
  private static func hash(_ word: ArraySlice<UInt8>) -> UInt64 {
    var (hash, position): (UInt64, Int) = (0xCBF2_9CE4_8422_2325, word.startIndex)
    while position < word.endIndex {
      hash = (hash ^ UInt64(word[position])) &* 0x100_0000_01B3
      position += 1
    }
    return hash
  }
}
