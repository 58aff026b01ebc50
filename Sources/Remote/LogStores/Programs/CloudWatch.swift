import Model
import WebClient

/// Reads Amazon CloudWatch Logs through the `aws` CLI, which supports every authentication method.
struct CloudWatch: LogStore {
  let group: String
  /// Prefix of the stream names; empty for all streams.
  let streams: String

  /// A filter pattern has at most 1,024 characters.
  let queryBytes = 1024
  private static let pageSize = 10_000

  init(_ address: StoreAddress) throws(StoreError) {
    group = address.host + address.path
    streams = address.selection
    guard !group.isEmpty else { throw .failed("name the log group, as in 'cloudwatch:///aws/eks/db'") }
  }

  private struct Response: Decodable {
    struct Event: Decodable {
      var logStreamName: String?
      var timestamp: Int64
      var message: String
      var eventId: String?
    }
    var events: [Event]?
    var nextToken: String?
  }

  /// How far a span has been read.
  private struct Progress {
    /// Milliseconds since 1970, CloudWatch's unit.
    var start: Int64
    var end: Int64
    var token: String?
    /// IDs of the events already read, since a restart after an expired token repeats some.
    var seenIDs: Set<String> = []
  }

  func read(_ query: LogQuery, in span: TimeSpan, reached: inout Int64, losses: inout [String], take: LineHandler)
    async throws(StoreError)
  {
    var progress = Progress(start: span.lowerBound / 1_000_000, end: (span.upperBound - 1) / 1_000_000)
    var count = 0
    reached = span.lowerBound
    var expirations = 0
    while count < query.maxLines {
      try Interruption.check()
      guard let response = try await page(query, progress) else {
        // The token expired, so restart from the last timestamp read.
        expirations += 1
        guard expirations < 4 else { throw .failed("it refuses its own tokens for further pages") }
        progress.token = nil
        progress.start = reached / 1_000_000
        continue
      }
      let events = (response.events ?? []).filter { event in
        (progress.start...progress.end).contains(event.timestamp)
          && (event.eventId.map { progress.seenIDs.insert($0).inserted } ?? true)
      }
      if !events.isEmpty { expirations = 0 }
      var lines = events.map(line)
      // CloudWatch emulators do not support every filter pattern.
      if case .markers(let phrases) = query {
        lines.removeAll { line in !phrases.contains(where: line.text.has) }
      }
      try take(lines)
      count += lines.count
      reached = max(reached, events.map { $0.timestamp * 1_000_000 }.max() ?? reached)
      // An empty page is not the end; a page without a new token is.
      guard let token = response.nextToken, token != progress.token else {
        reached = span.upperBound
        return
      }
      progress.token = token
    }
  }

  private func line(_ event: Response.Event) -> StoredLine {
    let name = event.logStreamName ?? group
    let stream = Stream(labels: Self.labels(ofStream: name), defaultName: name)
    return StoredLine(time: event.timestamp * 1_000_000, stream: stream, text: event.message).unwrapped
  }

  /// Extracts pod and container from the stream names of Fluent Bit and ECS.
  static func labels(ofStream name: String) -> [String: String] {
    if let start = name.firstRange(of: "var.log.containers.")?.upperBound {
      let parts = name[start...].split(separator: "_")
      guard parts.count == 3, let dash = parts[2].lastIndex(of: "-") else { return [:] }
      return ["pod": String(parts[0]), "namespace": String(parts[1]), "container": String(parts[2][..<dash])]
    }
    let parts = name.split(separator: "/")
    guard parts.count == 3, parts[2].count == 32, parts[2].allSatisfy(\.isHexDigit) else { return [:] }
    return ["container": String(parts[1]), Stream.taskKey: String(parts[2].prefix(12))]
  }

  // MARK: - Requests

  /// Nil if the token has expired.
  private func page(_ query: LogQuery, _ progress: Progress) async throws(StoreError) -> Response? {
    let end = try await ExternalProgram.run(
      "aws",
      [
        "logs", "filter-log-events", "--no-paginate", "--output", "json", "--cli-input-json",
        request(query, progress),
      ]
    )
    try Interruption.check()
    guard end.status == 0 else {
      if progress.token != nil, end.errors.contains("InvalidParameterException") { return nil }
      throw .failed(end.errorSummary)
    }
    if end.output.allSatisfy(\.isWhitespace) { return Response() }
    guard let response = try? Response(json: end.output.utf8) else {
      throw .failed("the answer of 'aws logs filter-log-events' is not the expected JSON")
    }
    return response
  }

  /// Passed as JSON because `aws` expands `file://` in single arguments, and the token comes from the server.
  private func request(_ query: LogQuery, _ progress: Progress) -> String {
    var members = [
      JSONMember("logGroupName", .string(group)), JSONMember("startTime", .integer(Int(progress.start))),
      JSONMember("endTime", .integer(Int(progress.end))),
      JSONMember("limit", .integer(min(Self.pageSize, query.maxLines))),
      JSONMember("interleaved", true),
    ]
    if !streams.isEmpty { members.append(JSONMember("logStreamNamePrefix", .string(streams))) }
    if let token = progress.token { members.append(JSONMember("nextToken", .string(token))) }
    if case .markers(let phrases) = query {
      members.append(JSONMember("filterPattern", .string(phrases.map { "?\"\($0)\"" }.joined(separator: " "))))
    }
    return JSONValue.object(members).line
  }

}
