import Model

/// Reads a source that no parser has claimed by its shape: a record begins at a time, a failure has the words of a
/// server, of a driver or of failure, and a line that repeats may be a success.
///
/// Its lines are held back until it behaves like a client, so that other services give no events.
struct OutsideLog {
  /// A line that becomes an event.
  struct Line {
    /// Nil for the current line as its parser has read it.
    var text: OwnedText?
    var slot: Int32
    var reading: LineReading
    /// Lines with different values are never counted as repetitions of each other.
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
    /// The templates of its errors; one that comes again is of the next attempt.
    var errors: [UInt64] = []
    /// Of the line that has said most about its failure; nil if it has not failed.
    var detail: FailureDetail?
    /// Whether a line of it, such as a frame of its traceback, names a driver of PostgreSQL.
    var namesDriver = false
    var isIgnored = false
    /// Whether one of its errors has become an event.
    var hasEvent = false
  }

  private var ownShape = SourceShape()
  private var stamps = StampReader()
  private var record = Record()
  private var series = SeriesTable()
  /// Apart, so that no number of an application's other errors displaces those of its driver.
  private var held: (answers: ArraySlice<Line>, ownFailures: ArraySlice<Line>) = ([], [])
  private var errors = AttemptCounter()
  /// For the failures that are no driver's errors, by their `series`.
  private var failures: [UInt64: AttemptCounter] = [:]
  /// Of the line that has said most about the latest failed attempt.
  private var bestDetail: FailureDetail = .ownWords
  /// Lines in the words of a driver or of psql.
  private var answers = 0
  /// Lines in its own words about a connection that failed.
  private var refusedConnections = 0
  /// So many of the next successes are kept in any case, since only several totals show that one grows.
  private var awaitedSuccesses = 0
  /// Whether a frame of the traceback above the current line is of another service's library, such as that of Redis.
  private var isInOtherLibrary = false

  /// Fewer lines may be a quotation.
  static let proof = 3
  /// Of each kind of lines, so many wait for their source to turn out a client.
  static let mostHeld = 2500
  private static let mostErrorsOfRecord = 64

  var isClient: Bool { ownShape.isClient }
  var namesAgent: Bool { ownShape.words.contains(.namesAgent) }

  var shape: SourceShape {
    var shape = ownShape
    shape.droppedSeries = series.dropped
    return shape
  }

  /// The lines that become events now, the current one last.
  ///
  /// `mayHaveMessage` is false if the line has no literal of any message.
  mutating func read(
    _ line: inout LineContext,
    _ found: Recognition,
    hits: LiteralSearch.Hits,
    mayHaveMessage: Bool,
    _ words: ClientWords,
    _ recognizer: inout Recognizer
  ) -> [Line] {
    let role = found.component < 0 ? nil : recognizer.role(of: found.component)
    let isIndented = line.text.bytes[0].isBlank
    let time = isIndented && record.detail != nil ? nil : LooseTime(in: line.text.bytes.span, &stamps)
    line.reading.own = LineTime(found.stamp ?? time?.stamp)
    if let stamp = Stamp(line.reading.own) {
      record = Record(number: record.number + 1, stamp: stamp, role: role)
      ownShape.timedLines += 1
    }
    let template = LineTemplate(line.text.bytes.span, without: time?.range)
    var traits = LineTraits(of: line.text, hits: hits)
    note(&traits, of: line, template, &recognizer.traitFinder)

    if isIndented, !isInOtherLibrary { isInOtherLibrary = traits.has(.namesOtherMatter, &recognizer.traitFinder) }
    defer { if !isIndented { isInOtherLibrary = false } }

    let parsed = mayHaveMessage ? recognizer.clientMessage(of: found) : nil
    let slot = mayHaveMessage ? parsed ?? words.message(in: line.text, recognizer.dispatcher) : nil
    let message = slot.map { (slot: $0, rule: recognizer.dispatcher.rule(of: $0)) }
    var current = Current(line: line, template: template, traits: traits, role: role, isIndented: isIndented)
    guard var next = attempt(in: &current, message, words, &recognizer.traitFinder) else { return released() }
    if next.slot != parsed { next.text = next.text ?? OwnedText(line.text.bytes) }
    if isClient { return released() + [next] }
    if next.text != nil { hold(next, isOwnFailure: next.series == FailureSeries.other.rawValue) }
    return []
  }

