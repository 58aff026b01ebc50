import Model

/// The part of a record before its message.
public struct HeadDefinition: Sendable {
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

/// The keys of a record's parts in a JSON line; of several, the first one present counts.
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
  /// The path to the record if another program has nested it in its own object.
  public var inside: [String] = []
}

/// Comma-separated values: what each column holds.
public struct CSVShape: Equatable, Sendable {
  /// `time`, `level`, `pid`, `message`, a field, a name that `also` lists, or `-`.
  public var columns: [String]
  public var timeLayout: Layout?
  /// Columns that hold further messages of the record.
  public var also: [String]
}
