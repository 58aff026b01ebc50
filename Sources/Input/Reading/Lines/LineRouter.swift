import Model

/// Assigns each line to a source and removes its framing.
struct LineRouter: Sendable {
  private let input: InputIdentity
  private var framer = Framer()
  private var cache = FramingCache()
  private var bare: BareLines
  private var marks = PasteMarks()
  private var joiner = LineJoiner()
  /// Set only for live input, which cannot be read completely first.
  private var wrapping: Wrapping?
  /// The origin of lines without a name in their prefix.
  private var own: LineOrigin?
  /// The origin that a heading has named; `heading` waits for a record to confirm it.
  private var section: LineOrigin?
  private var heading: SourceName?
  private var blocks = PastedBlocks()
  /// Whether the input is PostgreSQL's csvlog, where all that looks like a prefix or a heading is quoted text.
  private var isTable = false
  /// Whether it is PostgreSQL's jsonlog, whose objects no collector has wrapped.
  private var isJSONLog = false
  private static let jsonOpening: StaticString = #"{"timestamp":""#
  private var last: LineOrigin?
  var cutWidth: Int?
  var number = 0
  var writer = RecordWriter()

  init(input: InputIdentity, shapes: ShapeTable.Limits) { (self.input, bare) = (input, BareLines(shapes)) }

  /// Detects from the first lines what one alone cannot show: names in prefixes, indentation, wrapping.
  mutating func detectFormat(_ block: LineBlock, unwraps: Bool) {
    let bytes = block.bytes.span
    let raw = block.head
    marks.look(bytes, at: raw)
    let lines = raw.map { marks.content(bytes, $0) }
    let isFramed = lines.map { framer.recognise(bytes, $0) != nil }
    framer.dropUnprovenNames()
    let dated = lines.filter { LineShape.beginsWithDate(bytes, $0) }
    isTable =
      dated.first == lines.first && dated.count { $0.count { bytes[$0] == UInt8(ascii: ",") } >= 18 } * 2 > dated.count
    if isTable { framer = Framer() }
    isJSONLog =
      lines.count > 10 && !isFramed.contains(true) && lines.allSatisfy { bytes.range($0, beginsWith: Self.jsonOpening) }
    joiner.breaks = HardWraps(bytes, at: lines, isFramed: isFramed)
    cutWidth = joiner.breaks.width == 0 ? HardWraps.cutWidth(bytes, at: lines) : nil
    guard unwraps, joiner.breaks.width == 0 else { return }
    wrapping = Wrapping(raw.flatMap { block.bytes[$0] + [0x0A] }[...])
    if case .encoded = wrapping?.form { wrapping = nil }
  }

  mutating func route(_ block: inout LineBlock, _ table: inout SourceTable) {
    let lines = block.lines
    var next = 0
    while next < lines.count {
      let cached = takeCached(block.bytes, lines[next...], &table)
      next += cached
      number += cached
      guard next < lines.count else { return }
      number += 1
      route(block.bytes.span, lines[next].range, &table)
      next += 1
    }
  }

  /// The fast path for leading lines with a cached framing or none; returns their number.
  private mutating func takeCached(_ bytes: [UInt8], _ lines: ArraySlice<LineRange>, _ table: inout SourceTable)
    -> Int
  {
    // The fast path knows nothing of headings, pasted text and records that span lines.
    guard heading == nil, marks.margin == 0, joiner.breaks.width == 0, joiner.isIdle, writer.isWhole, wrapping == nil,
      let line = lines.first
    else { return 0 }
    let number = number + 1
    if line.start == line.end {
      return takePlain(bytes, lines.prefix { $0.start == $0.end }, opening: "", &table)
    }
    let framed = cache.find(bytes, lines, number: number, &writer)
    if framed > 0 { (framer.current, last) = (cache.latest.framing, cache.latest.origin) }
    let opening: StaticString? = isTable && number > 1 ? "" : isJSONLog ? Self.jsonOpening : nil
    guard framed == 0, framer.current == .plain else { return framed }
    let isPlain: Bool = opening != nil || PlainLines.isPlain(bytes.span.extracting(line.range))
    return isPlain ? takePlain(bytes, lines, opening: opening, &table) : takeBare(bytes, lines)
  }

  private mutating func takeBare(_ bytes: [UInt8], _ lines: ArraySlice<LineRange>) -> Int {
    guard framer.isBlank, let origin = section ?? own else { return 0 }
    let first = LineRecord(start: 0, length: 0, source: origin.source, number: number + 1, program: origin.program)
    return Self.write(lines, of: bytes, like: first, &bare, to: &writer)
  }

