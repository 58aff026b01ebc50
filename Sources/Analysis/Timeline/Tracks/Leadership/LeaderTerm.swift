public import Model

/// The time in which one member leads, which lasts until the next term begins.
public struct LeaderTerm: Hashable, Sendable {
  public enum Beginning: Hashable, Sendable {
    /// The member was already leader when the log began.
    case found
    case bootstrap
    case acquired
    /// No line shows how the member took the lock, but heartbeats show that it has it.
    case implied
  }

  public var member: String
  public var from: Instant
  public var beginning: Beginning
  public var began: Occurrence?
  /// The line in which the leader releases the lock or steps down.
  public var ended: Occurrence?
  /// Whether the member leads a standby cluster and stays in recovery by design.
  public var isStandbyLeader = false
  /// The last heartbeat of the former leader, if it seems to come after this term began because a clock is wrong.
  public var lateHeartbeat: Instant?
}

extension LeaderTerm: Timed {
  public var at: Instant { from }
}
