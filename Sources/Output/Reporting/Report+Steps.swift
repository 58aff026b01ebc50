package import Model
import Remediation

extension Report {
  /// What an alert for an incident advises: while it is open, the whole plan comes first, since its order protects data.
  package func advice(for incident: Incident) -> [Remedy] {
    let plan = incident.status == .resolved || incident.risk != nil ? [] : shownSteps
    return plan + incident.remediation.filter { plan.isEmpty || $0.urgency != .now && !plan.covers($0) }
  }

  /// The plan has a step for each member, but one that serves several is shown once.
  package var shownSteps: [Remedy] {
    var seen: Set<[String]> = []
    return steps.filter { seen.insert([$0.summary] + $0.cautions + $0.commands).inserted }
  }
}
