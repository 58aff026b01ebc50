import Algorithms
import Model

/// Lines of one template that come at a steady pace.
struct Successes {
  let lines: [Event]
  private let rhythm: Int64
  /// A longer step lacks a success, in milliseconds.
  private let longestStep: Int64
  /// Whether they come at a fixed pace, as a probe's do.
  private let isRegular: Bool

  /// The longest pause of a client that writes in bursts, in milliseconds.
  private static let betweenBursts: Int64 = 10_000
  /// Totals at this pace date an outage as well as single writes do, in milliseconds.
  private static let finestTotals: Int64 = 2500
  /// A shorter pause may be chance, in milliseconds.
  private static let shortestBreak: Int64 = 5000
  /// Fewer lines may be those with which a client ends or starts.
  private static let fewestSubstitutes = 3
  /// A failure that is so many times as frequent while successes are missing is about them.
  private static let clearRise: Int64 = 3
  /// Among random arrivals, one gap in 4,096 is so many times as long as their median.
  private static let stepsBeyondChance: Int64 = 12

  init?(_ all: [Event]) {
    lines = all.filter { $0.time != nil }
    let steps = lines.adjacentPairs().filter { $1.folded == nil }.map(Self.step).sorted()
    guard lines.count * 2 > all.count,
      lines.count >= 3 || lines[0].kind != .clientSucceeded || lines[0].shows(.writeWorked)
    else { return nil }
    let rhythm = steps.isEmpty ? 1000 : steps[(steps.count - 1) / 2]
    self.rhythm = rhythm
    let longSteps = steps.isEmpty ? rhythm : steps[(steps.count - 1) * 4 / 5]
    isRegular = longSteps * 2 <= rhythm * 3 || longSteps.isMultiple(of: 1000) && longSteps <= rhythm + 1000
    // An application's requests come at random, so a gap among them must be long to mean anything.
    longestStep = (isRegular ? rhythm : longSteps) * 3 / 2
    let mayComeInBursts = lines[0].shows(.saysWrite) && lines[0].shows(.saysSuccess)
    let pauses = steps.count { $0 > max(rhythm * 3, rhythm + (mayComeInBursts ? Self.betweenBursts : 2000)) }
    guard lines[0].kind != .clientSucceeded || pauses <= 2 + steps.count / 16 else { return nil }
  }

  private static func step(_ earlier: Event, _ later: Event) -> Int64 { abs((later.time ?? 0) - (earlier.time ?? 0)) }

  var isWrite: Bool { lines[0].kind == .clientWriteSucceeded || lines[0].shows(.saysWrite) }
  var isRead: Bool { !isWrite && (lines[0].kind == .clientReadSucceeded || lines[0].shows(.saysRead)) }
  var breaksPace: Bool {
    isRegular && lines.adjacentPairs().contains { $1.folded == nil && Self.step($0, $1) > rhythm + Self.shortestBreak }
  }
  var isTotal: Bool { lines[0].shows(.goodTotal) }
  var isOfBenchmark: Bool { isTotal && lines[0].shows(.namesPostgres) }
  private var isWorded: Bool { lines[0].kind != .clientSucceeded || isTotal || lines[0].shows(.saysSuccess) }

  var rank: (Int, Int, Int, Int) {
    (
      lines[0].kind == .clientWriteSucceeded ? 1 : 0, isWorded ? 1 : 0, isWrite && !isTotal ? 2 : isRead ? 0 : 1,
      lines.count
    )
  }

  /// The number of successes before a line.
  func place(of line: Event) -> Int { lines.partitioningIndex { $0.arrival > line.arrival } }

  /// Whether the next success after the last one should have come by the time of a line.
  func isDue(at line: Event) -> Bool { line.time != nil && Self.step(lines[lines.count - 1], line) >= rhythm }

  func isMissing(at place: Int) -> Bool {
    place == 0 || place == lines.count || Self.step(lines[place - 1], lines[place]) > longestStep
  }

  /// The failures in a client's own words that may be about these attempts, from its failures by their templates.
  ///
  /// An error that is also logged while nothing is missing is the application's own matter. Key 0 has those that name
  /// the database or a connection.
  func failures(among wordings: [UInt64: [Event]]) -> [Event] {
    wordings.filter { key, lines in
      guard key != 0 else { return true }
      guard !lines[0].shows(.saysWrite) else { return !areUsual(lines) }
      let inGaps = lines.count { isMissing(at: place(of: $0)) }
      return inGaps * 4 >= lines.count * 3 && (isRegular || inGaps >= Self.fewestSubstitutes)
    }.values.joined().sorted { $0.arrival < $1.arrival }
  }

