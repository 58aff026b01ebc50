public import Model

/// Turns batches of lines into events; the result does not depend on where the batches were cut.
public struct Classifier: ~Copyable {
  var recognizer: Recognizer
  var events: EventBuffer
  private(set) var tallies: [SourceTally] = []
  /// Each source's record whose quotes are still open.
  private var pending: [PendingRecord?] = []
  /// The component of each program, or -1.
  private var namedComponents: [Int32] = []
  /// A source's log counts only while it is watched: until a line shows that its program has a parser.
  var outside: [OutsideLog] = []
  let words: ClientWords?
  /// By the number of a shape.
  var answers: [ShapeAnswers] = []
  /// What the search for literals has found in the last line that it has searched.
  var searched: (arrival: Int64, traits: LineTraits, need: LineNeed)?
  var remarks: [RemarkReader] = []
  /// The programs that stand for messages without their heads.
  private(set) var barePrograms: Set<Int> = []
  /// By a container's name without its numbers.
  private var exits: [String: Int] = [:]
  /// The header of each source's current table of members.
  private var columns: [Int: MemberColumns] = [:]

  public init(catalogue: ParserCatalogue, folding: RoutineFolding = .none, shapes: ShapeTable.Limits = .usual) {
    recognizer = Recognizer(catalogue)
    events = EventBuffer(catalogue.tables, folding, recognizer.dispatcher, shapes: shapes)
    words = ClientWords(catalogue)
  }

  public mutating func consume(_ batch: borrowing LineBatch, into output: inout Classified) {
    swap(&events.output, &output)
    defer { swap(&events.output, &output) }
    while namedComponents.count < batch.programs.count {
      if batch.programs[namedComponents.count].hasSuffix(LooseRecord.bareMark) {
        barePrograms.insert(namedComponents.count)
      }
      namedComponents.append(Int32(recognizer.catalogue.component(ofProgram: batch.programs[namedComponents.count])))
    }
    let (bytes, lines, programs) = (batch.bytes.span, batch.lines.span, namedComponents)
    var index = 0
    while index < lines.count {
      var known: (head: Int, slot: Int32)?
      var lookup: ShapeTable.Lookup?
      if events.loop.isWatched(Int(lines[index].source)) {
        let first: Int = index
        (index, lookup) = readProvenLines(lines, of: bytes, from: first, firstArrival: batch.firstArrival)
        if lookup == nil, index > first { continue }
      } else {
        let stop: LineSifter.Stop =
          events.loop.run(lines, of: bytes, from: index, firstArrival: batch.firstArrival, programs: programs.span)
        (index, known) = (stop.index, stop.found)
        guard index < lines.count else { break }
      }
      let record = lines[index]
      var end = Int(record.start) + min(Int(record.length), Recognizer.maximumLength)
      if record.source >= 0, record.range.upperBound <= bytes.count {
        while end > Int(record.start), bytes[end - 1].isBlank { end -= 1 }
        bytes.withLine(Int(record.start), end) { text in
          let reading = LineReading(record, arrival: batch.firstArrival + index)
          consume(LineContext(text: text, reading: reading, program: Int(record.program)), known, lookup)
        }
      }
      index += 1
    }
    // With thousands of files, a batch has fewer lines than there are sources.
    finishBatch(lines.count < tallies.count ? batch.lines.map { Int($0.source) } : Array(tallies.indices))
  }

  /// Ends open records and flushes the buffers; call it once, after the last batch.
  public mutating func finish(into output: inout Classified) {
    swap(&events.output, &output)
    defer { swap(&events.output, &output) }
    for source in tallies.indices {
      endRecord(of: source, isComplete: true)
      events.loop.sources[source].clock.finish(&events.loop.retention)
    }
    flushBuffered()
    finishBatch(Array(tallies.indices))
  }

  /// Turns the buffered routine lines into events, for a live log that pauses.
  public mutating func flush(into output: inout Classified) {
    swap(&events.output, &output)
    defer { swap(&events.output, &output) }
    flushBuffered()
  }

  /// Resets the sampling steps and message counts after a compaction.
  public mutating func restart() { events.restart() }

