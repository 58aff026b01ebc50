package import Model
import Remediation

extension Report {
  /// What an alert for an incident advises: while it is open, the whole plan comes first, since its order protects data.
  package func advice(for incident: Incident) -> [Remedy] {
    let plan = incident.status == .resolved || incident.risk != nil ? [] : shownSteps
    return plan + incident.remediation.filter { plan.isEmpty || $0.urgency != .now && !plan.covers($0) }
  }

  /// The plan with the copies that it leaves to the user, each before the first step for its member.
  var stepsWithCopies: [Remedy] {
    var all = shownSteps
    let open = incidents.filter { $0.status != .resolved }.flatMap(\.remediation) + remediation
    for copy in open where copy.code == .salvageDivergedWrites && copy.urgency == .now && !all.covers(copy) {
      all.insert(copy, at: all.firstIndex { $0.member == copy.member || $0.code == .resumeCluster } ?? all.endIndex)
    }
    return all
  }

  /// The plan has a step for each member, but one that serves several is shown once.
  package var shownSteps: [Remedy] {
    var seen: Set<[String]> = []
    return steps.filter { seen.insert([$0.summary] + $0.cautions + $0.commands).inserted }
  }
}
