public import Model
import WebClient

/// Posts alerts with `curl`, which supports the machine's certificates and proxies.
public struct Webhook: Sendable {
  private let url: String
  private let format: WebhookFormat
  /// PagerDuty's routing key; with the other formats, a bearer token.
  private let secret: String?
  /// Per attempt, in seconds.
  private let timeout: Int
  /// The folder for temporary files.
  private let folder: String
  private let now: @Sendable () -> Instant

  private let resolved = ResolvedKeys()

  public init(
    url: String,
    format: WebhookFormat,
    secret: String? = nil,
    timeout: Int = 10,
    folder: String = "/tmp",
    now: @escaping @Sendable () -> Instant
  ) {
    self.url = url
    self.format = format
    self.secret = secret
    self.timeout = timeout
    self.folder = folder
    self.now = now
  }

  public func post(_ alert: Alert) async -> AlertSender.Outcome {
    let body: String
    do {
      body = try format.body(alert, secret: secret, now: now()).line
    } catch {
      return .refused("the notice could not be written as JSON: \(error)")
    }
    let outcome = await post(body, key: alert.key)
    guard case .delivered = outcome else { return outcome }
    resolved.note(WebhookFormat.dedupKey(of: alert.id, escalation: alert.level.escalation), isResolved: alert.isOver)
    for (number, key) in format.replacedKeys(of: alert).enumerated() where !resolved.contains(key) {
      let resolution: JSONValue = WebhookFormat.resolution(ofKey: key, secret: secret)
      let outcome = await post(resolution.line, key: "\(alert.key)-\(number + 1)")
      guard case .delivered = outcome else { return outcome }
      resolved.note(key, isResolved: true)
    }
    return .delivered
  }

  private func post(_ body: String, key: String) async -> AlertSender.Outcome {
    do {
      let end = try await Curl.run(configuration(key: key), body: body, limit: 16 << 20, folder: folder)
      if [429, 503].contains(end.answer?.status),
        let wait = end.output.prefix(8192).lowercased().firstMatch(of: #/retry-after: *([0-9]{1,6})/#)
      {
        try? await Task.sleep(for: .seconds(min(300, Int(wait.1) ?? 0)))
      }
      return outcome(end)
    } catch {
      return .failed("curl could not be run: \(error)")
    }
  }

  /// The options in the format of curl's configuration files.
  func configuration(key: String) -> String {
    var lines = [
      "url = \(Curl.quoted(url))", "request = \"POST\"", "silent", "show-error", "globoff",
      "max-time = \(timeout)", "include", "write-out = \"\\n%{http_code}\"",
      "header = \"Content-Type: application/json\"", "header = \(Curl.quoted("Idempotency-Key: \(key)"))",
      // Many receivers do not answer `Expect: 100-continue`.
      "header = \"Expect:\"",
    ]
    if let secret, format != .pagerduty { lines.append("header = \(Curl.quoted("Authorization: Bearer \(secret)"))") }
    return lines.joined(separator: "\n") + "\n"
  }

  private func outcome(_ end: ProgramEnd) -> AlertSender.Outcome {
    guard end.status == 0, let (code, reply) = end.answer else {
      let message = end.errors.split(whereSeparator: \.isNewline).last.map(String.init)
      return .failed(message ?? "curl exited with status \(end.status)")
    }
    let body = reply.prefix(8192).split(separator: "\r\n\r\n").first { !$0.hasPrefix("HTTP/") } ?? ""
    // A reply may repeat the key, or the path, which is one for Slack.
    let secrets = ([secret ?? ""] + url.split { "/?=&:@".contains($0) }.map(String.init)).filter { $0.count > 5 }
    let words = secrets.reduce(body.split(whereSeparator: \.isWhitespace).joined(separator: " ")) {
      $0.replacing($1, with: "[hidden]")
    }
    let reason =
      "the server answered \(code)" + (words.isEmpty || words.hasPrefix("<") ? "" : " (\(words.prefix(200)))")
    if format == .slack, [403, 404, 410].contains(code), words.wholeMatch(of: #/[a-z_]+/#) != nil {
      return .refused(reason)
    }
    switch code {
    case 200...299: return .delivered
    // Only these mean that the content is wrong; even a 404 may come from a proxy whose backend is down.
    case 400, 413, 415, 422: return .refused(reason)
    default: return .failed(reason)
    }
  }
}
