import Model

/// Collects the events to keep; routine lines go through `RoutineBuffers`.
///
/// A message that exceeds `RoutineFolding.limit` counts as routine, so that no flood fills the memory.
struct EventBuffer: ~Copyable {
  var loop: LineSifter
  /// The caller's value, swapped in for the duration of a batch.
  var output = Classified()
  private let tables: ParserTables
  private let folding: RoutineFolding
  private var counts: [Int]

  struct Decision {
    /// Whether the buffered lines must be kept, too.
    var isDisturbing = false
    /// Similar lines dropped since the last one kept.
    var folded: FoldedRun?
  }

  init(_ tables: ParserTables, _ folding: RoutineFolding, _ dispatcher: Dispatcher) {
    (self.tables, self.folding) = (tables, folding)
    counts = [Int](repeating: 0, count: tables.lists.messages.count)
    loop = LineSifter(tables, patterns: dispatcher)
    (loop.retention.count, loop.retention.window) = (folding.count, folding.window)
    (loop.retention.allowance, loop.retention.readings) = (folding.allowance, folding.readings)
    (loop.retention.since, loop.retention.until) = (folding.since?.milliseconds, folding.until?.milliseconds)
  }

  mutating func restart() {
    for index in loop.sources.indices { loop.sources[index].clock.restart() }
    for slot in counts.indices { counts[slot] = 0 }
  }

  mutating func sampleClock(_ reading: LineReading) {
    loop.sources[Int(reading.source)].clock.add(reading, &loop.retention)
  }

  mutating func uncount(_ found: Recognition) { counts[Int(found.slot)] -= 1 }

  /// Decides on a line with a single message; nil if it was buffered.
  mutating func take(_ found: Recognition, _ line: LineContext, _ dispatcher: Dispatcher) -> Decision? {
    let routine = tables.message(found.slot).routine
    let reading = line.reading
    if routine == .never {
      let slot = Int(found.slot)
      counts[slot] &+= 1
      guard counts[slot] > folding.limit else { return Decision(isDisturbing: true) }
      if counts[slot] == folding.limit &+ 1 { output.thinned.append(dispatcher.rule(of: found.slot).message.id) }
    }
    // Only a line with a time can be evicted by its age.
    let mayBuffer = found.head >= 0 || found.stamp != nil || Stamp(reading.outer) != nil
    let hasAllowance = loop.retention.allowance > 0
    if hasAllowance { loop.retention.allowance -= 1 }
    guard !hasAllowance, mayBuffer,
      let buffer = buffer(for: found, Self.routine(ofFlood: found, dispatcher) ?? routine, line)
    else { return Decision() }
    if loop.buffers.add(line.text.bytes.span, head: Int32(found.head), reading, to: buffer, loop.retention) {
      return nil
    }
    let (isDisturbing, folded) = loop.buffers.bypass(buffer, reading, &loop.retention)
    return Decision(isDisturbing: isDisturbing, folded: folded.map(FoldedRun.init))
  }

  /// A client's errors end when they pause, so both ends of each pause in a flood of them are kept.
  private static func routine(ofFlood found: Recognition, _ dispatcher: Dispatcher) -> LineRoutine? {
    dispatcher.rule(of: found.slot).message.event?.isClientFailure == true ? .rhythmic : nil
  }

  private mutating func buffer(for found: Recognition, _ routine: LineRoutine, _ line: LineContext) -> Int? {
    func buffer(for text: Span<UInt8>, _ routine: LineRoutine) -> Int? {
      loop.buffers.buffer(
        for: text,
        slot: found.slot,
        routine,
        source: line.reading.source,
        lineLength: line.text.count
      )
    }
    guard let series = found.series else { return buffer(for: found.text.bytes.span, routine) }
    let key = InlineArray<8, UInt8> { UInt8(truncatingIfNeeded: series >> (8 * $0)) }
    return buffer(for: key.span, .repeating)
  }

  mutating func moveReadings() {
    for reading in loop.retention.output { output.readings.append(ClockReading(reading)) }
    loop.retention.output.removeAll(keepingCapacity: true)
  }
}

extension FoldedRun {
  init(_ lines: EvictedLines) { self.init(count: lines.count, milliseconds: lines.milliseconds) }
}

extension ClockReading {
  init(_ reading: LineReading) {
    self.init(
      source: SourceID(Int(reading.source)),
      line: Int(reading.number),
      arrival: Int(reading.arrival),
      stamp: Stamp(reading.own),
      outer: Stamp(reading.outer),
      followsOthers: reading.followsOthers
    )
  }
}
