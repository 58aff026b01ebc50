/// Samples one source's clocks: once a second, and every 200 ms where other sources' lines come in between.
public struct ClockSampler: Sendable {
  /// Its number is 0 before the first line.
  public private(set) var latest = LineReading()
  /// The first line with a time, or else the first line.
  public private(set) var first = LineReading()
  /// The times last sampled.
  private var sampled: (zoned: Int64, unzoned: Int64, outer: Int64) = (.never, .never, .never)
  /// How far a clock must move until the next sample; `shortStep` applies after another source's line.
  private var step: Int64 = 0
  private var shortStep: Int64 = 0
  /// From this length on, both ends of a pause between two lines are sampled; then the number of such pauses so far.
  private var shortestSilence: Int64 = 0
  private var silences: Int = 0
  private var isSampled: Bool = false
  /// Whether readings were evicted since the last emitted one.
  private var hasDropped: Bool = false
  private var pending = Ring<LineReading>()
  /// The last disturbance seen, and until when and how many readings are emitted for it.
  private var epoch: Int = -1
  private var until: Int64 = .never
  private var remaining: Int = 0
  /// A running estimate of the median of the longer pauses.
  private var rhythm: Int64 = 0
  /// The number of readings emitted, of those emitted in idle times, and the time of the last one.
  private var emitted: Int = 0
  private var idle: Int = 0
  private var lastEmitted: Int64 = .never
  /// The interval between emitted readings in idle times; it doubles with each generation.
  private var idleStep: Int64 = 0

  private static var shortestStep: Int64 { 1000 }
  private static var longestStep: Int64 { 1 << 40 }
  /// From this length on, the readings on both sides of a pause are sampled.
  private static var gap: Int64 { 3000 }
  /// Longer pauses count as this long.
  private static var longestPause: Int64 { 3_600_000 }
  /// The readings after which `step` doubles, and those after which `idleStep` does.
  private static var generation: Int { 2048 }
  private static var idleGeneration: Int { 128 }
  /// The silences within a step after which the shortest one that is sampled grows by an eighth.
  private static var silenceGeneration: Int { 32 }
  /// The limit for buffered readings, and for those emitted after one disturbance.
  private static var mostReadings: Int { 128 }
  /// Evicting after every reading would be slower, as the number to evict cannot be predicted.
  private static var evictionBatch: Int { 32 }
  /// A stream of many clusters shares the allowance of so many sources; each keeps at least `mostReadings`.
  private static var sourcesWithAllowance: Int { 16 }

  init() { restart() }

  /// Whether the latest line had a time in its head.
  public var hasOwnTime: Bool { latest.own.kind != .none }

  /// Returns to the shortest steps.
  public mutating func restart() {
    (step, shortStep, shortestSilence, idleStep) = (Self.shortestStep, 200, Self.gap, 30_000)
    (silences, idle) = (0, 0)
  }

  @inline(__always)
  public mutating func add(_ reading: LineReading, _ retention: inout Retention) {
    let pause: Int64 = movement(to: reading)
    let isDue: Bool = pause >= (reading.arrival == latest.arrival &+ 1 ? step : shortStep)
    if isDue || latest.number == 0 || step > shortestSilence {
      guard consider(reading, pause: pause, isDue: isDue, &retention) || reading.hasTime else { return }
    } else {
      guard reading.hasTime else { return }
      isSampled = false
    }
    latest = reading
  }

  /// Flushes the buffer, and adds the last reading if large steps would hide the end of the log.
  public mutating func finish(_ retention: inout Retention) {
    if step > Self.shortestStep, !isSampled, latest.number > 0 { sample(latest, isEdge: true, &retention) }
    flush(&retention)
  }

  /// How far the line's clocks have moved since the last sample.
  @inline(__always)
  private func movement(to reading: LineReading) -> Int64 {
    let last: Int64 = reading.own.kind == .zoned ? sampled.zoned : sampled.unzoned
    let inside: Int64 = reading.own.kind == .none ? 0 : abs(reading.own.milliseconds &- last)
    return reading.outer.kind == .none ? inside : max(inside, abs(reading.outer.milliseconds &- sampled.outer))
  }

  /// True if the reading was sampled.
  @inline(never)
  private mutating func consider(_ reading: LineReading, pause: Int64, isDue: Bool, _ retention: inout Retention)
    -> Bool
  {
    if latest.number == 0 || pause >= max(Self.gap, step) || endsHiddenSilence(reading) {
      sampleGap(before: reading, pause: pause, &retention)
      return true
    }
    if isDue { sample(reading, isEdge: false, &retention) } else if reading.hasTime { isSampled = false }
    return isDue
  }

