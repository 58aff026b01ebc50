package import Model

/// How many confirmed writes one client lost in a change of the primary.
package struct ClientLoss {
  package enum Basis {
    /// A parser knows that each line is a commit, and no error of the clocks explains the count.
    case proven
    /// The lines' words say that they are writes, and the clocks are assumed to be nearly right.
    case probable
    /// The lines are totals, or successes that need not be writes, so their number means nothing.
    case uncountable
  }

  package let source: SourceID
  package let basis: Basis
  package let lower: Int
  /// Nil if the client may have lost more than its log shows.
  package let upper: Int?
  /// The first and the last write that is lost if the clocks agree; empty if there is none.
  package let lines: [Occurrence]

  package init(source: SourceID, basis: Basis, lower: Int, upper: Int?, lines: [Occurrence]) {
    (self.source, self.basis, self.lower, self.upper, self.lines) = (source, basis, lower, upper, lines)
  }
}

/// Counts the writes that a client saw confirmed after the last replayed commit, and before it used the new primary.
struct ClientLossCounter: ReadsChanges {
  private let end: ReplayEnd
  private let closedAt: Instant?
  private let overlap: PrimaryOverlap?
  /// The client's writes before and after the promotion; `earlier` is not empty.
  private let earlier: ArraySlice<Occurrence>
  private let later: ArraySlice<Occurrence>
  /// The client's usual time between two lines, in seconds.
  private let pace: Double
  /// Whether the client stopped writing around the promotion.
  private let hasPaused: Bool

  var changes: Changes { end.changes }
  private var last: Occurrence { earlier[earlier.endIndex - 1] }

  /// A line that follows a commit within so many seconds is about that commit, unless the client is very fast.
  private static let ownCommit = 0.01

  /// Nil if the client wrote only after the promotion.
  init?(_ writes: [Occurrence], after end: ReplayEnd, closedAt: Instant?, overlap: PrimaryOverlap?) {
    func pause(before index: Int) -> Double {
      guard index > 0, index < writes.count else { return .infinity }
      return (writes[index].foldedTime?.lowerBound ?? writes[index].at).seconds(since: writes[index - 1].at)
    }
    (self.end, self.closedAt, self.overlap) = (end, closedAt, overlap)
    pace = writes.indices.dropFirst().map(pause).median ?? Slack.stamp
    // The pause separates the two primaries' writes, even if the client's clock is a little off.
    let mostLag = overlap == nil ? ClientTime.timeout : Slack.client
    let near = writes.upTo(end.promotion - mostLag).count...writes.upTo(end.promotion + Slack.client).count
    let byTime = writes.upTo(end.promotion).count
    let longPause = max(pace * 2, Slack.stamp)
    let resumed = near.sorted { abs($0 - byTime) < abs($1 - byTime) }.first { pause(before: $0) > longPause }
    hasPaused = resumed != nil
    (earlier, later) = (writes[..<(resumed ?? byTime)], writes[(resumed ?? byTime)...])
    if earlier.isEmpty { return nil }
  }

  /// Nil if the client's log shows neither a lost write nor that there is none.
  var loss: ClientLoss? {
    let series = WriteSeries(earlier, next: later.first)
    let fork = end.at + clockLead - shownLag
    let likely = mostLost(in: series, after: fork)
    let lines = likely == 0 ? [] : Array(earlier.suffix(likely).filter { $0.latest > fork || $0 == last }).ends
    guard isCountable else {
      guard series.fewest(after: fork + Slack.step) > 1 else { return nil }
      return ClientLoss(source: last.source, basis: .uncountable, lower: 0, upper: nil, lines: lines)
    }
    let latestFork = end.latest + max(clockLead, changes.maximumClockLead(last.source))
    let proven = tracks.clients.isWithoutParser(last) ? 0 : series.fewest(after: latestFork + Slack.answer)
    let lower = proven > 0 ? proven : fewestLost(in: series, after: end.at + clockLead + clockDoubt)
    // A clock that is behind hides lost writes, but none can have followed the old primary's end.
    let clockLag = likely == 0 && (closedAt != nil || end.hasStreamedToEnd) ? 0 : clockDoubt
    let most = max(lower, likely, mostLost(in: series, after: end.at - shownLag - clockLag))
    let upper = showsEachWrite ? writesToSecondPrimary.map { most + $0 } : nil
    guard lower > 0 || upper != nil else { return nil }
    let basis: ClientLoss.Basis = proven > 0 ? .proven : .probable
    return ClientLoss(source: last.source, basis: basis, lower: lower, upper: upper, lines: lines)
  }

