import Model

/// `program` is an index, or -1.
struct LineOrigin {
  var source: SourceID
  var program: Int32
}

/// A complete line, after joining.
struct WholeLine {
  var text = 0..<0
  var number: Int
  /// Whether its bytes lie outside the batch's buffer, so that they must be copied.
  var isCopy = false
  /// Whether it is a journal's export entry, converted to the object that `-o json` prints.
  var isEntry = false
}

/// Collects the records of a batch; payloads that are joined or decoded go to an arena after the batch's bytes.
struct RecordWriter: Sendable {
  /// The beginning of a record that the container runtime has split.
  private struct Part {
    var origin: LineOrigin
    var stream: UInt8
    var text: [UInt8] = []
    var number: Int
    var outer: Stamp?
  }

  /// No real log has more split records open at once.
  private static let mostParts = 16

  private(set) var lines: [LineRecord] = []
  private(set) var arena: [UInt8] = []
  private var arenaStart = 0
  private var parts: [Part] = []

  var isWhole: Bool { parts.isEmpty }

  /// Open parts are kept for the next batch.
  mutating func reset(arenaStart: Int, capacity: Int) {
    lines.removeAll(keepingCapacity: true)
    lines.reserveCapacity(capacity)
    arena.removeAll(keepingCapacity: true)
    self.arenaStart = arenaStart
  }

  /// Returns the number of records that `write` has added.
  mutating func append(upTo count: Int, _ write: (inout OutputSpan<LineRecord>) -> Void) -> Int {
    let earlier = lines.count
    lines.append(addingCapacity: count, initializingWith: write)
    return lines.count - earlier
  }

  /// Joins the line with earlier parts of its record.
  mutating func append(_ bytes: Span<UInt8>, _ found: FramedLine, _ origin: LineOrigin, _ line: WholeLine) {
    let earlier = parts.firstIndex {
      found.stream > 0 && $0.origin.source == origin.source && $0.stream == found.stream
    }
    if earlier == nil, found.goesOn == false, !line.isCopy, found.encoding == .verbatim {
      return lines.append(Self.record(found.payload, origin, line.number, found.outer))
    }
    let start = arena.count
    found.encoding.append(found.payload, to: &arena, from: bytes)
    let goesOn = found.goesOn ?? (arena.count == start || arena.last != 0x0A)
    if earlier == nil, !goesOn { return write(from: start, origin, line.number, found.outer) }
    var part =
      earlier.map { parts.remove(at: $0) }
      ?? Part(origin: origin, stream: found.stream, number: line.number, outer: found.outer)
    if part.text.count < LineBuffer.longestLine { part.text += arena[start...] }
    arena.removeLast(arena.count - start)
    guard goesOn else { return write(part) }
    parts.append(part)
    if parts.count > Self.mostParts { write(parts.removeFirst()) }
  }

  mutating func finish() {
    for part in parts { write(part) }
    parts = []
  }

  private mutating func write(_ part: Part) {
    arena += part.text
    write(from: arena.count - part.text.count, part.origin, part.number, part.outer)
  }

  /// Makes records of the end of the arena; a text with line feeds in it becomes several.
  private mutating func write(from start: Int, _ origin: LineOrigin, _ number: Int, _ outer: Stamp?) {
    var end = EscapeSequences.strip(&arena, start, arena.count)
    while end > start, arena[end - 1] == 0x0A || arena[end - 1] == 0x0D { end -= 1 }
    arena.removeLast(arena.count - end)
    arena.append(0x0A)
    arena.endLines(from: start) { line in
      lines.append(Self.record(arenaStart + line.lowerBound..<arenaStart + line.upperBound, origin, number, outer))
    }
  }

  private static func record(_ payload: Range<Int>, _ origin: LineOrigin, _ number: Int, _ outer: Stamp?) -> LineRecord
  {
    var record = LineRecord(start: payload.lowerBound, length: payload.count, source: origin.source, number: number)
    (record.outer, record.program) = (LineTime(outer), origin.program)
    return record
  }
}
