public import Model

/// One parser file, as written; `docs/parsers.md` explains each key.
struct ParserDefinition {
  var location: ParserLocation
  var component: String
  /// Nil if another file of the component has it.
  var title: String?
  var role: ComponentRole?
  var versions: String?
  var programs: [String]
  var levels: [LevelWord]
  var heads: [HeadDefinition]
  var messages: [MessageDefinition]
}

public struct LevelWord: Hashable, Sendable {
  public var word: String
  public var level: Level
}

public struct FieldValue: Hashable, Sendable {
  public var field: Field
  public var value: String
}
