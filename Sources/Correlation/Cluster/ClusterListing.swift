import Model

/// What `patronictl list` last said of the cluster's members.
struct ClusterListing {
  private let members: [Occurrence]
  /// Those that are listed as leaders: one, but for the groups of Citus.
  private let leaders: [Occurrence]
  /// A member that an earlier listing has and this one lacks.
  private let missing: String?
  let isPaused: Bool
  /// Whether no later line tells of a leader.
  private let isLatest: Bool

  /// Reads the last listing; nil if the log has none.
  init?(_ occurrences: Occurrences) {
    let start = occurrences.last(.clusterListed)?.index ?? -1
    members = occurrences.of(.clusterMemberListed).filter { $0.index > start }
    guard let last = members.last else { return nil }
    leaders = members.filter { $0[.role] == "leader" || $0[.role] == "standby_leader" }
    let names = Set(members.map(\.member))
    let earlier = occurrences.listsOneCluster ? occurrences.of(.clusterMemberListed) : []
    missing = earlier.last { !names.contains($0.member) }?.member
    isPaused = occurrences.last(.clusterMaintenanceListed).map { $0.index > start } ?? false
    let news: Set<EventKind> = [
      .leaderAcquired, .bootstrapSucceeded, .agentHeartbeat, .agentLockOwner, .serverReady, .clientWriteSucceeded,
    ]
    isLatest = !occurrences.all.after(index: last.index).contains { news.contains($0.kind) }
  }

  /// Whether no leader is listed, which a piece of a listing does not prove.
  ///
  /// The primary of a paused cluster needs no leader lock.
  var lacksLeader: Bool { isLatest && leaders.isEmpty && !isPaused }

  /// The only leader in it, unless later lines tell of one.
  var leader: String? { isLatest ? leaders.only?.member : nil }

  func has(_ member: String) -> Bool { members.contains { $0.member == member } }

  /// Why no member accepts writes; nil if the listing does not say so.
  var outage: String? {
    guard let name = leader, let state = Self.fault(of: leaders[0]) else { return nil }
    return "\(name) is the leader, but its PostgreSQL is listed as '\(state)'"
  }

  /// A member on which nobody can rely, or the lack of automatic failover; nil if the listing shows neither.
  var weakness: String? {
    troubles.first?.text ?? missing.flatMap { isLatest ? "\($0) is no longer listed" : nil }
      ?? (isLatest && isPaused ? "maintenance mode is on: no standby takes over automatically" : nil)
  }

  /// What is wrong with a member.
  struct Trouble {
    /// Nil if the member is only busy.
    var code: FindingCode?
    var text: String
    var by: Occurrence
  }

  var troubles: [Trouble] {
    let newest = leaders.only?.integer(.timeline)
    let isStreamingShown = members.contains { $0[.state] == "streaming" }
    return members.compactMap { listed in
      guard let name = listed.member else { return nil }
      if isLatest, let state = Self.fault(of: listed) {
        let isDown = ["stopped", "crashed", "start failed", "restart failed", "stop failed"].contains(state)
        return Trouble(code: isDown ? .memberStartFailed : nil, text: "\(name) is listed as '\(state)'", by: listed)
      }
      if let newest, let timeline = listed.integer(.timeline), timeline < newest {
        let text = "\(name) is on timeline \(timeline) while the leader is on timeline \(newest)"
        return Trouble(code: .replicationBroken, text: text, by: listed)
      }
      guard isLatest else { return nil }
      // Only Patroni before 3.0.4 calls a replica that streams `running`.
      if !leaders.contains(listed), listed[.state] == "running", isStreamingShown {
        return Trouble(code: .replicationBroken, text: "\(name) is listed as 'running', not as 'streaming'", by: listed)
      }
      if !leaders.contains(listed), listed[.lag] == "unknown" {
        return Trouble(code: .replicaLagging, text: "the lag of \(name) is not known", by: listed)
      }
      guard let lag = listed.integer(.lag), lag >= Self.farBehind else { return nil }
      return Trouble(code: .replicaLagging, text: "\(name) is \(lag) MB behind the leader", by: listed)
    }
  }

  /// A lag that no replica makes up for within seconds, in MB.
  private static let farBehind = 1000

  /// What it says if it names a leader and nothing that is wrong.
  var claim: String? {
    guard let name = leader, weakness == nil else { return nil }
    return "\(name) is listed as the leader" + (members.count > 1 ? ", and every member as running" : "")
  }

  /// The state of a member's server, if that is out of service.
  private static func fault(of listed: Occurrence) -> String? {
    listed[.state].flatMap { ["running", "streaming", "in archive recovery"].contains($0) ? nil : $0 }
  }
}

extension Occurrences {
  /// Whether all listings have the same cluster in their title.
  var listsOneCluster: Bool { Set(of(.clusterListed).compactMap { $0[.scope] }).count <= 1 }
}