  private mutating func finishBatch(_ sources: [Int]) {
    events.moveReadings()
    while events.output.tallies.count < tallies.count { events.output.tallies.append(SourceTally()) }
    for source in sources where tallies.indices.contains(source) {
      tallies[source].update(from: events.loop.sources[source])
      tallies[source].shape = isOutside(source) ? outside[source].shape : nil
      events.output.tallies[source] = tallies[source]
    }
  }

  /// `known` has the head and the message if the loop has found them, and `lookup` says if its shape has been looked up.
  private mutating func consume(_ next: LineContext, _ known: (head: Int, slot: Int32)?, _ lookup: ShapeTable.Lookup?) {
    let source = next.source
    while source >= tallies.count { addSource() }
    events.loop.sources[source].lines += 1
    if events.loop.sources[source].hasOpenRecord, extend(next) { return }
    guard !next.text.isEmpty else {
      events.loop.sources[source].recognizedLines += 1
      return
    }
    var line: LineContext = next
    if known == nil { line.shape = shape(of: line, lookup) }
    if readWithoutRules(line) { return }
    if let known,
      let found = recognizer.fitted(known.head, line.text, &events.loop.sources[source], slot: known.slot)
    {
      return finishLine(found, line)
    }
    let named = component(of: line)
    if named >= 0, barePrograms.contains(line.program) {
      var (found, line) = (recognizer.bare(line.text, of: named), line)
      found.stamp = Stamp(exchange(&line.reading.outer, with: LineTime()))
      leaveToParser(source)
      return finishLine(found, line)
    }
    if line.shape >= 0, let shape = answers[line.shape].recognized,
      let found = recognizer.recognize(line.text, as: shape, &events.loop.sources[source].heads)
    {
      return finishLine(found, line)
    }
    readByParsers(line, named: named)
  }

  private mutating func addSource() {
    events.loop.sources.append(SourceState())
    tallies.append(SourceTally())
    pending.append(nil)
    remarks.append(RemarkReader())
    outside.append(OutsideLog())
    events.loop.sources[outside.count - 1].isWatched = words != nil
  }

  mutating func leaveToParser(_ source: Int) {
    (outside[source], events.loop.sources[source].isWatched) = (OutsideLog(), false)
  }

  /// The search among all heads, also behind a time or a prefix that no head describes.
  @inline(never)
  private mutating func readByParsers(_ line: LineContext, named: Int) {
    let source = line.source
    let found = recognizer.recognize(line.text, &events.loop.sources[source], named: named)
    if found.head < 0, !found.isClaimed {
      if let record = recognizer.timedProxyMessage(line.text) {
        let rest = LineContext(text: record.text, reading: line.reading, program: line.program)
        return finishLine(record, rest, whole: line)
      }
      for start in ServerPrefix.ends(in: line.text.bytes.span) {
        let rest = LineContext(
          text: line.text.part(start..<line.text.count),
          reading: line.reading,
          program: line.program
        )
        let record = recognizer.recognize(rest.text, &events.loop.sources[source], named: named)
        if record.head >= 0, !record.isOpen { return finishLine(record, rest, whole: line) }
      }
    }
    guard found.isOpen else { return finishLine(found, line) }
    pending[source] = PendingRecord(bytes: Array(line.text.bytes), head: found.head, reading: line.reading)
    events.loop.sources[source].hasOpenRecord = true
  }

  func isOutside(_ source: Int) -> Bool { events.loop.isWatched(source) }

  func component(of line: LineContext) -> Int { component(ofProgram: line.program) }

  func component(ofProgram program: Int) -> Int {
    namedComponents.indices.contains(program) ? Int(namedComponents[program]) : -1
  }

