package import Model

/// The periods ("rounds") in which one recurring problem was present.
///
/// For outages and lasting trouble alike, this type decides whether a new round belongs to the same problem, and for
/// how long another round is expected.
package struct TroubleRounds: Hashable, Sendable {
  package private(set) var count: Int = 1
  package let began: Instant
  package private(set) var last: Window
  /// In seconds; nil after one round.
  package private(set) var longestPause: Double?

  package init(_ first: Window) { (began, last) = (first.from, first) }

  /// Nil if there are no windows; the windows must be in time order.
  package init?(all windows: [Window]) {
    guard let first = windows.first else { return nil }
    self.init(first)
    for window in windows.dropFirst() { append(TroubleRounds(window)) }
  }

  /// For rounds whose lines are no longer held, and of which only the longest pause is known.
  init(_ whole: Window, longestPause: Double?) {
    self.init(whole)
    (count, self.longestPause) = (longestPause == nil ? 1 : 2, longestPause)
  }

  /// Whether a trouble that begins at an instant is the return of one that has ended.
  package static func isReturn(at start: Instant, after end: Instant?) -> Bool {
    end.map { start <= $0 + Horizon.recurrence } ?? false
  }

  /// The seconds between the last round and one that begins at an instant.
  func pause(until start: Instant) -> Double { start.seconds(since: last.to ?? last.from) }

  package mutating func append(_ later: TroubleRounds) {
    longestPause = [longestPause, pause(until: later.began), later.longestPause].compactMap(\.self).max()
    (count, last) = (count + later.count, later.last)
  }

  /// Ends the last round, if it is open.
  package func closed(at end: Instant) -> TroubleRounds {
    var closed = self
    closed.last.to = last.to ?? end
    return closed
  }

  /// Whether the problem may still return; `usualPause` is assumed after a single round.
  package func isExpected(at now: Instant, usualPause: Double = Horizon.recurrence) -> Bool {
    let lastSeen = last.to ?? now
    return lastSeen.isDated && now < lastSeen + Horizon.probation(after: longestPause ?? usualPause)
  }
}
