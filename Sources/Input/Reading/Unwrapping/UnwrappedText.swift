import Algorithms
import Model

/// The log lines of an export, without its `Wrapping`.
struct UnwrappedText: Sendable {
  struct Line: Sendable {
    var text: Range<Int>
    /// Index into `names`, or -1.
    var name: Int
    /// The collector's time.
    var time: Stamp?
    /// The line number in the file.
    var number: Int
    /// Where its cell begins in the file, which may be a single line, and where its time stands.
    var cells = (line: 0, time: 0..<0)
  }

  private(set) var bytes: [UInt8] = []
  /// The writers, each shortened to its distinguishing part.
  private(set) var names: [String] = []
  private(set) var lines: [Line] = []
  /// False if lines in another form were left out.
  private(set) var isWhole = true

  /// Unwraps a whole file and sorts its lines by time; nil if it has none.
  init?(_ file: [UInt8], _ outermost: Wrapping) {
    var (text, wrapping): ([UInt8], Wrapping?) = (file, outermost)
    // There may be a page in a mail in a mail.
    for _ in 0..<3 {
      guard case .encoded(let form)? = wrapping?.form else { break }
      text = form.plain(text)
      wrapping = Wrapping(text[...])
    }
    text = Wrapping.repaired(text)
    guard let wrapping else {
      if let rows = Wrapping.sheetRows(in: Array(text.prefix(LineBuffer.sampleBytes))) { text = rows.joined(text) }
      bytes = text
      lines = text.lines.enumerated().map { Line(text: $1, name: -1, time: nil, number: $0 + 1) }
      return
    }
    // A larger sample shows the columns better than the first block did.
    let known = Wrapping(text.prefix(1 << 20)).flatMap { $0.isLike(wrapping) ? $0 : nil }
    self = UnwrappedText(sorting: text, (known ?? wrapping).withWriters(of: text), isNested: wrapping.isNested)
    guard !lines.isEmpty else { return nil }
  }

  init(bytes: [UInt8], names: [String], lines: [Line]) { (self.bytes, self.names, self.lines) = (bytes, names, lines) }

  init(sorting text: [UInt8], _ wrapping: Wrapping, isNested: Bool? = nil) {
    self = UnwrappedText(rows: text, wrapping)
    guard !lines.isEmpty else { return }
    if isNested ?? wrapping.isNested, let inner = Wrapping(bytes.prefix(1 << 20)) { unwrap(inner) }
    putInOrder(text)
    if hasExportTimes { for index in lines.indices { lines[index].time = nil } }
  }

  init(rows text: [UInt8], _ wrapping: Wrapping) {
    var (reader, stamps) = (RowReader(), wrapping.stamps)
    var index: [UInt64: Int] = [:]
    var lastWriter: UInt64?
    var (latest, name, number) = (-1, -1, 1)
    // Growing step by step would hold the old and the new copy at once.
    bytes.reserveCapacity(text.count)
    isWhole = reader.read(text, as: wrapping.form) { row in
      // Writers may use different keys for their lines.
      let own = row.last { $0.column == wrapping.line }
      guard let cell = own ?? row.last(where: { $0.encoding == .json && $0.holdsRecord(text.span) }),
        cell.text.count != wrapping.title.count || !text[cell.text].elementsEqual(wrapping.title),
        cell.text.lowerBound != latest
      else { return }
      let printed = row.last { $0.column == wrapping.time }?.text
      // The lines of one record have the same time.
      let isRepeated =
        printed.map { !lines.isEmpty && text.span.compare($0, lines[lines.count - 1].cells.time) == 0 } == true
      let time = isRepeated ? lines[lines.count - 1].time : printed.flatMap { stamps.read(text.span, $0) }
      if let writer = row.last(where: { $0.column == wrapping.name })?.text {
        let key = text.span.key(writer)
        if key != lastWriter || name < 0 { name = index[key] ?? names.count }
        lastWriter = key
        if name == names.count {
          index[key] = name
          names.append(wrapping.short(text.span.text(writer)))
        }
      } else if row.count > 1 || wrapping.line != 0 {
        // Only continuation lines, which have no prefix, keep the name.
        name = -1
      }
      // An inherited cell can lie before the previous one.
      if cell.text.lowerBound < latest { (latest, number) = (0, 1) }
      text.span.forEach(of: 0x0A, in: max(0, latest)..<cell.text.lowerBound) { _ in number += 1 }
      latest = cell.text.lowerBound
      let start = bytes.count
      if case .fields = wrapping.form {
        let value = Self.unfolded(Array(text[cell.text]))
        let closed = value + text[cell.text.upperBound...].prefix(1)
        cell.encoding.append(value.indices, to: &bytes, from: closed.span)
      } else {
        cell.encoding.append(cell.text, to: &bytes, from: text.span)
      }
      bytes.removeLast(bytes.count - EscapeSequences.strip(&bytes, start, bytes.count))
      bytes.endLines(from: start) {
        lines.append(Line(text: $0, name: name, time: time, number: number, cells: (latest, printed ?? 0..<0)))
      }
    }
  }

