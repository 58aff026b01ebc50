import Diagnosis
import Model

extension AskedMember {
  /// A lag that no standby makes up for within seconds.
  private static let farBehind = 1 << 30
  private static let walFile = 16 << 20
  /// The archiver tries again every minute, so an older failure is over.
  private static let archiverPause = 180.0

  init(_ name: String, _ answer: InsideAnswers.Member, in cluster: ObservedCluster) {
    self.init(name, patroni: answer.patroni, postgres: answer.postgres)
    let observed = cluster.member(name)
    switch cluster.condition(of: observed, leader: cluster.leader) {
    case .settled(let settled): condition = settled
    case .busy(let state): task = patroni.trouble == nil ? String(state.prefix { $0 != "," }) : nil
    }
    // Patroni and its list go on telling of a server that has just stopped or hangs.
    if observed.server == nil,
      postgres.isFrozen || postgres.isRunning && task == nil && observed.serverProblem?.failure == .silent
    {
      (condition, task) = (.unreachable, nil)
    } else if postgres.process == .absent, task == nil, condition != .startFailed || !patroni.isRunning {
      condition = .down
    } else if answer.isBusyPrimary, cluster.isLed(byAnotherThan: name) {
      (condition, task) = (.primary, nil)
    }
    isPrimary = condition == .primary || condition == .leader && observed.isInRecovery?.value != true
    (timeline, isServerAsked) = (observed.timeline?.value, answer.server != nil)
    position = observed.position?.value
    wal = answer.wal
    wal?.member = name
    isAgentSilent = observed.agentProblem.map { $0.failure != .unwilling } ?? false
    let isCutOff = answer.reachesStore == false || observed.agent?.isFailsafeActive == true && isPrimary
    usesStore = isCutOff ? false : cluster.isStoreSeen(by: observed)
    isDiskFull = answer.freeBytes.map { $0 < Self.walFile }
    let lag = observed.server?.isDelayed == true ? 0 : observed.lag?.value ?? 0
    replay =
      observed.isReplayPaused?.value == true
      ? .paused : observed.server?.isReplayStuck == true ? .stuck : lag >= Self.farBehind ? .behind(bytes: lag) : nil
    refusal = cluster.doCommitsWait(on: observed) ? .commitsWait : observed.server?.isReadOnly == true ? .readOnly : nil
    isListed = cluster.listedBy == .dcs ? observed.role != nil : nil
    // Only the loop renews a member's key.
    isLoopRunning = answer.isLoopRunning ?? (isListed == true ? true : nil)
    promotionBar = cluster.promotionBar(of: observed)
    guard let server = observed.server else {
      if answer.hasNoConnectionAtAll { hasFreeConnection = false }
      return
    }
    hasFreeConnection = server.freeConnections.map { $0 > 0 }
    hasBlockedWriters = server.hasBlockedWriters
    commitSettings = server.commitSettings
    hasLostSlot = server.slots.contains { $0.walStatus == "lost" }
    if let failure = server.lastArchivingFailure, let now = cluster.askedAt, now < failure + Self.archiverPause {
      isArchivingFailing = server.lastArchived.map { $0 < failure } ?? true
    }
    if let progress = ReplicaProgress(answer, in: cluster) { learn(progress) }
  }

  private mutating func learn(_ progress: ReplicaProgress) {
    switch condition {
    case .leader: reception = progress.fromSource
    case .streaming:
      reception = progress.fromStream
      if reception == .stalled { condition = .running }
    case .running where progress.needsNoStream:
      (condition, needsNoStream, reception) = (.streaming, true, progress.withoutStream)
    default: break
    }
  }
}

extension ObservedCluster {
  fileprivate func isLed(byAnotherThan name: String) -> Bool {
    leader.name.map { $0 != name && member($0).isInRecovery?.value == false } ?? false
  }

  fileprivate func promotionBar(of member: ObservedMember) -> String? {
    if member.agent?.refusesFailover == true { return "has the tag nofailover or failover_priority 0" }
    if member.server?.isReadOnly == true { return "is set to be read-only" }
    if member.agent?.isWatchdogFailed == true { return "lacks its required watchdog" }
    // A standby cluster ignores this setting.
    let isSynchronous =
      !primaries.isEmpty
      && ["true", "on", "yes", "1", "quorum"].contains(configuration?["synchronous_mode"]?.lowercased())
    return isSynchronous && member.role?.value == "replica" ? "is not synchronous" : nil
  }
}