  private static func write(
    _ lines: ArraySlice<LineRange>,
    of bytes: [UInt8],
    like first: LineRecord,
    _ bare: inout BareLines,
    to writer: inout RecordWriter
  ) -> Int {
    writer.append(upTo: lines.count) { bare.write(lines.span, of: bytes.span, like: first, to: &$0, test: isBare) }
  }

  /// Whether a router that has seen no framing would write the line as it is, and learn nothing from it.
  private static func isBare(_ line: Span<UInt8>) -> Bool {
    var (framer, joiner, joined) = (Framer(), LineJoiner(), [LineJoiner.Joined]())
    let whole: Range<Int> = 0..<line.count
    guard framer.recognise(line, whole) == nil, framer.isBlank,
      !joiner.take(line, WholeLine(text: whole, number: 1), isFramed: { false }, &joined)
    else { return false }
    return PasteMarks().content(line, whole) == whole && LineShape.unindented(line, whole) == whole
      && !PastedBlocks.isEnd(line, whole) && !NodeHeading.isSearch(line, whole) && NodeHeading.read(line, whole) == nil
      && !LineShape.beginsWithDate(line, whole)
  }

  /// Lines that begin with `opening` count as plain, whatever follows.
  private mutating func takePlain(
    _ bytes: [UInt8],
    _ lines: ArraySlice<LineRange>,
    opening: StaticString?,
    _ table: inout SourceTable
  ) -> Int {
    let (origin, number) = (section ?? inputOrigin(.plain, &table), number + 1)
    if lines.contains(where: { $0.start < $0.end }) { blocks.addRecord(of: origin.source, to: &table) }
    let first = LineRecord(start: 0, length: 0, source: origin.source, number: number, program: origin.program)
    return writer.append(upTo: lines.count) {
      PlainLines.write(lines.span, of: bytes.span, opening: opening, like: first, to: &$0)
    }
  }

  /// Joins records that span lines, and routes the complete ones.
  private mutating func route(_ bytes: Span<UInt8>, _ range: Range<Int>, _ table: inout SourceTable) {
    if isTable, number > 1, wrapping == nil {
      return writer.append(
        bytes,
        FramedLine(framing: .plain, payload: range),
        inputOrigin(.plain, &table),
        WholeLine(text: range, number: number)
      )
    }
    let text = marks.content(bytes, range)
    let line = WholeLine(text: text, number: number)
    var complete: [LineJoiner.Joined] = []
    var probe = framer
    let isPart = joiner.take(bytes, line, isFramed: { probe.recognise(bytes, text) != nil }, &complete)
    route(complete, &table)
    if !isPart { route(bytes, line, &table) }
  }

  private mutating func route(_ records: [LineJoiner.Joined], _ table: inout SourceTable) {
    for record in records { route(record.text.span, record.line, &table) }
  }

  mutating func finish(_ table: inout SourceTable) {
    route(joiner.finish(), &table)
    writer.finish()
  }

  private mutating func route(_ bytes: Span<UInt8>, _ line: WholeLine, _ table: inout SourceTable) {
    // A known collector's object gives more details than a detected wrapping.
    let isObject = bytes.has("{", at: line.text.lowerBound, end: line.text.upperBound)
    let hadLineFeeds = framer.hasLineFeeds
    let known = isObject ? framer.recognise(bytes, line.text) : nil
    if framer.hasLineFeeds != hadLineFeeds { cache = FramingCache() }
    if let wrapping, known == nil {
      var text: [UInt8] = []
      bytes.append(line.text, to: &text)
      let unwrapped = UnwrappedText(rows: text, wrapping)
      if unwrapped.lines.contains(where: { $0.time != nil || $0.name >= 0 }) {
        return route(unwrapped, &table, isCopy: true, from: line.number)
      }
    }
    guard var found = known ?? (isObject || line.text.isEmpty ? nil : framer.recognise(bytes, line.text)) else {
      return routeUnframed(bytes, line, &table)
    }
    if line.isEntry, found.framing == .journaldJSON { found.framing = .journaldExport }
    let origin = origin(bytes, found, &table)
    if found.isAnnouncement {
      section = origin
      return writer.append(bytes, FramedLine(framing: .plain, payload: line.text), inputOrigin(.plain, &table), line)
    }
    // A line that names its container belongs to no heading.
    if found.framing == .compose || found.framing == .composeTimestamps { heading = nil }
    table.setViewer(heading?.viewer, of: origin.source)
    enterSection(&table)
    blocks.addRecord(of: origin.source, to: &table)
    last = origin
    if !line.isCopy { cache.remember(found, origin, bytes, line.text) }
    writer.append(bytes, found, origin, line)
  }

