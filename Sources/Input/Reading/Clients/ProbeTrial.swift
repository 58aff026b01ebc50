/// Counts a stretch of a source's lines, to decide whether the source is a probe whose every line is worth reading.
///
/// An application's requests can be as steady as a probe's attempts. But they are more, and of many kinds.
struct ProbeTrial {
  /// What a line says of an attempt.
  enum Outcome { case written, failed }

  /// Lines in the words of a driver or of psql.
  var answers = 0
  private var lines = 0
  private var words = 0
  private var failures = 0
  /// The latest write's line, and its distance from the write before.
  private var lastWrite = (line: 0, distance: 0)
  /// Lines in rounds from one write to the next that are as long as the round before.
  private var linesInRounds = 0
  private var first: Int64?
  private var last: Int64?

  /// The lines in a stretch; twice as many if they have no times.
  static let length = 5000
  /// The least average time between two lines, in milliseconds.
  private static let pauseOfProbe: Int64 = 200
  private static let pauseOfLoadGenerator: Int64 = 8
  private static let wordsOfTerseLine = 4

  mutating func count(_ template: LineTemplate, at time: Int64?, saying outcome: Outcome?) {
    lines += 1
    words += template.wordCount
    (first, last) = (first ?? time, time)
    switch outcome {
    case .failed: failures += 1
    case .written:
      let distance = lines - lastWrite.line
      if distance == lastWrite.distance { linesInRounds += distance }
      lastWrite = (lines, distance)
    case nil: break
    }
  }

  var isOver: Bool { lines >= (last == nil ? Self.length * 2 : Self.length) }

  /// Whether the stretch is a probe's; `isClient` says whether the source has behaved like a client so far.
  func showsProbe(with series: some Sequence<LineSeries>, isClient: Bool) -> Bool {
    // During a long outage a probe has no successes.
    if answers * 50 >= lines { return true }
    let steady = series.filter {
      ($0.isWorded || isClient) && $0.recent.lines * 10 >= lines && $0.recent.pauses * 20 <= $0.recent.lines
    }
    guard let successes = steady.map(\.recent.lines).max() else { return false }
    let isTerse = words <= lines * Self.wordsOfTerseLine
    // About half is enough, since a second line may announce each attempt.
    let repeatsOneAttempt = (max(successes, linesInRounds) + failures) * 20 >= lines * 9
    let pause = repeatsOneAttempt && (isClient || isTerse) ? Self.pauseOfLoadGenerator : Self.pauseOfProbe
    return abs((last ?? 0) - (first ?? 0)) > Int64(lines) * pause
  }
}
