import CByteScan
import Model

/// Reads a source that no parser has claimed by its shape: a record begins at a time, a failure has the words of a
/// driver or of failure, and a line that repeats may be a success.
///
/// Its lines are held back until it behaves like a client, so that other services give no events.
final class OutsideLog {
  /// A line that becomes an event.
  struct Line {
    /// Nil for the current line as its parser has read it.
    var text: PaddedText?
    var slot: Int32
    var reading: clock_reading
    var series: UInt64?
  }

  private struct Record {
    var number = 0
    /// Nil once its attempt is over, as later lines without a time are of other attempts.
    var stamp: Stamp?
    /// The role of the program whose head it has.
    var role: ComponentRole?
    /// Its first line if that tells of a failure, which shows who logs it.
    var opening: LineTemplate?
    var firstError: UInt64?
    var hasFailed = false
    var isIgnored = false
  }

  private(set) var shape = SourceShape()
  /// How many lines had a message of a client's parser.
  private(set) var messages = 0
  private var held: ArraySlice<Line> = []
  private var record = Record()
  private var series: [UInt64: LineSeries] = [:]
  private var (errors, failures) = (AttemptCounter(), AttemptCounter())
  /// Lines in its own words about a connection that failed.
  private var refusedConnections = 0
  private var isFailing = false
  private var lastResumed: Int64 = 0
  private var trial = ProbeTrial()

  private static let mostSeries = 16
  /// Fewer lines may be a quotation.
  private static let proof = 3

  /// The lines that become events now, the current one last.
  func read(_ line: LineContext, _ found: Recognition, _ words: inout ClientWords, _ recognizer: inout Recognizer)
    -> ArraySlice<Line>
  {
    let role = found.component < 0 ? nil : recognizer.catalogue.components[found.component].component.role
    let isIndented = line.text.bytes[0].isBlank
    let time = isIndented && record.hasFailed ? nil : LooseTime(in: line.text.bytes.span, &words.stamps)
    var line = line
    line.reading.own = line_time(found.stamp ?? time?.stamp)
    if let stamp = Stamp(line.reading.own) {
      record = Record(number: record.number + 1, stamp: stamp, role: role)
      shape.timedLines += 1
    }

    let parsed = recognizer.clientMessage(of: found)
    let slot = parsed ?? words.message(in: line.text, recognizer.dispatcher)
    if slot != nil { messages += 1 }
    guard slot != nil || !shape.isSkimmed else { return [] }
    let template = LineTemplate(line.text.bytes.span, without: time?.range)
    let traits = words.traits(of: line.text, template, &recognizer.traitFinder)
    if Stamp(line.reading.own) != nil, traits[.saysFailure] != nil { record.opening = template }
    if traits[.saysFailure] == nil { shape.words.formUnion(traits.keys) }
    if traits[.namesAgent] != nil { shape.words.insert(.namesAgent) }

    var next: Line?
    if let slot, traits[.writeWorked] == nil {
      let message = recognizer.dispatcher.rule(of: slot).message
      let isQuoted = role == .server && traits[.namesDriver] == nil && !series.values.contains(where: \.isSteady)
      next = answer(line, message, template, isQuoted: isQuoted).map { Line(slot: slot, reading: $0) }
    } else if case let (kind, reading, key)? = attempt(line, template, traits, isIndented: isIndented) {
      next = Line(slot: words.slot(for: kind, recognizer), reading: reading, series: key)
    }
    if next != nil, next?.slot != parsed { next?.text = PaddedText(line.text.bytes.prefix(2048)) }
    if let next, next.text != nil || shape.isClient { held.append(next) }
    if held.count > ProbeTrial.length / 2 { held.removeFirst() }
    if !shape.isSkimmed {
      let hasFailed = traits[.saysFailure] != nil || record.hasFailed
      let hasWritten = traits[.saysSuccess] != nil && traits[.saysWrite] != nil
      trial.count(template, at: line.reading.time, saying: hasFailed ? .failed : hasWritten ? .written : nil)
      if trial.isOver { endTrial() }
    }
    return shape.isClient ? exchange(&held, with: []) : []
  }

  /// `lines` is the number of the source's lines so far, which includes those that C code has read.
  func noteError(afterLines lines: Int) { shape.linesToLastError = lines }

  /// For records that C code has read while the source was only skimmed.
  func resume(after latest: clock_reading) {
    guard let stamp = Stamp(latest.own), latest.number > lastResumed else { return }
    lastResumed = latest.number
    if stamp != record.stamp { record = Record(number: record.number + 1, stamp: stamp) }
  }

  /// A collector's time is nearer to the truth than that of the record's first line.
  private func dated(_ line: LineContext) -> clock_reading {
    var reading = line.reading
    if reading.time == nil { reading.own = line_time(record.stamp) }
    return reading
  }

