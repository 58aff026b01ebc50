import CLoading
import Glibc
import Synchronization

extension System {
  private static let interrupted = Atomic(false)

  /// Makes a write to a closed pipe an error instead of the end, and a crash print a backtrace.
  public static func prepareSignals() {
    _ = signal(SIGPIPE, SIG_IGN)
    report_crashes()
  }

  /// Whether Ctrl-C was pressed within `catchingInterrupt`.
  public static var isInterrupted: Bool { interrupted.load(ordering: .relaxed) }

  /// Runs work that the first Ctrl-C only asks to stop; the second one ends the program.
  public static func catchingInterrupt<Value>(_ work: () -> Value) -> Value {
    let previous = signal(SIGINT) { number in
      guard System.interrupted.exchange(true, ordering: .relaxed) else { return }
      _ = signal(number, SIG_DFL)
      raise(number)
    }
    defer { _ = signal(SIGINT, previous) }
    return work()
  }
}
