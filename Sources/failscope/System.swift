import Glibc

enum System {
  static let standardInput: Int32 = 0
  static let standardOutput: Int32 = 1
  static let standardError: Int32 = 2

  struct CallError: Error, CustomStringConvertible {
    var number: Int32

    var isBrokenPipe: Bool { number == EPIPE }

    /// Such as `permission denied`, to be used within a sentence.
    var description: String {
      let text = String(cString: strerror(number))
      return text.prefix(1).lowercased() + text.dropFirst()
    }
  }

  /// The result of a system call; throws its error if it has failed.
  @discardableResult
  static func checked(_ result: Int32) throws(CallError) -> Int32 {
    guard result >= 0 else { throw CallError(number: errno) }
    return result
  }

  static func isTerminal(_ descriptor: Int32) -> Bool { isatty(descriptor) == 1 }

  /// Whether a descriptor is a terminal that supports cursor movement.
  static func canRedraw(_ descriptor: Int32) -> Bool {
    isTerminal(descriptor) && environment("TERM").map { $0 != "dumb" } ?? false
  }

  /// The width of the terminal; nil if the descriptor is not one.
  static func columns(of descriptor: Int32) -> Int? {
    var size = winsize()
    guard ioctl(descriptor, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 0 else { return nil }
    return Int(size.ws_col)
  }

  /// An environment variable; nil if it is not set or empty.
  static func environment(_ name: String) -> String? {
    guard let value = getenv(name), value.pointee != 0 else { return nil }
    return String(cString: value)
  }

  static var temporaryFolder: String { environment("TMPDIR") ?? "/tmp" }

  static func isDirectory(_ path: String) -> Bool { fileType(path) == S_IFDIR }

  /// Whether a path can be read only once, such as `<(kubectl logs pg1)`.
  static func isPipe(_ path: String) -> Bool { [S_IFIFO, S_IFSOCK, S_IFCHR].contains(fileType(path)) }

  /// Such as `S_IFDIR`; 0 if there is no such file.
  private static func fileType(_ path: String) -> mode_t {
    var status = stat()
    return stat(path, &status) == 0 ? status.st_mode & S_IFMT : 0
  }

  /// Why a path cannot be read, such as `permission denied`; nil if it can.
  static func obstacle(toReading path: String) -> String? {
    access(path, R_OK) == 0 ? nil : CallError(number: errno).description
  }

  static func write(_ bytes: [UInt8], to descriptor: Int32) throws(CallError) {
    var written = 0
    while written < bytes.count {
      let count = bytes[written...].withUnsafeBytes { Glibc.write(descriptor, $0.baseAddress, $0.count) }
      if count < 0, errno == EINTR { continue }
      if count < 0, errno == EAGAIN {
        // Another program may have made the terminal or pipe non-blocking.
        _ = isWritable(descriptor, seconds: 1)
        continue
      }
      guard count >= 0 else { throw CallError(number: errno) }
      written += count
    }
  }

  static func withFile(_ path: String, _ flags: Int32, _ body: (Int32) throws(CallError) -> Void) throws(CallError) {
    let descriptor = try checked(open(path, flags | O_CLOEXEC, 0o666))
    defer { close(descriptor) }
    try body(descriptor)
  }

  /// Replaces standard input by a file.
  static func readStandardInput(from path: String) throws(CallError) {
    try withFile(path, O_RDONLY) { descriptor throws(CallError) in try checked(dup2(descriptor, standardInput)) }
  }
}
