package import Model

extension Report {
  package mutating func add(_ finding: Finding, to incident: Int?) {
    guard let incident else { return findings.insert(finding, at: 0) }
    let found = incidents[incident].findings
    incidents[incident].findings.insert(finding, at: found.firstIndex { $0.severity != .critical } ?? found.count)
  }

  /// The step comes before the others, which would not remove the cause, but after those that protect data.
  package mutating func add(_ step: Remedy, to incident: Int?) {
    guard !steps.contains(where: { $0.summary == step.summary }) else { return }
    if step.urgency == .now || incident == nil { addToPlan(step) }
    guard let incident else {
      return remediation = ([step] + remediation).sorted { $0.urgency == .now && $1.urgency != .now }
    }
    let others = incidents[incident].remediation
    let place = others.firstIndex {
      $0.urgency != .now || step.urgency == .now && ![.fenceOldPrimary, .salvageDivergedWrites].contains($0.code)
    }
    incidents[incident].remediation.insert(step, at: place ?? others.count)
  }

  mutating func addToPlan(_ step: Remedy) {
    plan = ([step] + steps.filter { $0.summary != step.summary }).inOrderOfPlan(leader: cluster.primaryAtEnd)
  }

}
