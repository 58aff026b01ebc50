import Glibc

/// Hides passwords in the command line from `ps`, which every user of a machine may run.
///
/// Call it first: until it has run, the arguments are visible.
enum ArgumentMask {
  /// Overwrites every argument that holds a password, in the memory that `ps` shows.
  static func apply() {
    for index in 1..<max(1, Int(CommandLine.argc)) {
      guard let argument = CommandLine.unsafeArgv[index], holdsPassword(String(cString: argument)) else { continue }
      memset(argument, Int32(UInt8(ascii: "*")), strlen(argument))
    }
  }

  /// Whether a text is a connection string with a password: `password=…`, or `scheme://user:password@…`.
  static func holdsPassword(_ text: String) -> Bool {
    let text = Array(text.utf8)
    if end(of: "password=", in: text) != nil || end(of: "password =", in: text) != nil { return true }
    guard let start = end(of: "://", in: text) else { return false }
    let authority = text[start...].prefix { $0 != UInt8(ascii: "/") && $0 != UInt8(ascii: "?") }
    guard let at = authority.lastIndex(of: UInt8(ascii: "@")) else { return false }
    return authority[..<at].contains(UInt8(ascii: ":"))
  }

  /// Where the first occurrence of a word ends.
  ///
  /// Written by hand because the standard library's search is slow to set up.
  private static func end(of word: String, in text: [UInt8]) -> Int? {
    let word = Array(word.utf8)
    let start = text.indices.first { text[$0...].starts(with: word) }
    return start.map { $0 + word.count }
  }
}
