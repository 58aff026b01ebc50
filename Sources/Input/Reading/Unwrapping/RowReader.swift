extension Cell {
  static let top: UInt64 = 0xCBF2_9CE4_8422_2325

  /// The column of a path such as `host.name`.
  static func column(_ path: String) -> UInt64 {
    let name = Array(("." + path).utf8)
    return name.span.hash(0..<name.count, from: top)
  }

  /// False for an empty cell or a table's rule.
  func holdsWords(_ bytes: Span<UInt8>) -> Bool {
    text.contains { bytes[$0].isNameByte && bytes[$0] != UInt8(ascii: "-") }
  }

  func holdsRecord(_ bytes: Span<UInt8>) -> Bool { LineShape.isRecord(bytes, bytes.skippingBlanks(in: text)) }
}

/// Splits JSON, tables and prefixed lines into rows of cells.
struct RowReader {
  typealias Visitor = ([Cell]) -> Void

  /// An object's values, including nested ones, and its lists.
  struct Row {
    var cells: [Cell] = []
    var lists: [Cell] = []
  }

  /// No real export has more cells or deeper nesting.
  private static let mostCells = 256
  private static let deepest = 8
  private static let enoughRows = 64

  private(set) var titles: [UInt64: String]?

  /// False if the text has another form.
  @discardableResult mutating func read(_ text: [UInt8], as form: Wrapping.Form, _ visit: Visitor) -> Bool {
    switch form {
    case .json: return readValues(text.span, visit)
    case .table(let separator, let width): readTable(text.span, separator, width, visit)
    case .lines(let patterns): readLines(text, patterns, visit)
    case .fields: readFields(text, visit)
    case .encoded: return false
    }
    return true
  }

  private func readTable(_ bytes: Span<UInt8>, _ separator: UInt8, _ width: Int, _ visit: Visitor) {
    Cell.rows(of: bytes, separator: separator) { row in
      guard let last = row.last, row.count > width else { return visit(row) }
      // Surplus cells are a last column with unquoted separators.
      let rest = Cell(column: UInt64(width - 1), text: row[width - 1].text.lowerBound..<last.text.upperBound)
      visit(row.prefix(width - 1) + [rest])
    }
  }

  /// Column 0 has the line, and the others the fields of its prefix.
  private func readLines(_ text: [UInt8], _ patterns: [LinePattern], _ visit: Visitor) {
    var (stamps, cells) = (StampReader(), [Cell]())
    for whole in text.lines where !whole.isEmpty {
      // The opening mark of inline code goes with the prefix.
      let isCode =
        whole.count > 1 && [whole.lowerBound, whole.upperBound - 1].allSatisfy { text[$0] == UInt8(ascii: "`") }
      let line = isCode ? whole.dropLast() : whole
      // A line without a pattern is a continuation, or prose.
      cells.removeAll(keepingCapacity: true)
      cells.append(Cell(column: 0, text: line))
      for pattern in patterns {
        guard let found = pattern.match(text.span, LineCursor(line), &stamps),
          found.payload.lowerBound > cells[0].text.lowerBound
        else { continue }
        cells.removeAll(keepingCapacity: true)
        cells.append(Cell(column: 0, text: found.payload))
        for field in found.fields { cells.append(Cell(column: UInt64(cells.count), text: field)) }
        cells.append(Cell(column: UInt64(cells.count)))
        // A whole log may stand in one line, with `\n` for its line feeds.
        text.span.forEach(of: .backslash, in: found.payload) { place in
          guard cells[0].encoding != .json, text.span.has("\\n", at: place, end: line.upperBound) else { return }
          if LineShape.isRecord(text.span, (place + 2..<line.upperBound).prefix(100)) { cells[0].encoding = .json }
        }
        // A line in `msg="…"` ends at the closing quote.
        var open: Int?
        let prefix = line.lowerBound..<found.payload.lowerBound
        text.span.forEach(of: .quote, or: UInt8(ascii: "'"), in: prefix) { open = open == nil ? $0 : nil }
        guard let quote = open else { continue }
        var value = JSONWalker(valuesFrom: quote, to: line.upperBound)
        guard value.next(text.span), value.value.text.upperBound >= found.payload.lowerBound else { continue }
        let end = value.value.text.upperBound
        let isDoubled = end + 1 < line.upperBound && text[end + 1] == text[end]
        let last = isDoubled ? min(Cell.closingQuote(text.span, quote), line.upperBound) : end
        cells[0].text = found.payload.lowerBound..<last
        cells[0].encoding = isDoubled ? .quoted : .json
      }
      visit(cells)
    }
  }

