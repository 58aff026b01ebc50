import FoundationEssentials
import Hashing
import Model
import WebClient

/// Signs requests for Amazon's services (Signature Version 4).
///
/// `curl --aws-sigv4` would need the secret key, and versions before 8 sign an index with `*` wrongly.
/// https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_sigv-create-signed-request.html
struct AmazonSignature: Sendable {
  struct Credentials: Decodable, Sendable {
    var key: String
    var secret: String
    var token: String?

    enum CodingKeys: String, CodingKey {
      case key = "AccessKeyId"
      case secret = "SecretAccessKey"
      case token = "SessionToken"
    }
  }

  var login: Credentials
  var region: String
  /// `es`, or `aoss` for serverless collections.
  var service: String

  /// The header lines for a request that is sent at this time; `query` is sorted and percent-encoded.
  func headers(_ method: String, host: String, path: String, query: String, body: String, at time: Instant) -> [String]
  {
    let stamp = time.rfc3339.prefix(19).filter { $0 != "-" && $0 != ":" } + "Z"
    let hash = Self.hex(SHA256.hash(body.utf8))
    var fields = [("host", host), ("x-amz-content-sha256", hash), ("x-amz-date", stamp)]
    if let token = login.token { fields.append(("x-amz-security-token", token)) }
    let names = fields.map(\.0).joined(separator: ";")
    let request = [
      method,
      path.split(separator: "/", omittingEmptySubsequences: false).map { percentEncoded(String($0)) }
        .joined(separator: "/"), query, fields.map { "\($0.0):\($0.1)\n" }.joined(), names, hash,
    ].joined(separator: "\n")
    let scope = "\(stamp.prefix(8))/\(region)/\(service)/aws4_request"
    let text = "AWS4-HMAC-SHA256\n\(stamp)\n\(scope)\n\(Self.hex(SHA256.hash(request.utf8)))"
    let key = scope.split(separator: "/").reduce(Array("AWS4\(login.secret)".utf8)) { SHA256.hmac($1.utf8, key: $0) }
    let signature = Self.hex(SHA256.hmac(text.utf8, key: key))
    return fields.dropFirst().map { "\($0.0): \($0.1)" } + [
      "Authorization: AWS4-HMAC-SHA256 Credential=\(login.key)/\(scope), SignedHeaders=\(names), Signature=\(signature)"
    ]
  }

  private static func hex(_ bytes: [UInt8]) -> String {
    bytes.map { $0.digits(2, radix: 16) }.joined()
  }

  // MARK: Credentials

  /// A signer for hosts of Amazon's OpenSearch service, or for any host if `OPENSEARCH_AWS_SERVICE` is set.
  ///
  /// Nil for other hosts, and also without credentials, since a domain may grant access by IP address.
  static func needed(for url: String, environment: (String) -> String?) async throws(StoreError) -> AmazonSignature? {
    let host = StoreAccess.parts(of: url).host.prefix { $0 != ":" }.lowercased()
    let parts = host.split(separator: ".").map(String.init)
    let end = parts.firstIndex(of: "amazonaws") ?? 0
    let isAmazons = end > 1 && ["es", "aoss"].contains(parts[end - 1])
    guard let service = environment("OPENSEARCH_AWS_SERVICE") ?? (isAmazons ? parts[end - 1] : nil) else { return nil }
    guard let login = try await login(environment) else { return nil }
    var region = isAmazons ? parts[end - 2] : environment("AWS_REGION") ?? environment("AWS_DEFAULT_REGION")
    if region == nil { region = try? await ExternalProgram.run("aws", ["configure", "get", "region"]).output }
    guard let region = region?.filter({ !$0.isWhitespace }), !region.isEmpty else {
      throw .failed("the region is not known; set AWS_REGION")
    }
    return AmazonSignature(login: login, region: region, service: service)
  }

  /// Environment variables take precedence, as in Amazon's tools; `aws` handles profiles, roles and single sign-on.
  private static func login(_ environment: (String) -> String?) async throws(StoreError) -> Credentials? {
    if let key = environment("AWS_ACCESS_KEY_ID"), let secret = environment("AWS_SECRET_ACCESS_KEY") {
      return Credentials(key: key, secret: secret, token: environment("AWS_SESSION_TOKEN"))
    }
    let arguments = ["configure", "export-credentials", "--format", "process"]
    guard let end = try? await ExternalProgram.run("aws", arguments), end.status == 0 else {
      guard let profile = environment("AWS_PROFILE") else { return nil }
      throw .failed(
        "'aws \(arguments.joined(separator: " "))' gives no login for the profile \(profile). It needs version 2 of "
          + "'aws'; or set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY"
      )
    }
    return try? Credentials(json: end.output.utf8)
  }
}
