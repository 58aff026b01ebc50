import Model

/// Finds a line's head and message; the results are valid until the next line.
struct Recognizer: ~Copyable {

  let catalogue: ParserCatalogue
  let tables: ParserTables
  let dispatcher: Dispatcher
  let matcher: RuleMatcher
  /// Whether every head and pattern is tried in turn, as an oracle for tests.
  let isExhaustive: Bool
  /// Further messages of the current record.
  private(set) var extras: [Recognition] = []
  private var headMatcher = HeadMatcher()
  private var recordMatcher = RecordMatcher()
  /// Keeps the decoded texts of the current record alive.
  private(set) var texts: [OwnedText] = []
  /// The first head that matched only by skipping a level word, or -1.
  private var weak = -1
  /// Decoded on first use.
  private var heads: [HeadDefinition?]
  var traitFinder: TraitFinder
  /// Made once a source without a parser has enough lines.
  private var literals: RuleLiterals?
  /// How often a head has fitted a record in JSON or columns, whose messages are no part of the line.
  private(set) var recordsMatched: Int = 0

  static let maximumLength = LineRecord.longestLine

  init(_ catalogue: ParserCatalogue, isExhaustive: Bool = false) {
    (self.catalogue, tables) = (catalogue, catalogue.tables)
    self.isExhaustive = isExhaustive
    dispatcher = Dispatcher(catalogue, isExhaustive: isExhaustive)
    matcher = RuleMatcher(catalogue, dispatcher)
    traitFinder = TraitFinder(catalogue)
    heads = Array(repeating: nil, count: catalogue.tables.lists.heads.count)
  }

  /// That of the last head with a layout.
  var lastFit: HeadFit { headMatcher.fit }

  mutating func ruleLiterals() -> RuleLiterals {
    let known: RuleLiterals = literals ?? RuleLiterals(tables)
    literals = known
    return known
  }

  /// Of a line that the framing does not name, given all groups of its literals.
  mutating func need(
    of line: LineText,
    among groups: LiteralSearch.Groups,
    _ words: ClientWords,
    _ times: inout TimeCache
  )
    -> LineNeed
  {
    LineNeed(groups) { group, isInner in
      mayHaveMessage(of: group, hasInnerLiteral: isInner, line, &times)
        || group == words.component && words.hasMessage(in: line, hasInnerLiteral: isInner, dispatcher)
    }
  }

  /// Takes the answer for a line from its shape, in place of `recognize`.
  @inline(__always)
  mutating func recognize(_ line: LineText, as shape: RecognizedShape, _ heads: inout HeadMemory) -> Recognition? {
    if !extras.isEmpty { extras = [] }
    return shape.recognition(of: line, &heads)
  }

  /// Recognises a non-empty line; `named` is the component that the framing names, or -1.
  ///
  /// The order is: that component's heads, all other heads, headless messages, that component's catch-all heads.
  mutating func recognize(_ line: LineText, _ source: inout SourceState, named: Int) -> Recognition {
    weak = -1
    if let found = named >= 0 ? search(own: true, line, &source, named) : byMessage(line, &source) {
      // A loose head such as `{level}: {message}` also fits the server's lines that Patroni passes on.
      let isRelayed = line.isRelayed(message: found.text)
      guard !found.isClaimed, tables.head(found.head).use == .ifNamed, isRelayed || named < 0 else { return found }
      if let other = search(own: false, line, &source, named), other.isClaimed, isRelayed || hasEvent(other) {
        return other
      }
      return fitted(found.head, line, &source) ?? found
    }
    if let found = search(own: false, line, &source, named) {
      if named >= 0, catalogue.components[found.component].component.role == .server {
        source.heads.noteRelay(of: Int32(found.component), by: Int32(named))
      }
      return found
    }
    if weak >= 0, let found = fitted(weak, line, &source) { return found }
    let result = headless(line)
    guard !result.isClaimed, named >= 0 else { return result }
    for head in heads.indices where tables.head(head).use == .lastResort && tables.head(head).component == named {
      if let found = fitted(head, line, &source) { return found }
    }
    return result
  }

