/// What a head says about its line.
public struct HeadFit: Sendable {
  public var time = LineTime(.none, missing: LineTime.missingDate)
  /// Where the message begins.
  public var message: Int = 0
  /// -1 if there is none.
  public var processID: Int = -1
  /// Where the process ID and the time are printed.
  public var processIDStart: Int32 = -1
  fileprivate(set) var timeBounds: (start: Int32, end: Int32) = (.max, 0)
  /// The position of the level word in its component, or -1.
  public var level: Int32 = -1
  /// Whether `{skip}` passed over a level word, so that another head may match better.
  public var isWeak: Bool = false
  var fieldCount: UInt8 = 0
  var date = SplitDate()
  /// Whether the layout has hours, minutes, seconds or their fraction as parts of their own.
  var hasSplitClock: Bool = false

  /// Empty unless the time of day is `hh:mm:ss` with its fraction.
  public var timeRange: Range<Int> {
    hasSplitClock ? 0..<0 : Int(min(timeBounds.start, timeBounds.end))..<Int(timeBounds.end)
  }

  /// Notes a part of the time, and returns its end.
  @inline(__always)
  fileprivate mutating func cover(from start: Int, to end: Int?) -> Int? {
    timeBounds = (min(timeBounds.start, Int32(truncatingIfNeeded: start)), Int32(truncatingIfNeeded: end ?? start))
    return end
  }
}

/// Matches a line's head, the text before its message, by running the steps of a layout.
///
/// Each step returns the position behind its part, or nil on a mismatch.
public struct HeadMatcher: Sendable {
  public typealias Field = (number: Int, range: Range<Int>)

  /// That of the last match.
  public internal(set) var fit = HeadFit()
  private var printed = InlineArray<8, Field>(repeating: (0, 0..<0))
  /// The attempts left for all `{skip}` of the line, which limits backtracking.
  private var budget: Int = 0
  private var component: Int = 0
  private var openings = Openings()

  public init() {}

  /// The fields of the last match.
  public var fields: [Field] { (0..<Int(fit.fieldCount)).map { printed[$0] } }

  /// There must be at least one step.
  @inline(__always)
  public mutating func match(
    _ steps: TableList<LayoutStep>,
    of component: Int32,
    in text: Span<UInt8>,
    _ tables: ParserTables,
    _ times: inout TimeCache
  ) -> Bool {
    if case let first = tables[steps, 0], first.kind == .dateTime, !first.hasMarks(ofDateTimeIn: text, at: 0) {
      return false
    }
    (self.component, fit, budget) = (Int(component), HeadFit(), 4096)
    return tables.withItems(steps) { run($0, at: 0, in: text, tables, &times) }
  }

  /// The position of the next candidate that fits a line, or is a record; -1 as `component` stands for any.
  public mutating func nextHead(
    among candidates: TableList<Int32>,
    from first: Int,
    of component: Int32 = -1,
    in text: Span<UInt8>,
    _ tables: ParserTables,
    _ times: inout TimeCache
  ) -> Int? {
    let all: [Openings.Candidate] = openings.possible(among: candidates, for: text, tables)
    for candidate in all where candidate.position >= first && (component < 0 || candidate.component == component) {
      let isRecord: Bool = candidate.steps.isEmpty
      if isRecord || match(candidate.steps, of: candidate.component, in: text, tables, &times) {
        return Int(candidate.position)
      }
    }
    return nil
  }

  private mutating func run(
    _ steps: Span<LayoutStep>,
    at start: Int,
    in text: Span<UInt8>,
    _ tables: ParserTables,
    _ times: inout TimeCache
  ) -> Bool {
    var (index, position) = (0, start)
    while steps.indices.contains(index) {
      let end: Int?
      switch steps[index].kind {
      case .blanks: end = position
      case .literal: end = Self.has(steps[index], in: text, at: position) ? position &+ Int(steps[index].number) : nil
      case .dateTime:
        end = fit.cover(from: position, to: fit.takeDateTime(steps[index], in: text, at: position, &times))
      case .zone: end = fit.cover(from: position, to: fit.takeZone(in: text, at: position, &times))
      case .level: end = takeLevel(in: text, at: position, tables)
      case .pid: end = takeProcessID(in: text, at: position)
      case .field: end = takeField(index, of: steps, in: text, at: position)
      case .skip: return skip(to: steps.extracting(droppingFirst: index &+ 1), from: position, in: text, tables, &times)
      case .message:
        fit.message = position
        return position <= text.count && fit.finishDate()
      default: end = fit.cover(from: position, to: fit.takePart(steps[index], in: text, at: position))
      }
      guard let end else { return false }
      let sequel: LayoutStep.Sequel = steps[index].sequel
      let isUsual: Bool = (text.word(at: end) ^ sequel.text) & sequel.mask == 0
      let takesBlanks: Bool = isUsual ? sequel.endsInBlank : steps[index].takesBlanks
      (index, position) = isUsual ? (index &+ 1 &+ Int(sequel.steps), end &+ Int(sequel.length)) : (index &+ 1, end)
      guard takesBlanks else { continue }
      while text[orZero: position] <= .blank, text[orZero: position].isBlank { position &+= 1 }
      guard position > end || position == text.count else { return false }
    }
    return position == text.count && fit.finishDate()
  }

