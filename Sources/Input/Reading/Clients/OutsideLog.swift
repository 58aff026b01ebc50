import Model

/// Reads a source that no parser has claimed by its shape: a record begins at a time, a failure has the words of a
/// server, of a driver or of failure, and a line that repeats may be a success.
///
/// Its lines are held back until it behaves like a client, so that other services give no events.
struct OutsideLog {
  /// What a line tells of an attempt.
  struct Attempt {
    var slot: Int32
    var reading: LineReading
    /// Lines with different values are never counted as repetitions of each other.
    var series: UInt64?
  }

  /// A line that becomes an event.
  struct Line {
    var attempt: Attempt
    /// Nil for the current line as its parser has read it.
    var text: OwnedText?

    init(_ attempt: Attempt, _ text: OwnedText?) { (self.attempt, self.text) = (attempt, text) }
  }

  private struct Record {
    var number = 0
    /// None once its attempt is over, as later lines without a time are of other attempts.
    var time = LineTime()
    /// The role of the program whose head it has.
    var role: ComponentRole?
    /// The words of its first line if that tells of a failure, which shows who logs it.
    var opening: UInt64?
    /// Of the line that has said most about its failure; nil if it has not failed.
    var detail: FailureDetail?
    /// Whether a line of it, such as a frame of its traceback, names a driver of PostgreSQL.
    var namesDriver = false
    var isIgnored = false
    /// Whether one of its errors has become an event.
    var hasEvent = false

    var hasTime: Bool { time.kind != .none }
  }

  private var ownShape = SourceShape()
  private var stamps = StampReader()
  private var record = Record()
  /// The templates of the record's errors; one that comes again is of the next attempt.
  private var errorsOfRecord: [UInt64] = []
  private var series = SeriesTable()
  /// Apart, so that no number of an application's other errors displaces those of its driver.
  private var held: (answers: HeldLines, ownFailures: HeldLines) = (HeldLines(), HeldLines())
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

  /// Those that have become events, in their order; the caller removes them.
  var released: [Line] = []

  /// Gives the line its own time, if it has one.
  @inline(__always)
  mutating func read(_ line: inout ClientLine, message: Message?, _ words: ClientWords, _ finder: inout TraitFinder) {
    let isIndented: Bool = line.isIndented
    // A time in a frame of a traceback begins no record.
    line.findWords(seeksTime: !isIndented || record.detail == nil, &stamps)
    if line.reading.own.kind != .none {
      beginRecord(Record(number: record.number + 1, time: line.reading.own, role: line.role))
      ownShape.timedLines += 1
    }
    note(&line, &finder)
    if isIndented, !isInOtherLibrary { isInOtherLibrary = line.has(.namesOtherMatter, &finder) }
    let next: Attempt? = attempt(in: &line, message, words, &finder)
    if !isIndented { isInOtherLibrary = false }
    if isClient, series.hasHeldLines || !held.answers.isEmpty || !held.ownFailures.isEmpty { releaseHeld() }
    if let next { keep(next, of: line.text, isParsed: message?.isParsed == true && next.slot == message?.slot) }
  }

  /// A driver's error or psql's answer.
  struct Message {
    let slot: Int32
    let kind: EventKind?
    /// Whether the line's parser has found it.
    let isParsed: Bool
    /// Whether it is the refusal of a read-only server.
    let isRefusal: Bool

    init(_ slot: Int32, isParsed: Bool, _ dispatcher: Dispatcher) {
      let rule: Dispatcher.Rule = dispatcher.rule(of: slot)
      (self.slot, kind, self.isParsed) = (slot, rule.kind, isParsed)
      isRefusal = rule.message.set.contains { $0.field == .reason && Reason($0.value) == .readOnly }
    }
  }

  @inline(__always)
  private mutating func beginRecord(_ new: Record) {
    record = new
    if !errorsOfRecord.isEmpty { errorsOfRecord.removeAll(keepingCapacity: true) }
  }

