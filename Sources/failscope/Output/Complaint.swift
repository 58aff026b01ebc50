import Platform
import Reading
import Reporting

/// Warnings and errors on standard error, with control characters escaped.
enum Complaint {
  /// Prints a message as one line.
  static func write(_ message: String) {
    let line = message.split(whereSeparator: \.isNewline).joined(separator: " ")
    print("failscope: \(visible(line))\n")
  }

  static func write(_ diagnostic: InputDiagnostic) {
    let help = diagnostic.help.isEmpty ? "" : "; \(diagnostic.help)"
    write("\(diagnostic.path): \(diagnostic.reason)\(help)")
  }

  /// Prints a mistake in a parser file as `file:line:column: error: reason`, so that editors can jump to it.
  static func write(_ diagnostic: ParserDiagnostic) {
    print(visibleLines(diagnostic.description.split(separator: "\n").map(String.init)))
  }

  /// Ignores errors, since there is nowhere left to report them.
  private static func print(_ text: String) {
    try? System.write(Array(text.utf8), to: System.standardError)
  }
}
