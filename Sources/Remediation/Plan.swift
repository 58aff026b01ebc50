package import Diagnosis
package import Model

/// The steps that make a cluster whole, from its state at the end of the log.
///
/// Incidents only add what a state cannot say, such as which writes a member alone has. `advised` is the report
/// with the advice for its incidents and findings.
package func plan(for log: CorrelatedLog, after earlier: [OpenIncident], context: AdviceContext, advised: Report)
  -> [Remedy]
{
  let last = log.incidents.indices.last
  let left = earlier.filter { $0.incident.status != .resolved }.map { open in
    var outlook = IncidentOutlook(open)
    if log.grounds.end?.isAtWork == true { outlook.status = .degraded }
    return outlook
  }
  let incidents =
    left
    + log.incidents.indices.filter { log.incidents[$0].status != .resolved || $0 == last }.map {
      IncidentOutlook(log.incidents[$0], facts: log.facts[$0])
    }
  let weak = log.grounds.end?.weaknesses.compactMap { Unnamed.name($0.member) } ?? []
  var advice = Advice(atEndOf: incidents, weak: weak, doWritesFail: log.grounds.end?.writes?.current == .fail, context)
  advice.lockWait = log.lockWait.flatMap { $0.phase.to == nil && log.observations.lastAt < $0.expiresAt ? $0 : nil }
  advice.isLossFresh = log.isLossFresh
  let all = remedies(in: advice)
  var steps = all.filter { $0.urgency == .now || [.restoreDCSMember, .checkCloneSource].contains($0.code) }
  if !steps.contains(where: { $0.code.isCure || $0.code == .fixNetwork }) {
    steps += all.filter { $0.code == .promoteManually }
    // Without a cure, the next best steps are those that find one.
    let open = advised.incidents.last { $0.status != .resolved }
    steps += (open?.looks ?? []).filter { !steps.covers($0) }
  }
  if advice.incident.isCrashLoop { steps += all.filter { $0.code == .investigateCrash && !steps.covers($0) } }
  let due = advised.remediation.filter { $0.urgency == .now || $0.urgency == .soon && incidents.isEmpty }
  return (steps + due.filter { !steps.covers($0) }).inOrderOfPlan(leader: context.leader)
}

extension Advice {
  fileprivate init(atEndOf incidents: [IncidentOutlook], weak: [String], doWritesFail: Bool, _ context: AdviceContext) {
    let open = incidents.filter { $0.status != .resolved }
    let calm = IncidentOutlook(kind: nil, status: .resolved, findings: [])
    let lost = open.flatMap { incident in incident.troubledMembers.filter { !incident.hasHealed(context.member($0)) } }
    let astray = context.members.filter { member in
      member.isCutOff || member.cannotFollow && !member.condition.isGood
        || member.isAgentAlive && member.condition == .running && member.cannotConnect && !context.isLeaderNew
    }
    let broken = (lost + weak + astray.map(\.name)).distinct
    let pasts = broken.map { name in (name, open.last { $0.troubledMembers.contains(name) } ?? calm) }

    let latest = open.last { $0.status == .ongoing } ?? open.last ?? incidents.last ?? calm
    var present = latest
    for incident in open where incident != latest {
      present.findings += incident.findings.filter { $0.member.map(broken.contains) ?? false }
      present.startErrors.merge(incident.startErrors) { own, _ in own }
      present.failingDisk = present.failingDisk ?? incident.failingDisk
    }
    present.lostMembers = broken
    if doWritesFail, present.kind != nil { present.status = .ongoing }
    self.init(incident: present, context: context, pasts: Dictionary(uniqueKeysWithValues: pasts))
    areClientsShutOut = doWritesFail
  }
}

extension [Remedy] {
  /// Whether one of them does the same to the same member.
  package func covers(_ remedy: Remedy) -> Bool {
    contains { $0.code == remedy.code && $0.member == remedy.member && ($0.code != .fixKnownProblem || $0 == remedy) }
  }

  /// First what endangers data, then the broken links from the client inwards, then redundancy.
  package func inOrderOfPlan(leader: String?) -> [Remedy] {
    let copied = filter { $0.code == .salvageDivergedWrites }.map(\.member)
    let lastFence = lastIndex { $0.code == .fenceOldPrimary } ?? -1
    func stage(_ index: Int) -> Stage {
      let step = self[index]
      switch step.code {
      case .fenceOldPrimary: return .data
      // A pod is copied before it is fenced.
      case .salvageDivergedWrites where index < lastFence: return .data
      case .inspectCluster where step.answers == [.dualPrimary]: return .data
      case .fixKnownProblem where step.member == nil && step.urgency == .now: return .pooler
      case .inspectCluster where step.member == nil && contains(where: { $0.code == .fixKnownProblem }):
        return .decision
      case .startPooler: return .pooler
      // HAProxy exits at its start if the name of a server does not resolve, as that of a stopped container.
      case .restartProxy: return contains { $0.code == .restartMember } ? .lateRoute : .route
      // The DCS would otherwise let a standby take over, without the last writes or beside a frozen primary.
      case .restartMember where step.member == leader && contains(where: { $0.code == .restoreDCS }): return .data
      case .restoreDCS: return .lock
      case .resumeCluster, .disableStrictMode, .promoteManually: return .decision
      case .restoreDCSMember: return .members
      case _ where step.urgency != .now: return .rest
      case .reinitMember where step.member == nil: return .copiedMembers
      case _ where step.member == nil || step.member == leader: return .server
      case .salvageDivergedWrites: return .copies
      default: return copied.contains(step.member) ? .copiedMembers : .members
      }
    }
    return indices.sorted { stage($0) < stage($1) }.map { self[$0] }
  }
}

/// A copy takes long, so it delays only the member that it is of.
private enum Stage: Comparable {
  case data, pooler, route, lock, server, members, lateRoute, copies, copiedMembers, decision, rest
}

extension Incident {
  /// Its next steps that only find out more; missing logs are told apart from the plan.
  fileprivate var looks: [Remedy] {
    nextSteps.filter { $0.code.definition.kind.effect == .findsOut && $0.code != .collectMoreLogs }
  }

  /// The urgent steps; if there are none and the incident is not over, those that are due soon.
  package var nextSteps: [Remedy] {
    let urgent = remediation.filter { $0.urgency == .now }
    return urgent.isEmpty && status != .resolved ? remediation.filter { $0.urgency == .soon } : urgent
  }
}

extension Report {
  /// Trouble that is not shown to be over never stands without a step.
  package mutating func completePlan(_ context: AdviceContext) {
    let isOpen = verdict.status == .unknown ? !incidents.isEmpty : [.degraded, .outage].contains(verdict.status)
    guard isOpen, steps.isEmpty else { return }
    let commands = CommandWriter(context: context)
    var step = ResumeCluster.afterMaintenance(context, commands) ?? InspectCluster.listing(commands)
    step.finishCommands(context)
    plan = [step]
  }

  /// The plan; for a report that was stored without one, the next steps that it has.
  package var steps: [Remedy] {
    plan
      ?? (incidents.reversed().flatMap(\.nextSteps)
      + remediation.filter { $0.urgency == .now || $0.urgency == .soon && incidents.isEmpty }).distinct
  }
}
