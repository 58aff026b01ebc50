/// What went wrong, and whether the statement may have taken effect.
public enum PostgresError: Error, Hashable, Sendable {
  /// There was no connection, so the statement was not sent.
  case notConnected(Report)
  /// The server refused the statement, so it had no effect.
  case refused(Report)
  /// The connection broke or timed out before the answer: the statement may have taken effect.
  case interrupted(Report)

  public struct Report: Hashable, Sendable {
    /// The SQLSTATE; nil if the message is not the server's.
    package var sqlState: String?
    /// The primary message, without severity, detail or hint.
    public var message: String
    public var isTimeout = false

    /// The same message as libpq's own (`connectDBComplete` in fe-connect.c).
    static let timeout = Report(message: "timeout expired", isTimeout: true)
  }

  /// The server's or libpq's message.
  public var report: Report {
    switch self {
    case .notConnected(let report), .refused(let report), .interrupted(let report): report
    }
  }

  /// The reason as part of a sentence, without passwords.
  public var reason: String { report.message }
}
