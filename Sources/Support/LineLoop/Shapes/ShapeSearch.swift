/// Finds all literals of the parsers in a shape; it is made when the first shape is proven.
struct ShapeSearch {
  private enum Owner {
    case prefix(slot: Int32)
    case inner(slot: Int32)
    case sign(Int32)
    case layout
    case short(Int32)
  }

  private struct Literal {
    let text: TableList<UInt8>
    let owner: Owner
    /// With that in its middle, they rule out nearly all shapes.
    let trigrams: (first: UInt16, last: UInt16)
    /// The literal before it with the same middle.
    let earlier: Int32
  }

  private let tables: ParserTables
  private let short: [SearchedLiteral]
  private var literals: [Literal] = []
  /// By the trigram in the middle of a literal, the last one with it, counted from 1.
  private var lastLiterals: [Int32] = Array(repeating: 0, count: 1 << trigramBits)

  private static var trigramBits: Int { 14 }

  init(_ tables: ParserTables) {
    self.tables = tables
    short = tables.items(of: tables.lists.shortLiterals.literals)
    for group in tables.items(of: tables.lists.groups) {
      for literal in tables.items(of: group.beginnings.literals) { add(literal.text, .prefix(slot: literal.owner)) }
      // An index has each literal once for every shift.
      for literal in tables.items(of: group.inner.literals) where literal.shift == 0 {
        add(literal.text, .inner(slot: literal.owner))
      }
    }
    for (number, sign) in tables.items(of: tables.lists.signs).enumerated() { add(sign.longest, .sign(Int32(number))) }
    for word in tables.items(of: tables.lists.layoutWords) { add(word, .layout) }
    for (number, literal) in short.enumerated() {
      add(tables.lists.shortLiterals.bytes.part(literal.range), .short(Int32(number)))
    }
  }

  private mutating func add(_ text: TableList<UInt8>, _ owner: Owner) {
    let (first, middle, last): (UInt16, UInt16, UInt16) = tables.withItems(text) { bytes in
      guard bytes.count >= 3 else { return (0, 0, 0) }
      return (
        Self.trigram(of: bytes, at: 0), Self.trigram(of: bytes, at: bytes.count / 2 - 1),
        Self.trigram(of: bytes, at: bytes.count - 3)
      )
    }
    literals.append(Literal(text: text, owner: owner, trigrams: (first, last), earlier: lastLiterals[Int(middle)]))
    lastLiterals[Int(middle)] = Int32(literals.count)
  }

  /// A hash that is the same for all bytes that any comparison or any hole may take for each other.
  private static func trigram(of text: Span<UInt8>, at start: Int) -> UInt16 {
    var key: UInt32 = 0
    for position in start..<start + 3 {
      let byte: UInt8 = LiteralSearch.folded(text[orZero: position])
      key = key &<< 8 | UInt32(byte.isHexDigit ? 0x30 : byte)
    }
    return UInt16(truncatingIfNeeded: (key &* 0x9E37_79B1) &>> UInt32(32 - trigramBits))
  }

  func proof(of shape: Shape) -> ShapeProof {
    // A literal of fewer than three bytes has the trigram 0.
    var (isPresent, trigrams): ([Bool], [Int]) = (Array(repeating: false, count: 1 << Self.trigramBits), [0])
    isPresent[0] = true
    for start in -1..<shape.symbols.count {
      let trigram = Int(Self.trigram(of: shape.symbols.span, at: start))
      if !exchange(&isPresent[trigram], with: true) { trigrams.append(trigram) }
    }
    var proof = ShapeProof(shape: shape, tables: tables)
    for trigram in trigrams {
      var number = Int(lastLiterals[trigram])
      while number > 0, case let literal = literals[number - 1] {
        if isPresent[Int(literal.trigrams.first)], isPresent[Int(literal.trigrams.last)] {
          search(literal, in: shape, &proof)
        }
        number = Int(literal.earlier)
      }
    }
    return proof
  }

  private func search(_ literal: Literal, in shape: Shape, _ proof: inout ShapeProof) {
    let known: SearchedLiteral? = if case .short(let index) = literal.owner { short[Int(index)] } else { nil }
    let isLong: Bool = known == nil && literal.text.count >= LongLiteralSearch.shortestLiteral
    tables.withItems(literal.text) { bytes in
      shape.forEachPlace(of: bytes, known?.comparison ?? .exact) { start, isInHole in
        if isInHole, isLong { proof.hasOpenLongLiteral = true }
        note(literal.owner, at: start, isInHole: isInHole, in: &proof)
      }
    }
  }

  private func note(_ owner: Owner, at start: Int, isInHole: Bool, in proof: inout ShapeProof) {
    switch owner {
    case .prefix(let slot): proof.messages.append((slot, start))
    case .inner(let slot): proof.messages.append((slot, nil))
    case .layout: if isInHole { proof.hasFixedHeads = false }
    case .short(let index): if isInHole { proof.openGroups |= short[Int(index)].groups }
    case .sign(let number):
      proof.mayHaveSigns = true
      let shape: Shape = proof.shape
      for fragment in tables.items(of: tables[tables.lists.signs, Int(number)].fragments) {
        tables.withItems(fragment) { bytes in
          shape.forEachPlace(of: bytes, .exact) { _, isInHole in if isInHole { proof.hasFixedSigns = false } }
        }
      }
    }
  }
}
