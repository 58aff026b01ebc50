import Model
import WebClient

/// Sends HTTP requests to a store, and retries if the server is busy or the connection drops.
struct StoreClient: Sendable {
  let access: StoreAccess

  /// Larger responses are requested again in smaller pages.
  private static let maxResponseBytes = 128 << 20
  private static let attempts = 6
  private static let maxRetryDelay = 60.0

  /// Returns the body of a successful response; with `body`, the request is a POST.
  func request(_ path: String, _ fields: [(String, String)] = [], body: (type: String, text: String)? = nil)
    async throws(StoreError)
    -> String
  {
    // Amazon's signature requires sorted parameters.
    let query = fields.sorted { $0.0 < $1.0 }.map { "\($0)=\(percentEncoded($1))" }.joined(separator: "&")
    var lines = ["url = \(Curl.quoted(access.url + path + (query.isEmpty ? "" : "?\(query)")))"]
    if let body {
      lines += ["header = \(Curl.quoted("Content-Type: \(body.type)"))", "data-raw = \(Curl.quoted(body.text))"]
    }
    var (problem, cuts) = ("", 0)
    for attempt in 0..<Self.attempts {
      try Interruption.check()
      let signed = access.signatureLines(body == nil ? "GET" : "POST", path, query: query, body: body?.text ?? "")
      let end = try await send(lines + signed)
      var delay = 0.25 * Double(1 << attempt)
      if end.status == 0 {
        let (status, text) = end.answer ?? (0, "")
        if status == 200 { return text }
        problem = try retryReason(status: status, text: text)
        delay = Self.retryAfter(end.errors) ?? delay
      } else {
        problem = try Self.retryReason(end)
        // Loki cuts the connection if an answer is too large for it.
        if [18, 52, 56].contains(end.status) { cuts += 1 }
        if cuts == 2 { throw .tooManyLines(limit: nil) }
      }
      if attempt + 1 < Self.attempts { try await pause(min(Self.maxRetryDelay, delay)) }
    }
    throw .failed("\(problem), also after \(Self.attempts) attempts")
  }

  // MARK: - One request

  private func send(_ lines: [String]) async throws(StoreError) -> ProgramEnd {
    // Redirects stay off, so that no other host gets the credentials.
    let defaults = Curl.question + ["connect-timeout = 10", "max-time = 600"]
    let text = (lines + defaults + access.configuration).joined(separator: "\n") + "\n"
    let end = try? await Curl.run(text, limit: Self.maxResponseBytes, readsUserFile: false)
    try Interruption.check()
    guard let end else { throw .tooManyLines(limit: nil) }
    return end
  }

  /// Describes a curl error; throws if a retry would not help (curl's manual, "EXIT CODES").
  private static func retryReason(_ end: ProgramEnd) throws(StoreError) -> String {
    switch end.status {
    case 3: throw .failed("the address is invalid")
    case 6: throw .failed("the host name cannot be resolved")
    case 7 where end.errors.contains("refused"): throw .failed("connection refused")
    case 28 where end.errors.contains("Connected to"): throw .rangeTooLong("no answer within 10 minutes")
    case 7, 28: return "the host cannot be reached"
    case _ where end.isTLSFailure: throw .failed("TLS failed: curl's status is \(end.status), see 'man curl'")
    case 127: throw .failed("curl is not installed")
    default: return "the connection was cut (curl's status \(end.status))"
    }
  }

  /// The `Retry-After` header, in seconds.
  private static func retryAfter(_ log: String) -> Double? {
    let header = log.split(whereSeparator: \.isNewline).last { $0.lowercased().hasPrefix("< retry-after:") }
    return header.flatMap { Double($0.dropFirst(14).filter { !$0.isWhitespace }) }.flatMap { $0 >= 0 ? $0 : nil }
  }

  // MARK: - Error responses

  /// Describes an HTTP error; throws if a retry would not help.
  private func retryReason(status: Int, text: String) throws(StoreError) -> String {
    let problem = "HTTP status \(status)\(detail(text))"
    switch status {
    case 429, 500...:
      // A search that timed out would time out again.
      if status == 504 || text.contains("deadline exceeded") || text.contains("couldn't be executed in") {
        throw .rangeTooLong(problem)
      }
      if text.contains("larger than max") { throw .tooManyLines(limit: nil) }
      return problem
    case 401 where text.contains("no org id"): throw .failed("\(problem); set LOKI_ORG_ID to the tenant")
    case 401, 403: throw .failed("\(problem); check \(access.credentialsHint)")
    case 300..<400: throw .failed("\(problem): it sends to another address, which failscope does not follow")
    case _ where text.contains("max entries limit") || text.contains("esult window is too large"):
      throw .tooManyLines(limit: Self.limit(in: text))
    case _
    where text.contains("range exceeds the limit") || text.contains("would read too many bytes")
      || text.contains("too many outstanding requests"):
      throw .rangeTooLong(problem)
    default: throw .failed(problem)
    }
  }

  /// Extracts the limit from `(10000 > 5000)` or `less than or equal to: [10000]`.
  static func limit(in text: String) -> Int? {
    for (mark, end) in [(" > ", ")" as Character), ("equal to: [", "]")] {
      for range in text.ranges(of: mark).reversed() {
        if let number = Int(text[range.upperBound...].prefix { $0 != end }), number > 0 { return number }
      }
    }
    return nil
  }

  /// The server's error message, shortened to fit into a sentence.
  private func detail(_ text: String) -> String {
    let words = text.prefix(2000).split(whereSeparator: \.isWhitespace).joined(separator: " ")
    return words.isEmpty || words.hasPrefix("<") ? "" : " (\(access.hidingSecrets(words).prefix(200)))"
  }

  private func pause(_ seconds: Double) async throws(StoreError) {
    let end = ContinuousClock.now + .seconds(seconds)
    while ContinuousClock.now < end {
      try Interruption.check()
      try? await Task.sleep(for: .milliseconds(50))
    }
  }
}
