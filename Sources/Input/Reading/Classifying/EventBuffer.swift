import CByteScan
import Model

/// Collects the events to keep; routine lines go through the buffers of `retention.h`.
///
/// A message that exceeds `RoutineFolding.limit` counts as routine, so that no flood fills the memory.
struct EventBuffer: ~Copyable {
  /// Shared with C code.
  var sources: [line_source] = []
  var retention = retention_state()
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

  /// `head` is -1 for a line without one.
  typealias BufferedLine = (head: Int, slot: Int32, line: LineContext, folded: FoldedRun?)

  init(_ tables: ParserTables, _ folding: RoutineFolding) {
    (self.tables, self.folding) = (tables, folding)
    retention.slot_count = tables.lists.messages.count
    counts = [Int](repeating: 0, count: Int(retention.slot_count))
    retention.count = Int64(folding.count)
    retention.window = folding.window
    retention.allowance = Int64(folding.allowance)
    (retention.since, retention.until) = (folding.since?.milliseconds ?? 0, folding.until?.milliseconds ?? 0)
    retention.readings = Int64(folding.readings ?? 0)
    retention.buffers_readings = folding.readings != nil
  }

  deinit {
    for source in sources { line_source_free(source) }
    retention_free(retention)
  }

  mutating func restart() {
    for index in sources.indices { clock_sampler_restart(&sources[index].clock) }
    for slot in counts.indices { counts[slot] = 0 }
  }

  mutating func uncount(_ found: Recognition) { counts[Int(found.slot)] -= 1 }

  /// Decides on a line with a single message; nil if it was buffered.
  mutating func take(_ found: Recognition, _ line: LineContext, _ dispatcher: Dispatcher) -> Decision? {
    let routine = tables.message(found.slot).routine
    var reading = line.reading
    if routine == ROUTINE_NEVER {
      let slot = Int(found.slot)
      counts[slot] &+= 1
      guard counts[slot] > folding.limit else { return Decision(isDisturbing: true) }
      if counts[slot] == folding.limit &+ 1 { output.thinned.append(dispatcher.rule(of: found.slot).message.id) }
    }
    // Only a line with a time can be evicted by its age.
    let mayBuffer = found.head >= 0 || found.stamp != nil || Stamp(reading.outer) != nil
    let hasAllowance = retention.allowance > 0
    if hasAllowance { retention.allowance -= 1 }
    guard !hasAllowance, mayBuffer, line.text.count <= Int(LONGEST_BUFFERED_LINE),
      let buffer = buffer(for: found, Self.routine(ofFlood: found, dispatcher) ?? routine, of: line.source)
    else { return Decision() }
    if routine_buffer_add(&retention, buffer, line.text, Int32(found.head), &reading) { return nil }
    let isDisturbing = routine_buffer_bypass(&retention, buffer, &reading)
    return Decision(
      isDisturbing: isDisturbing,
      folded: isDisturbing ? nil : takeFolded(buffer, until: buffer.pointee.last)
    )
  }

  /// A client's errors end when they pause, so both ends of each pause in a flood of them are kept.
  private static func routine(ofFlood found: Recognition, _ dispatcher: Dispatcher) -> line_routine? {
    dispatcher.rule(of: found.slot).message.event?.isClientFailure == true ? ROUTINE_RHYTHMIC : nil
  }

  private mutating func buffer(for found: Recognition, _ routine: line_routine, of source: Int)
    -> UnsafeMutablePointer<routine_buffer>?
  {
    let series = found.series.map { withUnsafeBytes(of: $0) { PaddedText($0) } }
    let (routine, text) = series.map { (ROUTINE_REPEATING, $0.text) } ?? (routine, found.text)
    defer { withExtendedLifetime(series) {} }
    return routine_buffer_find(&retention, &sources[source].buffers, Int32(source), routine, found.slot, text)
  }

  /// Returns and resets the buffer's count of evicted lines.
  private func takeFolded(_ buffer: UnsafeMutablePointer<routine_buffer>, until time: Int64) -> FoldedRun? {
    guard buffer.pointee.folded > 0 else { return nil }
    defer { buffer.pointee.folded = 0 }
    return FoldedRun(count: Int(buffer.pointee.folded), milliseconds: max(0, time - buffer.pointee.folded_from))
  }

  /// Empties the buffers; the texts are valid until the next line is buffered.
  mutating func takeBuffered() -> [BufferedLine] {
    var lines: [BufferedLine] = []
    for buffer in (0..<Int(retention.buffer_count)).map({ retention.buffers + $0 }) {
      for position in 0..<buffer.pointee.pending.count {
        guard let entry = routine_buffer_line(buffer, position) else { continue }
        let start = UnsafeRawPointer(entry + 1).assumingMemoryBound(to: UInt8.self)
        let text = LineText(start: start, end: start + Int(entry.pointee.length))
        let line = LineContext(text: text, reading: entry.pointee.reading)
        lines.append(
          (Int(entry.pointee.head), buffer.pointee.slot, line, takeFolded(buffer, until: entry.pointee.time))
        )
      }
      buffer.pointee.pending.count = 0
    }
    return lines
  }

  mutating func moveReadings() {
    let first = retention.output.items?.assumingMemoryBound(to: clock_reading.self)
    let emitted = UnsafeBufferPointer(start: first, count: Int(retention.output.count))
    for reading in emitted { output.readings.append(ClockReading(reading)) }
    retention.output.count = 0
  }
}

extension ClockReading {
  init(_ reading: clock_reading) {
    self.init(
      source: SourceID(Int(reading.source)),
      line: Int(reading.number),
      arrival: Int(reading.arrival),
      stamp: Stamp(reading.own),
      outer: Stamp(reading.outer),
      followsOthers: reading.follows_others
    )
  }
}
