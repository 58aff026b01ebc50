/// Parses simple command lines: paths, and options with their value after a space.
///
/// ArgumentParser takes as long to start as the analysis of a small log. It still parses everything else, and prints
/// all help texts and errors.
struct PlainArguments {
  private(set) var paths: [String] = []
  /// Keyed by option name.
  private(set) var values: [String: String] = [:]

  /// Nil unless the arguments are paths and `options` with a value, each option at most once.
  init?(_ arguments: [String], options: Set<String>) {
    var rest = arguments[...]
    while let argument = rest.popFirst() {
      if Self.isPath(argument) {
        paths.append(argument)
      } else {
        guard options.contains(argument), values[argument] == nil, let value = rest.popFirst(), Self.isWord(value)
        else { return nil }
        values[argument] = value
      }
    }
  }

  /// `help` may be a request for help, so it is left to ArgumentParser.
  private static func isPath(_ argument: String) -> Bool {
    argument == "-" || isWord(argument) && argument != "help"
  }

  private static func isWord(_ argument: String) -> Bool {
    !argument.isEmpty && argument.utf8.first != UInt8(ascii: "-")
  }
}

// MARK: - Commands and options from plain arguments

extension AnalyzeCommand {
  /// Nil if ArgumentParser has to parse the arguments.
  init?(plain arguments: [String]) {
    guard let plain = PlainArguments(arguments, options: ["--format", "--output", "--threads"]),
      let input = InputOptions(plain), let report = ReportOptions(plain)
    else { return nil }
    self.init()
    self.input = input
    self.report = report
    whatIf = []
  }
}

extension InputOptions {
  fileprivate init?(_ plain: PlainArguments) {
    self = .defaults
    paths = plain.paths
    if let text = plain.values["--threads"] {
      guard let threads = try? OptionValues.threads(text) else { return nil }
      self.threads = threads
    }
  }

  /// No paths, and no options.
  static var defaults: InputOptions {
    var options = InputOptions()
    options.threads = defaultThreads
    options.paths = []
    options.since = nil
    options.until = nil
    options.readsAll = false
    options.year = nil
    options.reading = ReadingOptions()
    options.reading.timezones = []
    options.reading.quietPeriod = 30
    options.reading.parsers = ParserOptions()
    options.reading.parsers.parserDirectories = []
    return options
  }
}

extension ReportOptions {
  fileprivate init?(_ plain: PlainArguments) {
    let format = plain.values["--format"].flatMap { ReportFormat(rawValue: $0) }
    guard format != nil || plain.values["--format"] == nil else { return nil }
    self.init()
    chosenFormat = format
    output = plain.values["--output"]
    color = .auto
    width = nil
    ascii = false
    full = false
    failOn = nil
    redaction = RedactionOptions()
    redaction.redact = []
    redaction.redactKey = nil
    redaction.showSecrets = false
  }
}
