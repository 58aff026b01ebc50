import Synchronization

/// Collects warnings from background tasks until the main loop can print them.
final class WarningQueue: Sendable {
  private static let limit = 50
  private let waiting = Mutex<[String]>([])

  /// Adds a warning; drops it if too many are waiting.
  func add(_ warning: String) {
    waiting.withLock { if $0.count < Self.limit { $0.append(warning) } }
  }

  func take() -> [String] { waiting.withLock { exchange(&$0, with: []) } }
}
