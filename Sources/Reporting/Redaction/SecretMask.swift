import Secrets

/// Finds in free text what `SecretRule` calls secret.
struct SecretMask: Mask {
  /// Advice speaks of passwords and has placeholders for them, so only what a log can have put there is hidden.
  var isAdvice = false

  func replacements(inWhole field: QuotedField, of text: ByteText) -> [Replacement]? { nil }

  func mask(_ text: ByteText, at keyword: Int, into replacements: inout [Replacement]) -> Int? {
    let message =
      isAdvice
      ? nil : Self.secrets(inMessage: text, at: keyword) ?? Self.arguments(ofCommandIn: text, at: keyword).map { [$0] }
    guard let ranges = message ?? Self.secret(in: text, at: keyword).map({ [$0] }) else { return nil }
    for range in ranges where !range.isEmpty && !(isAdvice && Self.isOfAdvice(range, in: text)) {
      // The mask for statements has been there.
      if range.count == 1, text.has("?", at: range.lowerBound) { continue }
      replacements.append(Replacement(range: range, replacement: SecretRule.mark))
    }
    return ranges.last?.upperBound
  }

  private static func isOfAdvice(_ range: Range<Int>, in text: ByteText) -> Bool {
    text.at(range.lowerBound - 1) == .blank || text[range.lowerBound] == .dollar
      || !text.bytes[range].prefix { $0 != .comma }.contains { ByteText.isDigit($0) || (0x61...0x7A).contains($0) }
  }

  /// Words that precede a secret, or begin it.
  static let keywords: [StaticString] = Array(
    [
      keys, SecretRule.commandEndings, leads, phrases, commandLeads, conditions,
      ["-u ", "--user ", "://", "scram-sha-256$", "md5"],
    ]
    .joined()
  )

  private static func secret(in text: ByteText, at index: Int) -> Range<Int>? {
    if let lead = conditions.first(where: { text.has($0, at: index) }) {
      return index + lead.utf8CodeUnitCount - 1..<text.upTo([.lineFeed], from: index)
    }
    if text.has(" -u ", at: index - 1) || text.has("--user ", at: index) {
      let login = extent(in: text, from: text.upTo([.blank], from: index) + 1)
      return login.prefix(maxKeyLength).first { text[$0] == .colon }.map { $0 + 1..<login.upperBound }
    }
    return text[index] == .colon
      ? password(ofAddressIn: text, at: index) : hash(in: text, at: index) ?? value(in: text, at: index)
  }

  // MARK: - Settings: password=…, "token": "…", Authorization: …

  private static func value(in text: ByteText, at index: Int) -> Range<Int>? {
    if let lead = leads.first(where: { text.has($0, at: index) }) {
      return extent(in: text, from: index + lead.utf8CodeUnitCount)
    }
    let word = SecretRule.secretWords.first { text.has($0, at: index) }
    guard let key = word ?? ending(in: text, at: index) else { return nil }
    let isHeader = text.has("authorization", at: index)
    var place = index + key.utf8CodeUnitCount
    let longest = place + maxKeyLength
    while place < longest, ByteText.isWord(text.at(place)) { place += 1 }
    let isQuotedKey = quotes.contains(text.at(place))
    if text.at(place) == .backslash { place += 1 }
    if quotes.contains(text.at(place)) { place += 1 }
    place = text.skipping([.blank], from: place)
    let mark = text.at(place)
    guard mark == .equals || mark == .colon else {
      let isArgument = place == index + key.utf8CodeUnitCount + 1 && text.at(place - 1) == .blank && mark != .hyphen
      let isLiteral = mark == .apostrophe && text.has("password", at: index)
      return isArgument && (isLiteral || isOption(text, endingAt: index)) ? extent(in: text, from: place) : nil
    }
    place = text.skipping([.blank], from: place + 1)
    guard mark == .equals || isQuotedKey || isHeader || text.at(place - 1) == .blank else { return nil }
    // A file such as `server.key` stands before the colon of many errors.
    guard word != nil || mark == .equals || isQuotedKey && (quotes + [.backslash]).contains(text.at(place)) else {
      return nil
    }
    let ends = isQuotedKey ? valueEnds : separators[text.at(index - 1)].map { [$0, .blank, .tab, .lineFeed, .quote] }
    var value = extent(in: text, from: place, ends: isHeader ? quotes + [.lineFeed] : ends)
    guard let ends, !isHeader, !isQuotedKey, value.lowerBound == place else { return value }
    // Unless another setting follows, the separator is part of the secret.
    while [ends[0], .quote].contains(text.at(value.upperBound)), ByteText.isWord(text.at(value.upperBound + 1)) {
      let next = value.upperBound + 1
      if text.at(text.upTo(ends + [.equals], from: next)) == .equals { break }
      value = place..<text.upTo(ends, from: next)
    }
    return value
  }

  /// A bare `key` is one of etcd or of a table.
  private static func ending(in text: ByteText, at index: Int) -> StaticString? {
    let ending = SecretRule.secretEndings.first {
      text.has($0, at: index) && !ByteText.isName(text.at(index + $0.utf8CodeUnitCount))
    }
    guard let ending else { return nil }
    let start = (index - maxKeyLength..<index).last { !ByteText.isName(text.at($0)) }.map { $0 + 1 } ?? index - 1
    let name = text.text(start..<index + ending.utf8CodeUnitCount)
    return name.lowercased() != "key" && SecretRule.namesSecret(name) ? ending : nil
  }

