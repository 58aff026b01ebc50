/// Finds SQL statements and their literals in log lines.
///
/// PostgreSQL prints statements after `STATEMENT:` (also translated), `statement:`, `execute …:` and `QUERY:`, and in
/// csvlog and jsonlog (`src/backend/utils/error/elog.c`, `src/backend/tcop/postgres.c`). An agent may print its own
/// statements, which set passwords.
struct StatementMask: Mask {
  /// A statement that may go on in the next line.
  struct Open {
    /// What began the literal in which the line ended, such as `'`, `e'` or `$tag$`; empty outside of literals.
    var quote: [UInt8] = []

    /// Whether a line of the log follows, as in a table with tabs: SQL has dates only in literals and comments.
    func isEnded(by text: ByteText, from start: Int) -> Bool {
      guard quote.isEmpty else { return false }
      for index in start..<min(text.count, start + 64) {
        let isDate = text.at(index + 4) == .hyphen && text.at(index + 13) == .colon && text.at(index + 16) == .colon
        if isDate, ByteText.isDigit(text[index]) { return true }
        let isOfName = ByteText.isWord(text[index]) || " \t\"|-.".utf8.contains(text[index])
        if !isOfName || text.has("--", at: index) { break }
      }
      return false
    }
  }

  /// Whether to hide whole statements or only their literals.
  let hidesStatements: Bool
  /// What the line before left open.
  var previous: Open?
  /// Whether the line begins within a column of csvlog.
  var beginsInColumn = false
  /// What this line leaves open.
  var open: Open?

  mutating func replacements(inLine text: ByteText, openColumn: Int?) -> [Replacement] {
    beginsInColumn = openColumn != nil && !QuotedField.isCSVLog(text)
    return (beginsInColumn ? nil : continuation(in: text)) ?? replacements(in: text, openColumn: openColumn)
  }

  mutating func mask(_ text: ByteText, at keyword: Int, into replacements: inout [Replacement]) -> Int? {
    if let start = Self.endOfLabel(in: text, at: keyword) {
      replacements += statement(in: text, from: start)
      return text.count
    }
    guard !text.followsWord(keyword), Self.beginsStatement(text, at: keyword) else { return nil }
    let range = Self.quoted(in: text, from: keyword) ?? Self.rest(of: text, from: keyword)
    replacements += hidesStatements ? Self.whole(range, in: text) : Self.literals(of: range, in: text).replacements
    return range.upperBound
  }

  mutating func replacements(inWhole field: QuotedField, of text: ByteText) -> [Replacement]? {
    if beginsInColumn, field.range.lowerBound == 0, let previous {
      return field.replacements(in: text) { statement(in: $0, from: 0, after: previous) }
    }
    // A statement in csvlog ends with its column.
    if field.column != nil { open = nil }
    if ["statement", "query", "internal_query"].contains(field.name(in: text)) {
      return field.replacements(in: text) { statement(in: $0, from: 0) }
    }
    guard previous != nil, field.hasEscapes(in: text) else { return nil }
    let found = field.replacements(in: text) { continuation(in: $0) ?? [] }
    return found.isEmpty ? nil : found
  }

  /// Words that begin a statement or precede a value; `,,,` and the keys let csvlog and jsonlog pass the first check.
  static let keywords: [StaticString] =
    verbs + calls + labels + namedLabels + [
      "select ", "update ", "copy ", "sql assignment ", "sql expression ",
      "statement: ", ",,,", "statement\"", "statement\\", "sql statement ", "query\"", "query\\",
    ]

  /// Whatever follows these is a statement.
  private static let labels: [StaticString] = [
    "statement:  ", "query:  ", "process was running: ", "sql statement \"", "sql assignment \"", "sql expression \"",
    "anweisung:  ", "anfrage:  ",
    "instruction:  ", "requÊte:  ",
    "sentencia:  ", "ОПЕРАТОР:  ", "ЗАПРОС:  ", "语句:  ",
  ]

  /// The name of a prepared statement and a colon follow these.
  private static let namedLabels: [StaticString] = ["execute ", "ms  parse ", "ms  bind "]

  /// Followed by these words, the verbs hardly ever occur in prose.
  private static let verbs: [StaticString] = [
    "insert into ", "delete from ", "merge into ", "create user ", "create role ", "alter user ", "alter role ",
    "with recursive ",
  ]

  /// These words occur in prose, but not in upper case and before a parenthesis.
  private static let calls: [StaticString] = ["call ", "execute ", "values ("]

