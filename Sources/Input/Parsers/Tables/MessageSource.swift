import CByteScan

extension ParserCatalogue {
  /// Swift source of `message0`, `message1` …, which recognise a component's noise and routine messages by prefix.
  public var messageFunctions: String {
    components.indices.map { number in
      let group: table_group = tables.item(number, of: tables.lists.groups)
      let literals = tables.items(of: group.beginnings.literals).map { (entry: table_literal) in
        (text: tables.items(of: entry.text) as [UInt8], entry: entry, message: tables.message(entry.owner))
      }
      let routine = literals.filter { text, entry, message in
        // A literal with a line feed could match across the end of the line.
        entry.suffices && entry.is_final && message.routine != ROUTINE_NEVER && message.quietLevels != 0
          && !text.contains(0x0A)
          && !literals.contains { other in
            other.entry.owner < entry.owner && zip(other.text, text).allSatisfy { $0 == $1 }
              && other.message.mayMeet(message)
          }
      }
      // Comparing a few literals in turn is faster than a tree of tests on single bytes.
      let cases = Dictionary(grouping: routine) { $0.text.word(from: 0) & 0xFFFF_FFFF }.sorted { $0.key < $1.key }
      let body = cases.map { first, literals in
        let comparisons = literals.map {
          Self.comparison($0.text, $0.message, answer: $0.entry.owner - group.first_slot)
        }
        return "  case \(first):\n" + comparisons.joined()
      }
      return """
        @inline(never)
        private func message\(number)(_ p: UnsafePointer<UInt8>?, _ level: Int32, _ head: Int32) -> Int32 {
          switch UInt32(truncatingIfNeeded: load_word(p)) {
        \(body.joined())  default: break
          }
          return Int32(MESSAGE_UNDECIDED)
        }
        """
    }.joined(separator: "\n")
  }

  private static func comparison(_ text: [UInt8], _ message: table_message, answer: Int32) -> String {
    let words = stride(from: 4, to: text.count, by: 8).map {
      "has_word(p.unsafelyUnwrapped + \($0), \(text.word(from: $0)), \(min(8, text.count - $0)))"
    }
    let bits = [(message.quietLevels, "level"), (message.heads, "head")].filter { $0.0 != .max }.map {
      "has_bit(\($0), \($1))"
    }
    let noise = message.routine == ROUTINE_NOISE ? " + Int32(MESSAGE_IS_NOISE)" : ""
    return "    if \((["true"] + words + bits).joined(separator: ", ")) { return \(answer)\(noise) }\n"
  }
}

extension table_message {
  /// The levels at which no rule needs to see it.
  fileprivate var quietLevels: UInt64 { levels & ~(noticed_levels | searched_levels) }
}
