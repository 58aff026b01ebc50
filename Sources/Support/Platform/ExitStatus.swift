/// The program's exit statuses; `failscope --help` documents them.
///
/// Throw one to end a command that has already printed its message.
package enum ExitStatus: Int32, Error {
  case done = 0
  /// Nothing was recognised, an input could not be read, or a result could not be written.
  case notAnalyzed = 1
  /// `--fail-on` or `--fail-on-worse` applies.
  case thresholdMet = 2
  /// `check`: a remedy has become dangerous, or the cluster is in danger.
  case dangerous = 3
  /// `check`: no source answered.
  case noAnswer = 4
  /// `check`: for some remedies, no source shows whether they are needed.
  case undecided = 5
  /// The arguments are wrong (BSD's `EX_USAGE`).
  case usage = 64
  /// libpq or curl is needed and not installed (BSD's `EX_UNAVAILABLE`).
  case unavailable = 69
}

/// Ends a command with one line on standard error.
package struct Failure: Error {
  /// What is wrong and what to do about it, without the program's name.
  package var message: String
  package var status: ExitStatus

  package init(_ message: String, status: ExitStatus = .notAnalyzed) {
    self.message = message
    self.status = status
  }
}
