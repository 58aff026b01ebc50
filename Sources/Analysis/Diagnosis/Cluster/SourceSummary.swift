public import Model

/// Line counts of one source.
public struct SourceSummary: Hashable, Sendable {
  public var source: SourceID
  /// The components in the source, the one with most lines first.
  public var components: [Component]
  public var lines: Int
  public var recognisedLines: Int
  public var events: Int
  /// Lines with level error or above that no parser recognises.
  public var unrecognisedErrors: Int

  public init(
    source: SourceID,
    components: [Component],
    lines: Int,
    recognisedLines: Int,
    events: Int,
    unrecognisedErrors: Int = 0
  ) {
    self.source = source
    self.components = components
    self.lines = lines
    self.recognisedLines = recognisedLines
    self.events = events
    self.unrecognisedErrors = unrecognisedErrors
  }

  public var unrecognisedLines: Int { max(0, lines - recognisedLines) }
}

/// What holds for all sources of a log, whichever period of it is analysed.
public struct LogSummary: Sendable {
  /// The name of the DCS whose log is there.
  let store: String?
  let doubt: String?

  /// `unread` is the number of inputs that could not be read completely.
  public init(_ sources: [SourceSummary] = [], unread: Int = 0) {
    store = sources.lazy.flatMap(\.components).first { $0.role == .dcs }?.name
    doubt = Self.doubt(about: sources, unread: unread)
  }

  /// Why the log does not prove that all is well; nil if there is no reason to doubt it.
  private static func doubt(about sources: [SourceSummary], unread: Int) -> String? {
    if unread > 0 { return "not all of the input could be read" }
    let errors = sources.reduce(0) { $0 + $1.unrecognisedErrors }
    if errors > 0 { return "\(errors) \(errors == 1 ? "error was" : "errors were") not recognised" }
    let (lines, unrecognised) = sources.reduce((0, 0)) { ($0.0 + $1.lines, $0.1 + $1.unrecognisedLines) }
    return unrecognised > 3 && unrecognised * 3 > lines ? "\(unrecognised) of \(lines) lines were not recognised" : nil
  }
}
