/// Hides passwords in the command line from `ps`, which every user of a machine may run.
///
/// Call it first: until it has run, the arguments are visible.
enum ArgumentMask {
  /// Overwrites every argument that holds a password, in the memory that `ps` shows.
  static func apply() {
    for index in 1..<max(1, Int(CommandLine.argc)) {
      guard let argument = CommandLine.unsafeArgv[index], holdsPassword(String(cString: argument)) else { continue }
      let length = (0...).first { argument[$0] == 0 } ?? 0
      argument.update(repeating: CChar(UInt8(ascii: "*")), count: length)
    }
  }

  /// Whether a text is a connection string with a password: `password=…`, or `scheme://user:password@…`.
  static func holdsPassword(_ text: String) -> Bool {
    let text = Array(text.utf8)
    if text.contains("password=".utf8) || text.contains("password =".utf8) { return true }
    guard let start = text.firstRange(of: "://".utf8)?.upperBound else { return false }
    let authority = text[start...].prefix { $0 != UInt8(ascii: "/") && $0 != UInt8(ascii: "?") }
    guard let at = authority.lastIndex(of: UInt8(ascii: "@")) else { return false }
    return authority[..<at].contains(UInt8(ascii: ":"))
  }
}
