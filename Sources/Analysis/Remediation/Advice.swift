import Diagnosis
import Model

/// One incident and the state at the end of the log: the input of every remedy.
struct Advice {
  let incident: IncidentOutlook
  let context: AdviceContext
  let codes: Set<FindingCode>
  let commands: CommandWriter
  /// The members that are broken; the last leader first, as it has the newest data.
  let concerned: [MemberOutlook]
  /// What is advised so far.
  private(set) var remedies: [GuardedStep] = []
  /// For a plan: what the answers to `failscope check` show to be broken.
  private(set) var faults: [Fault] = []
  /// For a plan: the last incident of each broken member, which says what only that member has.
  private var pasts: [String: IncidentOutlook] = [:]

  /// For a plan: whether writes fail at the end of the log.
  var areClientsShutOut = false
  /// For a plan: the lock of a lost primary that has yet to expire.
  var lockWait: LockWait?
  var isLossFresh = false
  /// For a plan: what the report calls well.
  var assurance = Assurance()

  /// `broken` is nil for those members that the incident has left broken.
  init(incident: IncidentOutlook, context: AdviceContext, broken: [String]? = nil) {
    self.incident = incident
    self.context = context
    codes = Set(incident.findings.map(\.code))
    commands = CommandWriter(context: context)
    let members = (broken ?? incident.brokenMembers(in: context)).map(context.member)
    concerned = members.filter { $0.name == context.leader } + members.filter { $0.name != context.leader }
  }

  /// For a plan: the present incident, with all that the others and the findings outside them have left broken.
  init(atEndOf incidents: [IncidentOutlook], besides findings: [Finding], end: EndState?, _ context: AdviceContext) {
    let open = incidents.filter { $0.status != .resolved }
    let outside = IncidentOutlook(outside: findings)
    let weak = end?.memberReservations.compactMap { Unnamed.name($0.member) } ?? []
    let astray = context.members.filter { member in
      let missesLeader = member.isAgentAlive && member.condition == .running && member.cannotConnect
      return member.isCutOff || member.cannotFollow && !member.condition.isGood || missesLeader && !context.isLeaderNew
    }
    let broken = ((open + [outside]).flatMap { $0.brokenMembers(in: context) } + weak + astray.map(\.name)).distinct
      .filter { context.present?.needsNoRepair($0) != true }
    let latest = open.last { $0.status == .ongoing } ?? open.last ?? incidents.last
    var present = latest ?? IncidentOutlook(outside: [])
    for incident in open where incident != latest {
      present.findings += incident.findings.filter { $0.member.map(broken.contains) ?? false }
      present.startErrors.merge(incident.startErrors) { own, _ in own }
      present.failingDisk = present.failingDisk ?? incident.failingDisk
    }
    present.findings += findings
    let doWritesFail = end?.writes?.current == .fail
    if doWritesFail, latest != nil { present.status = .ongoing }
    self.init(incident: present, context: context, broken: broken)
    for name in broken { pasts[name] = open.last { $0.troubledMembers.contains(name) } ?? outside }
    areClientsShutOut = doWritesFail
    faults = context.present?.faults ?? []
  }

  /// What these definitions advise, after the safety gate.
  func remedies(of definitions: [any RemedyDefinition.Type]) -> [GuardedStep] {
    var advice = self
    for definition in definitions where context.manager == .patroni || !definition.kind.isForPatroni {
      advice.remedies += definition.remedies(in: advice).distinct.compactMap(advice.guarded)
    }
    return advice.remedies
  }

  func written(_ step: GuardedStep) -> Remedy { StepWriter(step, with: commands).remedy }

  /// Whether clients fail although nothing is known to be broken, as beside a proxy or pooler that died silently.
  var mayEntranceBeStopped: Bool {
    let isEntranceBlamed =
      context.stoppedProxy != nil || context.isPoolerDown || !context.poolerPauses.isEmpty
      || has(.proxyMissedPrimary) && !isOver
    let isExplained =
      incident.refusal != nil || incident.areClientsAnswered || context.routeLoss != nil || context.isRouteNew
      || has(.commitsWaiting, .connectionsExhausted, .poolExhausted)
      || incident.kind == .primaryOutage && !isOver && has(.dcsUnreachable)
    return context.isLeaderHealthy && areClientsShutOut && !isEntranceBlamed && !isExplained
  }

  func has(_ codes: FindingCode...) -> Bool { codes.contains { self.codes.contains($0) } }

  /// Those of the codes that were found, in the given order: the findings that a remedy answers.
  func found(_ codes: FindingCode...) -> [FindingCode] { found(codes) }

  func found(_ codes: [FindingCode]) -> [FindingCode] { codes.filter { self.codes.contains($0) } }

  func finding(_ code: FindingCode) -> Finding? { incident.findings.first { $0.code == code } }

