import CLoading
import Synchronization

/// libpq, loaded at run time.
///
/// `failscope analyze` needs no libpq, and would start more slowly if it were linked.
public final class Library: Sendable {
  private static let file = "libpq.so.5"

  let functions: libpq
  /// Cancel requests that are still running.
  let pendingCancellations = Mutex(0)

  /// Loads libpq.
  ///
  /// Throws `PostgresError.notConnected` if it is not installed.
  public init() throws(PostgresError) {
    var reason = [CChar](repeating: 0, count: 512)
    guard let functions = libpq_load(Self.file, &reason, reason.count) else {
      let cause = String(decoding: reason.prefix { $0 != 0 }.map(UInt8.init(bitPattern:)), as: UTF8.self)
      throw .notConnected(.init(message: "libpq cannot be loaded (\(cause)); install libpq5 (Fedora: libpq)"))
    }
    self.functions = functions.pointee
    libpq_free(functions)
  }
}
