import Algorithms
public import Model

/// Which periods of which programs the input covers.
///
/// It is computed before the tracks, and every rule that reads something from a missing line asks it first.
public struct LogCoverage: Sendable {
  public typealias Period = ClosedRange<Instant>

  /// Why no source has a line although a round of Patroni was due.
  enum Interruption {
    case cut
    /// A standstill of the whole machine or a filter would leave the same lines as a cut.
    case possibleCut
  }

  /// Three rounds of Patroni's default loop, in seconds: a cluster whose logs are there is not silent for longer.
  private static let longestPause = 30.0
  /// A silence of all sources is a gap from this length on, in seconds.
  static let shortestGap = 60.0

  private let bySource: [Hearing]
  /// All sources but the clients, whose silence may be an outage.
  private let witnesses: Hearing
  let sources: [Source]
  private let sourcesByInput: [Int: [Int]]
  private let endsOfInputs: [Int: Instant]
  let whole: Period
  let timing: Timing
  let routine: RoutineLines
  package let inFiles: FileLogging
  /// Long silences of all sources after a time with lines, as between two excerpts that were joined.
  public let gaps: [Period]
  /// Periods, also short ones, that were cut out of all sources: a round of Patroni was due, and no stall explains it.
  let cuts: [Period]
  private let possibleCuts: [Period]

  init(_ log: IdentifiedLog) {
    let (chronology, contents, sources) = (log.chronology, log.contents, log.sources)
    whole = log.firstAt...max(log.firstAt, log.lastAt)
    let routine = RoutineLines(log.occurrences, whole: whole, isSearched: sources.contains(where: \.isSearched))
    let timing = Timing(log.occurrences, routine: routine, configured: log.configuration)
    (self.routine, self.timing, self.sources) = (routine, timing, sources)
    inFiles = FileLogging(log, routine: routine)
    let bySource = chronology.sightings.enumerated().map { index, times in
      Hearing(times: times, thinned: chronology.spoken[SourceID(index)] ?? [])
    }
    self.bySource = bySource
    sourcesByInput = Dictionary(grouping: sources.indices) { sources[$0].input }
    let ends: [(Int, Instant)] = zip(sources, bySource).compactMap { source, heard in
      heard.times.last.map { (source.input, $0) }
    }
    endsOfInputs = Dictionary(ends, uniquingKeysWith: max)
    witnesses = Hearing(merging: zip(contents, bySource).filter { !$0.0.isClients }.map(\.1))
    let all = contents.contains(where: \.isClients) ? Hearing(merging: bySource) : witnesses
    gaps = all.silences(ofAtLeast: Self.shortestGap).filter { silence in
      all.isBusy(in: silence.lowerBound - silence.seconds...silence.lowerBound)
    }
    let long = all.silences(ofAtLeast: max(Horizon.task, timing.round + Slack.client))
    let byInterruption = Dictionary(grouping: long) { routine.interruption(during: $0, hearings: bySource) }
    (cuts, possibleCuts) = (byInterruption[.cut] ?? [], byInterruption[.possibleCut] ?? [])
  }

  func hasCut(in window: Window) -> Bool { Self.has(cuts, in: window) }

  /// Whether lines may be missing in a time, so that it cannot prove that no write was lost.
  package func mayHaveCut(in window: Window) -> Bool { hasCut(in: window) || Self.has(possibleCuts, in: window) }

  private static func has(_ periods: [Period], in window: Window) -> Bool {
    guard let next = periods[periods.partitioningIndex { $0.upperBound >= window.from }...].first else { return false }
    return window.overlaps(Window(from: next.lowerBound, to: next.upperBound))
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

  /// The time of a source's first line, if that is more than `seconds` after the beginning of the log.
  func lateStart(of source: SourceID, by seconds: Double = longestPause) -> Instant? {
    times(of: source).first.flatMap { $0 > whole.lowerBound + seconds ? $0 : nil }
  }

  /// The last time of a source that ends long before the log; nil if it does not.
  func earlyEnd(of source: SourceID) -> Instant? {
    times(of: source).last.flatMap { $0 + Self.longestPause < whole.upperBound ? $0 : nil }
  }

  /// Whether the source has a file of its own beside others, which may have been copied at another moment.
  func isApart(_ source: SourceID) -> Bool {
    sourcesByInput.count > 1 && sources[source].flatMap { sourcesByInput[$0.input] }?.count == 1
  }

  // MARK: - One line

  /// For how long the sources of the same file went on after a line, in seconds.
  public func silence(after line: Occurrence) -> Double {
    end(ofFileOf: line.source)?.seconds(since: line.at) ?? 0
  }

  /// The last time of any source in the same file; a block of a post ends with its own last line.
  func end(ofFileOf source: SourceID) -> Instant? {
    if isBlock(source) { return times(of: source).last }
    return sources[source].flatMap { endsOfInputs[$0.input] }
  }

  /// When the file of a line ends; without a line, nothing was heard.
  public func end(of line: Occurrence?) -> Instant { line.map { $0.at + silence(after: $0) } ?? Window.always.from }

  /// Whether a line has a time, its own or that of the log around it; pasted text only has a place in the order.
  public func hasTime(_ line: Occurrence) -> Bool {
    let event = line.event
    if event.stamp != nil || event.outer != nil { return true }
    guard line.role != .operation, line.isPlaced else { return false }
    // An exit gets the time of the line before it, which may be the first one.
    let hasLineBefore = whole.lowerBound < line.at || line.latest > line.at + Slack.stamp
    let isEnclosed = hasLineBefore && line.at < whole.upperBound && line.uncertainty < Self.shortestGap
    return isEnclosed || !times(of: line.source).isEmpty
  }

  // MARK: - The silence of a client

  /// The part of a client's pause in which no other source was heard either, if that is half of it or more.
  func unwitnessed(in pause: Period) -> Period? {
    let longest = witnesses.silences(ofAtLeast: Self.longestPause, touching: pause).map { $0.clamped(to: pause) }
      .max { $0.seconds < $1.seconds }
    return longest.flatMap { $0.seconds * 2 >= pause.seconds ? $0 : nil }
  }

  /// The unwitnessed part of a pause, if it is too long for a client that merely waits for its timeout.
  func gap(in pause: Period) -> Period? {
    guard pause.seconds >= Self.shortestGap else { return nil }
    return unwitnessed(in: pause).flatMap { $0.seconds >= Self.shortestGap ? $0 : nil }
  }
}

extension ClosedRange<Instant> {
  public var seconds: Double { upperBound.seconds(since: lowerBound) }
}
