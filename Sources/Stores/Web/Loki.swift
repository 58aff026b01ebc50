import Model
import WebClient

/// Grafana Loki, as described at https://grafana.com/docs/loki/latest/reference/loki-http-api/ .
struct Loki: PagedStore {
  let client: StoreClient
  let selection: String

  let pageSize = 5000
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
    switch query {
    case .markers:
      return "\(selection) |~ \(Self.quoted(Markers.all.map(Self.pattern).joined(separator: "|")))"
    case .everything(let scope):
      guard !scope.labels.isEmpty, let end = Self.endOfSelector(selection) else { return selection }
      // An empty value also matches streams that do not have the label.
      let matchers = scope.labels.map { key, values in
        "\(key)=~\(Self.quoted((values.map(Self.pattern) + [""]).joined(separator: "|")))"
      }
      let isEmpty = selection[..<end].allSatisfy { "{ ".contains($0) }
      return selection[..<end] + (isEmpty ? "" : ", ") + matchers.joined(separator: ", ") + selection[end...]
    }
  }

  /// The index of the closing `}` in `{namespace="db"}`.
  private static func endOfSelector(_ text: String) -> String.Index? {
    var quote: Character?
    var isEscaped = false
    for index in text.indices {
      let character = text[index]
      if isEscaped {
        isEscaped = false
      } else if let open = quote {
        if character == "\\", open == "\"" { isEscaped = true }
        if character == open { quote = nil }
      } else if character == "\"" || character == "`" {
        quote = character
      } else if character == "}" {
        return index
      }
    }
    return nil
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
