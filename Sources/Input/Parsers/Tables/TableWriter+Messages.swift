import CByteScan
import Vocabulary

extension TableWriter {
  private typealias Literal = (text: [UInt8], entry: table_literal)

  mutating func addMessages(of components: [CatalogueComponent], rules: MessageRules, to lists: inout parser_tables) {
    var (groups, slots): ([table_group], [table_message]) = ([], [])
    for (number, places) in components.messageGroups.enumerated() {
      var group = table_group()
      (group.first_slot, group.slot_count) = (Int32(slots.count), Int32(places.count))
      var (beginnings, inner, unconditional): ([Literal], [Literal], [Int32]) = ([], [], [])
      for place in places {
        let message = components[place.component].messages[place.index]
        var slot = Self.slot(of: message, at: place, components[place.component])
        slot.rules = add(rules.numbers(of: message))
        (slot.noticed_levels, slot.searched_levels) = rules.levels(of: message, components[place.component])
        var entry = table_literal()
        entry.owner = Int32(slots.count)
        (entry.suffices, entry.yields) = (message.literals.prefixSuffices, message.yieldsToEarlier)
        entry.is_final = !message.yieldsToEarlier && !unconditional.contains { slots[Int($0)].mayMeet(slot) }
        beginnings += message.literals.prefixes.map { ($0, entry) }
        inner += message.inside.map { (Array($0.utf8), entry) }
        if message.literals.prefixes.isEmpty, message.inside.isEmpty { unconditional.append(entry.owner) }
        slots.append(slot)
      }
      group.beginnings = index(of: beginnings, bucketsEach: 2)
      // It is consulted all along a text, so most buckets should be empty.
      group.inner = index(of: inner, bucketsEach: 16, step: inner.reduce(4) { max(1, min($0, $1.text.count - 3)) })
      group.is_bundled = places.allSatisfy { components[$0.component].messages[$0.index].rank == 0 } ? 1 : 0
      group.unconditional = add(unconditional)
      if number < components.count {
        add(components[number].levels, to: &group)
        group.noticed_levels = components[number].levelBits(
          from: components[number].component.role.isOfCluster ? .warning : .error
        )
      }
      groups.append(group)
    }
    (lists.groups, lists.messages) = (add(groups), add(slots))
  }

  static func slot(of message: MessageDefinition, at place: MessagePlace, _ component: CatalogueComponent)
    -> table_message
  {
    /// A bit for each wanted name, or all bits if none is wanted.
    func bits(_ wanted: [String], among known: @autoclosure () -> [String]) -> UInt64 {
      wanted.isEmpty
        ? .max : known().enumerated().reduce(0) { wanted.contains($1.element) ? $0 | 1 << UInt64($1.offset) : $0 }
    }
    let routine = message.event?.routine(reason: message.set.first { $0.field == .reason }?.value)
    return table_message(
      levels: bits(message.levels, among: component.levels.prefix(63).map(\.word)),
      heads: bits(message.heads, among: component.heads.map(\.id)),
      component: Int32(place.component),
      index: Int32(place.index),
      routine: routine.map { line_routine(UInt32($0.rawValue)) } ?? ROUTINE_NOISE,
      is_block: message.isBlock ? 1 : 0,
      noticed_levels: 0,
      searched_levels: 0,
      rules: table_list()
    )
  }

  private mutating func index(of literals: [Literal], bucketsEach: Int, step: Int = 1) -> literal_index {
    var buckets = [[Literal]](repeating: [], count: literals.count * step * bucketsEach + 1)
    for var literal in literals {
      for shift in 0..<step {
        let bytes = UInt32(truncatingIfNeeded: literal.text.word(from: shift))
        literal.entry.shift = UInt8(shift)
        buckets[Int(literal_bucket(bytes, Int32(buckets.count)))].append(literal)
      }
    }
    let starts = buckets.reduce(into: [Int32(0)]) { $0.append($0[$0.count - 1] + Int32($1.count)) }
    return literal_index(literals: add(literals: buckets.joined()), starts: add(starts), step: Int64(step))
  }

  private mutating func add(literals: some Sequence<Literal>) -> table_list {
    let entries = literals.map { text, entry in
      var entry = entry
      entry.text = add(text)
      return entry
    }
    return add(entries)
  }

  private mutating func add(_ levels: [LevelWord], to group: inout table_group) {
    var words: [Literal] = []
    for (index, level) in levels.enumerated() {
      var word: Literal = (Array(level.word.utf8), table_literal())
      word.entry.owner = Int32(index)
      words.insert(word, at: words.firstIndex { word.text.starts(with: $0.text) } ?? words.count)
      group.level_initials |= 1 << UInt64(word.text[0] & 63)
    }
    group.levels = add(literals: words)
  }
}

extension table_message {
  func mayMeet(_ other: table_message) -> Bool { levels & other.levels != 0 && heads & other.heads != 0 }
}
