/// How much of the parsers a line needs, by the literals in it.
enum LineNeed {
  /// No message and no rule fits it.
  case nothing
  /// It has no sign and no words of a driver, but its level may make it a remark or an event.
  case head
  case everything

  /// Says whether a line may have a message of a group, given that it has one of their prefixes or inner literals.
  typealias MessageTest = (_ group: Int, _ hasInnerLiteral: Bool) -> Bool

  /// Short literals such as `GET /` stand in many lines, so they count only where `mayFit` their group of messages.
  @inline(__always)
  init(_ groups: LiteralSearch.Groups, mayFit: MessageTest) {
    self = .everything
    guard groups & LiteralGroup.certain == 0 else { return }
    var ofMessages: LiteralSearch.Groups = groups >> (LiteralGroup.certain.trailingZeroBitCount + 1)
    while ofMessages != 0 {
      let place: Int = ofMessages.trailingZeroBitCount
      if mayFit(place / 2, !place.isMultiple(of: 2)) { return }
      ofMessages &= ofMessages - 1
    }
    self = groups & LiteralGroup.level == 0 ? .nothing : .head
  }
}

/// Searches a line for the literals without which no message has an event and no rule fits.
final class RuleLiterals {
  private let longLiterals: LongLiteralSearch
  private let unconditional: LiteralSearch.Groups

  init(_ tables: ParserTables) {
    longLiterals = LongLiteralSearch(KeyTable(tables.lists.longLiterals, in: tables))
    unconditional = tables.items(of: tables.lists.unconditionalGroups).reduce(0) { $0 | 1 << $1 }
  }

  /// All groups of a line, given those of its short literals.
  func groups(in line: Span<UInt8>, besides short: LiteralSearch.Groups) -> LiteralSearch.Groups {
    let groups: LiteralSearch.Groups = short | unconditional
    return groups & LiteralGroup.certain == 0 && longLiterals.occurs(in: line) ? groups | LiteralGroup.certain : groups
  }
}