  @inline(__always)
  private mutating func note(_ line: inout ClientLine, _ finder: inout TraitFinder) {
    let hasFailed = line.has(.saysFailure, &finder)
    if hasFailed, line.reading.own.kind != .none { record.opening = line.template.words }
    @inline(__always) func note(_ trait: Trait) {
      if !ownShape.words.contains(trait), line.has(trait, &finder) { ownShape.words.insert(trait) }
    }
    note(.namesAgent)
    if !hasFailed {
      note(.saysWrite)
      note(.saysRead)
      note(.ownReport)
    }
    if record.hasTime, !record.namesDriver { record.namesDriver = line.has(.namesDriver, &finder) }
    if !errorsOfRecord.isEmpty, Self.chainsExceptions(line.text) { errorsOfRecord = [] }
  }

  /// Python prints an exception again below these words.
  private static func chainsExceptions(_ line: LineText) -> Bool {
    line.bytes.starts(with: "During handling of the above".utf8)
      || line.bytes.starts(with: "The above exception was".utf8)
  }

  private mutating func keep(_ attempt: Attempt, of text: LineText, isParsed: Bool) {
    guard !isClient else { return released.append(Line(attempt, isParsed ? nil : OwnedText(text.bytes))) }
    guard !isParsed else { return }
    let isOwnFailure: Bool = attempt.series == FailureSeries.other.rawValue
    if isOwnFailure { held.ownFailures.append(attempt, text) } else { held.answers.append(attempt, text) }
  }

  /// The lines that have waited become events once the source is a client.
  private mutating func releaseHeld() {
    released = series.release()
    if !held.answers.isEmpty || !held.ownFailures.isEmpty {
      released += held.answers.release() + held.ownFailures.release()
    }
    if released.count > 1 { released.sort { $0.attempt.reading.arrival < $1.attempt.reading.arrival } }
  }

  /// A collector's time is nearer to the truth than that of the record's first line.
  private func dated(_ own: LineReading) -> LineReading {
    var reading = own
    if reading.time == nil { reading.own = record.time }
    return reading
  }

  /// Nil if the line tells of no attempt, of one that has its event, or of a success, which its series holds.
  @inline(__always)
  private mutating func attempt(
    in line: inout ClientLine,
    _ message: Message?,
    _ words: ClientWords,
    _ finder: inout TraitFinder
  ) -> Attempt? {
    if let message, message.kind?.isClientFailure != true, !line.has(.writeWorked, &finder) {
      return success(line.reading, message.kind).map { Attempt(slot: message.slot, reading: $0) }
    }
    let detail: FailureDetail? = detail(of: &line, hasMessage: message != nil, &finder)
    let hasFailed =
      detail != nil || line.has(.saysFailure, &finder) && !line.has(.goodTotal, &finder)
    guard hasFailed, !line.has(.writeWorked, &finder) else { return repetition(&line, words, &finder) }
    guard let detail else { return ownFailure(&line, words, &finder) }
    return error(&line, detail, message, words, &finder)
  }

  // MARK: - The words of servers and drivers

  /// Nil if nothing in the line ties a failure to PostgreSQL.
  @inline(__always)
  private func detail(of line: inout ClientLine, hasMessage: Bool, _ finder: inout TraitFinder) -> FailureDetail? {
    let isAnswered = line.has(.loginRefused, &finder) || line.has(.statementError, &finder)
    if isAnswered || line.has(.serverUnavailable, &finder) { return .serversWords }
    if line.has(.poolTimeout, &finder) { return .poolTimeout }
    let isOfSocket = line.has(.connectionError, &finder)
    return hasMessage || isOfSocket
      ? Self.detail(ofConnection: &line, hasMessage: hasMessage, namesDriver: record.namesDriver, &finder) : nil
  }

  @inline(never)
  private static func detail(
    ofConnection line: inout ClientLine,
    hasMessage: Bool,
    namesDriver isInDriver: Bool,
    _ finder: inout TraitFinder
  ) -> FailureDetail? {
    let port = line.value(of: .namesPort, &finder).flatMap { Int($0) }
    let detail: FailureDetail = port == nil ? .connection : .address
    let namesDriver = isInDriver || line.has(.namesDriver, &finder)
    if port.map(DatabasePort.isOfPostgres) == true || hasMessage && (namesDriver || port == nil) { return detail }
    // `Get "http://registry:5000/v2/": dial tcp 192.0.2.9:5000: connect: connection refused`
    let isOfOtherService =
      line.has(.namesOtherMatter, &finder) && !line.has(.namesPostgres, &finder)
    guard !isOfOtherService else { return nil }
    return hasMessage || namesDriver || port.map(DatabasePort.isUsual) == true ? detail : nil
  }

