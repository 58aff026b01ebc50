import Model

/// Finds the cells of a record of csvlog or jsonlog in which the server prints a message or a statement.
struct RecordCells {
  enum Content { case message, detail, statement }

  private(set) var all: [(cell: Cell, content: Content)] = []
  /// The column of csvlog in which the line ends, if its quotes are still open.
  private(set) var openColumn: Int?

  private static let keys: [String: Content] = [
    "message": .message, "detail": .detail, "hint": .detail, "internal_query": .statement, "context": .statement,
    "statement": .statement, "query": .statement,
  ]
  private static let columns: [Int: Content] = [
    13: .message, 14: .detail, 15: .detail, 16: .statement, 18: .statement, 19: .statement,
  ]

  init(object line: [UInt8]) {
    let strings: [Range<Int>] = Self.strings(inJSON: line)
    for (key, value) in zip(strings, strings.dropFirst()) where line.span[orZero: key.upperBound + 1] == .colon {
      guard value.lowerBound - key.upperBound <= 4, let content = Self.keys[line.span.text(key)] else { continue }
      all.append((Cell(text: value, encoding: .json), content))
    }
  }

  /// The line begins within `column` if the one before ended there.
  init(row line: [UInt8], within column: Int? = nil) {
    var (number, position): (Int, Int) = (column ?? 0, 0)
    var start: Int? = column == nil ? nil : 0
    while position < line.count {
      defer { position += 1 }
      guard let first = start else {
        if line[position] == UInt8(ascii: ",") { number += 1 }
        if line[position] == .quote { start = position + 1 }
        continue
      }
      guard line[position] == .quote else { continue }
      if line.span[orZero: position + 1] == .quote {
        position += 1
        continue
      }
      add(first..<position, inColumn: number)
      start = nil
    }
    guard let first = start else { return }
    add(first..<line.count, inColumn: number)
    openColumn = number
  }

  private mutating func add(_ text: Range<Int>, inColumn column: Int) {
    if let content = Self.columns[column] { all.append((Cell(text: text, encoding: .quoted), content)) }
  }

  /// Without their quotes; the last one may have been cut off.
  static func strings(inJSON line: [UInt8]) -> [Range<Int>] {
    var strings: [Range<Int>] = []
    var position: Int = line.span.firstIndex(of: .quote, from: 0, to: line.count)
    while position < line.count {
      var end: Int = position + 1
      while end < line.count, line[end] != .quote { end += line[end] == .backslash ? 2 : 1 }
      end = min(end, line.count)
      strings.append(position + 1..<end)
      position = line.span.firstIndex(of: .quote, from: min(end + 1, line.count), to: line.count)
    }
    return strings
  }
}

extension [UInt8] {
  /// Replaces the text of each cell; `change` gets it decoded, with the cell's position in the list.
  func changing(_ cells: [Cell], _ change: (Int, [UInt8]) -> [UInt8]) -> [UInt8] {
    var (result, copied): ([UInt8], Int) = ([], 0)
    for (index, cell) in cells.enumerated() {
      var plain: [UInt8] = []
      cell.decode(span, to: &plain)
      let changed: [UInt8] = change(index, plain)
      guard changed != plain else { continue }
      result += self[copied..<cell.text.lowerBound] + changed.encoded(as: cell.encoding)
      copied = cell.text.upperBound
    }
    return result + self[copied...]
  }

  func encoded(as encoding: Cell.Encoding) -> [UInt8] {
    flatMap { (byte: UInt8) -> [UInt8] in
      switch (encoding, byte) {
      case (.quoted, .quote): [.quote, .quote]
      case (.octal, .tab): Array("#011".utf8)
      case (.json, .quote), (.json, .backslash): [.backslash, byte]
      case (.json, .lineFeed): Array(#"\n"#.utf8)
      case (.json, .tab): Array(#"\t"#.utf8)
      case (.json, ..<0x20): Array(#"\u00"#.utf8) + String(byte / 16).utf8 + String(byte % 16, radix: 16).utf8
      default: [byte]
      }
    }
  }
}
