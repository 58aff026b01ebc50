/// The lines of one source that repeat, and so may be its successes.
final class LineSeries {
  /// Whether they say that something worked.
  let isWorded: Bool
  private(set) var count = 0
  /// Its lines that have not become events yet.
  var held: ArraySlice<OutsideLog.Line> = []
  /// Whether its table asks it for overdue lines.
  var isPaced = false
  /// The number of the record with the latest line.
  var record = -1
  /// The lines that were dropped since the last one that was kept.
  var skipped = 0
  /// Its first and its latest line.
  var ends: (first: LineTemplate, last: LineTemplate)?
  private var first: Int64?
  private var last: Int64?
  private var rhythm: Int64 = 0
  private var steadySteps = 0
  /// How many steps it has made, and how many of them were as long as usual.
  private var steps = (all: 0, even: 0)
  private var totals = Totals()

  /// Of lines that are closer together, one is kept, in milliseconds.
  private static let closest: Int64 = 90

  /// After so many lines, a series without words of success must have shown a pace.
  static let trial = 32

  init(isWorded: Bool) { self.isWorded = isWorded }

  var isSteady: Bool { steadySteps >= 4 }

  /// Whether its lines come at random, as an application's requests do, or have no times.
  var keepsNoPace: Bool {
    count >= Self.trial && (last == nil || steps.all >= Self.trial && steps.even * 2 < steps.all)
  }

  /// Whether it was steady, and its next line should have come.
  func isOverdue(at time: Int64) -> Bool { isSteady && time - (last ?? time) > patience }

  /// Whether it has taken the place of a series of successes: one that says so, or whose count it continues.
  func replaces(_ other: LineSeries, at time: Int64) -> Bool {
    guard other.isOverdue(at: time), first ?? .min >= other.last ?? .max else { return false }
    guard !other.isWorded, let own = ends?.first, let earlier = other.ends?.last else { return other.isWorded }
    return own.countsOn(from: earlier)
  }

  private var patience: Int64 { max(rhythm * 5 / 2, rhythm + 1500) }

  /// False if the line is too close to the one before to be kept.
  func add(at time: Int64?) -> Bool {
    count += 1
    guard let time else { return true }
    guard let step = last.map({ abs(time - $0) }) else {
      (first, last) = (time, time)
      return true
    }
    guard step >= Self.closest else { return false }
    steadySteps = rhythm > 0 && step > patience ? 0 : steadySteps + 1
    // Times in whole seconds may be off by one.
    let tolerance: Int64 = step.isMultiple(of: 1000) ? max(rhythm / 4, 1000) : rhythm / 4
    steps = (steps.all + 1, steps.even + (abs(step - rhythm) <= tolerance ? 1 : 0))
    rhythm = rhythm == 0 ? step : (rhythm * 3 + min(step, patience)) / 4
    last = time
    return true
  }

  /// Whether a total shows new successes.
  func advances(to value: Double) -> Bool { totals.advance(to: value) }
}

/// Tells a count since the client's start that stands still from a rate that stays the same.
private struct Totals {
  private struct Count {
    var value: Double?
    var rises = 0
    var hasFallen = false

    /// True if it has only ever risen, and now stands still.
    mutating func stands(at next: Double) -> Bool {
      defer {
        (value, rises, hasFallen) = (next, rises + (next > value ?? next ? 1 : 0), hasFallen || next < value ?? next)
      }
      return next == value && !hasFallen && rises >= 3
    }
  }

  /// A block of statistics may have one, two or three counts in the same words, such as for writes and for reads.
  private var blocks: [[Count]] = (1...3).map { Array(repeating: Count(), count: $0) }
  private var lines = 0

  mutating func advance(to value: Double) -> Bool {
    var standsStill = false
    for size in blocks.indices where blocks[size][lines % blocks[size].count].stands(at: value) { standsStill = true }
    lines += 1
    return value > 0 && !standsStill
  }
}
