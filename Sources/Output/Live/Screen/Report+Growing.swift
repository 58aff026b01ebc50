import Model

extension Report {
  /// The report as of `now`: what was going on at the last line has gone on since.
  func grown(to now: Instant?, with pending: [String: Phase]) -> Report {
    let seconds = input.lastAt.flatMap { now?.seconds(since: $0) }.map { max(0, $0) } ?? 0
    var report = self
    for index in incidents.indices where incidents[index].status != .resolved {
      if let phase = pending[incidents[index].id] {
        report.incidents[index].phases.insert(phase, at: incidents[index].phases.count { $0.from < phase.from })
      }
      report.incidents[index].grow(by: seconds, doWritesFail: verdict.status == .outage)
    }
    return report
  }
}

extension Incident {
  fileprivate mutating func grow(by seconds: Double, doWritesFail: Bool) {
    for index in phases.indices where phases[index].to == nil { phases[index].minimum? += seconds }
    guard doWritesFail else { return }
    if impact.writeOutage?.to == nil { impact.writeOutage?.minimum? += seconds }
    for index in impact.otherWriteOutages.indices where impact.otherWriteOutages[index].to == nil {
      impact.otherWriteOutages[index].minimum? += seconds
    }
  }
}
