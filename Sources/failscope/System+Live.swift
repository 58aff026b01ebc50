import Glibc
import Live
import Model

// System calls for the long-running commands.

extension System {
  /// Seconds on a monotonic clock.
  static var uptime: Double { seconds(CLOCK_MONOTONIC) }

  static var now: Instant { Instant(milliseconds: Int64(seconds(CLOCK_REALTIME) * 1000)) }

  private static func seconds(_ clock: clockid_t) -> Double {
    var time = timespec()
    clock_gettime(clock, &time)
    return Double(time.tv_sec) + Double(time.tv_nsec) / 1e9
  }

  static func sleep(milliseconds: UInt32) {
    _ = usleep(milliseconds * 1000)
  }

  /// Waits until a descriptor is readable, up to `seconds`; returns those that are.
  static func wait(for descriptors: [Int32], seconds: Double) -> Set<Int32> {
    var requests = descriptors.map { pollfd(fd: $0, events: Int16(POLLIN), revents: 0) }
    let limit = Int32(min(60_000, max(0, (seconds * 1000).rounded(.up))))
    guard poll(&requests, nfds_t(requests.count), limit) > 0 else { return [] }
    return Set(requests.filter { $0.revents != 0 }.map(\.fd))
  }

  static func isReadable(_ descriptors: [Int32]) -> Bool {
    !descriptors.isEmpty && !wait(for: descriptors, seconds: 0).isEmpty
  }

  /// Whether a descriptor becomes writable within `seconds`; also true for errors, which the write will report.
  static func isWritable(_ descriptor: Int32, seconds: Double) -> Bool {
    var request = pollfd(fd: descriptor, events: Int16(POLLOUT), revents: 0)
    return poll(&request, 1, Int32(seconds * 1000)) > 0
  }

  /// The size of the terminal; nil if the descriptor is not one.
  static func size(of descriptor: Int32) -> ScreenSize? {
    var size = winsize()
    guard ioctl(descriptor, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 0, size.ws_row > 0 else { return nil }
    return ScreenSize(columns: Int(size.ws_col), rows: Int(size.ws_row))
  }

  /// A non-blocking, close-on-exec pipe; nil if there are no file descriptors left.
  static func wakingPipe() -> (reading: Int32, writing: Int32)? {
    var ends: [Int32] = [-1, -1]
    guard pipe(&ends) == 0 else { return nil }
    for end in ends {
      _ = fcntl(end, F_SETFD, FD_CLOEXEC)
      _ = fcntl(end, F_SETFL, O_NONBLOCK)
    }
    return (ends[0], ends[1])
  }
}

/// Wakes a `poll` loop through a pipe, which stays open until the process ends.
struct Waker {
  let descriptor: Int32
  private let writing: Int32

  init() throws(Failure) {
    guard let ends = System.wakingPipe() else {
      throw Failure("too many open files. Raise the limit with 'ulimit -n'.")
    }
    (descriptor, writing) = ends
  }

  func wake() {
    var byte: UInt8 = 1
    _ = write(writing, &byte, 1)
  }

  func drain() {
    var bytes = [UInt8](repeating: 0, count: 64)
    while read(descriptor, &bytes, bytes.count) == bytes.count {}
  }
}

// MARK: - Keys

/// Reads single key presses from the terminal, without echo.
final class TerminalKeyboard {
  /// Nil if there is no terminal.
  let descriptor: Int32?
  private var saved: termios?

  /// Reads from standard input if that is a terminal, else from the process's own terminal, since input may be a pipe.
  init() {
    let isInput = System.isTerminal(System.standardInput)
    let opened = isInput ? System.standardInput : open("/dev/tty", O_RDONLY | O_CLOEXEC | O_NONBLOCK)
    descriptor = opened >= 0 ? opened : nil
  }

  /// Switches to single keys; Ctrl-C and Ctrl-Z still send signals.
  func begin() {
    guard let descriptor else { return }
    var settings = termios()
    guard tcgetattr(descriptor, &settings) == 0 else { return }
    saved = settings
    settings.c_lflag &= ~tcflag_t(ICANON | ECHO)
    tcsetattr(descriptor, TCSANOW, &settings)
    Self.restoreWhenCrashing()
  }

  func end() {
    guard let descriptor, var saved else { return }
    tcsetattr(descriptor, TCSANOW, &saved)
    self.saved = nil
  }

  func read() -> [UInt8] {
    guard let descriptor else { return [] }
    var bytes = [UInt8](repeating: 0, count: 256)
    let count = Glibc.read(descriptor, &bytes, bytes.count)
    return Array(bytes.prefix(max(0, count)))
  }

  private static func restoreWhenCrashing() {
    for number in [SIGSEGV, SIGBUS, SIGILL, SIGTRAP, SIGABRT, SIGFPE, SIGQUIT] {
      _ = signal(number) { number in
        var settings = termios()
        if tcgetattr(1, &settings) == 0 {
          settings.c_lflag |= tcflag_t(ICANON | ECHO)
          tcsetattr(1, TCSANOW, &settings)
        }
        let leave: StaticString = "\u{1b}[0m\u{1b}[?25h\u{1b}[?1049l"
        _ = write(1, leave.utf8Start, leave.utf8CodeUnitCount)
        _ = signal(number, SIG_DFL)
        raise(number)
      }
    }
  }
}
