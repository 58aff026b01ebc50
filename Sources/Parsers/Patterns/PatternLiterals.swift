/// The texts with which the matches of a pattern begin, and by which a line finds it.
public struct PatternLiterals: Hashable, Sendable {
  /// Every match begins with one of these; empty if the beginning is too short or too varied to say so.
  public var prefixes: [[UInt8]] = []
  /// Whether every text that begins with one of `prefixes` matches, so that the pattern need not be run.
  public var prefixSuffices = false

  /// The length in bytes below which a literal does not tell lines apart.
  public static let minimumLength = 4
}