  /// Routes unwrapped lines, which may still have a framing; `first` is the number of their first line.
  mutating func route(_ text: UnwrappedText, _ table: inout SourceTable, isCopy: Bool = false, from first: Int = 1) {
    let bytes = text.bytes.span
    let origins = text.names.map { name in
      if SourceName.nodePrograms.contains(name.lowercased()) {
        return LineOrigin(source: inputOrigin(.plain, &table).source, program: table.program(name))
      }
      return table.section(name, of: input) ?? inputOrigin(.plain, &table)
    }
    for line in text.lines {
      let whole = WholeLine(text: marks.content(bytes, line.text), number: first - 1 + line.number, isCopy: isCopy)
      if text.names.isEmpty, line.time == nil, wrapping == nil {
        // There may be headings among them, as in a file.
        route(bytes, whole, &table)
        continue
      }
      let isPlain = framer.current == .plain && PlainLines.isPlain(bytes.extracting(whole.text))
      var found =
        (isPlain ? nil : framer.recognise(bytes, whole.text)) ?? FramedLine(framing: .plain, payload: whole.text)
      found.outer = found.outer ?? line.time
      let writer = line.name < 0 ? inputOrigin(.plain, &table) : origins[line.name]
      let origin = isNamed(bytes, found) ? origin(bytes, found, &table) : writer
      last = origin
      self.writer.append(bytes, found, origin, whole)
    }
  }

  private mutating func routeUnframed(_ bytes: Span<UInt8>, _ line: WholeLine, _ table: inout SourceTable) {
    // Compose's own lines may have been pasted with the others.
    let isCompose = framer.current == .compose || framer.current == .composeTimestamps
    let payload = isCompose ? bytes.skippingBlanks(in: line.text) : LineShape.unindented(bytes, line.text)
    if PastedBlocks.isEnd(bytes, payload) {
      blocks.endBlock(in: &table)
      // The first line of each source in the next block has to pass here.
      cache = FramingCache()
    } else if NodeHeading.isSearch(bytes, line.text) {
      blocks.beginSearch()
      cache = FramingCache()
    }
    if LineShape.beginsWithDate(bytes, payload) {
      enterSection(&table)
      blocks.addRecord(of: (section ?? inputOrigin(.plain, &table)).source, to: &table)
    } else if let next = NodeHeading.read(bytes, line.text) {
      heading = next
      return writer.append(bytes, FramedLine(framing: .plain, payload: line.text), inputOrigin(.plain, &table), line)
    } else if heading != nil, payload.contains(where: { bytes[$0].isLetter }),
      bytes[payload.lowerBound] != UInt8(ascii: "`"),
      !bytes.has("Defaulted container ", at: payload.lowerBound, end: payload.upperBound)
    {
      // A heading counts if a record follows it; only blank lines, rules, a fence and kubectl's note may stand between.
      if LineShape.looksLikeRecord(bytes, payload) { enterSection(&table) } else { heading = nil }
    }
    // journalctl indents continuation lines to where the message began.
    let isJournal = framer.current == .journaldShort || framer.current == .journaldISO
    let isFurther =
      wrapping != nil || isJournal && payload.prefix { bytes[$0] == .blank }.count > LineShape.deepestIndent
    let origin = section ?? (isFurther ? last : nil) ?? inputOrigin(.plain, &table)
    writer.append(bytes, FramedLine(framing: .plain, payload: payload), origin, line)
  }

  /// A heading without a name only ends the previous section.
  private mutating func enterSection(_ table: inout SourceTable) {
    guard let entered = heading else { return }
    heading = nil
    section = entered.name.isEmpty ? nil : table.section(entered.name, of: input)
    section?.program = table.program(entered.program)
    table.setViewer(entered.viewer, of: section?.source)
    if let section { table.noteBlock(of: section.source) }
  }

  private mutating func origin(_ bytes: Span<UInt8>, _ found: FramedLine, _ table: inout SourceTable) -> LineOrigin {
    let program = table.program(bytes, found.identifier)
    var origin = (isNamed(bytes, found) ? table.origin(bytes, found, input) : nil) ?? inputOrigin(found.framing, &table)
    if program >= 0 {
      origin.program = program
      table.noteUnit(of: origin)
    }
    return origin
  }

  /// Any host can be `localhost`, so the file's name is better.
  private func isNamed(_ bytes: Span<UInt8>, _ found: FramedLine) -> Bool {
    found.nameKind != .none
      && !(found.nameKind == .host && (bytes.equal(found.name, "localhost") || bytes.equal(found.name, "-")))
  }

  private mutating func inputOrigin(_ framing: Framing, _ table: inout SourceTable) -> LineOrigin {
    let origin = own ?? table.addSource(of: input, framing: framing)
    own = origin
    if framing != .plain { table.setFraming(framing, of: origin.source) }
    return origin
  }
}