  /// The line that is being read.
  private struct Current {
    let line: LineContext
    let template: LineTemplate
    var traits: LineTraits
    let role: ComponentRole?
    let isIndented: Bool
  }

  private mutating func note(
    _ traits: inout LineTraits,
    of line: LineContext,
    _ template: LineTemplate,
    _ finder: inout TraitFinder
  ) {
    let hasFailed = traits.has(.saysFailure, &finder)
    if hasFailed, Stamp(line.reading.own) != nil { record.opening = template }
    func note(_ trait: Trait) {
      if !ownShape.words.contains(trait), traits.has(trait, &finder) { ownShape.words.insert(trait) }
    }
    note(.namesAgent)
    if !hasFailed {
      note(.saysWrite)
      note(.saysRead)
      note(.ownReport)
    }
    if record.stamp != nil, !record.namesDriver { record.namesDriver = traits.has(.namesDriver, &finder) }
    if !record.errors.isEmpty, Self.chainsExceptions(line.text) { record.errors = [] }
  }

  /// Python prints an exception again below these words.
  private static func chainsExceptions(_ line: LineText) -> Bool {
    line.bytes.starts(with: "During handling of the above".utf8)
      || line.bytes.starts(with: "The above exception was".utf8)
  }

  private mutating func hold(_ line: Line, isOwnFailure: Bool) {
    if isOwnFailure { held.ownFailures.append(line) } else { held.answers.append(line) }
    if held.ownFailures.count > Self.mostHeld { held.ownFailures.removeFirst() }
    if held.answers.count > Self.mostHeld { held.answers.removeFirst() }
  }

  /// The lines that have waited, once the source is a client.
  private mutating func released() -> [Line] {
    guard isClient, series.hasHeldLines || !held.answers.isEmpty || !held.ownFailures.isEmpty else { return [] }
    defer { held = ([], []) }
    return (series.release() + held.answers + held.ownFailures).sorted { $0.reading.arrival < $1.reading.arrival }
  }

  /// A collector's time is nearer to the truth than that of the record's first line.
  private func dated(_ line: LineContext) -> LineReading {
    var reading = line.reading
    if reading.time == nil { reading.own = LineTime(record.stamp) }
    return reading
  }

  /// Nil if the line tells of no attempt, of one that has its event, or of a success, which its series holds.
  private mutating func attempt(
    in current: inout Current,
    _ message: (slot: Int32, rule: Dispatcher.Rule)?,
    _ words: ClientWords,
    _ finder: inout TraitFinder
  ) -> Line? {
    if let message, message.rule.message.event?.isClientFailure != true, !current.traits.has(.writeWorked, &finder) {
      return success(current.line, message.rule.message.event).map { Line(slot: message.slot, reading: $0) }
    }
    let detail: FailureDetail? = detail(of: &current, hasMessage: message != nil, &finder)
    let hasFailed =
      detail != nil || current.traits.has(.saysFailure, &finder) && !current.traits.has(.goodTotal, &finder)
    guard hasFailed, !current.traits.has(.writeWorked, &finder) else { return repetition(&current, words, &finder) }
    guard let detail else { return ownFailure(&current, words, &finder) }
    return error(&current, detail, message, words, &finder)
  }

  // MARK: - The words of servers and drivers

