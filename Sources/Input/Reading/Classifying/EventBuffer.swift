import Model

/// Collects the events to keep; routine lines go through `RoutineBuffers`.
///
/// A message that exceeds `RoutineFolding.limit`, or belongs to a loop, counts as routine, so that no flood fills the memory.
struct EventBuffer: ~Copyable {
  var loop: LineSifter
  /// The caller's value, swapped in for the duration of a batch.
  var output = Classified()
  private let tables: ParserTables
  private let folding: RoutineFolding
  private var counts: [Int]
  private var loops = LoopFinder()

  struct Decision {
    /// Whether the buffered lines must be kept, too.
    var isDisturbing = false
    /// Similar lines dropped since the last one kept.
    var folded: FoldedRun?
  }

  init(_ tables: ParserTables, _ folding: RoutineFolding, _ dispatcher: Dispatcher, shapes: ShapeTable.Limits) {
    (self.tables, self.folding) = (tables, folding)
    counts = [Int](repeating: 0, count: tables.lists.messages.count)
    loop = LineSifter(tables, patterns: dispatcher, shapes: shapes)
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
  mutating func take(_ recognition: Recognition, _ line: LineContext, _ dispatcher: Dispatcher) -> Decision? {
    guard let kind = dispatcher.rule(of: recognition.slot).kind else { return nil }
    var (found, routine) = (recognition, tables.message(recognition.slot).routine)
    let reading = line.reading
    loops.note(kind, of: line.source)
    if routine == .never {
      // Only the cluster's programs say in the same log when they work again.
      let role: ComponentRole = dispatcher.rule(of: found.slot).component.role
      let mayLoop: Bool = role.isOfCluster && !kind.isOfClient
      let inLoop: LoopFinder.Role? =
        mayLoop ? loops.role(of: found, kind, by: role, in: line.source, after: folding.rounds) : nil
      switch inLoop {
      case .failure(let key): found.series = key
      case .step: break
      case .bound, nil:
        counts[Int(found.slot)] &+= 1
        guard counts[Int(found.slot)] > folding.limit else { return Decision(isDisturbing: inLoop == nil) }
      }
      // A client's errors end when they pause, so both ends of each pause in a flood of them are kept.
      if kind.isClientFailure { routine = .rhythmic }
    }
    // Only a line with a time can be evicted by its age.
    let mayBuffer = found.head >= 0 || found.stamp != nil || Stamp(reading.outer) != nil
    let hasAllowance = loop.retention.allowance > 0
    if hasAllowance { loop.retention.allowance -= 1 }
    guard !hasAllowance, mayBuffer,
      let buffer = buffer(for: found, routine, line)
    else { return Decision() }
    if loop.buffers.add(line.text.bytes.span, head: Int32(found.head), reading, to: buffer, loop.retention) {
      return nil
    }
    let (isDisturbing, folded) = loop.buffers.bypass(buffer, reading, &loop.retention)
    return Decision(isDisturbing: isDisturbing, folded: folded.map(FoldedRun.init))
  }

  /// Notes the messages that have counted as routine only for their number.
  mutating func append(_ event: Event) {
    output.events.append(event)
    guard event.folded != nil, event.kind.routine(reason: event[.reason]) == .never,
      !output.thinned.contains(event.message)
    else { return }
    output.thinned.append(event.message)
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
