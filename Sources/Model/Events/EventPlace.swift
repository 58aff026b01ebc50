/// The line and time of an event, which are kept when the event itself is discarded.
public struct EventPlace: Hashable, Sendable {
  public var source: SourceID
  public var line: Int
  public var at: Instant

  public init(_ event: Event, at: Instant) { (source, line, self.at) = (event.source, event.line, at) }
}
