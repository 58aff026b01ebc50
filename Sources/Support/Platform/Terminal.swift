import CLoading
import Glibc

extension System {
  public static func isTerminal(_ descriptor: Int32) -> Bool { isatty(descriptor) == 1 }

  /// Whether a descriptor is a terminal that supports cursor movement.
  public static func canRedraw(_ descriptor: Int32) -> Bool {
    isTerminal(descriptor) && environment("TERM").map { $0 != "dumb" } ?? false
  }

  /// The size of the terminal; nil if the descriptor is not one.
  public static func size(of descriptor: Int32) -> (columns: Int, rows: Int)? {
    var size = winsize()
    guard ioctl(descriptor, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 0 else { return nil }
    return (Int(size.ws_col), size.ws_row > 0 ? Int(size.ws_row) : 24)
  }

  public static func columns(of descriptor: Int32) -> Int? { size(of: descriptor)?.columns }
}

/// Reads single key presses from the terminal, without echo.
public final class TerminalKeyboard {
  /// Nil if there is no terminal.
  public let descriptor: Int32?
  private var saved: termios?

  /// Reads from standard input if that is a terminal, else from the process's own terminal, since input may be a pipe.
  public init() {
    let isInput = System.isTerminal(System.standardInput)
    let opened = isInput ? System.standardInput : open("/dev/tty", O_RDONLY | O_CLOEXEC | O_NONBLOCK)
    descriptor = opened >= 0 ? opened : nil
  }

  /// Switches to single keys; Ctrl-C and Ctrl-Z still send signals.
  public func begin() {
    guard let descriptor else { return }
    var settings = termios()
    guard tcgetattr(descriptor, &settings) == 0 else { return }
    saved = settings
    settings.c_lflag &= ~tcflag_t(ICANON | ECHO)
    tcsetattr(descriptor, TCSANOW, &settings)
    restore_terminal_at_crash()
  }

  public func end() {
    guard let descriptor, var saved else { return }
    tcsetattr(descriptor, TCSANOW, &saved)
    self.saved = nil
  }

  public func read() -> [UInt8] { descriptor.flatMap { Descriptor.read($0, upTo: 256) } ?? [] }
}
