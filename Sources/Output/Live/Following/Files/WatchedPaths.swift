import Platform

/// Expands the user's paths to the files that exist now.
///
/// A pattern such as `/var/log/pg*/*.log` expands to its matches. A name with a date or weekday also covers the names
/// that the log gets on later days.
struct WatchedPaths {
  private let words: [String]
  /// Older files with a dated name that the user did not ask for.
  private var others: Set<String> = []

  /// `words` are files, folders and patterns; `isFirstRun` is whether no earlier run has read any of the files.
  init(_ words: [String], isFirstRun: Bool) {
    self.words = words
    if isFirstRun { others = Set(words.flatMap(Self.datedSiblings)).subtracting(words) }
  }

  /// Whether new files may match later.
  var canGrow: Bool {
    words.contains { Self.isPattern($0) || System.isDirectory($0) || Self.datePattern($0) != nil }
  }

  /// The files and folders, each once.
  var current: [String] {
    var seen = others
    return words.flatMap { Self.isPattern($0) ? System.paths(matching: $0) : [$0] + Self.datedSiblings($0) }
      .filter { seen.insert($0).inserted }
  }

  /// Whether a word is a pattern, and not the name of a file with such characters.
  private static func isPattern(_ word: String) -> Bool {
    word.contains { "*?[".contains($0) } && !System.exists(word)
  }

  private static func datedSiblings(_ path: String) -> [String] {
    datePattern(path).map(System.paths) ?? []
  }

  // MARK: - Dated names

  private static let weekdays = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"]

  /// A pattern for the names that a log gets on other days: `pg-2026-12-22.log`, `pg-20261222_0000.log`, `pg-Tue.log`.
  ///
  /// Nil for a name without a date.
  static func datePattern(_ path: String) -> String? {
    let slash = path.lastIndex(of: "/").map { path.index(after: $0) } ?? path.startIndex
    let (folder, name) = (path[..<slash], Array(path[slash...]))
    if let date = dateStart(in: name) {
      let rest = name[date...].map { $0.isASCII && $0.isNumber ? "[0-9]" : escaped([$0]) }
      return escaped(folder) + escaped(name[..<date]) + rest.joined()
    }
    for start in name.indices.dropFirst().dropLast(2) where name[start - 1] == "-" {
      guard weekdays.contains(String(name[start..<start + 3])) else { continue }
      return escaped(folder) + escaped(name[..<start]) + "[MTWFS][a-z][a-z]" + escaped(name[(start + 3)...])
    }
    return nil
  }

  /// Where `2026-12-22` or `20261222` begins.
  private static func dateStart(in name: [Character]) -> Int? {
    name.indices.first { start in
      guard start == 0 || !name[start - 1].isNumber else { return false }
      let digits = name[start...].prefix(10).filter { $0 != "-" }.prefix(8)
      guard digits.count == 8, let number = Int(String(digits)) else { return false }
      return (1980...2099).contains(number / 10_000) && (1...12).contains(number / 100 % 100)
        && (1...31).contains(number % 100)
    }
  }

  /// A pattern that matches only the text itself.
  static func escaped(_ text: some Sequence<Character>) -> String {
    text.map { "*?[\\".contains($0) ? "\\\($0)" : String($0) }.joined()
  }
}
