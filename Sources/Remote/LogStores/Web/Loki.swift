import Model
import WebClient

/// Grafana Loki, as described at https://grafana.com/docs/loki/latest/reference/loki-http-api/ .
struct Loki: PagedStore {
  let client: StoreClient
  let selection: String

  /// Loki passes at most 4 MiB between its parts.
  let pageSize = 1000
  /// Before 3.7, it merges the parts of a split query wrongly; the usual intervals are multiples of this one.
  let splitInterval: Int64? = 15 * .nanosecondsPerMinute
  /// `max_query_length` is 30 days and one hour by default.
  let maxSpan = 30 * 24 * 60 * Int64.nanosecondsPerMinute

  init(_ address: StoreAddress, environment: (String) -> String?) throws(StoreError) {
    var access = try StoreAccess(
      address,
      prefixes: ["LOKI"],
      urlName: "ADDR",
      defaultPort: 3100,
      environment: environment
    )
    if let tenant = environment("LOKI_ORG_ID") { access.add(header: "X-Scope-OrgID: \(tenant)") }
    client = StoreClient(access: access)
    guard address.selection.hasPrefix("{") else {
      throw .failed("say which streams to read, as in 'loki://\(address.host)/?{namespace=\"db\"}'")
    }
    selection = address.selection
  }

  func page(_ query: LogQuery, in span: TimeSpan, limit: Int, losses: inout [String]) async throws(StoreError)
    -> [StoredLine]
  {
    let text = try await client.request(
      "/loki/api/v1/query_range",
      [
        ("query", queryText(query)), ("start", String(span.lowerBound)), ("end", String(span.upperBound)),
        ("limit", String(limit)), ("direction", "forward"),
      ]
    )
    guard let lines = Self.lines(in: text) else { throw .failed("the answer is not that of Loki") }
    return lines.sorted { $0.time < $1.time }.map(\.unwrapped)
  }

  private static func lines(in answer: String) -> [StoredLine]? {
    guard let streams = JSONValue(parsing: answer.utf8)?["data"]?["result"]?.elements else { return nil }
    var lines: [StoredLine] = []
    for part in streams {
      guard let labels = part["stream"]?.fields, let values = part["values"]?.elements else { return nil }
      let stream = Stream(labels: labels)
      for value in values {
        guard let time = value[0]?.integer, let text = value[1]?.string else { return nil }
        lines.append(StoredLine(time: Int64(time), stream: stream, text: text))
      }
    }
    return lines
  }

  private func queryText(_ query: LogQuery) -> String {
    guard case .markers(let phrases) = query else { return selection }
    return "\(selection) |~ \(Self.quoted(phrases.map(Self.pattern).joined(separator: "|")))"
  }

  /// Escapes text for an RE2 regular expression.
  private static func pattern(_ text: String) -> String {
    text.reduce(into: "") { result, character in
      if "\\.+*?()|[]{}^$".contains(character) { result.append("\\") }
      result.append(character)
    }
  }

  /// LogQL uses Go's string syntax, which includes all of curl's escapes.
  static func quoted(_ text: String) -> String { Curl.quoted(text) }
}
