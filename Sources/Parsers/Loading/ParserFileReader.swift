import Model

struct ParserFileReader {
  var yaml = YAMLReader()

  private static let keys = ["component", "name", "role", "versions", "programs", "levels", "heads", "messages"]

  static func read(_ text: String, file: String) -> (ParserDefinition?, [ParserDiagnostic]) {
    do throws(ParserDiagnostic) {
      let root = try YAMLComposer.root(of: text, file: file)
      var reader = ParserFileReader()
      let definition = reader.definition(root)
      let places = { (diagnostic: ParserDiagnostic) in (diagnostic.location.line, diagnostic.location.column) }
      return (definition, reader.yaml.diagnostics.sorted { places($0) < places($1) })
    } catch {
      return (nil, [error])
    }
  }

  private mutating func definition(_ root: YAMLNode) -> ParserDefinition? {
    yaml.check(root, "a parser file", has: Self.keys)
    if root["component"] == nil { return yaml.reject(root, "the file does not say which 'component' it describes") }
    guard let component = yaml.id(root, "component", of: "the file") else { return nil }
    return ParserDefinition(
      location: root.location,
      component: component,
      title: yaml.text(root, "name"),
      role: yaml.word(root, "role", help: "The roles are: \(ComponentRole.names)."),
      versions: yaml.text(root, "versions"),
      programs: yaml.texts(root, "programs"),
      levels: levels(root),
      heads: entries(root, "heads").compactMap { head($0) },
      messages: entries(root, "messages").compactMap { message($0, of: component) }
    )
  }

  /// Reports duplicate ids.
  private mutating func entries(_ root: YAMLNode, _ key: String) -> [YAMLNode] {
    let entries = yaml.items(root, key)
    var ids: Set<String> = []
    for entry in entries {
      guard let id = entry["id"]?.scalar, !ids.insert(id).inserted else { continue }
      yaml.report(entry, "there are two \(key) '\(id)'")
    }
    return entries
  }

  private mutating func levels(_ root: YAMLNode) -> [LevelWord] {
    let words: [LevelWord] = yaml.pairs(root, "levels").compactMap { word, name, key, value in
      if word.isEmpty { yaml.report(key, "a level word is empty") }
      if let level = Level(name: name) { return word.isEmpty ? nil : LevelWord(word: word, level: level) }
      let help = "The levels are: debug, info, notice, warning, error, fatal, panic."
      return yaml.reject(value, "there is no level '\(name)'", help: help)
    }
    if words.count > ParserCatalogue.maximumLevels, let levels = root["levels"] {
      yaml.report(levels, "there are more than \(ParserCatalogue.maximumLevels) level words")
    }
    return Array(words.prefix(ParserCatalogue.maximumLevels))
  }

  private static let messageKeys = [
    "id", "meaning", "versions", "origin", "pattern", "contains", "event", "set", "keys", "levels", "heads", "headless",
    "block", "examples", "near_misses",
  ]

  private mutating func message(_ node: YAMLNode, of component: String) -> MessageDefinition? {
    yaml.check(node, "a message", has: Self.messageKeys)
    guard let id = yaml.id(node, of: "a message") else { return nil }
    let message = MessageDefinition(
      location: node.location,
      component: component,
      name: id,
      meaning: yaml.text(node, "meaning") ?? "",
      versions: yaml.text(node, "versions") ?? "",
      origin: yaml.text(node, "origin") ?? "",
      pattern: yaml.text(node, "pattern"),
      contains: yaml.texts(node, "contains"),
      event: yaml.word(node, "event", help: "See failscope parsers vocabulary."),
      set: yaml.values(node, "set"),
      keys: yaml.values(node, "keys"),
      levels: yaml.texts(node, "levels"),
      heads: yaml.texts(node, "heads"),
      isHeadless: yaml.flag(node, "headless"),
      isBlock: yaml.flag(node, "block"),
      examples: yaml.items(node, "examples").compactMap { example($0) },
      nearMisses: yaml.texts(node, "near_misses")
    )
    return checked(message, node)
  }

  /// Nil if the message cannot be used.
  private mutating func checked(_ message: MessageDefinition, _ node: YAMLNode) -> MessageDefinition? {
    let name = "message '\(message.name)'"
    if message.pattern == nil, message.levels.isEmpty || message.isHeadless {
      return yaml.reject(node, "\(name) has no 'pattern'")
    }
    if message.isHeadless, !message.levels.isEmpty || !message.heads.isEmpty || !message.keys.isEmpty {
      return yaml.reject(node, "\(name) is headless and cannot have levels, heads or keys")
    }
    if message.isBlock, !message.isHeadless {
      yaml.report(node, "\(name) is no headless one, so 'block' has no meaning")
    }
    guard message.event != nil || node["event"] == nil else { return nil }
    guard let mistake = Self.mistake(inPatternOf: message) else { return message }
    let place = mistake.offset.map { " at character \($0 + 1)" } ?? ""
    return yaml.reject(node, "\(name): \(mistake.reason)\(place)", help: mistake.help)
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
    yaml.check(node, "an example", has: ["line", "fields", "real"])
    if node["line"] == nil { return yaml.reject(node, "an example has no 'line'") }
    guard let line = yaml.text(node, "line") else { return nil }
    // Only checked: `real` is information for readers of the file.
    _ = yaml.flag(node, "real")
    return ExampleDefinition(location: node.location, line: line, fields: yaml.values(node, "fields"))
  }
}
