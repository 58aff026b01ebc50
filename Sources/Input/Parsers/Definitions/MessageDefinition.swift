public import Vocabulary

public struct MessageDefinition: Sendable {
  public var location: ParserLocation
  var component: String
  /// The `id` of the parser file.
  public var name: String
  public var meaning = ""
  public var versions = ""
  public var origin = ""
  /// PCRE2, anchored at the first byte of the message; nil if every record of `levels` is meant.
  public var pattern: String?
  /// Every match contains one of these, by the author's word.
  public var contains: [String] = []
  public var literals = PatternLiterals()
  /// Whether an earlier message without a prefix may match the same lines.
  public var yieldsToEarlier = false
  /// Nil for known noise.
  public var event: EventKind?
  /// Other kinds for some values of the field `value`, which JSON keeps outside the message.
  public var eventByValue: [String: EventKind] = [:]
  public var set: [FieldValue] = []
  /// Fields taken from other keys of a JSON object.
  public var keys: [FieldValue] = []
  /// Empty accepts any level word.
  public var levels: [String] = []
  /// Empty accepts any head.
  public var heads: [String] = []
  public var isHeadless = false
  /// Whether the following lines without a head belong to this headless message.
  public var isBlock = false
  /// Whether the text behind the pattern's match comes from a client, as a statement does.
  public var isPrivate: Bool = false
  public var examples: [ExampleDefinition] = []
  public var nearMisses: [String] = []
  /// 0 for bundled files, less for those loaded on top of them.
  public var rank = 0

  /// As in `patroni.promoted_acquired_lock`.
  public var id: String { "\(component).\(name)" }

  public func event(for value: String?) -> EventKind? { value.flatMap { eventByValue[$0] } ?? event }

  /// The inner literals, which are used only without a prefix.
  public var inside: [String] { pattern == nil || !literals.prefixes.isEmpty ? [] : contains }
}

public struct ExampleDefinition: Sendable {
  public var location: ParserLocation
  public var line: String
  public var fields: [FieldValue] = []
}

public struct FieldValue: Hashable, Sendable {
  public var field: Field
  public var value: String
}
