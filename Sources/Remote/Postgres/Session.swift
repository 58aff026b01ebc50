import CLoading
import Platform

/// A libpq connection, closed with this value.
///
/// Its calls block until data arrives or the deadline passes, so they need their own thread. A DNS lookup while
/// connecting may take longer than the deadline.
final class Session {
  /// How long to wait for the answer to a cancel request, which says whether the statement took effect.
  private static let graceAfterCancel = Duration.milliseconds(300)

  private let connection: OpaquePointer
  private let library: Library

  /// Starts connecting.
  ///
  /// Throws `PostgresError.notConnected`.
  init(_ settings: ConnectionString.Settings, library: Library) throws(PostgresError) {
    let keywords = CStrings(Array(settings.keys) + [nil])
    let values = CStrings(Array(settings.values) + [nil])
    guard let connection = library.functions.PQconnectStartParams(keywords.start, values.start, 0) else {
      throw .notConnected(PostgresError.Report(message: "out of memory"))
    }
    self.connection = connection
    self.library = library
    _ = functions.PQsetErrorVerbosity(connection, PQERRORS_VERBOSE)
    _ = functions.PQsetNoticeProcessor(connection, libpq_ignore_notice, nil)
  }

  deinit {
    functions.PQfinish(connection)
  }

  private var functions: libpq { library.functions }

  /// Whether the connection is open.
  ///
  /// Reads pending data, which may be an error message followed by the end of the connection, but does not wait for
  /// any.
  var isAlive: Bool {
    while functions.PQstatus(connection) == CONNECTION_OK, System.isReadable([functions.PQsocket(connection)]) {
      guard functions.PQconsumeInput(connection) == 1 else { return false }
      // Makes libpq process the data.
      guard functions.PQisBusy(connection) == 0 else { return false }
    }
    return functions.PQstatus(connection) == CONNECTION_OK
  }

  // MARK: Connecting

  /// Completes the connection (`PQconnectPoll`).
  ///
  /// Throws `PostgresError.notConnected`.
  func establish(until deadline: ContinuousClock.Instant) throws(PostgresError) {
    var wanted = PGRES_POLLING_WRITING
    while wanted != PGRES_POLLING_OK {
      guard functions.PQstatus(connection) != CONNECTION_BAD, wanted != PGRES_POLLING_FAILED else {
        throw .notConnected(connectionError)
      }
      let event = wanted == PGRES_POLLING_READING ? Readiness.reading : .writing
      guard event.wait(for: functions.PQsocket(connection), until: deadline) else {
        throw .notConnected(.timeout)
      }
      wanted = functions.PQconnectPoll(connection)
    }
    guard functions.PQsetnonblocking(connection, 1) == 0 else { throw .notConnected(connectionError) }
  }

  // MARK: Statements

  /// Runs one statement and waits until the server is ready for the next one.
  ///
  /// The server sends the result before it commits, so only the end of all results confirms the commit
  /// (`exec_execute_message` in postgres.c).
  ///
  /// Throws `PostgresError.refused` if the statement had no effect, `interrupted` if that is unknown; the session can
  /// then no longer be used.
  func run(
    _ statement: String,
    _ parameters: [String?],
    until deadline: ContinuousClock.Instant
  ) throws(PostgresError) -> Rows {
    try send(statement, parameters)
    var wait = StatementWait(deadline: deadline)
    try flush(&wait)
    var results = StatementResults()
    do throws(PostgresError) {
      while !results.isUnusable, let result = try nextResult(&wait) { results.add(result) }
    } catch {
      // The server's last error explains more than the closed connection after it.
      guard results.hasFailed else { throw error }
    }
    let rows = try results.outcome()
    // Cancelling the wait for a synchronous standby ends in success, with only a warning (syncrep.c).
    guard !wait.isCancelled else { throw .interrupted(.timeout) }
    return rows
  }

  private func send(_ statement: String, _ parameters: [String?]) throws(PostgresError) {
    let values = CStrings(parameters)
    let send = functions.PQsendQueryParams
    guard send(connection, statement, Int32(parameters.count), nil, values.start, nil, nil, 0) == 1 else {
      throw .interrupted(connectionError)
    }
  }

  /// Sends libpq's buffer, and reads at the same time: the server may have to write before it reads.
  private func flush(_ wait: inout StatementWait) throws(PostgresError) {
    while true {
      switch functions.PQflush(connection) {
      case 0: return
      case 1: try awaitSocket(.either, &wait)
      default: throw .interrupted(connectionError)
      }
      guard functions.PQconsumeInput(connection) == 1 else { throw .interrupted(connectionError) }
    }
  }

  private func nextResult(_ wait: inout StatementWait) throws(PostgresError) -> QueryResult? {
    while functions.PQisBusy(connection) != 0 {
      try awaitSocket(.reading, &wait)
      guard functions.PQconsumeInput(connection) == 1 else { throw .interrupted(connectionError) }
    }
    return functions.PQgetResult(connection).map { QueryResult(owning: $0, library: library) }
  }

  /// Waits for the socket; after a timeout, asks the server to cancel the statement and waits a little longer.
  private func awaitSocket(_ event: Readiness, _ wait: inout StatementWait) throws(PostgresError) {
    while !event.wait(for: functions.PQsocket(connection), until: wait.deadline) {
      guard !wait.isCancelled else { throw .interrupted(.timeout) }
      Cancellation(of: connection, library: library)?.send()
      wait = StatementWait(deadline: .now + Self.graceAfterCancel, isCancelled: true)
    }
  }

  /// libpq's error message for the connection.
  private var connectionError: PostgresError.Report {
    PostgresError.Report(errorText: functions.PQerrorMessage(connection).map { String(cString: $0) } ?? "")
  }
}

private struct StatementWait {
  var deadline: ContinuousClock.Instant
  var isCancelled = false
}
