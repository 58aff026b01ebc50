import Algorithms
import Model

/// The structure of an export that contains log lines, detected from its content without knowing the tool.
struct Wrapping: Sendable {
  enum Form: Sendable {
    case json
    case table(separator: UInt8, width: Int)
    case lines([LinePattern])
    /// One `name: value` per line.
    case fields
    case encoded(TransferFormat)
  }

  /// What cannot be cut into rows, such as a mail, is held in memory up to this size.
  static let largest = 256 << 20
  private static let samples = 500
  /// Column titles for a line's writer, the most specific first.
  private static let writers = [
    "service", "containername", "container", "pod", "stream", "unit", "identifier", "host", "source", "task", "tag",
    "file",
  ]

  let form: Form
  /// The columns of the line, its time and its writer.
  private(set) var line: UInt64 = 0
  private(set) var time: UInt64?
  private(set) var name: UInt64?
  /// The distinguishing part of a writer's name with slashes.
  private var part = 0
  var stamps = StampReader()
  /// The title of the line's column.
  private(set) var title: [UInt8] = []
  /// Whether the unwrapped text may have another wrapping.
  private(set) var isNested = false
  /// The cells that begin with a record.
  private var records: [Range<Int>] = []
  private var titles: [UInt64: String] = [:]

  /// Nil for an ordinary log.
  init?(_ head: ArraySlice<UInt8>) {
    if let form = TransferFormat(head) {
      self.form = .encoded(form)
      return
    }
    let text = Self.repaired(Array(head.starts(with: [0xEF, 0xBB, 0xBF]) ? head.dropFirst(3) : head))
    if Self.isLog(text), !Self.isFirstColumn(Array(text.prefix(4096))) {
      // The lines of a log in one cell look like a log, too.
      guard let tickets = TicketTable(text) else { return nil }
      form = .encoded(.tickets(tickets))
      return
    }
    // Its rows are restored line by line.
    if Self.sheetRows(in: text)?.isPadded == true { return nil }
    // The sample may end inside a string that holds a whole log.
    let closed = text + [.blank, .quote]
    func nested(_ form: Form?) -> Wrapping? { form.flatMap { Wrapping($0, in: closed, isNested: true) } }
    let isList = text.first == UInt8(ascii: "[") && text.count > 1 && !text[1].isNameByte
    let isJSON = isList || text.first == UInt8(ascii: "{")
    var found = isJSON ? [Wrapping(.json, in: closed) ?? nested(.json)].compactMap(\.self) : []
    if found.isEmpty { found = Self.forms(of: text).compactMap { Wrapping($0, in: text) } }
    if found.isEmpty { found = [.json, Self.table(text, separator: UInt8(ascii: ","))].compactMap(nested) }
    // The sample's last record is truncated, so the counts may differ a little.
    let most = found.map(\.records.count).max() ?? 0
    let good = found.filter { $0.records.count * 10 >= most * 9 - 10 }
    guard let best = good.max(by: { $0.detail < $1.detail }) else { return nil }
    // A form that finds only a few of the lines would give a wrong report.
    let dates = text.indices.count {
      text[$0] == UInt8(ascii: "-") && text.span.looksLike("-00-00", at: $0, end: text.count)
    }
    let feeds = Set(best.records).joined().count {
      closed[$0] == 0x0A || closed.span.has("\\n", at: $0, end: text.count)
    }
    guard (best.records.count + feeds) * 20 >= dates else { return nil }
    self = best
  }

  func isLike(_ other: Wrapping) -> Bool {
    switch (form, other.form) {
    case (.json, .json), (.lines, .lines), (.fields, .fields): true
    case (.table(let separator, _), .table(let others, _)): separator == others
    default: false
    }
  }

  /// A score for the name and the time that it finds beside each line.
  private var detail: Int {
    // Compose's names are found later.
    if case .lines(let patterns) = form, name == nil, patterns.contains(where: { $0.beforeCompose != nil }) { return 1 }
    return (name == nil ? 0 : 2) + (time == nil ? 0 : 1)
  }

