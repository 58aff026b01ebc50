import Algorithms
public import Model

/// What a client attempts in the database.
public enum ClientOperation: Hashable, Sendable {
  case write
  case read
}

/// A span in which no operation succeeded although the client tried, or should have tried.
public struct ClientOutage: Hashable, Sendable {
  public var operation: ClientOperation
  /// The last success before; nil if the log begins during the outage.
  public var lastGood: Occurrence?
  /// The first success after; nil if there is none.
  public var firstGood: Occurrence?
  public var failures: [Occurrence]
  /// The client's usual time between operations, in seconds.
  public var rhythm: Double
  /// Whether the client's own lines prove an outage; else the pause is only a little longer than usual.
  public var isCertain: Bool
  /// Whether no operation had worked before, as while a cluster is being set up.
  public var isBeforeFirstUse = false
  /// The greater part of a pause without failures, if no other source was heard in it.
  var unwitnessed: ClosedRange<Instant>?
  /// Where the logs go on after a gap that hides the beginning.
  var heardFrom: Instant?
  /// Where the logs break off before a gap that hides the end.
  public var heardUntil: Instant?
  /// Whether the client has no parser, so that its behavior after a failure is unknown.
  public var isWithoutParser = false
  /// Whether the client gave up, and no line shows that anything was repaired afterwards.
  var isAbandoned = false

  /// After this time without a line, a client has stopped working or its log has ended, in seconds.
  public static func patience(_ rhythm: Double) -> Double { rhythm * 3 + Slack.report }

  /// Whether the client may have waited for a server that stopped during a span.
  ///
  /// If the client never logs again, the stop must follow its last success at once; otherwise its log merely ends.
  public func mayBelong(to stop: Window) -> Bool {
    guard window.overlaps(stop) else { return false }
    if isWithoutParser {
      let reach = stop.widened(bySeconds: Horizon.series)
      return firstGood.map { reach.contains(window.from) && reach.contains($0.at) } ?? false
    }
    guard firstGood == nil, failures.isEmpty, let lastGood else { return true }
    return stop.from.seconds(since: lastGood.at) < Self.patience(rhythm)
  }

  /// The part of this pause that server stops explain; a gap in the logs counts only if a stop lasts through it.
  public func caused(by stops: [Window]) -> ClientOutage {
    guard let gap = unwitnessed, gap.seconds >= LogCoverage.shortestGap else { return self }
    let patience = Self.patience(rhythm)
    var outage = self
    if !stops.contains(where: { $0.from <= gap.lowerBound + patience }) {
      (outage.lastGood, outage.heardFrom) = (nil, gap.upperBound)
    } else if !stops.contains(where: { $0.contains(gap.upperBound - patience) }) {
      outage.heardUntil = gap.lowerBound
    }
    return outage
  }

  public var window: Window {
    let start = lastGood?.at ?? heardFrom ?? failures.first?.at ?? firstGood?.at ?? Instant(milliseconds: 0)
    return Window(from: start, to: heardUntil ?? firstGood?.at)
  }
}

/// The operations of all clients in the log, and their outages.
public struct ClientHistory: Sendable {
  public let writesSucceeded: [Occurrence]
  public let writesFailed: [Occurrence]
  public let readsSucceeded: [Occurrence]
  /// Outages that the clients' own lines prove.
  public let outages: ClientOutages
  /// Pauses that are short or fall into a gap of all logs; they count as outages only if a server was down then.
  public let unprovenPauses: ClientOutages
  /// Silences between writes in which no other source was heard either.
  public let gaps: [ClosedRange<Instant>]
  /// A client that logs nothing for longer has stopped, in seconds.
  private let patience: Double
  /// The longest usual time between two writes, in seconds.
  public let longestPause: Double

  /// The series of failures of clients that log no writes, so that no success marks the end of a series.
  let errorRuns: [[Occurrence]]
  /// The runs of errors with which a server answered a client's own mistake; they are no outage.
  let answeredRuns: [[Occurrence]]
  let outsiders: ClientSources
  /// The times in which lines of successful writes are missing, in order.
  let omissions: [Window]

