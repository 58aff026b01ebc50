import Algorithms
package import Diagnosis
import Model

/// The steps that the rules for log lines advise.
extension NotableLines {
  /// The deciding trouble, and the steps that the guarded remedies lack.
  func answers(besides plan: [GuardedStep], in report: Report) -> (deciding: RuleEpisode?, steps: [KnownStep]) {
    let due = choice.troubles.filter { ($0.isUrgent || $0.isOpen && $0.isUsers) && needsStep($0, besides: plan) }
    // The title and the first step must speak of the same trouble.
    let titled = choice.troubles.first { $0.isCause && $0.isOpen && report.verdictParts.evidence.contains($0.first) }
    let deciding =
      titled ?? (choice.isExplained ? due.first : nil)
      ?? choice.deciding(hasCure: plan.contains(where: \.mends), isClear: report.isClear)
    let chosen = [deciding].compactMap(\.self) + due + choice.problems.filter { $0.isCause && !$0.answer.isLasting }
    // One node's troubles are mostly one trouble in several words.
    let first = chosen.uniqued {
      [$0.component.role.isOnNode ? $0.member : $0.component.name, $0.isUsers ? $0.answer.rule?.id : nil]
    }
    let unanswered = first.prefix(TroubleChoice.mostProblems).filter { needsStep($0, besides: plan) }
    return (deciding, unanswered.compactMap { step(for: $0, isClear: report.isClear) })
  }

  /// The advice for what keeps each member from starting.
  package func startAdvice(onlyCauses: Bool) -> [String: String] {
    var advice: [String: String] = [:]
    for trouble in choice.troubles where trouble.stopsMember && (trouble.isCause || !onlyCauses) {
      let member = trouble.member ?? Unnamed.server
      advice[member] = advice[member] ?? words.advice(trouble)
    }
    return advice
  }

  func mark(_ deciding: RuleEpisode, in report: inout Report) {
    var line = words.notable(deciding)
    report.notable.removeAll { $0 == line }
    line.deciding = true
    report.notable.insert(line, at: 0)
  }

  private func step(for trouble: RuleEpisode, isClear: Bool) -> KnownStep? {
    guard let advice = words.advice(trouble) else { return nil }
    let isDue = !isClear && (trouble.isOpen || choice.openIncident != nil || choice.log.incidents.isEmpty)
    let answers: [FindingCode] = choice.problems.contains(trouble) ? [.knownProblem] : []
    return KnownStep(
      advice,
      urgency: isDue ? .now : .soon,
      member: trouble.member,
      answers: answers,
      in: choice.incident(of: trouble).map { choice.log.incidents[$0].id }
    )
  }

  private func needsStep(_ trouble: RuleEpisode, besides plan: [GuardedStep]) -> Bool {
    if trouble.isUsers { return true }
    let isInRepair = choice.log.grounds.end?.members.contains { $0.name == trouble.member && $0.isInRepair } == true
    if isInRepair, trouble.answer.remedies.contains(RemedyCode.reinitMember.rawValue) { return false }
    // What a bug has made worse is repaired first, as without it.
    if trouble.answer.rule?.fixedIn.isEmpty == false, choice.incident(of: trouble) != nil { return false }
    guard let advice = words.advice(trouble), !plan.answers(trouble, advice: advice) else { return false }
    if trouble.answer.isExact || trouble.isCause && (!trouble.hasEvent || choice.log.incidents.isEmpty) { return true }
    if !trouble.isCause, choice.log.isLossFresh { return false }
    let isOfAnyNode = !trouble.isCause || trouble.isOfUpstream
    return trouble.isOpen
      && !plan.contains {
        $0.mends && (isOfAnyNode || [nil, trouble.member].contains($0.member) || $0.code == .fenceOldPrimary)
      }
  }
}

extension RuleEpisode {
  fileprivate var isUsers: Bool { answer.rule?.isUsers == true }

  fileprivate var stopsMember: Bool {
    let endsServer = isBreaking && answer.isFatal && component.role == .server
    return isOpen && !isOfUpstream && (endsServer || [.agent, .server, .replication].contains(answer.breaks))
  }
}

extension [GuardedStep] {
  /// Whether a guarded remedy among them does what the trouble's advice would say.
  fileprivate func answers(_ trouble: RuleEpisode, advice: String) -> Bool {
    if contains(where: { $0.ruleAdvice == advice }) { return true }
    let isOfStart = trouble.answer.breaks != nil && trouble.component.role.isOnNode
    return contains { step in
      (trouble.answer.remedies.contains(step.code.rawValue) || isOfStart && step.code == .fixConfiguration)
        && (Unnamed.name(step.member) == nil || trouble.member == nil || trouble.isOfUpstream
          || step.code == .removeDCSState || trouble.answer.breaks == .lock || step.member == trouble.member)
    }
  }
}
