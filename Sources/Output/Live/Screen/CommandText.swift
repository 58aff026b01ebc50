import Reporting

/// Breaks a command into lines that a shell still takes as one command when they are copied.
enum CommandText {
  /// Lines of at most `width` columns where the command has blanks outside quotation marks to break at.
  static func lines(of command: String, width: Int) -> [String] {
    guard DisplayWidth.of(visible(command)) > width else { return [command] }
    if command.hasPrefix("# ") { return visible(String(command.dropFirst(2)), wrappedTo: width - 2).map { "# " + $0 } }
    var lines: [String] = []
    var line = ""
    for word in words(of: command) {
      let joined = line.isEmpty ? word : line + " " + word
      if line.isEmpty || DisplayWidth.of(visible(joined)) <= width - 2 {
        line = joined
      } else {
        lines.append(line + " \\")
        line = word
      }
      if isQuery(line), DisplayWidth.of(visible(line)) > width - 2 {
        lines += visible(line, wrappedTo: width - 2)
        line = lines.removeLast()
      }
    }
    return lines + [line]
  }

  /// Whether it is one quoted query without quoted text of its own, in which a line break means the same as a blank.
  private static func isQuery(_ word: String) -> Bool {
    word.hasPrefix("'SELECT ") && word.hasSuffix("'") && word.count(where: "'\"".contains) == 2
  }

  /// The parts between single blanks at which the shell separates words; a comment is one part.
  private static func words(of command: String) -> [String] {
    var words = [""]
    var quote: Character?
    var previous: Character?
    for character in command {
      let isEscaped = previous == "\\" && quote != "'"
      let isComment = words[words.count - 1].drop { $0 == " " }.hasPrefix("#")
      if character == " ", quote == nil, !isEscaped, previous != " ", !isComment {
        words.append("")
      } else {
        words[words.count - 1].append(character)
      }
      if !isEscaped, character == "'" || character == "\"" {
        quote = quote == nil ? character : quote == character ? nil : quote
      }
      previous = isEscaped ? nil : character
    }
    return words
  }
}
