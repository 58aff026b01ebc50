package import Diagnosis
import Model

extension AdviceContext {
  /// Replaces what the log lets presume by what the cluster has answered.
  package mutating func learn(fromAnswersTo log: CorrelatedLog) {
    guard let end = log.grounds.end, let present = end.present else { return }
    self.present = present
    let lead = end.members.first { $0.part == .leader }
    if lead?.name != leader { (replacedLeader, isLeaderNew) = (leader, leader != nil) }
    (leader, scope, isManagerShown) = (lead?.name, present.scope ?? scope, true)
    members = zip(present.members, end.members).map { asked, tracks in
      var outlook = MemberOutlook(tracks, in: log.observations, typed: nil)
      if asked.patroni.process != .unknown { outlook.runtime.place(at: asked.patroni) }
      outlook.wasStandby = log.tracks.servers[asked.name]?.finalState == .recovery && asked.name != leader
      if asked.patroni.isRunning { outlook.cannotConnect = asked.unreached[leader ?? ""] != nil }
      outlook.wal = asked.wal
      outlook.mayHaveLostWrites = log.incidents.map(\.impact.lostWrites).contains {
        $0.wal?.member == asked.name && [.possible, .confirmed].contains($0.verdict)
      }
      outlook.lacksSpace = asked.isDiskFull ?? outlook.lacksSpace
      // A stalled receiver connects again by itself.
      let mayRecover = isLeaderNew || asked.postgres.isNew || asked.reception == .stalled
      outlook.isStreamBroken = tracks.condition == .running && !mayRecover
      outlook.isRepairOrdered = outlook.isRepairOrdered && !outlook.isStreamBroken || asked.task == "creating replica"
      return outlook
    }
    origin.access = present.members[0].patroni.access
    placeholders.merge(present.values) { $1 }
    isCitus = present.values["CITUS_GROUP"] != nil
    origin.access.check = present.arguments
    mayLeaderBeGone = leader != nil && (present.primary == nil || lead?.lock != .renewed)
    isLeaderHealthy = isLockHeld && present.members.count(where: \.isPrimary) < 2 && lead?.isDamaged != true
    (isLeaderReported, mayLeaderBeWell) = (isLeaderHealthy, isLeaderHealthy)
    leaderTimeline = present.primary?.timeline ?? leaderTimeline
    isPaused = present.isPaused ?? isPaused
    if present.primary != nil { (stuckPromotion, rivalLeaders, isLeaderUnlisted) = (nil, [], false) }
    hasNamelessStraggler = false
    if let primary = present.primary, primary.isArchivingFailing { stuckArchiver = primary.name }
    mayLeaderWriteUnwatched = present.members.contains { $0.isPrimary && $0.patroni.trouble != nil }
    isStackStopped = members.allSatisfy(\.isHalted)
    (store.isOut, store.hasMajority) = (present.isStoreOut, !present.isStoreOut)
    store.cutOff = members.filter(\.isCutOff).map(\.name)
    if present.stores.contains(where: { $0.health == .expiredCertificate }) { store.refusal = .encryption }
    if present.stores.contains(where: { $0.health == .full }) { store.refusal = .full }
    if !present.stores.isEmpty {
      store.members = present.stores.map { Runtime($0.program) }
      store.halted = present.stores.map(\.program).filter { $0.trouble != nil }.distinct
      store.lostMembers = store.halted.map { Runtime($0) }
    }
    if let asked = present.entrances.first(where: \.program.isProxy) { proxy = Runtime(asked.program) }
  }
}

extension Runtime {
  init(_ program: AskedProgram) {
    self.init(kind: .host, name: program.node)
    place(at: program)
  }

  fileprivate mutating func place(at program: AskedProgram) {
    (kind, name) = program.container.map { (.container, $0.name) } ?? (.host, program.node)
    (container, origin.access) = (program.container, program.access)
    (supervised[program.name], proxyMaster, serverPort) = (program.supervision, program.master, nil)
    if kind == .host { origin[.host] = name }
  }
}

extension AskedProgram {
  /// Whether it may not have found the others yet, nor they it.
  var isNew: Bool { age.map { $0 < ProxyTime.poolerAttempt } ?? false }
}
