/// The literal prefixes of a pattern's matches, by which lines are dispatched.
public struct PatternLiterals: Hashable, Sendable {
  /// Every match begins with one of these; empty if the beginning is too short or too varied to say so.
  public var prefixes: [[UInt8]] = []
  /// Whether every text that begins with one of `prefixes` matches, so that the pattern need not be run.
  public var prefixSuffices = false

  /// A shorter literal would select too many lines.
  public static let minimumLength = 4
}
