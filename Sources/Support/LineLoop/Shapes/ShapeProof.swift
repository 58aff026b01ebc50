/// One search of a group's messages.
public struct MessageSearch: Sendable {
  let group: Int
  /// Where the text is in the line; nil for a decoded copy.
  let text: Range<Int>?

  public init(group: Int, text: Range<Int>?) { (self.group, self.text) = (group, text) }
}

/// The literals of the parsers that some line of a shape may have, and what follows from them for all its lines.
public struct ShapeProof {
  /// Whether no hole can complete a word of a layout, so that the shape's specimens show what its heads are.
  public internal(set) var hasFixedHeads: Bool = true
  /// Whether any line may have a sign.
  public internal(set) var mayHaveSigns: Bool = false
  /// Whether all lines have the same signs.
  public internal(set) var hasFixedSigns: Bool = true
  /// The groups of `TableDirectory.shortLiterals` that a hole may complete, and whether it may complete a longer literal.
  public internal(set) var openGroups: LiteralSearch.Groups = 0
  public internal(set) var hasOpenLongLiteral: Bool = false
  /// `start` is nil for an inner literal.
  var messages: [(slot: Int32, start: Int?)] = []
  let shape: Shape
  let tables: ParserTables

  /// Whether the search finds the same message in all lines: no pattern that it may run depends on a hole.
  public func isFixed(_ search: MessageSearch, _ patterns: any MessagePatterns) -> Bool {
    guard let range = search.text else { return false }
    let (group, start) = (tables.group(search.group), range.lowerBound)
    let possible: [Int32] = messages.filter { group.slots.contains($0.slot) && $0.start ?? start == start }.map(\.slot)
    let text: Span<UInt8> = shape.symbols.span.extracting(range)
    for slot in possible + tables.items(of: group.unconditional) {
      guard patterns.isFixed(slot, on: text, hasIdentifiers: !shape.identifiers.isEmpty) else { return false }
    }
    return true
  }
}
