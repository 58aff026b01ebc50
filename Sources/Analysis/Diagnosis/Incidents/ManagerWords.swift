import Model

/// How each manager finds out that the primary is lost.
extension ClusterManager {
  /// Who decides that the primary is lost.
  var judge: String {
    switch self {
    case .patroni: "the other members"
    case .repmgr: "repmgrd on the standbys"
    case .autoFailover: "the monitor"
    case .cloudNativePG: "the operator"
    }
  }

  /// What happened between the loss of the primary and the choice of a new one.
  func detection(of member: String, isPlanned: Bool) -> String {
    if isPlanned, !hasLock { return "\(member) was stopped first." }
    return switch self {
    case .patroni:
      "The other members waited for \(member)'s leader lock; a lock that is not released lasts until its ttl has passed."
    case .repmgr: "The standbys tried to reach \(member) until reconnect_attempts × reconnect_interval had passed."
    case .autoFailover:
      "The monitor gives up on a node that has been unhealthy for a while, and then waits until the old primary must have "
        + "stopped itself."
    case .cloudNativePG: "The operator had not yet found that \(member) was not ready."
    }
  }

  /// The settings that limit this time.
  var patience: [(component: String, setting: String)] {
    switch self {
    case .patroni: []
    case .repmgr: [("repmgr", "reconnect_attempts"), ("repmgr", "reconnect_interval")]
    case .autoFailover:
      [("monitor", "node_considered_unhealthy_timeout"), ("monitor", "primary_demote_timeout")]
    case .cloudNativePG: [("cluster", "failoverDelay and readiness probe")]
    }
  }

  /// Completes "pg2 …", after the choice.
  var hasChosen: String { hasLock ? "had the leader lock" : "was the new primary" }

}
