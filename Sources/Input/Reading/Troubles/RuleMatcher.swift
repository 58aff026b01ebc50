import Model

/// Finds the parts of rules that a line fulfils.
final class RuleMatcher {
  private let catalogue: ParserCatalogue
  private let tables: ParserTables
  let dispatcher: Dispatcher
  /// Decoded on first use.
  private var ofSigns: [Int32: RuleMatch] = [:]
  private var ofMessages: [Int: [RuleMatch]] = [:]
  private let server: Int?
  let hasUsersSigns: Bool
  /// The programs whose output gets into each other's logs without a head.
  let nodeScope: UInt64

  init(_ catalogue: ParserCatalogue, _ dispatcher: Dispatcher) {
    (self.catalogue, tables) = (catalogue, catalogue.tables)
    self.dispatcher = dispatcher
    let roles: [ComponentRole] = dispatcher.roles
    server = roles.firstIndex(of: .server)
    hasUsersSigns = catalogue.tables.lists.hasUsersSigns
    nodeScope = roles.indices.reduce(0) {
      [.agent, .server].contains(roles[$1]) ? $0 | SignScope.program(Int32($1)) : $0
    }
  }

  /// `programs` are those that may have written it.
  func matches(
    of record: Recognition,
    _ line: LineText,
    programs: UInt64,
    kind: EventKind? = nil,
    fields: Fields = Fields()
  ) -> [RuleMatch] {
    let named = record.isClaimed ? matches(ofMessage: record.slot, kind: kind, fields: fields) : []
    let role = record.head < 0 ? nil : dispatcher.roles[record.component]
    let own: [RuleMatch] =
      record.facts.mayHaveSigns ? signs(of: record, line, programs, isOfServer: role == .server) : []
    let isOfServer: Bool = role == .server || record.isClaimed && tables.message(record.slot).component == server ?? -1
    let quoted: [RuleMatch] = record.facts.mayQuoteError && !isOfServer ? quoted(in: record.text) : []
    return own.isEmpty && quoted.isEmpty ? named : named + own + quoted
  }

  private func signs(of record: Recognition, _ line: LineText, _ programs: UInt64, isOfServer: Bool) -> [RuleMatch] {
    // The other cells of a server's record hold a client's statement.
    let isCell = isOfServer && tables.head(record.head).isRecord
    let level = isCell && record.level >= 0 ? catalogue.components[record.component].levels[Int(record.level)].word : ""
    let plain = isCell ? OwnedText(Array("\(level):  ".utf8) + record.text.bytes.prefix(TableSign.reach)) : nil
    defer { withExtendedLifetime(plain) {} }
    return signs(in: plain?.text ?? line, message: record.text, programs | SignScope.reasons | SignScope.graveReasons)
  }

  func usersMatches(of record: Recognition, _ line: LineText, programs: UInt64) -> [RuleMatch] {
    guard hasUsersSigns, record.facts.mayHaveSigns else { return [] }
    return signs(in: line, message: record.text, programs).filter(\.rule.isUsers)
  }

  func hasSign(_ record: Recognition, _ line: LineText, _ scope: UInt64) -> Bool {
    guard record.facts.mayHaveSigns else { return false }
    let text = tables.head(record.head).isRecord ? record.text : line
    return tables.hasSign(inMessageAt: text.offset(of: record.text), of: text.bytes.span, scope: scope)
  }

  private func matches(ofMessage slot: Int32, kind: EventKind? = nil, fields: Fields = Fields()) -> [RuleMatch] {
    let key = Int(slot) * (EventKind.count + 1) + (kind?.number ?? EventKind.count)
    let all =
      ofMessages[key]
      ?? {
        let ofKind: [Int32] =
          kind.map { tables.items(of: tables[tables.lists.eventRules, $0.number]) } ?? []
        let program = dispatcher.rule(of: slot).component.name
        let all = (tables.items(of: tables.message(slot).rules) + ofKind).map {
          RuleMatch(rule($0), number: Int($0), part: .message)
        }
        .filter { $0.rule.programs.isEmpty || $0.rule.programs.contains(program) }
        ofMessages[key] = all
        return all
      }()
    guard all.indices.contains(where: { !all[$0].rule.conditions.isEmpty }) else { return all }
    return all.filter { $0.rule.conditions.allSatisfy { field, values in fields[field].map(values.contains) ?? false } }
  }

  private func signs(in line: LineText, message: LineText, _ scope: UInt64) -> [RuleMatch] {
    tables.signs(in: line.bytes.span, message: line.offset(of: message), scope: scope).map { number in
      if let known = ofSigns[number] { return known }
      let sign: TableSign = tables[tables.lists.signs, Int(number)]
      let (rule, position) = (rule(sign.rule), Int(sign.position))
      let match = RuleMatch(rule, number: Int(sign.rule), part: position < rule.signs.count ? .sign(position) : .end)
      ofSigns[number] = match
      return match
    }
  }

  /// The best rule for an error of PostgreSQL inside a text.
  private func quoted(in text: LineText) -> [RuleMatch] {
    guard let server, let start = text.bytes.span.quotedError else { return [] }
    let error = text.part(start..<text.count)
    let word = error.bytes.prefix { $0 != .colon }
    let level = catalogue.components[server].levels.firstIndex { $0.word.utf8.elementsEqual(word) }
    let message = error.part(error.bytes.dropFirst(word.count + 1).drop(while: \.isBlank).startIndex..<error.count)
    let slot =
      level.map { dispatcher.first(of: server, claiming: message, level: 1 << UInt64($0)) }
      ?? dispatcher.first(of: catalogue.components.count, claiming: error)
    let named = slot == Dispatcher.none ? [] : matches(ofMessage: slot)
    let all = named + signs(in: error, message: message, SignScope.program(Int32(server)))
    guard let best = all.whole.first else { return [] }
    return all.filter { $0.number == best.number }.map { match in
      var rule = match.rule
      if rule.says.isEmpty { rule.says = dispatcher.rule(of: slot).message.meaning }
      return RuleMatch(rule, number: match.number, part: match.part, isQuoted: true)
    }
  }

  private func rule(_ number: Int32) -> TroubleRule { catalogue.troubles[Int(number)].rule }
}
