import Algorithms
package import Diagnosis
package import Model

/// Says what makes a cluster whole, from its state at the end of the log.
///
/// Incidents only add what a state cannot say, such as which writes a member alone has.
package final class Planner {
  private let lines: NotableLines
  private let advice: Advice
  /// Whether a client fails or hangs, although no outage is shown.
  private let areClientsInDoubt: Bool
  /// Whether a client hangs behind a proxy or pooler that fails, which no advice on a line explains.
  private let isClientStuck: Bool
  /// Those that are not over, and the last one.
  private let incidents: [IncidentOutlook]

  /// `report` has its verdict.
  package init(
    for report: Report,
    on log: CorrelatedLog,
    after earlier: [OpenIncident],
    context: AdviceContext,
    lines: NotableLines
  ) {
    let end = log.grounds.end
    let isClientOverdue = if case .overdueClient = end?.doubt { end?.present == nil } else { false }
    isClientStuck =
      if case .obstacle = end?.doubt { end?.present == nil && log.silences.isClientOverdue } else { false }
    areClientsInDoubt = log.grounds.failingClient != nil || isClientOverdue || isClientStuck
    let left = earlier.filter { $0.incident.status != .resolved }.map { open in
      var outlook = IncidentOutlook(open)
      if end?.isAtWork == true { outlook.status = .degraded }
      return outlook
    }
    let own = log.incidents.indices.filter { log.incidents[$0].status != .resolved || $0 == log.incidents.count - 1 }
    incidents = left + own.map { IncidentOutlook(log.incidents[$0], facts: log.facts[$0]) }
    var advice = Advice(atEndOf: incidents, besides: log.findings, end: end, context)
    advice.lockWait = log.lockWait.flatMap { $0.phase.to == nil && log.log.lastAt < $0.expiresAt ? $0 : nil }
    advice.isLossFresh = log.isLossFresh
    advice.assurance = Assurance(of: report, end: end)
    (self.advice, self.lines) = (advice, lines)
  }

  /// Gives a report that has its verdict the plan, and each incident its share of it.
  package func advise(_ report: inout Report, settings: [KnownStep]) {
    let all = advice.hasteningAwaitedCopies(among: advice.remedies(of: remedyDefinitions))
    let due = advice.due(among: all)
    let ruled = lines.answers(besides: due, in: report)
    let known = (settings + ruled.steps).filter { new in !due.contains { $0.ruleAdvice == new.step.ruleAdvice } }
      .uniqued(on: \.step.ruleAdvice)
    // Once a rule has named the cause, steps that only search for it are left out.
    let cause = ruled.deciding.flatMap { $0.isCause && $0.isOpen && ruled.steps.contains(where: \.isDue) ? $0 : nil }
    let searches = cause.map { cause in due.filter { InspectCluster.isSearch($0.step, on: cause.member) } } ?? []
    let steps = advice.inOrder(
      known.filter(\.isDue).compactMap { advice.guarded($0.step) } + due.filter { !searches.contains($0) }
    )
    let lasting = lastingTroubles(besides: steps)
    var plan = steps.map(advice.written)
    let further = lasting.map(\.step).filter { !plan.contains($0) }
    plan.insert(contentsOf: further, at: plan.lastIndex { $0.urgency == .now }.map { $0 + 1 } ?? 0)
    // A step that cannot help the clients does not answer their trouble, and comes after the look.
    let besideClients: [RemedyCode] = InspectCluster.besideClients + (isClientStuck ? [.fixKnownProblem] : [])
    var look = InspectCluster.closingLook(
      after: plan.filter { !areClientsInDoubt || !besideClients.contains($0.code) },
      isTroubleOpen: report.isTroubleOpen || areClientsInDoubt,
      in: advice
    )
    if areClientsInDoubt { look?.urgency = .now }
    if let look = look.flatMap(advice.guarded) {
      let isFirst = areClientsInDoubt && !advice.context.isAsked
      plan.insert(advice.written(look), at: isFirst ? 0 : plan.endIndex)
    }

    let alternatives = all.filter { other in
      !due.contains(other) && !followUpDefinitions.contains { $0.code == other.code }
    }.map(advice.written)
    var shares = Dictionary(grouping: plan.filter { !lasting.map(\.step).contains($0) } + alternatives, by: incident)
    for open in report.incidents where open.risk != nil && open.status != .resolved {
      shares[open.id] = lasting.filter { $0.risk == open.risk }.map(\.step)
    }
    for later in known where !later.isDue {
      if let step = advice.guarded(later.step) { shares[later.incident, default: []].append(advice.written(step)) }
    }
    for (index, incident) in report.incidents.enumerated() {
      report.incidents[index].remediation = shares[incident.id, default: []].followed(by: incident.remediation)
    }
    report.remediation = shares[nil, default: []].followed(by: report.remediation)
    report.plan = plan
    if let deciding = ruled.deciding { lines.mark(deciding, in: &report) }
  }

  /// The step for each lasting trouble; one whose lines are no longer held keeps the step that it was given.
  private func lastingTroubles(besides steps: [GuardedStep]) -> [(risk: Risk, step: Remedy)] {
    lines.risks.filter { $0.span.end == nil }.compactMap { span, line in
      let planned = advice.cure(of: span, among: steps, ruleAdvice: line?.advice).map(advice.written)
      let step =
        planned ?? span.earlier?.remediation.first
        ?? advice.step(for: span, ruleAdvice: line?.advice).map(advice.written)
      return step.map { (span.risk, $0) }
    }
  }

  /// The id of the incident that a step belongs to; nil if it belongs to none.
  private func incident(of step: Remedy) -> String? {
    guard incidents.allSatisfy({ $0.status == .resolved }) else {
      return step.member.flatMap { advice.past(of: $0).id } ?? advice.incident.id
    }
    return incidents.last { $0.findings.contains { step.answers.contains($0.code) } }?.id
  }
}