  /// Whether the key at `index` ends an option that takes a value, such as `--password` or `--db-password`.
  private static func isOption(_ text: ByteText, endingAt index: Int) -> Bool {
    var start = index
    while index - start < maxKeyLength, ByteText.isWord(text.at(start - 1)) || text.at(start - 1) == .hyphen {
      start -= 1
    }
    return text.has("--", at: start) && !text.has("--no-", at: start)
  }

  /// The secret follows these directly; as keys they would match too many other words.
  private static let leads: [StaticString] = [
    "sshpass -p ", "sshpass -p", "?sig=", "&sig=", "?key=", "&key=", "stats auth ", "insecure-password ", "-pass pass:",
  ]
  /// The plans of auto_explain repeat the literals of a statement.
  private static let conditions: [StaticString] = ["filter: (", "cond: ("]

  private static let keys = SecretRule.secretWords + SecretRule.secretEndings

  /// The value, without its quotes.
  static func extent(in text: ByteText, from start: Int, ends: [UInt8]? = nil) -> Range<Int> {
    var place = start
    if text.has("[hidden]", at: place) { return place..<place }
    if text.at(place) == .backslash, quotes.contains(text.at(place + 1)) { place += 1 }
    let quote = text.at(place)
    if quotes.contains(quote) {
      // Within a quoted connection string, the quotes of a value are doubled.
      if text.at(place + 1) == quote, ByteText.isWord(text.at(place + 2)) {
        return place + 2..<text.upTo([quote], from: place + 2)
      }
      var end = place + 1
      while end < text.count, text[end] != quote || quote == .apostrophe && text.at(end + 1) == quote {
        if text[end] == .backslash || text[end] == quote, text.at(end + 1) == quote, place == start { end += 1 }
        end += 1
      }
      let isEscaped = place > start && end > place + 1 && text.at(end - 1) == .backslash
      return place + 1..<max(place + 1, min(text.count, isEscaped ? end - 1 : end))
    }
    return start..<(ends.map { text.upTo($0, from: start) } ?? endOfWord(in: text, from: start))
  }

  /// For libpq and the shell only a blank ends a value; quotes and punctuation at its end belong to the message.
  private static func endOfWord(in text: ByteText, from start: Int) -> Int {
    var end = start
    while text.at(end) > .blank {
      if quotes.contains(text[end]), !ByteText.isWord(text.at(end + 1)) { break }
      end += text[end] == .backslash && text.at(end + 1) == .blank ? 2 : 1
    }
    while end > start + 1, text[end - 1] == .backslash || closers.contains(text[end - 1]) { end -= 1 }
    return end
  }

  // MARK: - postgres://user:password@host

  /// The password of the URL that has `://` at `index`; it may contain slashes.
  static func password(ofAddressIn text: ByteText, at index: Int) -> Range<Int>? {
    guard text.has("//", at: index + 1) else { return nil }
    let url = index + 3..<text.upTo(urlEnds, from: index + 3, within: maxAuthorityLength)
    // The user's name may have an @, too.
    guard let colon = url.first(where: { text[$0] == .colon }),
      let first = (colon..<url.upperBound).first(where: { text[$0] == .at })
    else { return nil }
    if let slash = (url.lowerBound..<first).first(where: { text[$0] == .slash }) {
      // After a host or a port, the slash begins a path.
      let afterDigits = text.skipping(Array("0123456789".utf8), from: colon + 1)
      let isPort = afterDigits == slash || text[afterDigits] == .comma
      guard colon < slash, !isPort, text[url.lowerBound] != UInt8(ascii: "[") else { return nil }
    }
    let host = first..<text.upTo([.slash], from: first, within: url.upperBound - first)
    return colon + 1..<(host.last { text[$0] == .at } ?? first)
  }

  // MARK: - Hashes of passwords as pg_authid holds them

  private static func hash(in text: ByteText, at index: Int) -> Range<Int>? {
    guard text.isBoundary(index) else { return nil }
    if text.has("scram-sha-256$", at: index) { return index..<text.upTo(valueEnds, from: index) }
    guard text.has("md5", at: index) else { return nil }
    let digits = index + 3..<min(text.count, index + 35)
    let isHash =
      digits.count == 32 && digits.allSatisfy { ByteText.isHexadecimal(text[$0]) } && text.isBoundary(index + 35)
    return isHash ? index..<index + 35 : nil
  }

  /// Limits the search from each position, so that long lines do not take too long.
  private static let maxKeyLength = 64
  private static let maxAuthorityLength = 1_024

  /// What ends a setting, by what precedes its key: in a URL's query and in .NET the next one follows without a blank.
  private static let separators = Dictionary(uniqueKeysWithValues: zip("?&;".utf8, "&&;".utf8))
  private static let quotes: [UInt8] = [.apostrophe, .quote]
  private static let valueEnds = Array(" \t\r\n,;&\"')}]".utf8)
  private static let closers = Array(",;)}]".utf8)
  private static let urlEnds = Array(" \n\"'>".utf8)
}