  /// Tries the heads that need a name, which this or an earlier message may give; two blanks are PostgreSQL's.
  private mutating func byMessage(_ line: LineText, _ source: inout SourceState) -> Recognition? {
    guard line.bytes[0].isLetter else { return nil }
    let candidates: TableList<Int32> = tables[tables.lists.candidates, Int(line.bytes[0])]
    var position: Int = -1
    while let next = nextHead(among: candidates, after: &position, of: -1, line, &source.times) {
      let number = Int32(next)
      guard tables.head(Int(number)).use == .ifNamed, case let words = head(Int(number)).namedBy,
        !words.isEmpty, let found = fitted(Int(number), line, &source), !line.isRelayed(message: found.text),
        case let beginning = found.text.string(limit: 80),
        source.heads.namedHead == number
          || hasEvent(found) && words.contains(where: { beginning.utf8.span.holds(Array($0.utf8)) })
      else { continue }
      source.heads.namedHead = number
      return found
    }
    return nil
  }

  /// False only if no message of a group fits a line that the framing does not name.
  private mutating func mayHaveMessage(of group: Int, hasInnerLiteral: Bool, _ line: LineText, _ times: inout TimeCache)
    -> Bool
  {
    guard group < dispatcher.roles.count else {
      return dispatcher.hasMessage(of: group, claiming: line, hasInnerLiteral: hasInnerLiteral)
        || timedProxyMessage(line) != nil
    }
    guard !line.bytes[0].isBlank else { return true }
    let candidates: TableList<Int32> = tables[tables.lists.candidates, Int(line.bytes[0])]
    var position: Int = -1
    while let number = nextHead(among: candidates, after: &position, of: group, line, &times) {
      guard let found = fit(number, line, &times) else { continue }
      // A message without a pattern stands for a level, which has its own literal.
      let hasWords: Bool = ([found] + extras).contains { $0.isClaimed && dispatcher.rule(of: $0.slot).hasPattern }
      if found.isOpen || hasWords { return true }
    }
    return false
  }

  /// A line whose message is known without a head.
  mutating func headless(_ line: LineContext, slot: Int32) -> Recognition {
    if !extras.isEmpty { extras = [] }
    return Recognition(text: line.text, slot: slot, stamp: Stamp(line.reading.own))
  }

  /// A message of a known program whose head is gone.
  mutating func bare(_ line: LineText, of component: Int) -> Recognition {
    if !extras.isEmpty { extras = [] }
    let group = catalogue.components[component]
    // With any level, a message that stands for a whole level would claim everything.
    let levels = group.levels.indices.filter {
      ["LOG", "INFO", "WARNING", "warn", "FATAL", "ERROR"].contains(group.levels[$0].word)
    }
    let slot = levels.lazy.map { [dispatcher] in dispatcher.first(of: component, claiming: line, level: 1 << UInt64($0))
    }.first { [dispatcher] in
      $0 != Dispatcher.none && dispatcher.rule(of: $0).message.pattern != nil
    }
    return Recognition(text: line, component: component, slot: slot ?? Dispatcher.none)
  }

  mutating func headless(_ line: LineText) -> Recognition {
    if !extras.isEmpty { extras = [] }
    var result = Recognition(text: line)
    result.slot = dispatcher.first(of: catalogue.components.count, claiming: line)
    if result.isClaimed { result.component = Int(tables.message(result.slot).component) }
    return result
  }

  /// A proxy's message behind nothing but a time, which is too little for a head unless the program is named.
  mutating func timedProxyMessage(_ line: LineText) -> Recognition? {
    guard line.bytes.span[orZero: 10] == UInt8(ascii: "T") else { return nil }
    var stamps = StampReader()
    guard line.bytes.span.looksLike("0000-00-00", at: 0, end: line.count),
      let prefix = LinePattern.arrival.match(line.bytes.span, LineCursor(0..<line.count), &stamps),
      !prefix.payload.isEmpty
    else { return nil }
    var found = headless(line.part(prefix.payload))
    guard hasEvent(found), role(of: found.component) == .proxy else { return nil }
    found.stamp = prefix.outer
    return found
  }

  /// Matches one head; `slot` is the message if it is already known.
  ///
  /// `isComplete` accepts a record with an open quote. `yields` defers a weak match, as another head may be better.
  mutating func fitted(
    _ number: Int,
    _ line: LineText,
    _ source: inout SourceState,
    slot: Int32? = nil,
    isComplete: Bool = false,
    yields: Bool = false
  ) -> Recognition? {
    guard let found = fit(number, line, &source.times, slot: slot, isComplete: isComplete, yields: yields) else {
      return nil
    }
    if tables.head(number).use == .always { source.heads.remember(head: Int32(number)) }
    return found
  }

