/// Hides what a template or a script fills in later, so that it counts as unknown and the rest can be parsed.
enum Template {
  static let mark: Character = "§"
  private static let brackets = [("{{", "}}"), ("${", "}"), ("$(", ")"), ("<%", "%>")]

  /// As many lines as the text has.
  static func masked(_ text: String) -> [String] {
    var depth = 0
    return text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline).map { whole in
      let line = whole.drop { $0 == "\u{FEFF}" }
      // These are HAProxy's conditions.
      if line.trimmed.hasPrefix(".if ") { depth += 1 }
      if line.trimmed.hasPrefix(".endif") { depth = max(0, depth - 1) }
      if line.trimmed.hasPrefix("{%") || line.trimmed.hasPrefix("{#") {
        let verbs = line.split(separator: "{%").map { $0.drop { !$0.isLetter }.prefix(while: \.isLetter) }
        depth = max(
          0,
          depth + verbs.count { $0 == "if" || $0 == "for" } - verbs.count { $0 == "endif" || $0 == "endfor" }
        )
        return ""
      }
      let plain = masked(line: line)
      // A line under a condition may not be there at all.
      return depth == 0 || plain.trimmed.isEmpty || plain.trimmed.hasSuffix(":")
        ? plain : plain.filter { $0 != "\"" && $0 != "'" } + " \(mark)"
    }
  }

  private static func masked(line: Substring) -> String {
    var (rest, plain) = (line, "")
    while let first = rest.first {
      if let end = placeholder(atStartOf: rest) {
        plain.append(mark)
        rest = rest[end...]
      } else {
        plain.append(first)
        rest.removeFirst()
      }
    }
    return plain
  }

  private static func placeholder(atStartOf text: Substring) -> Substring.Index? {
    guard let first = text.first, "{$<.*".contains(first) else { return nil }
    if text.hasPrefix("{%") { return text.ranges(of: "%}").last?.upperBound ?? text.endIndex }
    if let (_, end) = brackets.first(where: { text.hasPrefix($0.0) }) {
      return text.firstRange(of: end)?.upperBound ?? text.endIndex
    }
    let word = text.dropFirst().prefix { $0.isLetter || $0.isNumber || $0 == "_" || first == "<" && " -.".contains($0) }
    switch first {
    case "$" where word.first?.isLetter == true: return word.endIndex
    case "<" where !word.isEmpty && text[word.endIndex...].first == ">": return text.index(after: word.endIndex)
    // People blank addresses as in 10.0.x.x, and passwords with stars.
    case "." where !word.isEmpty && word.allSatisfy({ $0 == "x" || $0 == "X" }): return word.endIndex
    case "*" where text.hasPrefix("**"): return text.prefix { $0 == "*" }.endIndex
    default: return nil
    }
  }
}
