import Synchronization
import Glibc

/// Makes the first Ctrl-C stop fetching; the second one ends the program.
enum Interruption {
  private static let wasReceived = Atomic(false)

  static var isRequested: Bool { wasReceived.load(ordering: .relaxed) }

  static func catching<Result>(_ work: () throws -> Result) rethrows -> Result {
    let previous = signal(SIGINT) { Interruption.handle($0) }
    defer { _ = signal(SIGINT, previous) }
    return try work()
  }

  /// The signal handler, which may only call async-signal-safe functions.
  private static func handle(_ number: Int32) {
    guard wasReceived.exchange(true, ordering: .relaxed) else { return }
    _ = signal(number, SIG_DFL)
    raise(number)
  }
}
