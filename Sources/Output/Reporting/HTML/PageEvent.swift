public import Diagnosis
public import Model

/// A line of the log for the page's list and for the clients' lane.
public struct PageEvent: Hashable, Sendable {
  public var at: Instant
  /// How far the true instant may lie on either side, in seconds.
  public var uncertainty: Double
  public var source: String
  public var line: Int
  public var component: String
  public var member: String?
  /// The kind of event, such as `client.write_failed`; empty for other lines.
  public var kind: String
  public var text: String
  /// The lines before it that only the redactor reads.
  public var omitted: [String] = []

  /// The most that a page has.
  public static let most = 30_000

  /// What the script gets.
  var row: JSONValue {
    [
      .integer(Int(at.milliseconds)), .string(at.isDated ? clockText(at, uncertainty: uncertainty) : ""),
      .visible(source, limit: 100), .integer(line), .visible(text, limit: 600), .string(kind),
    ]
  }
}

extension PageEvent {
  /// A line that is no event.
  public init(line: Int, of source: String, at: Instant) {
    self.init(at: at, uncertainty: 0, source: source, line: line, component: "", kind: "", text: "")
  }

  /// `source` and `member` are the names of the log and of the member that wrote it.
  public init(_ timed: TimedEvent, source: String, member: String?) {
    let event = timed.event
    self.init(
      at: timed.at,
      uncertainty: timed.uncertainty,
      source: source,
      line: event.line,
      component: event.component.name,
      member: member,
      kind: event.kind.rawValue,
      text: event.text
    )
  }
}
