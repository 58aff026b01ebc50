import CByteScan

extension ParserCatalogue {
  /// For each component a Swift function `usual0`, `usual1` … that knows its noise and routine by how they begin.
  ///
  /// It is given a message, its level and its head, and tells the position in the group or leaves it to the tables.
  public var messageFunctions: String {
    components.indices.map { number in
      let group: table_group = tables.item(number, of: tables.lists.groups)
      let literals = tables.items(of: group.beginnings.literals).map { (entry: table_literal) in
        (text: tables.items(of: entry.text) as [UInt8], entry: entry, message: tables.message(entry.owner))
      }
      let usual = literals.filter { text, entry, message in
        // A line ends with a line feed, which must not be taken for a part of it.
        entry.suffices && entry.is_final && message.routine != ROUTINE_NEVER && !text.contains(0x0A)
          && !literals.contains { other in
            other.entry.owner < entry.owner && zip(other.text, text).allSatisfy { $0 == $1 }
              && other.message.mayMeet(message)
          }
      }
      let cases = Dictionary(grouping: usual) { $0.text.word(from: 0) & 0xFFFF_FFFF }.sorted { $0.key < $1.key }
      let body = cases.map { first, literals in
        let questions = literals.map { Self.question($0.text, $0.message, answer: $0.entry.owner - group.first_slot) }
        return "  case \(first):\n" + questions.joined()
      }
      return """
        @inline(never)
        private func usual\(number)(_ p: UnsafePointer<UInt8>?, _ level: Int32, _ head: Int32) -> Int32 {
          switch UInt32(truncatingIfNeeded: word_of(p)) {
        \(body.joined())  default: break
          }
          return Int32(MESSAGE_UNUSUAL)
        }
        """
    }.joined(separator: "\n")
  }

  private static func question(_ text: [UInt8], _ message: table_message, answer: Int32) -> String {
    let words = stride(from: 4, to: text.count, by: 8).map {
      "has_word_at(p, \($0), \(text.word(from: $0)), \(min(8, text.count - $0)))"
    }
    let bits = [(message.levels, "level"), (message.heads, "head")].filter { $0.0 != .max }.map {
      "has_bit(\($0), \($1))"
    }
    return "    if \((["true"] + words + bits).joined(separator: ", ")) { return \(answer) }\n"
  }
}
