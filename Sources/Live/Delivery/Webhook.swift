public import Model
import WebClient

/// Posts notices to a URL with the program `curl`.
///
/// `curl` supports the machine's certificates and proxies. It reads its options from standard input, so that no URL, header
/// or key is visible in the list of processes.
public struct Webhook: Sendable {
  private let url: String
  private let format: WebhookFormat
  /// Further header lines, such as `Authorization: Bearer …`.
  private let headers: [String]
  /// PagerDuty's routing key.
  private let secret: String?
  /// How long an attempt may take, in seconds.
  private let timeout: Int
  /// The folder for temporary files.
  private let folder: String
  /// The current time by the clock of this machine.
  private let now: @Sendable () -> Instant

  public init(
    url: String,
    format: WebhookFormat,
    headers: [String] = [],
    secret: String? = nil,
    timeout: Int = 10,
    folder: String = "/tmp",
    now: @escaping @Sendable () -> Instant
  ) {
    self.url = url
    self.format = format
    self.headers = headers
    self.secret = secret
    self.timeout = timeout
    self.folder = folder
    self.now = now
  }

  /// Whether `curl` is installed.
  public static func isAvailable() async -> Bool { await Curl.isAvailable() }

  /// Tries to post a notice.
  public func post(_ alert: Alert) async -> AlertSender.Outcome {
    let body: String
    do {
      body = try format.body(alert, secret: secret, now: now()).line
    } catch {
      return .refused("the notice could not be written as JSON: \(error)")
    }
    do {
      let settings = configuration(key: alert.key)
      return outcome(try await Curl.run(settings, body: body, limit: 4096, folder: folder))
    } catch {
      return .failed("curl could not be run: \(error)")
    }
  }

  /// The options for `curl` in the format of its configuration files.
  ///
  /// `key` is the same for each attempt to deliver one notice, so that a receiver can tell a repetition.
  func configuration(key: String) -> String {
    var lines = [
      "url = \(Curl.quoted(url))", "request = \"POST\"", "silent", "show-error", "globoff",
      "max-time = \(timeout)", "output = \"/dev/null\"", "write-out = \"%{http_code}\"",
      "header = \"Content-Type: application/json\"", "header = \(Curl.quoted("Idempotency-Key: \(key)"))",
      // Many receivers do not answer curl's question whether it may send a long body.
      "header = \"Expect:\"",
    ]
    lines += headers.map { "header = \(Curl.quoted($0))" }
    return lines.joined(separator: "\n") + "\n"
  }

  private func outcome(_ end: ProgramEnd) -> AlertSender.Outcome {
    guard end.status == 0, let code = Int(end.output) else {
      let message = end.errors.split(whereSeparator: \.isNewline).last.map(String.init)
      return .failed(message ?? "curl exited with status \(end.status)")
    }
    switch code {
    case 200...299: return .delivered
    // These say that the content is wrong. All others may be over soon: a proxy without its server answers 404.
    case 400, 413, 415, 422: return .refused("the server answered \(code)")
    default: return .failed("the server answered \(code)")
    }
  }
}
