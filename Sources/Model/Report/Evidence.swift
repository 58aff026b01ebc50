/// A log line that supports a statement.
public struct Evidence: Codable, Hashable, Sendable {
  public var source: String
  /// The line number in that source, from 1 on.
  public var line: Int
  public var at: Instant?
  /// The file with the line; nil if no other file has lines under the name of the source.
  public var path: String?
  public var text: String

  public init(source: String, line: Int = 0, at: Instant? = nil, text: String) {
    self.source = source
    self.line = line
    self.at = at
    self.text = text
  }
}