  /// psql's answer, or a driver's line that is no attempt; nil for a line without an event.
  private mutating func success(_ reading: LineReading, _ kind: EventKind?) -> LineReading? {
    guard let kind else {
      record.isIgnored = true
      return nil
    }
    guard kind == .clientWriteSucceeded || kind == .clientReadSucceeded else { return reading }
    defer { endAttempt() }
    answers += 1
    ownShape.isClient = isClient || answers >= Self.proof
    return dated(reading)
  }

  /// Nil if the line belongs to an attempt for which another line has said as much.
  private mutating func error(
    _ line: inout ClientLine,
    _ detail: FailureDetail,
    _ message: Message?,
    _ words: ClientWords,
    _ finder: inout TraitFinder
  ) -> Attempt? {
    if errorsOfRecord.contains(line.template.words) { beginRecord(Record(number: record.number)) }
    let earlier: FailureDetail? = record.detail
    if record.hasTime {
      if errorsOfRecord.count < Self.mostErrorsOfRecord { errorsOfRecord.append(line.template.words) }
      guard !record.isIgnored, detail > earlier ?? .ownWords else { return nil }
      record.detail = detail
    }
    let reading: LineReading = dated(line.reading)
    let template: UInt64 = record.opening ?? line.template.words
    let isUnavailable = line.has(.serverUnavailable, &finder)
    let isLogin = !isUnavailable && line.has(.loginRefused, &finder)
    let isFirstError: Bool = earlier ?? .ownWords == .ownWords
    if detail == .serversWords, !isUnavailable, !isLogin {
      // Any application has errors of statements, so they make no client of it.
      let key = FailureSeries.answer.rawValue
      guard failures[key, default: AttemptCounter()].begins(template, at: reading.time) || record.hasEvent else {
        return nil
      }
      return Attempt(slot: words.failed, reading: reading, series: key)
    }
    let isNewAttempt =
      message?.kind == .clientReadFailed
      || isFirstError && errors.begins(template, at: reading.time, isRefusal: message?.isRefusal == true)
    guard isNewAttempt || record.hasEvent || detail > bestDetail else { return nil }
    (bestDetail, record.hasEvent) = (detail, record.hasTime)
    if isNewAttempt { noteFailedAttempt(&line, &finder) }
    let key: FailureSeries = isLogin ? .login : .error
    return Attempt(slot: message?.slot ?? words.unreached, reading: reading, series: key.rawValue)
  }

  private mutating func noteFailedAttempt(_ line: inout ClientLine, _ finder: inout TraitFinder) {
    // A server's or an agent's own log has these words, too.
    let isQuoted = line.role == .server && !line.has(.namesDriver, &finder) && !series.hasSteadySeries
    if !isQuoted { answers += 1 }
    awaitedSuccesses = Self.proof + 1
    let isOwn = !isQuoted && record.hasTime && [nil, .client].contains(record.role)
    ownShape.isClient = isClient || isOwn || answers >= Self.proof
  }

  // MARK: - The client's own words

  private mutating func ownFailure(_ line: inout ClientLine, _ words: ClientWords, _ finder: inout TraitFinder)
    -> Attempt?
  {
    let isUnconnected =
      line.has(.connectionError, &finder) && !line.has(.namesOtherMatter, &finder)
    guard record.detail == nil, !line.isIndented, !isInOtherLibrary, case let reading = dated(line.reading) else {
      return nil
    }
    if record.hasTime { record.detail = .ownWords }
    if isUnconnected { refusedConnections += 1 }
    if !isClient {
      ownShape.isClient = refusedConnections >= Self.proof || reading.time.map { series.isAnyOverdue(at: $0) } == true
    }
    guard isUnconnected else {
      return Attempt(slot: words.failed, reading: reading, series: FailureSeries.other.rawValue)
    }
    let key: UInt64 = FailureSeries.connection.rawValue
    guard failures[key, default: AttemptCounter()].begins(line.template.words, at: reading.time) else { return nil }
    return Attempt(slot: words.failed, reading: reading, series: key)
  }

