public import Model

/// One parser file, as written; `docs/parsers.md` explains each key.
struct ParserDefinition {
  var location: ParserLocation
  var component: String
  /// The component's name as people write it; nil if another file of the component says it.
  var title: String?
  var role: ComponentRole?
  var versions: String?
  var programs: [String]
  var levels: [LevelWord]
  var heads: [HeadDefinition]
  var messages: [MessageDefinition]
}

/// A level as a component prints it, and what it means.
public struct LevelWord: Hashable, Sendable {
  public var word: String
  public var level: Level
}

/// A field with the value that a parser file gives it.
public struct FieldValue: Hashable, Sendable {
  public var field: Field
  public var value: String
}
