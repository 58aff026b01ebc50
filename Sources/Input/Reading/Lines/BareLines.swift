/// Finds, by their shapes, the lines that are nothing but their text: the frames of a traceback, or an access log.
///
/// Otherwise each would be tried with every collector's prefix, and as a heading.
struct BareLines: Sendable {
  private var shapes: ShapeTable
  /// By the number of a shape.
  private var isBare: [Bool] = []

  init(_ limits: ShapeTable.Limits) { shapes = ShapeTable(limits.forCheapProofs) }

  /// Writes records for as long as lines are known to be bare; `first` has their origin and first number.
  ///
  /// `test` says whether one line is.
  mutating func write(
    _ lines: Span<LineRange>,
    of bytes: Span<UInt8>,
    like first: LineRecord,
    to records: inout OutputSpan<LineRecord>,
    test: (Span<UInt8>) -> Bool
  ) {
    var record: LineRecord = first
    for index in lines.indices {
      let line: Span<UInt8> = bytes.extracting(lines[index].range)
      guard !line.isEmpty, !PlainLines.isPlain(line), isBare(line, test) else { return }
      (record.start, record.length) = (lines[index].start, UInt32(truncatingIfNeeded: line.count))
      records.append(record)
      record.number &+= 1
    }
  }

  private mutating func isBare(_ line: Span<UInt8>, _ test: (Span<UInt8>) -> Bool) -> Bool {
    let context = ShapeTable.Context(.framing, HeadMemory(), named: -1)
    switch shapes.find(line, context) {
    case .known(let number): return isBare[number]
    case .unknown: return false
    case .due:
      let shape: Shape = shapes.shape(of: line, context)
      let isProven: Bool = ([shape.line] + shape.specimens).allSatisfy { test($0.span) }
      isBare.store(isProven, forShape: shapes.add(shape, context))
      return isProven
    }
  }
}
