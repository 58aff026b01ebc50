import Vocabulary

/// The parser files as the binary embeds them: without YAML, examples and most of the documentation.
extension ParserCatalogue {
  public var compactForm: (definitions: String, tables: [UInt64]) {
    let general: [[[String]]] =
      [traits.map(\.texts), [["\(troubles.count)"]]] + troubles.map(\.rule.row)
    let rows = general + components.flatMap { [$0.row] + $0.heads.map(\.row) + $0.messages.map(\.row) }
    let text = Separator.row.joining(rows.map { Separator.list.joining($0.map(Separator.text.joining)) })
    // The tables must fit the definitions as they are read back.
    let unpacked = Self(definitions: text, tables: [])
    let components: [CatalogueComponent] = unpacked.components.map(\.unpacked)
    return (text, TableWriter.tables(of: components, troubles: troubles.map(\.rule), traits: unpacked.traits).words)
  }

  /// The compact form is trusted to be well-formed.
  public init(definitions: String, tables: [UInt64], words: KnownWords = KnownWords()) {
    self.tables = ParserTables(words: tables)
    self.words = words
    var rows = Separator.row.splitting(0..<definitions.utf8.count, of: definitions)[...]
    traits = rows.popFirst().map(definitions.row)?.compactMap(TraitDefinition.init) ?? []
    let ruleCount = rows.popFirst().flatMap { Int(definitions.row($0)[0][0]) } ?? 0
    let rules = Array(rows.prefix(ruleCount))
    rows.removeFirst(ruleCount)
    troubles = DefinitionList(endIndex: ruleCount) {
      TroubleDefinition(location: .bundled, rule: TroubleRule(definitions.row(rules[$0])))
    }
    while let row = rows.popFirst().map(definitions.row) {
      var component = CatalogueComponent(row)
      let heads = Array(rows.prefix(Int(row[0][4]) ?? 0))
      let messages = Array(rows.dropFirst(heads.count).prefix(Int(row[0][5]) ?? 0))
      rows.removeFirst(heads.count + messages.count)
      component.heads = DefinitionList(endIndex: heads.count) { HeadDefinition(definitions.row(heads[$0])) }
      component.messages = DefinitionList(endIndex: messages.count) { [name = component.component.name] index in
        MessageDefinition(definitions.row(messages[index]), component: name)
      }
      component.messageName = { definitions.text(Separator.text.splitting(messages[$0], of: definitions)[0]) }
      components.append(component)
    }
  }
}

extension String {
  fileprivate func row(_ bytes: Range<Int>) -> [[String]] {
    Separator.list.splitting(bytes, of: self).map { Separator.text.splitting($0, of: self).map(text) }
  }

  fileprivate func text(_ bytes: Range<Int>) -> String {
    utf8.span.extracting(bytes).withUnsafeBufferPointer { String(decoding: $0, as: UTF8.self) }
  }
}

extension CatalogueComponent {
  fileprivate var row: [[String]] {
    [
      [component.name, component.role.rawValue, title, versions, "\(heads.count)", "\(messages.count)"], programs,
      levels.flatMap { [$0.word, $0.level.name] },
    ]
  }

  fileprivate init(_ row: [[String]]) {
    let component = Component(name: row[0][0], role: ComponentRole(rawValue: row[0][1]) ?? .client)
    self.init(component: component, title: row[0][2], versions: row[0][3], programs: row[1])
    levels = row[2].pairs { word, name in Level(name: name).map { LevelWord(word: word, level: $0) } }
  }
}

extension HeadDefinition {
  fileprivate var row: [[String]] {
    let texts = [id, isNamedOnly ? "named" : "", layout ?? "", record?.isTable == true ? "table" : ""] + namedBy
    guard let record else { return [texts, set.texts] }
    return [texts, set.texts, record.names, record.parts.map(\.rawValue), record.requires, record.inside]
  }

  fileprivate init(_ row: [[String]]) {
    let texts = row[0]
    self.init(location: .bundled, id: texts[0], set: .init(row[1]), isNamedOnly: !texts[1].isEmpty)
    (layout, namedBy) = (texts[2].isEmpty ? nil : texts[2], Array(texts[4...]))
    guard row.count > 2 else { return }
    let parts = row[3].compactMap(RecordShape.Part.init)
    record = RecordShape(isTable: !texts[3].isEmpty, names: row[2], parts: parts, requires: row[4], inside: row[5])
  }
}