  /// Nil if nothing in the line ties a failure to PostgreSQL.
  private func detail(of current: inout Current, hasMessage: Bool, _ finder: inout TraitFinder) -> FailureDetail? {
    let isAnswered = current.traits.has(.loginRefused, &finder) || current.traits.has(.statementError, &finder)
    if isAnswered || current.traits.has(.serverUnavailable, &finder) { return .serversWords }
    if current.traits.has(.poolTimeout, &finder) { return .poolTimeout }
    let isOfSocket = current.traits.has(.connectionError, &finder)
    guard hasMessage || isOfSocket else { return nil }
    let port = current.traits.value(of: .namesPort, &finder).flatMap { Int($0) }
    let detail: FailureDetail = port == nil ? .connection : .address
    let namesDriver = record.namesDriver || current.traits.has(.namesDriver, &finder)
    if port.map(DatabasePort.isOfPostgres) == true || hasMessage && (namesDriver || port == nil) { return detail }
    // `Get "http://registry:5000/v2/": dial tcp 192.0.2.9:5000: connect: connection refused`
    let isOfOtherService =
      current.traits.has(.namesOtherMatter, &finder) && !current.traits.has(.namesPostgres, &finder)
    guard !isOfOtherService else { return nil }
    return hasMessage || namesDriver || port.map(DatabasePort.isUsual) == true ? detail : nil
  }

  /// psql's answer, or a driver's line that is no attempt; nil for a line without an event.
  private mutating func success(_ line: LineContext, _ kind: EventKind?) -> LineReading? {
    guard let kind else {
      record.isIgnored = true
      return nil
    }
    guard kind == .clientWriteSucceeded || kind == .clientReadSucceeded else { return line.reading }
    defer { endAttempt() }
    answers += 1
    ownShape.isClient = isClient || answers >= Self.proof
    return dated(line)
  }

  /// Nil if the line belongs to an attempt for which another line has said as much.
  private mutating func error(
    _ current: inout Current,
    _ detail: FailureDetail,
    _ message: (slot: Int32, rule: Dispatcher.Rule)?,
    _ words: ClientWords,
    _ finder: inout TraitFinder
  ) -> Line? {
    if record.errors.contains(current.template.words) { record = Record(number: record.number) }
    let earlier: FailureDetail? = record.detail
    if record.stamp != nil {
      if record.errors.count < Self.mostErrorsOfRecord { record.errors.append(current.template.words) }
      guard !record.isIgnored, detail > earlier ?? .ownWords else { return nil }
      record.detail = detail
    }
    let reading: LineReading = dated(current.line)
    let template: LineTemplate = record.opening ?? current.template
    let isUnavailable = current.traits.has(.serverUnavailable, &finder)
    let isLogin = !isUnavailable && current.traits.has(.loginRefused, &finder)
    let isFirstError: Bool = earlier ?? .ownWords == .ownWords
    if detail == .serversWords, !isUnavailable, !isLogin {
      // Any application has errors of statements, so they make no client of it.
      let key = FailureSeries.answer.rawValue
      guard failures[key, default: AttemptCounter()].begins(template, at: reading.time) || record.hasEvent else {
        return nil
      }
      return Line(slot: words.failed, reading: reading, series: key)
    }
    let isRefusal = message?.rule.message.set.contains { $0.field == .reason && Reason($0.value) == .readOnly } == true
    let isNewAttempt =
      message?.rule.message.event == .clientReadFailed
      || isFirstError && errors.begins(template, at: reading.time, isRefusal: isRefusal)
    guard isNewAttempt || record.hasEvent || detail > bestDetail else { return nil }
    (bestDetail, record.hasEvent) = (detail, record.stamp != nil)
    if isNewAttempt { noteFailedAttempt(&current, &finder) }
    let key: FailureSeries = isLogin ? .login : .error
    return Line(slot: message?.slot ?? words.unreached, reading: reading, series: key.rawValue)
  }

  private mutating func noteFailedAttempt(_ current: inout Current, _ finder: inout TraitFinder) {
    // A server's or an agent's own log has these words, too.
    let isQuoted = current.role == .server && !current.traits.has(.namesDriver, &finder) && !series.hasSteadySeries
    if !isQuoted { answers += 1 }
    awaitedSuccesses = Self.proof + 1
    let isOwn = !isQuoted && record.stamp != nil && [nil, .client].contains(record.role)
    ownShape.isClient = isClient || isOwn || answers >= Self.proof
  }

