/// Exactly one of `scalar`, `sequence` and `mapping` is set.
struct YAMLNode {
  var location: ParserLocation
  /// Numbers and booleans stay text.
  var scalar: String?
  var sequence: [YAMLNode]?
  var mapping: [(key: YAMLNode, value: YAMLNode)]?

  subscript(key: String) -> YAMLNode? { mapping?.first { $0.key.scalar == key }?.value }
}
