import Platform
import Reading
import Postgres

/// Loads libpq and reads `--dsn`, for commands that connect to servers.
enum ServerAccess {
  /// Throws `Failure` with status `unavailable` if libpq is not installed.
  static func library() throws -> Library {
    do throws(PostgresError) {
      return try Library()
    } catch {
      throw Failure("\(error.reason).", status: .unavailable)
    }
  }

  /// Parses the value of `--dsn`; without one, libpq's environment variables apply.
  static func target(_ dsn: String?, library: Library) throws -> ConnectionString {
    let text = try dsn.map { try SecretText.resolved($0, option: "--dsn") }
    do throws(PostgresError) {
      return try ConnectionString(text ?? "", library: library)
    } catch {
      throw Failure("--dsn: \(error.reason). Write it as 'host=pg1 user=app dbname=shop'.", status: .usage)
    }
  }
}
