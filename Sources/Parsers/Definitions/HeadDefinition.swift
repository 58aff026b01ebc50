import Model

/// The part of a record before its message.
public struct HeadDefinition: Sendable {
  public enum Shape: Equatable, Sendable {
    case layout(Layout)
    case record(RecordShape)
  }

  public var location: ParserLocation
  public var id: String
  public var shape: Shape
  /// Fields that every event under this head gets.
  public var set: [FieldValue]
  /// Whether the head is tried only where the framing names the component.
  public var isNamedOnly: Bool
  public var example: String?
  /// 0 for bundled files, less for those loaded on top of them.
  var rank = 0
  /// The index of its compiled function.
  var function: Int?
}

/// The parts of a record in JSON or CSV.
public struct RecordShape: Equatable, Sendable {
  /// Nil for RFC 3339 or seconds since the epoch.
  public var timeLayout: Layout?
  /// The keys or columns that hold further messages.
  public var also: [String]
  /// Empty for JSON; else `time`, `level`, `pid`, `message`, a field, a name in `also`, or `-`.
  public var columns: [String] = []
  /// The JSON keys of each part; of several, the first one present counts.
  public var time: [String] = []
  public var level: [String] = []
  public var message: [String] = []
  public var pid: [String] = []
  /// JSON keys that must be there, or with `!` must not.
  public var requires: [String] = []
  /// The path to the record if another program has nested it in its own object.
  public var inside: [String] = []
}
