public struct ParserLocation: Hashable, Sendable {
  public var file: String
  /// 1-based; 0 where only the file is known.
  public var line = 0
  /// 1-based; 0 where only the line is known.
  public var column = 0

  static let bundled = ParserLocation(file: "bundled")
}

public struct ParserDiagnostic: Error, Hashable, Sendable, CustomStringConvertible {
  public var location: ParserLocation
  /// Without a full stop.
  public var reason: String
  public var help: String?

  public init(_ location: ParserLocation, _ reason: String, help: String? = nil) {
    (self.location, self.reason, self.help) = (location, reason, help)
  }

  public init(file: String, _ reason: String) { self.init(ParserLocation(file: file), reason) }

  /// The format of compilers, which editors understand.
  public var description: String {
    var place = location.file
    if location.line > 0 { place += ":\(location.line)" }
    if location.line > 0, location.column > 0 { place += ":\(location.column)" }
    return "\(place): error: \(reason)" + (help.map { "\n  \($0)" } ?? "")
  }
}

/// An error in a pattern or a layout.
struct Mistake: Error {
  var reason: String
  var help: String?
  /// In bytes.
  var offset: Int?
}
