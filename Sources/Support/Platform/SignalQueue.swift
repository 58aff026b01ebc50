import Synchronization
import Glibc

/// Passes signals to the main loop through a pipe.
///
/// Blocking signals would not be enough: a library's thread may still receive them, and their default action would end
/// the process without cleaning up the terminal and child processes.
public enum SignalQueue {
  public enum Request: Sendable {
    case end
    case resize
    case suspend
  }

  private static let requests: [(number: Int32, request: Request)] = [
    (SIGINT, .end), (SIGTERM, .end), (SIGHUP, .end), (SIGWINCH, .resize), (SIGTSTP, .suspend),
  ]
  private static let ends: (reading: Int32, writing: Int32) = System.pipe(isBlocking: false) ?? (-1, -1)
  /// Signals that have arrived and are not handled yet.
  private static let waiting = Mutex<[Request]>([])

  /// Readable when a signal has arrived.
  public static var descriptor: Int32 { ends.reading }

  /// Installs the handlers; keeps SIGHUP ignored under `nohup`.
  public static func begin() {
    let writing = ends.writing
    guard writing >= 0 else { return }
    var handled = sigset_t()
    sigemptyset(&handled)
    for entry in requests where entry.number != SIGHUP || !isIgnored(SIGHUP) {
      _ = signal(entry.number) { SignalQueue.note($0) }
      sigaddset(&handled, entry.number)
    }
    // The parent process may have blocked them, and that is inherited.
    pthread_sigmask(SIG_UNBLOCK, &handled, nil)
  }

  /// Lets signals have their usual effect again.
  public static func end() {
    for entry in requests where !isIgnored(entry.number) { _ = signal(entry.number, SIG_DFL) }
  }

  /// Asks the main loop to end, as a signal would.
  public static func requestEnd() { note(SIGTERM) }

  /// Returns and clears the pending signals; `isReady` says whether the descriptor is readable.
  public static func take(isReady: Bool) -> [Request] {
    if isReady { collect() }
    return waiting.withLock { exchange(&$0, with: []) }
  }

  public static var isEndWanted: Bool {
    collect()
    return waiting.withLock { $0.contains(.end) }
  }

  /// Stops the process as Ctrl-Z does, until `fg` continues it.
  public static func suspend() {
    kill(getpid(), SIGSTOP)
  }

  /// The signal handler; it may only call functions that are safe in one.
  private static func note(_ number: Int32) {
    let saved = errno
    var byte = UInt8(truncatingIfNeeded: number)
    _ = write(ends.writing, &byte, 1)
    errno = saved
  }

  private static func collect() {
    var bytes = [UInt8](repeating: 0, count: 64)
    let count = read(ends.reading, &bytes, bytes.count)
    guard count > 0 else { return }
    let found = bytes[..<count].compactMap { byte in requests.first { $0.number == Int32(byte) }?.request }
    waiting.withLock { $0 += found }
  }

  private static func isIgnored(_ number: Int32) -> Bool {
    var action = sigaction()
    guard sigaction(number, nil, &action) == 0 else { return false }
    return withUnsafeBytes(of: &action) { $0.loadUnaligned(as: UInt.self) } == UInt(bitPattern: 1)
  }
}
