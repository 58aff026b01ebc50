import Model

/// The way of the lines of a source whose program has no parser.
extension Classifier {
  /// The first lines of a source take the whole way, as their heads may show its program.
  private static let linesWithHeads: Int = 1000

  /// Reads a line of a source without a parser as a client's, if it has no literal that any message or rule needs.
  ///
  /// That saves the search for its head. False if the line has to take the usual way.
  mutating func readWithoutRules(_ line: LineContext) -> Bool {
    let source = line.source
    guard isOutside(source), events.loop.sources[source].lines > Self.linesWithHeads, let words,
      remarks[source].ignores(isIndented: line.text.bytes[0].isBlank), component(of: line) < 0,
      need(of: line, words) == .nothing
    else { return false }
    var client: ClientLine = clientLine(line, role: nil)
    outside[source].read(
      withoutRules: &client,
      &events.loop.sources[source],
      &events.loop.retention,
      words,
      &recognizer.traitFinder
    )
    emitReleased(of: source)
    return true
  }

  /// The same for a run of one source's lines whose shapes are proven to need no rule, without a check of all else.
  ///
  /// It returns the next line, and what the table has said of it.
  mutating func readProvenLines(
    _ lines: Span<LineRecord>,
    of bytes: Span<UInt8>,
    from first: Int,
    firstArrival: Int
  )
    -> (index: Int, lookup: ShapeTable.Lookup?)
  {
    let (source, program) = (Int(lines[first].source), Int(lines[first].program))
    guard let words, events.loop.sources[source].lines >= Self.linesWithHeads,
      !events.loop.sources[source].hasOpenRecord,
      component(ofProgram: program) < 0, remarks[source].ignores(isIndented: true)
    else { return (first, nil) }
    let run = ProvenRun(
      firstArrival: firstArrival,
      isInTraceback: !remarks[source].ignores(isIndented: false),
      words: words
    )
    let known: [ShapeAnswers] = answers
    defer { emitReleased(of: source) }
    return run.read(
      lines,
      of: bytes,
      from: first,
      known.span,
      &events.loop.shapes,
      into: &outside[source],
      &events.loop.sources[source],
      &events.loop.retention,
      &recognizer.traitFinder
    )
  }

  @inline(__always)
  private mutating func need(of line: LineContext, _ words: ClientWords) -> LineNeed {
    (line.shape < 0 ? nil : answers[line.shape].need(of: line.text)) ?? search(line, words)
  }

  @inline(never)
  private mutating func search(_ line: LineContext, _ words: ClientWords) -> LineNeed {
    let hits: LiteralSearch.Hits = recognizer.traitFinder.hits(in: line.text.bytes.span)
    let groups: LiteralSearch.Groups = recognizer.ruleLiterals().groups(in: line.text.bytes.span, besides: hits.groups)
    let need: LineNeed = recognizer.need(of: line.text, among: groups, words, &events.loop.sources[line.source].times)
    searched = (line.reading.arrival, LineTraits(among: hits.groups, recognizer.traitFinder), need)
    return need
  }

  /// `isJoined` is true for a record of several lines, whose first one alone has been searched.
  @inline(__always)
  private mutating func clientLine(_ line: LineContext, role: ComponentRole?, isJoined: Bool = false) -> ClientLine {
    if line.shape >= 0 {
      return ClientLine(line.text, line.reading, role: role, of: answers[line.shape].client)
    }
    if let searched, searched.arrival == line.reading.arrival, !isJoined {
      return ClientLine(line.text, line.reading, role: role, searched.traits)
    }
    let groups: LiteralSearch.Groups = recognizer.traitFinder.hits(in: line.text.bytes.span).groups
    return ClientLine(line.text, line.reading, role: role, LineTraits(among: groups, recognizer.traitFinder))
  }

  private mutating func emitReleased(of source: Int) {
    if !outside[source].released.isEmpty { emit(exchange(&outside[source].released, with: [])) }
  }

  /// Whether the search for literals has ruled out all signs and all words of drivers.
  func needsOnlyHead(_ line: LineContext) -> Bool {
    searched?.arrival == line.reading.arrival && searched?.need == .head
  }

  /// False if the line is left to its parser.
  mutating func readAsClient(_ found: Recognition, _ line: LineContext, whole: LineContext, lines: Int) -> Bool {
    let source = line.source
    guard !recognizer.showsKnownProgram(found, line.text), !outside[source].namesAgent else {
      leaveToParser(source)
      return false
    }
    let role = found.component < 0 ? nil : recognizer.role(of: found.component)
    guard !recognizer.hasEvent(found) || role != .runtime && role != .operation, let words else { return false }
    var client: ClientLine = clientLine(whole, role: role, isJoined: lines > 1)
    client.reading.own = LineTime(found.stamp)
    let message: OutsideLog.Message? = message(of: found, whole, isJoined: lines > 1, words)
    outside[source].read(&client, message: message, words, &recognizer.traitFinder)
    guard outside[source].isClient else { return false }
    let attempts: [OutsideLog.Line] = exchange(&outside[source].released, with: [])
    // With no other source, what it quotes or says is all that there is of the cluster.
    if tallies.count == 1 {
      let plain = Recognition(text: line.text, stamp: found.stamp)
      remarks[source].begin(plain, line, named: -1, recognizer.matcher)
      if let remark = remarks[source].remark(plain, line, isError: false, recognizer.matcher).event {
        events.output.events.append(remark)
      }
    }

    var reading = line.reading
    reading.own = LineTime(found.stamp)
    events.sampleClock(reading)
    events.loop.sources[source].recognizedLines += 1
    // The recognizer still has the parts of the current line.
    if let last = attempts.last, last.text == nil, case let current = last.attempt {
      var found = found
      (found.stamp, found.series) = (Stamp(current.reading.own), current.series)
      emit(found, LineContext(text: line.text, reading: current.reading))
    }
    emit(attempts)
    return true
  }

  /// A driver's error or psql's answer in a line.
  @inline(__always)
  private func message(of found: Recognition, _ line: LineContext, isJoined: Bool, _ words: ClientWords) -> OutsideLog
    .Message?
  {
    if let slot = recognizer.dispatcher.clientMessage(of: found, extras: recognizer.extras) {
      return OutsideLog.Message(slot, isParsed: true, recognizer.dispatcher)
    }
    let isRuledOut: Bool =
      line.shape >= 0 && !answers[line.shape].client.mayHaveMessage
      || needsOnlyHead(line) && !isJoined && !found.isClaimed && recognizer.extras.isEmpty
    guard !isRuledOut, let slot = words.message(in: line.text, recognizer.dispatcher) else { return nil }
    return OutsideLog.Message(slot, isParsed: false, recognizer.dispatcher)
  }

  /// Emits the attempts that have a text of their own.
  private mutating func emit(_ attempts: [OutsideLog.Line]) {
    for held in attempts {
      guard let text = held.text?.text, case let line = LineContext(text: text, reading: held.attempt.reading) else {
        continue
      }
      var found = recognizer.headless(line, slot: held.attempt.slot)
      found.series = held.attempt.series
      withExtendedLifetime(held) { _ = emit(found, line) }
    }
  }
}