  init(_ occurrences: Occurrences, outsiders: ClientSources, startup: Window?, logEnd: Instant, coverage: LogCoverage) {
    self.outsiders = outsiders
    func runs(of failures: [Occurrence]) -> [[Occurrence]] {
      let parts = Dictionary(grouping: failures, by: \.source).flatMap { source, own in
        // The successes of other clients may be requests that need no database.
        let proofs: [Occurrence] =
          outsiders.clients[source]?.use == .errors
          ? occurrences.of(.clientSucceeded).filter { $0.source == source } : []
        return own.chunked { proofs.within(Window(from: $0.at, to: $1.at)).isEmpty }
      }
      return parts.flatMap { Array($0).runs(until: logEnd) }.sorted { $0[0].index < $1[0].index }
    }
    let failures = occurrences.of(.clientFailed)
    let (errors, answers) = failures.partitioned { outsiders.isOwnMistake($0.event) }
    (errorRuns, answeredRuns) = (runs(of: errors), runs(of: answers))
    writesSucceeded = occurrences.of(.clientWriteSucceeded)
    writesFailed = occurrences.of(.clientWriteFailed)
    readsSucceeded = occurrences.of(.clientReadSucceeded)
    let writes = ClientRhythm(of: writesSucceeded, in: occurrences)
    patience = ClientOutage.patience(writes.seconds)
    longestPause = writes.longest
    var finder = ClientOutageFinder(
      firstUse: Self.firstUse(writesSucceeded, readsSucceeded),
      restored: occurrences.last(.clientRestored),
      logEnd: logEnd,
      coverage: coverage
    )
    let failedWrites = occurrences.of(.clientWriteFailed, .clientConnectFailed)
    let failedReads = occurrences.of(.clientReadFailed, .clientConnectFailed)
    let reads = ClientRhythm(of: readsSucceeded, in: occurrences)
    var found = finder.outages(of: .write, good: writesSucceeded, writes, bad: failedWrites)
    found += finder.outages(of: .read, good: readsSucceeded, reads, bad: failedReads)
    let edges = OutageEdges(occurrences, successes: writesSucceeded, coverage: coverage)
    found = found.flatMap(edges.shownParts)
    if !outsiders.clients.isEmpty {
      let back = occurrences.last(.leaderAcquired, .serverReady, .proxyStarting, .poolerStarting)?.at
      found = found.compactMap { $0.limited(by: outsiders, startup: startup, lastReturn: back, logEnd: logEnd) }
    }
    omissions = writesSucceeded.isEmpty && coverage.routine.isSearchResult ? [.always] : finder.omissions
    outages = ClientOutages(found.filter(\.isCertain))
    unprovenPauses = ClientOutages(found.filter { !$0.isCertain })
    gaps =
      found.filter { $0.operation == .write }.compactMap(\.unwitnessed)
      + finder.omissions.compactMap { span in
        span.to.flatMap { coverage.unwitnessed(in: span.from...max(span.from, $0)) }
      }
  }

  /// Whether the log shows any write of a client, successful or not.
  public var isObserved: Bool { !writesSucceeded.isEmpty || !writesFailed.isEmpty }

  /// Whether lines of successful writes were left out.
  var isThinned: Bool { omissions.contains { $0.seconds ?? .infinity > patience } }

  /// Whether the client lines cover a span.
  public func hasLines(in span: Window) -> Bool {
    let times = (writesSucceeded.ends + writesFailed.ends).map(\.at)
    guard let first = times.min(), let last = times.max() else { return false }
    return last + patience >= span.from && span.to.map { first <= $0 } ?? true
  }

  /// Whether a line is of a client without a parser.
  public func isWithoutParser(_ line: Occurrence?) -> Bool { line.flatMap { outsiders.clients[$0.source] } != nil }