  /// The text without escape sequences, and after `TextRepair`.
  static func repaired(_ text: [UInt8]) -> [UInt8] {
    let repair = TextRepair(lookingAt: Array(text.prefix(LineBuffer.sampleBytes)))
    guard !repair.isEmpty || text.span.firstIndex(of: 0x1B, or: 0, from: 0, to: text.count) < text.count else {
      return text
    }
    var (text, plain): ([UInt8], [UInt8]) = (text, [])
    // Line by line, so that an unterminated sequence does not swallow the next line.
    for line in text.lines {
      let end = EscapeSequences.strip(&text, line.lowerBound, line.upperBound)
      plain += text[line.lowerBound..<repair.apply(to: &text, line.lowerBound, end)]
      plain.append(0x0A)
    }
    return plain
  }

  /// Nil unless the text is a log that a spreadsheet has saved; an export may have empty columns, too.
  static func sheetRows(in text: [UInt8]) -> SheetRows? {
    guard let rows = SheetRows(lookingAt: text), !isFirstColumn(Array(text.prefix(4096))) else { return nil }
    return isLog(rows.joined(Array(text.prefix(LineBuffer.sampleBytes)))) ? rows : nil
  }

  /// Whether most records begin their line, or follow a known framing.
  private static func isLog(_ text: [UInt8]) -> Bool {
    let head = Array(text.prefix(16 * 1024))
    if head.count < text.count, !head.contains(0x0A), head[0].isOne(of: "{[") { return false }
    let lines = Array(head.lines.prefix(60))
    // A journal's export has the line as one field among others.
    if lines.contains(where: { LineJoiner.beginsEntry(head.span, $0) }) { return true }
    // The output of psql's `\x` looks like Compose's prefixes.
    if lines.contains(where: { head.span.has("-[ RECORD ", at: $0.lowerBound, end: $0.upperBound) }) { return false }
    if isApplicationsOutput(head.span, lines) { return true }
    var (framer, marks) = (Framer(), PasteMarks())
    marks.look(head.span, at: lines)
    let edge = lines.map(\.count).max() ?? 0
    var (records, hidden, followsPrefix) = (0, 0, false)
    for line in lines.map({ marks.content(head.span, $0) }) where !line.isEmpty {
      let found = framer.recognise(head.span, line)
      let payload = found?.payload ?? line
      // A narrow terminal puts the record into the row below its prefix.
      defer { followsPrefix = found != nil && line.count >= edge - 1 }
      if LineShape.isRecord(head.span, payload) || followsPrefix && found == nil {
        records += 1
      } else if LineShape.record(in: head.span, payload) != nil {
        // A spreadsheet quotes only the rows that have a comma or a quote.
        hidden += head[line.lowerBound] == .quote ? 5 : 1
      } else if found.map({ $0.encoding != .verbatim }) ?? false {
        records += 1
      }
    }
    return hidden <= records
  }

  /// Whether Compose has printed all these lines for services outside the cluster.
  ///
  /// What precedes a record in such a line is the service's own format, and says nothing about the cluster's lines.
  private static func isApplicationsOutput(_ bytes: Span<UInt8>, _ lines: [Range<Int>]) -> Bool {
    var stamps = StampReader()
    return lines.count > 1
      && lines.dropLast().allSatisfy { line in
        guard let prefix = LinePattern.compose.match(bytes, LineCursor(line), &stamps) else { return false }
        return !ServiceName(bytes.text(prefix.name)).resemblesCluster
      }
  }

  /// Whether the records are followed by further columns, one of them a time.
  private static func isFirstColumn(_ text: [UInt8]) -> Bool {
    tables(text).compactMap { Wrapping($0, in: text) }.contains {
      $0.time != nil && $0.records.joined().count * 2 >= text.count
    }
  }

  // MARK: - Forms

  private static func forms(of text: [UInt8]) -> [Form] {
    let patterns = patterns(text)
    return (text.contains(UInt8(ascii: "{")) ? [.json] : []) + tables(text)
      + (patterns.isEmpty ? [] : [.lines(patterns)])
      + (text.lines.contains { LineShape.isRecord(text.span, $0) } ? [] : [.fields])
  }

  private static func tables(_ text: [UInt8]) -> [Form] {
    ",;\t|^~".utf8.filter { text.span.holds([$0]) }.compactMap { table(text, separator: $0) }
  }

