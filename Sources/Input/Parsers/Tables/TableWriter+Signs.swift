import Vocabulary

extension TableWriter {
  mutating func addSigns(of rules: [TroubleRule], _ components: [CatalogueComponent], to lists: inout TableDirectory) {
    var (signs, unindexed): ([TableSign], [Int32]) = ([], [])
    var keys: [(bucket: Int, key: SignKey)] = []
    var ofEvents = [[Int32]](repeating: [], count: EventKind.count)
    for (number, rule) in rules.enumerated() {
      for kind in rule.events { ofEvents[kind.number].append(Int32(number)) }
      let scope = Self.scope(of: rule, components)
      for (position, text) in (rule.signs + [rule.until]).enumerated() {
        for alternative in text.parts(between: " | ") {
          let isAnchored = alternative.hasPrefix("^")
          let fragments = String(alternative.dropFirst(isAnchored ? 1 : 0)).parts(between: " … ").map { Array($0.utf8) }
          guard let longest = fragments.max(by: { $0.count < $1.count }) else { continue }
          let own = Self.keys(of: longest, sign: signs.count)
          if own.isEmpty { unindexed.append(Int32(signs.count)) }
          keys += own
          let texts = fragments.map { add($0) }
          var sign = TableSign()
          (sign.fragments, sign.longest) = (add(texts), texts[fragments.firstIndex(of: longest) ?? 0])
          (sign.scope, sign.rule, sign.position, sign.isAnchored) = (
            scope, Int32(number), Int16(clamping: position), isAnchored
          )
          signs.append(sign)
          if rule.isUsers { lists.hasUsersSigns = true }
        }
      }
    }
    var starts = [Int32](repeating: 0, count: keys.isEmpty ? 0 : SignKey.buckets + 1)
    for (bucket, _) in keys { starts[bucket + 1] += 1 }
    for index in starts.indices.dropFirst() { starts[index] += starts[index - 1] }
    lists.signs = add(signs)
    lists.signKeys = add(keys.sorted { $0.bucket < $1.bucket }.map(\.key))
    lists.signStarts = add(starts)
    lists.unindexedSigns = add(unindexed)
    let eventRules = ofEvents.map { add($0) }
    lists.eventRules = add(eventRules)
  }

  /// From the middle of the text, as many begin alike; none if it is too short.
  private static func keys(of text: [UInt8], sign: Int) -> [(bucket: Int, key: SignKey)] {
    let spare = text.count - (SignKey.length + SignKey.step - 1)
    guard spare >= 0, let sign = UInt16(exactly: sign) else { return [] }
    let first = min(spare * 2 / 3, 1000)
    return (first..<first + SignKey.step).map {
      (
        LiteralIndex.bucket(of: text.word(from: $0), among: SignKey.buckets),
        SignKey(sign: sign, shift: UInt16($0), beginning: UInt32(truncatingIfNeeded: text.word(from: 0)))
      )
    }
  }

  private static func scope(of rule: TroubleRule, _ components: [CatalogueComponent]) -> UInt64 {
    if rule.isReason { return rule.severity == .critical ? SignScope.graveReasons : SignScope.reasons }
    let named = components.indices.filter { rule.programs.contains(components[$0].component.name) }
    let programs = rule.programs.isEmpty ? SignScope.programs : named.reduce(0) { $0 | SignScope.program(Int32($1)) }
    return programs | (rule.isUsers ? SignScope.users : 0)
  }
}

/// The rules that name each message.
struct MessageRules {
  private let rules: [TroubleRule]
  private var named: [String: [Int32]] = [:]
  private var ofMeaning: [[String]: [Int32]] = [:]

  init(_ rules: [TroubleRule], _ components: [CatalogueComponent]) {
    self.rules = rules
    for (number, rule) in rules.enumerated() {
      for id in rule.messageIDs { named[id, default: []].append(Int32(number)) }
    }
    for message in components.flatMap(\.messages).reversed() {
      if let own = named[message.id] { ofMeaning[[message.component, message.meaning]] = own }
    }
  }

  /// A translation has the meaning of its original, and gets its rules.
  func numbers(of message: MessageDefinition) -> [Int32] {
    named[message.id] ?? ofMeaning[[message.component, message.meaning]] ?? []
  }

  /// At which levels a message without an event may tell of trouble: in any case, or if it has a sign.
  func levels(of message: MessageDefinition, _ component: CatalogueComponent) -> (noticed: UInt64, searched: UInt64) {
    guard message.event == nil else { return (0, 0) }
    let own = numbers(of: message).map { rules[Int($0)] }
    if own.contains(where: { $0.rank != .harmless && $0.signs.isEmpty }) { return (.max, 0) }
    let role = component.component.role
    let warnings = role.isOfCluster ? component.levelBits(from: .warning) : 0
    // Agents log little, and a traceback may follow even a harmless warning.
    if role == .agent { return (warnings, ~component.levelBits(from: .debug) | component.levelBits(from: .info)) }
    let isHarmless = message.rank < 0 || own.contains(where: \.signs.isEmpty)
    return (isHarmless ? 0 : warnings, role == .runtime || own.contains { !$0.signs.isEmpty } ? .max : warnings)
  }
}

extension CatalogueComponent {
  func levelBits(from least: Level) -> UInt64 {
    levels.indices.reduce(0) { levels[$1].level >= least ? $0 | 1 << UInt64($1 & 63) : $0 }
  }
}

extension String {
  /// As `split`, which is too slow for all signs at each start.
  func parts(between separator: String) -> [String] {
    let (bytes, mark) = (Array(utf8), Array(separator.utf8))
    var (start, parts) = (0, [String]())
    while start < bytes.count {
      let end = bytes.span.firstIndex(of: mark.span, from: start) ?? bytes.count
      if end > start { parts.append(String(decoding: bytes[start..<end], as: UTF8.self)) }
      start = end + mark.count
    }
    return parts
  }
}
