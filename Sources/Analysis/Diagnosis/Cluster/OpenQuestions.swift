import Model

/// Questions about an incident that a missing log could answer.
struct OpenQuestions {
  let incidents: [Incident]

  /// Questions for the Patroni log of a member, the most important first.
  func agent(of member: String) -> [String] {
    let asked = incidents.flatMap { incident -> [String] in
      if incident.oldPrimary == member { return lostPrimary(member, incident) }
      if incident.newPrimary == member { return newPrimary(member, incident) }
      return bystander(member, incident)
    }
    return asked.isEmpty ? ["whether \(member) worked normally during this time"] : asked
  }

  /// Questions for the PostgreSQL log of a member whose Patroni log is present.
  func server(of member: String) -> [String] {
    incidents.flatMap { incident -> [String] in
      if incident.oldPrimary == member, incident.newPrimary != member {
        let loss = incident.impact.lostWrites
        return [
          "whether PostgreSQL on \(member) shut down cleanly or crashed",
          loss.verdict == .none ? nil : "how much of its WAL was not replicated",
        ].compactMap { $0 }
      }
      guard incident.newPrimary == member, incident.impact.writeOutage?.observedBy != .client else { return [] }
      return ["when exactly \(member) accepted writes, and which transaction it had replayed last"]
    }
  }

  /// Questions for the log of the DCS.
  func store() -> [String] {
    let codes: Set<RootCauseCode> = [.dcsUnreachable, .dcsSlow, .dcsQuorumLost, .networkPartition]
    return incidents.filter { $0.kind == .dcsOutage || codes.contains($0.rootCause.code) }.map { incident in
      "whether the DCS lost its quorum or only \(incident.oldPrimary ?? "the leader") lost its connection to it at "
        + incident.startedAt.timeOfDay
    }
  }

  /// Questions for the log of any client or pooler.
  func client() -> [String] {
    incidents.compactMap { incident in
      let stopsWrites: Set<IncidentKind> = [.failover, .switchover, .splitBrain, .primaryOutage, .dcsOutage]
      guard stopsWrites.contains(incident.kind) else { return nil }
      guard let outage = incident.impact.writeOutage else {
        return "how long clients could not write around \(incident.startedAt.timeOfDay)"
      }
      guard outage.observedBy != .client else { return nil }
      let length = outage.duration.map {
        " (\(tenthsText($0)) according to the \(outage.observedBy.rawValue))"
      }
      return "how long clients could not write from \(outage.from.timeOfDay) on\(length ?? "")"
    }
  }

  // MARK: - By role

  private func lostPrimary(_ member: String, _ incident: Incident) -> [String] {
    let fault = incident.milestones.faultAt ?? incident.startedAt
    let loss = incident.impact.lostWrites
    let isSettled = incident.impact.dualPrimary == .excluded || incident.kind == .splitBrain
    let question: String? =
      switch loss.verdict {
      case .none, .confirmed: nil
      case .possible: "whether \(Self.writes(loss.upper)) lost"
      case .unknown: "whether confirmed writes were lost"
      }
    let cause =
      incident.rootCause.code == .unknown
      ? "why \(member) was lost"
      : "whether the reported cause of \(member)'s failure is right"
    return [
      isSettled ? nil : "whether \(member) stayed primary after \(fault.timeOfDay)",
      question,
      incident.rootCause.confidence < 0.9 ? cause : nil,
    ].compactMap { $0 }
  }

  private func newPrimary(_ member: String, _ incident: Incident) -> [String] {
    guard let elected = incident.milestones.leaderElectedAt else {
      return ["when \(member) took over, and why it was chosen"]
    }
    return ["when \(member) accepted writes after it had taken the lock at \(elected.timeOfDay)"]
  }

  private func bystander(_ member: String, _ incident: Incident) -> [String] {
    switch incident.kind {
    case .failover, .switchover, .splitBrain:
      ["whether \(member) followed \(incident.newPrimary ?? "the new primary"), and why it was not promoted itself"]
    case .primaryOutage, .dcsOutage:
      ["why \(member) did not take over at \(incident.startedAt.timeOfDay)"]
    case .replicaOutage, .bootstrapFailure, .routingOutage, .poolerOutage, .saturation, .lastingTrouble: []
    }
  }

  private static func writes(_ upper: Int?) -> String {
    guard let upper else { return "confirmed writes were" }
    return upper == 1 ? "1 confirmed write was" : "up to \(upper) confirmed writes were"
  }
}