  /// Whether clients would have shown an outage in a span; one without a parser may be slow, or have been stopped.
  func wouldShow(_ span: Window) -> Bool {
    let middle = span.from + (span.seconds ?? Slack.report) / 2
    let omission = omissions[..<omissions.partitioningIndex { $0.from > middle }].last
    guard hasLines(in: span), omission?.contains(middle) != true else { return false }
    guard isWithoutParser(writesSucceeded.last(upTo: span.from) ?? writesSucceeded.first) else { return true }
    let isShort = span.seconds ?? .infinity < Slack.report
    return writesSucceeded.within(span.widened(bySeconds: isShort ? Slack.stamp : -Slack.stamp)).count > 1
  }

  /// The position of the write of row 1, if nothing succeeded before it; earlier failures belong to the set-up.
  private static func firstUse(_ writes: [Occurrence], _ reads: [Occurrence]) -> Int? {
    guard let first = writes.first, first.integer(.rowID) == 1 else { return nil }
    if let read = reads.first, read.index <= first.index { return nil }
    return first.index
  }
}

/// Finds the outages in a client's successes and failures.
private struct ClientOutageFinder {
  /// The position of the first successful write if nothing had worked before.
  let firstUse: Int?
  /// The last line in which a client says that it works again.
  let restored: Occurrence?
  let logEnd: Instant
  let coverage: LogCoverage
  /// The times in which lines of successful writes are missing.
  var omissions: [Window] = []

  /// Finds an outage wherever a failure, or a pause far longer than usual, lies between two successes.
  mutating func outages(of operation: ClientOperation, good: [Occurrence], _ usual: ClientRhythm, bad: [Occurrence])
    -> [ClientOutage]
  {
    let rhythm = usual.seconds
    let toleratedPause = max(rhythm * 1.8, rhythm + 0.8)
    var result: [ClientOutage] = []
    let before = good.first.map { bad.before(index: $0.index) } ?? bad[...]
    if good.isEmpty, coverage.routine.areThinned { return runs(of: operation, bad, rhythm: rhythm, before: nil) }
    if let last = before.last {
      var outage = ClientOutage(operation: operation, failures: Array(before), rhythm: rhythm, isCertain: true)
      outage.firstGood = good.first
      outage.isBeforeFirstUse = firstUse.map { last.index < $0 } ?? false
      result.append(outage)
    }
    var place = before.endIndex
    for (position, last) in good.enumerated() {
      let next = position + 1 < good.count ? good[position + 1] : nil
      let firstFailure = place
      while place < bad.count, bad[place].index < next?.index ?? .max { place += 1 }
      let failures = Array(bad[firstFailure..<place])
      let start = last.at
      let gap = (next?.at ?? logEnd).seconds(since: start)
      guard !failures.isEmpty || gap > toleratedPause else { continue }
      let isLeftOut = next.map { usual.hasLinesLeftOut(between: last, and: $0, failures: failures.lineCount) }
      if isLeftOut ?? hasRecoveredUnseen(after: failures.last, rhythm: rhythm) {
        if operation == .write { omissions.append(Window(from: start, to: next?.at)) }
        result += runs(of: operation, failures, rhythm: rhythm, before: next)
        continue
      }
      let isFolded = next.map { usual.isFolded(from: start, to: $0.at) } ?? false
      let isLongPause = gap > usual.longest && !isFolded && failures.isEmpty
      // A silence at the end may only mean that this log was collected earlier than the others.
      let silence = isLongPause ? next.map { start...$0.at } : nil
      let unwitnessed = silence.flatMap(coverage.unwitnessed)
      let isSilent = silence != nil && unwitnessed == nil
      // Times in whole seconds may be closer together than they seem.
      let isLate = gap - last.uncertainty > toleratedPause && !isFolded
      guard !failures.isEmpty || isSilent || isLate else { continue }
      result.append(
        ClientOutage(
          operation: operation,
          // After a gap, only the first failure shows when the outage began.
          lastGood: failures.first.flatMap { self.gap(from: last, to: $0) } == nil ? last : nil,
          firstGood: next,
          failures: failures,
          rhythm: rhythm,
          isCertain: !failures.isEmpty || isSilent,
          unwitnessed: unwitnessed,
          heardUntil: startOfFinalGap(after: failures.last, before: next, rhythm: rhythm)
        )
      )
    }
    return result
  }

