import Secrets

/// Finds in free text what `SecretRule` calls secret.
struct SecretMask: Mask {
  /// Advice speaks of passwords and has placeholders for them, so only what a log can have put there is hidden.
  var isAdvice = false
  /// How many layers of percent-encoding were taken off the text.
  var encodings = 0

  func replacements(inWhole field: QuotedField, of text: ByteText) -> [Replacement]? { nil }

  func readsBeyond(_ field: QuotedField, of text: ByteText) -> Bool {
    field.column == nil && text.bytes[field.range].allSatisfy(ByteText.isName)
  }

  func mask(_ text: ByteText, at keyword: Int, into replacements: inout [Replacement]) -> Int? {
    if let end = mask(encodedWordIn: text, at: keyword, into: &replacements) { return end }
    let message =
      isAdvice
      ? nil : Self.secrets(inMessage: text, at: keyword) ?? Self.arguments(ofCommandIn: text, at: keyword).map { [$0] }
    guard
      let ranges = message ?? Self.secret(in: text, at: keyword).map({ [$0] })
        ?? NamedSecret(in: text, at: keyword)?.values
    else { return nil }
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
      SecretRule.secretWords, SecretRule.secretEndings, SecretRule.commandEndings, leads, phrases, commandLeads,
      conditions, pathLeads, passfileLeads, encodedSigns, formLeads,
      loginOptions, ["://", "scram-sha-256$", "md5"],
    ]
    .joined()
  )

  private static func secret(in text: ByteText, at index: Int) -> Range<Int>? {
    if let lead = conditions.first(where: { text.has($0, at: index) }) {
      return index + lead.utf8CodeUnitCount - 1..<text.upTo([.lineFeed], from: index)
    }
    if let option = loginOptions.first(where: { text.has($0, at: index) }), !text.followsWord(index) {
      let login = text.value(from: text.skippingBlanks(from: index + option.utf8CodeUnitCount))
      guard let colon = login.prefix(maxKeyLength).first(where: { text[$0] == .colon }) else { return nil }
      return text.has("[hidden]", at: colon + 1) ? nil : colon + 1..<login.upperBound
    }
    if let lead = leads.first(where: { text.has($0, at: index) }) {
      return text.value(from: index + lead.utf8CodeUnitCount)
    }
    let known =
      text[index] == .colon
      ? token(ofAddressIn: text, at: index) ?? password(ofAddressIn: text, at: index) : hash(in: text, at: index)
    return known ?? token(inPathOf: text, at: index) ?? password(ofPassfileEntryIn: text, at: index)
      ?? secret(ofKnownFormIn: text, at: index)
  }

  /// Those of curl, in a command or in a list of arguments.
  private static let loginOptions: [StaticString] = ["-u ", "-u',", "-u\",", "--user ", "--user',", "--user\","]
  /// The secret follows these directly; as keys they would match too many other words.
  private static let leads: [StaticString] = [
    "sshpass -p ", "sshpass -p", "?sig=", "&sig=", "?key=", "&key=", "stats auth ", "insecure-password ", "-pass pass:",
  ]
  /// The plans of auto_explain repeat the literals of a statement.
  private static let conditions: [StaticString] = ["filter: (", "cond: ("]

  // MARK: - postgres://user:password@host

  /// On the web, a login without a password is a token.
  private static func token(ofAddressIn text: ByteText, at index: Int) -> Range<Int>? {
    guard text.has("http://", at: index - 4) || text.has("https://", at: index - 5) else { return nil }
    let end = text.upTo(urlEnds + Array("/?:@".utf8), from: index + 3, within: maxAuthorityLength)
    guard text.has("@", at: end) || text.has(":@", at: end) || text.has(":x-oauth-basic@", at: end) else { return nil }
    let authority = end..<text.upTo(urlEnds + [.slash], from: end, within: maxAuthorityLength)
    return authority.last { text[$0] == .at }.map { index + 3..<$0 }
  }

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

  private static let valueEnds = Array(" \t\r\n,;&\"')}]".utf8)
  private static let urlEnds = Array(" \n\"'>".utf8)
}
