import Algorithms
import Model

/// The successes and failures among the events of one client, judged by its own lines alone.
struct ClientAttempts {
  private(set) var kept: [Event] = []
  /// Nil for a monitor that never succeeded, which is left to its parser.
  private(set) var outsider: Outsider?

  /// A load with random pauses has a few empty totals in a row.
  private static let shortestStall = 8

  /// `name` is what the source's name says; `given` is the user's word, which overrules the lines.
  init(_ lines: [Event], shape: SourceShape, name: Set<Trait>, given: ClientUse?, _ finder: inout TraitFinder) {
    let all = Dictionary(grouping: lines.filter { $0.isSuccess && (!shape.isSkimmed || $0.kind != .clientSucceeded) }) {
      line in
      line.kind == .clientSucceeded
        ? LineTemplate.series(saying: line.traits, or: LineTemplate(of: line)) : UInt64(line.kind.number)
    }
    let series = all.values.compactMap(Successes.init).sorted { $0.lines[0].arrival < $1.lines[0].arrival }
    let hasBoth = series.contains(where: \.isRead) && series.contains(where: \.isWrite)
    let failed = lines.filter { line in
      guard line.kind.isClientFailure else { return false }
      let said = hasBoth ? finder.clientTraits(of: line.text) : [:]
      return line.kind != .clientReadFailed && (said[.saysRead] == nil || said[.saysWrite] != nil)
    }
    let errors = failed.filter { $0.kind != .clientFailed }
    // An error of one statement is the application's own matter, until no statement succeeds any more.
    let worked = lines.last(where: \.isSuccess)?.arrival ?? .max
    let refusals = failed.suffix { $0.arrival > worked }.filter { $0.shows(.statementError) }
    let stop = refusals.count < Self.shortestStall ? .max : worked
    let own = failed.filter {
      $0.kind == .clientFailed && (!$0.shows(.namesOtherMatter) || $0.arrival > stop && $0.shows(.statementError))
    }
    let isRefusedByDatabase = stop < .max || own.count(where: \.isInWordsOfDatabase) > 2
    func substitutes(for good: Successes) -> [Event] { good.substitutes(among: Array(all.values), besides: failed) }
    let best =
      series.filter { $0.stops(during: errors.isEmpty ? own : errors) }.max { $0.rank < $1.rank }
      ?? series.first { !substitutes(for: $0).isEmpty }
      ?? series.filter { good in given == .writes && failed.allSatisfy { good.place(of: $0) == 0 } }
      .max { $0.rank < $1.rank }

    // Beside steady writes, the first failure in the words of a driver is enough.
    let isWriterRefused =
      best?.isWrite == true && own.contains { $0.isInWordsOfDatabase && !$0.shows(.statementError) }
    let speaksPostgres = !errors.isEmpty || lines.contains { $0.kind == .clientWriteSucceeded }
    let isTied = given != nil || speaksPostgres || isWriterRefused || isRefusedByDatabase
    defer {
      outsider?.isGiven = given != nil
      outsider?.speaksPostgres = speaksPostgres || best?.isOfBenchmark == true
    }
    guard let best else {
      // Whatever it is, a log that ends in failures to connect rules out an all-clear.
      let unconnected = own.filter { $0.shows(.connectionError) && $0.time != nil }
      if errors.isEmpty, given == nil, unconnected.count > 2 {
        (kept, outsider) = (unconnected, Outsider(.unclear, isTied: false))
        return
      }
      let isTimed = errors.count { $0.time != nil } * 2 > errors.count
      let untimed = lines.filter { line in
        guard line.isSuccess, line.time == nil else { return false }
        let isWorded = line.shows(.goodTotal) || line.shows(.saysSuccess)
        return line.kind != .clientSucceeded
          || isWorded && (!errors.isEmpty || isRefusedByDatabase || line.shows(.namesPostgres))
      }
      kept =
        isTimed
        ? errors + lines.filter { $0.kind != .clientSucceeded && $0.isSuccess }
          + Self.lastTotal(in: lines, after: errors)
        : errors + untimed + (untimed.isEmpty ? [] : own)
      let isReader = given.map { $0 == .reads } ?? name.contains(.saysRead)
      let isMonitor = errors.contains { $0.kind == .clientWriteFailed && $0.component.name == "monitor" }
      let use: ClientUse = !isTimed ? .untimed : isReader ? .reads : .errors
      outsider = isMonitor && given == nil ? nil : Outsider(kept.isEmpty ? .unrelated : use, isTied: true)
      return
    }
    let failures = Self.failures(errors, own, beside: best)
    kept = best.lines + failures + substitutes(for: best)
    let hints = [Set(best.lines[0].traits.keys), best.isTotal ? shape.words : [], name].first {
      $0.contains(.saysWrite) || $0.contains(.saysRead)
    }
    let isRefused = errors.contains { $0.reason == .readOnly }
    let use: ClientUse =
      best.isWrite
      ? .writes
      : best.isRead
        ? .reads : isRefused ? .writes : hints.map { $0.contains(.saysWrite) ? .writes : .reads } ?? .unclear
    // A probe that says no more than FAIL, or that a write failed, blames nothing else.
    let mostWords = use == .writes ? 3 : 1
    let isBare = failures.count > 2 && failures.prefix(20).allSatisfy { LineTemplate(of: $0).wordCount <= mostWords }
    let isNamed = best.lines[0].shows(.namesPostgres)
    let isOthers = !isTied && failed.count > errors.count + own.count * 2
    outsider = Outsider(given ?? (isOthers ? .unrelated : use), isTied: isTied || isNamed || isBare)
  }

