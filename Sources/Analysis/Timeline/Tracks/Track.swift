import Algorithms
public import Model

/// The states of one subject over time: the spans that lines prove, and the gaps between them.
public struct Track<State: Hashable & Sendable>: Sendable {
  public enum Period: Sendable, Timed {
    case proven(StateSpan<State>)
    case gap(Gap)

    public var at: Instant {
      switch self {
      case .proven(let span): span.from
      case .gap(let gap): gap.window.from
      }
    }
  }

  /// A time in which no line confirms a state.
  public struct Gap: Sendable {
    /// Without an end if the gap reaches the end of the log.
    public let window: Window
    public let before: StateSpan<State>?
    public let after: StateSpan<State>?
    /// Whether the subject's log is complete in this time, so that the subject has logged no change.
    ///
    /// It may still have died or stood still, which leaves no line.
    public let isCovered: Bool
  }

  /// For how long a state holds without a line that confirms it.
  enum Lifetime {
    /// The state holds between two lines that are at most this many seconds apart.
    case bridges(Double)
    /// The state cannot end without a line, so it holds as far as the subject's log is complete, up to this instant.
    case lasts(until: Instant)
  }

  /// In time order, from the first line to the end of the log.
  public let periods: [Period]

  /// `lines` are in time order; `first` is a state that the first of them proves for the time before it.
  init(
    _ lines: [Occurrence],
    after first: StateSpan<State>? = nil,
    in reach: LogCoverage.Reach,
    lifetime: @escaping (State) -> Lifetime,
    claim: (Occurrence) -> Claim<State>?
  ) {
    periods = TrackBuilder(lines, after: first, reach: reach, lifetime: lifetime, claim: claim).periods
  }

  public func period(at instant: Instant) -> Period {
    periods.last(upTo: instant) ?? gapAtBeginning
  }

  /// The period in which the log ends.
  public var end: Period { periods.last ?? gapAtBeginning }

  private var gapAtBeginning: Period {
    .gap(
      Gap(window: Window(from: Window.always.from, to: periods.first?.at), before: nil, after: nil, isCovered: false)
    )
  }

  /// The proven spans, in time order.
  public var provenSpans: [StateSpan<State>] {
    periods.compactMap { if case .proven(let span) = $0 { span } else { nil } }
  }

  /// The moments at which lines show another state than before, in time order.
  public var changes: [StateChange<State>] {
    let runs: [ArraySlice<StateSpan<State>>] = Array(provenSpans.chunked { $0.state == $1.state })
    return runs.indices.map { index in
      let first: StateSpan<State> = runs[index][runs[index].startIndex]
      let next: Instant? = runs.dropFirst(index + 1).first?.first?.from
      return StateChange(
        state: first.state,
        from: first.from,
        began: first.began,
        latest: runs[index].last?.latest,
        nextAt: next
      )
    }
  }
}

extension Track.Period {
  /// Nil in a gap.
  public var provenState: State? {
    switch self {
    case .proven(let span): span.state
    case .gap: nil
    }
  }

  /// The proven state, or the one before a gap in which the subject has logged no change; nil where lines are missing.
  public var loggedState: State? {
    switch self {
    case .proven(let span): span.state
    case .gap(let gap): gap.isCovered ? gap.before?.state : nil
    }
  }
}
