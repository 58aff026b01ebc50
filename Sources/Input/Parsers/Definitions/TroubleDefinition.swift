public import Vocabulary

public struct TroubleDefinition: Sendable {
  public var location: ParserLocation
  public var rule: TroubleRule
  public var example = ""
  public var nearMisses: [String] = []
}

extension ParserCatalogue {
  /// Puts the more exact rules first, and reports the names in new ones that stand for nothing.
  mutating func add(_ new: [TroubleDefinition]) -> [ParserDiagnostic] {
    let hasPattern = Dictionary(messages.map { ($0.id, $0.pattern != nil) }) { first, _ in first }
    func precedence(_ rule: TroubleRule) -> Int {
      if rule.isUsers { return 0 }
      if rule.isSequence || !rule.signs.isEmpty && !rule.needsOnlySigns { return 1 }
      // A symptom's signs are often a fallback for a whole subsystem.
      if !rule.signs.isEmpty { return rule.rank == .symptom ? 4 : 2 }
      if !rule.messages.isEmpty { return rule.messageIDs.contains { hasPattern[$0] == false } ? 5 : 3 }
      return rule.conditions.isEmpty ? 7 : 6
    }
    troubles = DefinitionList((new + troubles).map { (precedence($0.rule), $0) }.sorted { $0.0 < $1.0 }.map(\.1))
    return new.flatMap { trouble in
      let programs = trouble.rule.programs.filter { component(named: $0) == nil }.map { "program '\($0)'" }
      let messages = trouble.rule.messageIDs.filter { hasPattern[$0] == nil }.map { "message '\($0)'" }
      return (programs + messages).map {
        ParserDiagnostic(
          trouble.location,
          "trouble '\(trouble.rule.id)': there is no \($0)",
          help: "See failscope parsers list."
        )
      }
    }
  }
}

extension TroubleRule {
  var messageIDs: [String] { messages.map { "\(programs.first ?? "").\($0)" } }
}
