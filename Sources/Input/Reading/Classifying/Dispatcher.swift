import Model

/// Finds a text's message, and runs the patterns that the search by literals asks for.
final class Dispatcher: MessagePatterns {
  /// A message's definition, decoded on first use.
  final class Rule {
    let message: MessageDefinition
    /// Stored, so that all events share one string.
    let id: String
    let component: Component
    /// The pattern's index, and its groups that are fields.
    fileprivate let pattern: Int?
    fileprivate let captures: [(field: Field, group: Int)]

    fileprivate init(_ message: MessageDefinition, of component: Component, _ patterns: inout PatternSet) {
      (self.message, id) = (message, message.id)
      self.component = component
      pattern = message.pattern.map { patterns.add($0) }
      let groups = pattern.map { patterns.captures(of: $0) } ?? []
      captures = groups.compactMap { name, group in Field(rawValue: name).map { ($0, group) } }
    }
  }

  private let catalogue: ParserCatalogue
  private let tables: ParserTables
  private let isExhaustive: Bool
  private var rules: [Rule?]
  private var patterns: PatternSet

  static let none = TableMessage.noSlot

  /// `isExhaustive` tries every pattern in turn, without the JIT compiler.
  init(_ catalogue: ParserCatalogue, isExhaustive: Bool) {
    (self.catalogue, tables) = (catalogue, catalogue.tables)
    self.isExhaustive = isExhaustive
    rules = Array(repeating: nil, count: catalogue.tables.lists.messages.count)
    patterns = PatternSet(isNative: !isExhaustive)
  }

  /// The slot of the group's first matching message, or `none`; `level` and `head` are single bits.
  func first(of number: Int, claiming text: LineText, level: UInt64 = .max, head: UInt64 = .max) -> Int32 {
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
      return tables.hasMessageWithPrefix(of: number, in: text.bytes.span, level: bits, head: bits, self)
    }
    return first(of: number, claiming: text, level: bits, head: bits) != Self.none
  }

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
