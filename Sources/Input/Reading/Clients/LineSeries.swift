/// The lines of one source that repeat, and so may be its successes.
struct LineSeries {
  /// Whether they say that something worked.
  let isWorded: Bool
  private(set) var count = 0
  /// Since the source was last reviewed.
  var recent = (lines: 0, pauses: 0)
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
  private var total: (value: Double, rises: Int, hasFallen: Bool)?

  /// Of lines that are closer together, one is kept, in milliseconds.
  private static let closest: Int64 = 90

  init(isWorded: Bool) { self.isWorded = isWorded }

  var isSteady: Bool { steadySteps >= 4 }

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
  mutating func add(at time: Int64?) -> Bool {
    (count, recent.lines) = (count + 1, recent.lines + 1)
    guard let time else { return true }
    guard let step = last.map({ abs(time - $0) }) else {
      (first, last) = (time, time)
      return true
    }
    guard step >= Self.closest else { return false }
    if rhythm > 0, step > patience { (steadySteps, recent.pauses) = (0, recent.pauses + 1) } else { steadySteps += 1 }
    rhythm = rhythm == 0 ? step : (rhythm * 3 + min(step, patience)) / 4
    last = time
    return true
  }

  /// Whether a total shows new successes; one that has only ever risen counts from the client's start.
  mutating func advances(to value: Double) -> Bool {
    let before = total ?? (value, 0, false)
    total = (value, before.rises + (value > before.value ? 1 : 0), before.hasFallen || value < before.value)
    return value > 0 && (value != before.value || before.hasFallen || before.rises < 3)
  }
}
