/// Finds SQL statements and their literals in log lines.
///
/// PostgreSQL prints statements after `STATEMENT:` (also translated), `statement:`, `execute …:` and `QUERY:`, and in
/// csvlog and jsonlog (`src/backend/utils/error/elog.c`, `src/backend/tcop/postgres.c`). Some details have values, too
/// (`Key (…)=(…)`, `Failing row contains (…)`, `parameters: $1 = …`).
struct StatementMask {
  /// Whether to hide whole statements or only their literals.
  let hidesStatements: Bool

  func replacements(in text: ByteText) -> [Replacement] {
    var replacements: [Replacement] = []
    var index = 0
    while let keyword = KeywordFinder.all.firstIndex(in: text, from: index) {
      if let value = Self.value(in: text, at: keyword) {
        if !value.isEmpty { replacements.append(Replacement(range: value, replacement: "?")) }
        index = value.upperBound
      } else if text.has("parameters: $", at: keyword) {
        return replacements + literals(of: keyword + 12..<text.count, in: text)
      } else if let statement = statement(in: text, at: keyword) {
        replacements += hidesStatements ? whole(statement, in: text) : literals(of: statement, in: text)
        index = max(keyword + 1, statement.upperBound)
      } else {
        index = keyword + 1
      }
    }
    return replacements
  }

  /// Words that begin a statement or precede a value.
  static let keywords: [StaticString] =
    verbs + calls + [
      "select ", "update ", "copy ", "key (", "failing row contains (", "parameters: $", "invalid input ",
    ]

  /// Followed by these words, the verbs hardly ever occur in prose.
  private static let verbs: [StaticString] = [
    "insert into ", "delete from ", "merge into ", "create user ", "create role ", "alter user ", "alter role ",
    "with recursive ",
  ]

  /// These words occur in prose, but not in upper case and before a parenthesis.
  private static let calls: [StaticString] = ["call ", "execute ", "values ("]

  // MARK: - Statements

  private func statement(in text: ByteText, at index: Int) -> Range<Int>? {
    guard !ByteText.isWord(text.at(index - 1)), Self.beginsStatement(text, at: index) else { return nil }
    return index..<Self.end(of: text, from: index)
  }

  private static func beginsStatement(_ text: ByteText, at index: Int) -> Bool {
    if verbs.contains(where: { text.has($0, at: index) }) { return true }
    if text.has("select ", at: index) { return isSelect(text, at: index + 7) }
    if text.has("update ", at: index) { return hasWord(" set ", in: text, from: index + 7, within: 200) }
    if text.has("copy ", at: index) { return hasWord(" from ", in: text, from: index + 5, within: 200) }
    guard calls.contains(where: { text.has($0, at: index) }) else { return false }
    return isUpper(text[index]) && hasWord("(", in: text, from: index + 4, within: 100)
  }

  /// `SELECT FOR UPDATE in a read-only transaction` is prose: a query has a FROM, a function call or a literal.
  private static func isSelect(_ text: ByteText, at index: Int) -> Bool {
    if text.has("for ", at: index) { return false }
    if hasWord(" from ", in: text, from: index, within: 4_000) { return true }
    let next = text.at(index)
    if ByteText.isDigit(next) || next == .apostrophe || next == UInt8(ascii: "*") { return true }
    var end = index
    while ByteText.isWord(text.at(end)) || text.at(end) == .dot { end += 1 }
    return end > index && text.at(end) == UInt8(ascii: "(")
  }

  private static func hasWord(_ word: StaticString, in text: ByteText, from start: Int, within reach: Int) -> Bool {
    (start..<min(text.count, start + reach)).contains { text.has(word, at: $0) }
  }

  private static func isUpper(_ byte: UInt8) -> Bool { (0x41...0x5A).contains(byte) }

  /// Where a statement ends: at the closing quote if it is in quotes, else at the end of the line.
  private static func end(of text: ByteText, from start: Int) -> Int {
    guard start > 0, text[start - 1] == .quote else { return text.count }
    return closing(.quote, in: text, start..<text.count, hasEscapes: true) ?? text.count
  }

