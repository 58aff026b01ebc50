import CByteScan
import Model

/// Finds a text's message, and runs the patterns for which `line_message.c` calls back.
final class Dispatcher {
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
  private let isExhaustive: Bool
  private var rules: [Rule?]
  private var patterns: PatternSet

  static let none = Int32(NO_MESSAGE)

  /// `isExhaustive` tries every pattern in turn, without the JIT compiler.
  init(_ catalogue: ParserCatalogue, isExhaustive: Bool) {
    self.catalogue = catalogue
    self.isExhaustive = isExhaustive
    rules = Array(repeating: nil, count: Int(catalogue.tables.lists.messages.count))
    patterns = PatternSet(isNative: !isExhaustive)
  }

  func lend<Result>(to body: (line_parsers) -> Result) -> Result {
    var parsers = line_parsers()
    parsers.patterns = Unmanaged.passUnretained(self).toOpaque()
    parsers.matches = { dispatcher, slot, text in
      dispatcher.map { Unmanaged<Dispatcher>.fromOpaque($0)._withUnsafeGuaranteedRef { $0.matches(slot, text) } }
        ?? false
    }
    return catalogue.tables.lend { tables in
      parsers.tables = tables
      return body(parsers)
    }
  }

  /// The slot of the group's first matching message, or `none`; `level` and `head` are single bits.
  func first(of number: Int, claiming text: LineText, level: UInt64 = .max, head: UInt64 = .max) -> Int32 {
    var group: table_group = catalogue.tables.item(number, of: catalogue.tables.lists.groups)
    return lend { parsers in
      var parsers = parsers
      guard isExhaustive else { return message_find(&parsers, &group, text, level, head) }
      let slots = group.first_slot..<group.first_slot + group.slot_count
      return slots.first { message_accepts(parsers.tables, $0, level, head) && matches($0, text) }
        ?? Self.none
    }
  }

  func rule(of slot: Int32) -> Rule {
    if let known = rules[Int(slot)] { return known }
    let entry = catalogue.tables.message(slot)
    let component = catalogue.components[Int(entry.component)]
    let rule = Rule(component.messages[Int(entry.index)], of: component.component, &patterns)
    rules[Int(slot)] = rule
    return rule
  }

  private func matches(_ slot: Int32, _ text: LineText) -> Bool {
    (rules[Int(slot)]?.pattern ?? rule(of: slot).pattern).map { patterns.match($0, in: text.bytes.span) == .matched }
      ?? true
  }

  func captures(of rule: Rule, in text: LineText, _ body: (Field, LineText) -> Void) {
    guard !rule.captures.isEmpty, let pattern = rule.pattern, patterns.match(pattern, in: text.bytes.span) == .matched
    else { return }
    for (field, group) in rule.captures {
      if let range = patterns.capture(group), !range.isEmpty { body(field, text.part(range)) }
    }
  }
}
