public import Model

public struct LineExplanation: Hashable, Sendable {
  /// Nil if neither a head nor a headless message matched.
  public var component: String?
  public var head: String?
  /// The full id.
  public var message: String?
  /// Nil for noise.
  public var event: EventKind?
  public var level: Level?
  public var processID: Int?
  public var stamp: Stamp?
  public var fields: Fields
  public var traits: [Trait: String] = [:]
  /// The message without its head.
  public var text: String
}

/// Shows how single lines are recognised, for authors of parser files and for tests.
public struct LineExplainer: ~Copyable {
  var recognizer: Recognizer
  var source = SourceState()

  /// `isExhaustive` tries every head and pattern in turn: the slow oracle with which the fast search must agree.
  public init(catalogue: ParserCatalogue, isExhaustive: Bool = false) {
    recognizer = Recognizer(catalogue, isExhaustive: isExhaustive)
  }

  /// The line's message, then further messages of its record; recent heads are tried first, as for a source.
  ///
  /// `program` is the syslog identifier or file name that the framing would give; `isFirst` forgets earlier lines.
  public mutating func explain(_ line: String, program: String? = nil, isFirst: Bool = false) -> [LineExplanation] {
    if isFirst { source = SourceState() }
    let named = program.map { recognizer.catalogue.component(ofProgram: $0) } ?? -1
    return Self.withText(of: line.utf8.span) { explanations(recognizer.recognize($0, &source, named: named), $0) }
  }

  /// The result under every head that matches, not only the first.
  mutating func explainUnderEachHead(_ line: String) -> [LineExplanation] {
    Self.withText(of: line.utf8.span) { line in
      (0..<Int(recognizer.catalogue.tables.lists.heads.count)).flatMap { index -> [LineExplanation] in
        var source = SourceState()
        guard recognizer.catalogue.tables.head(index).use == .always,
          let found = recognizer.recent(index, line, &source, isComplete: true)
        else { return [] }
        return explanations(found, line)
      }
    }
  }

  static func withText(of line: Span<UInt8>, _ body: (LineText) -> [LineExplanation]) -> [LineExplanation] {
    var end = min(line.count, Recognizer.maximumLength)
    while end > 0, line[end - 1].isBlank { end -= 1 }
    return end > 0 ? line.withLine(0, end, body) : []
  }

  mutating func explanations(_ found: Recognition, _ line: LineText) -> [LineExplanation] {
    let whole = found.isOpen ? recognizer.fitted(found.head, line, &source, isComplete: true) : nil
    return ([whole ?? found] + recognizer.extras).map { found in
      var result = LineExplanation(fields: Fields(), text: found.text.string())
      if found.component >= 0 { result.component = recognizer.catalogue.components[found.component].component.name }
      if found.head >= 0 { result.head = recognizer.head(found.head).id }
      result.level = recognizer.level(of: found)
      result.processID = found.processID
      result.stamp = found.stamp
      guard found.isClaimed else { return result }
      let message = recognizer.dispatcher.rule(of: found.slot).message
      (result.message, result.event) = (message.id, message.event)
      guard let usual = result.event else { return result }
      result.fields = recognizer.fields(of: found, line)
      let kind = message.event(for: result.fields[.value]) ?? usual
      result.event = kind
      result.traits = recognizer.traitFinder.traits(of: kind, fields: result.fields, text: line.string())
      return result
    }
  }
}
