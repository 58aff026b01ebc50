/// One line of shell, cut at its placeholders.
struct ShellLine {
  private enum Piece {
    case text(String)
    case placeholder(String, quote: Unicode.Scalar?)
  }

  private var pieces: [Piece] = []
  /// The characters that join commands or start a subshell.
  private(set) var operators = ""
  /// The closing comment, which says where to run it.
  private(set) var place: String?

  init(_ line: String, variables: Set<String> = Placeholder.words) {
    // A shell sees a quotation mark also if a combining character follows it.
    var rest = line.unicodeScalars[...]
    var quote: Unicode.Scalar?
    while let first = rest.first {
      if quote == nil, rest.starts(with: "  # ".unicodeScalars) {
        place = String(rest.dropFirst(2))
        return
      }
      let word = rest.prefix { $0.properties.isAlphabetic || "0123456789_-.".unicodeScalars.contains($0) }
      // `MEMBER.log` and `DATA_DIRECTORY.aside` begin with a placeholder, while `HOST-1` is somebody's host.
      let stem = String(word.prefix { $0 != "-" && $0 != "." })
      let name = stem == "MEMBER" || stem.contains("_") ? stem : String(word)
      if variables.contains(name) {
        pieces.append(.placeholder(name, quote: quote))
        rest.removeFirst(name.count)
        continue
      }
      let length = first == "\\" && quote != "'" ? 2 : max(1, word.count)
      if first == "'" || first == "\"" { quote = quote == nil ? first : quote == first ? nil : quote }
      if quote != "'", "|&;(".unicodeScalars.contains(first) { operators.unicodeScalars.append(first) }
      pieces.append(.text(String(rest.prefix(length))))
      rest = rest.dropFirst(length)
    }
  }

  /// As a line of its own, which fails if a variable is not set.
  var alone: String { text { "${\($0):?}" } + (place.map { "  \($0)" } ?? "") }

  var placeholders: [String] {
    pieces.compactMap { if case .placeholder(let name, _) = $0 { name } else { nil } }
  }

  func text(expanding variable: (String) -> String) -> String {
    pieces.map { piece in
      switch piece {
      case .text(let text): text
      case .placeholder(let name, nil): "\"\(variable(name))\""
      case .placeholder(let name, "'"): "'\"\(variable(name))\"'"
      case .placeholder(let name, _): variable(name)
      }
    }.joined()
  }
}
