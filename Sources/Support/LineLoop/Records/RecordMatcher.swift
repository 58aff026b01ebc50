/// What a head finds in a JSON object or in a row of a table.
public struct RecordFit: Sendable {
  /// Whether it ends inside quotes, and goes on in the next line.
  public var isOpen: Bool = false
  /// Nil in a row that is cut off.
  public var message: Cell?
  /// A row ends at the first line feed outside quotes.
  var length: Int
  public var time = LineTime()
  public var level: Int32 = -1
  public var processID: Int?
}

/// Matches a head whose records are JSON objects or rows of a table.
public struct RecordMatcher: Sendable {
  /// Those of the last record, one for each of its head's places.
  public private(set) var cells: [Cell?] = []
  private var timeMatcher = HeadMatcher()

  private static var longestFirstCell: Int { 48 }
  private static var longestProcessID: Int { 10 }

  public init() {}

  /// Nil if the text is no record of this head.
  public mutating func match(_ head: TableHead, in text: Span<UInt8>, _ tables: ParserTables, _ times: inout TimeCache)
    -> RecordFit?
  {
    if cells.count < head.places.count { cells = Array(repeating: nil, count: head.places.count) }
    guard var fit = split(text, head, tables), let parts = parts(of: head, tables) else { return nil }
    fit.message = parts.message
    guard head.isTable || fit.message?.encoding == .json else { return nil }
    // Columns have no names, so a valid time and level must confirm the head.
    fit.time = time(in: text.extracting(parts.time?.text ?? 0..<0), head, tables, &times)
    guard fit.time.kind != .none || !head.needsTime else { return nil }
    if let cell = parts.level {
      let word: TableLiteral? = tables.level(of: Int(head.component), in: text.extracting(cell.text), at: 0)
      if let word, word.text.count == cell.text.count { fit.level = word.owner }
      let mayGoOn: Bool = fit.isOpen && cell.text.upperBound == text.count
      guard !head.isTable || fit.level >= 0 || mayGoOn else { return nil }
    }
    if let cell = parts.processID, (1...Self.longestProcessID).contains(cell.text.count) {
      fit.processID = text.number(digits: cell.text.count, at: cell.text.lowerBound)
    }
    return fit
  }

  /// The cell at a place of the last record, if it holds a further message such as a DETAIL.
  @inline(__always)
  public func furtherMessage(at index: Int, of head: TableHead, _ tables: ParserTables) -> (cell: Cell, level: Int32)? {
    guard case let place = tables[head.places, index], place.part == .also, let cell = cells[index], !cell.text.isEmpty
    else { return nil }
    return head.isTable || cell.encoding == .json ? (cell, place.number) : nil
  }

  @inline(__always)
  private mutating func split(_ text: Span<UInt8>, _ head: TableHead, _ tables: ParserTables) -> RecordFit? {
    var cells: MutableSpan<Cell?> = cells.mutableSpan
    for index in 0..<head.places.count { cells[index] = nil }
    if head.isTable { return Self.splitRow(text, head, tables, into: &cells) }
    return Self.splitObject(text, head, tables, into: &cells) ? RecordFit(length: text.count) : nil
  }

  private static func splitRow(
    _ text: Span<UInt8>,
    _ head: TableHead,
    _ tables: ParserTables,
    into cells: inout MutableSpan<Cell?>
  ) -> RecordFit {
    var (position, place, isOpen) = (0, 0, false)
    Cell.split(row: text, &position, separator: separator(of: text)) { cell in
      isOpen = cell.encoding == .quoted && cell.text.upperBound == text.count
      guard place < head.places.count, tables[head.places, place].column == cell.column else { return }
      cells[place] = cell
      place &+= 1
    }
    return RecordFit(
      isOpen: isOpen,
      length: text.firstIndex(of: .lineFeed, or: .lineFeed, from: position, to: text.count)
    )
  }

  /// A spreadsheet saves with the separator of its language, or with tabs.
  private static func separator(of text: Span<UInt8>) -> UInt8 {
    let end: Int = min(text.count, longestFirstCell)
    let comma: Int = text.firstIndex(of: UInt8(ascii: ","), or: .lineFeed, from: 0, to: end)
    let other: Int = text.firstIndex(of: UInt8(ascii: ";"), or: .tab, from: 0, to: comma)
    return other < comma ? text[other] : UInt8(ascii: ",")
  }

  private static func splitObject(
    _ text: Span<UInt8>,
    _ head: TableHead,
    _ tables: ParserTables,
    into cells: inout MutableSpan<Cell?>
  ) -> Bool {
    guard var walker = JSONWalker(text, 0..<text.count) else { return false }
    for depth in 0..<head.inside.count {
      guard tables.withItems(tables[head.inside, depth], { walker.go(to: $0, text) }), walker.enter(text) else {
        return false
      }
    }
    guard !walker.isList else { return false }
    // Most keys of a record are none of the head's, and their length shows that.
    var (missing, lengths): (Int, UInt64) = (head.places.count, 0)
    for index in 0..<head.places.count { lengths |= 1 &<< UInt64(tables[head.places, index].key.count) }
    while missing > 0, walker.next(text) {
      let key: Range<Int> = walker.key
      guard lengths & (1 &<< UInt64(truncatingIfNeeded: key.count)) != 0 else { continue }
      for index in 0..<head.places.count {
        let place: TablePlace = tables[head.places, index]
        guard place.key.count == key.count, cells[index] == nil,
          tables.withItems(place.key, { text.has($0, at: key.lowerBound) })
        else { continue }
        guard place.part != .forbidden else { return false }
        cells[index] = walker.value
        missing &-= 1
      }
    }
    return true
  }

  private typealias Parts = (time: Cell?, level: Cell?, message: Cell?, processID: Cell?)

  /// Of several keys for one part, the first one present counts; nil if a key is missing that the head needs.
  @inline(__always)
  private func parts(of head: TableHead, _ tables: ParserTables) -> Parts? {
    var parts: Parts = (nil, nil, nil, nil)
    var expects: (time: Bool, level: Bool) = (false, false)
    for index in 0..<head.places.count {
      switch tables[head.places, index].part {
      case .time: (parts.time, expects.time) = (parts.time ?? cells[index], true)
      case .level: (parts.level, expects.level) = (parts.level ?? cells[index], true)
      case .message: parts.message = parts.message ?? cells[index]
      case .pid: parts.processID = parts.processID ?? cells[index]
      case .required: if cells[index] == nil { return nil }
      case .also, .field, .forbidden: break
      }
    }
    let lacksKey: Bool = expects.time && parts.time == nil || expects.level && parts.level == nil
    return !head.isTable && lacksKey ? nil : parts
  }

  private mutating func time(in text: Span<UInt8>, _ head: TableHead, _ tables: ParserTables, _ times: inout TimeCache)
    -> LineTime
  {
    guard !text.isEmpty else { return LineTime() }
    for index in 0..<head.times.count
    where timeMatcher.match(tables[head.times, index], of: head.component, in: text, tables, &times) {
      return timeMatcher.fit.time
    }
    return LineTime()
  }
}