  /// Adds a line to its series; only a total that stands still is returned, as a failure.
  @inline(__always)
  private mutating func repetition(_ line: inout ClientLine, _ words: ClientWords, _ finder: inout TraitFinder)
    -> Attempt?
  {
    // That is the way of most lines of a busy service.
    let isIdle: Bool =
      !line.mayHave(.goodTotal) && !line.mayHave(.saysSuccess) && series.isClosed(to: line.template.words)
    return isIdle ? nil : addToSeries(&line, words, &finder)
  }

  private mutating func addToSeries(_ line: inout ClientLine, _ words: ClientWords, _ finder: inout TraitFinder)
    -> Attempt?
  {
    let total: Double? = line.value(of: .goodTotal, &finder).flatMap { Double($0) }
    guard !line.template.isEmpty, record.detail == nil || total != nil else { return nil }
    let isWorded = total != nil || line.has(.saysSuccess, &finder)
    var key: UInt64 = line.template.words
    if isWorded {
      let says = (write: line.has(.saysWrite, &finder), read: line.has(.saysRead, &finder))
      key = LineTemplate.series(saysWrite: says.write, saysRead: says.read, isTotal: total != nil)
    }
    var success = Attempt(slot: words.succeeded, reading: dated(line.reading), series: key)
    let template: LineTemplate = line.countedTemplate
    // The shares of reads and writes in a total are all zero while nothing works.
    guard let own = series.find(total == nil ? key : 0, isWorded: isWorded, for: success, line.text, template) else {
      return nil
    }
    if line.has(.namesOtherMatter, &finder) {
      if !isWorded { series.drop(key) }
      return nil
    }
    if exchange(&own.record, with: record.number) == record.number {
      beginRecord(Record(number: record.number))
      success.reading = dated(line.reading)
    }
    let isReturn = isWorded && total != 0 && awaitedSuccesses > 0
    if isReturn { awaitedSuccesses = total == nil ? 0 : awaitedSuccesses - 1 }
    if isWorded { endAttempt() }
    if !isClient { ownShape.isClient = showsClient(own, at: success.reading.time, &line, &finder) }
    if let total, !own.advances(to: total) {
      return Attempt(slot: words.failed, reading: success.reading, series: FailureSeries.total.rawValue)
    }
    series.add(success, line.text, template, to: own, isNeeded: isReturn)
    return nil
  }

  private func showsClient(_ own: LineSeries, at time: Int64?, _ line: inout ClientLine, _ finder: inout TraitFinder)
    -> Bool
  {
    if own.isWorded, let time, own.isOverdue(at: time) { return true }
    guard own.count >= Self.proof else { return false }
    guard own.isWorded else { return time.map { series.isReplacement(own, at: $0) } ?? false }
    return line.has(.saysWrite, &finder) || line.has(.namesPostgres, &finder)
  }

  private mutating func endAttempt() {
    beginRecord(Record(number: record.number))
    errors.reset()
    if !failures.isEmpty { failures = [:] }
  }
}

/// The kinds of failures that are counted apart.
private enum FailureSeries: UInt64 {
  case error, login, answer, connection, total, other
}

extension LineReading {
  var time: Int64? { own.kind != .none ? own.milliseconds : outer.kind != .none ? outer.milliseconds : nil }
}

extension Dispatcher {
  /// The message of a record that a parser knows as a client's, unless only its words say what it is.
  func clientMessage(of found: Recognition, extras: [Recognition]) -> Int32? {
    guard hasEvent(found) || !extras.isEmpty else { return nil }
    return ([found] + extras).first { part in
      guard hasEvent(part), let kind = rule(of: part.slot).kind else { return false }
      return kind.isOfClient && kind != .clientSucceeded && kind != .clientFailed
    }?.slot
  }
}