  /// Reads `name: value`, `name | value` or `NAME=value`; a repeated name or a bare time begins the next row.
  private mutating func readFields(_ text: [UInt8], _ visit: Visitor) {
    let bytes = text.span
    var (row, stamps, next) = ([Cell](), StampReader(), 0)
    for line in text.lines where line.lowerBound >= next {
      var cursor = LineCursor(line)
      while !cursor.isAtEnd, !cursor.peek(bytes).isLetterByte, !cursor.peek(bytes).isDigit { cursor.at += 1 }
      let start = cursor.at
      var cell = Cell(column: Cell.top)
      if stamps.read(bytes, &cursor) != nil {
        cell.text = start..<cursor.at
      } else {
        cell.column = column(cursor.name(bytes), below: Cell.top, bytes)
        cursor.skipBlanks(bytes)
        guard cursor.at > start, cursor.peek(bytes).isOne(of: "=:|") else { continue }
        cursor.at += 1
        cursor.skipBlanks(bytes)
        cell.text = cursor.at..<line.upperBound
        if cursor.peek(bytes) == .quote {
          var value = JSONWalker(valuesFrom: cursor.at, to: text.count)
          if value.next(bytes) { (cell.text, cell.encoding) = (value.value.text, .json) }
        } else if cursor.peek(bytes) == UInt8(ascii: "'") {
          (cell.text, cell.encoding) = (cursor.at + 1..<Cell.closingQuote(bytes, cursor.at), .quoted)
        } else if cursor.peek(bytes).isOne(of: "|>"), line.upperBound - cursor.at <= 2 {
          // A YAML block scalar.
          let feed = bytes.firstIndex(of: 0x0A, from: line.upperBound, to: text.count)
          let start = (min(feed + 1, text.count)..<text.count).first { bytes[$0] != .blank } ?? text.count
          cell.text = start..<bytes.firstIndex(of: 0x0A, from: start, to: text.count)
        } else if !cursor.isAtEnd, bytes[cursor.at - 2] == .colon {
          // YAML continues the value in lines that are indented more than its name.
          let indent = [0x0A] + repeatElement(UInt8.blank, count: start - line.lowerBound + 1)
          while text[cell.text.upperBound...].starts(with: indent) {
            cell.text = cursor.at..<bytes.firstIndex(of: 0x0A, from: cell.text.upperBound + 1, to: text.count)
          }
        }
        next = cell.text.upperBound
      }
      if row.count == Self.mostCells || row.contains(where: { $0.column == cell.column }) {
        visit(row)
        row = []
      }
      row.append(cell)
    }
    if !row.isEmpty { visit(row) }
  }
}

// MARK: - JSON

extension RowReader {
  /// Reads a sequence of JSON values; false if the text has anything else.
  private mutating func readValues(_ bytes: Span<UInt8>, _ visit: Visitor) -> Bool {
    var (position, feed) = (0, -1)
    var isJSON = true
    while position < bytes.count {
      if position > feed { feed = bytes.firstIndex(of: 0x0A, from: position, to: bytes.count) }
      // Brackets before an object that opens at the end of its line hold a tag, as in `ok: [pg1] => {`.
      let isTagged = bytes.has("> {", at: feed - 3, end: feed)
      let list = UInt8(ascii: isTagged ? "{" : "[")
      let start = bytes.firstIndex(of: UInt8(ascii: "{"), or: list, from: position, to: feed)
      let before = (position..<start).filter { bytes[$0] > .blank && !bytes[$0].isOne(of: ",]}") }
      // An object that was cut off must not take the following lines' objects for its own.
      let goesOn = (max(start, feed - 3)..<feed).contains {
        bytes[$0] == UInt8(ascii: "[") || bytes.has("},", at: $0, end: feed)
      }
      let isRow = bytes.has("{", at: start, end: feed) && bytes.has("\n{", at: feed, end: bytes.count) && !goesOn
      var values = JSONWalker(valuesFrom: start, to: isRow ? feed : bytes.count)
      guard start < feed, values.next(bytes) else {
        // The last line may be truncated, and prose may stand between the values, but no record.
        let isProse = start == feed && !before.contains { bytes.looksLike("00:00:00", at: $0, end: feed) }
        isJSON = isJSON && (isProse || feed == bytes.count)
        position = feed + 1
        continue
      }
      // A time and a tag may come first, such as Fluent Bit's `docker.pg1: `.
      var (tags, cursor, stamps) = ([Cell](), LineCursor(at: before.first ?? start, end: start), StampReader())
      while !cursor.isAtEnd, tags.count < 8 {
        let first = cursor.at
        if !bytes[first].isNameByte {
          cursor.at += 1
        } else if stamps.read(bytes, &cursor) != nil || !cursor.name(bytes).isEmpty {
          tags.append(Cell(column: Cell.top + UInt64(tags.count), text: first..<cursor.at))
        }
      }
      readRows(bytes, Cell(column: Cell.top, text: values.value.text), around: tags, depth: 0, visit)
      position = values.position
    }
    return isJSON
  }

