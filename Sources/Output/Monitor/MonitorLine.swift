public import Postgres
public import Model
import Reporting

public struct MonitorLine: Hashable, Sendable {
  /// When the operation ended.
  private let at: Instant
  /// The text for people; `parsers/monitor.yaml` must recognise it.
  private let message: String
  /// Further members of the JSON object.
  private let members: [JSONMember]

  init(_ operation: String, _ outcome: String, _ message: String, _ details: [JSONMember], at: Instant) {
    self.at = at
    self.message = message
    members = [JSONMember("operation", .string(operation)), JSONMember("outcome", .string(outcome))] + details
  }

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
    let details = [
      JSONMember("run", .string(row.run)), JSONMember("attempt", .integer(row.attempt)),
      JSONMember("data", .string(row.data)),
    ]
    switch write {
    case .success(let id):
      let members = details + times.members + [JSONMember("id", .integer(id))]
      self.init("write", "acknowledged", "WRITE: ID=\(id), Data='\(row.data)'", members, at: times.ended)
    case .failure(let error):
      let members = details + times.members + error.report.members
      self.init("write", error.outcome, "WRITE ERROR: \(error.report.line)", members, at: times.ended)
    }
  }

  public init(_ read: Result<TableContent, PostgresError>, _ times: OperationTimes) {
    switch read {
    case .success(let content):
      let newest = content.latest.map { ", Latest: ID=\($0.id), Data='\($0.data)'" } ?? ""
      let members = [JSONMember("total", .integer(content.total))] + times.members
      self.init("read", "answered", "READ: Total records=\(content.total)\(newest)", members, at: times.ended)
    case .failure(let error):
      let members = times.members + error.report.members
      self.init("read", "failed", "READ ERROR: \(error.report.line)", members, at: times.ended)
    }
  }

  /// The line after the first success that follows failures.
  public init(restoredAfter failures: Int, at: Instant) {
    let message = "Connection restored after \(failures) failures"
    self.init("restored", "restored", message, [JSONMember("failures", .integer(failures))], at: at)
  }
}

extension PostgresError {
  fileprivate var outcome: String {
    switch self {
    case .notConnected: "not_sent"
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