  /// Nil unless most rows have the same number of cells.
  private static func table(_ text: [UInt8], separator: UInt8) -> Form? {
    var widths: [Int: Int] = [:]
    Cell.rows(of: text.span, separator: separator) { widths[$0.count, default: 0] += 1 }
    let rows = widths.values.reduce(0, +)
    guard rows > 1, let width = widths.filter({ $0.key > 1 }).max(by: { ($0.value, $0.key) < ($1.value, $1.key) }),
      width.value * 4 >= rows * 3
    else { return nil }
    return .table(separator: separator, width: width.key)
  }

  /// The commonest prefixes before records, if enough lines have one.
  private static func patterns(_ text: [UInt8]) -> [LinePattern] {
    var stamps = StampReader()
    var counts: [LinePattern: (count: Int, first: Int)] = [:]
    let lines = text.lines.prefix(3000)
    for (index, line) in lines.enumerated() {
      guard let pattern = LinePattern(before: text.span, line, &stamps) else { continue }
      counts[pattern, default: (0, index)].count += 1
    }
    // The limit is low, because long listings have the prefix but no record.
    guard counts.values.reduce(0, { $0 + $1.count }) * 20 >= lines.count else { return [] }
    // A prefix with an open brace is part of a JSON object.
    let common = counts.filter { $0.value.count * 100 >= lines.count && !$0.key.isOpen }
    let sorted = common.sorted { ($1.value.count, $0.value.first) < ($0.value.count, $1.value.first) }
    let patterns = sorted.prefix(6).map(\.key)
    return patterns + Set(patterns.compactMap(\.beforeCompose))
  }

  // MARK: - Columns

  /// Finds the columns by their content; nil if none has log lines.
  ///
  /// `isNested` also accepts records in the middle of a cell.
  private init?(_ form: Form, in text: [UInt8], isNested: Bool = false) {
    (self.form, self.isNested) = (form, isNested)
    func holdsRecord(_ cell: Cell) -> Bool {
      cell.holdsRecord(text.span) || isNested && LineShape.record(in: text.span, cell.text) != nil
    }
    var (reader, rows) = (RowReader(titles: [:]), [[Cell]]())
    guard reader.read(text, as: form, { rows.append($0) }), !rows.isEmpty else { return nil }
    titles = reader.titles ?? [:]
    if case .table(_, let width) = form, let first = rows.firstIndex(where: { $0.count == width }) {
      rows.removeFirst(first)
      // Without a header, the first row is data.
      if !rows[0].contains(where: { $0.holdsRecord(text.span) }) {
        for cell in rows.removeFirst() { titles[cell.column] = text.span.text(cell.text) }
      }
    }
    var seen: Set<UInt64> = []
    let columns = rows.prefix(Self.samples).joined().map(\.column).filter { seen.insert($0).inserted }
    if case .lines = form {
      // Half of the lines may be continuations, and prose may stand around them.
      let isLogged = rows.map { $0.count > 1 || holdsRecord($0[0]) }.trimming { !$0 }
      guard isLogged.count(where: \.self) * 2 >= isLogged.count else { return nil }
    } else {
      // A cell that many rows inherit counts once.
      var (hits, latest): ([UInt64: Int], [UInt64: Int]) = ([:], [:])
      for cell in rows.prefix(2000).joined() where latest[cell.column] != cell.text.lowerBound && holdsRecord(cell) {
        hits[cell.column, default: 0] += 1
        latest[cell.column] = cell.text.lowerBound
      }
      guard let best = columns.max(by: { hits[$0] ?? 0 < hits[$1] ?? 0 }), let count = hits[best],
        count * 20 >= min(rows.count, 2000)
      else { return nil }
      line = best
    }
    title = Array((titles[line] ?? "").utf8)
    records = rows.compactMap { row in row.last { $0.column == line } }.filter(holdsRecord).map(\.text)
    guard !records.isEmpty else { return nil }
    findTimeAndName(text, rows, columns)
  }

