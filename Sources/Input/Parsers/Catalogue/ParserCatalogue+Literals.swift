extension ParserCatalogue {
  /// Finds the literal prefixes of the newest messages.
  ///
  /// An earlier message without a prefix may match the same line first. For most pairs PCRE2 proves that it cannot,
  /// which spares the search for inner literals.
  mutating func findLiterals(rank: Int) {
    var lists = components.map { Array($0.messages) }
    var patterns = PatternSet()
    for group in components.messageGroups {
      var withoutPrefix: [(slot: TableMessage, pattern: Int)] = []
      for place in group {
        var message = lists[place.component][place.index]
        let slot = TableWriter.slot(of: message, at: place, components[place.component])
        if message.rank == rank, let pattern = message.pattern {
          let index = patterns.add(pattern)
          // A user's files are compiled at each start, which leaves no time for long prefixes.
          let longest = rank == 0 ? 64 : 12
          message.literals = patterns.literals(of: index, longest: longest)
          if !message.inside.isEmpty { withoutPrefix.append((slot, index)) }
        }
        for prefix in message.literals.prefixes where !message.yieldsToEarlier {
          message.yieldsToEarlier = withoutPrefix.contains { earlier in
            earlier.slot.mayMeet(slot) && patterns.mayMatch(earlier.pattern, textBeginningWith: prefix)
          }
        }
        lists[place.component][place.index] = message
      }
    }
    for index in components.indices { components[index].messages = DefinitionList(lists[index]) }
  }
}
