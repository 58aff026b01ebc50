public enum FollowerEvent: Sendable, Hashable {
  case bytes([UInt8])
  /// No more bytes are available for now.
  case paused
  /// The file has ended and another one follows, whose line numbers begin at 1.
  case fileEnded
  /// A warning for the user.
  case note(String)
  case finished
}
