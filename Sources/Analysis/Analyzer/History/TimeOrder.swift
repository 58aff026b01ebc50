import Algorithms
import Diagnosis
import Model

struct TimeOrder {
  /// Each event's position in time order; nil if the analysis left it out.
  let places: [Int?]
  /// The events from this position on are dated in the future.
  let end: Int

  let events: [TimedEvent]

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

  func place(of instant: Instant) -> Int { events.partitioningIndex { $0.at >= instant } }

  /// Whether the sources are interleaved and in time order, so that no older part of the log can follow.
  func isSettled(before first: Int) -> Bool {
    let isMixed = twoWrite(around: first) { $0.source } || twoWrite(around: first, Self.writer)
    return isMixed && isInOrder(around: instant(at: first))
  }

  /// Whether two or more write on both sides of a position; with one, the files may simply have been concatenated.
  private func twoWrite<Writer: Hashable>(around first: Int, _ writer: (Event) -> Writer?) -> Bool {
    var (earlier, later) = (Set<Writer>(), Set<Writer>())
    var both = 0
    // Going outwards from the position mostly finds them within a few events.
    for step in 0..<max(first, events.count - first) {
      if step < first, let one = writer(events[first - step - 1].event), earlier.insert(one).inserted {
        if later.contains(one) { both += 1 }
      }
      if first + step < events.count, let one = writer(events[first + step].event), later.insert(one).inserted {
        if earlier.contains(one) { both += 1 }
      }
      if both >= 2 { return true }
    }
    return false
  }

  /// The member or program, which tells the writers in a collector's file apart.
  private static func writer(of event: Event) -> String? {
    // A server shares its file with its agent.
    event.role == .agent ? event[.name] : event.role == .server ? nil : event.component.name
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
