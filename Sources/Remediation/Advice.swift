import Diagnosis
import Model

/// One incident and the state at the end of the log: the input of every remedy.
struct Advice {
  let incident: IncidentOutlook
  let context: AdviceContext
  let codes: Set<FindingCode>
  let commands: CommandWriter
  /// Members that the incident or a finding is about, each once; the last leader first, as it has the newest data.
  let concerned: [MemberOutlook]
  /// What is advised so far.
  var remedies: [Remedy] = []
  /// For a plan: the last incident of each broken member, which says what only that member has.
  private let pasts: [String: IncidentOutlook]?

  /// For a plan: whether writes fail at the end of the log.
  var areClientsShutOut = false
  /// For a plan: the lock of a lost primary that has yet to expire.
  var lockWait: LockWait?
  var isLossFresh = false

  /// Whether every broken link counts, and not only those that an incident has a finding for.
  var isPlan: Bool { pasts != nil }

  init(incident: IncidentOutlook, context: AdviceContext, pasts: [String: IncidentOutlook]? = nil) {
    self.pasts = pasts
    self.incident = incident
    self.context = context
    codes = Set(incident.findings.map(\.code))
    commands = CommandWriter(context: context)
    let members = (pasts == nil ? incident.troubledMembers : incident.lostMembers).map(context.member)
    concerned = members.filter { $0.name == context.leader } + members.filter { $0.name != context.leader }
  }

  func has(_ codes: FindingCode...) -> Bool { codes.contains { self.codes.contains($0) } }

  /// Those of the codes that were found, in the given order: the findings that a remedy answers.
  func found(_ codes: FindingCode...) -> [FindingCode] { found(codes) }

  func found(_ codes: [FindingCode]) -> [FindingCode] { codes.filter { self.codes.contains($0) } }

  func finding(_ code: FindingCode) -> Finding? { incident.findings.first { $0.code == code } }

  var isOver: Bool { incident.status != .ongoing }

  var leaderName: String { context.leader ?? "the leader" }
}

// MARK: - Members in trouble

extension Advice {
  func past(of member: String) -> IncidentOutlook { pasts?[member] ?? incident }

  func state(of member: MemberOutlook) -> RepairState {
    let incident = past(of: member.name)
    let isLeader = context.leader == member.name
    let wasReplaced =
      (incident.oldPrimary == member.name || incident.interimLeaders.contains(member.name))
      && incident.newPrimary != nil && incident.newPrimary != member.name
    return RepairState(
      codes: codes(about: member.name),
      condition: member.condition,
      isLeader: isLeader,
      isLeaderHealthy: context.isLeaderHealthy,
      isLeaderReported: context.isLeaderReported || context.mayLeaderBeWell && member.cannotFollow,
      lostWrites: incident.lostWrites,
      isPaused: context.isPaused,
      isHealed: isPlan ? !concerned.contains(member) : incident.hasHealed(member),
      isRepairOrdered: member.isRepairOrdered,
      isOldPrimary: wasReplaced && !isLeader,
      startFailure: member.startFailure,
      isSplitHarmless: incident.isSplitHarmless,
      isAgentAlive: member.isAgentAlive,
      isLoginRefused: member.isLoginRefused,
      cannotConnect: member.cannotConnect || member.isStreamRefused,
      cannotFollow: member.cannotFollow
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
    return !state.isLeader && !state.isHealed
      && (state.isOldPrimary || state.codes.contains(.dualPrimary) || member.condition == .primary)
  }

  func codes(about member: String) -> Set<FindingCode> {
    let incident = past(of: member)
    let unnamed = incident.oldPrimary ?? incident.lostMembers.first
    let found = incident.findings.codes(about: member, oldPrimary: incident.oldPrimary, unnamed: unnamed)
    return isPlan && context.member(member).isStreamBroken ? found.union([.replicationBroken]) : found
  }
}

extension IncidentOutlook {
  private static let repairable: Set<FindingCode> = RepairState.unusableData.union([
    .leaderLost, .memberStartFailed, .replicationBroken, .dualPrimary,
  ])

  var troubledMembers: [String] {
    (lostMembers + findings.filter { Self.repairable.contains($0.code) }.compactMap(\.member)).distinct
  }

  /// Whether the member works at the end of the log, or recovered in this incident and did not fail again.
  func hasHealed(_ member: MemberOutlook) -> Bool {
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
