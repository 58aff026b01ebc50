import Vocabulary

extension TableWriter {
  private typealias Literal = (text: [UInt8], entry: TableLiteral)

  mutating func addMessages(of components: [CatalogueComponent], rules: MessageRules, to lists: inout TableDirectory) {
    var (groups, slots): ([TableGroup], [TableMessage]) = ([], [])
    for (number, places) in components.messageGroups.enumerated() {
      var group = TableGroup()
      (group.firstSlot, group.slotCount) = (Int32(slots.count), Int32(places.count))
      var (beginnings, inner, unconditional): ([Literal], [Literal], [Int32]) = ([], [], [])
      for place in places {
        let message = components[place.component].messages[place.index]
        var slot = Self.slot(of: message, at: place, components[place.component])
        slot.rules = add(rules.numbers(of: message))
        (slot.noticedLevels, slot.searchedLevels) = rules.levels(of: message, components[place.component])
        var entry = TableLiteral()
        entry.owner = Int32(slots.count)
        (entry.suffices, entry.yields) = (message.literals.prefixSuffices, message.yieldsToEarlier)
        entry.isFinal = !message.yieldsToEarlier && !unconditional.contains { slots[Int($0)].mayMeet(slot) }
        beginnings += message.literals.prefixes.map { ($0, entry) }
        inner += message.inside.map { (Array($0.utf8), entry) }
        if message.literals.prefixes.isEmpty, message.inside.isEmpty { unconditional.append(entry.owner) }
        slots.append(slot)
      }
      group.beginnings = index(of: beginnings, bucketsEach: 2)
      // It is consulted all along a text, so most buckets should be empty.
      group.inner = index(of: inner, bucketsEach: 16, step: inner.reduce(4) { max(1, min($0, $1.text.count - 3)) })
      group.unconditional = add(unconditional)
      if number < components.count {
        add(components[number].levels, to: &group)
        group.noticedLevels = components[number].levelBits(
          from: components[number].component.role.isOfCluster ? .warning : .error
        )
      }
      groups.append(group)
    }
    (lists.groups, lists.messages) = (add(groups), add(slots))
  }

  static func slot(of message: MessageDefinition, at place: MessagePlace, _ component: CatalogueComponent)
    -> TableMessage
  {
    /// A bit for each wanted name, or all bits if none is wanted.
    func bits(_ wanted: [String], among known: @autoclosure () -> [String]) -> UInt64 {
      wanted.isEmpty
        ? .max : known().enumerated().reduce(0) { wanted.contains($1.element) ? $0 | 1 << UInt64($1.offset) : $0 }
    }
    let routine = message.event?.routine(reason: message.set.first { $0.field == .reason }?.value)
    var slot = TableMessage()
    slot.levels = bits(message.levels, among: component.levels.prefix(63).map(\.word))
    slot.heads = bits(message.heads, among: component.heads.map(\.id))
    (slot.component, slot.index, slot.isBlock) = (Int32(place.component), Int32(place.index), message.isBlock)
    slot.routine = routine.flatMap { LineRoutine(rawValue: $0.rawValue) } ?? .noise
    return slot
  }

  private mutating func index(of literals: [Literal], bucketsEach: Int, step: Int = 1) -> LiteralIndex {
    var buckets = [[Literal]](repeating: [], count: literals.count * step * bucketsEach + 1)
    for var literal in literals {
      for shift in 0..<step {
        literal.entry.shift = UInt8(shift)
        buckets[LiteralIndex.bucket(of: literal.text.word(from: shift), among: buckets.count)].append(literal)
      }
    }
    let starts = buckets.reduce(into: [Int32(0)]) { $0.append($0[$0.count - 1] + Int32($1.count)) }
    var index = LiteralIndex()
    (index.literals, index.starts, index.step) = (add(literals: buckets.joined()), add(starts), step)
    return index
  }

  private mutating func add(literals: some Sequence<Literal>) -> TableList<TableLiteral> {
    let entries = literals.map { text, entry in
      var entry = entry
      (entry.text, entry.end) = (add(text), text.word(from: max(0, text.count - 8)))
      return entry
    }
    return add(entries)
  }

  private mutating func add(_ levels: [LevelWord], to group: inout TableGroup) {
    var words: [Literal] = []
    for (index, level) in levels.enumerated() {
      var word: Literal = (Array(level.word.utf8), TableLiteral())
      word.entry.owner = Int32(index)
      words.insert(word, at: words.firstIndex { word.text.starts(with: $0.text) } ?? words.count)
    }
    words.sort { $0.text[0] < $1.text[0] }
    group.levels = add(literals: words)
    group.levelStarts = add((0...256).map { byte in UInt8(clamping: words.count { Int($0.text[0]) < byte }) })
  }
}

extension TableMessage {
  func mayMeet(_ other: TableMessage) -> Bool { levels & other.levels != 0 && heads & other.heads != 0 }
}
