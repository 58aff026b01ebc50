import Algorithms
import Model

extension Observations {
  /// The first failure to archive a WAL file that keeps failing for a minute or more, up to the end of the log.
  public var stuckArchiving: Occurrence? {
    let failures = occurrences.of(.faultArchiving)
    guard let last = failures.last(where: { $0[.segment] != nil }) else { return nil }
    let tries = failures.filter { $0[.segment] == last[.segment] && $0.member == last.member }
    // Successes are not logged, but the archiver tries again a minute after it gave up.
    let pause = tries.adjacentPairs().suffix(3).reduce(ServerTime.archiveRetry) {
      max($0, $1.1.at.seconds(since: $1.0.at))
    }
    guard let first = tries.first, last.at.seconds(since: first.at) >= ServerTime.archiveRetry,
      lastAt.seconds(since: last.at) <= min(pause, Horizon.lately) + ServerTime.archiveAttempts
    else { return nil }
    return first
  }
}