  /// The innermost objects and lists are the rows, and inherit the values around them; true for a plain row.
  @discardableResult
  private mutating func readRows(_ bytes: Span<UInt8>, _ value: Cell, around: [Cell], depth: Int, _ visit: Visitor)
    -> Bool
  {
    if let rows = lines(of: value, bytes) ?? transposed(value, bytes) {
      for row in rows { visit(around + row) }
      return false
    }
    if depth < Self.deepest, let objects = objects(in: value, bytes) {
      for (key, object) in objects { readRows(bytes, object, around: around + [key], depth: depth + 1, visit) }
      return false
    }
    var row = Row(cells: around)
    let arePairs = gatherPairs(bytes, value, into: &row, depth: 0)
    if !arePairs { gather(bytes, value, into: &row) }
    let inner = row.lists.filter { $0.encoding == .verbatim }
    if inner.isEmpty, row.cells.count > around.count { visit(row.cells) }
    guard depth < Self.deepest else { return false }
    // Limited, because these are copied into each row.
    let shared = Array(row.cells.prefix(64))
    // After some plain rows, their siblings are not tried for the other forms.
    var plain = 0
    for list in inner {
      if plain >= Self.enoughRows {
        row.cells.replaceSubrange(row.cells.indices, with: shared)
        row.lists.removeAll(keepingCapacity: true)
        gather(bytes, list, into: &row)
        if row.lists.isEmpty {
          if row.cells.count > shared.count { visit(row.cells) }
          continue
        }
      }
      plain = readRows(bytes, list, around: shared, depth: depth + 1, visit) ? plain + 1 : 0
    }
    return inner.isEmpty && !arePairs
  }

  /// A list of log lines, `["2025-08-10 …", …]`, or each writer's log in a string, `{"pg1": "2025-08-10 …\n…", …}`.
  private func lines(of value: Cell, _ bytes: Span<UInt8>) -> [[Cell]]? {
    guard var members = JSONWalker(bytes, value.text) else { return nil }
    // The list's key names the writer.
    let end = (0..<value.text.lowerBound).last { bytes[$0] > .blank && bytes[$0] != .colon } ?? 0
    let start = members.isList && bytes[end] == .quote ? (0..<end).last { bytes[$0] == .quote } : nil
    var rows: [[Cell]] = []
    while members.next(bytes), members.value.encoding == .json {
      let key = Cell(column: Cell.column("key"), text: start.map { $0 + 1..<end } ?? members.key)
      rows.append([key, Cell(column: Cell.column("line"), text: members.value.text, encoding: .json)])
    }
    // Most objects are a row with a time or a name, which is too short for a record.
    if rows.count < 2 || rows.count == 2 && rows.contains(where: { $0[1].text.count < 22 }) { return nil }
    let records = rows.map { $0[1] }.filter {
      $0.holdsRecord(bytes) || members.isList && LineShape.record(in: bytes, $0.text, upTo: 100) != nil
    }
    // A list with one line is a single row: time, name and line.
    return records.count > 2 || !members.isList && rows.count > 1 && records.count == rows.count ? rows : nil
  }

  /// A table stored by columns: `{"host": ["pg1", …], "line": ["2025-08-10 …", …]}`, or a list of such lists.
  private mutating func transposed(_ value: Cell, _ bytes: Span<UInt8>) -> [[Cell]]? {
    guard var members = JSONWalker(bytes, value.text) else { return nil }
    var columns: [[Cell]] = []
    while members.next(bytes) {
      // A column may also be an object with row numbers as keys.
      guard var values = JSONWalker(bytes, members.value.text), values.isList || !members.isList else { return nil }
      let name = column(members.key, below: value.column &+ UInt64(members.isList ? columns.count : 0), bytes)
      var cells: [Cell] = []
      while values.next(bytes) {
        cells.append(Cell(column: name, text: values.value.text, encoding: values.value.encoding))
      }
      // Only the last column may be truncated.
      guard columns.last?.count == columns.first?.count, cells.count > 2, columns.count < Self.mostCells else {
        return nil
      }
      columns.append(cells)
    }
    // Several nodes' lists of lines may be equally long, too.
    let hasLines = columns.count { column in column.contains { $0.holdsRecord(bytes) } } == 1
    guard columns.count > 1, hasLines, !members.isList || columns[0].count > 16 else { return nil }
    let count = columns.map(\.count).min() ?? 0
    return (0..<count).map { index in columns.map { $0[index] } }
  }

