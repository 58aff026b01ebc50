public import Postgres

/// Writes and reads rows as an application would.
///
/// Each operation is a single statement in its own transaction, without prepared statements or session settings, so it
/// works in every PgBouncer pool mode.
public actor MonitorClient {
  /// `read_only_sql_transaction`: the server is a standby.
  private static let readOnly = "25006"
  /// `duplicate_table` or `unique_violation`: another session has just created the table.
  private static let alreadyExists: Set = ["42P07", "23505"]
  private static let undefinedTable = "42P01"

  private let target: ConnectionString
  /// Quoted for SQL.
  private let table: String
  /// The limit for each host.
  private let connectTimeout: Duration
  private let statementTimeout: Duration
  /// Whether to create the table if it does not exist.
  private let createsTable: Bool
  /// Whether to open a new connection for each operation, as short-lived requests do.
  private let reconnectsEachTime: Bool
  private var connection: Connection?
  private var tableExists: Bool

  public init(
    target: ConnectionString,
    table: Identifier,
    connectTimeout: Duration,
    statementTimeout: Duration,
    createsTable: Bool,
    reconnectsEachTime: Bool
  ) {
    self.target = target
    self.table = table.quoted
    self.connectTimeout = connectTimeout
    self.statementTimeout = statementTimeout
    self.createsTable = createsTable
    self.reconnectsEachTime = reconnectsEachTime
    tableExists = !createsTable
  }

  // MARK: Operations

  /// Writes a row and returns its id, once the server has confirmed the commit.
  ///
  /// Throws `PostgresError`, which says whether the row may have been written.
  public func write(_ row: MonitorRow) async throws(PostgresError) -> Int {
    let statement = "INSERT INTO \(table) (run, attempt, data) VALUES ($1, $2, $3) RETURNING id"
    return try await query(statement, [row.run, String(row.attempt), row.data], ensuringTable: true).integer(0) ?? 0
  }

  /// Counts the rows and reads the newest one.
  public func read() async throws(PostgresError) -> TableContent {
    let statement = "SELECT count(*), max(id), (SELECT data FROM \(table) ORDER BY id DESC LIMIT 1) FROM \(table)"
    let rows = try await query(statement)
    let latest = rows.integer(1).map { (id: $0, data: rows.value(2) ?? "") }
    return TableContent(total: rows.integer(0) ?? 0, latest: latest)
  }

  /// Reads back the rows of a run.
  public func storedRows(of run: String) async throws(PostgresError) -> StoredRows {
    // The outer join gives at least one row, which says whether the server is a standby.
    let statement = """
      SELECT pg_is_in_recovery(), attempt, id, data FROM (SELECT 1) AS one \
      LEFT JOIN \(table) ON run = $1 ORDER BY attempt, id
      """
    do throws(PostgresError) {
      return StoredRows(try await query(statement, [run]))
    } catch {
      // If the table was dropped, all its rows are lost.
      if error.report.sqlState == Self.undefinedTable { return StoredRows() }
      throw error
    }
  }

  // MARK: Connection

  private func query(
    _ statement: String,
    _ parameters: [String?] = [],
    ensuringTable: Bool = false
  ) async throws(PostgresError) -> Rows {
    let open = try await openConnection()
    do throws(PostgresError) {
      if ensuringTable, !tableExists { try await ensureTable(open) }
      let rows = try await open.query(statement, parameters, timeout: statementTimeout)
      if reconnectsEachTime { await disconnect(open) }
      return rows
    } catch {
      if error.report.sqlState == Self.undefinedTable { tableExists = !createsTable }
      // The server may no longer be the primary, so the next operation connects again.
      if reconnectsEachTime || error.report.sqlState == Self.readOnly { await disconnect(open) }
      throw error
    }
  }

  private func openConnection() async throws(PostgresError) -> Connection {
    if let connection, await connection.isOpen { return connection }
    connection = nil
    let opened = try await Connection.open(target, timeout: connectTimeout)
    connection = opened
    return opened
  }

  private func disconnect(_ open: Connection) async {
    connection = nil
    await open.close()
  }

  // MARK: Table

  private func ensureTable(_ connection: Connection) async throws(PostgresError) {
    let creation = """
      CREATE TABLE IF NOT EXISTS \(table) (id bigserial PRIMARY KEY, run text NOT NULL, attempt bigint NOT NULL, \
      data text NOT NULL, created_at timestamptz NOT NULL DEFAULT now())
      """
    do throws(PostgresError) {
      // An existing table needs no right to create one.
      let found = try await connection.query("SELECT to_regclass($1)", [table], timeout: statementTimeout)
      if found.value(0) == nil { _ = try await connection.query(creation, timeout: statementTimeout) }
    } catch {
      // Whatever went wrong with the table, the write was not sent.
      guard let state = error.report.sqlState, Self.alreadyExists.contains(state) else { throw .refused(error.report) }
    }
    tableExists = true
  }
}
