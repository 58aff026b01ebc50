/// The state of a member at the end of the log, as far as it decides what may be done to it.
public enum MemberCondition: String, CaseIterable, Hashable, Sendable {
  /// It holds the leader lock, whether or not it works.
  case leader
  /// It runs as primary without the leader lock.
  case primary
  case streaming
  /// Its server runs in recovery, but no line shows that it replicates.
  case running
  /// It has WAL that is not part of the leader's history.
  case diverged
  /// Patroni is running, but PostgreSQL does not start.
  case startFailed = "start_failed"
  /// Its container, host or server has stopped.
  case down
  /// It has logged nothing for a long time.
  case unreachable
  case unknown

  /// Whether the member needs no repair.
  public var isGood: Bool { self == .leader || self == .streaming }

  /// Whether its server runs.
  public var isAlive: Bool { [.leader, .primary, .streaming, .diverged, .running].contains(self) }

  /// Whether its server has stopped without any sign that it cannot run again.
  public var isStopped: Bool { self == .down || self == .unreachable }
}
