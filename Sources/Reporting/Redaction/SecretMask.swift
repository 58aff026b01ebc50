/// Finds passwords, password hashes and tokens.
enum SecretMask {
  static func replacements(in text: ByteText) -> [Replacement] {
    var replacements: [Replacement] = []
    var index = 0
    while let keyword = KeywordFinder.all.firstIndex(in: text, from: index) {
      guard let range = secret(in: text, at: keyword), !range.isEmpty else {
        index = keyword + 1
        continue
      }
      if !text.has("[hidden]", at: range.lowerBound) {
        replacements.append(Replacement(range: range, replacement: "[hidden]"))
      }
      index = range.upperBound
    }
    return replacements
  }

  /// Words that precede a secret, or begin it.
  static let keywords: [StaticString] = keys + ["://", "scram-sha-256$", "md5"]

  private static func secret(in text: ByteText, at index: Int) -> Range<Int>? {
    text[index] == .colon
      ? password(ofAddressIn: text, at: index) : hash(in: text, at: index) ?? value(in: text, at: index)
  }

  // MARK: - Settings: password=…, "token": "…", Authorization: …

  private static func value(in text: ByteText, at index: Int) -> Range<Int>? {
    guard let key = keys.first(where: { text.has($0, at: index) }) else { return nil }
    let isHeader = text.has("authorization", at: index)
    var place = index + key.utf8CodeUnitCount
    let longest = place + maxKeyLength
    while place < longest, ByteText.isWord(text.at(place)) { place += 1 }
    let isQuotedKey = quotes.contains(text.at(place))
    if text.at(place) == .backslash { place += 1 }
    if quotes.contains(text.at(place)) { place += 1 }
    place = text.skipping([.blank], from: place)
    let mark = text.at(place)
    guard mark == .equals || mark == .colon else { return nil }
    place = text.skipping([.blank], from: place + 1)
    guard mark == .equals || isQuotedKey || isHeader || text.at(place - 1) == .blank else { return nil }
    return extent(in: text, from: place, isHeader: isHeader)
  }

  private static let keys: [StaticString] = [
    "password", "passphrase", "passwd", "pwd", "secret", "token", "api_key", "api-key", "apikey", "access_key",
    "authorization",
  ]

  /// The value, without its quotes.
  private static func extent(in text: ByteText, from start: Int, isHeader: Bool) -> Range<Int> {
    var place = start
    if text.has("[hidden]", at: place) { return place..<place }
    if text.at(place) == .backslash, quotes.contains(text.at(place + 1)) { place += 1 }
    let quote = text.at(place)
    if quotes.contains(quote) {
      var end = place + 1
      while end < text.count, text[end] != quote {
        if text[end] == .backslash, text.at(end + 1) == quote, place == start { end += 1 }
        end += 1
      }
      let isEscaped = place > start && end > place + 1 && text.at(end - 1) == .backslash
      return place + 1..<max(place + 1, min(text.count, isEscaped ? end - 1 : end))
    }
    return start..<text.upTo(isHeader ? quotes : valueEnds, from: start)
  }

  // MARK: - postgres://user:password@host

  private static func password(ofAddressIn text: ByteText, at index: Int) -> Range<Int>? {
    guard text.has("//", at: index + 1) else { return nil }
    let authority = index + 3..<text.upTo(authorityEnds, from: index + 3, within: maxAuthorityLength)
    guard let at = authority.last(where: { text[$0] == .at }),
      let colon = authority.first(where: { text[$0] == .colon }), colon < at
    else { return nil }
    return colon + 1..<at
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

  private static let quotes: [UInt8] = [.apostrophe, .quote]
  private static let valueEnds = Array(" \t,;&\"')}]".utf8)
  private static let authorityEnds = Array(" \"'/>".utf8)
}
