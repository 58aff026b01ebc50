package import Model

/// The ends of one member's tracks; nil where a track does not reach the end of the log.
package struct MemberEnd: Sendable {
  package enum Server: String, Sendable {
    case primary, standby, starting, stopping, down, unresponsive
    /// In an unknown role.
    case running
  }

  package enum Replication: String, Sendable {
    case streaming, restoring, broken, diverged
  }

  package enum Agent: String, Sendable {
    case stopped, silent
    /// It was killed beside a running server.
    case detached
    /// Its rounds end without a heartbeat.
    case failing
  }

  package enum Start: String, Sendable {
    case failing
  }

  package enum Contact: String, Sendable {
    case unreachable
  }

  package enum Part: Sendable {
    case leader, follower
    /// The primary that a standby cluster follows.
    case source
  }

  package let name: String
  package let part: Part
  package var server: Belief<Server>?
  package var start: Belief<Start>?
  package var replication: Belief<Replication>?
  package var agent: Belief<Agent>?
  package var dcs: Belief<Contact>?
  package var isNamed = true
  /// Whether its own log is there.
  package var isHeard = false
  /// Whether a rewind or a reinit has begun since its last trouble.
  package var isInRepair = false

  package init(name: String, part: Part) {
    self.name = name
    self.part = part
  }

  /// In the report's words.
  package var state: MemberState {
    if replication?.value == .diverged { return .diverged }
    if start != nil { return .startFailed }
    return switch server?.current {
    case .down: .stopped
    case .unresponsive: .unreachable
    case .standby where replication?.value == .streaming: .streaming
    case .primary, .standby, .running: .running
    case .starting, .stopping, nil: .unknown
    }
  }

  /// For advice, which has to reckon with an outdated state, and needs a line for a stream.
  package var condition: MemberCondition {
    if server?.value == .down, agent?.value == .stopped { return .down }
    if start != nil { return .startFailed }
    if replication?.value == .diverged { return .diverged }
    return switch server?.value {
    case .down: .down
    case .unresponsive: .unreachable
    case .starting, .stopping: .unknown
    case _ where part == .leader: .leader
    case .primary: part == .source ? .running : .primary
    case .standby: replication?.value == .streaming && isReplicationShown ? .streaming : .running
    case .running, nil: .unknown
    }
  }

  package var isReplicationShown: Bool { replication.map { $0.basis != .presumed(.heartbeats) } ?? false }
}