  /// Stores return one writer after the other, so the first rows may show only one.
  func withWriters(of part: [UInt8], after first: [UInt8] = []) -> Wrapping {
    guard mayLackWriters else { return self }
    let (columns, text) = (writerColumns, first + part)
    var (reader, rows, next, spread) = (RowReader(), [[Cell]](), 0, self)
    for (piece, start) in [(first, 0), (part, first.count)] {
      reader.read(piece, as: form) { found in
        guard found.contains(where: { $0.text.lowerBound + start >= next }), start > 0 || first.isEmpty || rows.isEmpty
        else { return }
        let row = found.map {
          Cell(column: $0.column, text: $0.text.lowerBound + start..<$0.text.upperBound + start, encoding: $0.encoding)
        }
        guard let cell = row.last(where: { $0.column == line })?.text, cell.lowerBound >= next else { return }
        if !text[cell].elementsEqual(title) { rows.append(row) }
        next = cell.lowerBound + text.count / Self.samples
      }
    }
    spread.findTimeAndName(text, rows, columns + [time].compactMap(\.self))
    return spread.name == nil ? self : spread
  }

  private var writerColumns: [UInt64] {
    titles.keys.filter { Self.place(of: titles[$0]) < Self.writers.count }.sorted()
  }

  var mayLackWriters: Bool { name == nil && !writerColumns.isEmpty }

  private static func place(of title: String?) -> Int {
    let letters = (title ?? "").lowercased().filter(\.isLetter)
    return writers.firstIndex { letters.contains($0) } ?? writers.count
  }

  private mutating func findTimeAndName(_ text: [UInt8], _ rows: [[Cell]], _ columns: [UInt64]) {
    let sample = rows.prefix(Self.samples).filter { row in row.count > 1 && row.contains { $0.column == line } }
    var times: [(column: UInt64, distinct: Int, length: Int)] = []
    var names: [(column: UInt64, rank: (Int, Int, Int))] = []
    for column in columns.prefix(256) where column != line {
      let cells = sample.compactMap { row in row.last { $0.column == column }?.text }
      guard cells.count * 10 > sample.count * 9 else { continue }
      let texts = cells.map { text[$0] }
      let distinct = Set(texts).count
      if readsTimes(text.span, cells) {
        times.append((column, distinct, texts[0].count))
      } else if 2..<max(8, sample.count / 4) ~= distinct, texts.count(where: Self.isName) * 10 >= texts.count * 9 {
        names.append((column, (-distinct, Self.place(of: titles[column]), texts.map(\.count).min() ?? 0)))
      }
    }
    // Prefers the time with the most distinct values, then the longest.
    time = times.max { ($0.distinct, $0.length) < ($1.distinct, $1.length) }?.column
    name = names.min { $0.rank < $1.rank }?.column
    let writers = rows.compactMap { row in row.last { $0.column == name }.map { text.span.text($0.text) } }
    let parts = Set(writers).map(Self.parts)
    let distinct = (0..<(parts.map(\.count).min() ?? 0)).map { place in Set(parts.map { $0[place] }).count }
    part = distinct.firstIndex(of: distinct.max() ?? 0) ?? 0
    if let time { _ = readsTimes(text.span, sample.compactMap { row in row.last { $0.column == time }?.text }) }
  }

  private static func parts(of name: String) -> [String] {
    name.split { "/{}\":=, ".contains($0) }.map { LogFileName(path: String($0)).stem }
  }

  /// `pg1` for `pg1/patroni/77b629195665a72b`, `/var/log/containers/pg1.log` or `{"job":"db","container":"pg1"}`.
  func short(_ name: String) -> String {
    let parts = Self.parts(of: name)
    return part < parts.count ? parts[part] : name
  }

  /// Also sets the order of day and month, which any day after the twelfth shows.
  private mutating func readsTimes(_ bytes: Span<UInt8>, _ cells: [Range<Int>]) -> Bool {
    stamps.isDayFirst = false
    let monthFirst = cells.count { stamps.read(bytes, $0) != nil }
    guard monthFirst < cells.count else { return true }
    stamps.isDayFirst = true
    let dayFirst = cells.count { stamps.read(bytes, $0) != nil }
    stamps.isDayFirst = dayFirst > monthFirst
    return max(monthFirst, dayFirst) * 10 > cells.count * 9
  }

  private static func isName(_ text: ArraySlice<UInt8>) -> Bool {
    guard 2...1000 ~= text.count, text.contains(where: \.isLetter) else { return false }
    if text.first == UInt8(ascii: "{") { return text.last == UInt8(ascii: "}") }
    return !FramedLine.isLevel(text.span, 0..<text.count) && !text.elementsEqual("stdout".utf8)
      && !text.elementsEqual("stderr".utf8)
      && text.allSatisfy { $0.isNameByte || $0.isOne(of: ":/@") }
  }
}
