import CByteScan
import Model

/// Finds a line's head and message; the results are valid until the next line.
struct Recognizer: ~Copyable {

  let catalogue: ParserCatalogue
  let dispatcher: Dispatcher
  let matcher: RuleMatcher
  /// Whether every head and pattern is tried in turn, as an oracle for tests.
  let isExhaustive: Bool
  /// Further messages of the current record.
  private(set) var extras: [Recognition] = []
  private var fit = head_fit()
  private var printed = [head_field](repeating: head_field(), count: Int(HEAD_FIELDS))
  private var cells: [text_cell] = []
  /// Keeps the decoded texts of the current record alive.
  private(set) var texts: [PaddedText] = []
  /// The first head that matched only by skipping a level word, or -1.
  private var weak = -1
  /// Decoded on first use.
  private var heads: [HeadDefinition?]
  var traitFinder: TraitFinder
  /// Made on first use.
  var clientWords: ClientWords?

  static let maximumLength = Int(LONGEST_LINE)

  init(_ catalogue: ParserCatalogue, isExhaustive: Bool = false) {
    self.catalogue = catalogue
    self.isExhaustive = isExhaustive
    dispatcher = Dispatcher(catalogue, isExhaustive: isExhaustive)
    matcher = RuleMatcher(catalogue, dispatcher)
    traitFinder = TraitFinder(catalogue.traits)
    heads = Array(repeating: nil, count: Int(catalogue.tables.lists.heads.count))
  }

  private var tables: ParserTables { catalogue.tables }

  /// Recognises a non-empty line; `named` is the component that the framing names, or -1.
  ///
  /// The order is: that component's heads, all other heads, headless messages, that component's catch-all heads.
  mutating func recognize(_ line: LineText, _ source: inout line_source, named: Int) -> Recognition {
    weak = -1
    if let found = named >= 0 ? search(own: true, line, &source, named) : byMessage(line, &source) {
      // A loose head such as `{level}: {message}` also fits the server's lines that Patroni passes on.
      let isRelayed = is_relayed(line, found.text.start)
      guard !found.isClaimed, tables.head(found.head).use == HEAD_IF_NAMED, isRelayed || named < 0 else { return found }
      if let other = search(own: false, line, &source, named), other.isClaimed, isRelayed || hasEvent(other) {
        return other
      }
      return fitted(found.head, line, &source) ?? found
    }
    if let found = search(own: false, line, &source, named) {
      if named >= 0, catalogue.components[found.component].component.role == .server {
        (source.relay, source.relayed) = (Int32(named), Int32(found.component))
      }
      return found
    }
    if weak >= 0, let found = fitted(weak, line, &source) { return found }
    let result = headless(line)
    guard !result.isClaimed, named >= 0 else { return result }
    for head in heads.indices where tables.head(head).use == HEAD_LAST_RESORT && tables.head(head).component == named {
      if let found = fitted(head, line, &source) { return found }
    }
    return result
  }

  /// Tries the heads that need a name, which this or an earlier message may give; two blanks are PostgreSQL's.
  private mutating func byMessage(_ line: LineText, _ source: inout line_source) -> Recognition? {
    guard line.bytes[0].isLetter else { return nil }
    for number: Int32 in tables.items(of: tables.item(Int(line.bytes[0]), of: tables.lists.candidates)) {
      guard tables.head(Int(number)).use == HEAD_IF_NAMED, case let words = head(Int(number)).namedBy,
        !words.isEmpty, let found = fitted(Int(number), line, &source), !is_relayed(line, found.text.start),
        case let beginning = found.text.string(limit: 80),
        source.named_head == number || hasEvent(found) && words.contains(where: { strstr(beginning, $0) != nil })
      else { continue }
      source.named_head = number
      return found
    }
    return nil
  }

