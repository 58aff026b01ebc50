import Secrets

/// A line that may be one of a configuration, taken apart by its shape.
struct SettingsLine {
  struct Key {
    let name: String
    let isYAML: Bool
    let isQuoted: Bool
    let value: Range<Int>
  }

  let text: ByteText
  /// Without the blanks around it.
  let whole: Range<Int>
  /// After the signs of a comment, an item or a diff.
  let content: Range<Int>
  let column: Int

  var end: Int { whole.upperBound }
  var isComment: Bool {
    text.at(whole.lowerBound) == UInt8(ascii: "#") || text.at(whole.lowerBound) == UInt8(ascii: ";")
  }

  init(_ text: ByteText, _ range: Range<Int>) {
    self.text = text
    whole = text.trimmed(range)
    let start = text.first(in: whole) { $0 > .blank && $0 != .hyphen && $0 != 0x23 && $0 != 0x2B && $0 != 0x3B }
    (content, column) = (start..<whole.upperBound, start - range.lowerBound)
  }

  var isOfLog: Bool { text.has("```", at: whole.lowerBound) || key == nil && hasTime }
  private var hasTime: Bool { content.prefix(48).contains(where: text.isTime) }

  var words: [Range<Int>] { words(in: content) }
  private func words(in range: Range<Int>) -> [Range<Int>] { text.bytes[range].split { $0 <= .blank }.map(\.indices) }

  // MARK: - Keys

  private static let declarations: [StaticString] = ["export ", "env ", "declare -x ", "environment="]
  /// The journal's export has the form of variables.
  private static let journalFields = [
    "_", "SYSLOG_", "CONTAINER_", "MESSAGE", "CODE_", "JOB_", "COM_DOCKER_", "IMAGE_",
  ]

  var key: Key? {
    var start = content.lowerBound
    start += Self.declarations.first { text.has($0, at: start) }?.utf8CodeUnitCount ?? 0
    if ByteText.isQuote(text.at(start)) { start += 1 }
    guard start < end, !ByteText.isDigit(text[start]) else { return nil }
    let name = start..<text.first(in: (start..<end).prefix(128)) { !ByteText.isName($0) && $0 != UInt8(ascii: "*") }
    let isQuoted = name.upperBound < end && ByteText.isQuote(text[name.upperBound])
    let sign = text.first(in: name.upperBound + (isQuoted ? 1 : 0)..<end) { $0 > .blank }
    guard !name.isEmpty, sign < end, text[sign] == .equals || text[sign] == .colon && text.at(sign + 1) <= .blank
    else { return nil }
    return Key(
      name: text.text(name),
      isYAML: text[sign] == .colon,
      isQuoted: isQuoted,
      value: text.trimmed(sign + 1..<end)
    )
  }

  /// Whether it is a setting even outside a section, and no message with a label or in logfmt.
  func isSetting(_ key: Key) -> Bool {
    guard !key.isQuoted, !Self.journalFields.contains(where: key.name.hasPrefix) else { return false }
    let isVariable = key.name.utf8.allSatisfy { !(0x61...0x7A).contains($0) }
    let isCompound = key.name.utf8.contains { $0 == UInt8(ascii: "_") || $0 == .dot || $0 == .hyphen }
    if !key.isYAML {
      let isSpaced = text.at(key.value.lowerBound - 1) <= .blank
      // Syslog takes the indentation off the calls in a traceback.
      let isCall =
        !key.value.isEmpty && text.at(text.first(in: key.value) { !ByteText.isName($0) }) == UInt8(ascii: "(")
      if isVariable && isCompound || isSpaced && !isCall && (column == 0 || isComment), !hasTime { return true }
      if !isSpaced, words(in: key.value).dropFirst().contains(where: { text.bytes[$0].contains(.equals) }) {
        return false
      }
      if isVariable || key.name.contains("."), !hasTime, words(in: key.value).count == 1 { return key.value.count > 7 }
    } else if isVariable, !isCompound {
      return false
    }
    return key.name != "key" && SecretRule.namesSecret(key.name) || isCompound && SecretRule.namesCommand(key.name)
  }

