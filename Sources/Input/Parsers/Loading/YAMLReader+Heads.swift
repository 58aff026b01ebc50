import Vocabulary

extension YAMLReader {
  private static let headKeys = [
    "id", "layout", "json", "csv", "time", "also", "requires", "inside", "set", "named_only", "named_by", "example",
  ]
  /// The parts that a parser file calls by their names.
  private static let namedParts: [RecordShape.Part] = [.time, .level, .message, .pid]

  mutating func head(_ node: YAMLNode) -> HeadDefinition? {
    check(node, "a head", has: Self.headKeys)
    guard let id = self.id(node, of: "a head"), let (layout, record) = shape(node) else { return nil }
    return HeadDefinition(
      location: node.location,
      id: id,
      layout: layout,
      record: record,
      set: values(node, "set"),
      isNamedOnly: flag(node, "named_only"),
      namedBy: texts(node, "named_by"),
      example: text(node, "example"),
      rank: rank
    )
  }

  private mutating func shape(_ node: YAMLNode) -> (layout: String?, record: RecordShape?)? {
    switch (node["layout"], node["json"], node["csv"]) {
    case (_?, nil, nil):
      for key in ["time", "also", "requires", "inside"] {
        if let misplaced = node[key] { report(misplaced, "'\(key)' does not go with 'layout'") }
      }
      return layout(node, "layout").map { ($0, nil) }
    case (nil, let json?, nil): return (layout(node, "time"), jsonShape(json, of: node))
    case (nil, nil, let columns?):
      let time = layout(node, "time")
      return csvShape(columns, of: node).map { (time, $0) }
    default: return reject(node, "a head has one of 'layout', 'json' and 'csv'")
    }
  }

  /// The layout of a line, or that of a time value if the key is `time`.
  private mutating func layout(_ node: YAMLNode, _ key: String) -> String? {
    guard let text = self.text(node, key) else { return nil }
    do throws(Mistake) {
      _ = key == "time" ? try LayoutReader(time: text) : try LayoutReader(line: text)
      return text
    } catch {
      return reject(node[key] ?? node, error.reason)
    }
  }

  private mutating func jsonShape(_ json: YAMLNode, of node: YAMLNode) -> RecordShape {
    check(json, "json", has: Self.namedParts.map(\.rawValue))
    if json["message"] == nil { report(json, "json does not say which key holds the 'message'") }
    var shape = RecordShape(isTable: false, requires: texts(node, "requires"), inside: texts(node, "inside"))
    for part in Self.namedParts + [.also] {
      let names = texts(part == .also ? node : json, part.rawValue)
      shape.names += names
      shape.parts += repeatElement(part, count: names.count)
    }
    return shape
  }

  private mutating func csvShape(_ columns: YAMLNode, of node: YAMLNode) -> RecordShape? {
    let (also, names) = (texts(node, "also"), texts(node, "csv"))
    let parts: [RecordShape.Part] = names.map { name in
      if let part = Self.namedParts.first(where: { $0.rawValue == name }) { return part }
      if also.contains(name) { return .also }
      if Field(rawValue: name) != nil { return .field }
      let help = "A column is time, level, pid, message, a field, a name that 'also' lists, or '-'."
      if name != "-" { report(columns, "there is no field '\(name)'", help: help) }
      return .other
    }
    if parts.contains(.message), parts.contains(.time) { return RecordShape(isTable: true, names: names, parts: parts) }
    return reject(columns, "csv has no column 'message' or no column 'time'")
  }
}