  /// Whether the client says that it works again, and no success follows although the log goes on.
  private func hasRecoveredUnseen(after failure: Occurrence?, rhythm: Double) -> Bool {
    guard let failure, let restored, restored.index > failure.index else { return false }
    return logEnd > restored.at + ClientOutage.patience(rhythm)
  }

  /// Where successes are missing from the log, failures show an outage only for as long as they keep their pace.
  private func runs(of operation: ClientOperation, _ failures: [Occurrence], rhythm: Double, before next: Occurrence?)
    -> [ClientOutage]
  {
    let pace = failures.adjacentPairs().map { $1.at.seconds(since: $0.at) }.filter { $0 > Slack.echo }.median ?? rhythm
    let longest = min(pace, Horizon.delay) + Slack.step
    return failures.chunked { $1.at <= $0.at + longest || $1.folded != nil }.map { run in
      var outage = ClientOutage(operation: operation, failures: Array(run), rhythm: rhythm, isCertain: true)
      let end = run[run.endIndex - 1].at
      outage.heardUntil = next == nil && logEnd <= end + longest ? nil : end
      return outage
    }
  }

  private func gap(from earlier: Occurrence, to later: Occurrence) -> ClosedRange<Instant>? {
    later.folded == nil ? coverage.gap(in: earlier.at...max(earlier.at, later.at)) : nil
  }

  /// The beginning of a gap after which the client works at once, so that nothing shows the outage lasting through it.
  private func startOfFinalGap(after failure: Occurrence?, before success: Occurrence?, rhythm: Double) -> Instant? {
    guard let failure, let success, let gap = gap(from: failure, to: success) else { return nil }
    return success.at.seconds(since: gap.upperBound) < ClientOutage.patience(rhythm) ? gap.lowerBound : nil
  }
}

/// The usual time between two successful operations of a client.
private struct ClientRhythm {
  /// In seconds.
  private(set) var seconds = 1.0
  private let counter: ClientCounter
  /// From the first folded operation to the line that stands for them, merged and in time order.
  private var folds: [(from: Instant, to: Instant)] = []

  /// A longer pause is a silence, in seconds.
  var longest: Double { max(seconds * 3, seconds + Slack.step) }

  init(of good: [Occurrence], in occurrences: Occurrences) {
    counter = ClientCounter(of: good, in: occurrences)
    for line in good {
      guard let folded = line.folded else { continue }
      var from = line.at - Double(folded.milliseconds) / 1000
      while let last = folds.last, last.to >= from {
        from = min(from, last.from)
        folds.removeLast()
      }
      folds.append((from, line.at))
    }
    var gaps: [Double] = []
    var latest: [Occurrence?] = []
    for next in good {
      while latest.count <= next.source.index { latest.append(nil) }
      guard let last = exchange(&latest[next.source.index], with: next), next.at > last.at,
        !isFolded(from: last.at, to: next.at)
      else { continue }
      let gap = next.at.seconds(since: last.at)
      gaps.append(gap > Slack.report ? gap / (1 + counter.unseen(between: last, and: next)) : gap)
    }
    seconds = gaps.median ?? seconds
    // For a client that writes in bursts, the pause between two bursts is the usual one.
    let pauses = gaps.filter { $0 > longest && $0 <= ClientTime.timeout }
    if pauses.count > 2 + gaps.count / 16, good.first?[.rowID] == nil { seconds = pauses.median ?? seconds }
  }

  /// Whether the client has worked for a good part of the time between two successes, in lines that are missing.
  func hasLinesLeftOut(between last: Occurrence, and next: Occurrence, failures: Int) -> Bool {
    let worked = counter.unseen(between: last, and: next, failures: failures) * seconds
    return worked > min(Slack.report, next.at.seconds(since: last.at) / 3)
  }

  /// Whether operations between two instants were folded into a later line.
  func isFolded(from: Instant, to: Instant) -> Bool {
    let next = folds.partitioningIndex { $0.to > from }
    return next < folds.endIndex && folds[next].from < to
  }
}