  // MARK: - Statements

  /// Where the statement begins, if PostgreSQL announces one at `index`.
  private static func endOfLabel(in text: ByteText, at index: Int) -> Int? {
    if let label = labels.first(where: { text.has($0, at: index) }) { return index + label.utf8CodeUnitCount }
    // Elsewhere than at the start of a message these words are prose.
    let beginsMessage =
      index == 0
      || ["  ", "log: ", "00000: "].contains { (lead: StaticString) in
        text.has(lead, at: index - lead.utf8CodeUnitCount)
      }
    if text.has("statement: ", at: index) { return beginsMessage || isUpper(text[index + 1]) ? index + 11 : nil }
    guard beginsMessage || text.has("ms ", at: index), namedLabels.contains(where: { text.has($0, at: index) }) else {
      return nil
    }
    let colon = text.upTo([.colon], from: index, within: 200)
    return text.has(": ", at: colon) ? colon + 2 : nil
  }

  /// The rest of a statement, which PostgreSQL indents by a tab (`#011` in syslog) after any prefix of a collector.
  private mutating func continuation(in text: ByteText) -> [Replacement]? {
    guard let previous else { return nil }
    for index in 0..<min(text.count, 256) {
      if text[index] == .lineFeed || text.has(":  ", at: index) || text.has("{\"", at: index) { break }
      guard text.at(index - 1) <= .blank || text[index - 1] == .quote else { continue }
      guard text[index] == .tab || text.has("#011", at: index) else { continue }
      let start = index + (text[index] == .tab ? 1 : 4)
      return previous.isEnded(by: text, from: start) ? nil : statement(in: text, from: start, after: previous)
    }
    return nil
  }

  /// Masks a statement that reaches the end of the text.
  private mutating func statement(in text: ByteText, from start: Int, after previous: Open? = nil) -> [Replacement] {
    let range = Self.rest(of: text, from: text.skipping([.blank, .tab, .lineFeed], from: start))
    // Commands such as START_REPLICATION hold no data, and tell what a standby asked for.
    let verb = text.firstWord(from: range.lowerBound)
    if previous == nil, verb.contains(UInt8(ascii: "_")), verb.allSatisfy({ $0 < 0x60 }) { return [] }
    let (literals, rest) = Self.literals(of: range, in: text, after: previous ?? Open())
    open = rest
    return hidesStatements ? Self.whole(range, in: text, keepsVerb: previous == nil) : literals
  }

