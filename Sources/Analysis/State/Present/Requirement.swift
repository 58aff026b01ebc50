import Model

/// What the answers must show for an all-clear; the manual's table has the same rows.
///
/// An answer to the contrary is a `Fault`. This list makes sure that a missing answer does not pass for a good one.
package enum Requirement: String, CaseIterable, Sendable {
  case servers = "Every member leads or follows"
  case leader = "One leader takes writes"
  case connections = "Ordinary users can connect"
  case routes = "Proxies and poolers lead to the leader"
  case store = "The DCS lists every member"
  case loops = "Every Patroni's loop runs"
  case replication = "Every replica receives WAL"
  case candidate = "A replica may be promoted"
  case source = "A standby cluster receives from its source"

  /// Each follows "no answer shows"; empty if the requirement is met.
  fileprivate func unproven(in present: Present) -> [String] {
    let (primary, members) = (present.primary, present.members)
    switch self {
    case .leader: return primary != nil && primary?.refusal == nil ? [] : ["a leader"]
    case .connections: return primary?.hasFreeConnection == true ? [] : ["that a connection is free"]
    case .routes:
      return present.entrances.filter { $0.followsPrimary && $0.way != primary.map { .member($0.name) } }
        .map { "where \($0.program.title) leads" }
    case .servers: return members.filter { !$0.condition.isGood }.map { "the state of \($0.name)" }
    case .store:
      return members.filter { $0.usesStore != true || $0.isListed != true }.map { "that \($0.name) uses the DCS" }
    case .loops: return members.filter { $0.isLoopRunning != true }.map { "that Patroni's loop runs on \($0.name)" }
    case .replication:
      return present.replicas.filter { ![.current, .postponed].contains($0.reception) }.map {
        "that \($0.name) receives WAL"
      }
    case .candidate: return present.hasCandidate && present.isPaused == false ? [] : ["that a replica could take over"]
    case .source:
      return !present.isStandbyCluster || primary?.reception == .current
        ? [] : ["that WAL arrives from the source cluster"]
    }
  }
}

extension Present {
  /// Clauses on the first requirement that is not shown to be met; the later ones mostly depend on it.
  package var unproven: [String] {
    let first = Requirement.allCases.map { $0.unproven(in: self) }.first { !$0.isEmpty }
    return (first ?? []).map { "no answer shows \($0)" }
  }
}
