import Vocabulary

extension YAMLReader {
  /// `problems` is the earlier name of `troubles`.
  static let troubleLists = ["troubles", "problems", "reasons"]
  private static let troubleKeys = [
    "id", "program", "messages", "events", "when", "signs", "quote", "times", "until", "rank", "kind", "breaks",
    "severity", "session", "risk", "ends",
    "says", "advice", "remedies", "fixed_in", "since", "weak", "example", "near_misses",
  ]

  /// The earlier form of `rank`.
  private enum Kind: String, CaseIterable { case problem, bug, harmless }

  mutating func troubles(_ root: YAMLNode) -> [TroubleDefinition] {
    let programs = texts(root, "program")
    return Self.troubleLists.flatMap { list in
      let own = programs.isEmpty && list == "troubles" ? [root["component"]?.scalar].compactMap(\.self) : programs
      return entries(root, list).compactMap { trouble($0, of: own, isReason: list == "reasons") }
    }
  }

  private mutating func trouble(_ node: YAMLNode, of programs: [String], isReason: Bool) -> TroubleDefinition? {
    check(node, "a trouble", has: Self.troubleKeys)
    guard let id = id(node, of: "a trouble") else { return nil }
    var rule = TroubleRule(id: id)
    rule.programs = node["program"] == nil ? programs : texts(node, "program")
    rule.isReason = isReason
    rule.isUsers = rank < 0
    readLines(node, into: &rule)
    let kind: Kind? = choice(node, "kind")
    rule.rank = choice(node, "rank") ?? (kind == .harmless ? .harmless : .cause)
    rule.breaks = choice(node, "breaks")
    rule.severity = choice(node, "severity")
    rule.isOfSession = flag(node, "session")
    rule.risk = choice(node, "risk") ?? (rule.breaks == .data && !rule.isUsers ? .damage : nil)
    rule.ends = choice(node, "ends")
    rule.says = text(node, "says") ?? ""
    rule.advice = text(node, "advice") ?? ""
    rule.remedies = texts(node, "remedies")
    rule.fixedIn = texts(node, "fixed_in")
    rule.since = text(node, "since") ?? ""
    rule.isWeak = flag(node, "weak")
    if rule.signs.contains("") || rule.needsOnlySigns && (rule.signs.isEmpty || rule.says.isEmpty) {
      return reject(node, "trouble '\(id)' needs 'says' and 'signs', or 'messages' or 'events'")
    }
    if !rule.messages.isEmpty, rule.programs.count != 1 {
      return reject(node, "trouble '\(id)' needs the one 'program' that has its messages")
    }
    return TroubleDefinition(
      location: node.location,
      rule: rule,
      example: text(node, "example") ?? "",
      nearMisses: texts(node, "near_misses")
    )
  }

  private mutating func readLines(_ node: YAMLNode, into rule: inout TroubleRule) {
    rule.messages = texts(node, "messages")
    rule.events = texts(node, "events").compactMap {
      EventKind(rawValue: $0) ?? reject(node, "there is no event '\($0)'", help: "See failscope parsers vocabulary.")
    }
    for condition in values(node, "when") { rule.conditions[condition.field] = condition.value.parts(between: " | ") }
    rule.signs = texts(node, "signs")
    if let word = text(node, "quote") {
      rule.quoted =
        rule.signs.indices.first { "\($0 + 1)" == word } ?? reject(node, "quote must be the number of a sign") ?? 0
    }
    rule.times = text(node, "times").flatMap { Int($0) ?? reject(node, "times must be a number") } ?? 1
    rule.until = text(node, "until") ?? ""
  }

  private mutating func choice<Word: RawRepresentable<String> & CaseIterable>(_ node: YAMLNode, _ key: String) -> Word?
  {
    node[key] == nil ? nil : word(node, key, help: "One of: \(Word.allCases.map(\.rawValue).joined(separator: ", ")).")
  }
}
