/// What only looks like a secret in free text.
extension SecretRule {
  /// They say that there is no secret, or only whether there is one.
  package static let emptyValues = words("null nil <nil> (null) none undefined true false yes no")

  /// A name with such an ending tells something about a secret.
  private static let attributes = words(
    "file path dir name type length count ttl timeout expiry expires _at policy required error exception"
  )

  /// The words with which the C library, shells and common clients begin an error; any other word may be a password.
  private static let reasonWords = words(
    """
    a access address already an argument authentication bad broken can cannot certificate command connect connection
    context could deadline device dial directory disk does error etcdserver expected failure fatal file get has host
    http illegal incorrect input/output insufficient internal i/o is lookup malformed must name needs network not open
    operation or out parameter permission post psql read read-only readonly remote request requires resource rpc server
    service signature stale stat status temporary the timed tls too transport unable unbound unexpected unknown
    unsupported value variable was write wrong x509 [errno 400 404 429 500 502 503 504
    """
  )

  private static let wholeReasons = words(
    """
    denied empty eof expired failed forbidden invalid missing refused rejected required revoked timeout unauthorized
    unavailable unset 401 403
    """
  )

  /// A bare `key` is one of etcd or of a table.
  package static func namesSecret(inText name: String) -> Bool {
    let name = name.lowercased()
    return name != "key" && namesSecret(name) && !attributes.contains(where: name.hasSuffix)
  }

  /// Whether it begins with two words of nothing but letters.
  package static func isProse(_ text: String) -> Bool {
    text.split(separator: " ").prefix(2).count { $0.allSatisfy { $0.isLetter || $0 == ":" } } == 2
  }

  /// Whether the word after a secret's name begins the reason of an error, as in `db_password: Permission denied`.
  package static func beginsReason(_ word: String, before rest: String) -> Bool {
    let (word, next) = (word.lowercased(), String(rest.dropFirst().prefix(while: \.isLetter)))
    if ["password", "token", "secret"].contains(word) {
      return reasonWords.contains(next) || wholeReasons.contains(next)
    }
    return wholeReasons.contains(word) || reasonWords.contains(word) && rest.count > 1 && " :".contains(rest.prefix(1))
  }
}
