package import Model

/// What is true of a cluster at the moment at which `failscope check` asks it.
package struct Present: Hashable, Sendable {
  package let at: Instant
  package var scope: String?
  /// The holder of the lock; without a list of the members, the only primary.
  package var leader: String?
  package var isLockRead = false
  package var isPaused: Bool?
  package var isStandbyCluster = false
  /// The value of `synchronous_cross_site`, if it bars the standbys of some sites from confirming commits.
  package var siteLimit: String?
  package var members: [AskedMember] = []
  package var stores: [AskedStore] = []
  package var entrances: [AskedEntrance] = []
  /// Each a clause; any of them forbids an all-clear.
  package var unasked: [String] = []
  /// The values of placeholders that hold for the whole cluster.
  package var values: [String: String] = [:]
  /// The arguments of `failscope check` that ask all known members.
  package var arguments: [String] = []

  package init(at: Instant) { self.at = at }

  package func member(_ name: String?) -> AskedMember? { members.first { $0.name == name } }

  /// The leader, if it runs in its role.
  package var primary: AskedMember? {
    member(leader).flatMap { $0.condition == .leader && ($0.isPrimary || isStandbyCluster) ? $0 : nil }
  }

  var replicas: [AskedMember] { members.filter { $0.name != leader } }

  /// Whether a replica that Patroni may promote has not fallen behind.
  var hasCandidate: Bool { replicas.contains { $0.reception == .current && takeoverBar(of: $0) == nil } }

  /// Why a failover to this replica would not come or not bring writes back, as a predicate.
  func takeoverBar(of replica: AskedMember) -> String? {
    if let bar = replica.promotionBar { return bar }
    let ways = entrances.filter(\.isForWrites)
    // Clients may choose among several proxies or poolers, such as one beside each member.
    for alike in [ways.filter(\.program.isProxy), ways.filter { !$0.program.isProxy }] {
      guard let used = alike.first(where: { $0.members.contains { $0 == leader } }),
        alike.allSatisfy({ $0.hasFixedMembers && !$0.members.contains(replica.name) })
      else { continue }
      return "is not behind \(used.program.title)"
    }
    return nil
  }

  /// Patroni may answer from its cache, so the word of the DCS itself counts first.
  package var isStoreOut: Bool {
    guard !stores.contains(where: { $0.health == .healthy }) else { return false }
    let away = stores.count { $0.program.trouble != nil }
    return stores.contains { [.leaderless, .full, .corrupt].contains($0.health) } || away > 1 && away * 2 > stores.count
      || !members.contains { $0.usesStore == true } && (away > 0 || members.contains { $0.usesStore == false })
  }

  /// Whether a member leads or follows without any fault of its own.
  package func isWell(_ name: String?) -> Bool {
    member(name).map { $0.condition.isGood && fault(of: $0) == nil } ?? false
  }

  /// Whether a member of the log is known to be well, or no longer belongs to the cluster.
  package func needsNoRepair(_ name: String) -> Bool { isWell(name) || member(name) == nil && unasked.isEmpty }

  /// Who does what, as sentences.
  var standing: String {
    let timeline = primary?.timeline.map { " on timeline \($0)" } ?? ""
    let following = members.filter { $0.condition == .streaming && $0.replay == nil }
    let target = primary?.name ?? ""
    let open = entrances.filter { $0.way == .member(target) && $0.program.trouble == nil }.map(\.program.title)
    let healthy = stores.count { $0.health == .healthy }
    let share = stores.count == 1 ? "" : "\(healthy) of \(stores.count) members of "
    let clauses = [
      primary.map { "\($0.name) leads\(timeline)" },
      clause(following.filter { !$0.needsNoStream }.map(\.name), "streams", "stream"),
      clause(following.filter(\.needsNoStream).map(\.name), "follows without streaming", "follow without streaming"),
      healthy > 0 ? "\(share)the DCS \(healthy == 1 ? "is" : "are") healthy" : nil,
      clause(open, "sends writes to \(target)", "send writes to \(target)"),
      entrances.isEmpty ? "no proxy or pooler was found" : nil,
    ].compactMap(\.self)
    return "Queried at \(at.timeOfDay.prefix(8))\(clauses.isEmpty ? "" : ": ")\(clauses.joined(separator: "; "))."
  }
}

