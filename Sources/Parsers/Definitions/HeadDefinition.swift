import Model

/// What stands before the message of a record.
public struct HeadDefinition: Sendable {
  /// How the record is cut into its parts.
  public enum Shape: Equatable, Sendable {
    case layout(Layout)
    case json(JSONShape)
    case csv(CSVShape)
  }

  public var location: ParserLocation
  public var id: String
  public var shape: Shape
  /// Fields that every event under this head gets.
  public var set: [FieldValue]
  /// Whether the head is tried only where the framing names the component.
  public var isNamedOnly: Bool
  public var example: String?
}

/// One JSON object a line: the keys that hold the parts of a record, of which the first present one counts.
public struct JSONShape: Equatable, Sendable {
  public var time: [String]
  public var level: [String]
  public var message: [String]
  public var pid: [String]
  /// The layout of the time value; nil for RFC 3339 or seconds since the epoch.
  public var timeLayout: Layout?
  /// Keys that must be there.
  public var requires: [String] = []
  /// Keys that hold further messages of the record.
  public var also: [String] = []
  /// The keys that lead to the record from outside in, where another program has put it into an object of its own.
  public var inside: [String] = []
}

/// Comma-separated values: what each column holds.
public struct CSVShape: Equatable, Sendable {
  /// `time`, `level`, `pid`, `message`, a field, a name that `also` lists, or `-`.
  public var columns: [String]
  /// The layout of the time value; nil for RFC 3339.
  public var timeLayout: Layout?
  /// Columns that hold further messages of the record.
  public var also: [String]
}
