extension ParserCatalogue {
  /// Finds by which texts lines are found to belong to the newest messages, and which messages these get in the way of.
  ///
  /// A line is dispatched by its first bytes. Where a message with a prefix claims it, an earlier message that is only
  /// found by a literal in the middle may have the better right. For most pairs PCRE2 proves that it has not, so that
  /// the line is not searched.
  mutating func findLiterals(rank: Int) {
    var lists = components.map { Array($0.messages) }
    var patterns = PatternSet()
    for group in components.messageGroups {
      var withoutPrefix: [(message: MessageDefinition, pattern: Int)] = []
      for place in group {
        var message = lists[place.component][place.index].definition
        if lists[place.component][place.index].rank == rank, let pattern = message.pattern {
          let index = patterns.add(pattern)
          // The build has time for long ones; whoever starts the program with own files has not.
          let longest = rank == 0 ? 64 : 12
          message.literals = patterns.literals(of: index, longest: longest)
          if !message.inside.isEmpty { withoutPrefix.append((message, index)) }
        }
        for prefix in message.literals.prefixes where !message.yieldsToEarlier {
          message.yieldsToEarlier = withoutPrefix.contains { earlier in
            earlier.message.mayMeet(message) && patterns.mayMatch(earlier.pattern, textBeginningWith: prefix)
          }
        }
        lists[place.component][place.index].definition = message
      }
    }
    for index in components.indices { components[index].messages = DefinitionList(lists[index]) }
  }
}

extension MessageDefinition {
  /// Whether two messages accept records of a common level and head.
  fileprivate func mayMeet(_ other: MessageDefinition) -> Bool {
    func intersect(_ left: [String], _ right: [String]) -> Bool {
      left.isEmpty || right.isEmpty || left.contains(where: right.contains)
    }
    return intersect(levels, other.levels) && intersect(heads, other.heads)
  }
}
