import Algorithms
import Model

/// Elasticsearch and OpenSearch, which share the `_search` API.
struct Elasticsearch: PagedStore {
  let client: StoreClient
  let index: String
  /// In Lucene query syntax.
  let selection: String
  let timeField: String
  /// Each phrase is a clause for each field, of which a query may have 1,024.
  let queryBytes = 2600

  /// `index.max_result_window` is 10,000 by default.
  let pageSize = 10_000
  let maxSpan = 366 * 24 * 60 * Int64.nanosecondsPerMinute

  private static let defaultIndices = "logs-*,filebeat-*,logstash-*,fluent*"

  init(_ address: StoreAddress, environment: (String) -> String?) async throws(StoreError) {
    let prefixes = address.kind == .opensearch ? ["OPENSEARCH"] : ["ELASTICSEARCH", "ELASTIC"]
    // The last path component is the index; anything before it is a reverse proxy's prefix.
    var server = address
    let parts = address.path.split(separator: "/")
    server.path = parts.dropLast().map { "/\($0)" }.joined()
    var access = try StoreAccess(server, prefixes: prefixes, defaultPort: 9200, environment: environment)
    try await access.sign(environment)
    client = StoreClient(access: access)
    index = parts.last.map(String.init) ?? Self.defaultIndices
    selection = address.selection
    timeField = prefixes.firstNonNil { environment($0 + "_TIME_FIELD") } ?? "@timestamp"
  }

  func page(_ query: LogQuery, in span: TimeSpan, limit: Int, losses: inout [String]) async throws(StoreError)
    -> [StoredLine]
  {
    let text = try await client.request(
      "/\(percentEncoded(index).replacing("%2A", with: "*").replacing("%2C", with: ","))/_search",
      [
        // A misspelt name must not pass for an empty index.
        ("ignore_unavailable", "\(index == Self.defaultIndices)"),
        ("allow_no_indices", "\(index == Self.defaultIndices)"),
        ("filter_path", "timed_out,_shards.total,_shards.successful,hits.hits._source,hits.hits.sort"),
      ],
      body: (type: "application/json", text: body(query, in: span, limit: limit))
    )
    // Every response has `timed_out`, but `hits` is missing if nothing matched.
    guard let reply = JSONValue(parsing: text.utf8), let isTimedOut = reply["timed_out"]?.boolean else {
      throw .failed("the answer is not that of Elasticsearch")
    }
    if isTimedOut { throw .rangeTooLong("the search timed out") }
    // An unassigned shard does not count as `failed`, and a skipped one counts as `successful`.
    if let shards = reply["_shards"], shards["successful"]?.integer ?? 0 < shards["total"]?.integer ?? 0 {
      let loss = "some shards of the index did not answer, so their lines are missing"
      if !losses.contains(loss) { losses.append(loss) }
    }
    return try (reply["hits"]?["hits"]?.elements ?? []).map(Self.line)
  }

  static func line(_ hit: JSONValue) throws(StoreError) -> StoredLine {
    // The first sort key is the time in nanoseconds.
    guard let time = hit["sort"]?[0]?.integer else { throw .failed("it sorts by something other than the time") }
    let source = hit["_source"]
    var fields = source?.fields ?? [:]
    // OpenTelemetry's documents have their labels here.
    fields.merge((source?["resource"]?["attributes"] ?? source?["resource"])?.fields ?? [:]) { own, _ in own }
    return StoredLine(time: Int64(time), document: fields)
  }

  // MARK: - Request body

  private func body(_ query: LogQuery, in span: TimeSpan, limit: Int) -> String {
    let range: JSONValue = [
      "range": [
        timeField: [
          "gte": .string(Instant.text(nanoseconds: span.lowerBound)),
          "lt": .string(Instant.text(nanoseconds: span.upperBound)),
          "format": "strict_date_optional_time_nanos",
        ]
      ]
    ]
    var filter = [range]
    if !selection.isEmpty { filter.append(["query_string": ["query": .string(selection)]]) }
    if case .markers(let phrases) = query { filter.append(Self.any(of: phrases.map(Self.phrase))) }
    let body: JSONValue = [
      "size": .integer(limit), "track_total_hits": false,
      "query": ["bool": ["filter": .array(filter)]],
      "_source": [
        "includes": .array(Self.fields.map { .string($0) }),
        // Where `host` is an object, these parts of it are longer than most lines.
        "excludes": ["host.ip", "host.mac", "host.os"],
      ],
      // Filebeat's file offset orders lines that have the same timestamp.
      "sort": [
        [timeField: ["order": "asc", "numeric_type": "date_nanos", "unmapped_type": "date"]],
        ["log.offset": ["order": "asc", "unmapped_type": "long"]], "_doc",
      ],
    ]
    return body.line
  }

  /// The fields with a line's text, source and cluster.
  private static let fields = CollectorWrapper.keys + Stream.keys + SplitRecord.keys + ["resource.*"]

  private static func phrase(_ text: String) -> JSONValue {
    [
      "multi_match": [
        "query": .string(text), "type": "phrase", "lenient": true,
        "fields": .array((CollectorWrapper.keys + SplitRecord.messageKeys).map { .string($0) }),
      ]
    ]
  }

  private static func any(of queries: [JSONValue]) -> JSONValue {
    ["bool": ["should": .array(queries), "minimum_should_match": .integer(1)]]
  }

}
