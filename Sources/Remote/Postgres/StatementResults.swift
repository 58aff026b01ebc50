/// Combines the results of one statement.
struct StatementResults {
  private var rows = Rows()
  private var failure: PostgresError.Report?
  private var hasSucceeded = false
  private var endedSession = false
  /// Whether to stop reading, because a COPY would never end.
  private(set) var isUnusable = false

  var hasFailed: Bool { failure != nil }

  mutating func add(_ result: borrowing QueryResult) {
    if result.isSuccess {
      rows = result.rows
      hasSucceeded = true
    } else if result.isCopy {
      failure = PostgresError.Report(message: "the statement begins a COPY")
      isUnusable = true
    } else if failure == nil {
      failure = result.report
      endedSession = result.endsSession || result.report.sqlState == nil
    }
  }

  /// The rows, if the statement took effect.
  ///
  /// Throws `refused` if it did not, `interrupted` if that is unknown.
  func outcome() throws(PostgresError) -> Rows {
    guard let failure else { return rows }
    guard !isUnusable, !isInDoubt(failure) else { throw .interrupted(failure) }
    throw .refused(failure)
  }

  /// Whether the statement may have taken effect in spite of the error.
  ///
  /// An error that leaves the session open has rolled the statement back. One that closes the session may have come
  /// after the commit, or from a pooler that lost its server (`server conn crashed?`).
  private func isInDoubt(_ failure: PostgresError.Report) -> Bool {
    guard endedSession else { return false }
    if hasSucceeded { return true }
    return failure.sqlState != "57P01" && !Self.errorsBeforeSending.contains { failure.message.hasPrefix($0) }
  }

  /// PgBouncer's errors for clients that have no server connection yet (janitor.c, objects.c, client.c; 1.12 to 1.25).
  private static let errorsBeforeSending = [
    "query_wait_timeout", "pgbouncer cannot connect to server", "server login has been failing",
    "client_login_timeout", "the database system is shutting down",
  ]
}