  /// A total that has grown twice since the last error shows that the errors are over.
  private static func lastTotal(in lines: [Event], after errors: [Event]) -> [Event] {
    let later = lines.suffix { $0.arrival > errors.last?.arrival ?? .max }
    let totals = later.filter { $0.kind == .clientSucceeded && $0.shows(.goodTotal) && $0.time != nil }
    return totals.count > 1 ? Array(totals.suffix(1)) : []
  }

  /// One line for each failed attempt; a failure in the client's own words counts only where a success is missing.
  private static func failures(_ errors: [Event], _ own: [Event], beside good: Successes) -> [Event] {
    let runs = (errors + own).sorted { $0.arrival < $1.arrival }.chunked(on: good.place)
    return runs.flatMap { place, run -> [Event] in
      let errors = run.filter { $0.kind != .clientFailed }
      guard !good.isTotal else {
        let stalls = run.filter { $0.shows(.goodTotal) }
        return errors.isEmpty && stalls.count >= shortestStall ? stalls : errors
      }
      let isEdge = place == 0 || place == good.lines.count
      let endsWrites = place > 0 && good.isWrite && run.contains { $0.shows(.saysWrite) || good.isDue(at: $0) }
      guard good.isMissing(at: place), run.count > 2 || !isEdge || endsWrites else { return errors }
      let times = errors.compactMap(\.time).sorted()
      return errors
        + run.filter { line in
          guard line.kind == .clientFailed, let time = line.time else { return errors.isEmpty }
          let near = times[times.partitioningIndex { $0 >= time - AttemptCounter.moment }...].first
          return near.map { $0 > time + AttemptCounter.moment } ?? true
        }
    }
  }
}

/// Lines of one template that come at a steady pace.
private struct Successes {
  let lines: [Event]
  private let rhythm: Int64

  /// The longest pause of a client that writes in bursts, in milliseconds.
  private static let betweenBursts: Int64 = 10_000
  /// Totals at this pace date an outage as well as single writes do, in milliseconds.
  private static let finestTotals: Int64 = 2500
  /// Fewer lines may be those with which a client ends or starts.
  private static let fewestSubstitutes = 3

  init?(_ all: [Event]) {
    lines = all.filter { $0.time != nil }
    let steps = lines.adjacentPairs().filter { $1.folded == nil }.map(Self.step).sorted()
    guard lines.count * 2 > all.count,
      lines.count >= 3 || lines[0].kind != .clientSucceeded || lines[0].shows(.writeWorked)
    else { return nil }
    let rhythm = steps.isEmpty ? 1000 : steps[(steps.count - 1) / 2]
    self.rhythm = rhythm
    let mayComeInBursts = lines[0].shows(.saysWrite) && lines[0].shows(.saysSuccess)
    let pauses = steps.count { $0 > max(rhythm * 3, rhythm + (mayComeInBursts ? Self.betweenBursts : 2000)) }
    guard lines[0].kind != .clientSucceeded || pauses <= 2 + steps.count / 16 else { return nil }
  }

  private static func step(_ earlier: Event, _ later: Event) -> Int64 { abs((later.time ?? 0) - (earlier.time ?? 0)) }

  var isWrite: Bool { lines[0].kind == .clientWriteSucceeded || lines[0].shows(.saysWrite) }
  var isRead: Bool { !isWrite && (lines[0].kind == .clientReadSucceeded || lines[0].shows(.saysRead)) }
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
    place == 0 || place == lines.count || Self.step(lines[place - 1], lines[place]) * 2 > rhythm * 3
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
    if isTotal { return rhythm <= Self.finestTotals || !failures.contains { $0.stamp != nil && !$0.shows(.goodTotal) } }
    if rhythm > Self.finestTotals, isLogged(amid: failures) { return false }
    let places = failures.map(place)
    guard places.count(where: isMissing) * 2 >= places.count else { return false }
    let inner = Set(places).count { $0 > 0 && $0 < lines.count }
    return isWorded
      || (inner > 0 || places.last == lines.count && lines.count > 8) && inner <= max(1, places.count / 3)
        && inner * 2 < lines.count
  }
}

extension Event {
  fileprivate var time: Int64? { (stamp ?? outer)?.milliseconds }

  fileprivate var isInWordsOfDatabase: Bool { shows(.namesPostgres) || shows(.namesDriver) }

  fileprivate var isSuccess: Bool {
    kind == .clientSucceeded || kind == .clientWriteSucceeded || kind == .clientReadSucceeded
  }
}
