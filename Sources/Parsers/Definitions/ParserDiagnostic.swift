/// A place in a parser file.
public struct ParserLocation: Hashable, Sendable {
  /// The file as it was named.
  public var file: String
  /// 1-based; 0 where only the file is known.
  public var line = 0
  /// 1-based; 0 where only the line is known.
  public var column = 0

  public init(file: String, line: Int = 0, column: Int = 0) {
    (self.file, self.line, self.column) = (file, line, column)
  }
}

/// Something wrong with a parser file, for its author to read.
public struct ParserDiagnostic: Error, Hashable, Sendable, CustomStringConvertible {
  public var location: ParserLocation
  /// What is wrong, without a full stop.
  public var reason: String
  /// What to do about it, where the reason does not say it all.
  public var help: String?

  public init(_ location: ParserLocation, _ reason: String, help: String? = nil) {
    (self.location, self.reason, self.help) = (location, reason, help)
  }

  /// The form that compilers use: `file:line:column: error: reason`, and the help on a line of its own.
  public var description: String {
    var place = location.file
    if location.line > 0 { place += ":\(location.line)" }
    if location.line > 0, location.column > 0 { place += ":\(location.column)" }
    return "\(place): error: \(reason)" + (help.map { "\n  \($0)" } ?? "")
  }
}

/// What is wrong with a pattern or a layout.
struct Mistake: Error {
  var reason: String
  /// What to do about it, or nil where the reason says it all.
  var help: String?
  /// Byte offset into the text where the trouble lies, if it has a place.
  var offset: Int?
}
