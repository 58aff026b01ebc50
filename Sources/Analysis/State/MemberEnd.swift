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

  /// How the leader holds its lock.
  package enum Lock: Sendable {
    /// Its own round, a table, or readings for longer than a lock lives show that it renews it.
    case renewed
    /// Others have read its name, which outlives a dead leader for a while.
    case read
    /// It has given the lock up, or others miss it.
    case lost
  }

  package enum Part: Sendable {
    case leader, follower
    /// The primary that a standby cluster follows.
    case source
  }

  package let name: String
  package internal(set) var part: Part
  package var server: Belief<Server>?
  package var start: Belief<Start>?
  package var replication: Belief<Replication>?
  package var agent: Belief<Agent>?
  package var dcs: Belief<Contact>?
  /// Nil for a follower, and if no line near the end tells.
  package var lock: Lock?
  /// Whether its agent is known to run.
  package var isAgentAlive = false
  /// Whether its Patroni has ended, or is silent and taken for ended; both are false if only lines are missing.
  package var isAgentGone = false
  /// Whether its lines only stop, as those of a stopped and of a frozen member do alike.
  package var mayBeFrozen = false
  /// Whether a leader's data or disk has a problem, so that nobody should copy from it.
  package var isDamaged = false
  /// Whether the leader's commits wait for it.
  package var isSynchronous = false
  package var isNamed = true
  /// Whether its own log is there.
  package var isHeard = false
  /// Whether its own lines are there, and none after them can be missing.
  package var isCovered = false
  /// When it last logged or was listed; nil if only other programs name it.
  package var lastHeardAt: Instant?
  /// Whether that is so recent that its next line is not overdue when the log ends.
  package var isHeardAtEnd = false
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

  /// The same for advice, which acts on an outdated value where the report says `unknown`, and needs a line for a stream.
  package var condition: MemberCondition {
    if server?.value == .down, agent?.value == .stopped { return .down }
    if start != nil { return .startFailed }
    if replication?.value == .diverged, !isAgentGone { return .diverged }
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

  /// Whether a line, or a silence of its complete log, shows that it does not work.
  var isShownOut: Bool {
    if isAgentGone || isInRepair || start != nil { return true }
    return [.down, .unresponsive, .starting, .stopping].contains(server?.value)
  }

  /// Whether it is the leader, and no line shows that it has ceased to work as that.
  package var mayLead: Bool { condition == .leader && lock != .lost && !isAgentGone }

  package var isReplicationShown: Bool { replication.map { $0.basis != .presumed(.heartbeats) } ?? false }
}
