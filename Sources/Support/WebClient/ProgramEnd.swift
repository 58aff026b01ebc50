public import Subprocess

/// How a program ended, and what it printed.
public struct ProgramEnd: Sendable {
  /// The exit status, or 128 plus the number of the signal that ended it.
  public let status: Int
  public let output: String
  public let errors: String

  public init(_ status: TerminationStatus, output: String, errors: String) {
    self.status =
      switch status {
      case .exited(let code): Int(code)
      case .signaled(let signal): 128 + Int(signal)
      }
    self.output = output
    self.errors = errors
  }

  /// The HTTP status and the body that curl printed for `Curl.question`; nil if it printed no status.
  public var answer: (status: Int, body: String)? {
    guard let end = output.utf8.lastIndex(of: UInt8(ascii: "\n")), let status = Int(output[end...].dropFirst()) else {
      return nil
    }
    return (status, String(output[..<end]))
  }

  /// Whether curl and the server could not agree on TLS (curl's manual, "EXIT CODES").
  public var isTLSFailure: Bool {
    [35, 51, 53, 54, 58, 59, 60, 64, 66, 77, 80, 82, 83, 90, 91, 98].contains(status)
  }
}
