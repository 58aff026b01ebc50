/// The configurations whose lines are words without names.
extension SecretRule {
  static let accessTypes = words(
    "local host hostssl hostnossl hostgssenc hostnogssenc include include_if_exists include_dir"
  )

  /// How many of the first words of a rule of `pg_hba` are safe; its options may have LDAP's password.
  public static func safeCount(ofAccessRule words: [String]) -> Int {
    words.first.map(accessTypes.contains) == true
      ? words.prefix(6).prefix { !$0.contains(where: "=#".contains) }.count : 0
  }

  public static let proxySections = words(
    "global defaults listen frontend backend resolvers peers userlist mailers cache ring program http-errors"
  )
  /// How many words of a directive are safe whatever they are.
  static let proxyVerbs = [
    (1, words("default-server .if .elif .else .endif")),
    (2, proxySections),
    (2, words("mode option http-check tcp-check default_backend use_backend bind balance maxconn retries stats")),
    (3, words("timeout no server")), (4, words("server-template")),
  ].reduce(into: [String: Int]()) { counts, row in for verb in row.1 { counts[verb] = row.0 } }
  static let proxySwitches = words(
    """
    check ssl check-ssl send-proxy send-proxy-v2 agent-check backup default uri meth string rstring GET HEAD OPTIONS
    """
  )
  /// The word after one of these is safe.
  static let proxyOptions = words(
    """
    port addr verify ca-file crt inter fastinter downinter rise fall maxconn on-marked-down resolvers init-addr track from
    status weight
    """
  )
  static let roles = ["primary", "master", "leader"]

  public static func isProxyVerb(_ word: String) -> Bool { proxyVerbs[word] != nil }

  /// The safe part of each word of a directive of HAProxy; checks send tokens, and conditions compare them.
  public static func safeParts(ofDirective words: [String]) -> [String?] {
    guard let count = words.first.flatMap({ proxyVerbs[$0] }) else { return words.map { _ in nil } }
    let action = words.dropFirst().first
    let sendsRequest = action == "httpchk" || words[0] == "tcp-check" && action == "send"
    return words.indices.map { index in
      let word = words[index]
      let option = String(word.trimmingPrefix("no-"))
      if index < count || proxySwitches.contains(option) || proxyOptions.contains(option)
        || proxyOptions.contains(words[index - 1])
      {
        return word
      }
      if word.hasPrefix("/"), sendsRequest && index < 4 || action == "send" && words[index - 1] == "uri" {
        return String(word.prefix { $0 != "?" && $0 != "\\" })
      }
      let expected = action == "expect" ? roles.filter { word.contains($0) } : []
      return expected.isEmpty ? nil : expected.joined(separator: "|")
    }
  }
}
