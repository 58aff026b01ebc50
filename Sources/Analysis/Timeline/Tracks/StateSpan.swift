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

/// The moment at which a line shows a subject in another state than before.
///
/// It does not say how long the state held. `Track.period(at:)` does.
public struct StateChange<State: Hashable & Sendable>: Hashable, Sendable, Timed {
  public let state: State
  public let from: Instant
  /// Nil for the state at the beginning of the log.
  public let began: Occurrence?
  /// The last line that confirmed the state before the next change.
  public let latest: Occurrence?
  /// When the next change was logged; the state may have ended earlier, in a gap.
  public let nextAt: Instant?

  public var at: Instant { from }

  /// The time in which to look for the lines that belong to this change.
  public var untilNext: Window { Window(from: from, to: nextAt) }

  /// A state that is derived from this change, and holds from it to the end of the log.
  func meaning<Other>(_ state: Other, _ basis: Basis) -> StateSpan<Other> {
    StateSpan<Other>(state: state, from: from, began: began, latest: latest, basis: basis)
  }
}
