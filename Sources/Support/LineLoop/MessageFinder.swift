/// Finds the message of a line that has one of its source's latest heads, or that continues a record.
public struct MessageFinder {
  struct Found {
    var time = LineTime()
    var slot: Int32 = TableMessage.noSlot
    /// `never` also for noise that may tell of trouble.
    var routine: LineRoutine = .noise
    var isRecognized: Bool
    var isContinuation: Bool = false
    /// Only a row of a table has several.
    var lines: Int = 1
    /// In the line, or else in `decoded`.
    var message: Range<Int> = 0..<0
    var isDecoded: Bool = false
  }

  let tables: ParserTables
  let patterns: any MessagePatterns
  private let hasUsersSigns: Bool
  private var matcher = HeadMatcher()
  /// For heads whose results are not needed.
  private var otherMatcher = HeadMatcher()
  private var records = RecordMatcher()
  private var decoded: [UInt8] = []

  public init(_ tables: ParserTables, patterns: any MessagePatterns) {
    (self.tables, self.patterns, hasUsersSigns) = (tables, patterns, tables.lists.hasUsersSigns)
  }

  /// Nil if the line needs the search among all heads; `named` is the component that the framing names, or -1.
  @inline(__always)
  mutating func find(
    _ line: Span<UInt8>,
    at index: Int,
    among lines: Span<LineRecord>,
    in bytes: Span<UInt8>,
    named: Int32,
    _ source: inout SourceState
  ) -> Found? {
    // A user's sign may stand in any line, also in noise.
    if hasUsersSigns, tables.hasSign(in: line, message: nil, scope: SignScope.users) { return nil }
    if line[0].isBlank, isContinuation(line, named: named, &source) {
      return Found(isRecognized: source.isRecordRecognized, isContinuation: true)
    }
    guard !source.awaitsReason, source.heads[0] >= 0 else { return nil }
    let latest: TableHead = tables.head(Int(source.heads[0]))
    guard !latest.isRecord else {
      return named < 0 || named == latest.component ? findRecord(at: index, among: lines, in: bytes, &source) : nil
    }
    guard let isSure = takeLatestHead(of: line, named: named, &source) else { return nil }
    let head: TableHead = tables.head(Int(source.heads[0]))
    let message: Int = matcher.fit.message
    let (slot, routine) = findMessage(at: message, of: line, level: matcher.fit.level, head)
    guard isSure || routine == .noise || !hasMoreSpecific(among: head.moreSpecific, line, &source.times) else {
      return nil
    }
    return Found(
      time: matcher.fit.time,
      slot: slot,
      routine: routine,
      isRecognized: slot != TableMessage.noSlot,
      message: message..<line.count
    )
  }

  /// That of the last line that had a head with a layout.
  var fit: HeadFit { matcher.fit }

  @inline(__always)
  func buffer(for found: Found, of line: Span<UInt8>, source: Int32, among buffers: inout RoutineBuffers) -> Int? {
    func buffer(in bytes: Span<UInt8>) -> Int? {
      buffers.buffer(
        for: bytes.extracting(found.message),
        slot: found.slot,
        found.routine,
        source: source,
        lineLength: line.count
      )
    }
    return found.isDecoded ? buffer(in: decoded.span) : buffer(in: line)
  }

  /// Whether one of the source's latest heads is the line's, which then becomes the latest.
  public mutating func hasLatestHead(_ line: Span<UInt8>, named: Int32, _ source: inout SourceState) -> Bool {
    guard let isSure = takeLatestHead(of: line, named: named, &source) else { return false }
    return isSure || !hasMoreSpecific(among: tables.head(Int(source.heads[0])).moreSpecific, line, &source.times)
  }

  /// Nil if none fits; false if a more specific head may fit, too, but would find the same message.
  @inline(__always)
  private mutating func takeLatestHead(of line: Span<UInt8>, named: Int32, _ source: inout SourceState) -> Bool? {
    let heads: HeadMemory = source.heads
    for turn in HeadMemory.turns where heads[turn] >= 0 {
      let head: TableHead = tables.head(Int(heads[turn]))
      let isForeign: Bool = named >= 0 && named != head.component
      if isForeign, !heads.relays(head.component, named: named) { continue }
      // A record in JSON or columns is tried only as the latest head.
      if head.isRecord { continue }
      guard matcher.match(head.steps, of: head.component, in: line, tables, &source.times) else { continue }
      // Without a time, `ERROR: ` may be another program's.
      let isDoubtful: Bool = isForeign || named < 0 && matcher.fit.time.kind == .none && line[0].isLetterByte
      guard !matcher.fit.isWeak, !isDoubtful || line.isRelayed(message: matcher.fit.message) else { return nil }
      if turn == 0, head.decidesMessage, !isDoubtful { return head.moreSpecific.isEmpty }
      guard !hasMoreSpecific(among: head.moreSpecific, line, &source.times) else { return nil }
      if turn > 0 { source.heads.remember(head: heads[turn]) }
      return true
    }
    return nil
  }

  private mutating func hasMoreSpecific(
    among heads: TableList<SpecificHead>,
    _ line: Span<UInt8>,
    _ times: inout TimeCache
  ) -> Bool {
    for index in 0..<heads.count {
      let other: SpecificHead = tables[heads, index]
      let head: TableHead = tables.head(Int(other.head))
      let fits: Bool =
        other.length > 0
        ? line.has(word: other.text, length: Int(other.length), at: matcher.fit.message)
        : otherMatcher.match(head.steps, of: head.component, in: line, tables, &times)
      if fits { return true }
    }
    return false
  }

