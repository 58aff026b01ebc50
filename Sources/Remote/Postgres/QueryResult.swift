import CLoading

/// A result of libpq, freed with this value.
struct QueryResult: ~Copyable {
  private let pointer: OpaquePointer
  private let library: Library

  init(owning pointer: OpaquePointer, library: Library) {
    self.pointer = pointer
    self.library = library
  }

  deinit {
    library.functions.PQclear(pointer)
  }

  private var functions: libpq { library.functions }

  var isSuccess: Bool {
    [PGRES_COMMAND_OK, PGRES_TUPLES_OK, PGRES_EMPTY_QUERY].contains(functions.PQresultStatus(pointer))
  }

  /// Whether the statement starts a COPY, which is not supported.
  var isCopy: Bool {
    [PGRES_COPY_IN, PGRES_COPY_OUT, PGRES_COPY_BOTH].contains(functions.PQresultStatus(pointer))
  }

  var rows: Rows {
    let columns = functions.PQnfields(pointer)
    return Rows(
      values: (0..<functions.PQntuples(pointer)).map { row in (0..<columns).map { value(row: row, column: $0) } }
    )
  }

  private func value(row: Int32, column: Int32) -> String? {
    guard functions.PQgetisnull(pointer, row, column) == 0 else { return nil }
    guard let bytes = functions.PQgetvalue(pointer, row, column) else { return nil }
    let count = Int(functions.PQgetlength(pointer, row, column))
    return String(decoding: UnsafeRawBufferPointer(start: bytes, count: count), as: UTF8.self)
  }

  var report: PostgresError.Report {
    let whole = functions.PQresultErrorMessage(pointer).map { String(cString: $0) } ?? ""
    let message = field("M") ?? PostgresError.Report(errorText: whole).message
    return PostgresError.Report(sqlState: field("C"), message: message)
  }

  /// Whether the server closed the session with this error.
  ///
  /// Since PostgreSQL 9.6, the severity is also sent in English.
  var endsSession: Bool {
    let severity = field("V") ?? field("S")
    return severity == "FATAL" || severity == "PANIC"
  }

  /// An error field by its code (`PG_DIAG_*` in postgres_ext.h).
  private func field(_ code: Unicode.Scalar) -> String? {
    functions.PQresultErrorField(pointer, Int32(code.value)).map { String(cString: $0) }
  }
}
