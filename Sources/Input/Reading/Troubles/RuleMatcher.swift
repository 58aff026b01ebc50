import CByteScan
import Model

/// Finds the parts of rules that a line fulfils.
final class RuleMatcher {
  private let catalogue: ParserCatalogue
  private let dispatcher: Dispatcher
  /// Decoded on first use.
  private var ofSigns: [Int32: RuleMatch] = [:]
  private var ofMessages: [Int: [RuleMatch]] = [:]
  /// The last line of each message, which a loop repeats word for word.
  private var latest: [Int32: (head: Int, level: Int32, text: [UInt8], matches: [RuleMatch])] = [:]
  private var found = [Int32](repeating: 0, count: Int(MOST_SIGNS))
  private let server: Int?
  let hasUsersSigns: Bool
  /// The programs whose output gets into each other's logs without a head.
  let nodeScope: UInt64

  init(_ catalogue: ParserCatalogue, _ dispatcher: Dispatcher) {
    self.catalogue = catalogue
    self.dispatcher = dispatcher
    let roles = catalogue.components.map(\.component.role)
    server = roles.firstIndex(of: .server)
    hasUsersSigns = catalogue.tables.lists.has_users_signs != 0
    nodeScope = roles.indices.reduce(0) { [.agent, .server].contains(roles[$1]) ? $0 | program_scope(Int32($1)) : $0 }
  }

  private var tables: ParserTables { catalogue.tables }

  /// `programs` are those that may have written it.
  func matches(
    of record: Recognition,
    _ line: LineText,
    programs: UInt64,
    kind: EventKind? = nil,
    fields: Fields = Fields()
  ) -> [RuleMatch] {
    // In an object, and for a user's rules, more than the message counts.
    guard kind != nil, !hasUsersSigns, record.head < 0 || tables.head(record.head).steps.count > 0,
      record.text.count <= SIGN_REACH
    else {
      return search(record, line, programs, kind, fields)
    }
    if let last = latest[record.slot], last.level == record.level, last.head == record.head,
      last.text.count == record.text.count,
      memcmp(last.text, record.text.start, last.text.count) == 0
    {
      return last.matches
    }
    let matches = search(record, line, programs, kind, fields)
    latest[record.slot] = (record.head, record.level, Array(record.text.bytes), matches)
    return matches
  }

  private func search(_ record: Recognition, _ line: LineText, _ programs: UInt64, _ kind: EventKind?, _ fields: Fields)
    -> [RuleMatch]
  {
    let named = record.isClaimed ? matches(ofMessage: record.slot, kind: kind, fields: fields) : []
    let role = record.head < 0 ? nil : catalogue.components[record.component].component.role
    // The other cells of a server's record hold a client's statement.
    let isCell = role == .server && tables.head(record.head).steps.count == 0
    let level = isCell && record.level >= 0 ? catalogue.components[record.component].levels[Int(record.level)].word : ""
    let plain = isCell ? PaddedText(Array("\(level):  ".utf8) + record.text.bytes.prefix(Int(SIGN_REACH))) : nil
    defer { withExtendedLifetime(plain) {} }
    let own = signs(in: plain?.text ?? line, message: record.text, programs | SCOPE_REASONS | SCOPE_GRAVE_REASONS)
    let further =
      own
      + (role == .server || record.isClaimed && tables.message(record.slot).component == server ?? -1
        ? [] : quoted(in: record.text))
    return further.isEmpty ? named : named + further
  }

  func usersMatches(of record: Recognition, _ line: LineText, programs: UInt64) -> [RuleMatch] {
    hasUsersSigns ? signs(in: line, message: record.text, programs).filter(\.rule.isUsers) : []
  }

  /// As `may_be_trouble` in line_run.c, without the signs: whether a line is looked at in any case, or only searched.
  func attention(to record: Recognition) -> (isNoticed: Bool, scope: UInt64) {
    let level = UInt64(1) << (record.level & 63)
    let scope = program_scope(Int32(record.component)) | SCOPE_GRAVE_REASONS
    guard record.isClaimed else {
      let group: table_group = tables.item(record.component, of: tables.lists.groups)
      return (group.noticed_levels & level != 0, scope | SCOPE_REASONS)
    }
    let message = tables.message(record.slot)
    return (message.noticed_levels & level != 0, message.searched_levels & level == 0 ? 0 : scope)
  }

  func hasSign(_ record: Recognition, _ line: LineText, _ scope: UInt64) -> Bool {
    let text = tables.head(record.head).steps.count == 0 ? record.text : with_level(line.start, record.text)
    return scope != 0 && tables.lend { has_sign($0, text, record.text.start, scope) }
  }

  private func matches(ofMessage slot: Int32, kind: EventKind? = nil, fields: Fields = Fields()) -> [RuleMatch] {
    let key = Int(slot) * (EventKind.count + 1) + (kind?.number ?? EventKind.count)
    let all =
      ofMessages[key]
      ?? {
        let ofKind: [Int32] =
          kind.map { tables.items(of: tables.item($0.number, of: tables.lists.event_rules)) } ?? []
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
    let count = catalogue.tables.lend { signs_find($0, line, message.start, scope, &found, Int(MOST_SIGNS)) }
    return (0..<count).map { index in
      if let known = ofSigns[found[index]] { return known }
      let sign: table_sign = tables.item(Int(found[index]), of: tables.lists.signs)
      let (rule, position) = (rule(sign.rule), Int(sign.position))
      let match = RuleMatch(rule, number: Int(sign.rule), part: position < rule.signs.count ? .sign(position) : .end)
      ofSigns[found[index]] = match
      return match
    }
  }

  /// The best rule for an error of PostgreSQL inside a text.
  private func quoted(in text: LineText) -> [RuleMatch] {
    guard let server, let start = quoted_error(text) else { return [] }
    let error = LineText(start: start, end: text.end)
    let word = error.bytes.prefix { $0 != .colon }
    let level = catalogue.components[server].levels.firstIndex { $0.word.utf8.elementsEqual(word) }
    let message = error.part(error.bytes.dropFirst(word.count + 1).drop(while: \.isBlank).startIndex..<error.count)
    let slot =
      level.map { dispatcher.first(of: server, claiming: message, level: 1 << UInt64($0)) }
      ?? dispatcher.first(of: catalogue.components.count, claiming: error)
    let named = slot == Dispatcher.none ? [] : matches(ofMessage: slot)
    let all = named + signs(in: error, message: message, program_scope(Int32(server)))
    guard let best = all.whole.first else { return [] }
    return all.filter { $0.number == best.number }.map { match in
      var rule = match.rule
      if rule.says.isEmpty { rule.says = dispatcher.rule(of: slot).message.meaning }
      return RuleMatch(rule, number: match.number, part: match.part, isQuoted: true)
    }
  }

  private func rule(_ number: Int32) -> TroubleRule { catalogue.troubles[Int(number)].rule }
}