  /// The same without a memory of the head.
  private mutating func fit(
    _ number: Int,
    _ line: LineText,
    _ times: inout TimeCache,
    slot: Int32? = nil,
    isComplete: Bool = false,
    yields: Bool = false
  ) -> Recognition? {
    let head = tables.head(number)
    var result = Recognition(text: line.part(0..<0), head: number, component: Int(head.component))
    if head.isRecord {
      guard takeRecord(line, &times, into: &result, isComplete: isComplete) else { return nil }
    } else {
      guard match(head, line, &times), case let fit = headMatcher.fit else { return nil }
      if yields, fit.isWeak {
        if weak < 0 { weak = number }
        return nil
      }
      if !extras.isEmpty { extras = [] }
      (result.text, result.level, result.stamp) = (line.part(fit.message..<line.count), fit.level, Stamp(fit.time))
      result.processID = fit.processID < 0 ? nil : fit.processID
      result.slot = slot ?? self.slot(of: result)
    }
    return result
  }

  /// Tries the heads of the named component, or of all others; recent ones first.
  private mutating func search(own: Bool, _ line: LineText, _ source: inout SourceState, _ named: Int) -> Recognition? {
    let latest = source.heads
    for turn in HeadMemory.turns where latest[turn] >= 0 {
      let head = Int(latest[turn])
      let component = tables.head(head).component
      let isRelayed = own && latest.relays(component, named: Int32(named))
      guard (component == named) == own || isRelayed, let found = recent(head, line, &source) else { continue }
      if !isRelayed || line.isRelayed(message: found.text) { return found }
    }
    let first = line.bytes.first { !$0.isBlank } == UInt8(ascii: "{") ? UInt8(ascii: "{") : line.bytes[0]
    let candidates = tables[tables.lists.candidates, Int(first)]
    var position: Int = -1
    while let number = nextHead(among: candidates, after: &position, of: own ? named : -1, line, &source.times) {
      let head = tables.head(number)
      guard (head.component == named) == own, !latest.isRecent(Int32(number)),
        head.use == .always || own && head.use == .ifNamed
      else { continue }
      if let found = fitted(number, line, &source, yields: true) { return found }
    }
    return nil
  }

  /// The next head that is worth trying; -1 as `component` stands for any.
  private mutating func nextHead(
    among candidates: TableList<Int32>,
    after position: inout Int,
    of component: Int,
    _ line: LineText,
    _ times: inout TimeCache
  ) -> Int? {
    position += 1
    if isExhaustive { return position < heads.count ? position : nil }
    let text: Span<UInt8> = line.bytes.span
    guard
      let next = headMatcher.nextHead(among: candidates, from: position, of: Int32(component), in: text, tables, &times)
    else { return nil }
    position = next
    return Int(tables[candidates, next])
  }

  /// Matches a recent head, or a more specific one whose lines it would fit, too.
  mutating func recent(_ head: Int, _ line: LineText, _ source: inout SourceState, isComplete: Bool = false)
    -> Recognition?
  {
    let specific: TableList<SpecificHead> = tables.head(head).moreSpecific
    for index in 0..<specific.count {
      if let found = fitted(Int(tables[specific, index].head), line, &source, yields: true) { return found }
    }
    return fitted(head, line, &source, isComplete: isComplete, yields: true)
  }

  private mutating func match(_ head: TableHead, _ text: LineText, _ times: inout TimeCache) -> Bool {
    headMatcher.match(head.steps, of: head.component, in: text.bytes.span, tables, &times)
  }

  private func slot(of record: Recognition) -> Int32 {
    let (level, head) = (UInt64(1) << (record.level & 63), UInt64(1) << tables.head(record.head).index)
    return dispatcher.first(of: record.component, claiming: record.text, level: level, head: head)
  }

  mutating func head(_ number: Int) -> HeadDefinition {
    if let known = heads[number] { return known }
    let component = catalogue.components[Int(tables.head(number).component)]
    let head = component.heads[Int(tables.head(number).index)]
    heads[number] = head
    return head
  }

  // MARK: - Records in JSON or columns

  /// False if the line is no record of this head.
  private mutating func takeRecord(
    _ line: LineText,
    _ times: inout TimeCache,
    into result: inout Recognition,
    isComplete: Bool
  ) -> Bool {
    let head = tables.head(result.head)
    guard let record = recordMatcher.match(head, in: line.bytes.span, tables, &times) else { return false }
    recordsMatched &+= 1
    (result.stamp, result.level, result.isOpen) = (Stamp(record.time), record.level, record.isOpen && !isComplete)
    guard !result.isOpen, let message = record.message else { return result.isOpen }
    result.processID = record.processID
    (extras, texts) = ([], [])
    result.text = plain(message, line)
    result.slot = slot(of: result)
    for place in 0..<head.places.count {
      guard let (cell, level) = recordMatcher.furtherMessage(at: place, of: head, tables) else { continue }
      var extra = result
      (extra.level, extra.text) = (level, plain(cell, line))
      extra.slot = slot(of: extra)
      extras.append(extra)
    }
    return true
  }

