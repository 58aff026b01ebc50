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
  public static func catchingInterrupt<Value>(orTermination: Bool = false, _ work: () -> Value) -> Value {
    let numbers = orTermination ? [SIGINT, SIGTERM] : [SIGINT]
    let previous = numbers.map {
      signal($0) { number in
        guard System.interrupted.exchange(true, ordering: .relaxed) else { return }
        _ = signal(number, SIG_DFL)
        raise(number)
      }
    }
    defer { for (number, handler) in zip(numbers, previous) { _ = signal(number, handler) } }
    return work()
  }
}
