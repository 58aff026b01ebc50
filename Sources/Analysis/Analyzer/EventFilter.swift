import Reading
import Model

/// Drops events of a long log that were not asked for, so that those that were fit into memory.
struct EventFilter {
  /// Whether events were dropped although they were asked for.
  private(set) var isFull = false

  /// So many events are kept in any case, since they show the members and their clocks.
  private let fewest: Int
  private let most: Int
  /// The printed times that may turn out to be in the chosen period, in milliseconds.
  private let period: (from: Int64, to: Int64)
  private let isSelected: @Sendable (Event) -> Bool
  /// The latest event with a date, if it was outside the period.
  private var outside: (source: SourceID, arrival: Int)?

  /// A line without a date is of the same day as a dated one so many lines from it.
  private static let nearby = 1000

  init(_ options: AnalysisOptions, fewest: Int = 20_000, most: Int = 1_000_000) {
    self.fewest = fewest
    self.most = most
    period = (
      options.since.map { $0.milliseconds - ChosenPeriod.margin } ?? .min,
      options.until.map { $0.milliseconds + ChosenPeriod.margin } ?? .max
    )
    isSelected = options.isSelected
  }

  /// Filters the events from position `first` on.
  mutating func apply(to events: inout [Event], from first: Int, sources: [Source]) {
    var next = max(first, fewest)
    guard next < events.count else { return }
    for position in next..<events.count where isWanted(events[position], sources) {
      events.swapAt(next, position)
      next += 1
    }
    if next > most { isFull = true }
    events.removeSubrange(min(next, most)...)
  }

  /// Events that are not routine stay although they are not selected, because clocks are compared by them.
  private mutating func isWanted(_ event: Event, _ sources: [Source]) -> Bool {
    !isOutside(event, sources) && (event.kind.routine == .never || isSelected(event))
  }

  private mutating func isOutside(_ event: Event, _ sources: [Source]) -> Bool {
    if let stamp = event.stamp?.missing == .nothing ? event.stamp : event.outer, stamp.missing == .nothing {
      let isOutside = stamp.milliseconds < period.from || stamp.milliseconds > period.to
      outside = isOutside ? (event.source, event.arrival) : nil
      return isOutside
    }
    guard let outside, abs(event.arrival - outside.arrival) <= Self.nearby else { return false }
    return sources[event.source.index].input == sources[outside.source.index].input
  }
}
