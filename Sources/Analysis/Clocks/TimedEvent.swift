public import Model

/// An event with its corrected time.
public struct TimedEvent: Hashable, Sendable {
  public var event: Event
  /// The most likely time.
  public var at: Instant
  /// The true time is between `earliest` and `latest`.
  public var earliest: Instant
  public var latest: Instant
  /// False if only its order within its source is known; it then stands at its latest time.
  public var isPlaced = true

  /// In seconds.
  public var uncertainty: Double {
    latest.seconds(since: earliest)
  }
}

extension [TimedEvent] {
  /// The events of some kinds; the others are not copied, which would cost a cache miss each.
  public func of(_ kinds: [EventKind]) -> [Event] {
    var isWanted = [Bool](repeating: false, count: EventKind.count)
    for kind in kinds { isWanted[kind.number] = true }
    return indices.filter { isWanted[self[$0].event.kind.number] }.map { self[$0].event }
  }
}
