import Algorithms
import Model

/// The successes and failures among the events of one client, judged by its own lines alone.
struct ClientAttempts {
  private(set) var kept: [Event] = []
  /// Nil for a monitor that never succeeded, which is left to its parser.
  private(set) var outsider: Outsider?

  /// A load with random pauses has a few empty totals in a row.
  static let shortestStall = 8

  /// `name` is what the source's name says; `given` is the user's word, which overrules the lines.
  init(_ every: [Event], shape: SourceShape, name: TraitSet, given: ClientUse?, _ finder: inout TraitFinder) {
    let lines = every.withDecidingFailures
    let all = Dictionary(grouping: lines.filter(\.isSuccess)) { line in
      line.kind == .clientSucceeded ? LineTemplate.series(of: line) : UInt64(line.kind.number)
    }.filter { !shape.droppedSeries.contains($0.key) }
    let series = all.values.compactMap(Successes.init).sorted { $0.lines[0].arrival < $1.lines[0].arrival }
    let hasBoth = series.contains(where: \.isRead) && series.contains(where: \.isWrite)
    let failed = lines.filter { line in
      guard line.kind.isClientFailure else { return false }
      let said = hasBoth ? finder.clientTraits(of: line.text) : [:]
      return line.kind != .clientReadFailed && (said[.saysRead] == nil || said[.saysWrite] != nil)
    }
    let (unanswered, answers) = failed.partitioned { $0.isAnswerOfServer && !$0.isRefusedLogin }
    let errors = unanswered.filter { $0.kind != .clientFailed }
    let inOwnWords = unanswered.filter { $0.kind == .clientFailed && !$0.shows(.namesOtherMatter) }
    let wordings = Dictionary(grouping: inOwnWords) { $0.isAboutDatabase ? 0 : LineTemplate(of: $0).words }
    func substitutes(for good: Successes) -> [Event] { good.substitutes(among: Array(all.values), besides: failed) }
    let best =
      series.filter { $0.stops(during: errors.isEmpty ? $0.failures(among: wordings) : errors) }.max {
        $0.rank < $1.rank
      }
      ?? series.first { !substitutes(for: $0).isEmpty }
      ?? series.filter { good in given == .writes && failed.allSatisfy { good.place(of: $0) == 0 } }
      .max { $0.rank < $1.rank }

    let own = Self.firstOfEachAttempt(best?.failures(among: wordings) ?? inOwnWords, beside: best)
    // An error of one statement is the application's own matter, until no statement succeeds any more.
    let refusals = best?.stalls(among: answers) ?? []
    let isRefusedByDatabase = !refusals.isEmpty || own.count(where: \.isInWordsOfDatabase) > 2
    // Beside steady writes, the first failure in the words of a driver is enough.
    let isWriterRefused = best?.isWrite == true && own.contains(where: \.isInWordsOfDatabase)
    let speaksPostgres = !errors.isEmpty || lines.contains { $0.kind == .clientWriteSucceeded }
    let isTied = given != nil || speaksPostgres || isWriterRefused || isRefusedByDatabase
    defer {
      outsider?.isGiven = given != nil
      outsider?.speaksPostgres = speaksPostgres || !refusals.isEmpty || best?.isOfBenchmark == true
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
        let isWorded = line.shows(.goodTotal) ? errors.isEmpty : line.shows(.saysSuccess)
        return line.kind != .clientSucceeded
          || isWorded && (!errors.isEmpty || isRefusedByDatabase || line.shows(.namesPostgres))
      }
      let total = Self.grownTotals(in: lines, among: errors)
      kept =
        isTimed
        ? errors + lines.filter { $0.kind != .clientSucceeded && $0.isSuccess } + total.filter { $0.time != nil }
        : errors + untimed + total + (untimed.isEmpty ? [] : own)
      let isReader = given.map { $0 == .reads } ?? name.contains(.saysRead)
      let isMonitor = errors.contains { $0.kind == .clientWriteFailed && $0.component.name == "monitor" }
      let use: ClientUse = !isTimed ? .untimed : isReader ? .reads : .errors
      outsider = isMonitor && given == nil ? nil : Outsider(kept.isEmpty ? .unrelated : use, isTied: true)
      return
    }
    let hints = [TraitSet(best.lines[0].traits.keys), best.isTotal ? shape.words : [], name].first {
      $0.contains(.saysWrite) || $0.contains(.saysRead)
    }
    let isRefused = errors.contains { $0.reason == .readOnly }
    let use: ClientUse =
      best.isWrite
      ? .writes
      : best.isRead
        ? .reads : isRefused ? .writes : hints.map { $0.contains(.saysWrite) ? .writes : .reads } ?? .unclear
    // Beside requests that may not be writes, a status 500 may have any reason; the driver's errors say which.
    let isToldByDriver = use == .unclear && !(errors.isEmpty && refusals.isEmpty)
    let failures = Self.failures(errors, isToldByDriver ? refusals : own + refusals, beside: best)
    kept = best.lines + failures + (isToldByDriver ? [] : substitutes(for: best))
    // A probe that says no more than FAIL, or that a write failed, blames nothing else.
    let mostWords = use == .writes ? 3 : 1
    let isBare = failures.count > 2 && failures.prefix(20).allSatisfy { LineTemplate(of: $0).wordCount <= mostWords }
    let isNamed = best.lines[0].shows(.namesPostgres)
    let isOthers = !isTied && failed.count - answers.count > errors.count + inOwnWords.count * 2
    // Only a failure or a break in a fixed pace could tie a log that says no more than "200 OK" to the cluster.
    let provesNothing =
      use == .unclear && !isTied && !best.isOfBenchmark && kept.count == best.lines.count && !best.breaksPace
    outsider = Outsider(given ?? (isOthers || provesNothing ? .unrelated : use), isTied: isTied || isNamed || isBare)
  }

  /// Only now is it known which wordings are about attempts; earlier, an unrelated error would have stood for one.
  private static func firstOfEachAttempt(_ failures: [Event], beside good: Successes?) -> [Event] {
    failures.chunked { good?.place(of: $0) == good?.place(of: $1) }.flatMap { run -> [Event] in
      var counter = AttemptCounter()
      return run.filter {
        $0.shows(.goodTotal) || $0.shows(.connectionError) || counter.begins(LineTemplate(of: $0).words, at: $0.time)
      }
    }
  }

  /// For each pause after an error, the last total that has grown within it, which shows that the client worked.
  private static func grownTotals(in lines: [Event], among errors: [Event]) -> [Event] {
    let totals: [Event] = lines.filter { $0.kind == .clientSucceeded && $0.shows(.goodTotal) }
    let pauses = totals.chunked(on: { total in errors.partitioningIndex { $0.arrival > total.arrival } })
    var known: Set<String?> = []
    return pauses.compactMap { earlierErrors, totals in
      let new: [Event] = Array(
        totals.filter { !known.contains($0.traits[.goodTotal]) }.uniqued { $0.traits[.goodTotal] }
      )
      known.formUnion(totals.map { $0.traits[.goodTotal] })
      guard earlierErrors > 0, let last = totals.last else { return nil }
      // A benchmark prints a rate, and only while it works.
      if last.shows(.namesPostgres), last.text.contains(" tps") { return totals.count > 1 ? last : nil }
      // One block of statistics may have two totals in the same words, for writes and for reads.
      let blocks: Int = last.time == nil ? (new.count + 1) / 2 : Set(new.map(\.time)).count
      return blocks > 1 ? new.last : nil
    }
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

extension Event {
  fileprivate var isInWordsOfDatabase: Bool { shows(.namesPostgres) || shows(.namesDriver) }

  fileprivate var isAboutDatabase: Bool { isInWordsOfDatabase || shows(.connectionError) || shows(.goodTotal) }

  fileprivate var isSuccess: Bool {
    kind == .clientSucceeded || kind == .clientWriteSucceeded || kind == .clientReadSucceeded
  }
}
