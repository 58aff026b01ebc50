import Model

/// VictoriaLogs, as described at https://docs.victoriametrics.com/victorialogs/querying/ .
struct VictoriaLogs: PagedStore {
  let client: StoreClient
  let selection: String

  let pageSize = 10_000
  let maxSpan = 366 * 24 * 60 * Int64.nanosecondsPerMinute

  init(_ address: StoreAddress, environment: (String) -> String?) throws(StoreError) {
    var access = try StoreAccess(address, prefixes: ["VICTORIALOGS"], defaultPort: 9428, environment: environment)
    if let account = environment("VICTORIALOGS_ACCOUNT_ID") { access.add(header: "AccountID: \(account)") }
    if let project = environment("VICTORIALOGS_PROJECT_ID") { access.add(header: "ProjectID: \(project)") }
    client = StoreClient(access: access)
    selection = address.selection.isEmpty ? "*" : address.selection
  }

  func page(_ query: LogQuery, in span: TimeSpan, limit: Int, losses: inout [String]) async throws(StoreError)
    -> [StoredLine]
  {
    let logsQL = "\(queryText(query, in: span)) | sort by (_time) limit \(limit)"
    let text = try await client.request(
      "/select/logsql/query",
      body: (type: "application/x-www-form-urlencoded", text: "query=\(percentEncoded(logsQL))")
    )
    return try text.utf8.split(separator: UInt8(ascii: "\n")).map { row throws(StoreError) in
      guard let fields = JSONValue(parsing: row)?.fields, let time = fields["_time"].flatMap(Instant.nanoseconds) else {
        throw .failed("the answer is not that of VictoriaLogs")
      }
      return Self.line(time: time, fields: fields)
    }
  }

  static func line(time: Int64, fields: [String: String]) -> StoredLine {
    var fields = fields
    // This is the default of `-defaultMsgValue`.
    if fields["_msg"]?.hasPrefix("missing _msg field") == true { fields["_msg"] = nil }
    var line = StoredLine(time: time, document: fields)
    // An empty line has no `_msg` either, so text is only missed if another field has words.
    line.isUnreadable = line.isUnreadable && fields.contains { $0.key != "_stream" && $0.value.contains(" ") }
    return line
  }

  private func queryText(_ query: LogQuery, in span: TimeSpan) -> String {
    var text =
      "_time:[\(Instant.text(nanoseconds: span.lowerBound)), \(Instant.text(nanoseconds: span.upperBound))) (\(selection))"
    if case .markers(let phrases) = query, case let any = "(\(phrases.map(Loki.quoted).joined(separator: " or ")))" {
      text += " (\(any)\(SplitRecord.messageKeys.map { " or \($0):\(any)" }.joined()))"
    }
    return text
  }
}
