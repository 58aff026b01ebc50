/// Something that an audit has left out.
public struct Omission: Hashable, Sendable {
  public enum Reason: Sendable {
    /// It is not in force, so the audit is complete without it.
    case unused
    /// The input does not show enough of it.
    case unjudged
    /// It could not be read, or not to its end.
    case unread
  }

  public let reason: Reason
  public let text: String

  public init(_ reason: Reason, _ text: String) { (self.reason, self.text) = (reason, text) }
}