  private static func beginsStatement(_ text: ByteText, at index: Int) -> Bool {
    if verbs.contains(where: { text.has($0, at: index) }) { return true }
    if text.has("select ", at: index) { return isSelect(text, at: index + 7) }
    if text.has("update ", at: index) { return hasWord(" set ", in: text, from: index + 7, within: 200) }
    if text.has("copy ", at: index) { return isCopy(text, at: index) }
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

  /// `could not copy data from pg1` is prose: a statement is in upper case, or reads a literal, a program or its input.
  private static func isCopy(_ text: ByteText, at index: Int) -> Bool {
    (index + 5..<min(text.count, index + 205)).contains { from in
      guard text.has(" from ", at: from) else { return false }
      let source = text.skipping([.blank, .tab], from: from + 6)
      let sources: [StaticString] = ["'", "e'", "u&'", "$", "stdin", "pstdin", "program", "/*", "--"]
      return isUpper(text[index + 1]) || text.at(source) <= .blank || sources.contains { text.has($0, at: source) }
    }
  }

  private static func hasWord(_ word: StaticString, in text: ByteText, from start: Int, within reach: Int) -> Bool {
    (start..<min(text.count, start + reach)).contains { text.has(word, at: $0) }
  }

  private static func isUpper(_ byte: UInt8) -> Bool { (0x41...0x5A).contains(byte) }

  /// The text from `start`, without the end of its line.
  private static func rest(of text: ByteText, from start: Int) -> Range<Int> {
    var end = text.count
    while end > start, "\r\n".utf8.contains(text[end - 1]) { end -= 1 }
    return start..<end
  }

  /// A statement that a message quotes.
  private static func quoted(in text: ByteText, from start: Int) -> Range<Int>? {
    guard text.at(start - 1) == .quote else { return nil }
    return closing(.quote, in: text, start..<text.count, hasEscapes: true).map { start..<$0 }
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

  private static func whole(_ statement: Range<Int>, in text: ByteText, keepsVerb: Bool = true) -> [Replacement] {
    guard let start = statement.first(where: { !keepsVerb || !ByteText.isLetter(text[$0]) }) else { return [] }
    let replacement = start == statement.lowerBound ? "[hidden]" : " [hidden]"
    return [Replacement(range: start..<statement.upperBound, replacement: replacement)]
  }

  // MARK: - Literals

  private static func literals(of statement: Range<Int>, in text: ByteText, after previous: Open = Open())
    -> (replacements: [Replacement], open: Open)
  {
    var replacements: [Replacement] = []
    var quote = previous.quote
    var index = statement.lowerBound
    // An apostrophe in a comment must not turn the literals after it inside out.
    var endOfComment = 0
    while index < statement.upperBound {
      if quote.isEmpty, index >= endOfComment {
        endOfComment = Self.endOfComment(text, from: index, limit: statement.upperBound)
      }
      let limit = index < endOfComment ? endOfComment : statement.upperBound
      var content = index
      if quote.isEmpty { (quote, content) = openingQuote(text, at: index, limit: limit) ?? ([], index) }
      if !quote.isEmpty {
        let end = endOfString(text, content..<limit, quote: quote)
        replacements.append(Replacement(range: index..<(end ?? limit), replacement: "'?'"))
        if end != nil || index < endOfComment { quote = [] }
        index = end ?? limit
      } else if let end = endOfPassword(text, from: index, limit: limit) ?? endOfNumber(text, from: index, limit: limit)
      {
        replacements.append(Replacement(range: index..<end, replacement: "?"))
        index = end
      } else {
        index += 1
      }
    }
    return (replacements, Open(quote: quote))
  }

  /// The end of the comment that begins at `start`, or 0.
  private static func endOfComment(_ text: ByteText, from start: Int, limit: Int) -> Int {
    if text.has("--", at: start) { return text.upTo([.lineFeed], from: start, within: limit - start) }
    return text.has("/*", at: start) ? (start..<limit).first { text.has("*/", at: $0) } ?? limit : 0
  }

  /// The `'`, `e'` or `$tag$` that begins a string, and the index after it; nil for a parameter such as `$1`.
  private static func openingQuote(_ text: ByteText, at start: Int, limit: Int) -> ([UInt8], Int)? {
    if text[start] == .apostrophe {
      let hasEscapes = text.has("e", at: start - 1) && !text.followsWord(start - 1)
      return (Array((hasEscapes ? "e'" : "'").utf8), start + 1)
    }
    guard text[start] == .dollar else { return nil }
    var tagEnd = start + 1
    while tagEnd < limit, ByteText.isWord(text[tagEnd]) { tagEnd += 1 }
    guard tagEnd < limit, text[tagEnd] == .dollar, !ByteText.isDigit(text[start + 1]) else { return nil }
    return (Array(text.bytes[start...tagEnd]), tagEnd + 1)
  }

  /// The index after the closing quote; nil if the string goes on.
  private static func endOfString(_ text: ByteText, _ range: Range<Int>, quote: [UInt8]) -> Int? {
    guard quote.first == .dollar else {
      return closing(.apostrophe, in: text, range, hasEscapes: quote.count > 1).map { $0 + 1 }
    }
    return range.first { text.bytes[$0..<range.upperBound].starts(with: quote) }.map { $0 + quote.count }
  }

  /// A role's password in the wrong quotes, or in none, is an error, which puts the statement into the log.
  private static func endOfPassword(_ text: ByteText, from start: Int, limit: Int) -> Int? {
    guard text.at(start - 1) == .blank, text.has(" password ", at: start - 10), text[start] > .blank,
      !text.has("e'", at: start),
      (max(0, start - 200)..<start).contains(where: { text.has(" role ", at: $0) || text.has(" user ", at: $0) })
    else { return nil }
    return text[start] == .quote
      ? min(limit, text.upTo([.quote], from: start + 1) + 1)
      : max(start + 1, text.first(in: start..<limit) { $0 <= .blank || $0 == UInt8(ascii: ";") })
  }

  private static func endOfNumber(_ text: ByteText, from start: Int, limit: Int) -> Int? {
    let before = text.at(start - 1)
    guard ByteText.isDigit(text[start]), !ByteText.isWord(before), before != .dollar else { return nil }
    var index = start
    while index < limit, ByteText.isWord(text[index]) || text[index] == .dot { index += 1 }
    return index
  }
}
