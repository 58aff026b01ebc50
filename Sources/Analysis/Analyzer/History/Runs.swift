import Algorithms
import Diagnosis
import Model
import Reading

/// Reduces each run of like events to its span: its first and last events, which tell how many lay between.
struct Runs: Sendable {
  /// By position in the event array.
  var isKept: [Bool]
  /// What was dropped just before a kept event, by its position.
  private(set) var folded: [Int: FoldedRun] = [:]
  /// The time in which events other than routine ones were dropped.
  private(set) var thinned: ClosedRange<Instant>?

  /// So many routine events stay at each end of a run.
  private static let edge = 8
  /// The seconds around each moment of an incident in which events stay.
  private static let margin = 60.0

  private struct RunKey: Hashable {
    let source: SourceID
    let message: String
    let subject: Int

    init(_ event: Event) {
      (source, message) = (event.source, event.message)
      var subject = Hasher()
      for field in Self.naming where event.kind.routine != .rhythmic {
        if let name = event[field] { subject.combine(name) }
      }
      if event.kind == .remark || event.concernsRules { subject.combine(event.text.wording) }
      self.subject = subject.finalize()
    }

    private static let naming: [Field] = [.name, .leader, .server, .reason]

    /// The subject is a hash already.
    func hash(into hasher: inout Hasher) { hasher.combine(subject &+ source.index &* 64 &+ message.utf8.count) }
  }

  /// Drops nothing.
  init(keeping isKept: [Bool]) { self.isKept = isKept }

  /// Folds the events before the place `end`: routine ones, and with `foldsTrouble` all that repeat.
  init(_ events: [Event], _ order: TimeOrder, before end: Int, around moments: [Instant], foldsTrouble: Bool) {
    isKept = order.places.map { $0 != nil }
    var isNear = [Bool](repeating: false, count: end)
    for moment in moments {
      // A flood, or a clock that stands still, has any number of events within the margin.
      let (place, most) = (order.place(of: moment), end / 16)
      let first = max(order.place(of: moment - Self.margin), place - most)
      var last = min(order.place(of: moment + Self.margin), place + most, end)
      // A loop that broke off at a heartbeat would seem to have ended.
      last = (last..<end).prefix(Self.edge).first { !order.events[$0].event.isRoutine }.map { $0 + 1 } ?? last
      for place in min(first, last)..<last { isNear[place] = true }
    }
    guard Self.isEnough(isNear.count { !$0 }, of: end) else { return }
    let old = events.indices.filter { order.places[$0] ?? end < end }.sorted {
      order.places[$0] ?? 0 < order.places[$1] ?? 0
    }
    let all = Dictionary(grouping: old) { RunKey(events[$0]) }.values.filter { $0.count > 2 * Self.edge }
    func time(_ position: Int) -> Instant { order.instant(at: order.places[position] ?? 0) }
    // The messages of a loop must break off together, or the one that goes on would seem to end it.
    let edge = foldsTrouble ? 1 : Self.edge
    func fold(_ series: [Int], isBroken: (Int, Int) -> Bool) {
      for run in series.chunked(by: { !isNear[order.places[$1] ?? 0] && !isBroken($0, $1) }) {
        let inner = run.dropFirst(edge).dropLast(edge)
        guard let first = inner.first, case let next = run[inner.endIndex] else { continue }
        for position in inner { isKept[position] = false }
        folded[next] = FoldedRun(
          count: (inner + [next]).reduce(inner.count) { $0 + (events[$1].folded?.count ?? 0) },
          milliseconds: time(next).milliseconds - time(first).milliseconds + (events[first].folded?.milliseconds ?? 0)
        )
        guard !events[first].isRoutine else { continue }
        thinned =
          min(thinned?.lowerBound ?? time(first), time(first))...max(thinned?.upperBound ?? time(next), time(next))
      }
    }
    for series in all where foldsTrouble && !events[series[0]].isRoutine { fold(series) { _, _ in false } }
    // The next routine lines of a source show that its trouble has passed.
    let troubles = Dictionary(grouping: old.filter { isKept[$0] && events[$0].interruptsRoutine }) { events[$0].source }
    for series in all where events[series[0]].isRoutine {
      func pause(_ earlier: Int, _ later: Int) -> Double {
        time(later).seconds(since: time(earlier)) - Double(events[later].folded?.milliseconds ?? 0) / 1000
      }
      let first = events[series[0]]
      let hasRhythm = first.kind.routine == .rhythmic || first.kind.routine == .repeating
      let usual = series.adjacentPairs().map(pause).median ?? 0
      let longest = max(2 * usual, usual + 1 + Double(first.stamp?.resolution ?? 0) / 1000)
      let interruptions = troubles[first.source, default: []].map(time)
      fold(series) { earlier, later in
        hasRhythm
          && (pause(earlier, later) > longest
            || interruptions.first(after: time(earlier)).map { $0 <= time(later) } ?? false)
      }
    }
  }

  /// Dropping fewer would bring the next compaction too soon.
  static func isEnough(_ dropped: Int, of all: Int) -> Bool { dropped * 3 >= all * 2 }

  var count: Int { isKept.count { $0 } }
}

extension Event {
  fileprivate var isRoutine: Bool {
    kind != .remark && ![.never, .sporadic].contains(kind.routine(reason: self[.reason]))
  }

  fileprivate var interruptsRoutine: Bool { (role == .agent || role == .client) && !isRoutine }
}

extension [ClockReading] {

  /// Reduces them to those that show a source's dates, its longest pauses, and the time beside each kept event.
  mutating func thin(beside events: [Event]) {
    // Of each source, so many stay evenly spread, so many at the end, and both ends of so many pauses.
    let share = Swift.min(256, Swift.max(16, events.count / 8))
    let arrivals = Dictionary(grouping: events, by: \.source).mapValues { $0.map(\.arrival).sorted() }
    var isKept = [Bool](repeating: true, count: count)
    for (source, own) in Dictionary(grouping: indices, by: { self[$0].source }) where own.count > 2 * share {
      let steps = own.adjacentPairs().map { self[$1].milliseconds(since: self[$0]) }
      let pauses = zip(steps, own.dropFirst()).map { self[$1].followsOthers ? 0 : $0 }
      let usual = pauses.sorted(by: >)[share]
      // A clock without a date shows its days only if it is read several times in each.
      let spread = Swift.min(steps.reduce(0, +) / Int64(share), 4 * 3_600_000)
      var (beside, passed) = (arrivals[source, default: []][...], Int64(0))
      for place in own.indices.dropFirst().dropLast(share) {
        beside = beside.drop { $0 <= self[own[place - 1]].arrival }
        passed += steps[place - 1]
        if passed + steps[place] > spread || Swift.max(pauses[place - 1], pauses[place]) > usual
          || beside.first ?? .max < self[own[place + 1]].arrival
        {
          passed = 0
        } else {
          (isKept[own[place]], self[own[place + 1]].followsOthers) = (false, true)
        }
      }
    }
    self = zip(self, isKept).filter(\.1).map(\.0)
  }
}

extension ClockReading {
  fileprivate func milliseconds(since earlier: ClockReading) -> Int64 {
    guard let from = (earlier.outer ?? earlier.stamp)?.milliseconds, let own = outer ?? stamp else { return 0 }
    return abs(own.wallTime(near: from) - from)
  }
}
