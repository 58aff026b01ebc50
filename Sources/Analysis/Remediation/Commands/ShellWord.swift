import Diagnosis
import Model

/// Turns names from a log into words of a shell command.
///
/// A log may contain hostile text, so a name becomes one word that the shell does not expand, or is left out.
enum ShellWord {
  /// The value as one word, in single quotes if necessary.
  ///
  /// Returns `placeholder` if the value is missing, too long for a name, looks like an option or contains invisible
  /// characters.
  static func word(_ value: String?, or placeholder: String) -> String {
    guard let value = Unnamed.name(value), isName(value) else { return placeholder }
    let isHarmless = value.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "._/-@".contains($0)) }
    return isHarmless ? value : quoted(value)
  }

  /// Whether it can replace a placeholder, which may stand inside quotes, where more quotes would not protect.
  static func isPlain(_ value: String) -> Bool { !value.isEmpty && word(value, or: "") == value }

  /// Quotes a script as one argument, such as that of `sh -c`.
  static func quoted(_ script: String) -> String {
    let parts = script.utf8.split(separator: UInt8(ascii: "'"), omittingEmptySubsequences: false)
    return "'" + parts.map { String(Substring($0)) }.joined(separator: "'\\''") + "'"
  }

  /// An argument that the user gave, which may be an option.
  static func argument(_ text: String) -> String {
    !text.isEmpty && text.allSatisfy(isLiteral) ? text : quoted(text)
  }

  /// A command as `ssh` takes it, so that only the remote shell interprets it.
  static func remote(_ command: String) -> String {
    if command.allSatisfy({ $0 == " " || isLiteral($0) }) { return command }
    let fitsDoubleQuotes = !command.utf8.contains(where: "\"$`\\!".utf8.contains)
    return fitsDoubleQuotes ? "\"\(command)\"" : quoted(command)
  }

  private static func isLiteral(_ character: Character) -> Bool {
    character.isASCII && (character.isLetter || character.isNumber || "._/-@:=,".contains(character))
  }

  private static let longestName = 255

  private static func isName(_ value: String) -> Bool {
    guard !value.isEmpty, value.utf8.count <= longestName, !value.hasPrefix("-") else { return false }
    return value.unicodeScalars.allSatisfy(isVisible)
  }

  private static func isVisible(_ scalar: Unicode.Scalar) -> Bool {
    let category = scalar.properties.generalCategory
    return !scalar.isUnsafe && category != .privateUse && (category != .spaceSeparator || scalar == " ")
  }
}
