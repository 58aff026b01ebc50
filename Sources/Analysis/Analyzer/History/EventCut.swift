import Diagnosis
public import Model
public import Reading

/// Chooses the events of a long log to discard.
///
/// Mostly it is enough to reduce runs to their spans, and the log is still analysed as one. If too much has happened for
/// that, it is cut outside incidents; only an incident that fills all is cut, at best between two of its rounds.
public struct EventCut: Sendable {
  /// The analysis of all events, or of those before the cut if `isSplit`, without the events.
  private(set) var result: AnalysisResult
  /// Incidents that began before this instant are reported as in `result`.
  ///
  /// It is later than the cut, so that the first incident of the rest is reported with what came before it.
  private(set) var boundary = Instant(milliseconds: .min / 2)
  /// The time of the first event that is left, if older ones are discarded.
  private(set) var beginning = Instant(milliseconds: .min / 2)
  /// Whether the cut goes through an incident, whose rest is analysed apart.
  private(set) var isSplit = false
  private(set) var discarded: [EventPlace] = []
  /// Nothing is discarded from this instant on.
  public let recent: Instant
  private var runs: Runs

  /// The period whose repeated messages are discarded.
  var thinned: ClosedRange<Instant>? { runs.thinned }
  /// Whether the log still begins where it did.
  var isFold: Bool { !runs.folded.isEmpty }

  /// The number of events that always stay: fewer do not reliably show the members' roles.
  private static let fewestKept = 500

  /// Nil if there is nothing to discard yet.
  ///
  /// `present` is the current time for a live log, and nil if an older part of the log may follow.
  /// `incidentsLeft` analyses the events that a cut keeps, and `resultBefore` those before an instant.
  init?(
    _ result: AnalysisResult,
    of events: [Event],
    window: Int,
    present: Instant?,
    incidentsLeft: (EventCut) -> [Incident],
    resultBefore: (Instant) -> AnalysisResult
  ) {
    let order = TimeOrder(result, of: events, present: present)
    let fewest = min(Self.fewestKept, window / 2)
    let latest = order.end - min(max(order.end / 8, fewest), order.end / 2)
    let incidents = result.report.incidents
    let quiet = order.place(of: incidents.quietInstant(before: order.instant(at: latest)))
    // Discarding less than a quarter would bring the next compaction too soon.
    let earliest = max(1, order.end / 4)
    let isWorthwhile = quiet >= earliest
    guard present != nil || order.isSettled(before: isWorthwhile ? quiet : latest) else { return nil }

    self.result = result
    self.result.events = []
    (runs, recent) = (Runs(keeping: []), order.instant(at: latest))
    if !fold(events, order, before: latest, incidentsLeft) {
      let outages = incidents.flatMap(\.outages)
      let spells = result.pasts.flatMap(\.open).flatMap(\.spells)
      let lulls = [outages + spells, outages].map { order.place(of: $0.lull(before: order.instant(at: latest))) }
      // The first half of the kept events only serves as context for the incidents after it.
      let next = incidents.quietInstant(before: order.instant(at: order.end - (order.end - latest) / 2))
      isSplit = !isWorthwhile && next < order.instant(at: latest)
      let first = isWorthwhile ? quiet : lulls.first { isSplit && $0 >= earliest } ?? latest
      runs = Runs(keeping: order.places.map { $0 ?? -1 >= first })
      beginning = order.instant(at: first)
      boundary = max(beginning, next)
      if isSplit {
        self.result = resultBefore(boundary)
        self.result.events = []
      }
    }
    // An event dated in the future goes with the later lines of its source; a file that is only read ahead has none.
    var isPassed: Set<SourceID> = []
    for position in events.indices.reversed() where order.end < result.events.count {
      guard let place = order.places[position] else { continue }
      if !runs.isKept[position] { isPassed.insert(events[position].source) }
      if place >= order.end, isPassed.contains(events[position].source) { runs.isKept[position] = false }
    }
    discarded = zip(order.places, runs.isKept).compactMap { $1 ? nil : $0 }.sorted().map {
      EventPlace(result.events[$0].event, at: result.events[$0].at)
    }
  }

  /// False if that would leave too many events, or change an incident.
  private mutating func fold(
    _ events: [Event],
    _ order: TimeOrder,
    before end: Int,
    _ incidentsLeft: (EventCut) -> [Incident]
  ) -> Bool {
    let incidents = result.report.incidents
    let moments = incidents.filter { $0.endedAt ?? order.instant(at: 0) >= order.instant(at: 0) }.flatMap(\.moments)
    for foldsTrouble in [false, true] {
      runs = Runs(events, order, before: end, around: moments, foldsTrouble: foldsTrouble)
      if Runs.isEnough(events.count - runs.count, of: end),
        incidentsLeft(self).elementsEqual(incidents, by: { $0.hasTimes(of: $1) })
      {
        return true
      }
    }
    return false
  }

  /// Removes the elements of discarded events, which are those at `range`; later elements stay.
  public func shorten<Element>(_ elements: inout [Element], range: Range<Int>) {
    // Swapping avoids the reference counting of a copy.
    var next = 0
    for position in elements.indices where position >= range.count || runs.isKept[range.lowerBound + position] {
      elements.swapAt(next, position)
      next += 1
    }
    elements.removeSubrange(next...)
  }

  func shorten(events: inout [Event], range: Range<Int>) {
    for (position, run) in runs.folded where range.contains(position) {
      events[position - range.lowerBound] = events[position - range.lowerBound].telling(of: run)
    }
    shorten(&events, range: range)
  }

  /// Removes the discarded events and their clock readings, and returns the first arrival that is left.
  @discardableResult
  public func shorten(_ classified: inout Classified, range: Range<Int>) -> Int {
    let since = classified.events.count - range.count
    shorten(events: &classified.events, range: range)
    guard !isFold else {
      classified.readings.thin(beside: classified.events)
      return 0
    }
    let first = classified.events.dropLast(since).lazy.map(\.arrival).min() ?? 0
    classified.dropReadings(before: first)
    return first
  }
}

extension Classified {
  /// Keeps the last earlier reading of each source that logs later, since it shows whether the source was silent.
  mutating func dropReadings(before arrival: Int) {
    guard readings.contains(where: { $0.arrival < arrival }) else { return }
    let speaking = Set(readings.lazy.filter { $0.arrival >= arrival }.map(\.source))
    let earlier = readings.lazy.filter { $0.arrival < arrival }.map { ($0.source, $0.arrival) }
    let latest = Dictionary(earlier, uniquingKeysWith: max)
    readings.removeAll { reading in
      reading.arrival < arrival && (reading.arrival != latest[reading.source] || !speaking.contains(reading.source))
    }
  }

}
