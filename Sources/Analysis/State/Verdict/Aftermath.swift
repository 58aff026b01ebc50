import Model

/// What an incident has left broken, and what the log leaves open about it.
struct Aftermath {
  /// A clause; nil if no line shows anything broken.
  let shown: String?
  /// The old primary, if nothing is shown and its state is unknown.
  let unseen: MemberEnd?
  /// Begins with "whether".
  let doubt: String?
  let isLeaderAlone: Bool
  /// Whether a line, or a silence of a complete log, shows that something is still broken.
  let isProven: Bool

  init(after incident: Incident, in cluster: Cluster, _ end: EndState) {
    let old = end.members.first { $0.name == incident.oldPrimary && $0.name != incident.newPrimary ?? $0.name }
    let isDual =
      incident.impact.dualPrimary == .proven && incident.phases.contains { $0.name == .dualPrimary && $0.to == nil }
    let second = end.members.first { $0.condition == .primary && (isDual || $0.name == old?.name) }
    let idle = end.members.filter { member in
      member.state == .running && member.part != .leader && member.name != second?.name
        && (member.replication?.value == .broken
          || incident.findings.contains { $0.code == .replicationBroken && $0.member == member.name })
    }
    let cutOff = end.members.filter { member in
      member.dcs != nil && member.state.isFine && member.name != second?.name
        && !idle.contains { $0.name == member.name }
    }
    let short = incident.isShortageOfStandby ? incident.rootCause.member : nil
    let runs = !isDual ? "may still run" : second?.server?.current == nil ? "probably still runs" : "still runs"
    let starting = end.members.filter {
      $0.server?.current == .starting && $0.state == .unknown && $0.name != old?.name
    }
    let clauses = [
      short.map { "\($0) is out of \(incident.rootCause.code == .diskFull ? "disk space" : "connections")" },
      second.map { "\($0.name) \(runs) as a second primary" },
      cluster.outOfService, clause(idle.map(\.name), "does not replicate", "do not replicate"),
      clause(cutOff.map(\.name), "cannot reach the DCS", "cannot reach the DCS"),
      clause(starting.map(\.name), "has not finished restarting", "have not finished restarting"),
      old.flatMap { $0.state == .unknown && $0.isInRepair ? "\($0.name) is being rewound or rebuilt" : nil },
    ].compactMap(\.self)
    let away = old.flatMap {
      $0.state == .unknown && !$0.isInRepair && $0.agent?.value == .silent && $0.name != second?.name
        ? "\($0.name) is not back" : nil
    }
    shown = clauses.isEmpty ? nil : ([away].compactMap(\.self) + clauses).joined(separator: ", and ")
    unseen = clauses.isEmpty && old?.state == .unknown ? old : nil
    // The incident of a standby stays open until a line shows its end, which a complete log would have.
    let doubted = end.members.filter { $0.part != .leader && $0.isHeard && $0.state != .streaming }
    let isStandbyOut = incident.kind == .replicaOutage && doubted.allSatisfy(\.isCovered)
    isProven = !clauses.isEmpty || isStandbyOut || end.members.contains(where: \.isShownOut)
    doubt =
      unseen.map { "whether \($0.name) is back" }
      ?? old.flatMap {
        $0.server?.value == .standby && $0.replication == nil ? "whether \($0.name) replicates again" : nil
      }
    // A member in an unknown state may be a standby, and the log of one server names no others.
    let left = cluster.members.filter { $0.stateAtEnd.isFine || $0.stateAtEnd == .unknown }
    isLeaderAlone =
      cluster.outOfService != nil && !left.isEmpty
      && left.allSatisfy { $0.stateAtEnd.isFine && [.leader, .standbyLeader].contains($0.roleAtEnd) }
  }

  /// For a title.
  var brief: String? { shown ?? unseen.flatMap { $0.isShownOut ? "\($0.name) is not back" : nil } }
}
