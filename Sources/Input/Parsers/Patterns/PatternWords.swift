/// Spells out the words that a pattern can match literally: `fail(?:ed|ures?)?` has four.
struct PatternWords {
  private typealias Word = [UInt8]

  private(set) var all: Set<[UInt8]> = []
  private var rest: ArraySlice<UInt8>

  /// A few groups in a row without a blank could otherwise give millions of words.
  private static let mostBeginnings: Int = 256

  init(_ pattern: String) {
    rest = ArraySlice(pattern.utf8)
    all.formUnion(alternatives(after: [[]]))
    all.remove([])
  }

  /// Reads up to the next closing parenthesis, and returns the words that are unfinished there.
  private mutating func alternatives(after beginnings: Set<Word>) -> Set<Word> {
    var ends: Set<Word> = sequence(after: beginnings)
    while rest.popFirst() == UInt8(ascii: "|") { ends.formUnion(sequence(after: beginnings)) }
    return ends
  }

  private mutating func sequence(after beginnings: Set<Word>) -> Set<Word> {
    var words: Set<Word> = beginnings
    while let first = rest.first, !"|)".utf8.contains(first) {
      let longer: Set<Word> = atom(after: words)
      words = skipQuantifier() ? words.union(longer) : longer
      if words.count > Self.mostBeginnings { words = finish(words) }
    }
    return words
  }

  private mutating func atom(after words: Set<Word>) -> Set<Word> {
    switch rest.removeFirst() {
    case UInt8(ascii: "\\"):
      rest = rest.dropFirst()
      return finish(words)
    case UInt8(ascii: "["):
      var members: [UInt8] = []
      while let next = rest.popFirst(), next != UInt8(ascii: "]") {
        members.append(next)
        if next == UInt8(ascii: "\\") { rest = rest.dropFirst() }
      }
      guard members.count <= 3, members.allSatisfy(KnownWords.isOfWord) else { return finish(words) }
      return Set(members.flatMap { letter in words.map { $0 + [letter] } })
    case UInt8(ascii: "("): return group(after: words)
    case let byte: return KnownWords.isOfWord(byte) ? Set(words.map { $0 + [byte] }) : finish(words)
    }
  }

  private mutating func group(after words: Set<Word>) -> Set<Word> {
    guard rest.first == UInt8(ascii: "?") else { return alternatives(after: words) }
    rest = rest.drop { !":>|=!)".utf8.contains($0) }
    let mark: UInt8 = rest.popFirst() ?? 0
    if ":>|".utf8.contains(mark) { return alternatives(after: words) }
    // An option or an assertion consumes nothing.
    if mark != UInt8(ascii: ")") { _ = finish(alternatives(after: [[]])) }
    return words
  }

  /// Whether the atom before it may be missing.
  private mutating func skipQuantifier() -> Bool {
    let isOptional: Bool = rest.first.map("?*".utf8.contains) == true || rest.starts(with: "{0".utf8)
    if rest.first == UInt8(ascii: "{"), rest.dropFirst().first.map("0123456789".utf8.contains) == true {
      rest = rest.drop { $0 != UInt8(ascii: "}") }.dropFirst()
    }
    rest = rest.drop(while: "?*+".utf8.contains)
    return isOptional
  }

  private mutating func finish(_ words: Set<Word>) -> Set<Word> {
    all.formUnion(words)
    return [[]]
  }
}
