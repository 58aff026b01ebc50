import Diagnosis
import Model

/// The step for each lasting trouble.
extension Advice {
  /// The step of the plan that already ends the trouble.
  func cure(of span: RiskSpan, among plan: [GuardedStep], ruleAdvice: String?) -> GuardedStep? {
    let codes: [RemedyCode] =
      switch span.risk.code {
      case .archiving: [.fixArchiving]
      case .wraparound: [.vacuumDatabases]
      case .dcsMember: [.restoreDCSMember, .restoreDCS]
      case .dcsContact: [.fixNetwork, .restoreDCS]
      case .entrance: [.restartProxy, .startPooler]
      case .subscription, .damage, .storage, .slot, .replay, .configuration, .repeatedError, .route, .noAllClear: []
      }
    return plan.first { codes.contains($0.code) }
      ?? step(for: span, ruleAdvice: ruleAdvice).flatMap { plan.first(where: $0.repeats) }
  }

  /// `ruleAdvice` is the advice for the trouble's most telling line.
  func step(for span: RiskSpan, ruleAdvice: String?) -> GuardedStep? {
    guarded(FixKnownProblem.step(for: span, ruleAdvice, in: self))
  }
}

extension GuardedStep {
  /// Whether it is the same step, or passes on the same rule's advice.
  func repeats(_ other: GuardedStep) -> Bool {
    self == other || step.ruleAdvice != nil && step.ruleAdvice == other.ruleAdvice
  }
}
