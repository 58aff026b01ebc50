import Algorithms
import Model

/// When one source, or any of several, wrote lines.
struct Hearing {
  /// Sorted.
  var times: [Instant]
  /// Periods with more lines than times were kept; sorted, and without overlap.
  var thinned: [LogCoverage.Period]

  /// The silences between its lines.
  func silences(ofAtLeast seconds: Double) -> [LogCoverage.Period] { silences(ofAtLeast: seconds, between: times) }

  /// The silences that reach into a period, with the endless ones before the first line and after the last.
  func silences(ofAtLeast seconds: Double, touching period: LogCoverage.Period) -> [LogCoverage.Period] {
    let first = times.partitioningIndex { $0 > period.lowerBound }
    let end = max(first, times.partitioningIndex { $0 >= period.upperBound })
    let before = times[..<first].last ?? period.lowerBound - seconds
    let after = times[end...].first ?? period.upperBound + seconds
    return silences(ofAtLeast: seconds, between: [before] + times[first..<end] + [after])
  }

  /// Whether there are at least three lines in a period.
  func isBusy(in period: LogCoverage.Period) -> Bool {
    times.partitioningIndex { $0 > period.upperBound } - times.partitioningIndex { $0 >= period.lowerBound } >= 3
      || isThinned(period)
  }

  private func silences(ofAtLeast seconds: Double, between times: [Instant]) -> [LogCoverage.Period] {
    times.adjacentPairs().filter { $1.seconds(since: $0) >= seconds && !isThinned($0 + Slack.stamp...$1 - Slack.stamp) }
      .map { $0...$1 }
  }

  private func isThinned(_ period: LogCoverage.Period) -> Bool {
    thinned[thinned.partitioningIndex { $0.upperBound >= period.lowerBound }...].first?.overlaps(period) ?? false
  }
}

extension Hearing {
  init(merging all: [Hearing]) {
    self.init(times: all.flatMap(\.times).sorted(), thinned: [])
    for period in all.flatMap(\.thinned).sorted(by: { $0.lowerBound < $1.lowerBound }) {
      if let last = thinned.last, last.overlaps(period) {
        thinned[thinned.count - 1] = last.lowerBound...max(last.upperBound, period.upperBound)
      } else {
        thinned.append(period)
      }
    }
  }
}
