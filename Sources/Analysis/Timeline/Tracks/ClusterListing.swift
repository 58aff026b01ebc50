public import Model

/// What `patronictl list` last said of the cluster's members.
public struct ClusterListing {
  private let members: [Occurrence]
  /// The rows of the leaders; only Citus, with its groups, lists more than one.
  private let leaders: [Occurrence]
  /// A member that an earlier listing has and this one lacks.
  private let missing: String?
  /// The line that says that maintenance mode is on.
  public let pause: Occurrence?
  /// Whether no later line tells of a leader.
  public let isLatest: Bool
  /// Whether all listings in the log have the same title.
  public let isOfOneCluster: Bool

  public var isPaused: Bool { pause != nil }
  public var lastRow: Occurrence? { members.last }

  /// Reads the last listing; nil if the log has none.
  init?(_ occurrences: Occurrences) {
    let start = occurrences.last(.clusterListed)?.index ?? -1
    members = occurrences.of(.clusterMemberListed).filter { $0.index > start }
    guard let last = members.last else { return nil }
    leaders = members.filter { $0.statedRole == .leader || $0.statedRole == .standbyLeader }
    let names = Set(members.map(\.member))
    let earlier = occurrences.listsOneCluster ? occurrences.of(.clusterMemberListed) : []
    missing = earlier.last { !names.contains($0.member) }?.member
    pause = occurrences.last(.clusterMaintenanceListed).flatMap { $0.index > start ? $0 : nil }
    isOfOneCluster = occurrences.listsOneCluster
    let leaderSigns: Set<EventKind> = [
      .leaderAcquired, .bootstrapSucceeded, .agentHeartbeat, .agentLockOwner, .serverReady, .clientWriteSucceeded,
    ]
    isLatest = !occurrences.all.after(index: last.index).contains {
      leaderSigns.contains($0.kind) || $0.mayTellOfNewLeader
    }
  }

  /// Whether no leader is listed, although the listing may be incomplete.
  ///
  /// The primary of a paused cluster needs no leader lock.
  public var lacksLeader: Bool { isLatest && leaders.isEmpty && !isPaused }

  /// The only leader in it, unless later lines tell of one.
  public var leader: String? { isLatest ? leaders.only?.member : nil }

  public func has(_ member: String) -> Bool { members.contains { $0.member == member } }

  /// Whether the listing has a leader, and replicas that all stream.
  package var showsAllStreaming: Bool {
    let replicas = members.filter { !leaders.contains($0) }
    return claim != nil && !replicas.isEmpty && replicas.allSatisfy { $0.state == .streaming || hasCaughtUp($0) }
  }

  /// All rows, the leader's first; empty unless a primary runs, and every replica follows it on its timeline.
  var rowsOfWorkingCluster: [Occurrence] {
    guard showsAllStreaming, isOfOneCluster, let leader = leaders.only, leader.statedRole == .leader,
      leader.state == .running, members.allSatisfy({ $0[.timeline] == leader[.timeline] })
    else { return [] }
    return [leader] + members.filter { $0 != leader }
  }

  /// Whether a member runs on an earlier timeline than the leader, and gets no WAL.
  package func isLeftBehind(_ member: String) -> Bool {
    guard isLatest, let row = members.last(where: { $0.member == member }), row.state == .running,
      let timeline = row.integer(.timeline), let newest = leaders.only?.integer(.timeline)
    else { return false }
    return timeline < newest
  }

  /// Whether a row shows a replica on the leader's timeline without lag; Patroni before 3.0.4 never lists `streaming`.
  func hasCaughtUp(_ row: Occurrence) -> Bool {
    guard members.contains(row), !members.contains(where: { $0.state == .streaming }), let leader = leaders.only,
      leader != row, let timeline = row.integer(.timeline)
    else { return false }
    return row.state == .running && row.integer(.lag) == 0 && timeline == leader.integer(.timeline)
  }

  /// Why no member accepts writes; nil if the listing does not say so.
  public var outage: String? {
    guard let name = leader, let state = Self.fault(of: leaders[0]) else { return nil }
    return "\(name) is the leader, but its PostgreSQL is listed as '\(state)'"
  }

  /// A clause about a faulty or missing member, or about maintenance mode; nil if the listing shows none of these.
  public var reservation: String? {
    let texts = troubles.prefix(2).map(\.text)
    guard texts.isEmpty else { return texts.joined(separator: ", and ") }
    guard isLatest else { return nil }
    if let missing { return "\(missing) is no longer listed" }
    if let promoted = leaders.first(where: { $0.action == .promote })?.member {
      return "\(promoted) holds the leader lock, and is listed as still being promoted"
    }
    return isPaused ? "maintenance mode is on: no standby takes over automatically" : nil
  }

  /// What is wrong with a member.
  public struct Trouble {
    /// Nil if the member is only busy.
    public var code: FindingCode?
    public var text: String
    public var by: Occurrence
  }

  public var troubles: [Trouble] {
    let newest = leaders.only?.integer(.timeline)
    let isStreamingShown = members.contains { $0.state == .streaming }
    return members.compactMap { listed in
      guard let name = listed.member else { return nil }
      if isLatest, let state = Self.fault(of: listed) {
        let isDown = [.stopped, .crashed, .startFailed, .restartFailed, .stopFailed].contains(listed.state)
        let text =
          "\(name) is listed as '\(state)'" + (isPaused && leaders.isEmpty ? ", and no member is the leader" : "")
        return Trouble(code: isDown ? .memberStartFailed : nil, text: text, by: listed)
      }
      if let newest, let timeline = listed.integer(.timeline), timeline < newest {
        let text = "\(name) is on timeline \(timeline) while the leader is on timeline \(newest)"
        return Trouble(code: .replicationBroken, text: text, by: listed)
      }
      guard isLatest else { return nil }
      // Only Patroni before 3.0.4 calls a replica that streams `running`.
      if !leaders.contains(listed), listed.state == .running, isStreamingShown {
        return Trouble(code: .replicationBroken, text: "\(name) is listed as 'running', not as 'streaming'", by: listed)
      }
      if !leaders.contains(listed), listed[.lag] == "unknown" {
        return Trouble(code: .replicaLagging, text: "the lag of \(name) is not known", by: listed)
      }
      guard let lag = listed.integer(.lag), lag >= Self.largeLagInMB else { return nil }
      return Trouble(code: .replicaLagging, text: "\(name) is \(lag) MB behind the leader", by: listed)
    }
  }

  /// A lag that no replica makes up for within seconds, in MB.
  private static let largeLagInMB = 1000

  /// A clause that sums up a listing with a leader and without any trouble.
  public var claim: String? {
    guard let name = leader, reservation == nil else { return nil }
    return "\(name) is listed as the leader" + (members.count > 1 ? ", and every member as running" : "")
  }

  /// The state of a member's server, if that is out of service.
  private static func fault(of listed: Occurrence) -> String? {
    [.running, .streaming, .inArchiveRecovery].contains(listed.state) ? nil : listed[.state]
  }
}

extension Occurrences {
  /// Whether all listings have the same cluster in their title.
  var listsOneCluster: Bool { Set(of(.clusterListed).compactMap { $0[.scope] }).count <= 1 }
}

extension Occurrence {
  /// Whether patronictl reports a change of the leader, or has stopped waiting for one that Patroni had accepted.
  fileprivate var mayTellOfNewLeader: Bool {
    announcesLeader || kind == .operatorAnswered && [.switchover, .failover].contains(action) && self[.code] == "503"
  }
}