  // MARK: - The client's own words

  private mutating func ownFailure(_ current: inout Current, _ words: ClientWords, _ finder: inout TraitFinder) -> Line?
  {
    let isUnconnected =
      current.traits.has(.connectionError, &finder) && !current.traits.has(.namesOtherMatter, &finder)
    guard record.detail == nil, !current.isIndented, !isInOtherLibrary, case let reading = dated(current.line) else {
      return nil
    }
    if record.stamp != nil { record.detail = .ownWords }
    if isUnconnected { refusedConnections += 1 }
    if !isClient {
      ownShape.isClient = refusedConnections >= Self.proof || reading.time.map(series.isAnyOverdue) == true
    }
    guard isUnconnected else { return Line(slot: words.failed, reading: reading, series: FailureSeries.other.rawValue) }
    let key: UInt64 = FailureSeries.connection.rawValue
    guard failures[key, default: AttemptCounter()].begins(current.template, at: reading.time) else { return nil }
    return Line(slot: words.failed, reading: reading, series: key)
  }

  /// Adds a line to its series; only a total that stands still is returned, as a failure.
  private mutating func repetition(_ current: inout Current, _ words: ClientWords, _ finder: inout TraitFinder) -> Line?
  {
    let total: Double? = current.traits.value(of: .goodTotal, &finder).flatMap { Double($0) }
    guard !current.template.isEmpty, record.detail == nil || total != nil else { return nil }
    let isWorded = total != nil || current.traits.has(.saysSuccess, &finder)
    var key: UInt64 = current.template.words
    if isWorded {
      let says = (write: current.traits.has(.saysWrite, &finder), read: current.traits.has(.saysRead, &finder))
      key = LineTemplate.series(saysWrite: says.write, saysRead: says.read, isTotal: total != nil)
    }
    var line = Line(slot: words.succeeded, reading: dated(current.line), series: key)
    // The shares of reads and writes in a total are all zero while nothing works.
    guard
      let own = series.find(total == nil ? key : 0, isWorded: isWorded, for: line, current.line.text, current.template)
    else { return nil }
    if current.traits.has(.namesOtherMatter, &finder) {
      if !isWorded { series.drop(key) }
      return nil
    }
    if exchange(&own.record, with: record.number) == record.number {
      record = Record(number: record.number)
      line.reading = dated(current.line)
    }
    let isReturn = isWorded && total != 0 && awaitedSuccesses > 0
    if isReturn { awaitedSuccesses = total == nil ? 0 : awaitedSuccesses - 1 }
    if isWorded { endAttempt() }
    if !isClient { ownShape.isClient = showsClient(own, at: line.reading.time, &current, &finder) }
    if let total, !own.advances(to: total) {
      return Line(slot: words.failed, reading: line.reading, series: FailureSeries.total.rawValue)
    }
    series.add(line, current.line.text, current.template, to: own, isNeeded: isReturn)
    return nil
  }

  private func showsClient(_ own: LineSeries, at time: Int64?, _ current: inout Current, _ finder: inout TraitFinder)
    -> Bool
  {
    if own.isWorded, time.map(own.isOverdue) == true { return true }
    guard own.count >= Self.proof else { return false }
    guard own.isWorded else { return time.map { series.isReplacement(own, at: $0) } ?? false }
    return current.traits.has(.saysWrite, &finder) || current.traits.has(.namesPostgres, &finder)
  }

  private mutating func endAttempt() {
    record = Record(number: record.number)
    errors = AttemptCounter()
    if !failures.isEmpty { failures = [:] }
  }
}

/// The kinds of failures that are counted apart.
private enum FailureSeries: UInt64 {
  case error, login, answer, connection, total, other
}

extension LineReading {
  var time: Int64? { (Stamp(own) ?? Stamp(outer))?.milliseconds }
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
