import Algorithms
import Model

/// Finds the answers of a working server that leave a client unable to write all the same.
///
/// One refused login or row is the client's own matter. It is an incident if the client had worked and keeps failing.
struct ServerAnswers {
  /// In time order.
  let lasting: [TimedEvent]

  /// `lines` are one client's attempts.
  init(in lines: [TimedEvent], logsWrites: Bool) {
    let stretches = lines.split { logsWrites && !$0.event.kind.isClientFailure }
    lasting = stretches.flatMap { failures -> [TimedEvent] in
      let hadWritten: Bool = logsWrites && failures.startIndex > lines.startIndex
      let answers: [TimedEvent] = failures.filter(\.event.isAnswerOfServer)
      return hadWritten && Self.keepComing(answers) ? answers : Self.afterOutage(in: failures)
    }
  }

  private static func keepComing(_ answers: [TimedEvent]) -> Bool {
    guard let first = answers.first, let last = answers.last else { return false }
    return answers.count >= ClientSources.fewestFailures && last.at >= first.at + Horizon.trouble
  }

  /// The refused logins that directly follow failed connections, as when a new primary has another `pg_hba.conf`.
  private static func afterOutage(in lines: ArraySlice<TimedEvent>) -> [TimedEvent] {
    let failures: [TimedEvent] = lines.filter(\.event.kind.isClientFailure)
    guard let first = failures.firstIndex(where: \.event.isRefusedLogin), first > 0 else { return [] }
    let following = failures[(first - 1)...].adjacentPairs().prefix { earlier, later in
      later.event.folded != nil || later.at <= earlier.at + Horizon.series
    }
    return failures[first - 1].event.isAnswerOfServer ? [] : following.map(\.1).filter(\.event.isRefusedLogin)
  }
}
