public import Model

/// All events in order of time, and what is known about the clocks.
public struct Chronology: Sendable {
  /// Sorted by time; simultaneous events keep their order of arrival.
  public var events: [TimedEvent] = []
  /// One clock per source.
  public var clocks: [SourceClock] = []
  /// For each source, the times at which it wrote, about one per second.
  public var sightings: [[Instant]] = []
  /// For each source, periods without recorded times in which it wrote nevertheless.
  public var spoken: [[ClosedRange<Instant>]] = []
  public var clockWarnings: [ClockWarning] = []
  /// Warnings about the chosen period, one sentence each.
  public var remarks: [String] = []

  /// One sentence each.
  public var warnings: [String] { remarks + clockWarnings.map(\.text) }

  /// Nil for an empty log.
  public var firstAt: Instant? { sightings.compactMap { $0.first }.min() }

  /// Nil for an empty log.
  public var lastAt: Instant? { sightings.compactMap { $0.last }.max() }
}
