import Algorithms
import Model

/// When the failures of one client, in time order, are one run, and when that run is over.
///
/// Most applications log no success. So their errors end only with a silence that is clearly longer than their pauses.
extension [Occurrence] {
  /// A client may wait for a timeout between two failures, in seconds.
  static var usualPause: Double { ClientTime.timeout + Slack.step }

  /// These failures, split into runs.
  var runs: [[Occurrence]] { runs { earlier, later in later.at <= earlier.at + Self.usualPause } }

  /// These failures, split where a pause is neither short nor like the one before or after it.
  ///
  /// A client that retries every 30 s, in bursts or ever more slowly thus has one run.
  func runs(where isShort: (Occurrence, Occurrence) -> Bool) -> [[Occurrence]] {
    let pauses: [Pause] = self.pauses
    var (runs, start): ([[Occurrence]], Int) = ([], 0)
    for (number, pause) in pauses.enumerated() where !isShort(self[pause.end - 1], self[pause.end]) {
      let earlier: Pause? = number > 0 && pauses[number - 1].end > start ? pauses[number - 1] : nil
      let later: Pause? = number + 1 < pauses.count ? pauses[number + 1] : nil
      let backsOff: Bool = earlier.map { pause.continues($0) } ?? false
      let beginsSlowly: Bool =
        later.map { pause.seconds <= Horizon.series + Slack.step && pause.resembles($0) } ?? false
      guard !backsOff, !beginsSlowly else { continue }
      runs.append(Array(self[start..<pause.end]))
      start = pause.end
    }
    return isEmpty ? [] : runs + [Array(self[start...])]
  }

  /// After so many seconds without a further failure, a run is over.
  var lull: Double {
    guard let last else { return 0 }
    let recent: [Pause] = pauses.filter { $0.to + Swift.max($0.seconds, Horizon.calm) >= last.at }
    return Swift.min(2 * (recent.map(\.seconds).max() ?? 0) + Slack.report, ClientTime.longestWait)
  }

  /// Whether a client has failed so often and for so long that it is no single broken connection.
  var isLasting: Bool {
    guard let first, let last else { return false }
    return lineCount >= ClientSources.fewestFailures && last.at >= first.at + Horizon.delay
  }

  /// A time between two bursts of failures.
  private struct Pause {
    let from: Instant
    let to: Instant
    /// The position of the failure after it.
    let end: Int

    var seconds: Double { to.seconds(since: from) }

    /// Whether it follows a short burst, and is no longer than a back-off would make it.
    func continues(_ earlier: Pause) -> Bool {
      from.seconds(since: earlier.to) < earlier.seconds
        && seconds <= Swift.min(3 * earlier.seconds, ClientTime.longestWait)
    }

    func resembles(_ later: Pause) -> Bool { later.continues(self) && seconds <= 3 * later.seconds }
  }

  private var pauses: [Pause] {
    indices.dropFirst().compactMap { end in
      let (earlier, later) = (self[end - 1], self[end])
      let isPause: Bool = later.folded == nil && later.at > earlier.at + Slack.printedAge
      return isPause ? Pause(from: earlier.at, to: later.at, end: end) : nil
    }
  }
}

extension ClusterTracks {
  /// Whether a client's run of failures lasts to the end of the log.
  package func keepsFailing(_ run: [Occurrence]) -> Bool {
    guard let last = run.last, run.isLasting else { return false }
    return log.lastAt <= last.at + run.lull
  }
}
