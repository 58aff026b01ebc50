import Model

/// Looks up the messages of the clients' parser, wherever in a line they stand.
struct ClientWords {
  /// The component with the errors of drivers.
  let component: Int
  /// The messages for attempts that only their traits show.
  let succeeded: Int32
  let failed: Int32
  let unreached: Int32

  /// The bit of no level word and of no head.
  private static let neither: UInt64 = 1 << 63

  /// Nil without the bundled parsers.
  init?(_ catalogue: ParserCatalogue) {
    guard let index = catalogue.components.firstIndex(where: { $0.component.name == "client" }) else { return nil }
    let (tables, client) = (catalogue.tables, catalogue.components[index])
    let group = tables.group(index)
    func slot(named name: String) -> Int32 {
      (group.firstSlot..<group.firstSlot + group.slotCount).last {
        client.messages[Int(tables.message($0).index)].name == name
      } ?? Dispatcher.none
    }
    component = index
    (succeeded, failed, unreached) = (slot(named: "succeeded"), slot(named: "failed"), slot(named: "unreached"))
  }

  /// A driver's error or psql's answer.
  func message(in line: LineText, _ dispatcher: Dispatcher) -> Int32? {
    let slot = dispatcher.first(of: component, claiming: line, level: Self.neither, head: Self.neither)
    return slot == Dispatcher.none ? nil : slot
  }

  func hasMessage(in line: LineText, hasInnerLiteral: Bool, _ dispatcher: Dispatcher) -> Bool {
    dispatcher.hasMessage(of: component, claiming: line, hasInnerLiteral: hasInnerLiteral, accepting: Self.neither)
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
    guard found.component >= 0, found.isClaimed || role(of: found.component) == .server else { return false }
    let rule: Dispatcher.Rule? = found.isClaimed ? dispatcher.rule(of: found.slot) : nil
    let event: EventKind? = rule?.kind
    switch role(of: found.component) {
    case .server:
      return found.processID != nil
        || found.level >= 0 && catalogue.components[found.component].levels[Int(found.level)].word == "LOG"
    case .agent, .dcs, .pooler: return found.head >= 0 && event != nil && rule?.hasPattern == true
    case .proxy: return found.isClaimed
    case .operation: return rule?.component.name == "failscope"
    case .runtime: return false
    case .client:
      if let rule, event != nil, rule.message.rank < 0 { return true }
      guard event == .clientWriteSucceeded || event == .clientReadSucceeded else { return false }
      let fields = fields(of: found, line)
      return fields[.rowID] != nil || fields[.total] != nil
    }
  }
}
