import Algorithms
public import Model

/// A time in which a subject had one state.
public struct StateSpan<State: Hashable & Sendable>: Hashable, Sendable, Timed {
  public var state: State
  public var from: Instant
  public var to: Instant?
  /// The line that began it; nil for the state at the beginning of the log.
  public var began: Occurrence?
  /// The last line that confirmed the state.
  public var latest: Occurrence?
  public var basis = Basis.shown

  public var window: Window { Window(from: from, to: to) }
  public var at: Instant { from }
}

extension StateSpan {
  /// A state from a line to the end of the log.
  init(_ state: State, _ basis: Basis, since line: Occurrence) {
    self.init(state: state, from: line.at, began: line, latest: line, basis: basis)
  }

  /// A span with the same times and lines, for a state that is derived from this one.
  func meaning<Other>(_ state: Other, _ basis: Basis) -> StateSpan<Other> {
    StateSpan<Other>(state: state, from: from, to: to, began: began, latest: latest, basis: basis)
  }
}

/// The states of one subject over time, resolved from the claims of its lines.
public struct Track<State: Hashable & Sendable>: Sendable {
  /// The claimed states: each span lasts until the next one, however old its evidence is.
  public private(set) var spans: [StateSpan<State>] = []
  /// The proven states: each span ends with its evidence, and between spans the state is unknown.
  public private(set) var shown: [StateSpan<State>] = []
  /// The times of lines that were only counted.
  private let folded: RangeSet<Instant>
  private var announced: (state: State, by: Occurrence)?

  /// For how long a state holds without a line that confirms it.
  enum Lifetime {
    /// The state holds between two lines that are at most this many seconds apart.
    case bridges(Double)
    /// The state cannot end without a line, so it holds until the log ends.
    case lasts(until: Instant)
  }

  /// `lines` are in time order; `first` is a state that is known from before them.
  init(
    _ lines: [Occurrence],
    after first: StateSpan<State>? = nil,
    lifetime: (State) -> Lifetime,
    claim: (Occurrence) -> Claim<State>?
  ) {
    spans = first.map { [$0] } ?? []
    // Folded lines are recorded on the line after them, but also confirm a state while other files have lines.
    folded = RangeSet(lines.compactMap { line in line.foldedTime.flatMap { claim(line) == nil ? nil : $0 } })
    for line in lines {
      guard let claim = claim(line) else { continue }
      apply(claim, of: line, lifetime)
    }
    if let last = shown.last, case .lasts(let end) = lifetime(last.state) {
      shown[shown.count - 1].to = max(last.to ?? end, end)
    }
  }

  /// The state that was last claimed.
  public var last: State? { spans.last?.state }

  /// The state that the evidence shows at an instant.
  public func shown(at instant: Instant) -> State? {
    shown.last(upTo: instant).flatMap { $0.window.contains(instant) ? $0.state : nil }
  }

  private mutating func apply(_ claim: Claim<State>, of line: Occurrence, _ lifetime: (State) -> Lifetime) {
    if let announced, announced.state == claim.state, announced.state != last, !claim.isChange {
      if spans.last?.began == announced.by { spans.removeLast() }
      if shown.last?.began == announced.by { shown.removeLast() }
      if announced.state == last { spans[spans.count - 1].to = nil } else { begin(announced.state, at: announced.by) }
      self.announced = nil
    }
    if let state = last, claim.shows(state) {
      if !claim.onlyProlongs { spans[spans.count - 1].latest = line }
      if shown.last?.state == state, extend(to: line, lifetime(state)) {
        shown[shown.count - 1].latest = line
      } else if !claim.onlyProlongs {
        show(state, at: line)
      }
    } else if let state = claim.state, claim.replaces(last), !isLate(claim, of: line) {
      if let old = shown.last.map({ lifetime($0.state) }), claim.isChange || old.isLasting { extend(to: line, old) }
      begin(state, at: line)
    }
    if let state = claim.announces { announced = (state, line) }
  }

  /// Whether the line may describe the time before the last change; an inferred time never overrides a printed one.
  private func isLate(_ claim: Claim<State>, of line: Occurrence) -> Bool {
    let earliest = (line.hasOwnTime ? line.at : line.earliest) - claim.lag
    guard claim.lag > 0, let current = spans.last, current.began != nil, current.from > earliest else { return false }
    return spans.dropLast().last.map { claim.shows($0.state) || !claim.replaces($0.state) } ?? true
  }

  private mutating func begin(_ state: State, at line: Occurrence) {
    if !spans.isEmpty { spans[spans.count - 1].to = line.at }
    spans.append(StateSpan(state: state, from: line.at, began: line, latest: line))
    announced = nil
    show(state, at: line)
  }

  private mutating func show(_ state: State, at line: Occurrence) {
    // An announced state begins in the past, so the spans after that point are cut back.
    while let last = shown.last, last.from > line.at { shown.removeLast() }
    if let end = shown.last?.to, end > line.at { shown[shown.count - 1].to = line.at }
    shown.append(StateSpan(state: state, from: line.at, to: line.at, began: line, latest: line))
  }

  /// Whether folded lines fill a time, apart from pauses of at most `seconds`.
  private func isFolded(from start: Instant, to end: Instant, allowing seconds: Double) -> Bool {
    var heard = start
    for run in folded.ranges[folded.ranges.partitioningIndex { $0.upperBound > start }...] {
      guard heard < end, run.lowerBound.seconds(since: heard) <= seconds else { break }
      heard = run.upperBound
    }
    return end.seconds(since: heard) <= seconds
  }

  /// Extends the last proven span to a line; false if the span's evidence had expired before it.
  @discardableResult
  private mutating func extend(to line: Occurrence, _ lifetime: Lifetime) -> Bool {
    guard let end = shown.last?.to else { return false }
    if case .bridges(let seconds) = lifetime, line.at.seconds(since: end) > seconds,
      !isFolded(from: end, to: line.at, allowing: seconds)
    {
      return false
    }
    shown[shown.count - 1].to = line.at
    return true
  }
}

extension Track.Lifetime {
  fileprivate var isLasting: Bool { if case .lasts = self { true } else { false } }
}
