import Model
public import ClusterFacts
import WebClient

/// The address of a member's Patroni REST API.
public struct AgentAddress: Hashable, Sendable {
  let url: String
  /// The member's name, if the user gave it.
  let name: String?
  public let place: Place

  /// Parses `pg1:8008` or `http://pg1:8008`, with an optional `NAME=` in front; nil for anything else.
  public init?(_ text: String) {
    let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
    let address = parts.last.map(String.init) ?? ""
    name = parts.count > 1 ? String(parts[0]) : nil
    let url = address.contains("://") ? address : "http://\(address)"
    let base = url.hasSuffix("/") ? String(url.dropLast()) : url
    let isWeb = base.hasPrefix("http://") || base.hasPrefix("https://")
    let isPlain = base.unicodeScalars.allSatisfy { $0.isASCII && $0.value > 0x20 && $0.value < 0x7F }
    guard isWeb, isPlain, !base.contains("?"), !base.contains("#"), name.map(Self.isName) ?? true,
      let place = PatroniReader.place(ofURL: base)
    else {
      return nil
    }
    self.url = base
    self.place = place
  }

  private static func isName(_ text: String) -> Bool {
    !text.isEmpty && !text.contains { $0 == ":" || $0 == "/" || $0 == "?" || $0 == "@" }
  }
}

extension Prober {
  /// No real cluster sends a larger response.
  private static let maxResponseBytes = 1 << 20

  private typealias Response = Result<JSONValue, Unanswered>

  func ask(_ agent: AgentAddress) async -> PatroniAnswers {
    var answers = PatroniAnswers(place: agent.place, givenName: agent.name)
    switch await get("/patroni", of: agent) {
    case .failure(let problem):
      answers.unanswered = problem
      // If the API is unreachable, three more requests would only wait for it again.
      guard problem.failure == .unwilling else { return answers }
    case .success(let json):
      answers.facts = PatroniReader.agent(json)
      if answers.facts == nil { answers.unanswered = Unanswered(.unwilling, "this is not Patroni's REST API") }
    }
    async let cluster = get("/cluster", of: agent)
    async let history = get("/history", of: agent)
    async let configuration = get("/config", of: agent)
    var missing: [String] = []
    func read<Value>(_ response: Response, _ path: String, _ parse: (JSONValue) -> Value?) -> Value? {
      switch response.map(parse) {
      case .success(let value?): return value
      case .success(nil): missing.append("GET \(path): unexpected answer")
      case .failure(let problem): missing.append("GET \(path): \(problem.words)")
      }
      return nil
    }
    answers.listing = read(await cluster, "/cluster", PatroniReader.cluster)
    answers.history = read(await history, "/history", PatroniReader.history)
    answers.configuration = read(await configuration, "/config", PatroniReader.configuration)
    if answers.isAnswered, !missing.isEmpty { answers.missing = missing.joined(separator: "; ") }
    return answers
  }

  private func get(_ path: String, of agent: AgentAddress) async -> Response {
    do {
      let settings = configuration(agent.url + path)
      // The user's .curlrc could turn on redirections or proxies.
      return Self.response(try await Curl.run(settings, limit: Self.maxResponseBytes, readsUserFile: false))
    } catch {
      return .failure(Unanswered(.unwilling, "the answer is longer than 1 MB, or curl cannot be run"))
    }
  }

  /// Redirects and proxies are off, so that no other host is contacted.
  private func configuration(_ url: String) -> String {
    let lines = Curl.question + ["url = \(Curl.quoted(url))", "noproxy = \"*\"", "max-time = \(timeout)"] + tls
    return lines.joined(separator: "\n") + "\n"
  }

  private static func response(_ end: ProgramEnd) -> Response {
    guard end.status == 0 else { return .failure(problem(end)) }
    guard let (status, body) = end.answer else { return .failure(Unanswered(.unwilling, "the answer is empty")) }
    guard status == 200 else { return .failure(Unanswered(.unwilling, "HTTP status \(status)")) }
    guard let json = JSONValue(parsing: body.utf8) else {
      return .failure(Unanswered(.unwilling, "the answer is not JSON"))
    }
    return .success(json)
  }

  /// Translates curl's exit status (curl's manual, "EXIT CODES").
  private static func problem(_ end: ProgramEnd) -> Unanswered {
    switch end.status {
    case 3: Unanswered(.unwilling, "the URL is invalid")
    case 6: Unanswered(.silent, "the host name cannot be resolved")
    case 7:
      end.errors.contains("Connection refused")
        ? Unanswered(.refused, "connection refused") : Unanswered(.silent, "the host cannot be reached")
    case 28: Unanswered(.silent, "timeout")
    case _ where end.isTLSFailure: Unanswered(.unwilling, "TLS failed: \(tlsReason(end))")
    case 52, 56: Unanswered(.silent, "the connection was closed")
    case 127: Unanswered(.silent, "curl is not installed")
    default: Unanswered(.silent, "curl failed with status \(end.status)")
    }
  }

  private static func tlsReason(_ end: ProgramEnd) -> String {
    let words = end.errors.split(whereSeparator: \.isNewline).last { $0.contains("SSL") || $0.contains("certificate") }
    return words.map { String($0.drop { $0 == "*" || $0 == " " }.prefix(120)) } ?? "curl's status is \(end.status)"
  }
}
