import Algorithms
import Model

/// The literals without which no message has an event and no rule fits, wherever in a line they stand.
///
/// A line without any of them means nothing to the parsers, whatever its head is.
final class RuleLiterals {
  /// Those of the traits, and the rules' literals that are too short for `longLiterals`.
  private let shortLiterals: LiteralSearch
  private let longLiterals: LongLiteralSearch
  /// The groups that every line is taken to have, as one of their messages needs no literal.
  private let unconditional: Groups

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
  /// Above it, each group of messages has one group for its prefixes and one for its inner literals.
  private static var certain: Groups { level << 1 }
  private static var mostGroups: Int { certain.leadingZeroBitCount / 2 }

  /// Making the tables takes as long as reading so many lines without them.
  static let fewestLines: Int = 1000
  /// The words that make a line worth a remark, or show a server's head, whatever its message is.
  private static let levels: [String] = [
    "warn", "error", " err ", " wrn ", " ftl ", "fatal", "panic", "critical", "alert", "emerg", "log:  ", "traceback (",
  ]

  init(_ catalogue: ParserCatalogue, besides traits: [LiteralSearch.Literal]) {
    let tables: ParserTables = catalogue.tables
    var texts: [[UInt8]: Groups] = [:]
    var (words, unconditional): ([String], Groups) = ([], 0)
    let groups: [TableGroup] = tables.items(of: tables.lists.groups)
    // Without a head, a prefix stands at the line's start, where it needs no search; only a proxy's may follow a time.
    let headless: Int = groups.count - 1
    unconditional |= Self.group(ofMessages: headless, isInner: false)
    for (number, group) in groups.enumerated() {
      for (index, isInner) in [(group.beginnings, false), (group.inner, true)] {
        // An index has each literal once for every shift.
        for literal in tables.items(of: index.literals) where literal.shift == 0 {
          let isAtStart: Bool = !isInner && number == headless && Self.role(of: literal.owner, catalogue) != .proxy
          guard !isAtStart, Self.matters(literal.owner, catalogue) else { continue }
          texts[tables.items(of: literal.text), default: 0] |= Self.group(ofMessages: number, isInner: isInner)
        }
      }
      for slot: Int32 in tables.items(of: group.unconditional) where tables.message(slot).routine != .noise {
        let message: TableMessage = tables.message(slot)
        let levels: [String] = catalogue.components[Int(message.component)].messages[Int(message.index)].levels
        words += levels.map { " \($0) " }
        if levels.isEmpty { unconditional |= Self.group(ofMessages: number, isInner: true) }
      }
    }
    for sign: TableSign in tables.items(of: tables.lists.signs) {
      texts[tables.items(of: sign.longest), default: 0] |= Self.certain
    }
    let (short, long) = texts.partitioned { $0.key.count >= LongLiteralSearch.shortestLiteral }
    let fits: Bool = groups.count <= Self.mostGroups
    if !fits || short.contains(where: { $0.key.count < TraitDefinition.shortestLiteral }) {
      unconditional = Self.certain
    }
    self.unconditional = unconditional
    var searched: [LiteralSearch.Literal] = traits
    for (text, group) in short where text.count >= TraitDefinition.shortestLiteral {
      searched.append(LiteralSearch.Literal(text, group: group, .exact))
    }
    searched += Self.levels.map { LiteralSearch.Literal($0.utf8, group: Self.level, .wordsInAnyCase) }
    searched += words.map { LiteralSearch.Literal($0.utf8, group: Self.level, .words) }
    shortLiterals = LiteralSearch(searched)
    longLiterals = LongLiteralSearch(long.map(\.key))
  }

  private static func group(ofMessages number: Int, isInner: Bool) -> Groups {
    certain << (1 + 2 * number + (isInner ? 1 : 0))
  }

  /// Noise shows nothing, unless a rule names it or it shows which program writes the source.
  private static func matters(_ slot: Int32, _ catalogue: ParserCatalogue) -> Bool {
    let message: TableMessage = catalogue.tables.message(slot)
    let showsProgram: Bool = [.proxy, .operation, .client].contains(role(of: slot, catalogue))
    return message.routine != .noise || message.rules.count > 0 || showsProgram
  }

  private static func role(of slot: Int32, _ catalogue: ParserCatalogue) -> ComponentRole {
    catalogue.components[Int(catalogue.tables.message(slot).component)].component.role
  }

  /// The traits' literals in a line, and how much of the parsers it needs.
  ///
  /// Short literals such as `GET /` stand in many lines, so they count only where `mayFit` their group of messages.
  func search(_ line: LineText, mayFit: (_ group: Int, _ hasInnerLiteral: Bool) -> Bool) -> (
    traits: LiteralSearch.Hits, need: Need
  ) {
    var traits: LiteralSearch.Hits = shortLiterals.hits(in: line.bytes.span)
    let groups: Groups = traits.groups | unconditional
    traits.groups = groups & (Self.level - 1) | TraitFinder.unconditional
    guard groups & Self.certain == 0, !longLiterals.occurs(in: line.bytes.span) else { return (traits, .everything) }
    var ofMessages: Groups = groups >> (Self.certain.trailingZeroBitCount + 1)
    while ofMessages != 0 {
      let place: Int = ofMessages.trailingZeroBitCount
      if mayFit(place / 2, !place.isMultiple(of: 2)) { return (traits, .everything) }
      ofMessages &= ofMessages - 1
    }
    return (traits, groups & Self.level == 0 ? .nothing : .head)
  }
}
