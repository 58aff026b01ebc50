/// The loop for every line: it counts noise, buffers routine lines, and stops at any line that may be an event.
public struct LineSifter: ~Copyable {
  /// The line at which the loop has stopped.
  public struct Stop {
    public let index: Int
    /// Its head and its message's slot, if the loop has found them.
    public let found: (head: Int, slot: Int32)?
  }

  public var sources: [SourceState] = []
  public var retention = Retention()
  public var buffers = RoutineBuffers()
  private var finder: MessageFinder

  public init(_ tables: ParserTables, patterns: any MessagePatterns) {
    finder = MessageFinder(tables, patterns: patterns)
  }

  /// Whether the loop stops at each line of a source.
  @inlinable
  public func isWatched(_ source: Int) -> Bool { sources.indices.contains(source) && sources[source].isWatched }

  /// Handles the lines from `first` on; `programs` has the component of each program, or -1.
  public mutating func run(
    _ lines: Span<LineRecord>,
    of bytes: Span<UInt8>,
    from first: Int,
    firstArrival: Int,
    programs: Span<Int32>
  ) -> Stop {
    // As a span of a local array, the sources need no check for unique ownership in each line.
    var all: [SourceState] = exchange(&self.sources, with: [])
    defer { self.sources = all }
    var sources: MutableSpan<SourceState> = all.mutableSpan
    var index: Int = first
    while index < lines.count {
      let record: LineRecord = lines[index]
      let source = Int(record.source)
      guard sources.indices.contains(source), record.range.upperBound <= bytes.count else { break }
      let line: Span<UInt8> = bytes.extracting(record.range)
      if line.isEmpty, !sources[source].hasOpenRecord {
        // A bundle has an empty line for each one that it leaves out.
        sources[source].lines &+= 1
        sources[source].recognizedLines &+= 1
        index &+= 1
        continue
      }
      let named: Int32 = programs.indices.contains(Int(record.program)) ? programs[Int(record.program)] : -1
      guard let found = finder.find(line, at: index, among: lines, in: bytes, named: named, &sources[source]) else {
        break
      }
      let reading = LineReading(record, arrival: firstArrival &+ index, own: found.time)
      if found.routine != .noise {
        let head: Int32 = sources[source].heads[0]
        guard found.routine != .never, retention.allowance <= 0,
          let buffer = finder.buffer(for: found, of: line, source: record.source, among: &buffers),
          buffers.add(line, head: head, reading, to: buffer, retention)
        else { return Stop(index: index, found: (Int(head), found.slot)) }
      }
      sources[source].count(found, reading, &retention)
      index &+= found.lines
    }
    return Stop(index: index, found: nil)
  }
}

extension SourceState {
  @inline(__always)
  fileprivate mutating func count(_ found: MessageFinder.Found, _ reading: LineReading, _ retention: inout Retention) {
    isRecordRecognized = found.isRecognized
    lines &+= found.lines
    if found.isRecognized { recognizedLines &+= found.lines }
    if found.routine != .noise { events &+= 1 }
    clock.add(reading, &retention)
  }
}
