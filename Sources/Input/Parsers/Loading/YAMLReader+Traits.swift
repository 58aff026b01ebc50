import Vocabulary

extension YAMLReader {
  mutating func traits(_ root: YAMLNode) -> [TraitDefinition] { items(root, "traits").compactMap { trait($0) } }

  private mutating func trait(_ node: YAMLNode) -> TraitDefinition? {
    let help = "See failscope parsers vocabulary."
    check(node, "a trait", has: ["trait", "events", "field", "pattern", "contains", "examples", "near_misses"])
    if let missing = ["trait", "events", "pattern"].first(where: { node[$0] == nil }) {
      return reject(node, "a trait has no '\(missing)'")
    }
    let field: Field? = word(node, "field", help: help)
    guard let trait: Trait = word(node, "trait", help: help), let pattern = text(node, "pattern"),
      field != nil || node["field"] == nil
    else { return nil }
    var patterns = PatternSet(isNative: false)
    do throws(Mistake) { try patterns.prepare(patterns.add(pattern)) } catch {
      return reject(node, "trait '\(trait.rawValue)': \(error.reason)", help: error.help)
    }
    let literals = texts(node, "contains")
    if let short = literals.first(where: { $0.utf8.count < TraitDefinition.shortestLiteral }) {
      return reject(node, "trait '\(trait.rawValue)': '\(short)' in 'contains' is too short")
    }
    return TraitDefinition(
      location: node.location,
      trait: trait,
      events: texts(node, "events").compactMap {
        EventKind(rawValue: $0) ?? reject(node, "there is no event '\($0)'", help: help)
      },
      field: field,
      pattern: pattern,
      contains: literals,
      examples: texts(node, "examples"),
      nearMisses: texts(node, "near_misses")
    )
  }
}
