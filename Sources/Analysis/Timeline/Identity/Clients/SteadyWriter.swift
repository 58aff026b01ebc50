import Algorithms
package import Model

/// The times in which one client has logged its writes without a break.
package struct SteadyWriter: Sendable {
  package let lastWrite: Event
  package let lastWriteAt: Instant
  /// Whether it writes at a fixed pace, as a probe does.
  let isRegular: Bool
  /// It has stopped if it logs nothing for longer, in seconds.
  let longestPause: Double
  /// In time order; the last one has no end if the next write is not overdue when the log ends.
  private let working: [Window]

  /// Nil for too few writes.
  init?(_ writes: [TimedEvent], logEnd: Instant) {
    guard let last = writes.last, writes.count >= ClientSources.fewestRetries else { return nil }
    let steps: [Double] = writes.adjacentPairs().filter { $1.event.folded == nil }.map { $1.at.seconds(since: $0.at) }
    let rhythm: Double = steps.median ?? Slack.stamp
    let onTime: Int = steps.count { abs($0 - rhythm) <= max(rhythm / 4, Slack.answer) }
    let longestPause: Double = max(rhythm * 3, rhythm + Slack.step)
    var working: [Window] = writes.chunked { $1.event.folded != nil || $1.at <= $0.at + longestPause }.map {
      Window(from: $0[$0.startIndex].at, to: $0.last?.at)
    }
    if logEnd <= last.at + longestPause { working[working.count - 1].to = nil }
    (lastWrite, lastWriteAt, isRegular) = (last.event, last.at, onTime * 2 >= steps.count)
    (self.longestPause, self.working) = (longestPause, working)
  }

  /// Whether it wrote before an instant, and went on after it.
  func works(at instant: Instant) -> Bool {
    working[..<working.partitioningIndex { $0.from > instant }].last?.contains(instant) == true
  }
}
