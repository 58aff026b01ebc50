/// The secrets that have a form of their own: tokens, and the arguments of programs that take a password.
extension SecretMask {
  static let formLeads: [StaticString] =
    tokenPrefixes + passwordOptions.map(\.option) + ["eyj", "digest"] + spacedNames

  /// Those of GitHub, GitLab, Slack, Vault, Grafana, Docker Hub and Stripe.
  private static let tokenPrefixes: [StaticString] = [
    "ghp_", "gho_", "ghu_", "ghs_", "ghr_", "github_pat_", "glpat-", "xoxb-", "xoxp-", "xapp-", "hvs.", "hvb.", "glsa_",
    "dckr_pat_", "sk_live_",
  ]
  private static let shortestToken = 16

  /// In a command, and in a list of arguments; other programs give these options other meanings.
  private static let passwordOptions: [(option: StaticString, programs: [StaticString])] = [
    (" -a ", redisClients), ("'-a', ", redisClients), (" -p", mysqlClients), ("'-p", mysqlClients),
    (" pw=", ["psql"]), ("'pw=", ["psql"]),
  ]
  private static let redisClients: [StaticString] = ["redis-cli", "valkey-cli"]
  private static let mysqlClients: [StaticString] = ["mysql", "mariadb"]
  /// Only a blank stands between these and their values, as in keepalived's configuration.
  private static let spacedNames: [StaticString] = ["auth_pass ", "requirepass ", "masterauth "]
  private static let longestCommand = 256

  static func secret(ofKnownFormIn text: ByteText, at index: Int) -> Range<Int>? {
    prefixedToken(in: text, at: index) ?? webToken(in: text, at: index) ?? password(ofOptionIn: text, at: index)
      ?? password(ofSpacedNameIn: text, at: index) ?? password(ofZooKeeperLoginIn: text, at: index)
      ?? password(forChpasswdIn: text, at: index)
  }

  private static func prefixedToken(in text: ByteText, at index: Int) -> Range<Int>? {
    guard let prefix = tokenPrefixes.first(where: { text.has($0, at: index) }), !text.followsWord(index) else {
      return nil
    }
    let start = index + prefix.utf8CodeUnitCount
    let end = text.endOfBase64(from: start)
    return end - start >= shortestToken ? index..<end : nil
  }

  /// A JWT has at least three parts, and its first is a JSON object in base64.
  private static func webToken(in text: ByteText, at index: Int) -> Range<Int>? {
    guard text.has("eyj", at: index), !text.followsWord(index), text.at(index - 1) != .hyphen else { return nil }
    var end = text.endOfBase64(from: index)
    var parts = 1
    while text.at(end) == .dot, case let next = text.endOfBase64(from: end + 1), next > end + 1 {
      (end, parts) = (next, parts + 1)
    }
    return parts >= 3 && end - index >= shortestToken ? index..<end : nil
  }

  private static func password(ofOptionIn text: ByteText, at index: Int) -> Range<Int>? {
    guard let (option, programs) = passwordOptions.first(where: { text.has($0.option, at: index) }) else { return nil }
    let start = index + option.utf8CodeUnitCount
    // MySQL's -P is the port, and its -p without a value prompts.
    guard text.at(start) > .blank, text[start - 1] != UInt8(ascii: "P") else { return nil }
    let command = (0..<index).suffix(longestCommand).reversed().prefix { !";|&\n".utf8.contains(text[$0]) }
    let isOfProgram = command.contains { place in programs.contains { text.has($0, at: place) } }
    return isOfProgram ? text.value(from: start) : nil
  }

  private static func password(ofSpacedNameIn text: ByteText, at index: Int) -> Range<Int>? {
    guard let name = spacedNames.first(where: { text.has($0, at: index) }) else { return nil }
    let start = text.skippingBlanks(from: index + name.utf8CodeUnitCount)
    // `NamedSecret` reads those with a separator.
    return text.sign(at: start).is("=:") ? nil : text.value(from: start)
  }

  /// `('digest', 'user:password')`, `digest:user:password` or `addauth digest user:password`.
  private static func password(ofZooKeeperLoginIn text: ByteText, at index: Int) -> Range<Int>? {
    guard text.has("digest", at: index), text.isBoundary(index), text.isBoundary(index + 6) else { return nil }
    let user = text.skipping([.quote, .apostrophe, .comma, .colon, .blank], from: index + 6)
    let colon = text.first(in: (user..<text.count).prefix(64)) { !ByteText.isName($0) }
    let isImageDigest = text.has("sha256:", at: user) || text.has("sha512:", at: user)
    guard colon > user, text.at(colon) == .colon, text.at(colon + 1) > .blank, !isImageDigest else { return nil }
    return text.value(from: colon + 1)
  }

  /// `echo user:password | chpasswd`.
  private static func password(forChpasswdIn text: ByteText, at index: Int) -> Range<Int>? {
    guard text.has("echo ", at: index) else { return nil }
    let pipe = text.upTo([UInt8(ascii: "|"), .lineFeed], from: index, within: longestCommand)
    guard text.has("|", at: pipe), (pipe..<pipe + 24).contains(where: { text.has("chpasswd", at: $0) }) else {
      return nil
    }
    let login = text.unquoted(text.trimmed(index + 4..<pipe))
    return login.first { text[$0] == .colon }.map { $0 + 1..<login.upperBound }
  }
}

extension ByteText {
  /// In the alphabet for URLs.
  fileprivate func endOfBase64(from start: Int) -> Int {
    first(in: start..<count) { !Self.isWord($0) && $0 != .hyphen }
  }
}
