import FoundationEssentials
import Model
import Platform
import WebClient

/// A store's URL, credentials and TLS settings.
///
/// The command line takes precedence over the environment variables that the store's own tools read.
struct StoreAccess: Sendable {
  /// Such as `https://loki:3100/prefix`, without a trailing slash.
  var url: String
  /// Lines of curl's configuration file: login, headers and certificates.
  var configuration: [String] = []
  /// Masked in error messages.
  var secrets: [String] = []
  /// Set for Amazon's services, which require signed requests.
  private(set) var signature: AmazonSignature?

  /// The names of the store's environment variables begin with one of `prefixes`; `urlName` ends that of its URL.
  init(
    _ address: StoreAddress,
    prefixes: [String],
    urlName: String = "URL",
    defaultPort: Int,
    environment: (String) -> String?
  ) throws(StoreError) {
    func value(_ name: String) -> String? { prefixes.compactMap { environment("\($0)_\(name)") }.first }
    if address.host.isEmpty {
      guard var found = value(urlName) else {
        throw .failed("no host is given; write it into the address or set \(prefixes[0])_\(urlName)")
      }
      if !found.contains("://") { found = "\(address.isEncrypted ? "https" : "http")://\(found)" }
      if address.isEncrypted, found.hasPrefix("http://") {
        throw .failed("the address asks for TLS, but \(prefixes[0])_\(urlName) begins with http://")
      }
      while found.last == "/" { found.removeLast() }
      url = found + address.path
    } else {
      let hasPort = address.host.last != "]" && address.host.contains(":")
      let port = hasPort || address.isEncrypted ? "" : ":\(defaultPort)"
      url = "\(address.isEncrypted ? "https" : "http")://\(address.host)\(port)\(address.path)"
    }
    try extractLoginFromURL()
    let name = value("USERNAME").map { "\($0):\(value("PASSWORD") ?? "")" }
    if let login = address.login ?? name { add(login: login) }
    configuration += Curl.tls(
      caFile: value("CA_CERT_PATH"),
      certificate: value("CLIENT_CERT_PATH"),
      key: value("CLIENT_KEY_PATH"),
      isInsecure: value("TLS_SKIP_VERIFY") == "true"
    )
    guard address.login == nil else { return }
    if let token = try Self.token(value) { add(header: "Authorization: Bearer \(token)", secret: token) }
    if let key = value("API_KEY") { add(header: "Authorization: ApiKey \(key)", secret: key) }
  }

  mutating func add(header: String, secret: String? = nil) {
    configuration.append("header = \(Curl.quoted(header.filter { !$0.isNewline }))")
    if let secret { secrets.append(secret) }
  }

  /// Signs requests if the server is one of Amazon's and no other login is given.
  mutating func sign(_ environment: (String) -> String?) async throws(StoreError) {
    guard secrets.isEmpty else { return }
    signature = try await AmazonSignature.needed(for: url, environment: environment)
    if let login = signature?.login { secrets += [login.secret, login.token].compactMap { $0 } }
  }

  /// Lines of curl's configuration file that sign a request with the current time.
  func signatureLines(_ method: String, _ path: String, query: String, body: String) -> [String] {
    guard let signature else { return [] }
    let (host, prefix) = Self.parts(of: url)
    let now = Instant(milliseconds: Int64(System.secondsSince1970) * 1000)
    return signature.headers(method, host: host, path: prefix + path, query: query, body: body, at: now).map {
      "header = \(Curl.quoted($0))"
    }
  }

  /// What to check if the server refuses the login.
  var credentialsHint: String {
    signature == nil ? "the user and password, or the token" : "AWS_PROFILE or AWS_ACCESS_KEY_ID, and the access policy"
  }

  /// The host as in curl's `Host` header, and the path.
  static func parts(of url: String) -> (host: String, path: String) {
    guard let parts = URLComponents(string: url) else { return ("", "") }
    let port = parts.port.flatMap { $0 == (parts.scheme == "https" ? 443 : 80) ? nil : ":\($0)" }
    return ((parts.encodedHost ?? "") + (port ?? ""), parts.percentEncodedPath)
  }

  /// Masks secrets that a server echoes in its response.
  func hidingSecrets(_ text: String) -> String {
    secrets.filter { $0.count > 3 }.reduce(text) { $0.replacing($1, with: "***") }
  }

  private mutating func add(login: String) {
    configuration.append("user = \(Curl.quoted(login))")
    if let colon = login.firstIndex(of: ":") { secrets.append(String(login[login.index(after: colon)...])) }
  }

  /// An environment variable may hold `https://user:password@host`.
  private mutating func extractLoginFromURL() throws(StoreError) {
    // The message leaves the address out, as it may hold a password.
    guard var parts = URLComponents(typed: url) else { throw .failed("the server's address is no valid URL") }
    guard let login = parts.login else { return }
    add(login: login)
    (parts.user, parts.password) = (nil, nil)
    url = parts.string ?? url
  }

  private static func token(_ value: (String) -> String?) throws(StoreError) -> String? {
    if let token = value("BEARER_TOKEN") { return token }
    guard let path = value("BEARER_TOKEN_FILE") else { return nil }
    guard let bytes = System.beginning(ofFile: path),
      let line = String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isNewline).first
    else {
      throw .failed("cannot read the token in \(path)")
    }
    return String(line)
  }
}
