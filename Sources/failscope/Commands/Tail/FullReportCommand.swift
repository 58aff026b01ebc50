import Live
import Reporting

/// The command that prints the full report on the logs that `tail` has followed.
struct FullReportCommand {
  /// One line for a shell.
  let text: String
  /// Whether the user has to pipe the log into it, because only they know where it came from.
  let needsPipe: Bool

  /// `options` are those with which `analyze` reads the logs in the same way.
  init(inputs: borrowing FollowedInputs, options: [String]) {
    needsPipe = inputs.readsStandardInput
    // A file name must not be taken for an option.
    let files = inputs.paths.map { $0.hasPrefix("-") ? "./" + $0 : $0 }
    let paths = files + (needsPipe && !files.isEmpty ? ["-"] : [])
    let analyze = ["failscope", "analyze", "--full"] + options
    let commands =
      options.contains("--compose") ? [analyze] : [inputs.printingCommand, analyze + paths].compactMap(\.self)
    text = commands.map { $0.map(Self.quoted).joined(separator: " ") }.joined(separator: " | ")
  }

  /// A word that neither the shell nor the terminal interprets.
  private static func quoted(_ word: String) -> String {
    if !word.isEmpty, !word.hasPrefix("="), word.utf8.allSatisfy(isHarmless) { return word }
    if visible(word) == word, !word.utf8.contains(where: #"'\"#.utf8.contains) { return "'\(word)'" }
    // Octal escapes cannot end the quotation, even in a shell that does not know them.
    let bytes = word.utf8.map { isHarmless($0) ? String(Unicode.Scalar($0)) : "\\\($0 >> 6)\($0 >> 3 & 7)\($0 & 7)" }
    return "$'\(bytes.joined())'"
  }

  private static func isHarmless(_ byte: UInt8) -> Bool {
    let character = Character(Unicode.Scalar(byte))
    return character.isASCII && (character.isLetter || character.isNumber || "._/-=:,+@".contains(character))
  }
}
