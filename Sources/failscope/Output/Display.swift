import ArgumentParser
import Live
import Platform

enum ColorChoice: String, OptionWord {
  case auto
  case always
  case never
}

/// The capabilities of the terminal, pipe or file that a report goes to.
struct Display {
  var isTerminal: Bool
  /// The width of the terminal, or else `COLUMNS`.
  var columns: Int?

  static let file = Display(isTerminal: false)

  static var standardOutput: Display {
    let wanted = System.environment("COLUMNS").flatMap(Int.init).flatMap { $0 > 0 ? $0 : nil }
    return Display(
      isTerminal: System.isTerminal(System.standardOutput),
      columns: System.columns(of: System.standardOutput) ?? wanted
    )
  }

  /// Applies `NO_COLOR` (no-color.org) and `TERM=dumb` unless colours are forced.
  func isColored(_ choice: ColorChoice) -> Bool {
    switch choice {
    case .always: true
    case .never: false
    case .auto: isTerminal && System.environment("NO_COLOR") == nil && System.environment("TERM") != "dumb"
    }
  }

  /// The width to use; `choice` is that of `--width`.
  func width(_ choice: Int?) -> Int { choice ?? columns ?? 80 }
}
