import Model
import Platform

extension ExitStatus {
  /// The section of a help text; `option` is the one that leads to status 2.
  static func table(option: String? = nil) -> String {
    var lines = [
      "EXIT STATUS:", "  0   done", "  1   nothing was recognised, an input could not be read, or the result could",
      "      not be written; inputs that can be read are analyzed in any case",
    ]
    if let option { lines.append("  2   done, and \(option) applies") }
    return (lines + ["  64  wrong arguments"]).list(separator: "\n")
  }
}
