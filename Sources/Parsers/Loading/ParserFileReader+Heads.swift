import Model

extension ParserFileReader {
  private static let keys = [
    "id", "layout", "json", "csv", "time", "also", "requires", "inside", "set", "named_only", "example",
  ]

  mutating func head(_ node: YAMLNode) -> HeadDefinition? {
    yaml.check(node, "a head", has: Self.keys)
    guard let id = yaml.id(node, of: "a head"), let shape = shape(node) else { return nil }
    return HeadDefinition(
      location: node.location,
      id: id,
      shape: shape,
      set: yaml.values(node, "set"),
      isNamedOnly: yaml.flag(node, "named_only"),
      example: yaml.text(node, "example")
    )
  }

  private mutating func shape(_ node: YAMLNode) -> HeadDefinition.Shape? {
    switch (node["layout"], node["json"], node["csv"]) {
    case (_?, nil, nil):
      for key in ["time", "also", "requires", "inside"] {
        if let misplaced = node[key] { yaml.report(misplaced, "'\(key)' does not go with 'layout'") }
      }
      return layout(node, "layout").map { .layout($0) }
    case (nil, let json?, nil): return .record(jsonShape(json, of: node))
    case (nil, nil, let columns?): return csvShape(columns, of: node).map { .record($0) }
    default: return yaml.reject(node, "a head has one of 'layout', 'json' and 'csv'")
    }
  }

  /// The layout of a line, or that of a time value if the key is `time`.
  private mutating func layout(_ node: YAMLNode, _ key: String) -> Layout? {
    guard let text = yaml.text(node, key) else { return nil }
    do throws(Mistake) {
      _ = key == "time" ? try LayoutReader(time: text) : try LayoutReader(line: text)
      return Layout(text: text)
    } catch {
      return yaml.reject(node[key] ?? node, error.reason)
    }
  }

  private mutating func jsonShape(_ json: YAMLNode, of node: YAMLNode) -> RecordShape {
    yaml.check(json, "json", has: ["time", "level", "message", "pid"])
    if json["message"] == nil { yaml.report(json, "json does not say which key holds the 'message'") }
    return RecordShape(
      timeLayout: layout(node, "time"),
      also: yaml.texts(node, "also"),
      time: yaml.texts(json, "time"),
      level: yaml.texts(json, "level"),
      message: yaml.texts(json, "message"),
      pid: yaml.texts(json, "pid"),
      requires: yaml.texts(node, "requires"),
      inside: yaml.texts(node, "inside")
    )
  }

  private mutating func csvShape(_ columns: YAMLNode, of node: YAMLNode) -> RecordShape? {
    let timeLayout = layout(node, "time")
    let shape = RecordShape(timeLayout: timeLayout, also: yaml.texts(node, "also"), columns: yaml.texts(node, "csv"))
    let known = ["time", "level", "pid", "message", "-"] + shape.also
    for column in shape.columns where !known.contains(column) && Field(rawValue: column) == nil {
      let help = "A column is time, level, pid, message, a field, a name that 'also' lists, or '-'."
      yaml.report(columns, "there is no field '\(column)'", help: help)
    }
    if shape.columns.contains("message"), shape.columns.contains("time") { return shape }
    return yaml.reject(columns, "csv has no column 'message' or no column 'time'")
  }
}
