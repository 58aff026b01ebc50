import Algorithms
import Model

/// Limits a client's outage to what its lines show, where successes may have been left out of the log.
struct OutageEdges {
  private let occurrences: Occurrences
  private let cuts: [LogCoverage.Period]
  /// If the log keeps only the first and last write of each run: the positions of writes that are alone in their run.
  private var loneWrites: Set<Int> = []

  init(_ occurrences: Occurrences, successes: [Occurrence], coverage: LogCoverage) {
    (self.occurrences, cuts) = (occurrences, coverage.cuts)
    guard successes.count <= 64, let (first, last) = successes.compactMap({ $0.integer(.rowID) }).minAndMax(),
      last - first > successes.count * 4 || coverage.routine.areThinned
    else { return }
    let attempts = occurrences.of(.clientWriteSucceeded, .clientWriteFailed, .clientConnectFailed)
    loneWrites = Set(attempts.split(whereSeparator: \.kind.isClientFailure).compactMap(\.only?.index))
  }

  func shownParts(of outage: ClientOutage) -> [ClientOutage] {
    guard !cuts.isEmpty || !loneWrites.isEmpty else { return [outage] }
    guard !outage.failures.isEmpty else {
      let isRestLeftOut = outage.firstGood == nil && loneWrites.contains(outage.lastGood?.index ?? -1)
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
    let mayBeginItsRun = loneWrites.contains(success.index) && failure.at > success.at + ClientTime.timeout
    return !mayBeginItsRun && !isCut(from: success, to: failure)
  }

  private func isFirstSuccess(_ success: Occurrence?, after failure: Occurrence) -> Bool {
    guard let success else { return true }
    let justBefore = Window(from: success.at - ClientTime.timeout, to: success.latest)
    let mayEndItsRun =
      loneWrites.contains(success.index) && !justBefore.contains(failure.at)
      && !occurrences.contains(.leaderAcquired, .serverReady, .proxyServerUp, .poolerStarting, in: justBefore)
    return !mayEndItsRun && !isCut(from: failure, to: success)
  }

  private func isCut(from earlier: Occurrence?, to later: Occurrence?) -> Bool {
    guard let earlier, let later, later.folded == nil else { return false }
    let next = cuts[cuts.partitioningIndex { $0.lowerBound + Slack.step >= earlier.at }...].first
    return next.map { $0.upperBound - Slack.step <= later.at } ?? false
  }
}
