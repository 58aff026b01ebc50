package import Model

/// Trouble at the end of the log that rules out an all-clear, whether or not an incident tells it.
///
/// A question about the past is none, and neither is a log that cannot show the state of its cluster.
package struct OpenTrouble: Sendable {
  /// What is wrong, as a sentence.
  package var summary: String
  package var member: String?
  /// The time of its first known line; nil if it has none.
  package var since: Instant?
  /// Whether heartbeats have stopped.
  package var isSilence = false

  package init(_ summary: String, member: String? = nil, since: Instant? = nil, isSilence: Bool = false) {
    (self.summary, self.member, self.since, self.isSilence) = (summary, member, since, isSilence)
  }
}

extension CorrelatedLog {
  /// Nil if there is none; `report` has its verdict.
  func openTrouble(in report: Report) -> OpenTrouble? {
    guard let end = grounds.end else { return nil }
    let endedLogs = end.members.compactMap { openTrouble(aboutEndedLogOf: $0.name) }
    guard ![.healthy, .recovered].contains(report.verdict.status) else { return endedLogs.first }
    if report.verdict.isSplitBrain { return OpenTrouble(report.verdictParts.title) }
    let silences = end.members.compactMap { $0.agent?.value == .silent ? $0.agent?.evidence : nil }
    // While writes are in doubt, the verdict does not look at the standbys.
    let silent = end.isAtWork ? [] : end.memberReservations.filter { silences.contains($0.evidence) }
    let reservations = (grounds.reservations + silent).filter {
      !grounds.risks.contains($0) && !grounds.pastQuestions.contains($0) && !$0.evidence.isEmpty
    }.map { reservation in
      OpenTrouble(
        report.findings.first { $0.evidence == reservation.evidence }?.summary ?? reservation.summary,
        member: reservation.member,
        since: reservation.evidence.first?.at,
        isSilence: silences.contains(reservation.evidence)
      )
    }
    let lines = report.notable.filter { $0.open == true && ($0.severity == .critical || $0.deciding == true) }.map {
      OpenTrouble($0.placedMeaning, member: $0.member, since: $0.evidence.at)
    }
    let all =
      reservations + lines + [openTrouble(aboutWritesAt: end, titled: report.verdictParts.title)].compactMap(\.self)
      + endedLogs
    return all.first(where: \.isSilence) ?? all.first
  }

  /// A report takes a file that ends early for an older copy, but a file that is being followed is no copy.
  private func openTrouble(aboutEndedLogOf member: String) -> OpenTrouble? {
    guard tracks.agents[member]?.pace.isObserved == true, let last = silences.earlyEnd(of: member) else {
      return nil
    }
    let summary = "\(tracks.agentName) on \(member) has logged nothing since \(last.timeOfDay)."
    return OpenTrouble(summary, member: member, since: last, isSilence: true)
  }

  private func openTrouble(aboutWritesAt end: EndState, titled title: String) -> OpenTrouble? {
    switch end.doubt {
    case .silence(let clause):
      let leader = tracks.leadership.terms.last?.member
      let lastRound = leader.flatMap { tracks.agents[$0]?.lastRound()?.at }
      return OpenTrouble("Writes may not work: \(clause).", member: leader, since: lastRound, isSilence: true)
    case .obstacle, .unfinished, .listedDown: return OpenTrouble(title)
    case .overdueClient, .aside, .missingLog, nil:
      return end.writes?.current == .fail ? OpenTrouble(title, since: end.writes?.since) : nil
    }
  }
}
