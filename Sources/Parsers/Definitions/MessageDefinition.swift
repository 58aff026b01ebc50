public import Model

/// A message that a component prints, and what it means.
public struct MessageDefinition: Sendable {
  public var location: ParserLocation
  /// The id without its component.
  public var id: String
  public var meaning = ""
  public var versions = ""
  public var origin = ""
  /// PCRE2, anchored at the first byte of the message; nil if every record of `levels` is meant.
  public var pattern: String?
  /// Texts of which every match contains one, as the author says.
  public var contains: [String] = []
  public var literals = PatternLiterals()
  /// Whether an earlier message of the component that has no literal prefix may claim the same lines.
  public var yieldsToEarlier = false
  /// What the message means; nil for known noise.
  public var event: EventKind?
  public var set: [FieldValue] = []
  /// Fields taken from other keys of a JSON object.
  public var keys: [FieldValue] = []
  /// The level words that a record must have one of; empty for any.
  public var levels: [String] = []
  /// The ids of the heads that a record must have one of; empty for any.
  public var heads: [String] = []
  /// Whether the message is a whole line, without any head.
  public var isHeadless = false
  /// Whether the lines without a head that follow belong to this headless message.
  public var isBlock = false
  public var examples: [ExampleDefinition] = []
  /// Lines that the message must not claim.
  public var nearMisses: [String] = []

  /// The texts anywhere in a line by which it finds the pattern, if no beginning is known.
  public var inside: [String] { pattern == nil || !literals.prefixes.isEmpty ? [] : contains }
}

/// A line as printed, and what must come out of it.
public struct ExampleDefinition: Sendable {
  public var location: ParserLocation
  public var line: String
  public var fields: [FieldValue] = []
}
