/// A value in a YAML document: text, a sequence or a mapping, the other two of which are nil.
struct YAMLNode {
  var location: ParserLocation
  /// Text, whatever type YAML sees in it.
  var scalar: String?
  var sequence: [YAMLNode]?
  /// Keys and values in order; no text is the key of two values.
  var mapping: [(key: YAMLNode, value: YAMLNode)]?

  /// The value that a mapping has under a key.
  subscript(key: String) -> YAMLNode? { mapping?.first { $0.key.scalar == key }?.value }
}
