import CByteScan
public import Model

/// What one message of a line is, for people who look at parsers.
public struct LineExplanation: Hashable, Sendable {
  /// The component, or nil if neither a head nor a headless message fitted.
  public var component: String?
  /// The id of the head, or nil for a line without one.
  public var head: String?
  /// The full id of the message that claims it, or nil.
  public var message: String?
  /// What the message means; nil for noise.
  public var event: EventKind?
  public var level: Level?
  public var processID: Int?
  public var stamp: Stamp?
  /// The fields of the event, as they would come out.
  public var fields: Fields
  /// The message without its head.
  public var text: String
}

/// Explains single lines: which head fits, which message claims them, and what comes out.
public struct LineExplainer: ~Copyable {
  private var recognizer: Recognizer
  private var source = line_source_unseen()

  /// Prepares for a catalogue; an exhaustive explainer tries every head and every pattern in turn.
  ///
  /// That is slow, and the measure of the fast way: both must agree on every line.
  public init(catalogue: ParserCatalogue, isExhaustive: Bool = false) {
    recognizer = Recognizer(catalogue, isExhaustive: isExhaustive)
  }

  /// Forgets which heads fitted the lines before.
  public mutating func forget() { source = line_source_unseen() }

  /// Explains a line without its framing: its message first, then further messages of the same record.
  ///
  /// The heads of earlier lines are remembered, as those of a source are.
  ///
  /// `program`: the syslog identifier or file name that the framing would give.
  public mutating func explain(_ line: String, program: String? = nil) -> [LineExplanation] {
    explain(Array(line.utf8), program: program)
  }

  public mutating func explain(_ line: [UInt8], program: String? = nil) -> [LineExplanation] {
    if recognizer.isExhaustive { source.minute = line_minute() }
    let named = program.map { recognizer.catalogue.component(ofProgram: $0) } ?? -1
    return Self.withText(of: line) { line in
      let found = underLatestHead(line, named: named) ?? recognizer.recognize(line, &source, named: named)
      let whole = found.isOpen ? recognizer.fitted(found.head, line, &source, isComplete: true) : nil
      return explanations(whole ?? found, line)
    }
  }

  /// Finds the head as `line_run` does, so that this way is measured by the exhaustive one, too.
  private mutating func underLatestHead(_ line: LineText, named: Int) -> Recognition? {
    var fit = head_fit()
    guard !recognizer.isExhaustive,
      recognizer.catalogue.tables.lend(to: { line_latest_head($0, nil, Int32(named), line, &source, &fit) })
        != HEAD_UNFIT
    else { return nil }
    return recognizer.fitted(Int(source.heads.0), line, &source)
  }

  /// What the line would be under each head of the catalogue that fits it, whichever comes first.
  mutating func explainUnderEachHead(_ line: [UInt8]) -> [LineExplanation] {
    Self.withText(of: line) { line in
      (0..<Int(recognizer.catalogue.tables.lists.heads.count)).flatMap { index -> [LineExplanation] in
        var source = line_source_unseen()
        guard recognizer.catalogue.tables.head(index).use == HEAD_ALWAYS,
          let found = recognizer.fitted(index, line, &source, isComplete: true, yields: true)
        else { return [] }
        return explanations(found, line)
      }
    }
  }

  /// Calls `body` with the part of a line that is looked at, if there is any.
  private static func withText(of line: [UInt8], _ body: (LineText) -> [LineExplanation]) -> [LineExplanation] {
    var end = min(line.count, Recognizer.maximumLength)
    while end > 0, line[end - 1].isBlank { end -= 1 }
    return end > 0 ? line.span.withLine(0, end, body) : []
  }

  private mutating func explanations(_ found: Recognition, _ line: LineText) -> [LineExplanation] {
    ([found] + recognizer.extras).map { explanation($0, line) }
  }

  private mutating func explanation(_ found: Recognition, _ line: LineText) -> LineExplanation {
    var result = LineExplanation(fields: Fields(), text: found.text.string())
    if found.component >= 0 { result.component = recognizer.catalogue.components[found.component].component.name }
    if found.head >= 0 { result.head = recognizer.definition(ofHead: found.head).id }
    result.level = recognizer.level(of: found)
    result.processID = found.processID
    result.stamp = found.stamp
    guard found.isClaimed else { return result }
    let message = recognizer.dispatcher.rule(of: found.slot).message
    (result.message, result.event) = (message.id, message.definition.event)
    if result.event != nil { result.fields = recognizer.fields(of: found, line) }
    return result
  }
}
