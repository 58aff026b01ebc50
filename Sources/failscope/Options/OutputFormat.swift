import ArgumentParser

/// The values of a `--format` that offers JSON; the first is the default.
protocol OutputFormat: OptionWord, Equatable {
  static var json: Self { get }
}

extension OutputFormat {
  /// What `--json` makes of this format; throws `ValidationError` if a third one was asked for.
  func replacedByJSON() throws -> Self {
    guard self == .json || self == Self.allCases.first else {
      throw ValidationError("--json does not work with --format \(rawValue).")
    }
    return .json
  }
}

extension ArgumentHelp {
  static var json: Self { "Short for --format json." }
}
