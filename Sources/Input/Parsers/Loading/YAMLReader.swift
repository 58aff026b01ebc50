import Vocabulary

/// Reads typed values from YAML mappings; it reports and skips wrong ones, so that one error does not hide the next.
struct YAMLReader {
  /// That of the heads and messages that it reads.
  let rank: Int
  var diagnostics: [ParserDiagnostic] = []

  mutating func report(_ node: YAMLNode, _ reason: String, help: String? = nil) {
    diagnostics.append(ParserDiagnostic(node.location, reason, help: help))
  }

  /// Reports why a value is left out, and returns nil in its place.
  mutating func reject<Value>(_ node: YAMLNode, _ reason: String, help: String? = nil) -> Value? {
    report(node, reason, help: help)
    return nil
  }

  /// Reports a node that is no mapping, and unknown keys.
  mutating func check(_ node: YAMLNode, _ what: String, has known: [String]) {
    guard let pairs = node.mapping else { return report(node, "\(what) must be a mapping of keys to values") }
    for (key, _) in pairs where !known.contains(key.scalar ?? "") {
      report(key, "\(what) has no key '\(key.scalar ?? "")'", help: "Its keys are: \(known.joined(separator: ", ")).")
    }
  }

  mutating func text(_ node: YAMLNode, _ key: String) -> String? { node[key].flatMap { text($0, called: key) } }

  private mutating func text(_ value: YAMLNode, called name: String) -> String? {
    value.scalar ?? reject(value, "\(name) must be text")
  }

  /// `owner` names the node in the error message.
  mutating func id(_ node: YAMLNode, _ key: String = "id", of owner: String) -> String? {
    guard let value = node[key] else { return reject(node, "\(owner) has no '\(key)'") }
    guard let id = text(value, called: key) else { return nil }
    let isWord = id.utf8.allSatisfy { $0.isLetterByte || $0.isDigit || $0 == UInt8(ascii: "-") }
    return isWord && !id.isEmpty ? id : reject(value, "\(key) must be one word of letters, digits, '_' and '-'")
  }

  mutating func word<Word: RawRepresentable<String>>(_ node: YAMLNode, _ key: String, help: String) -> Word? {
    guard let value = node[key], let name = text(value, called: key) else { return nil }
    return Word(rawValue: name) ?? reject(value, "there is no \(key) '\(name)'", help: help)
  }

  mutating func flag(_ node: YAMLNode, _ key: String) -> Bool {
    guard let value = node[key] else { return false }
    if value.scalar != "true", value.scalar != "false" { report(value, "\(key) must be true or false") }
    return value.scalar == "true"
  }

  mutating func items(_ node: YAMLNode, _ key: String) -> [YAMLNode] {
    node[key].flatMap { $0.sequence ?? reject($0, "\(key) must be a list") } ?? []
  }

  /// A single text counts as a list of one.
  mutating func texts(_ node: YAMLNode, _ key: String) -> [String] {
    if let text = node[key]?.scalar { return [text] }
    return items(node, key).compactMap { text($0, called: "each of \(key)") }
  }

  mutating func pairs(_ node: YAMLNode, _ key: String) -> [(name: String, text: String, key: YAMLNode, value: YAMLNode)]
  {
    let pairs = node[key].flatMap { $0.mapping ?? reject($0, "\(key) must be a mapping of keys to values") }
    return (pairs ?? []).compactMap { node, value in
      guard let name = text(node, called: "a key of \(key)"), let text = text(value, called: name) else { return nil }
      return (name, text, node, value)
    }
  }

  mutating func values(_ node: YAMLNode, _ key: String) -> [FieldValue] {
    pairs(node, key).compactMap { name, text, key, _ in
      if let field = Field(rawValue: name) { return FieldValue(field: field, value: text) }
      return reject(key, "there is no field '\(name)'", help: "See failscope parsers vocabulary.")
    }
  }
}
