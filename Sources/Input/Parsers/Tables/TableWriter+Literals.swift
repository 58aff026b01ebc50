import Vocabulary

/// The literals without which no message has an event and no rule fits, wherever in a line they stand.
private struct NeededLiterals {
  typealias Groups = LiteralSearch.Groups

  private(set) var short: [LiteralSearch.Literal] = []
  private(set) var long: [[UInt8]] = []
  private(set) var unconditional: Groups = 0
  private var seen: [[UInt8]: Groups] = [:]
  private let tables: ParserTables
  private let components: [CatalogueComponent]

  private static let levels: [String] = [
    "warn", "error", " err ", " wrn ", " ftl ", "fatal", "panic", "critical", "alert", "emerg", "log:  ", "traceback (",
  ]

  init(in tables: ParserTables, _ components: [CatalogueComponent]) {
    (self.tables, self.components) = (tables, components)
    short = Self.levels.map { LiteralSearch.Literal($0.utf8, group: LiteralGroup.level, .wordsInAnyCase) }
    for number in 0..<tables.lists.groups.count { addMessages(ofGroup: number) }
    for sign in tables.items(of: tables.lists.signs) { add(tables.items(of: sign.longest), to: LiteralGroup.certain) }
    if tables.lists.groups.count > LiteralGroup.mostMessageGroups { unconditional |= LiteralGroup.certain }
  }

  private mutating func addMessages(ofGroup number: Int) {
    let (group, isHeadless) = (tables.group(number), number == components.count)
    // Without a head, a prefix stands at the line's start, where it needs no search; only a proxy's may follow a time.
    if isHeadless { unconditional |= LiteralGroup.of(messages: number, isInner: false) }
    for (index, isInner) in [(group.beginnings, false), (group.inner, true)] {
      // An index has each literal once for every shift.
      for literal in tables.items(of: index.literals) where literal.shift == 0 && matters(literal.owner) {
        guard isInner || !isHeadless || role(of: literal.owner) == .proxy else { continue }
        add(tables.items(of: literal.text), to: LiteralGroup.of(messages: number, isInner: isInner))
      }
    }
    for slot in tables.items(of: group.unconditional) where tables.message(slot).routine != .noise {
      let message: TableMessage = tables.message(slot)
      let levels: [String] = components[Int(message.component)].messages[Int(message.index)].levels
      short += levels.map { LiteralSearch.Literal(" \($0) ".utf8, group: LiteralGroup.level, .words) }
      if levels.isEmpty { unconditional |= LiteralGroup.of(messages: number, isInner: true) }
    }
  }

  private mutating func add(_ text: [UInt8], to group: Groups) {
    let isLong: Bool = text.count >= LongLiteralSearch.shortestLiteral
    let earlier: Groups = seen[text] ?? 0
    seen[text] = earlier | group
    guard isLong ? earlier == 0 : earlier & group == 0 else { return }
    // Half of the room is left for the traits.
    guard text.count >= TraitDefinition.shortestLiteral, max(long.count, short.count) < KeyTable.mostLiterals / 2 else {
      return unconditional |= LiteralGroup.certain
    }
    if isLong { long.append(text) } else { short.append(LiteralSearch.Literal(text, group: group, .exact)) }
  }

  /// Noise shows nothing, unless a rule names it or it shows which program writes the source.
  private func matters(_ slot: Int32) -> Bool {
    let message: TableMessage = tables.message(slot)
    return message.routine != .noise || message.rules.count > 0
      || [.proxy, .operation, .client].contains(role(of: slot))
  }

  private func role(of slot: Int32) -> ComponentRole { components[Int(tables.message(slot).component)].component.role }
}

extension TableWriter {
  /// `tables` have the messages and the signs already.
  mutating func addLiterals(
    in tables: ParserTables,
    _ components: [CatalogueComponent],
    traits: [TraitDefinition],
    to lists: inout TableDirectory
  ) {
    let needed = NeededLiterals(in: tables, components)
    lists.shortLiterals = add(LiteralSearch(traits.literals + needed.short).table)
    lists.longLiterals = add(LongLiteralSearch(needed.long).table)
    lists.unconditionalGroups = add((0..<128).filter { needed.unconditional >> $0 & 1 != 0 }.map { UInt8($0) })
  }

  private mutating func add(_ table: KeyTable) -> StoredKeys {
    var stored = StoredKeys()
    (stored.bytes, stored.literals, stored.keys) = (add(table.bytes), add(table.literals), add(table.keys))
    return stored
  }
}
