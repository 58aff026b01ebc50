import Algorithms
import Model

/// Limits a client's outage to what its lines show, where successes may have been left out of the log.
struct OutageEdges {
  private let occurrences: Occurrences
  private let cuts: [LogCoverage.Period]
  /// Of a log with only the ends of each run of writes: the positions of writes whose run has lost one end.
  private var singles: Set<Int> = []

  init(_ occurrences: Occurrences, successes: [Occurrence], coverage: LogCoverage) {
    (self.occurrences, cuts) = (occurrences, coverage.cuts)
    guard successes.count <= 64, let (first, last) = successes.compactMap({ $0.integer(.rowID) }).minAndMax(),
      last - first > successes.count * 4
    else { return }
    let attempts = occurrences.of(.clientWriteSucceeded, .clientWriteFailed, .clientConnectFailed)
    singles = Set(attempts.split(whereSeparator: \.kind.isClientFailure).compactMap(\.only?.index))
  }

  func shownParts(of outage: ClientOutage) -> [ClientOutage] {
    guard !cuts.isEmpty || !singles.isEmpty else { return [outage] }
    guard !outage.failures.isEmpty else {
      let isRestLeftOut = outage.firstGood == nil && singles.contains(outage.lastGood?.index ?? -1)
      return isRestLeftOut || isCut(from: outage.lastGood, to: outage.firstGood) ? [] : [outage]
    }
    return outage.failures.chunked { !isCut(from: $0, to: $1) }.map { run in
      let (first, last) = (run[run.startIndex], run[run.endIndex - 1])
      var part = outage
      part.failures = Array(run)
      if first != outage.failures.first || !isLastSuccess(outage.lastGood, before: first) {
        (part.lastGood, part.heardFrom) = (nil, first.at)
      }
      if last != outage.failures.last || !isFirstSuccess(outage.firstGood, after: last) { part.heardUntil = last.at }
      return part
    }
  }

  private func isLastSuccess(_ success: Occurrence?, before failure: Occurrence) -> Bool {
    guard let success else { return true }
    let mayBeginItsRun = singles.contains(success.index) && failure.at > success.at + ClientTime.timeout
    return !mayBeginItsRun && !isCut(from: success, to: failure)
  }

  private func isFirstSuccess(_ success: Occurrence?, after failure: Occurrence) -> Bool {
    guard let success else { return true }
    let justBefore = Window(from: success.at - ClientTime.timeout, to: success.latest)
    let mayEndItsRun =
      singles.contains(success.index) && !justBefore.contains(failure.at)
      && !occurrences.contains(.leaderAcquired, .serverReady, .proxyServerUp, .poolerStarting, in: justBefore)
    return !mayEndItsRun && !isCut(from: failure, to: success)
  }

  private func isCut(from earlier: Occurrence?, to later: Occurrence?) -> Bool {
    guard let earlier, let later, later.folded == nil else { return false }
    let next = cuts[cuts.partitioningIndex { $0.lowerBound + Slack.step >= earlier.at }...].first
    return next.map { $0.upperBound - Slack.step <= later.at } ?? false
  }
}
