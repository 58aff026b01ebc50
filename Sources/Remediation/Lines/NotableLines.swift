import Algorithms
package import Diagnosis
package import Model

/// Writes the chosen troubles into a report: as lines, as findings, and as steps.
package struct NotableLines {
  private let choice: TroubleChoice
  private let words: TroubleWords

  package static let most = 7

  package init(_ log: CorrelatedLog, words: TroubleWords, isPost: Bool) {
    choice = TroubleChoice(log, isPost: isPost)
    self.words = words
  }

  /// Adds what a verdict rests on: the lines that nothing else cites, and the known problems.
  package func addLines(to report: inout Report) {
    report.notable = choice.listed.map(words.notable)
    for trouble in choice.problems.reversed() { report.add(words.finding(trouble), to: choice.incident(of: trouble)) }
  }

  /// Marks the deciding line, and adds the steps that the plan lacks.
  package func addSteps(to report: inout Report) {
    let plan = report.steps
    let due = choice.troubles.filter { ($0.isUrgent || $0.isOpen && $0.isUsers) && needsStep($0, besides: plan) }
    // The title and the first step must speak of the same trouble.
    let titled = choice.troubles.first { $0.isCause && $0.isOpen && report.verdictParts.evidence.contains($0.first) }
    let deciding =
      titled ?? (choice.isExplained ? due.first : nil)
      ?? choice.deciding(hasCure: plan.contains(where: \.mends), isClear: report.isClear)
    if let deciding { mark(deciding, in: &report) }
    let chosen = [deciding].compactMap(\.self) + due + choice.problems.filter { $0.isCause && !$0.answer.isLasting }
    // One node's troubles are mostly one trouble in several words.
    let first = chosen.uniqued {
      [$0.component.role.isOnNode ? $0.member : $0.component.name, $0.isUsers ? $0.answer.rule?.id : nil]
    }
    for trouble in first.prefix(TroubleChoice.mostProblems).reversed() where needsStep(trouble, besides: plan) {
      addStep(for: trouble, to: &report)
    }
    // Who has the step for a cause need not look for one.
    if let deciding, deciding.isCause, deciding.isOpen, report.steps.count > plan.count {
      report.plan = report.steps.filter {
        $0.summary != InspectCluster.generalLook
          && !($0.code == .inspectCluster && $0.answers.isEmpty && $0.member != nil && $0.member == deciding.member)
      }
    }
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

  private func mark(_ deciding: TroubleEpisode, in report: inout Report) {
    var line = words.notable(deciding)
    report.notable.removeAll { $0 == line }
    line.deciding = true
    report.notable.insert(line, at: 0)
  }

  private func addStep(for trouble: TroubleEpisode, to report: inout Report) {
    guard let advice = words.advice(trouble) else { return }
    let isDue = !report.isClear && (trouble.isOpen || choice.openIncident != nil || report.incidents.isEmpty)
    let answers: [FindingCode] = choice.problems.contains(trouble) ? [.knownProblem] : []
    let step = Remedy(
      code: .fixKnownProblem,
      urgency: isDue ? .now : .soon,
      member: trouble.member,
      summary: advice,
      answers: answers
    )
    let incident = choice.incident(of: trouble)
    // The plan holds back a remedy that does harm, but the incident lists it.
    if isDue, let incident, report.incidents[incident].remediation.answers(trouble, advice: advice) {
      report.addToPlan(step)
    } else {
      report.add(step, to: incident)
    }
  }

  private func needsStep(_ trouble: TroubleEpisode, besides plan: [Remedy]) -> Bool {
    if trouble.isUsers { return true }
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

extension TroubleEpisode {
  fileprivate var isUsers: Bool { answer.rule?.isUsers == true }

  fileprivate var stopsMember: Bool {
    let endsServer = isBreaking && answer.isFatal && component.role == .server
    return isOpen && !isOfUpstream && (endsServer || [.agent, .server, .replication].contains(answer.breaks))
  }
}

extension Report {
  fileprivate var isClear: Bool { verdict.status == .healthy || verdict.status == .recovered }
}

extension Remedy {
  fileprivate var mends: Bool { code.isCure || code == .fixNetwork }
}

extension [Remedy] {
  /// Whether a guarded remedy among them does what the trouble's advice would say.
  fileprivate func answers(_ trouble: TroubleEpisode, advice: String) -> Bool {
    if contains(where: { $0.summary.hasSuffix(advice) }) { return true }
    let isOfStart = trouble.answer.breaks != nil && trouble.component.role.isOnNode
    return contains { step in
      (trouble.answer.remedies.contains(step.code.rawValue) || isOfStart && step.code == .fixConfiguration)
        && (Unnamed.name(step.member) == nil || trouble.member == nil || trouble.isOfUpstream
          || step.code == .removeDCSState || trouble.answer.breaks == .lock || step.member == trouble.member)
    }
  }
}
