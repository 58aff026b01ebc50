import Vocabulary

/// Reads one parser file into its component; `docs/reference/parsers.md` explains each key.
extension YAMLReader {
  private static let keys = [
    "component", "name", "role", "versions", "programs", "levels", "heads", "messages",
  ]
  private static let keysWithoutComponent = ["traits", "program"] + troubleLists

  /// Nil if the file is no YAML, or does not name its component; a file of traits or troubles alone needs none.
  mutating func open(_ file: ParserFile, traits: inout [TraitDefinition], troubles: inout [TroubleDefinition]) -> (
    root: YAMLNode, component: String
  )? {
    let root: YAMLNode
    do { root = try YAMLComposer.root(of: file.text, file: file.name) } catch {
      diagnostics.append(error)
      return nil
    }
    check(root, "a parser file", has: Self.keys + Self.keysWithoutComponent)
    traits += self.traits(root)
    troubles += self.troubles(root)
    if let keys = root.mapping?.map(\.key.scalar), !keys.isEmpty,
      keys.allSatisfy({ Self.keysWithoutComponent.contains($0 ?? "") })
    {
      return nil
    }
    if root["component"] == nil { return reject(root, "the file does not say which 'component' it describes") }
    return id(root, "component", of: "the file").map { (root, $0) }
  }

  mutating func merge(_ root: YAMLNode, into content: inout CatalogueComponent) {
    content.title = text(root, "name") ?? content.title
    if let versions = text(root, "versions"), content.versions.isEmpty { content.versions = versions }
    content.programs += texts(root, "programs").filter { [known = content.programs] in !known.contains($0) }
    let newLevels = levels(root).filter { word in !content.levels.contains { $0.word == word.word } }
    content.levels += newLevels
    let newHeads = entries(root, "heads").compactMap { head($0) }
    // An edited copy of a bundled file repeats its heads, which would exceed the limit.
    let identity = { (head: HeadDefinition) in (head.id, head.layout, head.record, head.isNamedOnly) }
    let heads = content.heads.filter { old in !newHeads.contains { identity($0) == identity(old) } }
    content.heads = DefinitionList((heads + newHeads).sorted { $0.rank < $1.rank })
    let newMessages = entries(root, "messages").compactMap { message($0, of: content.component.name) }
    content.messages = DefinitionList((content.messages + newMessages).sorted { $0.rank < $1.rank })
  }

  /// Reports duplicate ids.
  mutating func entries(_ root: YAMLNode, _ key: String) -> [YAMLNode] {
    let entries = items(root, key)
    var ids: Set<String> = []
    for entry in entries {
      guard let id = entry["id"]?.scalar, !ids.insert(id).inserted else { continue }
      report(entry, "there are two \(key) '\(id)'")
    }
    return entries
  }

  private mutating func levels(_ root: YAMLNode) -> [LevelWord] {
    let words: [LevelWord] = pairs(root, "levels").compactMap { word, name, key, value in
      if word.isEmpty { report(key, "a level word is empty") }
      if let level = Level(name: name) { return word.isEmpty ? nil : LevelWord(word: word, level: level) }
      let help = "The levels are: debug, info, notice, warning, error, fatal, panic."
      return reject(value, "there is no level '\(name)'", help: help)
    }
    if words.count > ParserCatalogue.maximumLevels, let levels = root["levels"] {
      report(levels, "there are more than \(ParserCatalogue.maximumLevels) level words")
    }
    return Array(words.prefix(ParserCatalogue.maximumLevels))
  }

  private static let messageKeys = [
    "id", "meaning", "versions", "origin", "pattern", "contains", "event", "event_by_value", "set", "keys", "levels",
    "heads", "headless",
    "block", "private", "examples", "near_misses",
  ]

  private mutating func message(_ node: YAMLNode, of component: String) -> MessageDefinition? {
    check(node, "a message", has: Self.messageKeys)
    guard let id = self.id(node, of: "a message") else { return nil }
    let message = MessageDefinition(
      location: node.location,
      component: component,
      name: id,
      meaning: text(node, "meaning") ?? "",
      versions: text(node, "versions") ?? "",
      origin: text(node, "origin") ?? "",
      pattern: text(node, "pattern"),
      contains: texts(node, "contains"),
      event: word(node, "event", help: "See failscope parsers vocabulary."),
      eventByValue: eventsByValue(node),
      set: values(node, "set"),
      keys: values(node, "keys"),
      levels: texts(node, "levels"),
      heads: texts(node, "heads"),
      isHeadless: flag(node, "headless"),
      isBlock: flag(node, "block"),
      isPrivate: flag(node, "private"),
      examples: items(node, "examples").compactMap { example($0) },
      nearMisses: texts(node, "near_misses"),
      rank: rank
    )
    return checked(message, node)
  }

  private mutating func eventsByValue(_ node: YAMLNode) -> [String: EventKind] {
    pairs(node, "event_by_value").reduce(into: [:]) { kinds, pair in
      let (value, name, _, place) = pair
      kinds[value] =
        EventKind(rawValue: name)
        ?? reject(place, "there is no event '\(name)'", help: "See failscope parsers vocabulary.")
    }
  }

  /// Nil if the message cannot be used.
  private mutating func checked(_ message: MessageDefinition, _ node: YAMLNode) -> MessageDefinition? {
    let name = "message '\(message.name)'"
    if message.pattern == nil, message.levels.isEmpty || message.isHeadless {
      return reject(node, "\(name) has no 'pattern'")
    }
    if message.isHeadless, !message.levels.isEmpty || !message.heads.isEmpty || !message.keys.isEmpty {
      return reject(node, "\(name) is headless and cannot have levels, heads or keys")
    }
    if message.isBlock, !message.isHeadless {
      report(node, "\(name) is no headless one, so 'block' has no meaning")
    }
    guard message.event != nil || node["event"] == nil else { return nil }
    guard let mistake = Self.mistake(inPatternOf: message) else { return message }
    let place = mistake.offset.map { " at character \($0 + 1)" } ?? ""
    return reject(node, "\(name): \(mistake.reason)\(place)", help: mistake.help)
  }

  private static func mistake(inPatternOf message: MessageDefinition) -> Mistake? {
    guard let pattern = message.pattern else { return nil }
    if message.contains.contains(where: { $0.utf8.count < PatternLiterals.minimumLength }) {
      return Mistake(reason: "a text of 'contains' is shorter than \(PatternLiterals.minimumLength) characters")
    }
    var patterns = PatternSet(isNative: false)
    let index = patterns.add(pattern)
    if let name = patterns.captures(of: index).first(where: { Field(rawValue: $0.name) == nil })?.name {
      return Mistake(reason: "there is no field '\(name)'", help: "See failscope parsers vocabulary.")
    }
    do throws(Mistake) { try patterns.prepare(index) } catch { return error }
    return nil
  }

  private mutating func example(_ node: YAMLNode) -> ExampleDefinition? {
    if let line = node.scalar { return ExampleDefinition(location: node.location, line: line) }
    check(node, "an example", has: ["line", "fields", "real"])
    if node["line"] == nil { return reject(node, "an example has no 'line'") }
    guard let line = text(node, "line") else { return nil }
    // Only checked: `real` is information for readers of the file.
    _ = flag(node, "real")
    return ExampleDefinition(location: node.location, line: line, fields: values(node, "fields"))
  }
}
