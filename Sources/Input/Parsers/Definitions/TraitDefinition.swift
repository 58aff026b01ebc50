public import Vocabulary

/// How to find a trait in the events of some kinds.
public struct TraitDefinition: Sendable {
  public var location: ParserLocation
  public var trait: Trait
  public var events: [EventKind]
  /// Nil for the whole line.
  public var field: Field?
  /// PCRE2; its first capture is the trait's value.
  var pattern: String
  public var examples: [String] = []
  public var nearMisses: [String] = []

  /// For a `PatternSet`, whose patterns are anchored.
  public var anchoredPattern: String { "(?s:.*?)(?:\(pattern))" }
}
