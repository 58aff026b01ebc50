/// Exactly one of `scalar`, `sequence` and `mapping` is set.
package struct YAMLNode: Sendable {
  package var location: ParserLocation
  /// Numbers and booleans stay text.
  package var scalar: String?
  package var sequence: [YAMLNode]?
  package var mapping: [(key: YAMLNode, value: YAMLNode)]?

  package subscript(key: String) -> YAMLNode? { mapping?.first { $0.key.scalar == key }?.value }
}