  /// Similar objects under different keys: `{"pg1": {"line": …}, "pg2": {"line": …}}`.
  private func objects(in value: Cell, _ bytes: Span<UInt8>) -> [(key: Cell, object: Cell)]? {
    guard var members = JSONWalker(bytes, value.text), !members.isList else { return nil }
    var objects: [(key: Cell, object: Cell)] = []
    var first: Range<Int>?
    while members.next(bytes) {
      guard var inner = JSONWalker(bytes, members.value.text),
        inner.next(bytes), !inner.isList, first.map({ bytes.hash($0) == bytes.hash(inner.key) }) ?? true
      else { return nil }
      first = inner.key
      let object = Cell(column: value.column, text: members.value.text)
      objects.append((Cell(column: Cell.column("key"), text: members.key), object))
    }
    return objects.count > 1 ? objects : nil
  }

  /// Search engines wrap each value in a list of one.
  private func only(in list: Cell, _ bytes: Span<UInt8>) -> Cell? {
    guard var values = JSONWalker(bytes, list.text), values.next(bytes),
      values.value.encoding == .json
    else { return nil }
    let only = Cell(column: list.column, text: values.value.text, encoding: .json)
    return values.next(bytes) ? nil : only
  }

  mutating func gather(_ bytes: Span<UInt8>, _ value: Cell, into row: inout Row, depth: Int = 0) {
    guard depth < Self.deepest, var members = JSONWalker(bytes, value.text) else { return }
    var index: UInt64 = 0
    while row.cells.count < Self.mostCells, members.next(bytes) {
      var member = members.value
      let first = member.encoding == .json ? .quote : bytes[member.text.lowerBound]
      let isContainer = first == UInt8(ascii: "{") || first == UInt8(ascii: "[")
      if members.isList, isContainer {
        row.lists.append(Cell(column: value.column, text: member.text))
        continue
      }
      member.column = members.isList ? value.column ^ (index + 1) : column(members.key, below: value.column, bytes)
      index += 1
      if first == UInt8(ascii: "{") {
        // Search engines repeat the matched text there, with markup.
        if !bytes.equal(members.key, "highlight") { gather(bytes, member, into: &row, depth: depth + 1) }
      } else if !isContainer {
        row.cells.append(member)
      } else if let only = only(in: member, bytes) {
        row.cells.append(only)
      } else if !gatherPairs(bytes, member, into: &row, depth: depth + 1) {
        let element = (member.text.lowerBound + 1..<member.text.upperBound).first { bytes[$0] > .blank }
        let holdsRows = element.map { bytes[$0].isOne(of: "{[") } ?? true || lines(of: member, bytes) != nil
        member.encoding = holdsRows ? .verbatim : .byteList
        row.lists.append(member)
      }
    }
  }

  private static let pairNames: [StaticString] = ["key", "name", "field", "Key", "Name"]

  /// Treats `[{"key": "container.name", "value": {"stringValue": "pg1"}}]` as an object.
  private mutating func gatherPairs(_ bytes: Span<UInt8>, _ list: Cell, into row: inout Row, depth: Int) -> Bool {
    guard var pairs = JSONWalker(bytes, list.text), pairs.isList else { return false }
    var isList = false
    while pairs.next(bytes) {
      guard var pair = JSONWalker(bytes, pairs.value.text), pair.next(bytes),
        Self.pairNames.contains(where: { bytes.equal(pair.key, $0) }), pair.value.encoding == .json
      else { return isList }
      let name = column(pair.value.text, below: list.column, bytes)
      guard pair.next(bytes), bytes.equal(pair.key, "value") || bytes.equal(pair.key, "Value") else { return isList }
      isList = true
      var value = pair.value
      value.column = name
      if value.encoding == .json { row.cells.append(value) }
      gather(bytes, value, into: &row, depth: depth)
    }
    return isList
  }

  private mutating func column(_ name: Range<Int>, below parent: UInt64, _ bytes: Span<UInt8>) -> UInt64 {
    // The same hash as that of the path with a point between its names.
    let column = bytes.hash(name, from: (parent ^ 0x2E) &* 0x100_0000_01B3)
    if titles != nil, titles?[column] == nil {
      let around = titles?[parent] ?? ""
      titles?[column] = String(around.suffix(128)) + "." + bytes.text(name.prefix(64))
    }
    return column
  }
}