  /// Appends a line to the source's open record; false if it begins a new one.
  private mutating func extend(_ line: LineContext) -> Bool {
    let source = line.source
    guard let head = pending[source]?.head else { return false }
    // Inside a quoted field, all quotes are doubled, also those of a record that a statement quotes.
    if line.text.bytes.prefix(2).last?.isDigit == true, !ServerPrefix.hasDoubledQuotes(line.text.bytes),
      recognizer.fitted(head, line.text, &events.loop.sources[source]) != nil
    {
      // The open record was cut off.
      endRecord(of: source, isComplete: true)
      return false
    }
    let isTooLong = pending[source]?.append(line.text) ?? false
    if isTooLong || !line.text.bytes.count(where: { $0 == .quote }).isMultiple(of: 2) {
      endRecord(of: source, isComplete: isTooLong)
    }
    return true
  }

  /// Classifies the source's open record if its quotes are closed now, or if `isComplete`.
  private mutating func endRecord(of source: Int, isComplete: Bool) {
    guard let record = pending[source] else { return }
    record.bytes.span.withLine(0, min(record.bytes.count, Recognizer.maximumLength)) { text in
      let found = recognizer.fitted(record.head, text, &events.loop.sources[source], isComplete: isComplete)
      guard isComplete || found?.isOpen == false else { return }
      pending[source] = nil
      events.loop.sources[source].hasOpenRecord = false
      if let found { finishLine(found, LineContext(text: text, reading: record.reading), lines: record.lines) }
    }
  }

  /// Updates the source's counts and clock, and emits the line's events.
  private mutating func finishLine(_ found: Recognition, _ line: LineContext, whole: LineContext? = nil, lines: Int = 1)
  {
    if isOutside(line.source), readAsClient(found, line, whole: whole ?? line, lines: lines) { return }
    var line = line
    line.reading.own = LineTime(found.stamp)
    let source = line.source
    // An empty message, such as Patroni's `ERROR: ` before a traceback, is not an unknown one.
    let isEmpty = found.head >= 0 && found.text.isEmpty
    let isClaimed = isEmpty || found.isClaimed || recognizer.extras.contains { $0.isClaimed }
    events.sampleClock(line.reading)
    if found.head >= 0 || found.isClaimed && recognizer.catalogue.tables.message(found.slot).isBlock {
      events.loop.sources[source].isRecordRecognized = isClaimed
    }
    let isRecognized = isClaimed || found.head < 0 && events.loop.sources[source].isRecordRecognized
    if found.component >= 0 { events.loop.sources[source].components |= 1 << UInt64(min(found.component, 63)) }
    let facts: TextFacts = facts(of: found, line)
    let isError =
      found.head >= 0
      ? !isClaimed && recognizer.level(of: found) ?? .info >= .error
      : !isRecognized && facts.hasErrorWords ?? ErrorWords.occur(in: line.text.bytes.span)
    let isKnown = tell(found, line, facts, isError: isError)
    if isKnown, found.head >= 0 { events.loop.sources[source].isRecordRecognized = true }
    if isRecognized || isKnown { events.loop.sources[source].recognizedLines += lines }
    if isError, !isKnown { tallies[source].keepUnrecognized(line) }
  }

  /// Emits the line's events and remarks; true if a rule knows a line without an event.
  private mutating func tell(_ found: Recognition, _ line: LineContext, _ facts: TextFacts, isError: Bool) -> Bool {
    let (source, named, extras) = (line.source, component(of: line), recognizer.extras)
    // A client's head is any time at all, and says nothing about the program.
    let isAnyones =
      isOutside(source) && found.head >= 0 && !recognizer.hasEvent(found)
      && recognizer.role(of: found.component) == .client && extras.isEmpty
    var found = isAnyones ? Recognition(text: line.text, stamp: found.stamp) : found
    found.facts = facts
    let texts = recognizer.texts
    defer { withExtendedLifetime(texts) {} }
    remarks[source].begin(found, line, named: named, recognizer.matcher)
    let hasEvent: Bool = recognizer.hasEvent(found)
    let event = hasEvent || !extras.isEmpty ? emit(found, line, record: remarks[source].continued) : nil
    if hasEvent { remarks[source].follow(found, event, recognizer.matcher) }
    let own = event == nil ? remarks[source].remark(found, line, isError: isError, recognizer.matcher) : (nil, false)
    if let remark = own.0 { events.output.events.append(remark) }
    for extra in extras where remarks[source].awaitsReason && !recognizer.hasEvent(extra) {
      remarks[source].begin(extra, line, named: named, recognizer.matcher)
      if let remark = remarks[source].remark(extra, line, isError: false, recognizer.matcher).event {
        events.output.events.append(remark)
      }
    }
    events.loop.sources[source].awaitsReason = remarks[source].awaitsReason
    return own.1
  }