  /// Searches the messages of the source's latest head.
  @inline(__always)
  private func findMessage(at start: Int, of line: Span<UInt8>, level: Int32, _ head: TableHead) -> (
    slot: Int32, routine: LineRoutine
  ) {
    let text: Span<UInt8> = line.extracting(droppingFirst: start)
    let bits = (
      level: UInt64(1) &<< UInt64(truncatingIfNeeded: level), head: UInt64(1) &<< UInt64(truncatingIfNeeded: head.index)
    )
    let slot: Int32 = tables.firstMessage(
      of: Int(head.component),
      in: text,
      level: bits.level,
      head: bits.head,
      patterns
    )
    var routine: LineRoutine = slot == TableMessage.noSlot ? .noise : tables.message(slot).routine
    if routine == .noise {
      let (isNoticed, scope) = tables.attention(to: slot, of: head.component, level: level)
      guard isNoticed || scope != 0 else { return (slot, .noise) }
      // An empty message, such as Patroni's `ERROR: `, stands before a traceback.
      let isEmpty: Bool = slot == TableMessage.noSlot && text.isEmpty
      if isNoticed || isEmpty || tables.hasSign(inMessageAt: start, of: line, scope: scope) { routine = .never }
    }
    return (slot, routine)
  }

  /// Whether an indented line belongs to a statement or a traceback, as no head or message fits it.
  @inline(never)
  private mutating func isContinuation(_ line: Span<UInt8>, named: Int32, _ source: inout SourceState) -> Bool {
    var first: Int = 0
    while line[first] <= .blank { first &+= 1 }
    guard !line[first].is("{") else { return false }
    let candidates: TableList<Int32> = tables[tables.lists.candidates, Int(line[0])]
    for index in 0..<candidates.count {
      let head: TableHead = tables.head(Int(tables[candidates, index]))
      guard head.use == .always || head.component == named else { continue }
      if head.isRecord || otherMatcher.match(head.steps, of: head.component, in: line, tables, &source.times) {
        return false
      }
    }
    return tables.firstMessage(of: tables.lists.groups.count - 1, in: line, level: .max, head: .max, patterns)
      == TableMessage.noSlot
  }

  // MARK: - Records in JSON or columns

  @inline(never)
  private mutating func findRecord(
    at index: Int,
    among lines: Span<LineRecord>,
    in bytes: Span<UInt8>,
    _ source: inout SourceState
  ) -> Found? {
    let (head, first) = (tables.head(Int(source.heads[0])), lines[index].range)
    // Blanks at the end may be inside a cell, where `Classifier` drops them.
    guard !bytes[first.upperBound - 1].isBlank else { return nil }
    let mayGoOn: Bool = head.isTable && bytes[orZero: first.upperBound] == .lineFeed
    let text: Span<UInt8> = bytes.extracting(droppingFirst: first.lowerBound).extracting(
      first: mayGoOn ? max(first.count, LineRecord.longestRow) : first.count
    )
    guard let fit = records.match(head, in: text, tables, &source.times), !fit.isOpen, let message = fit.message,
      let count = Self.lineCount(ofRowAt: index, length: fit.length, among: lines, in: bytes)
    else { return nil }
    var (isKnown, isSimple) = (false, count == 1)
    for place in 0..<head.places.count {
      guard let (cell, level) = records.furtherMessage(at: place, of: head, tables) else { continue }
      let further: Found = findMessage(in: cell, of: text, level: level, head)
      guard further.routine == .noise else { return nil }
      (isKnown, isSimple) = (isKnown || further.isRecognized, false)
    }
    var found: Found = findMessage(in: message, of: text, level: fit.level, head)
    (found.time, found.lines, found.isRecognized) = (fit.time, count, isKnown || found.isRecognized)
    return found.routine == .noise || isSimple ? found : nil
  }

  private mutating func findMessage(
    in cell: Cell,
    of record: Span<UInt8>,
    level: Int32,
    _ head: TableHead
  ) -> Found {
    guard cell.needsDecoding(in: record) else {
      return findMessage(within: cell.text, of: record, level: level, head)
    }
    decoded.removeAll(keepingCapacity: true)
    cell.decode(record, to: &decoded)
    var found: Found = findMessage(within: decoded.indices, of: decoded.span, level: level, head)
    found.isDecoded = true
    return found
  }

  private func findMessage(
    within range: Range<Int>,
    of bytes: Span<UInt8>,
    level: Int32,
    _ head: TableHead
  ) -> Found {
    let message: Range<Int> = bytes.trimming(range)
    let (slot, routine) = findMessage(at: 0, of: bytes.extracting(message), level: level, head)
    return Found(slot: slot, routine: routine, isRecognized: slot != TableMessage.noSlot, message: message)
  }

  /// Nil unless the lines of a row are the source's own, lie side by side, and none may begin another row.
  private static func lineCount(ofRowAt first: Int, length: Int, among lines: Span<LineRecord>, in bytes: Span<UInt8>)
    -> Int?
  {
    let end: Int = Int(lines[first].start) + length
    var last: Int = first
    while lines[last].range.upperBound != end {
      guard last + 1 < lines.count, last + 1 - first < LineRecord.mostLinesOfRecord else { return nil }
      let next: Range<Int> = lines[last + 1].range
      guard lines[last + 1].source == lines[first].source, next.lowerBound == lines[last].range.upperBound + 1,
        next.upperBound <= end,
        !bytes[orZero: next.lowerBound + 1].isDigit, !bytes[next.upperBound - 1].isBlank
      else { return nil }
      last += 1
    }
    return last - first + 1
  }
}
