extension ParserCatalogue {
  /// Finds the literal prefixes of the newest messages.
  ///
  /// An earlier message without a prefix may match the same line first. For most pairs PCRE2 proves that it cannot,
  /// which spares the search for inner literals.
  mutating func findLiterals(rank: Int) {
    var lists = components.map { Array($0.messages) }
    var patterns = PatternSet()
    for group in components.messageGroups {
      var withoutPrefix: [(message: MessageDefinition, pattern: Int)] = []
      for place in group {
        var message = lists[place.component][place.index]
        if message.rank == rank, let pattern = message.pattern {
          let index = patterns.add(pattern)
          // A user's files are compiled at each start, which leaves no time for long prefixes.
          let longest = rank == 0 ? 64 : 12
          message.literals = patterns.literals(of: index, longest: longest)
          if !message.inside.isEmpty { withoutPrefix.append((message, index)) }
        }
        for prefix in message.literals.prefixes where !message.yieldsToEarlier {
          message.yieldsToEarlier = withoutPrefix.contains { earlier in
            earlier.message.mayMeet(message) && patterns.mayMatch(earlier.pattern, textBeginningWith: prefix)
          }
        }
        lists[place.component][place.index] = message
      }
    }
    for index in components.indices { components[index].messages = DefinitionList(lists[index]) }
  }
}

extension MessageDefinition {
  fileprivate func mayMeet(_ other: MessageDefinition) -> Bool {
    func intersect(_ left: [String], _ right: [String]) -> Bool {
      left.isEmpty || right.isEmpty || left.contains(where: right.contains)
    }
    return intersect(levels, other.levels) && intersect(heads, other.heads)
  }
}
