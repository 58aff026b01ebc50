/// The latest lines of one routine message of one source.
struct RoutineBuffer: Sendable {
  struct Line: Sendable {
    var reading = LineReading()
    var head: Int32 = 0
    /// Empty if the line is too long for it, as records in JSON often are.
    var text = ShortText<384>()
    var longText: [UInt8] = []
  }

  let source: Int32
  let slot: Int32
  /// `never` for a flood: a message that is buffered only for its number.
  let routine: LineRoutine
  /// A hash of the message's text; 0 if lines may differ.
  let text: UInt64
  private var pending = Ring<Line>()
  /// The last disturbance seen, and how many lines are still kept for it, until when.
  private var epoch: Int = -1
  private var remaining: Int = 0
  private var until: Int64 = .never
  /// The times of the last two lines, and the usual pause.
  private(set) var last: Int64 = .never
  private var second: Int64 = .never
  private var rhythm: Int64 = 0
  /// The number of lines evicted since the last kept one, and the time of the first of them.
  private var folded: Int = 0
  private var foldedFrom: Int64 = 0

  static var longestLine: Int { 1024 }
  private static var mostLines: Int { 256 }
  /// A clock that stands still never leaves the window after a disturbance.
  private static var mostNearLines: Int { 10_000 }
  /// Three events within so many milliseconds are a burst.
  private static var burst: Int64 { 10_000 }
  private static var halfHour: Int64 { 1_800_000 }

  init(source: Int32, slot: Int32, routine: LineRoutine, text: UInt64) {
    (self.source, self.slot, self.routine, self.text) = (source, slot, routine, text)
  }

  /// Buffers a line and evicts old ones; false, without any change, if the line must be kept.
  @inline(__always)
  mutating func add(_ line: Span<UInt8>, head: Int32, _ reading: LineReading, _ retention: borrowing Retention) -> Bool
  {
    let time: Int64 = reading.milliseconds
    let isNear: Bool = epoch != retention.epoch || remaining > (time <= until ? -Self.mostNearLines : 0)
    guard !isNear, !breaksRhythm(at: reading.stamp, retention), !isBurst(at: time) else { return false }
    followRhythm(to: time)
    let place: Int = pending.addPlace(blank: Line())
    Self.store(line, head: head, reading, in: &pending.items[place])
    while pending.count > retention.count {
      let first: Int64 = pending.items[pending.place(of: 0)].reading.milliseconds
      if first.isWithin(retention.window, before: time), pending.count < Self.mostLines, routine != .never { break }
      if folded == 0 { foldedFrom = first }
      folded &+= 1
      pending.removeFirst()
    }
    return true
  }

  @inline(__always)
  private static func store(_ text: Span<UInt8>, head: Int32, _ reading: LineReading, in line: inout Line) {
    (line.reading, line.head) = (reading, head)
    guard text.count <= line.text.bytes.count else { return store(long: text, in: &line) }
    line.text.assign(text)
  }

  @inline(never)
  private static func store(long text: Span<UInt8>, in line: inout Line) {
    line.text.count = 0
    line.longText.removeAll(keepingCapacity: true)
    text.append(0..<text.count, to: &line.longText)
  }

  /// Accounts for a line that was not buffered; true if it is a disturbance.
  mutating func bypass(_ reading: LineReading, _ retention: inout Retention) -> Bool {
    let time: Int64 = reading.milliseconds
    let isBreak: Bool = breaksRhythm(at: reading.stamp, retention)
    let isAlone: Bool = !isBreak && !isBurst(at: time)
    followRhythm(to: time)
    if isBreak { retention.epoch += 1 }
    if epoch != retention.epoch {
      // Of a flood, a few lines are kept near a disturbance, not a stretch of time.
      (epoch, remaining, until) = (
        retention.epoch, retention.count, routine == .never ? .never : time &+ retention.window
      )
    }
    if isAlone { remaining -= 1 }
    return isBreak || isAlone && pending.count > 0
  }

  /// Returns and resets the count of evicted lines.
  mutating func takeFolded(until time: Int64) -> EvictedLines? {
    guard folded > 0 else { return nil }
    defer { folded = 0 }
    return EvictedLines(count: folded, milliseconds: max(0, time &- foldedFrom))
  }

  mutating func moveLines(to lines: inout [BufferedLine]) {
    for index in 0..<pending.count {
      let line: Line = pending.items[pending.place(of: index)]
      var text: [UInt8] = line.text.count == 0 ? line.longText : []
      line.text.bytes.span.append(0..<line.text.count, to: &text)
      let folded: EvictedLines? = takeFolded(until: line.reading.milliseconds)
      lines.append(BufferedLine(text: text, head: Int(line.head), slot: slot, reading: line.reading, folded: folded))
    }
    pending.removeAll()
  }

  private var hasRhythm: Bool { routine == .rhythmic || routine == .repeating }

  /// A clock without a date wraps around at midnight.
  @inline(__always)
  private func pause(before time: Int64) -> Int64 {
    time &- last < -80_000_000 ? time &- last &+ 86_400_000 : time &- last
  }

  /// Whether a pause is unusually long, the clock was set back, or the chosen period begins or ends.
  @inline(__always)
  private func breaksRhythm(at time: LineTime, _ retention: borrowing Retention) -> Bool {
    guard hasRhythm, last != .never else { return hasRhythm }
    if hasPassed(retention.since, at: time) || hasPassed(retention.until, at: time) { return true }
    // Rounding of the printed time can make a pause seem longer.
    let (pause, digit) = (pause(before: time.milliseconds), time.resolution > 1 ? Int64(time.resolution) : 0)
    return pause < -1000 || pause > rhythm &* 2 && pause > rhythm &+ 1000 &+ digit
  }

  /// Whether the clock has passed an instant since the last line in any time zone, because its own is not known yet.
  @inline(__always)
  private func hasPassed(_ instant: Int64?, at time: LineTime) -> Bool {
    guard let instant, time.missing != LineTime.missingDate else { return false }
    guard time.missing != 0 || abs(time.milliseconds &- instant) <= 29 * Self.halfHour else { return false }
    let offset: Int64 = instant % Self.halfHour
    return (time.milliseconds &- offset) / Self.halfHour != (last &- offset) / Self.halfHour
  }

  /// A burst is kept, but is no disturbance for other buffers.
  @inline(__always)
  private func isBurst(at time: Int64) -> Bool { routine == .sporadic && abs(time &- second) < Self.burst }

  @inline(__always)
  private mutating func followRhythm(to time: Int64) {
    defer { (second, last) = (last, time) }
    guard hasRhythm, last != .never, case let pause = pause(before: time) else { return }
    if rhythm == 0 {
      rhythm = max(pause, 0)
    } else if pause > rhythm {
      rhythm += rhythm.nudge
    } else if pause < rhythm, rhythm > 1 {
      rhythm -= rhythm.nudge
    }
  }
}