/// A step in the words of a rule for lines or for settings.
package struct KnownStep {
  let step: Step
  /// The id of the incident that the trouble is part of; nil if there is none.
  let incident: String?

  package init(_ advice: String, urgency: Urgency, member: String? = nil, answers: [FindingCode], in incident: String?)
  {
    step = FixKnownProblem.step(advice, urgency: urgency, member: member, answers: answers)
    self.incident = incident
  }

  /// Whether it is a part of the plan, and no lesson from an incident that is over.
  fileprivate var isDue: Bool { step.urgency == .now || incident == nil }
}

extension Advice {
  /// A copy is as urgent as the step that waits for it, such as a repair of the network or the end of a pause.
  fileprivate func hasteningAwaitedCopies(among all: [GuardedStep]) -> [GuardedStep] {
    var awaited: Set<String?> = []
    for condition in due(among: all).flatMap(\.step.conditions) {
      switch condition {
      case .dataIsCopied(let member, _), .commitsAreCounted(let member): awaited.insert(member)
      default: break
      }
    }
    return all.map { copy in
      copy.code == .salvageDivergedWrites && awaited.contains(copy.member) ? copy.hastened : copy
    }
  }

  /// The urgent remedies, and those that can wait but are all that there is to do.
  fileprivate func due(among all: [GuardedStep]) -> [GuardedStep] {
    func isUrgent(_ step: GuardedStep) -> Bool {
      step.urgency == .now || [.restoreDCSMember, .checkCloneSource].contains(step.code)
    }
    let hasCure = all.contains { isUrgent($0) && $0.mends }
    return all.filter { step in
      // Missing logs are told apart from the plan.
      guard !isUrgent(step), step.urgency == .soon, step.code != .collectMoreLogs else { return isUrgent(step) }
      let preventsNextCrash = incident.isCrashLoop && step.code == .investigateCrash
      // Once the cluster has answered, the search for an earlier cause is a lesson and no repair.
      let isSearch = [.investigateStall, .investigateCrash, .fixNetwork, .fixDNS, .fixDCSLatency].contains(step.code)
      if context.isAsked, isSearch { return preventsNextCrash }
      guard incident.kind != nil else { return !step.answers.isEmpty || step.code == .resumeCluster }
      let findsCure = incident.status == .degraded && step.code.definition.kind.effect == .findsOut
      return preventsNextCrash || !hasCure && (findsCure || step.code == .promoteManually)
    }
  }
}

extension [Remedy] {
  /// Whether one of them does the same to the same member.
  package func covers(_ remedy: Remedy) -> Bool {
    contains { $0.code == remedy.code && $0.member == remedy.member && ($0.code != .fixKnownProblem || $0 == remedy) }
  }

  /// With the others that they do not cover, in the order of urgency.
  func followed(by others: [Remedy]) -> [Remedy] {
    let all = self + others.filter { !covers($0) }
    return Urgency.allCases.flatMap { urgency in all.filter { $0.urgency == urgency } }
  }
}

extension Report {
  fileprivate var isTroubleOpen: Bool {
    verdict.status == .unknown ? !incidents.isEmpty : [.degraded, .outage].contains(verdict.status)
  }

  /// The plan; for a report that was stored without one, the next steps that it has.
  package var steps: [Remedy] {
    if let plan { return plan }
    let ofIncidents = incidents.reversed().flatMap { incident in
      let urgent = incident.remediation.filter { $0.urgency == .now }
      return urgent.isEmpty && incident.status != .resolved
        ? incident.remediation.filter { $0.urgency == .soon } : urgent
    }
    return (ofIncidents + remediation.filter { $0.urgency == .now || $0.urgency == .soon && incidents.isEmpty })
      .distinct
  }
}