  @inline(__always)
  private static func has(_ literal: LayoutStep, in text: Span<UInt8>, at position: Int) -> Bool {
    text.has(word: literal.text, length: Int(literal.number), at: position)
  }

  @inline(__always)
  private mutating func takeLevel(in text: Span<UInt8>, at start: Int, _ tables: ParserTables) -> Int? {
    guard let word = tables.level(of: component, in: text, at: start) else { return nil }
    fit.level = word.owner
    return start &+ word.text.count
  }

  @inline(__always)
  private mutating func takeProcessID(in text: Span<UInt8>, at start: Int) -> Int? {
    let (value, end) = text.processID(at: start)
    (fit.processID, fit.processIDStart) = (value, Int32(truncatingIfNeeded: start))
    return end > start ? end : nil
  }

  @inline(__always)
  private mutating func takeField(_ index: Int, of steps: Span<LayoutStep>, in text: Span<UInt8>, at start: Int) -> Int?
  {
    let stop: UInt8 = steps[index].sequel.stop
    var end: Int = start &- 1
    repeat {
      end = text.firstIndex(from: end &+ 1, to: text.count) {
        $0.bits(equalTo: stop) | $0.bits(equalTo: .blank) | $0.bits(equalTo: .tab)
      }
    } while text[orZero: end] == stop && stop != .blank && !Self.has(steps[index &+ 1], in: text, at: end)
    guard end > start else { return nil }
    guard Int(fit.fieldCount) < printed.count else { return end }
    printed[Int(fit.fieldCount)] = (Int(steps[index].number), start..<end)
    fit.fieldCount &+= 1
    return end
  }

  @inline(__always)
  private static func place(of literal: LayoutStep, in text: Span<UInt8>, from start: Int, to end: Int) -> Int {
    let first = UInt8(truncatingIfNeeded: literal.text)
    var position: Int = start
    while true {
      position = text.firstIndex(of: first, or: first, from: position, to: end)
      if position >= end || has(literal, in: text, at: position) { return position }
      position &+= 1
    }
  }

  // MARK: - Skipped text

  /// Finds the shortest text after which the remaining steps match.
  private mutating func skip(
    to steps: Span<LayoutStep>,
    from start: Int,
    in text: Span<UInt8>,
    _ tables: ParserTables,
    _ times: inout TimeCache
  ) -> Bool {
    guard !steps.isEmpty else { return false }
    let (step, before) = (steps[0], fit)
    var (position, hasPassedLevel) = (start, false)
    while true {
      position = candidate(for: step, from: position, after: start, in: text, tables)
      guard position < text.count, budget > 0 else { return false }
      budget &-= 1
      // libpq quotes a server's message with its level after these words, which no prefix of a log has.
      if step.kind == .level, position &- start >= 8, text.has("failed: ", at: position &- 8) { return false }
      if run(steps, at: position, in: text, tables, &times) { break }
      (fit, hasPassedLevel, position) = (before, step.kind == .level, position &+ 1)
    }
    fit.isWeak = fit.isWeak || hasPassedLevel
    if fit.processID < 0 { takeBracketedNumber(in: text.extracting(first: position), from: start) }
    return true
  }

  /// The next position at which a step could match, or the end.
  @inline(__always)
  private func candidate(
    for step: LayoutStep,
    from first: Int,
    after start: Int,
    in text: Span<UInt8>,
    _ tables: ParserTables
  ) -> Int {
    switch step.kind {
    case .literal: return Self.place(of: step, in: text, from: first, to: text.count)
    case .blanks: return text.firstIndex(of: .blank, or: .tab, from: first, to: text.count)
    case .level: return levelPlace(from: first, after: start, in: text, tables)
    default: return first
    }
  }

  /// A level word counts only at the start of a word.
  private func levelPlace(from first: Int, after start: Int, in text: Span<UInt8>, _ tables: ParserTables) -> Int {
    tables.withItems(tables.group(component).levelStarts) { starts in
      for position in stride(from: first, to: text.count, by: 1) {
        guard case let byte = Int(text[position]), starts[byte] != starts[byte &+ 1] else { continue }
        let beginsWord: Bool = position == start || !text[orZero: position &- 1].isWordByte
        if beginsWord, tables.level(of: component, in: text, at: position) != nil { return position }
      }
      return text.count
    }
  }

  /// A number in brackets in the skipped text is the process ID.
  private mutating func takeBracketedNumber(in skipped: Span<UInt8>, from start: Int) {
    var open: Int = start &- 1
    while true {
      open = skipped.firstIndex(of: UInt8(ascii: "["), from: open &+ 1, to: skipped.count)
      guard open < skipped.count else { return }
      let (value, end) = skipped.processID(at: open &+ 1)
      guard end > open &+ 1, skipped[orZero: end].is("]") else { continue }
      return (fit.processID, fit.processIDStart) = (value, Int32(truncatingIfNeeded: open &+ 1))
    }
  }
}

extension Span<UInt8> {
  @inline(__always)
  public func processID(at start: Int) -> (value: Int, end: Int) { number(upTo: 10, at: start) }

  /// Patroni's heads may fit a line that it passes on, but only PostgreSQL prints two blanks before its message.
  @inline(__always)
  public func isRelayed(message: Int) -> Bool { message <= count && self[orZero: message &- 2] == .blank }
}
