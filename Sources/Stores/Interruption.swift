import Synchronization
import Glibc

/// Makes the first Ctrl-C stop fetching; the second one ends the program.
public enum Interruption {
  private static let wasReceived = Atomic(false)

  static var isRequested: Bool { wasReceived.load(ordering: .relaxed) }

  /// Throws `stopped` after Ctrl-C.
  static func check() throws(StoreError) {
    if isRequested { throw .stopped }
  }

  public static func catching(_ work: () -> StoredLog) -> StoredLog {
    let previous = signal(SIGINT) { Interruption.handle($0) }
    defer { _ = signal(SIGINT, previous) }
    return work()
  }

  /// The signal handler, which may only call async-signal-safe functions.
  private static func handle(_ number: Int32) {
    guard wasReceived.exchange(true, ordering: .relaxed) else { return }
    _ = signal(number, SIG_DFL)
    raise(number)
  }
}
