public import Model

/// The problems that belong to one incident.
public struct IncidentDraft: Hashable, Sendable {
  public private(set) var disturbances: [Disturbance]
  public private(set) var start: Instant
  /// When clients could work again; nil if the log does not show it.
  public var serviceEnd: Instant?
  /// Its spans of the track of writes.
  var outages: [WriteOutage] = []
  /// The outages of clients that belong to any incident.
  var assignedOutages: Set<Window> = []
  /// Nil unless the trouble is expected to return.
  var probation: Probation?
  /// When its trouble was there, in time order; empty unless it recurs.
  var spells: [Window] = []
  /// Nil if only landmarks show it.
  var outline: Outline?
  /// The incidents of discarded lines that it continues, in time order.
  var precedents: [Precedent] = []
  /// Whether a finished incident of discarded lines has all its rounds already.
  var isTold = false
  /// When the last of several joined incidents began.
  private(set) var lastRoundAt: Instant?

  init(_ first: Disturbance, serviceEnd: Instant?) {
    disturbances = [first]
    start = first.start
    self.serviceEnd = serviceEnd
  }

  mutating func add(_ disturbance: Disturbance) {
    disturbances.append(disturbance)
    start = min(start, disturbance.start)
  }

  /// Adds the next incident of the same trouble.
  mutating func append(round: IncidentDraft) {
    disturbances += round.disturbances
    outages += round.outages
    (serviceEnd, lastRoundAt) = (round.serviceEnd, round.start)
  }

  /// The same with only some of its problems; nil if none is left.
  func keeping(_ isKept: (Disturbance) -> Bool) -> IncidentDraft? {
    var part = self
    part.disturbances = disturbances.filter(isKept)
    guard let first = part.disturbances.map(\.start).min() else { return nil }
    part.start = first
    return part
  }

  /// The times of its problems, in order and apart; a standby may stay away through all rounds of other trouble.
  var disturbedTimes: [Window] {
    let areReplicasAside = !isReplicaOnly
    let windows = disturbances.filter { !(areReplicasAside && $0.affectsOnlyReplica) }.map(\.window)
    return windows.sorted { $0.from < $1.from }.reduce(into: []) { times, next in
      guard let last = times.last, last.overlaps(next) else { return times.append(next) }
      times[times.count - 1] = last.around([next])
    }
  }

  /// With those of the incidents that it continues.
  var crashes: Int { precedents.reduce(disturbances.count(where: \.isCrash)) { $0 + $1.crashes } }

  /// The time in which clients could not work.
  var trouble: Window { Window(from: start, to: serviceEnd) }

  /// The same, with any change of the leader that came after clients worked again.
  var course: Window { trouble.around(changes.map { Window(from: $0.faultAt, to: $0.acquiredAt) }) }

  /// The changes of the leader, in time order.
  public var changes: [LeadershipChange] { disturbances.compactMap { $0.change } }

  public func all(_ kind: Disturbance.Kind) -> [Disturbance] {
    disturbances.filter { $0.kind == kind }
  }

  /// Whether the proxy's own lines show that it had no server.
  var isShownByProxy: Bool { has(.routing) || has(.proxyRestart) }

  public func has(_ kind: Disturbance.Kind) -> Bool {
    disturbances.contains { $0.kind == kind }
  }

  /// The interruptions after which no line shows the primary writable again.
  var openInterruptions: [Disturbance] { all(.primaryInterruption).filter { $0.window.to == nil } }

  /// Whether the primary came back as the leader of a standby cluster.
  var endsAsStandby: Bool { all(.primaryInterruption).last?.evidence.last?.statedRole == .standbyLeader }

  /// Nil if the whole stack was not stopped, or only during trouble; Compose stops pooler and proxy first.
  var stackStop: Disturbance? {
    let earlier = disturbances.filter { $0.isTrigger && !$0.stopsEntrance }.map(\.start).min() ?? start
    return all(.stackStop).first { $0.start <= min(earlier + Slack.report, start + 3 * RuntimeTime.stopGrace) }
  }

  /// Whether it affects only replicas.
  ///
  /// A member that has diverged has learnt of a promotion, too.
  var isReplicaOnly: Bool { disturbances.allSatisfy { $0.affectsOnlyReplica || $0.isPromotion && has(.split) } }

  /// The promotions that nothing but their landmarks shows.
  var barePromotions: [Promotion] {
    disturbances.compactMap { if case .promotion(let promotion) = $0.kind { promotion } else { nil } }
  }

  /// Whether only the lines of clients show it.
  var isClientsOnly: Bool { disturbances.allSatisfy { $0.kind == .client } }

  /// Members that failed in this incident.
  public var lostMembers: [String] {
    var members: [String] = []
    for disturbance in disturbances {
      let isLoss =
        switch disturbance.kind {
        case .leadershipChange, .replicaTrouble, .split, .strayPrimary: true
        default: false
        }
      if isLoss, let member = disturbance.member, !members.contains(member) { members.append(member) }
    }
    return members
  }
}
