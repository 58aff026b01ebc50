/// The values of a field that rules depend on.
///
/// A parser may set any other, which is only quoted.
public protocol FieldWord: RawRepresentable<String>, CaseIterable, Hashable, Sendable {
  static var other: Self { get }
}

extension FieldWord {
  public init?(_ value: String?) {
    guard let value else { return nil }
    self = Self(rawValue: value) ?? .other
  }
}

/// The role that a line gives its member; `upstream` is a server that speaks of one of its standbys.
public enum StatedRole: String, FieldWord {
  case leader, replica, upstream
  case leaderless = "none"
  case standbyLeader = "standby_leader"
  case syncStandby = "sync_standby"
  case other
}

/// The state of a server, a service, a check or an address.
public enum StatedState: String, FieldWord {
  case accepting, crashed, disconnected, done, down, failed, healthy, initiated, killed, killing, oom, paused,
    rejecting, removed, running, started, starting, stopped, stopping, streaming
  case absent = "false"
  case inArchiveRecovery = "in archive recovery"
  case master = "MASTER"
  case noResponse = "no_response"
  case restartFailed = "restart failed"
  case serverDown = "DOWN"
  case serverUp = "UP"
  case startFailed = "start failed"
  case stopFailed = "stop failed"
  case other
}

/// What was ordered, or what an agent is busy with.
public enum Action: String, FieldWord {
  case bootstrap, failover, pause, promote, promotion, recovery, reinit, restart, resume, start, switchover, voters
  case other
}

/// How a server stops, a leader steps down, or standbys confirm commits.
public enum Mode: String, FieldWord {
  case immediate, offline, quorum
  case other
}
