/// The meaning of the bits that a search of `TableDirectory.shortLiterals` gives.
///
/// The lower half is the traits'.
public enum LiteralGroup {
  public typealias Groups = LiteralSearch.Groups

  /// The group of the traits without literals, which every text is taken to have.
  @inlinable public static var unconditional: Groups { 1 }
  @inlinable public static var ofTraits: Groups { level - 1 }
  /// The words that make a line worth a remark, or show a server's head, whatever its message is.
  @inlinable public static var level: Groups { 1 << 64 }
  /// The literals that may matter behind any head.
  ///
  /// Above it, each group of messages has one group for its prefixes and one for its inner literals.
  @inlinable public static var certain: Groups { level << 1 }

  static var mostMessageGroups: Int { certain.leadingZeroBitCount / 2 }

  static func of(messages number: Int, isInner: Bool) -> Groups { certain << (1 + 2 * number + (isInner ? 1 : 0)) }
}

extension [TraitDefinition] {
  /// The group of each definition's literals.
  public var groups: [LiteralSearch.Groups] {
    var next: LiteralSearch.Groups = LiteralGroup.unconditional
    return map { definition in
      guard !definition.contains.isEmpty, next << 1 < LiteralGroup.level else { return LiteralGroup.unconditional }
      next <<= 1
      return next
    }
  }

  public var literals: [LiteralSearch.Literal] {
    zip(self, groups).flatMap { definition, group in
      definition.contains.map { LiteralSearch.Literal($0.utf8, group: group, .wordsInAnyCase) }
    }
  }
}
