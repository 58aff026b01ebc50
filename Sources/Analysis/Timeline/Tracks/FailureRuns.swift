import Algorithms
import Model

/// When the failures of one client, in time order, are one run, and when that run is over.
///
/// Most applications log no success. So their errors end only with a silence that is clearly longer than their pauses.
extension [Occurrence] {
  /// A client may wait for a timeout between two failures, in seconds.
  static var usualPause: Double { ClientTime.timeout + Slack.step }

  /// These failures, split into runs; with `logEnd`, a last failure may be the first of slower retries.
  func runs(until logEnd: Instant? = nil) -> [[Occurrence]] {
    runs(until: logEnd) { earlier, later in later.at <= earlier.at + Self.usualPause }
  }

  /// These failures, split at each pause that is neither short nor one of the client's retries.
  ///
  /// A client that retries every 30 s, in bursts or ever more slowly thus has one run.
  func runs(until logEnd: Instant? = nil, where isShort: (Occurrence, Occurrence) -> Bool) -> [[Occurrence]] {
    let pauses: [Pause] = self.pauses
    var (runs, start): ([[Occurrence]], Int) = ([], 0)
    for (number, pause) in pauses.enumerated() where !isShort(self[pause.end - 1], self[pause.end]) {
      let earlier: Pause? = number > 0 && pauses[number - 1].end > start ? pauses[number - 1] : nil
      if let earlier, pause.continues(earlier) { continue }
      if beginsSlowRetries(pauses[number...], after: self[start..<pause.end], logEnd: logEnd) { continue }
      runs.append(Array(self[start..<pause.end]))
      start = pause.end
    }
    return isEmpty ? [] : runs + [Array(self[start...])]
  }

  /// Whether the first of some pauses is followed by its like.
  ///
  /// A client that has failed fast for some time has more likely worked in that pause, so it takes two more.
  private func beginsSlowRetries(_ pauses: ArraySlice<Pause>, after run: ArraySlice<Occurrence>, logEnd: Instant?)
    -> Bool
  {
    guard let first = pauses.first, first.seconds <= Horizon.series + Slack.step, let began = run.first?.at, let last
    else {
      return false
    }
    let similar: Int = pauses.prefix(3).adjacentPairs().prefix { $1.continues($0) && $0.seconds <= 3 * $1.seconds }
      .count { _ in true }
    guard first.from > began + Pause.longestBurst else { return similar >= 1 }
    // Until the next retry is overdue, the log cannot tell.
    let isUndecided: Bool =
      similar == pauses.count - 1 && last.at <= (pauses.last?.to ?? last.at) + Pause.longestBurst
      && logEnd.map { $0 <= last.at + 2 * first.seconds + Slack.report } == true
    return similar >= 2 || isUndecided && Array(run).isLasting
  }

  /// After so many seconds without a further failure, a run is over.
  var lull: Double {
    guard let last else { return 0 }
    let recent: [Pause] = pauses.filter { $0.to + Swift.max($0.seconds, Horizon.calm) >= last.at }
    return Swift.min(2 * (recent.map(\.seconds).max() ?? 0) + Slack.report, ClientTime.longestWait)
  }

  /// When the next failure is due; nil unless the last pauses show a steady pace, as opposed to a back-off.
  var nextDue: Instant? {
    let recent: [Double] = pauses.suffix(2).map(\.seconds)
    guard recent.count == 2, recent[1] < 1.5 * recent[0], let last else { return nil }
    return last.at + Swift.max(recent[0], recent[1]) + Slack.stamp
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

    /// The errors of one retry come within this time, in seconds.
    static let longestBurst: Double = Slack.report

    /// Whether it follows one retry, and is no longer than a back-off would make it.
    func continues(_ earlier: Pause) -> Bool {
      from <= earlier.to + Self.longestBurst && seconds <= Swift.min(3 * earlier.seconds, ClientTime.longestWait)
    }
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