  /// Whether a pause ends here that a grown step would hide; the limit grows past the usual pause, to add few readings.
  private mutating func endsHiddenSilence(_ reading: LineReading) -> Bool {
    guard step > shortestSilence, reading.hasTime, latest.hasTime,
      abs(reading.milliseconds &- latest.milliseconds) >= shortestSilence
    else { return false }
    silences += 1
    if silences.isMultiple(of: Self.silenceGeneration) { shortestSilence += shortestSilence / 8 }
    return true
  }

  /// Samples a source's first reading, or those on both sides of a pause.
  private mutating func sampleGap(before reading: LineReading, pause: Int64, _ retention: inout Retention) {
    let isFirst: Bool = latest.number == 0
    let isEdge: Bool = isFirst || retention.readings == nil || isSilence(min(pause, Self.longestPause))
    if !latest.hasTime { first = reading }
    if !isFirst, !isSampled { sample(latest, isEdge: isEdge, &retention) }
    if isEdge, pending.count > 0 { pending.items[pending.place(of: pending.count - 1)].isEdge = true }
    sample(reading, isEdge: isEdge, &retention)
  }

  /// Updates the usual pause; true if this one is unusually long, so that both of its ends must be kept.
  private mutating func isSilence(_ pause: Int64) -> Bool {
    let usual: Int64 = rhythm
    rhythm = usual == 0 ? pause : pause > usual ? usual + usual.nudge : usual - usual.nudge
    return pause >= idleStep / 2 || pause >= idleStep / 10 && pause - usual > max(usual / 2, 1000)
  }

  @inline(__always)
  private mutating func sample(_ reading: LineReading, isEdge: Bool, _ retention: inout Retention) {
    if reading.own.kind == .zoned { sampled.zoned = reading.own.milliseconds }
    if reading.own.kind == .unzoned { sampled.unzoned = reading.own.milliseconds }
    if reading.outer.kind != .none { sampled.outer = reading.outer.milliseconds }
    var copy: LineReading = reading
    (copy.followsOthers, copy.isEdge) = (reading.followsOthers || !isSampled, isEdge)
    isSampled = true
    guard !isEmittedAtOnce(at: reading.milliseconds, &retention) else { return emit(copy, &retention) }
    let place: Int = pending.addPlace(blank: LineReading())
    pending.items[place] = copy
    if pending.count.isMultiple(of: Self.evictionBatch) { dropOld(&retention) }
  }

  /// Whether readings are not buffered at all, or a disturbance is near.
  @inline(__always)
  private mutating func isEmittedAtOnce(at time: Int64, _ retention: inout Retention) -> Bool {
    guard let allowance = retention.readings else {
      idle += 1
      if idle.isMultiple(of: Self.generation), step < Self.longestStep { (step, shortStep) = (step * 2, shortStep * 2) }
      return true
    }
    if epoch != retention.epoch {
      (epoch, until, remaining) = (retention.epoch, time &+ retention.window, Self.mostReadings)
      flush(&retention)
    }
    let isNear: Bool = remaining > 0 && time.isWithin(2 * retention.window, before: until)
    let isCrowded: Bool = retention.emitted / Self.sourcesWithAllowance >= allowance && emitted >= Self.mostReadings
    guard isNear || emitted < allowance && !isCrowded else { return false }
    remaining -= 1
    // A clock without a date is near again a day later, and only in order do the readings tell where lines were skipped.
    flush(&retention)
    return true
  }

  private mutating func emit(_ reading: LineReading, _ retention: inout Retention) {
    var copy: LineReading = reading
    copy.followsOthers = reading.followsOthers || hasDropped
    retention.output.append(copy)
    retention.emitted += 1
    (hasDropped, lastEmitted, emitted) = (false, reading.milliseconds, emitted + 1)
  }

  /// Evicts readings older than the window, and emits one of them per idle step.
  @inline(never)
  private mutating func dropOld(_ retention: inout Retention) {
    let now: Int64 = pending.items[pending.place(of: pending.count - 1)].milliseconds
    while true {
      let oldest: LineReading = pending.items[pending.place(of: 0)]
      if oldest.milliseconds.isWithin(retention.window, before: now), pending.count <= Self.mostReadings { return }
      pending.removeFirst()
      guard oldest.isEdge || abs(oldest.milliseconds &- lastEmitted) >= idleStep else {
        hasDropped = true
        continue
      }
      emit(oldest, &retention)
      idle += 1
      if idle.isMultiple(of: Self.idleGeneration), idleStep < Self.longestStep { idleStep *= 2 }
    }
  }

  private mutating func flush(_ retention: inout Retention) {
    guard pending.count > 0 else { return }
    dropOld(&retention)
    for index in 0..<pending.count { emit(pending.items[pending.place(of: index)], &retention) }
    pending.removeAll()
  }
}