  /// A cell's text, decoded and trimmed.
  private mutating func plain(_ cell: Cell, _ line: LineText) -> LineText {
    guard cell.needsDecoding(in: line.bytes.span) else { return line.part(line.bytes.span.trimming(cell.text)) }
    var decoded: [UInt8] = []
    cell.decode(line.bytes.span, to: &decoded)
    let copy = OwnedText(decoded[decoded.span.trimming(decoded.indices)])
    texts.append(copy)
    return copy.text
  }

  // MARK: - Events

  // A call of a method that is not inlined would copy the whole recognizer.
  @inline(__always) func hasEvent(_ found: Recognition) -> Bool { dispatcher.hasEvent(found) }

  @inline(__always) func role(of component: Int) -> ComponentRole { dispatcher.roles[component] }

  @inline(__always) func level(of found: Recognition) -> Level? { dispatcher.level(of: found) }

  mutating func event(
    _ found: Recognition,
    _ line: LineContext,
    fields given: Fields? = nil,
    folded: FoldedRun?,
    record: Int? = nil
  ) -> Event? {
    guard found.isClaimed, case let rule = dispatcher.rule(of: found.slot), let usual = rule.message.event else {
      return nil
    }
    let (fields, text) = (given ?? fields(of: found, line.text), line.text.string(limit: 8192))
    let kind = rule.message.event(for: fields[.value]) ?? usual
    let program = SignScope.program(tables.message(found.slot).component)
    let programs = found.head < 0 && program & matcher.nodeScope != 0 ? matcher.nodeScope : program
    let routine = tables.message(found.slot).routine
    let matches =
      routine == .never || routine == .sporadic
      ? matcher.matches(of: found, line.text, programs: programs, kind: kind, fields: fields)
      : matcher.usersMatches(of: found, line.text, programs: programs)
    let event = Event(
      kind: kind,
      source: SourceID(line.source),
      line: Int(line.reading.number),
      arrival: Int(line.reading.arrival),
      stamp: found.stamp ?? Self.stamp(inMessageOf: kind, fields, line),
      outer: Stamp(line.reading.outer),
      component: rule.component,
      message: rule.id,
      level: level(of: found),
      processID: found.processID,
      fields: fields,
      traits: traitFinder.traits(of: kind, fields: fields, in: line.text.bytes.span),
      text: text,
      matches: matches,
      record: record,
      skipped: line.reading.skipped
    )
    return event.telling(of: folded)
  }

  /// The time that some messages print although their line has no head.
  private static func stamp(inMessageOf kind: EventKind, _ fields: Fields, _ line: LineContext) -> Stamp? {
    if kind == .proxySessionEnded { return line.endOfSession(with: fields) }
    // patronictl prints its local time, without a zone.
    guard kind == .operatorAnswered, let printed = fields[.time] else { return nil }
    return Instant(rfc3339: printed.replacing(" ", with: "T") + "Z").map { Stamp(milliseconds: $0.milliseconds) }
  }

  /// The message's fields override the head's.
  mutating func fields(of found: Recognition, _ line: LineText) -> Fields {
    // Few lines have more, so this is the only allocation.
    var fields = Fields(room: 4)
    if found.head >= 0 {
      let head = head(found.head)
      for value in head.set { fields[value.field] = value.value }
      let entry = tables.head(found.head)
      for field in entry.isRecord ? [] : headMatcher.fields {
        fields[Field.inOrder[field.number]] = line.part(field.range).string()
      }
      for index in 0..<entry.places.count {
        guard case let place = tables[entry.places, index], place.part == .field, place.number >= 0,
          let cell = recordMatcher.cells[index], !cell.text.isEmpty
        else { continue }
        fields[Field.inOrder[Int(place.number)]] = line.part(cell.text).string()
      }
    }
    let rule = dispatcher.rule(of: found.slot)
    for value in rule.message.set { fields[value.field] = value.value }
    dispatcher.captures(of: rule, in: found.text) { fields[$0] = $1.string() }
    for key in rule.message.keys {
      if let value = JSONWalker.text(of: key.value, in: line.bytes.span) { fields[key.field] = value }
    }
    return fields
  }
}
