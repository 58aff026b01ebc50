import Model

/// The commands of one step as lines that a script can run as a whole.
///
/// The block stops at the first command that fails, and runs nothing until every placeholder is set as a variable.
/// What belongs on another host, in a file or after a decision is a comment.
/// A closing `failscope check` runs in any case, as it explains a failure.
public struct CommandBlock: Hashable, Sendable {
  public let lines: [String]

  package static let check = "failscope check "

  package static func checking(_ arguments: [String]) -> String {
    check + arguments.map(ShellWord.argument).joined(separator: " ")
  }

  /// Takes the `commands` of a remedy, in which everything after the first comment needs a person.
  public init(_ commands: [String]) {
    let leading = commands.prefix { !$0.hasPrefix("#") && !$0.hasPrefix(Self.check) }.map { ShellLine($0) }
    let checks = commands.dropFirst(leading.count).prefix { $0.hasPrefix(Self.check) }
    let place = leading.lazy.compactMap(\.place).first
    let chain = leading.prefix { $0.place == nil || $0.place == place }
    let inFiles = commands.dropFirst(leading.count).filter { !$0.hasPrefix("#") && !Self.isShell($0) }
      .flatMap { ShellLine($0).placeholders }
    let needed = chain.flatMap(\.placeholders).distinct
    let variables = Placeholder.words.subtracting(inFiles).subtracting(Placeholder.askable).union(needed)
    lines =
      Self.chained(Array(chain), place: place, needing: needed)
      + zip(commands, commands.dropFirst() + ["#"]).dropFirst(chain.count).map { line, next in
        if checks.contains(line) { return line }
        if variables.contains(where: { line.hasPrefix("# \($0): ") }) { return "# export" + line.dropFirst() }
        guard Self.isShell(line) else { return line.hasPrefix("#") ? line : "#   " + line }
        // Whoever removes the marks needs the block to stop at a failure, too.
        let goesOn = Self.isShell(next) && ShellLine(next).place == ShellLine(line).place
        let command = ShellLine(line, variables: Placeholder.words.subtracting(Placeholder.askable).union(needed))
        return "#   " + (goesOn ? command.text { "${\($0):?}" } + " &&" : command.alone)
      }
  }

  static let fileHint = "# if patronictl finds no cluster, add -c and the file that Patroni runs with"

  static func placeholders(in command: String) -> [String] { ShellLine(command).placeholders }

  /// The other lines after a comment are for a file.
  static func isShell(_ line: String) -> Bool {
    ["docker ", "podman-compose ", "kubectl ", "patronictl ", "pg_autoctl ", "repmgr ", "ssh ", "sudo "].contains(
      where: line.hasPrefix
    )
      || !line.hasPrefix("#") && line.contains("  # on ")
  }

  private static func chained(_ commands: [ShellLine], place: String?, needing variables: [String]) -> [String] {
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
