import Synchronization

/// The keys whose resolution a receiver has accepted, so that later alerts of the incident do not send it again.
///
/// An alert still names all keys that it replaces, since the alert that replaced one may never have been delivered.
final class ResolvedKeys: Sendable {
  private let keys: Mutex<[String]> = Mutex([])

  private static let most: Int = 1000

  func contains(_ key: String) -> Bool { keys.withLock { $0.contains(key) } }

  func note(_ key: String, isResolved: Bool) {
    keys.withLock { keys in
      keys.removeAll { $0 == key }
      if isResolved { keys = keys.suffix(Self.most - 1) + [key] }
    }
  }
}
