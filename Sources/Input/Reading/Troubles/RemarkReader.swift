import Model

/// Makes remarks of one source's lines that tell of trouble without an event, and ties each reason to its record.
struct RemarkReader {
  /// A record whose further lines may say why.
  private struct Record {
    /// Nil if it was only counted.
    var line: Int?
    var component: Int
    var isWarning: Bool
    var details = 0
  }

  enum Continuation { case reason, statement }

  private var record: Record?
  private var isInTraceback = false
  /// The cluster's programs that have logged here, and under which of the framing's names.
  private var shown: UInt64 = 0
  private var names: Set<Int> = []
  private var time: Int64 = 0
  private var thinner = RemarkThinner()

  /// Of the current line.
  private var continuation: Continuation?
  private var isException = false
  private var scope: UInt64 = 0

  private static let mostDetails = 8
  private static let continuations: [String: Continuation] = [
    "DETAIL": .reason, "HINT": .reason, "CONTEXT": .statement, "STATEMENT": .statement, "QUERY": .statement,
  ]

  var awaitsReason: Bool { record != nil }
  /// The line whose record the current one continues.
  var continued: Int? { continuation == nil ? nil : record?.line }

  /// Whether the earlier lines give a line no meaning; of a traceback, only the exception behind the frames counts.
  func ignores(isIndented: Bool) -> Bool { record == nil && (!isInTraceback || isIndented) }

  /// Places a line after the earlier ones; `named` is the component that the framing names, or -1.
  mutating func begin(
    _ found: Recognition,
    _ line: LineContext,
    named: Int,
    _ matcher: RuleMatcher
  ) {
    if let stamp = found.stamp ?? Stamp(line.reading.outer) { time = stamp.milliseconds }
    (continuation, isException) = (nil, false)
    // Only a journal names the program of each line.
    let name = Stamp(line.reading.outer) == nil ? -1 : line.program
    guard found.head < 0 else {
      scope = SignScope.program(Int32(found.component))
      isInTraceback = false
      // A level alone, with one blank, may be any program's.
      if found.stamp == nil, found.processID == nil, !found.isClaimed, !line.text.isRelayed(message: found.text) {
        scope |= named >= 0 ? SignScope.program(Int32(named)) : shown == 0 ? SignScope.programs : shown
      }
      if shown & scope != scope || name >= 0, matcher.dispatcher.roles[found.component].isOfCluster {
        shown |= SignScope.program(Int32(found.component))
        names.insert(name)
      }
      if record?.component == found.component, found.level >= 0 {
        continuation =
          Self.continuations[matcher.dispatcher.catalogue.components[found.component].levels[Int(found.level)].word]
      }
      if continuation == nil { record = nil }
      return
    }
    let writers =
      named >= 0
      ? SignScope.program(Int32(named)) : shown == 0 ? SignScope.programs : name < 0 || names.contains(name) ? shown : 0
    let node = matcher.nodeScope
    scope = writers & node == 0 ? writers : writers | node
    guard scope != 0, !line.text.bytes[0].isBlank else { return }
    isException =
      exchange(&isInTraceback, with: line.text.bytes.span.has("Traceback (most recent", at: 0)) && scope & node != 0
    if record?.isWarning == true,
      isException || Self.namesException(line.text)
        || record?.details != 0 && !found.isClaimed && Self.isField(line.text)
    {
      continuation = .reason
    }
    if record?.isWarning == false { record = nil }
  }

  /// As in `psycopg2.OperationalError: …`, for a traceback that somebody has shortened.
  private static func namesException(_ line: LineText) -> Bool {
    let name = line.bytes.prefix(100).prefix { $0.isLetterByte || $0.isDigit || $0 == UInt8(ascii: ".") }
    return name.count < line.count && line.bytes[name.count] == .colon
      && (name.suffix(5).elementsEqual("Error".utf8)
        || name.contains(UInt8(ascii: ".")) && name.contains(where: \.isCapital))
  }

  /// As in `Reason: Forbidden`, with which the exception of an HTTP client goes on.
  private static func isField(_ line: LineText) -> Bool {
    line.bytes.starts(with: "Reason: ".utf8) || line.bytes.starts(with: "HTTP response body".utf8)
  }

  /// Waits for the further lines of a record that became an event, or that was only counted.
  mutating func follow(_ found: Recognition, _ event: Event?, _ matcher: RuleMatcher) {
    guard found.head >= 0, continuation == nil, case let role = matcher.dispatcher.roles[found.component] else {
      return
    }
    let isWarning = matcher.dispatcher.level(of: found) ?? .info >= .warning
    guard role == .agent ? isWarning : role == .server && event.map({ isWarning || $0.concernsRules }) == true else {
      return
    }
    record = Record(line: event?.line, component: found.component, isWarning: isWarning && role == .agent)
  }