  /// A line in the words of a driver or of psql; nil if it belongs to an attempt that has its event.
  private func answer(_ line: LineContext, _ message: MessageDefinition, _ template: LineTemplate, isQuoted: Bool)
    -> clock_reading?
  {
    guard let kind = message.event else {
      record.isIgnored = true
      return nil
    }
    guard kind.isClientFailure else {
      guard kind == .clientWriteSucceeded || kind == .clientReadSucceeded else { return line.reading }
      defer { endAttempt() }
      trial.answers += 1
      shape.isClient = shape.isClient || trial.answers >= Self.proof
      return dated(line)
    }
    if record.firstError == template.words { record = Record(number: record.number) }
    if record.stamp != nil {
      guard record.firstError == nil, !record.isIgnored else { return nil }
      (record.firstError, record.hasFailed) = (template.words, true)
    }
    let reading = dated(line)
    let isRefusal = message.set.contains { $0.field == .reason && Reason($0.value) == .readOnly }
    guard kind == .clientReadFailed || errors.begins(record.opening ?? template, at: reading.time, isRefusal: isRefusal)
    else {
      return nil
    }
    // A server's or an agent's own log has these words, too.
    if !isQuoted { trial.answers += 1 }
    isFailing = true
    let isOwn = !isQuoted && record.stamp != nil && [nil, .client].contains(record.role)
    shape.isClient = shape.isClient || isOwn || trial.answers >= Self.proof
    return reading
  }

  /// A line in the client's own words.
  private func attempt(_ line: LineContext, _ template: LineTemplate, _ traits: [Trait: String], isIndented: Bool)
    -> (EventKind, clock_reading, series: UInt64?)?
  {
    let total = traits[.goodTotal].flatMap { Double($0) }
    guard total == nil, traits[.saysFailure] != nil, traits[.writeWorked] == nil else {
      let isAside = template.isEmpty || traits[.namesOtherMatter] != nil || record.hasFailed && total == nil
      return isAside ? nil : repetition(line, template, traits, total: total)
    }
    guard !record.hasFailed, !isIndented, case let reading = dated(line) else { return nil }
    record.hasFailed = record.stamp != nil
    if let time = reading.time, series.values.contains(where: { $0.isOverdue(at: time) }) { shape.isClient = true }
    if traits[.connectionError] != nil, traits[.namesOtherMatter] == nil { refusedConnections += 1 }
    shape.isClient = shape.isClient || refusedConnections >= Self.proof
    return failures.begins(template, at: reading.time) ? (.clientFailed, reading, nil) : nil
  }

  private func repetition(_ line: LineContext, _ template: LineTemplate, _ traits: [Trait: String], total: Double?)
    -> (EventKind, clock_reading, series: UInt64?)?
  {
    // The shares of reads and writes in a total are all zero while nothing works.
    let key = total == nil ? LineTemplate.series(saying: traits, or: template) : 0
    if series[key] == nil, series.count >= Self.mostSeries { series = series.filter { $0.value.count >= Self.proof } }
    let isWorded = traits[.saysSuccess] != nil || total != nil
    guard var own = series[key] ?? (isWorded || series.count < Self.mostSeries ? LineSeries(isWorded: isWorded) : nil)
    else { return nil }
    defer { series[key] = own }
    if exchange(&own.record, with: record.number) == record.number { record = Record(number: record.number) }
    own.ends = (own.ends?.first ?? template, template)
    var reading = dated(line)
    let isReturn = isWorded && total != 0 && exchange(&isFailing, with: false)
    if isWorded { endAttempt() }
    let isTelling = isWorded && own.count >= Self.proof && traits[.saysWrite] ?? traits[.namesPostgres] != nil
    shape.isClient = shape.isClient || isTelling || isWorded && reading.time.map(own.isOverdue) == true
    if !shape.isClient, !isWorded, own.count >= Self.proof, let time = reading.time {
      shape.isClient = series.values.contains { own.replaces($0, at: time) }
    }
    if let total, !own.advances(to: total) { return (.clientFailed, reading, nil) }
    let isKept = own.add(at: reading.time)
    // Of a fast client's excerpt, thinning would leave too few lines to show a series.
    guard isKept && reading.time != nil || isReturn || own.count <= Self.proof * 2 else {
      if reading.time != nil { own.skipped += 1 }
      return nil
    }
    reading.skipped = UInt16(clamping: exchange(&own.skipped, with: 0))
    return (.clientSucceeded, reading, key)
  }

  private func endAttempt() {
    record = Record(number: record.number)
    (errors, failures) = (AttemptCounter(), AttemptCounter())
  }

  /// From now on, a source that is no probe is searched only for errors.
  private func endTrial() {
    shape.isSkimmed = !trial.showsProbe(with: series.values, isClient: shape.isClient)
    if shape.isSkimmed { held = [] }
    for key in series.keys { series[key]?.recent = (0, 0) }
    trial = ProbeTrial()
  }
}

extension clock_reading {
  fileprivate var time: Int64? { (Stamp(own) ?? Stamp(outer))?.milliseconds }
}

extension Recognizer {
  /// The message of a record that a parser knows as a client's, unless only its words say what it is.
  fileprivate func clientMessage(of found: Recognition) -> Int32? {
    guard hasEvent(found) || !extras.isEmpty else { return nil }
    return ([found] + extras).first { part in
      guard hasEvent(part), let kind = dispatcher.rule(of: part.slot).message.event else { return false }
      return kind.isOfClient && kind != .clientSucceeded && kind != .clientFailed
    }?.slot
  }
}
