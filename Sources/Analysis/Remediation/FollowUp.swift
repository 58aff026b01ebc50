package import Diagnosis
package import Model

/// The advice that can wait, which follows from findings; all that is urgent comes from the `Planner`.
extension AdviceContext {
  package func followUps(of incident: Incident, facts: IncidentFacts) -> [Remedy] {
    followUps(of: IncidentOutlook(incident, facts: facts))
  }

  package func followUps(of open: OpenIncident) -> [Remedy] { followUps(of: IncidentOutlook(open)) }

  package func followUps(of findings: [Finding]) -> [Remedy] { followUps(of: IncidentOutlook(outside: findings)) }

  private func followUps(of incident: IncidentOutlook) -> [Remedy] {
    let advice = Advice(incident: incident, context: self)
    return advice.remedies(of: followUpDefinitions).filter { $0.urgency != .now }.map(advice.written)
  }
}

extension Incident {
  /// What to do about writes that are or may be lost, which no command repairs.
  package var stepAfterLoss: String? {
    let lost = impact.lostWrites
    if lost.verdict == .confirmed || lost.lower ?? 0 > 0 { return "Tell the application's owners." }
    let isPossible = lost.verdict == .possible || impact.dualPrimary == .proven && lost.scope != .allClients
    return isPossible ? "Check whether the application is missing writes from that time." : nil
  }

  /// What keeps it from happening again, for a reader who has nothing left to repair.
  package var followUps: [String] {
    let isOfDCS = risk == nil && [.dcsQuorumLost, .dcsUnreachable, .dcsSlow].contains(rootCause.code)
    let isOfNetwork = isOfDCS || [.networkPartition, .networkDegraded, .unknown].contains(rootCause.code)
    let due = remediation.first {
      $0.urgency == .soon && $0.code != .collectMoreLogs && ($0.code != .fixNetwork || isOfNetwork)
    }?.summary
    let failsafe = remediation.first { isOfDCS && $0.code == .enableFailsafe }?.summary
    return [
      due
        ?? (isOfDCS
          ? "Find out why the DCS \(rootCause.code == .dcsUnreachable ? "could not be reached" : "failed")." : nil),
      failsafe,
    ].compactMap(\.self)
  }
}
