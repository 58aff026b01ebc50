@testable import Reading

extension LineExplainer {
  /// Explains any bytes; the fast way begins with the search of `LineSifter`, and the slow way has no cached minute.
  mutating func explain(_ line: [UInt8], program: String? = nil) -> [LineExplanation] {
    if recognizer.isExhaustive { source.times = TimeCache() }
    let named = program.map { recognizer.catalogue.component(ofProgram: $0) } ?? -1
    return Self.withText(of: line.span) { line in
      explanations(underLatestHead(line, named: named) ?? recognizer.recognize(line, &source, named: named), line)
    }
  }

  private mutating func underLatestHead(_ line: LineText, named: Int) -> Recognition? {
    guard !recognizer.isExhaustive else { return nil }
    var finder = MessageFinder(recognizer.tables, patterns: recognizer.dispatcher)
    guard finder.hasLatestHead(line.bytes.span, named: Int32(named), &source) else { return nil }
    return recognizer.fitted(Int(source.heads[0]), line, &source)
  }
}
