import Reporting

/// Hides passwords in the command line from `ps`, which every user of a machine may run.
///
/// Call it first: until it has run, the arguments are visible.
enum ArgumentMask {
  /// Overwrites every argument that holds a password, in the memory that `ps` shows.
  static func apply() {
    for index in 1..<max(1, Int(CommandLine.argc)) {
      guard let argument = CommandLine.unsafeArgv[index], Redactor.holdsSecret(String(cString: argument)) else {
        continue
      }
      let length = (0...).first { argument[$0] == 0 } ?? 0
      argument.update(repeating: CChar(UInt8(ascii: "*")), count: length)
    }
  }
}
