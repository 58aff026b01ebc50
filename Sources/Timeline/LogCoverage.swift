import Algorithms
public import Model

/// When each source was heard; silence is evidence only while other sources go on speaking.
public struct LogCoverage: Sendable {
  public typealias Period = ClosedRange<Instant>

  /// The point at which a file begins later, or ends earlier, than the others.
  public enum Cut {
    case beginning(Instant)
    case end(Instant)
  }

  /// Three rounds of Patroni's default loop, in seconds: a cluster whose logs are there is not silent for longer.
  private static let longestPause = 30.0
  /// A silence of all sources is a gap from this length on, in seconds.
  static let shortestGap = 60.0

  private let bySource: [Hearing]
  /// All sources but the clients, whose silence may be an outage.
  private let witnesses: Hearing
  /// The file or pipe of each source.
  private let inputs: [Int]
  private let sourcesByInput: [Int: [Int]]
  private let whole: Period
  /// Where no source speaks although they did beside it, as between two excerpts that were joined.
  public let gaps: [Period]

  init(_ chronology: Chronology, _ contents: [SourceContent], sources: [Source], whole: Period) {
    let bySource = chronology.sightings.enumerated().map { index, times in
      Hearing(times: times, thinned: chronology.spoken[SourceID(index)] ?? [])
    }
    self.bySource = bySource
    self.whole = whole
    inputs = sources.map(\.input)
    sourcesByInput = Dictionary(grouping: sources.indices) { sources[$0].input }
    witnesses = Hearing(merging: zip(contents, bySource).filter { !$0.0.isClients }.map(\.1))
    let all = contents.contains(where: \.isClients) ? Hearing(merging: bySource) : witnesses
    gaps = all.silences(ofAtLeast: Self.shortestGap).filter { silence in
      all.isBusy(in: silence.lowerBound - silence.seconds...silence.lowerBound)
    }
  }

  // MARK: - One source

  /// The times at which a source logged something, about one per second.
  public func times(of source: SourceID) -> [Instant] { bySource[source]?.times ?? [] }

  /// Silences of a source that last over 15 s, and five times as long as its usual pause.
  public func silences(of source: SourceID) -> [Period] {
    guard let hearing = bySource[source], hearing.times.count > 5 else { return [] }
    let long = hearing.silences(ofAtLeast: PatroniDefaults.lateRound + Slack.tick)
    guard !long.isEmpty else { return [] }
    // The steps between thinned times are no pauses, and would make a real one seem usual.
    let short = hearing.times.adjacentPairs().map { $1.seconds(since: $0) }.filter { $0 <= PatroniDefaults.lateRound }
    let usual = (short + long.map(\.seconds)).median ?? 0
    return long.filter { $0.seconds > usual * 5 }
  }

  /// Where a source begins or ends inside one of the periods; `hasBegun` says that it has lines in an earlier part.
  ///
  /// Only a source with a file of its own can be cut: the sources of one file begin and end together.
  public func cut(of source: SourceID, during periods: [Window], hasBegun: Bool = false) -> Cut? {
    guard let first = times(of: source).first, let last = times(of: source).last, let input = inputs[source],
      sourcesByInput[input]?.count == 1, sourcesByInput.count > 1
    else { return nil }
    let isLate = !hasBegun && first.seconds(since: whole.lowerBound) > Self.longestPause
    let isEarly = whole.upperBound.seconds(since: last) > Self.longestPause
    for period in periods {
      let end = period.to ?? whole.upperBound
      if isLate, first > period.from + Slack.stamp, first < end { return .beginning(first) }
      if isEarly, last > period.from, last < end { return .end(last) }
    }
    return nil
  }

  // MARK: - One line

  /// For how long the sources of the same file went on after a line, in seconds.
  public func silence(after line: Occurrence) -> Double {
    let neighbours = inputs[line.source].flatMap { sourcesByInput[$0] } ?? []
    return neighbours.compactMap { times(of: SourceID($0)).last }.max()?.seconds(since: line.at) ?? 0
  }

  /// When the file of a line ends; without a line, nothing was heard.
  public func end(of line: Occurrence?) -> Instant { line.map { $0.at + silence(after: $0) } ?? Window.always.from }

  /// Whether a line has a time, its own or that of the log around it; pasted text only has a place in the order.
  public func hasTime(_ line: Occurrence) -> Bool {
    let event = line.event
    if event.stamp != nil || event.outer != nil { return true }
    guard line.role != .operation else { return false }
    let isEnclosed = whole.lowerBound < line.at && line.at < whole.upperBound && line.uncertainty < Self.shortestGap
    return isEnclosed || !times(of: line.source).isEmpty
  }

  // MARK: - The silence of a client

  /// The part of a client's pause in which no other source was heard either, if that is half of it or more.
  func unwitnessed(in pause: Period) -> Period? {
    let longest = witnesses.silences(ofAtLeast: Self.longestPause, touching: pause).map { $0.clamped(to: pause) }
      .max { $0.seconds < $1.seconds }
    return longest.flatMap { $0.seconds * 2 >= pause.seconds ? $0 : nil }
  }

  /// The same, if it is too long for a client that merely waits for its timeout.
  func gap(in pause: Period) -> Period? {
    guard pause.seconds >= Self.shortestGap else { return nil }
    return unwitnessed(in: pause).flatMap { $0.seconds >= Self.shortestGap ? $0 : nil }
  }
}

/// When one source, or any of several, wrote lines.
private struct Hearing {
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

extension ClosedRange<Instant> {
  public var seconds: Double { upperBound.seconds(since: lowerBound) }
}