  var isOver: Bool { incident.status != .ongoing }

  /// A standby's shortage leaves the incident degraded, and still goes on.
  var isShortageOver: Bool { incident.kind == .saturation ? incident.status == .resolved : isOver }

  var leaderName: String { context.leader ?? "the leader" }
}

// MARK: - Members in trouble

extension Advice {
  func past(of member: String) -> IncidentOutlook { pasts[member] ?? incident }

  func state(of member: MemberOutlook) -> RepairState {
    let incident = past(of: member.name)
    let isLeader = context.leader == member.name
    let wasReplaced =
      (incident.oldPrimary == member.name || incident.interimLeaders.contains(member.name))
      && incident.newPrimary != nil && incident.newPrimary != member.name
    let isKeptOut: Bool = member.isAway || member.isCutOff || member.condition == .startFailed
    // `check` reports no WAL of a member that has none beyond the fork.
    let hasNothingOfItsOwn: Bool =
      incident.isLossRuledOut || member.hasNeverWritten || context.isAsked && member.wal == nil
    // The plan starts a leader that was stopped cleanly, and a rebuild waits until it runs.
    let mayLeaderServe: Bool = context.mayLeaderBeWell || self.incident.isPlannedStop && context.leader != nil
    return RepairState(
      codes: codes(about: member.name),
      condition: member.condition,
      isLeader: isLeader,
      isLeaderHealthy: context.isLeaderHealthy,
      isLeaderReported: context.isLeaderReported || mayLeaderServe && member.cannotFollow,
      lostWrites: incident.lostWrites,
      isPaused: context.isPaused,
      isHealed: !concerned.contains(member),
      isRepairOrdered: member.isRepairOrdered,
      isOldPrimary: (wasReplaced || context.replacedLeader == member.name) && !isLeader,
      startFailure: member.startFailure,
      isSplitHarmless: incident.isSplitHarmless,
      isAgentAlive: member.isAgentAlive,
      isLoginRefused: member.isLoginRefused,
      cannotConnect: member.cannotConnect || member.isStreamRefused,
      cannotFollow: member.cannotFollow,
      hasCommitsBeyondFork: member.wal?.hasCommits,
      isLossOpen: isKeptOut && !hasNothingOfItsOwn
    )
  }

  func plan(for member: MemberOutlook) -> RepairPlan {
    let plan = state(of: member).plan
    // Without Patroni, it makes no difference whether the member's agent runs.
    return context.manager != .patroni && plan.contains(.rebuild) ? plan.union(.reinit) : plan
  }

  /// Whether only the end of the pause may start the member's server.
  ///
  /// A paused Patroni starts a former primary as it is, which makes it a second primary.
  func waitsForResume(_ member: MemberOutlook) -> Bool {
    guard context.isPaused, context.manager == .patroni, !member.condition.isAlive || member.condition == .primary
    else { return false }
    let state = state(of: member)
    return !state.isLeader && (state.isOldPrimary || state.codes.contains(.dualPrimary) || member.condition == .primary)
  }

  func codes(about member: String) -> Set<FindingCode> {
    let incident = past(of: member)
    let unnamed = incident.oldPrimary ?? incident.lostMembers.first
    let found = incident.findings.codes(about: member, oldPrimary: incident.oldPrimary, unnamed: unnamed)
    return context.member(member).isStreamBroken ? found.union([.replicationBroken]) : found
  }
}

extension IncidentOutlook {
  private static let repairable: Set<FindingCode> = RepairState.unusableData.union([
    .leaderLost, .memberStartFailed, .replicationBroken, .dualPrimary,
  ])

  var troubledMembers: [String] {
    (lostMembers + findings.filter { Self.repairable.contains($0.code) }.compactMap(\.member)).distinct
  }

  func brokenMembers(in context: AdviceContext) -> [String] {
    troubledMembers.filter { !hasHealed(context.member($0)) }
  }

  /// Whether the member works at the end of the log, or recovered in this incident and did not fail again.
  private func hasHealed(_ member: MemberOutlook) -> Bool {
    if member.condition == .streaming { return true }
    guard healedMembers.contains(member.name) else { return false }
    return status == .resolved || [.running, .unknown, .leader].contains(member.condition)
  }
}

extension [Finding] {
  /// What was found about a member.
  ///
  /// Lost writes are always the old primary's; other findings without a member are about `unnamed`.
  func codes(about member: String, oldPrimary: String?, unnamed: String?) -> Set<FindingCode> {
    let aboutWrites: [FindingCode] = [.writesLost, .writesAtRisk, .rowCountChanged]
    let own = filter { (aboutWrites.contains($0.code) ? oldPrimary : $0.member ?? unnamed) == member }
    return Set(own.map(\.code))
  }
}
