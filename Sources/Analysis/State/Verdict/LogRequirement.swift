import Model

/// What an all-clear needs, in the order in which a failure matters; `Requirement` adds what `check` must have asked.
enum LogRequirement: CaseIterable {
  case answersAreGood
  case serviceIsRestored
  case clientsSucceed
  case membersAreBack
  case troubleStaysAway
  case pathIsOpen
  case failoverIsPossible
  case membersAreHeard
  case serviceIsShown
  case criticalLinesAreExplained
  case inputIsWhole

  /// The most serious first; empty if all requirements are met.
  static func reservations(to report: Report, _ grounds: Grounds) -> [Reservation] {
    guard let end = grounds.end else { return grounds.risks.reversed().map(Reservation.risk) + [.noService] }
    return allCases.flatMap(Examination(report: report, grounds: grounds, end: end).reservations)
  }
}

private struct Examination {
  let report: Report
  let grounds: Grounds
  let end: EndState

  func reservations(to requirement: LogRequirement) -> [Reservation] {
    let found: [Reservation?] =
      switch requirement {
      case .answersAreGood: [end.present.flatMap(reservation)]
      case .serviceIsRestored: [incidents(.ongoing).last.map(reservation)]
      case .clientsSucceed: [failingClient]
      case .membersAreBack: [(incidents(.degraded).last(where: hasProvenAftermath) ?? unhealed).map(Reservation.lack)]
      case .troubleStaysAway: [grounds.incidents.last(where: isBetweenRounds).map(Reservation.returning)]
      case .pathIsOpen: [demotion, isPathClosed ? unprovenReturn ?? .noService : nil]
      case .failoverIsPossible: memberReservations
      case .membersAreHeard:
        [unprovenReturn ?? lackOfRecentLines] + grounds.unwatchedStoreMembers.map(Reservation.absent)
      case .serviceIsShown: [end.isAtWork ? nil : .noService]
      case .criticalLinesAreExplained: [report.graveLine.map(Reservation.graveLine)]
      case .inputIsWhole: [gap, grounds.whyIncomplete == nil ? nil : .incompleteInput]
      }
    return found.compactMap(\.self)
  }

  private var writes: Writes? { end.writes?.current }
  private var unhealed: Incident? { end.isAtWork ? grounds.past?.unhealed : nil }
  private var isPathClosed: Bool { !end.isAtWork && (writes == .fail || end.obstacle != nil) }

  private func isBetweenRounds(_ incident: Incident) -> Bool {
    end.isAtWork && incident.status != .resolved && grounds.probations[incident.id] != nil
  }

  private func incidents(_ status: IncidentStatus) -> [Incident] {
    grounds.incidents.filter { $0.status == status && !isBetweenRounds($0) }
  }

  private func hasProvenAftermath(_ incident: Incident) -> Bool {
    Aftermath(after: incident, in: report.cluster, end).isProven
  }

  /// An all-clear needs a line that shows each lost member back.
  private var unprovenReturn: Reservation? { incidents(.degraded).last.map { .noRecentLine(of: [], after: $0) } }

  /// It also needs a recent line of each member, after the last incident.
  private var lackOfRecentLines: Reservation? {
    // What `check` could not ask is a reservation of its own.
    guard end.isAtWork, end.present == nil else { return nil }
    let lastIncident: Instant? = grounds.incidents.last { $0.risk == nil && $0.startedAt.isDated }?.startedAt
    let unheard: [MemberEnd] = end.members.filter { member in
      guard member.isHeardAtEnd else { return member.isNamed }
      return member.lastHeardAt.map { $0 < lastIncident ?? $0 } ?? false
    }
    return unheard.isEmpty ? nil : .noRecentLine(of: unheard, after: nil)
  }

  private func reservation(in present: Present) -> Reservation? {
    guard present.faults.isEmpty else { return .faults(present.faults) }
    guard writes == .fail, present.unasked.isEmpty else { return nil }
    return present.leader.map(Reservation.failuresBeside)
  }

  private func reservation(during incident: Incident) -> Reservation {
    writes != nil || end.concernsOnlyReplication(incident) ? .ongoing(incident) : .unfinished(incident)
  }

  /// Such a client outranks the presumption that writes work, but neither a known client nor an answer.
  private var failingClient: Reservation? {
    guard end.doWritesWork, end.writes?.basis != .shown else { return nil }
    return grounds.failingClient.map(Reservation.failingClient)
  }

  private var demotion: Reservation? {
    guard !end.doWritesWork, case .standby(let isReplicating, let hadWrites) = end.kind, hadWrites || !isReplicating
    else { return nil }
    return grounds.incidents.last.map(Reservation.demoted)
  }

  private var memberReservations: [Reservation] {
    let risks = end.isAtWork ? [] : grounds.risks.reversed().map(Reservation.risk)
    return risks + grounds.reservations.map(Reservation.reservation)
  }

  /// What `check` could not ask, or else what earlier parts of a long log leave open.
  private var gap: Reservation? {
    if let present = end.present { return present.unasked.isEmpty ? nil : .unasked }
    if let open = report.incidents.last(where: { $0.impact.writeOutages.contains { $0.to == nil } }) {
      return .unendedOutage(open)
    }
    let cluster = report.cluster
    guard report.incidents.isEmpty else {
      return cluster.members.first { !$0.stateAtEnd.isFine && $0.stateAtEnd != .unknown }.map {
        .absent(member: $0.name)
      }
    }
    guard grounds.past?.silence != nil, let first = cluster.primaryAtStart, let last = cluster.primaryAtEnd,
      first != last
    else { return nil }
    return .unseenChange(from: first, to: last)
  }
}

extension EndState {
  /// Whether an incident is one of a standby cluster that no client has noticed.
  func concernsOnlyReplication(_ incident: Incident) -> Bool {
    guard case .standby = kind else { return false }
    return incident.impact.writeOutage == nil && incident.impact.readOutage == nil
  }
}

extension Report {
  /// A critical line that nothing explains; one that is over still rules out that nothing has happened.
  var graveLine: Notable? {
    notable.first { $0.isGrave(besides: incidents) && ($0.open != false || incidents.isEmpty) }
  }
}
