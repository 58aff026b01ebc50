import Algorithms
import Model

extension Silences {
  /// The last write of a regular client that has been silent since, although the log that it is in goes on.
  ///
  /// A client that hangs logs nothing. After the usual limits of such a wait, it is taken for stopped.
  var overdueClient: Occurrence? {
    guard let last = log.occurrences.last(.clientWriteSucceeded, .clientWriteFailed, .clientConnectFailed),
      last.kind == .clientWriteSucceeded, tracks.clients.writesSucceeded.count >= ClientSources.fewestRetries,
      case let silence = tracks.coverage.silence(after: last), silence > tracks.clients.longestPause,
      silence <= Horizon.recent
    else { return nil }
    let container = log.name(of: last.source)
    let hasExited = log.lastExits.contains {
      $0.index > last.index && $0[.name]?.isContainer(ofSource: container) == true
    }
    let isHeard = tracks.clients.answeredRuns.contains {
      $0.last?.source == last.source && ($0.last?.index ?? -1) > last.index
    }
    return hasExited || isHeard || takesTurnsToEnd(last) ? nil : last
  }

  /// Whether a client's lines alternate with others up to the end of their stream, so that only its clock is behind.
  private func takesTurnsToEnd(_ last: Occurrence) -> Bool {
    let later = log.occurrences.all.after(last.at).filter { $0.source != last.source }
    let silence = Window(from: last.at, to: log.lastAt - tracks.clients.longestPause)
    guard let earlier = tracks.clients.writesSucceeded.last(upTo: last.at - tracks.timing.lateRound),
      let newest = later.last
    else { return false }
    return newest.arrival > earlier.arrival && later.contains { $0.arrival < last.arrival }
      && later.within(silence).allSatisfy { $0.arrival < last.arrival }
  }
}