  /// The first index with a quotation mark that is not doubled and, where there are escapes, not escaped.
  private static func closing(_ mark: UInt8, in text: ByteText, _ range: Range<Int>, hasEscapes: Bool) -> Int? {
    var index = range.lowerBound
    while index < range.upperBound {
      if hasEscapes, text[index] == .backslash {
        index += 2
      } else if text[index] == mark {
        guard text.at(index + 1) == mark else { return index }
        index += 2
      } else {
        index += 1
      }
    }
    return nil
  }

  private func whole(_ statement: Range<Int>, in text: ByteText) -> [Replacement] {
    let rest = text.upTo([.blank], from: statement.lowerBound)..<statement.upperBound
    return rest.isEmpty ? [] : [Replacement(range: rest, replacement: " [hidden]")]
  }

  // MARK: - Literals

  private func literals(of statement: Range<Int>, in text: ByteText) -> [Replacement] {
    let limit = statement.upperBound
    var replacements: [Replacement] = []
    var index = statement.lowerBound
    while index < limit {
      let endOfText =
        text[index] == .apostrophe
        ? Self.endOfString(text, from: index, limit: limit) : Self.endOfDollarQuote(text, from: index, limit: limit)
      if let end = endOfText ?? Self.endOfNumber(text, from: index, limit: limit) {
        replacements.append(Replacement(range: index..<end, replacement: endOfText == nil ? "?" : "'?'"))
        index = end
      } else {
        index += 1
      }
    }
    return replacements
  }

  /// The index after the closing apostrophe; doubled ones belong to the string, and escaped ones after `E`.
  private static func endOfString(_ text: ByteText, from start: Int, limit: Int) -> Int {
    let hasEscapes = ByteText.lowercased(text.at(start - 1)) == UInt8(ascii: "e")
    return closing(.apostrophe, in: text, start + 1..<limit, hasEscapes: hasEscapes).map { $0 + 1 } ?? limit
  }

  /// The index after `$tag$…$tag$`; nil for a parameter such as `$1`.
  private static func endOfDollarQuote(_ text: ByteText, from start: Int, limit: Int) -> Int? {
    guard text[start] == .dollar else { return nil }
    var tagEnd = start + 1
    while tagEnd < limit, ByteText.isWord(text[tagEnd]) { tagEnd += 1 }
    guard tagEnd < limit, text[tagEnd] == .dollar, !ByteText.isDigit(text[start + 1]) else { return nil }
    let tag = Array(text.bytes[start...tagEnd])
    var index = tagEnd + 1
    while index + tag.count <= limit {
      if text.bytes[index..<index + tag.count].elementsEqual(tag) { return index + tag.count }
      index += 1
    }
    return limit
  }

  private static func endOfNumber(_ text: ByteText, from start: Int, limit: Int) -> Int? {
    let before = text.at(start - 1)
    guard ByteText.isDigit(text[start]), !ByteText.isWord(before), before != .dollar else { return nil }
    var index = start
    while index < limit, ByteText.isWord(text[index]) || text[index] == .dot { index += 1 }
    return index
  }

  // MARK: - Values outside statements

  /// The value that follows the keyword at `index`; nil if there is none.
  private static func value(in text: ByteText, at index: Int) -> Range<Int>? {
    switch text[index] {
    case UInt8(ascii: "K") where text.has("key (", at: index):
      let close = text.upTo([UInt8(ascii: ")")], from: index, within: 1_024)
      return text.has("=(", at: close + 1) ? inParentheses(text, from: close + 3) : nil
    case UInt8(ascii: "F") where text.has("failing row contains (", at: index):
      return inParentheses(text, from: index + 22)
    case UInt8(ascii: "i") where text.has("invalid input ", at: index):
      let open = text.upTo([.quote], from: index, within: 256)
      return text.at(open) == .quote ? open + 1..<text.upTo([.quote], from: open + 1) : nil
    default: return nil
    }
  }

  /// Up to the last closing parenthesis, since values may contain others.
  private static func inParentheses(_ text: ByteText, from start: Int) -> Range<Int> {
    start..<(text.bytes[start...].lastIndex(of: UInt8(ascii: ")")) ?? text.count)
  }
}
