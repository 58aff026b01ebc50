public import Model

/// Turns batches of lines into events; the result does not depend on where the batches were cut.
public struct Classifier: ~Copyable {
  private var recognizer: Recognizer
  private var events: EventBuffer
  private var tallies: [SourceTally] = []
  /// Each source's record whose quotes are still open.
  private var pending: [PendingRecord?] = []
  /// The component of each program, or -1.
  private var namedComponents: [Int32] = []
  /// Nil for a source whose program has a parser.
  private var outside: [OutsideLog?] = []
  private let words: ClientWords?
  /// Made once a source without a parser has enough lines to pay for it.
  private var ruleLiterals: RuleLiterals?
  /// What it has found in the last line that it has searched.
  private var searched: (arrival: Int64, hits: LiteralSearch.Hits, need: RuleLiterals.Need)?
  private var remarks: [RemarkReader] = []
  /// The programs that stand for messages without their heads.
  private var barePrograms: Set<Int> = []
  /// By a container's name without its numbers.
  private var exits: [String: Int] = [:]
  /// The header of each source's current table of members.
  private var columns: [Int: MemberColumns] = [:]

  public init(catalogue: ParserCatalogue, folding: RoutineFolding = .none) {
    recognizer = Recognizer(catalogue)
    events = EventBuffer(catalogue.tables, folding, recognizer.dispatcher)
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
      if !events.loop.isWatched(Int(lines[index].source)) {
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
          consume(LineContext(text: text, reading: reading, program: Int(record.program)), known)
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

  /// Resets the sampling steps and message counts after a compaction.
  public mutating func restart() { events.restart() }

  private mutating func finishBatch(_ sources: [Int]) {
    events.moveReadings()
    while events.output.tallies.count < tallies.count { events.output.tallies.append(SourceTally()) }
    for source in sources where tallies.indices.contains(source) {
      tallies[source].update(from: events.loop.sources[source])
      tallies[source].shape = outside[source]?.shape
      events.output.tallies[source] = tallies[source]
    }
  }

  /// `known` has the head and the message if the loop has found them.
  private mutating func consume(_ line: LineContext, _ known: (head: Int, slot: Int32)?) {
    let source = line.source
    while source >= tallies.count {
      events.loop.sources.append(SourceState())
      tallies.append(SourceTally())
      pending.append(nil)
      remarks.append(RemarkReader())
      outside.append(words == nil ? nil : OutsideLog())
      events.loop.sources[outside.count - 1].isWatched = words != nil
    }
    events.loop.sources[source].lines += 1
    if events.loop.sources[source].hasOpenRecord, extend(line) { return }
    guard !line.text.isEmpty else {
      events.loop.sources[source].recognizedLines += 1
      return
    }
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
      (outside[source], events.loop.sources[source].isWatched) = (nil, false)
      return finishLine(found, line)
    }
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

  /// Reads a line of a source without a parser as a client's, if it has no literal that any message or rule needs.
  ///
  /// That saves the search for its head. False if the line has to take the usual way.
  private mutating func readWithoutRules(_ line: LineContext) -> Bool {
    let source = line.source
    guard events.loop.sources[source].lines > RuleLiterals.fewestLines, isOutside(source), let words,
      remarks[source].ignores(line.text), component(of: line) < 0
    else { return false }
    if ruleLiterals == nil {
      ruleLiterals = RuleLiterals(recognizer.catalogue, besides: recognizer.traitFinder.literals)
    }
    let found = ruleLiterals?.search(line.text) { group, isInner in
      recognizer.mayHaveMessage(of: group, hasInnerLiteral: isInner, line.text, &events.loop.sources[source])
        || group == words.component && words.hasMessage(in: line.text, hasInnerLiteral: isInner, recognizer.dispatcher)
    }
    searched = found.map { (line.reading.arrival, $0.traits, $0.need) }
    guard let (hits, need) = found, need == .nothing else { return false }
    var line = line
    let plain = Recognition(text: line.text)
    let attempts = outside[source]?.read(&line, plain, hits: hits, mayHaveMessage: false, words, &recognizer) ?? []
    // Only a head's time is read as a clock.
    if Stamp(events.loop.sources[source].clock.latest.own) == nil { line.reading.own = LineTime() }
    events.sampleClock(line.reading)
    if outside[source]?.isClient == true || events.loop.sources[source].isRecordRecognized {
      events.loop.sources[source].recognizedLines += 1
    }
    if !attempts.isEmpty { emit(attempts) }
    return true
  }

  private func isOutside(_ source: Int) -> Bool { events.loop.isWatched(source) }

  private func component(of line: LineContext) -> Int {
    namedComponents.indices.contains(line.program) ? Int(namedComponents[line.program]) : -1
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
    let isError =
      found.head >= 0
      ? !isClaimed && recognizer.level(of: found) ?? .info >= .error
      : !isRecognized && ErrorWords.occur(in: line.text.bytes.span)
    let isKnown = tell(found, line, isError: isError)
    if isKnown, found.head >= 0 { events.loop.sources[source].isRecordRecognized = true }
    if isRecognized || isKnown { events.loop.sources[source].recognizedLines += lines }
    if isError, !isKnown { tallies[source].keepUnrecognized(line) }
  }

  /// Emits the line's events and remarks; true if a rule knows a line without an event.
  private mutating func tell(_ found: Recognition, _ line: LineContext, isError: Bool) -> Bool {
    let (source, named, extras) = (line.source, component(of: line), recognizer.extras)
    // A client's head is any time at all, and says nothing about the program.
    let isAnyones =
      isOutside(source) && found.head >= 0 && !recognizer.hasEvent(found)
      && recognizer.role(of: found.component) == .client && extras.isEmpty
    var found = isAnyones ? Recognition(text: line.text, stamp: found.stamp) : found
    found.mayHaveSigns = !lacksSigns(found, line)
    let texts = recognizer.texts
    defer { withExtendedLifetime(texts) {} }
    remarks[source].begin(found, line, named: named, recognizer)
    let event = emit(found, line, record: remarks[source].continued)
    if recognizer.hasEvent(found) { remarks[source].follow(found, event, recognizer) }
    let own = event == nil ? remarks[source].remark(found, line, isError: isError, recognizer) : (nil, false)
    if let remark = own.0 { events.output.events.append(remark) }
    for extra in extras where remarks[source].awaitsReason && !recognizer.hasEvent(extra) {
      remarks[source].begin(extra, line, named: named, recognizer)
      if let remark = remarks[source].remark(extra, line, isError: false, recognizer).event {
        events.output.events.append(remark)
      }
    }
    events.loop.sources[source].awaitsReason = remarks[source].awaitsReason
    return own.1
  }

  /// Whether the search for literals has ruled out all signs; the cells of a record may hide one behind escapes.
  private func lacksSigns(_ found: Recognition, _ line: LineContext) -> Bool {
    guard let searched, searched.arrival == line.reading.arrival, searched.need == .head else { return false }
    return found.head < 0 || !recognizer.tables.head(found.head).isRecord
  }

  /// False if the line is left to its parser.
  private mutating func readAsClient(_ found: Recognition, _ line: LineContext, whole: LineContext, lines: Int) -> Bool
  {
    let source = line.source
    guard !recognizer.showsKnownProgram(found, line.text), outside[source]?.namesAgent == false else {
      (outside[source], events.loop.sources[source].isWatched) = (nil, false)
      return false
    }
    let role = found.component < 0 ? nil : recognizer.role(of: found.component)
    guard !recognizer.hasEvent(found) || role != .runtime && role != .operation, let words else { return false }
    var whole = whole
    let known = searched.flatMap { $0.arrival == whole.reading.arrival && lines == 1 ? $0 : nil }
    let hits = known?.hits ?? recognizer.traitFinder.hits(in: whole.text.bytes.span)
    let mayHaveMessage: Bool = known?.need != .head || found.isClaimed || !recognizer.extras.isEmpty
    let attempts = outside[source]?.read(&whole, found, hits: hits, mayHaveMessage: mayHaveMessage, words, &recognizer)
    guard let attempts, outside[source]?.isClient == true else { return false }
    // With no other source, what it quotes or says is all that there is of the cluster.
    if tallies.count == 1 {
      let plain = Recognition(text: line.text, stamp: found.stamp)
      remarks[source].begin(plain, line, named: -1, recognizer)
      if let remark = remarks[source].remark(plain, line, isError: false, recognizer).event {
        events.output.events.append(remark)
      }
    }

    var reading = line.reading
    reading.own = LineTime(found.stamp)
    events.sampleClock(reading)
    events.loop.sources[source].recognizedLines += 1
    // The recognizer still has the parts of the current line.
    if let current = attempts.last, current.text == nil {
      var found = found
      (found.stamp, found.series) = (Stamp(current.reading.own), current.series)
      emit(found, LineContext(text: line.text, reading: current.reading))
    }
    emit(attempts)
    return true
  }

  /// Emits the attempts that have a text of their own.
  private mutating func emit(_ attempts: [OutsideLog.Line]) {
    for attempt in attempts {
      guard let text = attempt.text?.text, case let line = LineContext(text: text, reading: attempt.reading) else {
        continue
      }
      var found = recognizer.headless(line, slot: attempt.slot)
      found.series = attempt.series
      withExtendedLifetime(attempt) { _ = emit(found, line) }
    }
  }

  /// A record with several messages is never routine.
  @discardableResult
  private mutating func emit(_ found: Recognition, _ line: LineContext, record: Int? = nil) -> Event? {
    let count = recognizer.extras.reduce(recognizer.hasEvent(found) ? 1 : 0) { $0 + (recognizer.hasEvent($1) ? 1 : 0) }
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
    if let first { events.output.events.append(first) }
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
        events.output.events.append(event)
      }
    }
  }
}
