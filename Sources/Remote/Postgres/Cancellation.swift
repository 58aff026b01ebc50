import CLoading
import Dispatch
import Synchronization

/// Asks the server to cancel the running statement.
///
/// `PQcancel` has no timeout, so it runs on its own thread, which may hang until the network gives up.
final class Cancellation: Sendable {
  /// Maximum pending cancel requests; further ones are dropped.
  private static let limit = 4

  private nonisolated(unsafe) let request: OpaquePointer
  private let library: Library

  /// Nil if the connection is closed.
  init?(of connection: OpaquePointer, library: Library) {
    guard let request = library.functions.PQgetCancel(connection) else { return nil }
    self.request = request
    self.library = library
  }

  deinit {
    library.functions.PQfreeCancel(request)
  }

  func send() {
    let isAllowed = library.pendingCancellations.withLock { count in
      guard count < Self.limit else { return false }
      count += 1
      return true
    }
    guard isAllowed else { return }
    DispatchQueue(label: "cancellation").async {
      var message = [CChar](repeating: 0, count: 256)
      _ = self.library.functions.PQcancel(self.request, &message, Int32(message.count))
      self.library.pendingCancellations.withLock { $0 -= 1 }
    }
  }
}
