import Algorithms
import Model

/// The commands of one step as lines that are safe to paste into a shell as a whole.
///
/// The block stops at the first command that fails, and runs nothing until every placeholder is set as a variable.
/// What belongs on another host, in a file or after a decision is a comment.
/// A closing `failscope check` runs in any case, as it explains a failure.
public struct CommandBlock: Hashable, Sendable {
  public let lines: [String]

  static let check = "failscope check "

  package static func checking(_ arguments: [String]) -> String {
    check + arguments.map(ShellWord.argument).joined(separator: " ")
  }

  /// Takes the `commands` of a remedy, in which everything after the first comment needs a person.
  public init(_ commands: [String]) {
    let leading = commands.prefix { !$0.hasPrefix("#") && !$0.hasPrefix(Self.check) }.map { Command($0) }
    let checks = commands.dropFirst(leading.count).prefix { $0.hasPrefix(Self.check) }
    let place = leading.lazy.compactMap(\.place).first
    let chain = leading.prefix { $0.place == nil || $0.place == place }
    let inFiles = commands.dropFirst(leading.count).filter { !$0.hasPrefix("#") && !Self.isShell($0) }
      .flatMap { Command($0).placeholders }
    let needed = chain.flatMap(\.placeholders).distinct
    let variables = Placeholder.words.subtracting(inFiles).subtracting(Placeholder.askable).union(needed)
    lines =
      Self.chained(Array(chain), place: place, needing: needed)
      + zip(commands, commands.dropFirst() + ["#"]).dropFirst(chain.count).map { line, next in
        if checks.contains(line) { return line }
        if variables.contains(where: { line.hasPrefix("# \($0): ") }) { return "# export" + line.dropFirst() }
        guard Self.isShell(line) else { return line.hasPrefix("#") ? line : "#   " + line }
        // Whoever removes the marks needs the block to stop at a failure, too.
        let goesOn = Self.isShell(next) && Command(next).place == Command(line).place
        let command = Command(line, variables: Placeholder.words.subtracting(Placeholder.askable).union(needed))
        return "#   " + (goesOn ? command.text { "${\($0):?}" } + " &&" : command.alone)
      }
  }

  static let fileHint = "# if patronictl finds no cluster, "

  static func placeholders(in command: String) -> [String] { Command(command).placeholders }

  /// Whether a line says what to add to commands, which a page needs only once.
  package static func isHint(_ line: String) -> Bool {
    line.hasPrefix("# export ") || line.hasPrefix(fileHint)
      || Placeholder.askable.contains { line.hasPrefix("# \($0): ") }
  }

  /// A condition or a check, with the variables of the commands in place of its placeholders.
  package static func withVariables(_ text: String) -> String {
    let words = text.chunked { $0.isLetter || $0.isNumber || $0 == "_" || $0 == "-" }.map(\.1)
    return zip(words, words.dropFirst() + [""]).map { word, next in
      Placeholder.words.contains(String(word)) && !next.hasPrefix(": ") ? "\"${\(word):?}\"" : String(word)
    }.joined()
  }

  /// The other lines after a comment are for a file.
  private static func isShell(_ line: String) -> Bool {
    ["docker ", "kubectl ", "patronictl ", "pg_autoctl ", "repmgr ", "ssh ", "sudo "].contains(where: line.hasPrefix)
      || !line.hasPrefix("#") && line.contains("  # on ")
  }

  private static func chained(_ commands: [Command], place: String?, needing variables: [String]) -> [String] {
    guard let last = commands.last else { return [] }
    // In a pipe or a subshell, a variable that is not set would stop only a part of the line.
    if commands.count == 1, variables.isEmpty || last.operators.isEmpty {
      return [last.alone]
    }
    let check = variables.isEmpty ? [] : [": " + variables.map { "\"${\($0):?}\"" }.joined(separator: " ")]
    let links =
      check
      + commands.map { command in
        let text = command.text { "${\($0)}" }
        return command.operators.contains(";") || command.operators.contains("||") ? "{ \(text); }" : text
      }
    // An interactive zsh knows no comments, so one between the links would break the chain.
    return (place.map { [$0 + ":"] } ?? []) + links.dropLast().map { $0 + " &&" } + links.suffix(1)
  }
}

/// One line of shell, cut at its placeholders.
private struct Command {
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