package struct AskedMember: Hashable, Sendable {
  package enum Replay: Hashable, Sendable {
    case paused, stuck
    case behind(bytes: Int)
  }

  /// How a standby gets WAL, measured against what its leader had when the check began.
  package enum Reception: Hashable, Sendable {
    /// It has all of that, or is catching up within `maximum_lag_on_failover`.
    case current
    /// It is further behind by design: it follows the archive, or connects only after its delay.
    case postponed
    case behind(bytes: Int)
    /// Nothing arrives.
    case stalled
  }

  package enum WriteRefusal: Sendable {
    case commitsWait, readOnly
  }

  package let name: String
  package let patroni: AskedProgram
  package let postgres: AskedProgram
  package var condition = MemberCondition.unknown
  /// Patroni's word for what it is busy with, such as `creating replica`.
  package var task: String?
  package var isPrimary = false
  package var timeline: Int?
  /// The end of the WAL that it has.
  package var position: LSN?
  /// Whether its REST API was asked in vain.
  package var isAgentSilent = false
  package var isServerAsked = false
  package var usesStore: Bool?
  package var isDiskFull: Bool?
  package var replay: Replay?
  package var refusal: WriteRefusal?
  /// Nil for a primary, and if no answer shows it.
  package var reception: Reception?
  /// Whether it follows without a stream, as it is meant to; its condition is `streaming` all the same.
  package var needsNoStream = false
  package var isLoopRunning: Bool?
  /// Whether the DCS has its key.
  package var isListed: Bool?
  /// Why Patroni would not promote it, or it would take no writes then, as a predicate.
  package var promotionBar: String?
  package var hasFreeConnection: Bool?
  package var isArchivingFailing = false
  package var hasBlockedWriters = false
  package var hasLostSlot = false
  /// Nil unless its server has answered.
  package var commitSettings: CommitSettings?
  /// Nil if it follows the leader, or if there is no leader to compare it with.
  package var wal: DivergedWAL?
  /// By other member, the address of its server if that takes no connection from here.
  package var unreached: [String: String] = [:]

  var missingBytes: Int? { if case .behind(let bytes) = reception { bytes } else { nil } }

  /// Whether any answer tells the state of its server.
  var isKnown: Bool { condition != .unknown || task != nil }

  package init(_ name: String, patroni: AskedProgram, postgres: AskedProgram) {
    (self.name, self.patroni, self.postgres) = (name, patroni, postgres)
  }
}

extension AskedProgram {
  package var isProxy: Bool { name == "haproxy" }
  package var isRunning: Bool { if case .running = process { true } else { false } }
  package var isFrozen: Bool { if case .frozen = process { true } else { false } }
  package var lostNetworks: [ContainerFacts.Network] { container?.lostNetworks ?? [] }

  /// A container is known by its own name, while a host runs several programs.
  package var title: String { container?.programs?.count ?? 1 == 1 && container != nil ? node : "\(name) on \(node)" }

  /// What is wrong with its whole container, as a predicate.
  var containerTrouble: String? {
    switch container?.state {
    case "running", nil: lostNetworks.first.map { "has left the network \($0.name)" }
    case "paused": "is frozen (docker pause)"
    case "restarting": "keeps restarting"
    case "removed": "has no container"
    default: "is stopped"
    }
  }

  /// Why it cannot work whatever the others do, as a predicate.
  package var trouble: String? {
    containerTrouble ?? (process == .absent ? "is stopped" : isFrozen ? "is frozen" : nil)
  }
}