  /// Whether failures come about as often while writes work, as "could not update the thumbnail" does.
  private func areUsual(_ failures: [Event]) -> Bool {
    let besideWrites: Int = failures.count { !isMissing(at: place(of: $0)) }
    guard besideWrites >= Self.fewestSubstitutes else { return false }
    let (working, missing) = lines.adjacentPairs().partitioned { $1.folded == nil && Self.step($0, $1) > longestStep }
    let overhang: Int64 =
      failures.last.map { place(of: $0) == lines.count ? Self.step(lines[lines.count - 1], $0) : 0 } ?? 0
    let workingTime: Int64 = working.map(Self.step).reduce(0, +)
    let missingTime: Int64 = max(rhythm, missing.map(Self.step).reduce(overhang, +))
    return Int64(failures.count - besideWrites) * workingTime < Int64(besideWrites) * missingTime * Self.clearRise
  }

  /// The answers of the server that come in place of several successes in a row.
  func stalls(among answers: [Event]) -> [Event] {
    answers.chunked(on: place).flatMap { place, run -> [Event] in
      guard let first = run.first, let last = run.last, place > 0 else { return [] }
      let length = Self.step(first, last)
      // Successes that come at random leave gaps of several steps by chance.
      guard isRegular || length >= rhythm * Self.stepsBeyondChance else { return [] }
      let isLong = run.count >= Self.fewestSubstitutes && length >= Self.betweenBursts
      return isLong || run.count >= ClientAttempts.shortestStall ? Array(run) : []
    }
  }

  /// The lines that repeat only in place of these successes, which makes them failures whatever their words.
  ///
  /// `failures` are those that say so; beside them, other lines only tell of the same attempts.
  func substitutes(among series: [[Event]], besides failures: [Event]) -> [Event] {
    guard !isTotal else { return [] }
    let explained = Set(failures.map(place))
    let candidates = series.filter { other in
      other.count > 1
        && other.allSatisfy { line in
          let saysNothing = line.kind == .clientSucceeded && !line.shows(.saysSuccess) && !line.shows(.goodTotal)
          return saysNothing && line.time != nil && place(of: line) > 0 && isMissing(at: place(of: line))
        }
    }
    let gaps = candidates.joined().sorted { $0.arrival < $1.arrival }.chunked(on: place)
    return gaps.filter { !explained.contains($0.0) }.flatMap { place, gap -> [Event] in
      let attempts = gap.chunked { Self.step($0, $1) <= AttemptCounter.moment }.compactMap(\.first)
      guard attempts.count >= Self.fewestSubstitutes else { return [] }
      // Without a word of success, only the numbers show that both kinds of lines are about attempts.
      guard isWorded || LineTemplate(of: attempts[0]).countsOn(from: LineTemplate(of: lines[place - 1])) else {
        return []
      }
      return attempts.map { $0.meaning(.clientFailed) }
    }
  }

  /// Whether attempts fail just before and after one of its lines, which is then a total in the client's own words.
  private func isLogged(amid failures: [Event]) -> Bool {
    failures.adjacentPairs().contains { earlier, later in
      earlier.time != nil && later.time != nil && Self.step(earlier, later) * 2 < rhythm
        && place(of: earlier) < place(of: later)
    }
  }

  /// A heartbeat goes on while attempts fail, and so does a line that announces each of them.
  func stops(during failures: [Event]) -> Bool {
    guard lines[0].kind == .clientSucceeded else { return true }
    // A total does not say when in its period the writes succeeded, so failures with times are the better witness.
    if isTotal { return rhythm <= Self.finestTotals || !failures.contains { $0.time != nil && !$0.shows(.goodTotal) } }
    if rhythm > Self.finestTotals, isLogged(amid: failures) { return false }
    let places = failures.map(place)
    guard places.count(where: isMissing) * 2 >= places.count else { return false }
    let inner = Set(places).count { $0 > 0 && $0 < lines.count }
    return isWorded
      || (inner > 0 || places.last == lines.count && lines.count > 8) && inner <= max(1, places.count / 3)
        && inner * 2 < lines.count
  }
}
