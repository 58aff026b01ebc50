import Algorithms
import Model

/// Resolves the claims of a subject's lines into the periods of its track.
struct TrackBuilder<State: Hashable & Sendable> {
  private let reach: LogCoverage.Reach
  private let lifetime: (State) -> Track<State>.Lifetime
  /// The times of lines that were only counted.
  private let folded: RangeSet<Instant>
  private var proven: [StateSpan<State>]
  private var announced: (state: State, by: Occurrence)?

  init(
    _ lines: [Occurrence],
    after first: StateSpan<State>?,
    reach: LogCoverage.Reach,
    lifetime: @escaping (State) -> Track<State>.Lifetime,
    claim: (Occurrence) -> Claim<State>?
  ) {
    (self.reach, self.lifetime) = (reach, lifetime)
    proven = first.map { [$0] } ?? []
    // Folded lines are recorded on the line after them, but also confirm a state while other files have lines.
    folded = RangeSet(lines.compactMap { line in line.foldedTime.flatMap { claim(line) == nil ? nil : $0 } })
    for line in lines {
      if let claim = claim(line) { apply(claim, of: line) }
    }
    if let last = proven.last, case .lasts(let end) = lifetime(last.state) { prolong(towards: end) }
  }

  var periods: [Track<State>.Period] {
    proven.indices.flatMap { index -> [Track<State>.Period] in
      let (span, next) = (proven[index], proven.dropFirst(index + 1).first)
      let end: Instant = span.to ?? span.from
      guard next.map({ $0.from > end }) ?? !holdsAtEnd(span) else { return [.proven(span)] }
      let isCovered: Bool = reach.completeUntil(after: end) >= next?.from ?? reach.logEnd
      let gap = Track.Gap(window: Window(from: end, to: next?.from), before: span, after: next, isCovered: isCovered)
      return [.proven(span), .gap(gap)]
    }
  }

  /// Whether the log ends before the next line about the last span is due.
  private func holdsAtEnd(_ span: StateSpan<State>) -> Bool {
    let end: Instant = span.to ?? span.from
    guard case .bridges(let seconds) = lifetime(span.state) else { return end >= reach.logEnd }
    return reach.logEnd.seconds(since: end) <= seconds && reach.completeUntil(after: end) >= reach.logEnd
  }

  private var current: State? { proven.last?.state }

  private mutating func apply(_ claim: Claim<State>, of line: Occurrence) {
    beginAnnouncedState(foundBy: claim)
    if let current, claim.shows(current) {
      confirm(current, by: line, onlyProlongs: claim.onlyProlongs)
    } else if let state = claim.state, claim.replaces(current), !isLate(claim, of: line) {
      change(to: state, by: line, isReported: claim.isChange)
    }
    if let state = claim.announces { announced = (state, line) }
  }

  /// Dates a state by the line that announced it, as `archive recovery complete` does a primary's first heartbeat.
  private mutating func beginAnnouncedState(foundBy claim: Claim<State>) {
    guard let (state, line) = announced, state == claim.state, state != current, !claim.isChange else { return }
    announced = nil
    while let began = proven.last?.began, began.index >= line.index { proven.removeLast() }
    if state != current { begin(state, at: line) }
  }

  private mutating func confirm(_ state: State, by line: Occurrence, onlyProlongs: Bool) {
    if holds(until: line) {
      (proven[proven.count - 1].to, proven[proven.count - 1].latest) = (line.at, line)
    } else if !onlyProlongs {
      if case .lasts = lifetime(state) { prolong(towards: line.at) }
      begin(state, at: line)
    }
  }

  /// `isReported` says that the line reports the change itself, so that the old state lasted until then.
  private mutating func change(to state: State, by line: Occurrence, isReported: Bool) {
    if case .lasts = current.map(lifetime) {
      prolong(towards: line.at)
    } else if isReported, holds(until: line) {
      proven[proven.count - 1].to = line.at
    }
    announced = nil
    begin(state, at: line)
  }

  private mutating func begin(_ state: State, at line: Occurrence) {
    if let end = proven.last?.to, end > line.at { proven[proven.count - 1].to = line.at }
    proven.append(StateSpan(state: state, from: line.at, to: line.at, began: line, latest: line))
  }

  /// Lets a state that cannot end without a line last as far as the log is complete.
  private mutating func prolong(towards limit: Instant) {
    guard let last = proven.last, last.began != nil, let end = last.to else { return }
    proven[proven.count - 1].to = max(end, min(limit, reach.completeUntil(after: end)))
  }

  /// Whether the evidence for the last span has not expired before a line.
  private func holds(until line: Occurrence) -> Bool {
    guard let last = proven.last, last.began != nil, let end = last.to else { return false }
    guard line.folded != nil || line.at <= reach.completeUntil(after: end) else { return false }
    guard case .bridges(let seconds) = lifetime(last.state) else { return true }
    return line.at.seconds(since: end) <= seconds || isFolded(from: end, to: line.at, allowing: seconds)
  }

  /// Whether the line may describe the time before the last change; an inferred time never overrides a printed one.
  private func isLate(_ claim: Claim<State>, of line: Occurrence) -> Bool {
    guard claim.lag > 0 else { return false }
    let earlier: Int? = proven.lastIndex { $0.state != current }
    guard let change = proven.dropFirst(earlier.map { $0 + 1 } ?? 0).first, change.began != nil else { return false }
    guard change.from > (line.hasOwnTime ? line.at : line.earliest) - claim.lag else { return false }
    guard let before = earlier.map({ proven[$0].state }) else { return true }
    return claim.shows(before) || !claim.replaces(before)
  }

  /// Whether folded lines fill a time, apart from pauses of at most `seconds`.
  private func isFolded(from start: Instant, to end: Instant, allowing seconds: Double) -> Bool {
    var heard: Instant = start
    for run in folded.ranges[folded.ranges.partitioningIndex { $0.upperBound > start }...] {
      guard heard < end, run.lowerBound.seconds(since: heard) <= seconds else { break }
      heard = run.upperBound
    }
    return end.seconds(since: heard) <= seconds
  }
}
