import CByteScan
import Model

/// Looks up what the parser files know of a client's line, wherever in the line it stands.
struct ClientWords {
  /// The component with the errors of drivers.
  let component: Int
  var stamps = StampReader()
  private var known: [LineTemplate: [Trait: String]] = [:]
  private var slots: [EventKind: Int32] = [:]

  private static let mostTemplates = 1024
  /// The bit of no level word and of no head.
  private static let neither: UInt64 = 1 << 63

  /// Nil without the bundled parsers.
  init?(_ catalogue: ParserCatalogue) {
    guard let index = catalogue.components.firstIndex(where: { $0.component.name == "client" }) else { return nil }
    component = index
  }

  mutating func traits(of line: LineText, _ template: LineTemplate, _ finder: inout TraitFinder) -> [Trait: String] {
    if let traits = known[template], traits[.goodTotal] == nil { return traits }
    if known.count >= Self.mostTemplates { known = [:] }
    let traits = finder.clientTraits(of: line.string(limit: 1024))
    known[template] = traits
    return traits
  }

  /// A driver's error or psql's answer.
  func message(in line: LineText, _ dispatcher: Dispatcher) -> Int32? {
    let slot = dispatcher.first(of: component, claiming: line, level: Self.neither, head: Self.neither)
    return slot == Dispatcher.none ? nil : slot
  }

  /// The message for an attempt in a client's own words.
  mutating func slot(for kind: EventKind, _ recognizer: borrowing Recognizer) -> Int32 {
    if let known = slots[kind] { return known }
    let (tables, messages) = (recognizer.catalogue.tables, recognizer.catalogue.components[component].messages)
    let group: table_group = tables.item(component, of: tables.lists.groups)
    slots[kind] = (group.first_slot..<group.first_slot + group.slot_count).last {
      messages[Int(tables.message($0).index)].event == kind
    }
    return slots[kind] ?? Dispatcher.none
  }
}

extension TraitFinder {
  mutating func clientTraits(of text: String) -> [Trait: String] {
    traits(of: .clientFailed, fields: Fields(), text: text)
  }
}

extension Recognizer {
  /// Whether a line shows that its source has a parser: it is a program of the cluster, or a client that numbers rows.
  ///
  /// Heads prove nothing, as applications use the loggers of Patroni and etcd, and psql repeats a server's errors.
  mutating func showsKnownProgram(_ found: Recognition, _ line: LineText) -> Bool {
    guard found.component >= 0, case let component = catalogue.components[found.component] else { return false }
    let message = found.isClaimed ? dispatcher.rule(of: found.slot).message : nil
    switch component.component.role {
    case .server:
      return found.processID != nil || found.level >= 0 && component.levels[Int(found.level)].word == "LOG"
    case .agent, .dcs, .pooler: return found.head >= 0 && message?.pattern != nil && message?.event != nil
    case .proxy: return found.isClaimed
    case .operation: return component.component.name == "failscope" && found.isClaimed
    case .runtime: return false
    case .client:
      if let message, message.event != nil, message.rank < 0 { return true }
      guard let message, message.event == .clientWriteSucceeded || message.event == .clientReadSucceeded else {
        return false
      }
      let fields = fields(of: found, line)
      return fields[.rowID] != nil || fields[.total] != nil
    }
  }
}