  private var isCountable: Bool {
    !last.shows(.goodTotal) && tracks.clients.outsiders.clients[last.source]?.isPresumed != true
  }

  // MARK: - The count

  /// A line comes a moment after its commit, so the first one after the fork may be about the last replayed commit.
  private func fewestLost(in series: WriteSeries, after fork: Instant) -> Int {
    max(series.fewest(after: fork + Slack.answer), series.fewest(after: fork + Slack.echo) - 1)
  }

  private func mostLost(in series: WriteSeries, after fork: Instant) -> Int {
    let count = series.most(after: fork)
    guard let first = earlier.first(where: { $0.latest > fork }) else { return count }
    let delay = first.latest.seconds(since: end.at)
    let hasSameTime = first.earliest <= end.at + Slack.echo && first.uncertainty < Slack.stamp
    let isOnlyOne = count == 1 && delay > -Self.ownCommit && (delay <= Slack.answer || hasSameTime)
    let isPrompt = fork == end.at && delay <= Self.ownCommit && pace > Slack.echo * 2
    return isOnlyOne || isPrompt ? count - 1 : count
  }

  /// The later writes that the old primary may have taken; nil if there is no limit to them.
  private var writesToSecondPrimary: Int? {
    guard let overlap else { return hasPaused || last.at < end.change.faultAt + Slack.stamp ? 0 : nil }
    let meanwhile = overlap.window.to.map { later.upTo($0 + Slack.stamp) } ?? later
    guard let first = meanwhile.first else { return 0 }
    // A client that had to connect again goes where the proxy sends it.
    let routes = tracks.proxies.transitions.filter { tracks.proxies.isForWrites($0, to: overlap.old) }
    let isRouteClosed =
      routes.last(upTo: first.at)?.isUp == false && !routes.within(overlap.window).contains(where: \.isUp)
    if isRouteClosed, hasFailed { return 0 }
    guard overlap.window.to != nil, meanwhile.count < later.count else { return nil }
    return WriteSeries(meanwhile, next: later[meanwhile.endIndex]).most(after: last.at)
  }

  // MARK: - The client's clock

  /// By how many seconds the client's clock may differ from the old primary's although no line shows that.
  private var clockDoubt: Double { min(ClusterTracks.usualDoubt, tracks.clockDoubt(between: last, end.line)) }

  /// By how many seconds the clock is ahead, if the client dates writes after the old primary's end.
  private var clockLead: Double {
    guard let closedAt, last.earliest > closedAt + Slack.answer else { return 0 }
    return last.latest.seconds(since: end.at)
  }

  /// By how many seconds the clock is behind, if the client dates a write to the new primary before the promotion.
  private var shownLag: Double { max(0, later.first.map { end.promotion.seconds(since: $0.latest) } ?? 0) }

  // MARK: - The client's log

  /// Whether the client logs a failure between its writes to the two primaries.
  private var hasFailed: Bool {
    let failures = tracks.clients.writesFailed.after(index: last.index).before(index: later.first?.index ?? .max)
    return failures.contains { $0.source == last.source }
  }

  /// Whether the client has a line for each write from the last replayed commit to the old primary's loss.
  private var showsEachWrite: Bool {
    let first = earlier[earlier.startIndex]
    let span = Window(from: min(end.at, last.at) + Slack.tick, to: last.at + Slack.tick)
    guard first.foldedTime?.lowerBound ?? first.at <= end.at + pace + Slack.stamp,
      !tracks.clients.omissions.contains(where: span.overlaps), later.first?.folded == nil
    else { return false }
    if hasFailed { return true }
    if later.isEmpty { return end.change.faultAt.seconds(since: last.latest) <= Slack.step }
    // A commit long after the client's last logged write may be the client's own, from a gap in its log.
    return end.at.seconds(since: last.latest) <= max(Slack.report, pace)
  }
}