  /// A record with several messages is never routine.
  @discardableResult
  mutating func emit(_ found: Recognition, _ line: LineContext, record: Int? = nil) -> Event? {
    let dispatcher: Dispatcher = recognizer.dispatcher
    let count: Int = (dispatcher.hasEvent(found) ? 1 : 0) + recognizer.extras.count(where: dispatcher.hasEvent)
    events.loop.sources[line.source].events += count
    guard count > 0,
      let decision = recognizer.extras.isEmpty
        ? events.take(found, line, recognizer.dispatcher) : .init(isDisturbing: true)
    else { return nil }
    let first: Event? =
      found.head < 0 && found.component >= 0 && found.isClaimed && recognizer.role(of: found.component) == .operation
      ? event(ofTool: found, line, folded: decision.folded, record: record)
      : recognizer.event(found, line, folded: decision.folded, record: record)
    let further = recognizer.extras.compactMap { recognizer.event($0, line, folded: nil) }
    if decision.isDisturbing, recognizer.extras.isEmpty, isUsualExit(first) {
      // Beyond the limit of its message, the one exit that matters might be dropped with them.
      events.uncount(found)
    } else if decision.isDisturbing {
      events.loop.retention.epoch += 1
      flushBuffered()
    }
    if let first { events.append(first) }
    for event in further { events.output.events.append(event) }
    return first
  }

  /// Reads the rows of a table by its header; a header below a title, and a row that names no member, give no event.
  private mutating func event(ofTool found: Recognition, _ line: LineContext, folded: FoldedRun?, record: Int?)
    -> Event?
  {
    var fields: Fields?
    switch recognizer.dispatcher.rule(of: found.slot).message.event {
    case .clusterListed:
      columns[line.source] = MemberColumns(header: line.text.string(limit: 8192))
      if columns[line.source]?.namesCluster == false { return nil }
    case .clusterMemberListed:
      fields = self.fields(ofRow: line) ?? recognizer.fields(of: found, line.text)
      if fields?[.member] == nil { return nil }
    default: break
    }
    return recognizer.event(found, line, fields: fields, folded: folded, record: record)
  }

  private mutating func fields(ofRow line: LineContext) -> Fields? {
    guard let row = columns[line.source]?.usualForm(of: line.text.string(limit: 8192)) else { return nil }
    let bytes = Array(row.line.utf8)
    var fields: Fields? = bytes.span.withLine(0, bytes.count) { text in
      let found: Recognition = recognizer.headless(text)
      return recognizer.hasEvent(found) ? recognizer.fields(of: found, text) : nil
    }
    if let scope = row.scope { fields?[.scope] = scope }
    return fields
  }

  /// A job that keeps ending would turn every heartbeat into an event; a member's end also shows in other lines.
  private mutating func isUsualExit(_ event: Event?) -> Bool {
    guard let event, event.kind == .runtimeExited, let name = event[.name]?.filter(\.isLetter) else { return false }
    if exits.count > 4096 { exits = [:] }
    exits[name, default: 0] += 1
    return exits[name, default: 0] > 100
  }

  /// Turns all buffered lines into events, in arrival order.
  private mutating func flushBuffered() {
    var source = SourceState()
    for buffered in events.loop.buffers.takeLines() {
      buffered.text.span.withLine(0, buffered.text.count) { text in
        let line = LineContext(text: text, reading: buffered.reading)
        let found =
          buffered.head < 0
          ? recognizer.headless(line, slot: buffered.slot)
          : recognizer.fitted(buffered.head, text, &source, slot: buffered.slot)
        guard let found, let event = recognizer.event(found, line, folded: buffered.folded.map(FoldedRun.init)) else {
          return
        }
        events.append(event)
      }
    }
  }
}
