import CLoading
import Synchronization

/// libpq, loaded at run time.
///
/// `failscope analyze` needs no libpq, and would start more slowly if it were linked.
public final class Library: Sendable {
  private static let file = "libpq.so.5"

  /// libpq's functions; they are set once, when the library is loaded.
  nonisolated(unsafe) let functions: libpq
  /// Cancel requests that are still running.
  let pendingCancellations = Mutex(0)

  /// Loads libpq.
  ///
  /// Throws `PostgresError.libraryMissing`.
  public init() throws(PostgresError) {
    var reason = [CChar](repeating: 0, count: 512)
    guard let functions = libpq_load(Self.file, &reason, reason.count) else {
      let message = reason.prefix { $0 != 0 }.map(UInt8.init(bitPattern:))
      throw .libraryMissing(reason: String(decoding: message, as: UTF8.self))
    }
    self.functions = functions.pointee
    libpq_free(functions)
  }
}
