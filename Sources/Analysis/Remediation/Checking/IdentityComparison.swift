import Model

struct IdentityComparison: Hashable, Sendable {
  let identity: ClusterIdentity
  /// What to tell the user unless the identity is `same`, as a sentence.
  let reason: String

  init(reported: Cluster, cluster: ObservedCluster, leader: ObservedLeader) {
    if let then = reported.systemIdentifier, let now = cluster.systemIdentifier(leader: leader) {
      identity = then == now ? .same : .other
      reason = "The system identifier is \(now), but \(then) in the report."
    } else if let then = reported.name, let now = cluster.scope {
      identity = then == now ? .same : .other
      reason = "This is \(now), but the report is on \(then)."
    } else {
      (identity, reason) = Self.byNames(reported, cluster)
    }
  }

  /// Many clusters have members of the same names, but a cluster shares at least one name with itself.
  private static func byNames(_ reported: Cluster, _ cluster: ObservedCluster) -> (ClusterIdentity, String) {
    let then = Set(reported.members.flatMap { [$0.name] + $0.aliases })
    let now = Set(cluster.members.filter { $0.role != nil || $0.agent?.name != nil }.map(\.name))
    guard !then.isEmpty, !now.isEmpty, then.isDisjoint(with: now) else {
      return (
        .unproven,
        "Make sure that this is the cluster in the report: only the members' names could be compared, not the system "
          + "identifier or the cluster's name."
      )
    }
    return (
      .other,
      "Its members are \(listText(now.sorted())); those in the report are \(listText(reported.members.map(\.name)))."
    )
  }
}

extension ObservedCluster {
  /// The leader's system identifier, or the one on which all other members agree.
  func systemIdentifier(leader: ObservedLeader) -> String? {
    if let own = leader.name.flatMap({ member($0).systemIdentifier?.value }) { return own }
    let known = Set(members.compactMap { $0.systemIdentifier?.value })
    return known.count == 1 ? known.first : nil
  }
}
