package import Model
package import Parsers

/// Says what may be shown of a line, for every output and for the state of `tail`.
///
/// A known message of the cluster's programs is shown whole. Of a client's line, and of a server's message about a
/// statement, only the known words are. It needs the lines of a log in their order, since a record may have several.
package struct Disclosure: ~Copyable {
  /// One program's lines; a host's journal is one source for many.
  private struct Writer: Hashable {
    let source: Int32
    let program: Int32
  }

  private enum Record {
    /// It is shown whole, and so are its details.
    case known
    /// It is shown whole, but its details may quote rows or statements.
    case withPrivateDetails
    case `private`
  }

  private struct Log {
    var heads = SourceState()
    /// Whether a line has shown a program of the cluster.
    var isOfCluster: Bool = false
    /// Nil until a line has a head.
    var record: Record?
    var openColumn: Int?
  }

  private var recognizer: Recognizer
  private var mask: WordMask
  private let words: ClientWords?
  private var logs: [Writer: Log] = [:]
  /// By the name of a program.
  private var components: [String: Int] = [:]

  /// The fields and traits that hold a part of a line as it was written.
  private static let freeFields: [Field] = [.error, .text, .user]
  private static let freeTraits: [Trait] = [.statementError, .loginRefused, .saysFailure]
  private static let valueTraits: [Trait] = [.goodTotal, .namesHost, .namesPort]
  private static let mostWriters: Int = 4096

  package init(_ catalogue: ParserCatalogue) {
    recognizer = Recognizer(catalogue)
    mask = WordMask(catalogue.words)
    words = ClientWords(catalogue)
  }

  // MARK: - Events

  /// `isOfCluster` is false for a source that is known to be some other service.
  package mutating func shown(_ event: Event, isOfCluster: Bool) -> Event {
    let free: [String?] = Self.freeFields.map { event[$0] } + Self.freeTraits.map { event.traits[$0] }
    let isOfRuntime: Bool = [.runtime, .operation].contains(event.role) && event.kind != .remark
    if event.role == .client || event.kind.isOfClient || !isOfCluster && !isOfRuntime {
      let values: [String] = Self.values(event.fields) + Self.valueTraits.compactMap { event.traits[$0] }
      let isFailure: Bool = event.kind.isClientFailure || event.kind == .remark
      return event.changingTexts { text in
        guard text == event.text || free.contains(text) else { return text }
        return String(decoding: mask.shown(ofClient: Array(text.utf8), keeping: values, isFailure: isFailure))
      }
    }
    let writer = Writer(source: Int32(truncatingIfNeeded: event.source.index), program: -1)
    guard Self.mayQuoteClient(event) else {
      if event.role == .server { logs[writer, default: Log()].record = Self.record(of: event.kind) }
      return event
    }
    // The line before may have given no event.
    if event.record == nil { logs[writer]?.record = nil }
    logs[writer]?.openColumn = nil
    let named: Int? = recognizer.catalogue.components.firstIndex { $0.component == event.component }
    guard let line = shown(Array(event.text.utf8), of: writer, named: named ?? -1, isOfCluster: true) else {
      return event
    }
    let isPrivate: Bool = logs[writer]?.record == .private
    return event.changingTexts { text in
      if text == event.text { return String(decoding: line) }
      return isPrivate && free.contains(text) ? String(decoding: mask.shown(message: Array(text.utf8))) : text
    }
  }

  /// Spares most events a second recognition: a server's known message has a statement only in a record with cells.
  private static func mayQuoteClient(_ event: Event) -> Bool {
    guard event.role == .server else { return event.role == .proxy && event[.code] != nil }
    let text: String = event.text
    return [.remark, .serverWrote].contains(event.kind) || text.utf8.span.holds(Array(",\"".utf8))
  }

  /// For a line of which nothing else is known.
  package mutating func shown(_ line: String, isOfCluster: Bool) -> String {
    let writer = Writer(source: -1, program: -1)
    logs[writer] = nil
    return shown(Array(line.utf8), of: writer, named: -1, isOfCluster: isOfCluster).map { String(decoding: $0) } ?? line
  }

  // MARK: - Lines

  /// Nil if the line is shown whole.
  ///
  /// Without `isOfCluster`, the earlier lines of the same writer decide that.
  package mutating func shown(_ record: LineRecord, in batch: borrowing LineBatch, isOfCluster: Bool?) -> LineEdit? {
    let line = Array(batch.bytes[batch.bytes.span.trimmingEnd(record.range)])
    let writer = Writer(source: record.source, program: record.program)
    let named: Int = record.program < 0 ? -1 : component(ofProgram: batch.programs[Int(record.program)])
    return shown(line, of: writer, named: named, isOfCluster: isOfCluster).map { LineEdit(line: line, shown: $0) }
  }

  private mutating func component(ofProgram name: String) -> Int {
    if let known = components[name] { return known }
    let component: Int = recognizer.catalogue.component(ofProgram: name)
    components[name] = component
    return component
  }

  private mutating func shown(_ line: [UInt8], of writer: Writer, named: Int, isOfCluster: Bool?) -> [UInt8]? {
    guard !line.isEmpty else { return nil }
    if logs.count > Self.mostWriters { logs = logs.filter(\.value.isOfCluster) }
    var log: Log = logs[writer] ?? Log()
    defer { logs[writer] = log }
    if let isOfCluster { log.isOfCluster = isOfCluster }
    let result: [UInt8] = line.span.withLine(0, line.count) { text in
      shown(line, text, named: named, learns: isOfCluster == nil, &log)
    }
    return result == line ? nil : result
  }

  private mutating func shown(_ line: [UInt8], _ text: LineText, named: Int, learns: Bool, _ log: inout Log) -> [UInt8]
  {
    if let column = log.openColumn.take(), !Self.beginsRow(line) {
      return shown(RecordCells(row: line, within: column), of: line, &log)
    }
    if log.isOfCluster, let indent = Self.indent(ofContinuation: line) {
      return log.record == .known ? line : line[..<indent] + WordMask.mark
    }
    let found: Recognition = recognition(of: text, named: named, &log)
    let role: ComponentRole? = found.component < 0 ? nil : recognizer.role(of: found.component)
    if learns, !log.isOfCluster, role != .client { log.isOfCluster = recognizer.showsKnownProgram(found, text) }
    let message: Dispatcher.Rule? = found.isClaimed ? recognizer.dispatcher.rule(of: found.slot) : nil
    let isKnownMessage: Bool = message?.message.pattern != nil && role != .server
    if role == .client && found.isClaimed || !log.isOfCluster && !isKnownMessage {
      return shown(ofClient: line, text, found)
    }
    if role == .server && found.head >= 0 || message?.message.isPrivate == true {
      return shown(record: found, of: line, text, &log)
    }
    if found.head >= 0 || found.isClaimed || line.starts(with: "Traceback".utf8) { log.record = .known }
    // A record that was cut off has no head, and a collector may have removed the tab of a statement's further lines.
    if found.head < 0, line.first == UInt8(ascii: "{"), line.span.holds(Array("\"error_severity\"".utf8)) {
      log.record = .private
      return shown(RecordCells(object: line), of: line, &log)
    }
    return log.record == .private ? mask.shown(message: line) : line
  }

  private mutating func recognition(of text: LineText, named: Int, _ log: inout Log) -> Recognition {
    let found: Recognition = recognizer.recognize(text, &log.heads, named: named)
    if found.isOpen { return recognizer.fitted(found.head, text, &log.heads, isComplete: true) ?? found }
    guard found.head < 0, !found.isClaimed else { return found }
    for start in ServerPrefix.ends(in: text.bytes.span) {
      let record: Recognition = recognizer.recognize(text.part(start..<text.count), &log.heads, named: named)
      if record.head >= 0, !record.isOpen, !recognizer.tables.head(record.head).isRecord { return record }
    }
    return recognizer.timedProxyMessage(text) ?? found
  }

  /// PostgreSQL indents the further lines of a message by a tab, which syslog prints as `#011`.
  private static func indent(ofContinuation line: [UInt8]) -> Int? {
    let start: Int =
      line.first == UInt8(ascii: "[") ? line.prefix(16).firstIndex(of: UInt8(ascii: "]")).map { $0 + 2 } ?? 0 : 0
    if line.span[orZero: start] == .tab { return start + 1 }
    return line.span.has("#011", at: start, end: line.count) ? start + 4 : nil
  }

  /// A row that was cut off must not take the next one for the rest of its cell.
  private static func beginsRow(_ line: [UInt8]) -> Bool {
    line.span.looksLike("0000-00-00 00:00:00.000 ", at: 0, end: line.count) && !RecordCells(row: line).all.isEmpty
  }

  // MARK: - Servers

  private mutating func shown(record found: Recognition, of line: [UInt8], _ text: LineText, _ log: inout Log)
    -> [UInt8]
  {
    let record: Record = judge(found, text, after: log.record)
    log.record = record
    if found.head >= 0, recognizer.tables.head(found.head).isRecord {
      let cells = line.first == UInt8(ascii: "{") ? RecordCells(object: line) : RecordCells(row: line)
      return shown(cells, of: line, fixed: lengthOfWording(found), &log)
    }
    guard record == .private, case let start = text.offset(of: found.text), line.indices.contains(start) else {
      return line
    }
    return line[..<start] + mask.shown(message: Array(line[start...]), fixed: lengthOfWording(found))
  }

  private mutating func shown(_ cells: RecordCells, of line: [UInt8], fixed: Int = 0, _ log: inout Log) -> [UInt8] {
    let record: Record? = log.record
    log.openColumn = cells.openColumn
    return line.changing(cells.all.map(\.cell)) { index, text in
      let content: RecordCells.Content = cells.all[index].content
      let isWhole: Bool = content == .message ? record != .private : content == .detail && record == .known
      if isWhole || text.isEmpty { return text }
      // A line that begins within a cell may begin within a value.
      if cells.all[index].cell.text.lowerBound == 0 { return WordMask.mark }
      return mask.shown(message: text, fixed: content == .message ? min(fixed, text.count) : 0)
    }
  }

  /// How far the pattern of a private message has matched.
  private func lengthOfWording(_ found: Recognition) -> Int {
    guard found.isClaimed, case let rule = recognizer.dispatcher.rule(of: found.slot), rule.message.isPrivate else {
      return 0
    }
    return recognizer.dispatcher.lengthOfMatch(of: rule, in: found.text)
  }

  private func judge(_ found: Recognition, _ text: LineText, after previous: Record?) -> Record {
    let message: MessageDefinition? = found.isClaimed ? recognizer.dispatcher.rule(of: found.slot).message : nil
    if message?.isPrivate == true { return .private }
    if let kind = message?.event { return Self.record(of: kind) }
    let level: Level = recognizer.level(of: found) ?? .info
    // No statement can raise these.
    if level >= .fatal { return .known }
    if level == .info, let message {
      // Only a detail or a hint has no wording of its own.
      return message.pattern != nil || previous == .known ? .known : .private
    }
    let scope: UInt64 = SignScope.program(Int32(found.component))
    let isTrouble: Bool = recognizer.matcher.matches(of: found, text, programs: scope).whole.contains {
      !$0.rule.isReason && !$0.rule.isOfSession && $0.rule.rank != .harmless
    }
    return isTrouble ? .withPrivateDetails : .private
  }

  /// The detail of a crash is the statement that was running.
  private static func record(of kind: EventKind) -> Record {
    kind == .serverBackendCrashed ? .withPrivateDetails : .known
  }

  // MARK: - Clients

  private mutating func shown(ofClient line: [UInt8], _ text: LineText, _ found: Recognition) -> [UInt8] {
    let isParsed: Bool = recognizer.hasEvent(found)
    let kind: EventKind? = isParsed ? recognizer.dispatcher.rule(of: found.slot).message.event : nil
    let fields: Fields? = isParsed ? recognizer.fields(of: found, text) : nil
    var values: [String] = fields.map(Self.values) ?? []
    let hits: LiteralSearch.Hits = recognizer.traitFinder.hits(in: line.span)
    let signs: [Trait] = [.saysFailure, .connectionError, .serverUnavailable, .loginRefused, .statementError]
    let isFailure: Bool =
      kind?.isClientFailure == true
      || signs.contains { recognizer.traitFinder.has($0, in: line.span, among: hits.groups) }
      || words?.message(in: text, recognizer.dispatcher) != nil
    for trait in isFailure ? Self.valueTraits : [.goodTotal] {
      guard let range = recognizer.traitFinder.range(of: trait, in: line.span, among: hits.groups) else { continue }
      values.append(line.span.text(range))
    }
    return mask.shown(
      ofClient: line,
      keeping: values,
      isFailure: isFailure,
      wording: fields.map { Self.wording(in: line, $0) } ?? 0..<0
    )
  }

  /// A driver's error stands among the application's own fields; a message without one is the whole line.
  private static func wording(in line: [UInt8], _ fields: Fields) -> Range<Int> {
    guard let error = fields[.error].map({ Array($0.utf8) }) else { return line.indices }
    return line.span.firstIndex(of: error.span, from: 0).map { $0..<$0 + error.count } ?? 0..<0
  }

  private static func values(_ fields: Fields) -> [String] {
    fields.all.filter { !freeFields.contains($0.field) }.map(\.value)
  }
}

extension String {
  fileprivate init(decoding bytes: [UInt8]) { self.init(decoding: bytes, as: UTF8.self) }
}

extension Span<UInt8> {
  func trimmingEnd(_ range: Range<Int>) -> Range<Int> {
    range.lowerBound..<(range.last { !self[$0].isBlank }.map { $0 + 1 } ?? range.lowerBound)
  }
}
