/// A connection to PostgreSQL or PgBouncer.
///
/// Every step has a timeout, so a frozen server cannot block it. It uses no prepared statements or session settings, so
/// it works in every pool mode.
public actor Connection {
  private nonisolated let executor = BlockingExecutor()
  public nonisolated var unownedExecutor: UnownedSerialExecutor { executor.asUnownedSerialExecutor() }

  private var session: Session?

  /// Connects to the first host that answers.
  ///
  /// `timeout` is the limit for each host, DNS lookup included. Throws `PostgresError.notConnected`.
  public static func open(_ target: ConnectionString, timeout: Duration) async throws(PostgresError) -> Connection {
    var failure = PostgresError.notConnected(.timeout)
    for settings in target.attempts {
      let connection = Connection()
      let deadline = ContinuousClock.now + timeout
      // The session has its own timeout, which does not cover a DNS lookup that hangs.
      let outcome = await result(by: deadline + .milliseconds(100)) {
        await connection.establish(settings, library: target.library, until: deadline)
      }
      switch outcome {
      case .success: return connection
      case .failure(let error): failure = error
      case nil: failure = .notConnected(.timeout)
      }
    }
    throw failure
  }

  /// Runs one statement in its own transaction, and returns its rows once the transaction is committed.
  ///
  /// The statement refers to the parameters as `$1`, `$2` …; their values are text, or nil for null. After `timeout`, the
  /// server is asked to cancel the statement. Throws `PostgresError`, which says whether the statement took effect.
  public func query(
    _ statement: String,
    _ parameters: [String?] = [],
    timeout: Duration
  ) async throws(PostgresError) -> Rows {
    guard let session else { throw .notConnected(PostgresError.Report(message: "the connection is closed")) }
    do {
      return try session.run(statement, parameters, until: .now + timeout)
    } catch {
      if case .interrupted = error { self.session = nil }
      if !session.isAlive { self.session = nil }
      throw error
    }
  }

  public func close() {
    session = nil
  }

  /// Whether the connection is open, as far as known without sending anything.
  public var isOpen: Bool {
    if let session, !session.isAlive { self.session = nil }
    return session != nil
  }

  private func establish(
    _ settings: ConnectionString.Settings,
    library: Library,
    until deadline: ContinuousClock.Instant
  ) -> Result<Void, PostgresError> {
    do throws(PostgresError) {
      let session = try Session(settings, library: library)
      try session.establish(until: deadline)
      self.session = session
      return .success(())
    } catch {
      return .failure(error)
    }
  }
}
