import CByteScan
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
  /// The message without its head.
  public var text: String
}

/// Shows how single lines are recognised, for authors of parser files and for tests.
public struct LineExplainer: ~Copyable {
  private var recognizer: Recognizer
  private var source = line_source_new()

  /// `isExhaustive` tries every head and pattern in turn: the slow oracle with which the fast search must agree.
  public init(catalogue: ParserCatalogue, isExhaustive: Bool = false) {
    recognizer = Recognizer(catalogue, isExhaustive: isExhaustive)
  }

  public mutating func reset() { source = line_source_new() }

  /// The line's message, then further messages of its record; recent heads are tried first, as for a source.
  ///
  /// `program` is the syslog identifier or file name that the framing would give.
  public mutating func explain(_ line: String, program: String? = nil) -> [LineExplanation] {
    explain(Array(line.utf8), program: program)
  }

  public mutating func explain(_ line: [UInt8], program: String? = nil) -> [LineExplanation] {
    if recognizer.isExhaustive { source.minute = time_cache() }
    let named = program.map { recognizer.catalogue.component(ofProgram: $0) } ?? -1
    return Self.withText(of: line) { line in
      let found = underLatestHead(line, named: named) ?? recognizer.recognize(line, &source, named: named)
      let whole = found.isOpen ? recognizer.fitted(found.head, line, &source, isComplete: true) : nil
      return explanations(whole ?? found, line)
    }
  }

  /// Uses the search of `line_run`, so that the oracle checks it, too.
  private mutating func underLatestHead(_ line: LineText, named: Int) -> Recognition? {
    var fit = head_fit()
    guard !recognizer.isExhaustive,
      recognizer.catalogue.tables.lend(to: { line_latest_head($0, nil, Int32(named), line, &source, &fit) })
        != HEAD_MISMATCH
    else { return nil }
    return recognizer.fitted(Int(source.heads.0), line, &source)
  }

  /// The result under every head that matches, not only the first.
  mutating func explainUnderEachHead(_ line: [UInt8]) -> [LineExplanation] {
    Self.withText(of: line) { line in
      (0..<Int(recognizer.catalogue.tables.lists.heads.count)).flatMap { index -> [LineExplanation] in
        var source = line_source_new()
        guard recognizer.catalogue.tables.head(index).use == HEAD_ALWAYS,
          let found = recognizer.fitted(index, line, &source, isComplete: true, yields: true)
        else { return [] }
        return explanations(found, line)
      }
    }
  }

  private static func withText(of line: [UInt8], _ body: (LineText) -> [LineExplanation]) -> [LineExplanation] {
    var end = min(line.count, Recognizer.maximumLength)
    while end > 0, line[end - 1].isBlank { end -= 1 }
    return end > 0 ? line.span.withLine(0, end, body) : []
  }

  private mutating func explanations(_ found: Recognition, _ line: LineText) -> [LineExplanation] {
    ([found] + recognizer.extras).map { found in
      var result = LineExplanation(fields: Fields(), text: found.text.string())
      if found.component >= 0 { result.component = recognizer.catalogue.components[found.component].component.name }
      if found.head >= 0 { result.head = recognizer.head(found.head).id }
      result.level = recognizer.level(of: found)
      result.processID = found.processID
      result.stamp = found.stamp
      guard found.isClaimed else { return result }
      let message = recognizer.dispatcher.rule(of: found.slot).message
      (result.message, result.event) = (message.id, message.event)
      if result.event != nil { result.fields = recognizer.fields(of: found, line) }
      return result
    }
  }
}