  /// Reads a line without an event; `isKnown` says whether a rule names it.
  mutating func remark(_ found: Recognition, _ line: LineContext, isError: Bool, _ matcher: RuleMatcher)
    -> (event: Event?, isKnown: Bool)
  {
    guard let matches = matches(found, line.text, isError: isError, matcher) else { return (nil, false) }
    let rule =
      matches.isEmpty ? nil : matches.whole.first { !$0.rule.isReason && !($0.isQuoted && $0.rule.rank == .harmless) }
    let kind = matches.reduce(
      rule == nil && !found.isClaimed ? found.facts.wording(of: found.text, in: line.text) : UInt64(found.slot)
    ) {
      $0 &* 31 &+ UInt64($1.number)
    }
    let event = thinner.take(kind, isKnown: rule != nil && matches.count <= 2, at: time).map { folded in
      self.event(found, line, matches, rule: rule?.rule ?? matches.first?.rule, isError: isError, matcher).telling(
        of: folded.count > 0 ? folded : nil
      )
    }
    if continuation != nil { record?.details += 1 }
    follow(found, event, matcher)
    return (event, rule != nil)
  }

  /// Nil if the line tells of no trouble.
  private func matches(_ found: Recognition, _ line: LineText, isError: Bool, _ matcher: RuleMatcher)
    -> [RuleMatch]?
  {
    // Only a rule without a program has this bit.
    let users = matcher.usersMatches(of: found, line, programs: scope | SignScope.program(.max))
    let otherwise = users.isEmpty ? nil : users
    guard scope != 0, !matcher.dispatcher.hasEvent(found) else {
      return users.contains { $0.part != .end } ? users : nil
    }
    if let continuation, let record {
      guard record.line != nil, record.details < Self.mostDetails else { return otherwise }
      return continuation == .statement ? users : matcher.matches(of: found, line, programs: scope)
    }
    var isNoticed = isError || isException
    if found.head >= 0 {
      let attention = matcher.dispatcher.tables.attention(
        to: found.slot,
        of: Int32(found.component),
        level: found.level
      )
      guard matcher.dispatcher.level(of: found) != .debug || !matcher.dispatcher.roles[found.component].isOfCluster,
        attention.isNoticed || matcher.hasSign(found, line, attention.scope)
      else { return otherwise }
      isNoticed =
        attention.isNoticed && (isError || found.isClaimed || matcher.dispatcher.roles[found.component].isOfCluster)
    } else if line.bytes[0].isBlank {
      return otherwise
    }
    let all = matcher.matches(of: found, line, programs: scope)
    guard !isNoticed, !all.isEmpty else { return isNoticed ? all : nil }
    let isOwnRecord = found.head >= 0 && matcher.dispatcher.roles[found.component].isOfCluster
    let isTelling =
      all.contains { $0.rule.isSequence || $0.part == .end }
      || all.whole.contains {
        $0.rule.isReason ? isOwnRecord && $0.rule.rank == .cause : $0.rule.rank != .harmless || !$0.rule.says.isEmpty
      }
    return isTelling ? all : nil
  }

  private func event(
    _ found: Recognition,
    _ line: LineContext,
    _ matches: [RuleMatch],
    rule: TroubleRule?,
    isError: Bool,
    _ matcher: RuleMatcher
  ) -> Event {
    let components = matcher.dispatcher.catalogue.components
    let writer =
      found.component >= 0
      ? found.component
      : components.firstIndex { $0.component.name == rule?.programs.first } ?? record?.component
        ?? (shown == 0 ? nil : shown.trailingZeroBitCount)
    let component = writer.map { components[$0].component } ?? Component(name: "unknown", role: .runtime)
    // That a statement follows shows whose trouble it is; its text may be private.
    let isHidden = continuation == .statement && rule == nil
    return Event(
      kind: .remark,
      source: SourceID(line.source),
      line: Int(line.reading.number),
      arrival: Int(line.reading.arrival),
      stamp: found.stamp,
      outer: Stamp(line.reading.outer),
      component: component,
      message: found.isClaimed ? matcher.dispatcher.rule(of: found.slot).id : "",
      level: matcher.dispatcher.level(of: found) ?? (isError || isException ? .error : nil),
      processID: found.processID,
      fields: isHidden ? Fields() : Fields([.error: found.text.string(limit: 400)]),
      text: isHidden ? "" : line.text.string(limit: 2048),
      matches: matches,
      record: continued
    )
  }
}
