import Correlation
import Model

struct TimeOrder {
  /// Each event's position in time order; nil if the analysis left it out.
  let places: [Int?]
  /// The events from this position on are dated in the future.
  let end: Int

  private let events: [TimedEvent]

  /// An event this far ahead of the present has a wrong date, in seconds.
  private static let farAhead = 3600.0
  /// Lines of several sources come out of order by less than this, in seconds.
  private static let disorder = 60.0

  init(_ result: AnalysisResult, of held: [Event], present: Instant?) {
    events = result.events
    places = result.places(of: held)
    let future = present.map { $0.advanced(bySeconds: Self.farAhead) }
    let end = future.flatMap { future in result.events.firstIndex { $0.at > future } } ?? result.events.count
    // If most are in the future, this machine's clock is wrong instead.
    self.end = end * 2 < result.events.count ? result.events.count : end
  }

  func instant(at place: Int) -> Instant {
    place < events.count ? events[place].at : Instant(milliseconds: .min / 2)
  }

  func place(of instant: Instant) -> Int { events.firstIndex { $0.at >= instant } ?? events.count }

  /// Whether the sources are interleaved and in time order, so that no older part of the log can follow.
  func isSettled(before first: Int) -> Bool {
    Writers(events[..<first]).overlap(in: Writers(events[first...])) && isInOrder(around: instant(at: first))
  }

  /// Whether at most one event in a hundred from before an instant arrived long after later ones.
  private func isInOrder(around instant: Instant) -> Bool {
    let limit = instant.advanced(bySeconds: Self.disorder)
    var isPast = false
    var late = 0
    for case let place? in places {
      if events[place].at >= limit { isPast = true }
      if isPast, events[place].at < instant { late += 1 }
    }
    return late * 100 <= places.count
  }
}

/// The sources in a part of a log, and for a collector's file the members and programs.
private struct Writers {
  private var sources: Set<SourceID> = []
  private var names: Set<String> = []

  init(_ events: ArraySlice<TimedEvent>) {
    for event in events.lazy.map(\.event) {
      sources.insert(event.source)
      // A server shares its file with its agent.
      if let name = event.role == .agent ? event[.name] : event.role == .server ? nil : event.component.name {
        names.insert(name)
      }
    }
  }

  /// Whether two or more write in both parts; with one, the files may simply have been concatenated.
  func overlap(in other: Writers) -> Bool {
    sources.intersection(other.sources).count >= 2 || names.intersection(other.names).count >= 2
  }
}
