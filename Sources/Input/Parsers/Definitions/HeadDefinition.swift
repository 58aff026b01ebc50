import Vocabulary

/// The part of a record before its message.
public struct HeadDefinition: Sendable {
  public var location: ParserLocation
  public var id: String
  /// Such as `{time hh:mm:ss} {level}: {message}`; for a record that of its time, or nil for RFC 3339 or Unix time.
  public var layout: String?
  /// Nil unless the line is JSON or CSV.
  public var record: RecordShape?
  /// Fields that every event under this head gets.
  public var set: [FieldValue]
  /// Whether the head is tried only where the framing names the component.
  public var isNamedOnly: Bool
  /// Words that identify the component instead, in a message that is known.
  public var namedBy: [String] = []
  public var example: String?
  /// 0 for bundled files, less for those loaded on top of them.
  var rank = 0

  /// Empty for a record.
  var steps: [LayoutStep] { record == nil ? LayoutReader.steps(of: layout ?? "") : [] }
}

/// The parts of a record in JSON or CSV.
public struct RecordShape: Equatable, Sendable {
  /// `also` is a further message; `other` is an ignored column, or a key that only has to be present.
  public enum Part: String, Sendable { case time, level, message, pid, also, field, other }

  public var isTable: Bool
  /// The columns or JSON keys; of several keys for one part, the first one present counts.
  public var names: [String] = []
  /// What each of `names` holds.
  public var parts: [Part] = []
  /// JSON keys that must be there, or with `!` must not.
  public var requires: [String] = []
  /// The path to the record if another program has nested it in its own object.
  public var inside: [String] = []
}
