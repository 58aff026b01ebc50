package import Model

/// One time without writes.
package struct WriteOutage: Hashable, Sendable, Timed {
  package var window: Window
  /// Nil if only the links show it.
  package var client: ClientOutage?
  /// In the order in which they broke; empty if no line shows why a client failed.
  package var breaks: [LinkBreak]
  /// The failures in it of clients that log no writes.
  package var errors: [Occurrence] = []

  package var at: Instant { window.from }

  /// By then writes had certainly stopped.
  package var onset: Instant {
    guard let client else { return breaks.map { $0.window.from + $0.doubt }.min() ?? at }
    return [client.lastGood.map { $0.latest + 2 * client.rhythm }, client.failures.first?.latest].compactMap(\.self)
      .min() ?? at
  }

  /// The seconds for which some link was certainly broken, or clients failed.
  package func certainSeconds(in observations: Observations) -> Double {
    let end = window.to ?? observations.lastAt
    var parts = breaks.map { part in
      let to = min(part.window.to ?? end, end)
      return min(max(at, part.window.from + part.doubt), to).milliseconds..<to.milliseconds
    }
    for seen in [errors, client?.failures ?? []] {
      guard let first = seen.first, let last = seen.last else { continue }
      parts.append(min(first.latest, last.earliest).milliseconds..<last.earliest.milliseconds)
    }
    let certain = Double(RangeSet(parts).ranges.reduce(0) { $0 + $1.count }) / 1000
    // An edge in the log may be off by a second, but the log's own edges are not.
    let isCut = window.to == nil || beganUnseen(in: observations)
    return max(0, min(certain, end.seconds(since: at) - (isCut ? 0 : Slack.stamp)))
  }

  private func beganUnseen(in observations: Observations) -> Bool {
    at.seconds(since: observations.firstAt) < Slack.report && !observations.showsCluster(before: at)
      && breaks.first?.by?.endsWork != true
  }
}
