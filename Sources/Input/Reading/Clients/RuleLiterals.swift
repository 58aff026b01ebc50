import Algorithms
import Model

/// The literals without which no message has an event and no rule fits, wherever in a line they stand.
///
/// A line without any of them means nothing to the parsers, whatever its head is.
final class RuleLiterals {
  private struct Entry {
    /// Eight bytes of a literal; 0 for an empty place.
    var key: UInt64 = 0
    /// The literal's first eight bytes, which tell most literals with the same key apart.
    var beginning: UInt64 = 0
    /// In `longLiterals`.
    var literal: Int32 = 0
    /// Where the key begins in the literal.
    var shift: Int32 = 0
  }

  /// Those of the traits, and the rules' literals that are too short for `entries`.
  private let shortLiterals: LiteralSearch
  private var longLiterals: [[UInt8]] = []
  /// An open hash table.
  ///
  /// Each literal is in it with `step` shifts in a row, so that a search can advance by so many bytes.
  private var entries: [Entry] = Array(repeating: Entry(), count: 1 << tableBits)
  private var filter = KeyFilter()
  /// The groups that every line is taken to have, as one of their messages needs no literal.
  private var unconditional: Groups = 0

  typealias Groups = LiteralSearch.Groups

  /// What the literals in a line leave possible.
  enum Need {
    /// No message and no rule fits it.
    case nothing
    /// It has no sign and no words of a driver, but its level may make it a remark or an event.
    case head
    case everything
  }

  private static var level: Groups { TraitFinder.firstSpareGroup }
  /// The group of the literals that may matter behind any head.
  ///
  /// Those above it are of one group of messages each.
  private static var certain: Groups { level << 1 }
  private static var mostGroups: Int { certain.leadingZeroBitCount }

  /// Making the tables takes as long as reading so many lines without them.
  static let fewestLines: Int = 1000
  private static var tableBits: Int { 16 }
  private static var step: Int { 4 }
  private static var keyLength: Int { 8 }
  /// The words that make a line worth a remark, or show a server's head, whatever its message is.
  private static let levels: [String] = [
    "warn", "error", " err ", " wrn ", " ftl ", "fatal", "panic", "critical", "alert", "emerg", "log:  ", "traceback (",
  ]

  init(_ catalogue: ParserCatalogue, besides traits: [(text: [UInt8], group: Groups)]) {
    let tables: ParserTables = catalogue.tables
    var texts: [[UInt8]: Groups] = [:]
    var words: [String] = []
    let groups: [TableGroup] = tables.items(of: tables.lists.groups)
    for (number, group) in groups.enumerated() {
      let literals: [TableLiteral] =
        tables.items(of: group.beginnings.literals) + tables.items(of: group.inner.literals)
      for literal in literals where Self.matters(literal.owner, catalogue) {
        texts[tables.items(of: literal.text), default: 0] |= Self.group(ofMessages: number)
      }
      for slot: Int32 in tables.items(of: group.unconditional) where tables.message(slot).routine != .noise {
        let message: TableMessage = tables.message(slot)
        let levels: [String] = catalogue.components[Int(message.component)].messages[Int(message.index)].levels
        words += levels.map { " \($0) " }
        if levels.isEmpty { unconditional |= Self.group(ofMessages: number) }
      }
    }
    for sign: TableSign in tables.items(of: tables.lists.signs) {
      texts[tables.items(of: sign.longest), default: 0] |= Self.certain
    }
    let (short, long) = texts.partitioned { $0.key.count >= Self.keyLength + Self.step - 1 }
    let fits: Bool = long.count * Self.step < entries.count / 2 && groups.count <= Self.mostGroups
    if !fits || short.contains(where: { $0.key.count < TraitDefinition.shortestLiteral }) {
      unconditional = Self.certain
    }
    let searched = short.filter { $0.key.count >= TraitDefinition.shortestLiteral }.map {
      (text: $0.key, group: $0.value)
    }
    let levels = Self.levels.map { (text: Array($0.utf8), group: Self.level) }
    shortLiterals = LiteralSearch(traits + searched + levels + words.map { (Array($0.utf8), Self.level) })
    for (text, _) in long where fits { add(text) }
  }

  private static func group(ofMessages number: Int) -> Groups { certain << (1 + number) }

  /// Noise shows nothing, unless a rule names it or it shows which program writes the source.
  private static func matters(_ slot: Int32, _ catalogue: ParserCatalogue) -> Bool {
    let message: TableMessage = catalogue.tables.message(slot)
    let role: ComponentRole = catalogue.components[Int(message.component)].component.role
    return message.routine != .noise || message.rules.count > 0 || [.proxy, .operation, .client].contains(role)
  }

  /// The traits' literals in a line, and how much of the parsers it needs.
  ///
  /// Short literals such as `GET /` stand in many lines, so they count only where `mayFit` their group of messages.
  func search(_ line: LineText, mayFit: (Int) -> Bool) -> (traits: LiteralSearch.Hits, need: Need) {
    var traits: LiteralSearch.Hits = shortLiterals.hits(in: line.bytes.span)
    let groups: Groups = traits.groups | unconditional
    traits.groups = groups & (Self.level - 1) | TraitFinder.unconditional
    guard groups & Self.certain == 0, !hasLongLiteral(in: line) else { return (traits, .everything) }
    var ofMessages: Groups = groups >> (Self.certain.trailingZeroBitCount + 1)
    while ofMessages != 0 {
      if mayFit(ofMessages.trailingZeroBitCount) { return (traits, .everything) }
      ofMessages &= ofMessages - 1
    }
    return (traits, groups & Self.level == 0 ? .nothing : .head)
  }

  /// The keys are from the middle of the text, as many begin alike.
  private func add(_ text: [UInt8]) {
    let first: Int = (text.count - Self.keyLength - Self.step + 1) / 2
    for shift in first..<first + Self.step {
      let key: UInt64 = text[shift..<shift + Self.keyLength].reversed().reduce(0) { $0 << 8 | UInt64($1) }
      filter.insert(key)
      var place: Int = Self.place(of: key)
      while entries[place].key != 0 { place = (place + 1) % entries.count }
      entries[place] = Entry(
        key: key,
        beginning: text.span.word(at: 0),
        literal: Int32(longLiterals.count),
        shift: Int32(shift)
      )
    }
    longLiterals.append(text)
  }

  private func hasLongLiteral(in line: LineText) -> Bool {
    let words: [UInt64] = filter.words
    let keys: Span<UInt64> = words.span
    var position = 0
    while position + Self.keyLength <= line.count {
      let key: UInt64 = line.bytes.span.word(at: position)
      if KeyFilter.mayContain(key, in: keys), hasLiteral(withKey: key, at: position, in: line) { return true }
      position += Self.step
    }
    return false
  }

  @inline(never)
  private func hasLiteral(withKey key: UInt64, at position: Int, in line: LineText) -> Bool {
    var place: Int = Self.place(of: key)
    while case let entry = entries[place], entry.key != 0 {
      let start: Int = position - Int(entry.shift)
      if entry.key == key, line.bytes.span.word(at: start) == entry.beginning {
        let literal: [UInt8] = longLiterals[Int(entry.literal)]
        if line.bytes.span.has(literal.span, at: start) { return true }
      }
      place = (place + 1) & (entries.count - 1)
    }
    return false
  }

  @inline(__always)
  private static func place(of key: UInt64) -> Int { Int((key &* 0xC2B2_AE3D_27D4_EB4F) >> UInt64(64 - tableBits)) }
}
