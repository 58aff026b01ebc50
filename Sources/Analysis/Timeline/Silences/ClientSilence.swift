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
    return isAccountedFor(after: last.event) || takesTurnsToEnd(last) ? nil : last
  }

  package var isClientOverdue: Bool { overdueClient != nil }

  /// The regular writers that have fallen silent, however long ago, although the logs that they are in go on.
  package var silentProbes: [SteadyWriter] {
    let overdue: SourceID? = overdueClient?.source
    return tracks.clients.outsiders.writers.filter { writer in
      let isSilent: Bool =
        tracks.coverage.end(ofFileOf: writer.lastWrite.source) ?? writer.lastWriteAt
        > writer.lastWriteAt + max(writer.longestPause, Horizon.trouble)
      return writer.isRegular && isSilent && !isAccountedFor(after: writer.lastWrite)
        && overdue != writer.lastWrite.source
    }
  }

  /// Whether a client has failed after a write, or its container has ended.
  private func isAccountedFor(after write: Event) -> Bool {
    let container = log.name(of: write.source)
    let hasExited = log.occurrences.of(.runtimeExited).contains {
      $0.arrival > write.arrival && $0[.name]?.isContainer(ofSource: container) == true
    }
    let failures = log.occurrences.of(.clientFailed, .clientWriteFailed, .clientConnectFailed)
    return hasExited || failures.contains { $0.source == write.source && $0.arrival > write.arrival }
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
