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
  /// The later stages keep their shapes in it, too.
  public var shapes: ShapeTable
  private var finder: MessageFinder
  private var search: ShapeSearch?
  /// By the number of a shape; nil if nothing is proven.
  private var answers: [SiftedShape?] = []

  public init(_ tables: ParserTables, patterns: any MessagePatterns, shapes limits: ShapeTable.Limits) {
    (finder, shapes) = (MessageFinder(tables, patterns: patterns), ShapeTable(limits))
  }

  public mutating func proof(of shape: Shape) -> ShapeProof {
    let search: ShapeSearch = search ?? ShapeSearch(finder.tables)
    self.search = search
    return search.proof(of: shape)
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
      let whole: Span<UInt8> = bytes.extracting(record.range)
      guard !sources[source].isWatched, !sources[source].hasOpenRecord, whole.count <= LineRecord.longestLine else {
        break
      }
      var length: Int = whole.count
      while whole[orZero: length &- 1].isBlank { length &-= 1 }
      let line: Span<UInt8> = whole.extracting(first: length)
      if line.isEmpty {
        // A bundle has an empty line for each one that it leaves out.
        sources[source].lines &+= 1
        sources[source].recognizedLines &+= 1
        index &+= 1
        continue
      }
      let named: Int32 = programs.indices.contains(Int(record.program)) ? programs[Int(record.program)] : -1
      guard line[length &- 1] > .blank,
        let found = proven(line, named: named, &sources[source])
          ?? finder.find(line, at: index, among: lines, in: bytes, named: named, &sources[source])
      else { break }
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

  /// What `MessageFinder` would find in a line, if that is proven for its shape.
  @inline(__always)
  private mutating func proven(_ line: Span<UInt8>, named: Int32, _ source: inout SourceState) -> MessageFinder.Found? {
    let isIndented: Bool = line[0].isBlank
    guard
      isIndented || !source.awaitsReason && source.heads[0] >= 0 && !finder.tables.head(Int(source.heads[0])).isRecord
    else { return nil }
    // No head of the source decides whether a line is a continuation.
    let context = ShapeTable.Context(.sifter, isIndented ? HeadMemory() : source.heads, named: named)
    switch shapes.find(line, context) {
    case .known(let number): return answers[number]?.found(in: line, &source)
    case .unknown: return nil
    case .due: return prove(line, context, named: named, heads: source.heads)?.found(in: line, &source)
    }
  }

  @inline(never)
  private mutating func prove(_ line: Span<UInt8>, _ context: ShapeTable.Context, named: Int32, heads: HeadMemory)
    -> SiftedShape?
  {
    var shape: Shape = shapes.shape(of: line, context)
    let proof: ShapeProof = proof(of: shape)
    let answer = SiftedShape(&shape, proof, after: heads, named: named, &finder)
    answers.store(answer, forShape: shapes.add(shape, context))
    return answer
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
