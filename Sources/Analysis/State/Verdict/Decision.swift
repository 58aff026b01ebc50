import Model

/// The status of a cluster, and the fact that its headline tells.
final class Decision {
  /// What is known of everything besides writes, from best to worst.
  enum Standing: Comparable {
    case well, notCovered, wrong
  }

  let status: VerdictStatus
  /// The most serious reservation; nil for an all-clear.
  let headline: Reservation?

  /// The incident in which a second primary arose that may still commit.
  let split: Incident?

  init(on report: Report, _ grounds: Grounds) {
    let writes = grounds.end.flatMap { $0.isAtWork ? .work : $0.writes?.current }
    let reservations = LogRequirement.reservations(to: report, grounds)
    headline = reservations.first
    let condition = headline?.outdatesOthers == true ? .notCovered : reservations.map(\.condition).max() ?? .well
    // Writes that go to a second primary will be lost.
    let hasTwoPrimaries = grounds.end?.present == nil && grounds.end?.secondPrimary != nil
    // Without an incident that shows how they parted, the two may lead different clusters.
    split = hasTwoPrimaries ? report.incidents.last(where: \.hasSecondPrimary) : nil
    status =
      switch (split == nil && grounds.primaryOfOtherScope == nil ? writes : .fail, condition) {
      case (.fail, _): .outage
      case (.work, .wrong), (nil, .wrong): .degraded
      case (.work, .notCovered), (nil, .notCovered), (nil, .well): .unknown
      case (.work, .well): report.incidents.isEmpty ? .healthy : .recovered
      }
  }
}
