import Model

/// Unwraps an export part by part, and sorts its lines by time through a temporary file.
final class LongExport {
  private struct Row: BitwiseCopyable {
    var order: Int64, time: LineTime, number: Int, name: Int32, length: Int32
  }

  /// The sorted lines of one part.
  private struct Run {
    var rest: Range<Int>
    /// The time of its next line.
    var order: Int64
    var block: [UInt8] = []
    var place = 0
  }

  /// Small enough for the processor's cache.
  static let partSize = 1 << 20
  private let file: SpillFile
  private var wrapping: Wrapping
  private var runs: [Run] = []
  private var names: [String: Int32] = [:]
  private var direction = 0
  /// Parts that wait until another one shows which column tells the writers apart, and a sample of the first.
  private var waiting: [(bytes: Range<Int>, linesBefore: Int)] = []
  private var first: [UInt8]?
  private(set) var isWhole = true

  init(_ wrapping: Wrapping) throws {
    (self.wrapping, file) = (wrapping, try SpillFile())
  }

  func add(_ part: ExportCutter.Part, isLast: Bool) throws {
    if wrapping.mayLackWriters {
      wrapping = wrapping.withWriters(of: part.text, after: first ?? [])
      first = first ?? Array(part.text.prefix(16 << 10))
    }
    guard isLast || !wrapping.mayLackWriters else {
      return waiting.append((try file.write(part.text), part.linesBefore))
    }
    for (bytes, lines) in exchange(&waiting, with: []) {
      try sort(ExportCutter.Part(text: try file.read(bytes), linesBefore: lines))
    }
    try sort(part)
    // Of lines with one time, the later one in such a file is the older.
    if isLast, direction < 0 { runs.reverse() }
  }

  private func sort(_ part: ExportCutter.Part) throws {
    let text = UnwrappedText(sorting: Wrapping.repaired(part.text), wrapping)
    isWhole = isWhole && text.isWhole && (!text.lines.isEmpty || part.text.count < Self.partSize / 4)
    guard let head = text.lines.first, let last = text.lines.last else { return }
    direction += (last.cells.line - head.cells.line).signum()
    for name in text.names where names[name] == nil && names.count < 4096 { names[name] = Int32(names.count) }
    let (numbers, start) = (
      text.names.map { names[$0] ?? -1 }, text.lines.lazy.compactMap(\.time).first?.time ?? runs.last?.order ?? 0
    )
    var (bytes, order) = ([UInt8](), start)
    bytes.reserveCapacity(text.bytes.count + text.lines.count * MemoryLayout<Row>.size)
    for line in text.lines {
      order = line.time?.time ?? order
      let row = Row(
        order: order,
        time: LineTime(line.time),
        number: part.linesBefore + line.number,
        name: line.name < 0 ? -1 : numbers[line.name],
        length: Int32(line.text.count)
      )
      withUnsafeBytes(of: row) { bytes.append(contentsOf: $0) }
      text.bytes.span.append(line.text, to: &bytes)
    }
    runs.append(Run(rest: try file.write(bytes), order: start))
  }

  /// The next lines in the order of time; nil at the end.
  func next() throws -> UnwrappedText? {
    var (bytes, lines) = ([UInt8](), [UnwrappedText.Line]())
    bytes.reserveCapacity(2 * LineBuffer.blockSize)
    while bytes.count < LineBuffer.blockSize, let index = runs.indices.min(by: { runs[$0].order < runs[$1].order }) {
      let limit = runs.indices.reduce(Int64.max) { $1 == index ? $0 : min($0, runs[$1].order - ($1 < index ? 1 : 0)) }
      var run = runs.remove(at: index)
      while let row = try peek(&run) {
        run.order = row.order
        guard row.order <= limit, bytes.count < LineBuffer.blockSize else {
          runs.insert(run, at: index)
          break
        }
        run.place += MemoryLayout<Row>.size + Int(row.length)
        lines.append(
          UnwrappedText.Line(
            text: bytes.count..<bytes.count + Int(row.length),
            name: Int(row.name),
            time: Stamp(row.time),
            number: row.number
          )
        )
        run.block.span.append(run.place - Int(row.length)..<run.place, to: &bytes)
        bytes.append(0x0A)
      }
    }
    return lines.isEmpty
      ? nil : UnwrappedText(bytes: bytes, names: names.sorted { $0.value < $1.value }.map(\.key), lines: lines)
  }

  /// Makes sure that the block has the run's next line.
  private func peek(_ run: inout Run) throws -> Row? {
    while true {
      let room = run.block.count - run.place - MemoryLayout<Row>.size
      let row = room < 0 ? nil : run.block.withUnsafeBytes { $0.loadUnaligned(fromByteOffset: run.place, as: Row.self) }
      if let row, Int(row.length) <= room { return row }
      guard case let more = run.rest.prefix(max(32 << 10, Int(row?.length ?? 0))), !more.isEmpty else { return nil }
      (run.block, run.place, run.rest) = (
        run.block[run.place...] + (try file.read(more)), 0, run.rest.dropFirst(more.count)
      )
    }
  }
}
