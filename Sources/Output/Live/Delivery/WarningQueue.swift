import Synchronization

/// Collects warnings from background tasks until the main loop can print them.
package final class WarningQueue: Sendable {
  private static let limit = 50
  private let waiting = Mutex<[String]>([])

  package init() {}

  /// Adds a warning; drops it if too many are waiting.
  package func add(_ warning: String) {
    waiting.withLock { if $0.count < Self.limit { $0.append(warning) } }
  }

  package func take() -> [String] { waiting.withLock { exchange(&$0, with: []) } }
}