  /// YAML continues a long value in an indented line; the break stands for a blank unless a backslash precedes it.
  private static func unfolded(_ value: [UInt8]) -> [UInt8] {
    value.lines.reduce(into: []) { joined, line in
      let rest = value[line].drop { $0 == .blank }
      guard line.lowerBound > 0 else { return joined += value[line] }
      if joined.last == .backslash {
        joined.removeLast()
      } else {
        joined.append(rest.count < line.count ? .blank : 0x0A)
      }
      joined += rest
    }
  }

  /// Removes a second wrapping inside the first.
  private mutating func unwrap(_ wrapping: Wrapping) {
    var inner = UnwrappedText(rows: bytes, wrapping)
    for index in inner.lines.indices {
      let outer = lines[inner.lines[index].number - 1]
      (inner.lines[index].number, inner.lines[index].cells) = (outer.number, outer.cells)
      inner.lines[index].time = inner.lines[index].time ?? outer.time
      if inner.lines[index].name < 0, outer.name >= 0 { inner.lines[index].name = inner.names.count + outer.name }
    }
    (inner.names, inner.isWhole) = (inner.names + names, isWhole)
    self = inner
  }

  /// Viewers show the newest line first, and stores return one writer after the other.
  private mutating func putInOrder(_ file: [UInt8]) {
    let times = lines.compactMap { $0.time?.time }
    guard times.count == lines.count else { return }
    let isNewestFirst = times.adjacentPairs().reduce(0) { $0 + ($1.0 - $1.1).signum() } > 0
    func precedes(_ left: Int, _ right: Int) -> Bool {
      if times[left] != times[right] { return times[left] < times[right] }
      // Digits behind the milliseconds decide, and lines of one row keep their order.
      let (one, other) = (lines[left].cells, lines[right].cells)
      let order = file.span.compare(one.time, other.time)
      return order != 0 ? order < 0 : isNewestFirst && one.line != other.line ? left > right : left < right
    }
    if !lines.indices.dropFirst().allSatisfy({ precedes($0 - 1, $0) }) {
      lines = lines.indices.sorted(by: precedes).map { lines[$0] }
    }
  }

  /// Whether the times are those of the export, which span much less than the lines' own.
  private var hasExportTimes: Bool {
    var (stamps, own, outer) = (StampReader(), [Int64](), [Int64]())
    // An even sample shows both spans.
    for index in stride(from: 0, to: lines.count, by: lines.count / 256 + 1) {
      let line = lines[index]
      var cursor = LineCursor(line.text)
      if !LineShape.isRecord(bytes.span, line.text) {
        cursor.at = LineShape.record(in: bytes.span, line.text, upTo: 100) ?? cursor.at
      }
      guard let time = line.time, let printed = stamps.dateTime(bytes.span, cursor), printed.form == "L" else {
        continue
      }
      own.append(printed.stamp.milliseconds)
      outer.append(time.milliseconds)
    }
    func duration(_ times: [Int64]) -> Int64 { (times.max() ?? 0) - (times.min() ?? 0) }
    return duration(own) > 10_000 && duration(outer) * 4 < duration(own)
  }
}
