public import Model
import Reporting

public struct MonitorLine: Hashable, Sendable {
  /// When the operation ended.
  public var at: Instant
  /// The text for people; `parsers/monitor.yaml` must recognise it.
  public var message: String
  /// Further members of the JSON object.
  public var members: [JSONMember]

  /// `[21:57:22] WRITE: ID=200, Data='Test data #75'`, in UTC.
  public var text: String {
    "[\(CivilTime(milliseconds: at.milliseconds).clockText)] \(visible(message))"
  }

  /// The line as a JSON object, with date and milliseconds.
  public var json: String {
    let whole = [JSONMember("time", .string(at.rfc3339))] + members + [JSONMember("message", .string(message))]
    return JSONValue.object(whole).line
  }
}

// MARK: - Operations

public struct OperationTimes: Hashable, Sendable {
  public var started: Instant
  public var ended: Instant
  /// In milliseconds, on a monotonic clock.
  public var latency: Double

  public init(started: Instant, ended: Instant, latency: Double) {
    self.started = started
    self.ended = ended
    self.latency = latency
  }

  fileprivate var members: [JSONMember] {
    [
      JSONMember("started", .string(started.rfc3339)),
      JSONMember("latency_ms", .number((latency * 1000).rounded() / 1000)),
    ]
  }
}

extension MonitorLine {
  public init(_ row: MonitorRow, _ write: Result<Int, PostgresError>, _ times: OperationTimes) {
    let (outcome, message, more): (String, String, [JSONMember])
    switch write {
    case .success(let id):
      (outcome, message) = ("acknowledged", "WRITE: ID=\(id), Data='\(row.data)'")
      more = [JSONMember("id", .integer(id))]
    case .failure(let error):
      (outcome, message, more) = (error.outcome, "WRITE ERROR: \(error.report.line)", error.report.members)
    }
    let members = [
      JSONMember("operation", "write"), JSONMember("outcome", .string(outcome)), JSONMember("run", .string(row.run)),
      JSONMember("attempt", .integer(row.attempt)), JSONMember("data", .string(row.data)),
    ]
    self.init(at: times.ended, message: message, members: members + times.members + more)
  }

  public init(_ read: Result<TableContent, PostgresError>, _ times: OperationTimes) {
    let (message, members): (String, [JSONMember])
    switch read {
    case .success(let content):
      let newest = content.latest.map { ", Latest: ID=\($0.id), Data='\($0.data)'" } ?? ""
      message = "READ: Total records=\(content.total)\(newest)"
      members = [JSONMember("outcome", "answered"), JSONMember("total", .integer(content.total))] + times.members
    case .failure(let error):
      message = "READ ERROR: \(error.report.line)"
      members = [JSONMember("outcome", "failed")] + times.members + error.report.members
    }
    self.init(at: times.ended, message: message, members: [JSONMember("operation", "read")] + members)
  }

  /// The line after the first success that follows failures.
  public init(restoredAfter failures: Int, at: Instant) {
    let message = "Connection restored after \(failures) failures"
    self.init("restored", "restored", message, ["failures": failures], at: at)
  }

  init(
    _ operation: JSONValue,
    _ outcome: JSONValue,
    _ message: String,
    _ counts: KeyValuePairs<String, Int>,
    at: Instant
  ) {
    let words = [JSONMember("operation", operation), JSONMember("outcome", outcome)]
    self.init(at: at, message: message, members: words + counts.map { JSONMember($0.key, .integer($0.value)) })
  }
}

extension PostgresError {
  fileprivate var outcome: String {
    switch self {
    case .notConnected, .libraryMissing, .invalidConnectionString: "not_sent"
    case .refused: "refused"
    case .interrupted: "unknown"
    }
  }
}

extension PostgresError.Report {
  fileprivate var line: String {
    message.split(whereSeparator: \.isNewline).joined(separator: " ")
  }

  fileprivate var members: [JSONMember] {
    [
      JSONMember("sqlstate", sqlState.map(JSONValue.string) ?? .null), JSONMember("timeout", .boolean(isTimeout)),
      JSONMember("error", .string(message)),
    ]
  }
}
