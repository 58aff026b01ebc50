import Model

/// Reads the examples of rules as a log would be read.
enum TroubleCheck {
  static func mistakes(in catalogue: ParserCatalogue, where isMeant: (TroubleDefinition) -> Bool) -> [ParserDiagnostic]
  {
    var classifier = Classifier(catalogue: catalogue)
    var source = 0
    /// Nil if the rule wins, else what happens instead.
    func fate(of text: String, _ rule: TroubleRule, _ number: Int, as program: String? = nil) -> String? {
      var output = Classified()
      classifier.consume(batch(text, source: source, program: program, catalogue), into: &output)
      source += 1
      let matches = output.events.flatMap(\.matches)
      let own = matches.filter { $0.number == number }.map(\.part)
      guard rule.signs.indices.allSatisfy({ own.contains(.sign($0)) }), rule.needsOnlySigns || own.contains(.message)
      else { return "" }
      let isQuoted = matches.allSatisfy { $0.number != number || $0.isQuoted }
      let best = matches.whole.first { $0.rule.isReason == rule.isReason && $0.isQuoted == isQuoted }
      return best.flatMap { rule.isSequence || $0.number >= number ? nil : ": '\($0.rule.id)' comes first" }
    }
    return catalogue.troubles.enumerated().filter { isMeant($1) && !$1.rule.signs.isEmpty }.flatMap { number, trouble in
      let missed =
        fate(of: trouble.example, trouble.rule, number).flatMap { _ in
          fate(of: trouble.example, trouble.rule, number, as: trouble.rule.programs.first)
        }.map { ["is not found in its example\($0)"] } ?? []
      let found = trouble.nearMisses.filter { fate(of: $0, trouble.rule, number) == nil }.map {
        "is found in its near miss: \($0)"
      }
      return (missed + found).map { ParserDiagnostic(trouble.location, "trouble '\(trouble.rule.id)' \($0)") }
    }
  }

  private static func batch(_ text: String, source: Int, program: String?, _ catalogue: ParserCatalogue) -> LineBatch {
    let bytes = Array(text.utf8)
    let named = catalogue.components.firstIndex { $0.component.name == program } ?? -1
    let lines = bytes.split(separator: 0x0A).enumerated().map { index, line in
      LineRecord(
        start: line.startIndex,
        length: line.count,
        source: SourceID(source),
        number: index + 1,
        program: Int32(named)
      )
    }
    return LineBatch(
      bytes: bytes,
      lines: lines,
      programs: catalogue.components.map { $0.programs.first ?? "" }
    )
  }
}
