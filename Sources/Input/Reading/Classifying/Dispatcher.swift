import Model

/// Finds a text's message, and runs the patterns that the search by literals asks for.
final class Dispatcher: MessagePatterns {
  /// A message's definition, decoded on first use.
  final class Rule {
    let message: MessageDefinition
    /// Stored, so that all events share one string.
    let id: String
    let component: Component
    let kind: EventKind?
    /// The pattern's index, and its groups that are fields.
    fileprivate let pattern: Int?
    fileprivate let captures: [(field: Field, group: Int)]

    var hasPattern: Bool { pattern != nil }

    fileprivate init(_ message: MessageDefinition, of component: Component, _ patterns: inout PatternSet) {
      (self.message, id, kind) = (message, message.id, message.event)
      self.component = component
      pattern = message.pattern.map { patterns.add($0) }
      let groups = pattern.map { patterns.captures(of: $0) } ?? []
      captures = groups.compactMap { name, group in Field(rawValue: name).map { ($0, group) } }
    }
  }

  let catalogue: ParserCatalogue
  let tables: ParserTables
  /// By component; reading them from the catalogue would copy its definitions.
  let roles: [ComponentRole]
  private let levels: [[Level]]
  private let isExhaustive: Bool
  private var rules: [Rule?]
  private var patterns: PatternSet
  private var bounds = PatternBounds(isAnchored: true)
  /// Nil unless a shape is being proven.
  private var provenLine: LineText?
  private var searches: [MessageSearch] = []

  static let none = TableMessage.noSlot

  /// `isExhaustive` tries every pattern in turn, without the JIT compiler.
  init(_ catalogue: ParserCatalogue, isExhaustive: Bool) {
    (self.catalogue, tables) = (catalogue, catalogue.tables)
    self.isExhaustive = isExhaustive
    (roles, levels) = (catalogue.components.map(\.component.role), catalogue.components.map { $0.levels.map(\.level) })
    rules = Array(repeating: nil, count: catalogue.tables.lists.messages.count)
    patterns = PatternSet(isNative: !isExhaustive)
  }

  /// The slot of the group's first matching message, or `none`; `level` and `head` are single bits.
  func first(of number: Int, claiming text: LineText, level: UInt64 = .max, head: UInt64 = .max) -> Int32 {
    if let provenLine { noteSearch(of: number, in: text, of: provenLine) }
    guard isExhaustive else {
      return tables.firstMessage(of: number, in: text.bytes.span, level: level, head: head, self)
    }
    return tables.group(number).slots.first {
      tables.message($0).accepts(level: level, head: head) && matches($0, text.bytes.span)
    } ?? Self.none
  }

  /// Whether any message of the group matches; without `hasInnerLiteral`, only those with a prefix are tried.
  func hasMessage(of number: Int, claiming text: LineText, hasInnerLiteral: Bool, accepting bits: UInt64 = .max) -> Bool
  {
    guard hasInnerLiteral else {
      if let provenLine { noteSearch(of: number, in: text, of: provenLine) }
      return tables.hasMessageWithPrefix(of: number, in: text.bytes.span, level: bits, head: bits, self)
    }
    return first(of: number, claiming: text, level: bits, head: bits) != Self.none
  }

  func hasEvent(_ found: Recognition) -> Bool { found.isClaimed && tables.message(found.slot).routine != .noise }

  func level(of found: Recognition) -> Level? { found.level < 0 ? nil : levels[found.component][Int(found.level)] }

  func rule(of slot: Int32) -> Rule {
    if let known = rules[Int(slot)] { return known }
    let entry = catalogue.tables.message(slot)
    let component = catalogue.components[Int(entry.component)]
    let rule = Rule(component.messages[Int(entry.index)], of: component.component, &patterns)
    rules[Int(slot)] = rule
    return rule
  }

  func matches(_ slot: Int32, _ text: Span<UInt8>) -> Bool {
    guard let pattern = rules[Int(slot)]?.pattern ?? rule(of: slot).pattern else { return true }
    return patterns.match(pattern, in: text) == .matched
  }

  func isFixed(_ slot: Int32, on symbols: Span<UInt8>, hasIdentifiers: Bool) -> Bool {
    guard let pattern = rule(of: slot).message.pattern else { return true }
    return bounds.isFixed(pattern, number: Int(slot), on: symbols, hasIdentifiers: hasIdentifiers)
  }

  /// What `reading` finds in one line of a shape; nil unless each message that it looks up is the same in all its lines.
  func proving<Result>(_ bytes: [UInt8], _ proof: ShapeProof, _ reading: (LineText) -> Result) -> Result? {
    let result: Result = bytes.withLine { line in
      (provenLine, searches) = (line, [])
      defer { provenLine = nil }
      return reading(line)
    }
    return searches.allSatisfy { proof.isFixed($0, self) } ? result : nil
  }

  private func noteSearch(of group: Int, in text: LineText, of line: LineText) {
    let start: Int = line.offset(of: text)
    let isInside: Bool = start >= 0 && start <= line.count - text.count
    searches.append(MessageSearch(group: group, text: isInside ? start..<start + text.count : nil))
  }

  /// 0 for a message without a pattern.
  func lengthOfMatch(of rule: Rule, in text: LineText) -> Int {
    guard let pattern = rule.pattern, patterns.match(pattern, in: text.bytes.span) == .matched else { return 0 }
    return patterns.capture(0)?.upperBound ?? 0
  }

  func captures(of rule: Rule, in text: LineText, _ body: (Field, LineText) -> Void) {
    guard !rule.captures.isEmpty, let pattern = rule.pattern, patterns.match(pattern, in: text.bytes.span) == .matched
    else { return }
    for (field, group) in rule.captures {
      if let range = patterns.capture(group), !range.isEmpty { body(field, text.part(range)) }
    }
  }
}
