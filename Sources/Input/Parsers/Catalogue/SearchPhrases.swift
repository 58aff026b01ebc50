public import Vocabulary

/// Finds whole words that every match of a pattern contains, for a full-text index.
private struct PhraseFinder {
  private var rest: Substring

  init(_ pattern: String) { rest = pattern[...] }

  /// One of these is in each match of what stands before the next closing parenthesis.
  mutating func alternatives() -> [String] {
    var phrases = sequence()
    while rest.popFirst() == "|" { phrases += sequence() }
    return phrases
  }

  private mutating func sequence() -> [String] {
    var (choices, run, isCut) = ([[String]](), "", false)
    // A word that touches anything but a literal may go on.
    func end(isWhole: Bool) {
      var words = run.drop { isCut && $0.isOfWord }
      while !isWhole, words.last?.isOfWord == true { words.removeLast() }
      choices.append([words.withoutMargins])
      (run, isCut) = ("", true)
    }
    while let first = rest.first, first != "|", first != ")" {
      let (literal, group) = atom()
      let isRepeated = skipQuantifier()
      // Shippers escape quotes and brackets.
      if let literal, !isRepeated, !"\"\\<>&'".contains(literal) {
        run.append(literal)
        continue
      }
      end(isWhole: first == "$")
      if let group, !isRepeated { choices.append(group) }
    }
    end(isWhole: true)
    func rank(_ phrases: [String]) -> (Int, Int, Int) { (min(20, phrases.shortest), -phrases.count, phrases.shortest) }
    return choices.max { rank($0) < rank($1) } ?? []
  }

  private mutating func atom() -> (literal: Character?, group: [String]?) {
    switch rest.removeFirst() {
    case "\\": return (rest.popFirst().flatMap { $0.isOfWord ? nil : $0 }, nil)
    case "[":
      while let next = rest.popFirst(), next != "]" { if next == "\\" { rest = rest.dropFirst() } }
      return (nil, nil)
    case "(":
      let mark = rest.first == "?" ? rest.prefix { !":>=!)".contains($0) }.endIndex : nil
      let isRequired = mark.map { ":>".contains(rest[$0...].first ?? ")") } ?? true
      if let mark { rest = rest[mark...].dropFirst(isRequired ? 1 : 0) }
      let inner = alternatives()
      return (nil, isRequired ? inner : nil)
    case let other: return (".^$".contains(other) ? nil : other, nil)
    }
  }

  private mutating func skipQuantifier() -> Bool {
    let before = rest.startIndex
    if rest.first == "{", rest.dropFirst().first?.isNumber == true { rest = rest.drop { $0 != "}" }.dropFirst() }
    rest = rest.drop { "?*+".contains($0) }
    return rest.startIndex != before
  }
}

extension MessageDefinition {
  /// Each line of this message contains one of them; empty if its pattern has no telling words.
  public var searchPhrases: [String] {
    var finder = PhraseFinder(pattern ?? "")
    let found =
      [finder.alternatives(), contains.map { $0[...].withoutMargins }].max { $0.shortest < $1.shortest } ?? []
    return [found, literals.prefixes.map { String(decoding: $0, as: UTF8.self)[...].withoutMargins }].first {
      $0.shortest >= shortestPhrase
    } ?? []
  }
}

extension Character {
  fileprivate var isOfWord: Bool { isLetter || isNumber || self == "_" }
}

extension Substring {
  fileprivate var withoutMargins: String {
    lastIndex(where: \.isOfWord).map { String(self[...$0].drop { !$0.isOfWord }) } ?? ""
  }
}

extension [String] {
  fileprivate var shortest: Int { map(\.count).min() ?? 0 }
}

extension TroubleRule {
  /// Each line that shows the trouble by its signs contains one of them.
  public var searchPhrases: [String] {
    let alternatives: [Substring] = signs.first?.split(separator: " | ") ?? []
    return alternatives.compactMap { sign in
      // Shippers escape quotes and brackets.
      sign.split(whereSeparator: "…\"\\<>&'".contains).map(\.withoutMargins).max { $0.count < $1.count }
    }.filter { $0.count >= shortestPhrase }
  }

  /// Whether the lines of a message show the trouble whatever their text.
  public func isShown(by message: MessageDefinition) -> Bool {
    let isNamed: Bool = messageIDs.contains(message.id) || message.event.map(events.contains) == true
    let isFitting: Bool = conditions.allSatisfy { field, values in
      message.set.contains { $0.field == field && values.contains($0.value) }
    }
    return signs.isEmpty && isNamed && isFitting
  }
}

/// Shorter ones are in too many lines.
private let shortestPhrase: Int = 9
