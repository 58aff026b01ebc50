public import CByteScan
import Model

/// The parser files as the binary embeds them: without YAML, examples and most of the documentation.
extension ParserCatalogue {
  public var compactForm: (definitions: String, tables: [UInt64]) {
    let texts = components.map { component in
      PackedText.row(component.row) + PackedText.rows(component.heads.map(\.definition.row))
        + PackedText.rows(component.messages.map(\.definition.row))
    }
    // Unpacking assigns the indices of the heads' functions.
    let unpacked = Self(definitions: texts.joined(), tables: [])
    return (texts.joined(), TableWriter.tables(of: unpacked.components.map(\.unpacked)).words)
  }

  /// The compact form is trusted to be well-formed; without `functions`, layouts are interpreted.
  public init(definitions: String, tables: [UInt64], functions: [head_function?] = []) {
    (self.tables, self.functions) = (ParserTables(words: tables), functions)
    var (reader, headCount) = (PackedReader(definitions), 0)
    while !reader.isAtEnd {
      var component = CatalogueComponent(reader.row())
      let (heads, messages) = (reader.rows(), reader.rows())
      component.heads = DefinitionList(endIndex: heads.count) { [headCount] index in
        CatalogueHead(definition: HeadDefinition(heads.row(index)), rank: 0, function: headCount + index)
      }
      let name = component.component.name
      component.messages = DefinitionList(endIndex: messages.count, id: messages.firstText) { index in
        let message = MessageDefinition(messages.row(index))
        return CatalogueMessage(id: "\(name).\(message.id)", definition: message, rank: 0)
      }
      headCount += heads.count
      components.append(component)
    }
  }
}

extension CatalogueComponent {
  fileprivate var row: [[String]] {
    [
      [component.name, component.role.rawValue, title, versions], programs,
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
  /// The number of lists identifies the shape.
  fileprivate var row: [[String]] {
    let (names, set) = ([id, isNamedOnly ? "named" : ""] + (shape.timeLayout.map { [$0.text] } ?? []), set.texts)
    switch shape {
    case .layout(let layout): return [names + [layout.text], set]
    case .csv(let csv): return [names, set, csv.columns, csv.also]
    case .json(let json):
      let keys = [json.time, json.level, json.message, json.pid, json.requires, json.also, json.inside]
      return [names, set] + keys
    }
  }

  fileprivate init(_ row: [[String]]) {
    let layout = row[0].count > 2 ? Layout(text: row[0][2]) : nil
    let shape: Shape
    switch (row.count, layout) {
    case (2, let layout?): shape = .layout(layout)
    case (4, _): shape = .csv(CSVShape(columns: row[2], timeLayout: layout, also: row[3]))
    default:
      var json = JSONShape(time: row[2], level: row[3], message: row[4], pid: row[5], timeLayout: layout)
      (json.requires, json.also, json.inside) = (row[6], row[7], row[8])
      shape = .json(json)
    }
    let isNamedOnly = !row[0][1].isEmpty
    self.init(location: .bundled, id: row[0][0], shape: shape, set: [FieldValue](row[1]), isNamedOnly: isNamedOnly)
  }
}

extension MessageDefinition {
  fileprivate var row: [[String]] {
    let flags = [literals.prefixSuffices, yieldsToEarlier, isHeadless, isBlock].map { $0 ? "+" : "" }
    let prefixes = literals.prefixes.map { String(decoding: $0, as: UTF8.self) }
    return [
      [id, pattern ?? "", meaning, event?.rawValue ?? ""], flags, levels, heads, prefixes, inside, set.texts,
      keys.texts,
    ]
  }

  fileprivate init(_ row: [[String]]) {
    let (texts, flags) = (row[0], row[1].map { !$0.isEmpty })
    self.init(location: .bundled, id: texts[0], meaning: texts[2], levels: row[2], heads: row[3])
    (pattern, event) = (texts[1].isEmpty ? nil : texts[1], EventKind(rawValue: texts[3]))
    literals = PatternLiterals(prefixes: row[4].map { Array($0.utf8) }, prefixSuffices: flags[0])
    (yieldsToEarlier, isHeadless, isBlock) = (flags[1], flags[2], flags[3])
    (contains, set, keys) = (row[5], [FieldValue](row[6]), [FieldValue](row[7]))
  }
}

extension [FieldValue] {
  fileprivate var texts: [String] { flatMap { ["\($0.field.ordinal)", $0.value] } }

  fileprivate init(_ texts: [String]) {
    self = texts.pairs { FieldValue(field: Field.inOrder[Int($0) ?? 0], value: $1) }
  }
}

extension [String] {
  fileprivate func pairs<Value>(_ value: (String, String) -> Value?) -> [Value] {
    stride(from: 0, to: count, by: 2).compactMap { value(self[$0], self[$0 + 1]) }
  }
}

extension ParserLocation {
  fileprivate static let bundled = ParserLocation(file: "bundled")
}
