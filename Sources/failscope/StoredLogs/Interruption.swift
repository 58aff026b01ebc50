import Synchronization
import Glibc

/// Makes the first Ctrl-C stop fetching; the second one ends the program.
enum Interruption {
  private static let hasCome = Atomic(false)

  static var isWanted: Bool { hasCome.load(ordering: .relaxed) }

  static func endsOnly<Result>(_ work: () throws -> Result) rethrows -> Result {
    let previous = signal(SIGINT) { Interruption.note($0) }
    defer { _ = signal(SIGINT, previous) }
    return try work()
  }

  /// The signal handler, which may only call async-signal-safe functions.
  private static func note(_ number: Int32) {
    guard hasCome.exchange(true, ordering: .relaxed) else { return }
    _ = signal(number, SIG_DFL)
    raise(number)
  }
}
