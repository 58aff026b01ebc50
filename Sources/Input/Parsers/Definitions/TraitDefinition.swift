public import Vocabulary

/// How to find a trait in the events of some kinds.
public struct TraitDefinition: Sendable {
  public var location: ParserLocation
  public var trait: Trait
  public var events: [EventKind]
  /// Nil for the whole line.
  public var field: Field?
  /// PCRE2; its first capture is the trait's value.
  public var pattern: String
  /// The pattern is tried only on a text with one of these; empty if it is tried on any.
  public var contains: [String] = []
  public var examples: [String] = []
  public var nearMisses: [String] = []

  /// In bytes.
  public static let shortestLiteral: Int = 3
}