  /// False only if no message of a group fits a line that the framing does not name.
  mutating func mayHaveMessage(of group: Int, _ line: LineText, _ source: inout line_source) -> Bool {
    guard group < catalogue.components.count else {
      return dispatcher.first(of: group, claiming: line) != Dispatcher.none || timedProxyMessage(line) != nil
    }
    guard !line.bytes[0].isBlank else { return true }
    // One reference for the whole loop, instead of one for each head.
    let tables: ParserTables = self.tables
    let candidates: table_list = tables.item(Int(line.bytes[0]), of: tables.lists.candidates)
    for position in 0..<Int(candidates.count) {
      let head: table_head = tables.head(Int(tables.item(position, of: candidates) as Int32))
      guard head.component == group, head.use != HEAD_LAST_RESORT else { continue }
      if head.steps.count == 0 || match(head.steps, head, line, &source.minute) { return true }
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
    var stamps = StampReader()
    guard line.bytes.span.looksLike("0000-00-00T", at: 0, end: line.count),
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
    _ source: inout line_source,
    slot: Int32? = nil,
    isComplete: Bool = false,
    yields: Bool = false
  ) -> Recognition? {
    let head = tables.head(number)
    var result = Recognition(text: line.part(0..<0), head: number, component: Int(head.component))
    if head.steps.count == 0 {
      guard takeRecord(line, &source.minute, into: &result, isComplete: isComplete) else { return nil }
    } else {
      guard match(head.steps, head, line, &source.minute), let message = fit.message else { return nil }
      if yields, fit.is_weak {
        if weak < 0 { weak = number }
        return nil
      }
      if !extras.isEmpty { extras = [] }
      (result.text, result.level, result.stamp) = (LineText(start: message, end: line.end), fit.level, Stamp(fit.time))
      result.processID = fit.pid < 0 ? nil : Int(fit.pid)
      result.slot = slot ?? self.slot(of: result)
    }
    if head.use == HEAD_ALWAYS { line_source_remember(&source, Int32(number)) }
    return result
  }

  /// Tries the heads of the named component, or of all others; recent ones first.
  private mutating func search(own: Bool, _ line: LineText, _ source: inout line_source, _ named: Int) -> Recognition? {
    let tables: ParserTables = self.tables
    let latest = [Int(source.heads.0), Int(source.heads.1), Int(source.heads.2), Int(source.heads.3)]
    for head in latest where head >= 0 {
      let component = tables.head(head).component
      let isRelayed = own && line_source_relays(&source, component, Int32(named))
      guard (component == named) == own || isRelayed, let found = recent(head, line, &source) else { continue }
      if !isRelayed || is_relayed(line, found.text.start) { return found }
    }
    let first = line.bytes.first { !$0.isBlank } == UInt8(ascii: "{") ? UInt8(ascii: "{") : line.bytes[0]
    let candidates: table_list = tables.item(Int(first), of: tables.lists.candidates)
    for position in isExhaustive ? heads.indices : 0..<Int(candidates.count) {
      let number = isExhaustive ? position : Int(tables.item(position, of: candidates) as Int32)
      let head = tables.head(number)
      guard (head.component == named) == own, !latest.contains(number),
        head.use == HEAD_ALWAYS || own && head.use == HEAD_IF_NAMED
      else { continue }
      if let found = fitted(number, line, &source, yields: true) { return found }
    }
    return nil
  }

  /// Matches a recent head, or a more specific one whose lines it would fit, too.
  mutating func recent(_ head: Int, _ line: LineText, _ source: inout line_source, isComplete: Bool = false)
    -> Recognition?
  {
    for specific: table_specific_head in tables.items(of: tables.head(head).more_specific) {
      if let found = fitted(Int(specific.head), line, &source, yields: true) { return found }
    }
    return fitted(head, line, &source, isComplete: isComplete, yields: true)
  }

  private mutating func match(_ steps: table_list, _ head: table_head, _ text: LineText, _ minute: inout time_cache)
    -> Bool
  {
    catalogue.tables.lend { head_match($0, steps, head.component, text, &minute, &fit, &printed) }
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
    _ minute: inout time_cache,
    into result: inout Recognition,
    isComplete: Bool
  ) -> Bool {
    var head = tables.head(result.head)
    while cells.count <= head.places.count { cells.append(text_cell()) }
    let record = catalogue.tables.lend { record_match($0, &head, line, &minute, &fit, &cells) }
    guard record.state != RECORD_MISMATCH else { return false }
    (result.stamp, result.level, result.isOpen) = (
      Stamp(fit.time), fit.level, record.state == RECORD_OPEN && !isComplete
    )
    guard !result.isOpen, record.message.encoding != CELL_ABSENT else { return result.isOpen }
    result.processID = fit.pid < 0 ? nil : Int(fit.pid)
    (extras, texts) = ([], [])
    result.text = plain(record.message, line)
    result.slot = slot(of: result)
    for (place, cell) in zip(places(of: head), cells) where is_further_message(&head, place, cell) {
      var extra = result
      (extra.level, extra.text) = (place.number, plain(cell, line))
      extra.slot = slot(of: extra)
      extras.append(extra)
    }
    return true
  }

  private func places(of head: table_head) -> [table_place] { tables.items(of: head.places) }

  private mutating func plain(_ cell: text_cell, _ line: LineText) -> LineText {
    let room = PaddedText(repeatElement(0, count: cell.end - cell.start))
    texts.append(room)
    return record_text(line, cell, UnsafeMutablePointer(mutating: room.text.start))
  }

  // MARK: - Events

  func hasEvent(_ found: Recognition) -> Bool { found.isClaimed && tables.message(found.slot).routine != ROUTINE_NOISE }

  func role(of component: Int) -> ComponentRole { catalogue.components[component].component.role }

  func level(of found: Recognition) -> Level? {
    found.level < 0 ? nil : catalogue.components[found.component].levels[Int(found.level)].level
  }

  mutating func event(_ found: Recognition, _ line: LineContext, folded: FoldedRun?, record: Int? = nil) -> Event? {
    guard found.isClaimed, case let rule = dispatcher.rule(of: found.slot), let usual = rule.message.event else {
      return nil
    }
    let (fields, text) = (fields(of: found, line.text), line.text.string(limit: 8192))
    let kind = rule.message.event(for: fields[.value]) ?? usual
    let program = program_scope(tables.message(found.slot).component)
    let programs = found.head < 0 && program & matcher.nodeScope != 0 ? matcher.nodeScope : program
    let routine = tables.message(found.slot).routine
    let matches =
      routine == ROUTINE_NEVER || routine == ROUTINE_SPORADIC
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
    // A write that a parser knows is a probe's, whose rows are nobody's data.
    guard kind.isClientFailure || kind == .clientSucceeded else { return event.telling(of: folded) }
    return event.changingTexts { ClientValues.hidden(in: $0, &self) }.telling(of: folded)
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
      for field in printed.prefix(Int(fit.field_count)) {
        fields[Field.inOrder[Int(field.field)]] = line.part(Int(field.start)..<Int(field.end)).string()
      }
      for (place, cell) in zip(places(of: tables.head(found.head)), cells)
      where place.part == PART_FIELD && place.number >= 0 && cell.end > cell.start {
        fields[Field.inOrder[Int(place.number)]] = line.part(cell.start..<cell.end).string()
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
