import CByteScan
@testable import Reading

extension LineExplainer {
  /// Explains any bytes; the fast way begins with the search of `line_run`, and the slow way has no cached minute.
  mutating func explain(_ line: [UInt8], program: String? = nil) -> [LineExplanation] {
    if recognizer.isExhaustive { source.minute = time_cache() }
    let named = program.map { recognizer.catalogue.component(ofProgram: $0) } ?? -1
    return Self.withText(of: line.span) { line in
      explanations(underLatestHead(line, named: named) ?? recognizer.recognize(line, &source, named: named), line)
    }
  }

  private mutating func underLatestHead(_ line: LineText, named: Int) -> Recognition? {
    guard !recognizer.isExhaustive else { return nil }
    var fit = head_fit()
    let result = recognizer.catalogue.tables.lend { line_latest_head($0, nil, Int32(named), line, &source, &fit) }
    return result == HEAD_MISMATCH ? nil : recognizer.fitted(Int(source.heads.0), line, &source)
  }
}