  /// A typed command may follow a variable.
  func withoutCommand(_ key: Key) -> Range<Int> {
    guard !key.isYAML, !SecretRule.namesCommand(key.name), case let words = words(in: key.value), words.count > 1,
      unclosedQuote(in: words[0]) == nil, case let next = text.text(words[1]),
      next.hasSuffix("ctl") || next == "psql" || next.hasPrefix("pg_")
    else { return key.value }
    return words[0]
  }

  func opensCollection(_ value: Range<Int>) -> Bool {
    value.count == 1 && "[{".utf8.contains(text[value.lowerBound])
  }

  func unclosedQuote(in value: Range<Int>) -> UInt8? {
    let first = text.at(value.lowerBound)
    return ByteText.isQuote(first) && !text.bytes[value.dropFirst()].contains(first) ? first : nil
  }

  // MARK: - Values

  func secrets(in range: Range<Int>, named name: String) -> [Range<Int>] {
    guard text.bytes[range].contains(where: ByteText.isWord) else { return [] }
    let comment = range.first { text[$0] == UInt8(ascii: "#") && text.at($0 - 1) <= .blank } ?? range.upperBound
    let value = unquoted(text.trimmed(range.lowerBound..<comment))
    let remark = text.trimmed((comment..<range.upperBound).dropFirst())
    if SecretRule.isSafe(text.text(value), named: name) { return [remark] }
    let words = words(in: value)
    let safeCount =
      name == "pg_hba"
      ? SecretRule.safeCount(ofAccessRule: words.map(text.text))
      : SecretRule.namesSecret(name) ? 0 : words.prefix(while: isSafePair).count
    if safeCount == words.count { return [remark] }
    let all = unquoted(range)
    return [safeCount == 0 ? all : all.clamped(to: words[safeCount].lowerBound..<range.upperBound)]
  }

  private func isSafePair(_ word: Range<Int>) -> Bool {
    let sign = text.first(in: word) { $0 == .equals }
    return sign + 1 < word.upperBound
      && SecretRule.isSafe(text.text(sign + 1..<word.upperBound), named: text.text(word.lowerBound..<sign))
  }

  private func unquoted(_ range: Range<Int>) -> Range<Int> {
    let value = text.at(range.upperBound - 1) == .comma ? range.dropLast() : range
    guard value.count > 1, ByteText.isQuote(text[value.lowerBound]) else { return value }
    if text[value.upperBound - 1] == text[value.lowerBound] { return value.dropFirst().dropLast() }
    return unclosedQuote(in: value) == nil ? value : value.dropFirst()
  }

  // MARK: - Lines without keys

  /// A quick test that spares most lines of a log the splitting.
  var mayBeDirective: Bool {
    let verb = content.lowerBound..<text.first(in: content.prefix(16)) { !(0x61...0x7A).contains($0) && $0 != .hyphen }
    return verb.count > 3 && text.at(verb.upperBound) <= .blank
  }

  var secretsOfDirective: [Range<Int>] {
    let words = words
    guard let verb = words.first, SecretRule.isProxyVerb(text.text(verb)) else {
      return words.dropFirst().prefix(1).map { $0.lowerBound..<end }
    }
    return zip(words, SecretRule.safeParts(ofDirective: words.map(text.text))).map { word, part in
      guard let part, text.bytes[word].starts(with: part.utf8) else { return word }
      return word.dropFirst(part.utf8.count + 1)
    }
  }

  /// In a line of PgBouncer's `userlist.txt` or of `.pgpass`.
  var passwordOfLogin: Range<Int>? {
    if text.at(content.lowerBound) == .quote {
      let close = text.first(in: content.dropFirst()) { $0 == .quote }
      let open = text.first(in: (close..<end).dropFirst()) { $0 > .blank }
      guard open > close + 1, open < end, text[open] == .quote, !content.contains(where: text.isTime),
        text.bytes[content].count(where: { $0 == .tab }) < 2 || text.bytes[content].count(where: { $0 == .quote }) == 4
      else { return nil }
      return unquoted(open..<end)
    }
    return text.password(ofPassfileEntry: content).map { $0.lowerBound..<end }
  }
}