extension MessageDefinition {
  fileprivate var row: [[String]] {
    let flags = [literals.prefixSuffices, yieldsToEarlier, isHeadless, isBlock, isPrivate].map { $0 ? "+" : "" }
    let prefixes = literals.prefixes.map { String(decoding: $0, as: UTF8.self) }
    return [
      [name, pattern ?? "", meaning, event?.rawValue ?? ""], flags, levels, heads, prefixes, inside, set.texts,
      keys.texts, eventByValue.sorted { $0.key < $1.key }.flatMap { [$0.key, $0.value.rawValue] },
    ]
  }

  fileprivate init(_ row: [[String]], component: String) {
    let (texts, flags) = (row[0], row[1].map { !$0.isEmpty })
    self.init(location: .bundled, component: component, name: texts[0], meaning: texts[2])
    levels = row[2]
    heads = row[3]
    eventByValue = Dictionary(
      uniqueKeysWithValues: row[8].pairs { value, name in EventKind(rawValue: name).map { (value, $0) } }
    )
    (pattern, event) = (texts[1].isEmpty ? nil : texts[1], EventKind(rawValue: texts[3]))
    literals = PatternLiterals(prefixes: row[4].map { Array($0.utf8) }, prefixSuffices: flags[0])
    (yieldsToEarlier, isHeadless, isBlock, isPrivate) = (flags[1], flags[2], flags[3], flags[4])
    (contains, set, keys) = (row[5], [FieldValue](row[6]), [FieldValue](row[7]))
  }
}

extension TraitDefinition {
  fileprivate var texts: [String] {
    [trait.rawValue, field?.rawValue ?? "", pattern, "\(events.count)"] + events.map(\.rawValue) + contains
  }

  fileprivate init?(_ texts: [String]) {
    guard let trait = Trait(rawValue: texts[0]), let eventCount = Int(texts[3]) else { return nil }
    let events = texts[4..<4 + eventCount].compactMap(EventKind.init)
    self.init(location: .bundled, trait: trait, events: events, field: Field(rawValue: texts[1]), pattern: texts[2])
    contains = Array(texts[(4 + eventCount)...])
  }
}

extension TroubleRule {
  private static var texts: [WritableKeyPath<Self, String>] { [\.id, \.says, \.advice, \.until, \.since] }
  private static var lists: [WritableKeyPath<Self, [String]>] {
    [\.programs, \.messages, \.signs, \.remedies, \.fixedIn]
  }

  fileprivate var row: [[String]] {
    let words = [
      rank.rawValue, breaks?.rawValue ?? "", severity?.rawValue ?? "", "\(quoted)", "\(times)", "\(isWeak)",
      "\(isReason)", "\(isOfSession)", risk?.rawValue ?? "", ends?.rawValue ?? "",
    ]
    let values = conditions.sorted { $0.key.number < $1.key.number }.flatMap { field, values in
      values.map { FieldValue(field: field, value: $0) }
    }
    return [Self.texts.map { self[keyPath: $0] }, words, events.map(\.rawValue), values.texts]
      + Self.lists.map { self[keyPath: $0] }
  }

  fileprivate init(_ row: [[String]]) {
    self.init(id: "")
    for (path, text) in zip(Self.texts, row[0]) { self[keyPath: path] = text }
    for (path, list) in zip(Self.lists, row[4...]) { self[keyPath: path] = list }
    let words = row[1]
    rank = Rank(rawValue: words[0]) ?? .cause
    breaks = Part(rawValue: words[1])
    severity = Severity(rawValue: words[2])
    (quoted, times) = (Int(words[3]) ?? 0, Int(words[4]) ?? 1)
    (isWeak, isReason) = (words[5] == "true", words[6] == "true")
    (isOfSession, risk, ends) = (words[7] == "true", RiskCode(rawValue: words[8]), RiskCode(rawValue: words[9]))
    events = row[2].compactMap(EventKind.init)
    for value in [FieldValue](row[3]) { conditions[value.field, default: []].append(value.value) }
  }
}

extension [FieldValue] {
  fileprivate var texts: [String] { flatMap { ["\($0.field.number)", $0.value] } }

  fileprivate init(_ texts: [String]) {
    self = texts.pairs { FieldValue(field: Field.inOrder[Int($0) ?? 0], value: $1) }
  }
}

extension [String] {
  fileprivate func pairs<Value>(_ value: (String, String) -> Value?) -> [Value] {
    stride(from: 0, to: count, by: 2).compactMap { value(self[$0], self[$0 + 1]) }
  }
}
