import Algorithms
package import Model

/// An incident whose events are discarded, as far as later lines need it to continue it.
package struct Precedent: Hashable, Sendable {
  package let incident: Incident
  let outline: Outline
  let crashes: Int
  /// Whether its lines end in the middle of a round.
  private let isCut: Bool

  /// Nil if only landmarks show it.
  init?(_ reported: Incident, _ facts: IncidentFacts) {
    guard var outline = facts.draft.outline, !facts.draft.isTold else { return nil }
    var incident = reported
    let awaitsMembers = facts.status == .degraded && !facts.draft.lostMembers.isEmpty
    isCut = outline.end == nil && !awaitsMembers
    if isCut {
      outline.end = facts.log.lastAt
      IncidentAnalyst.bound(&incident.impact, &incident.downtime, by: facts.log.lastAt)
    }
    // `OpenIncident` waits for the members that it has lost.
    if awaitsMembers { outline.end = nil }
    outline.rounds = outline.rounds.closed(at: facts.log.lastAt)
    (self.incident, self.outline, crashes) = (incident, outline, facts.draft.crashes)
  }

  /// Whether it could become a part of a later incident.
  package var mayRecur: Bool { outline.fault != nil && outline.end != nil }

  /// The last instant that it tells of.
  package var lastAt: Instant { outline.end ?? outline.start }

  /// Whether `Segmentation` would have joined it with the next incident of its fault, had it seen both.
  func goesOn(in next: IncidentDraft) -> Bool { isCut || crashes > 0 && next.crashes > 0 }
}

extension Incident {
  /// So many rows of earlier rounds stay in the timeline, as a live log never ends.
  private static let mostEarlierRows = 1000

  /// The same with the earlier rounds of its trouble; title and summary are left to the caller.
  func continuing(_ earlier: Incident) -> Incident {
    var whole = self
    (whole.id, whole.startedAt) = (earlier.id, earlier.startedAt)
    whole.duration = endedAt?.seconds(since: earlier.startedAt)
    whole.severity = Severity.allCases.first { $0 == severity || $0 == earlier.severity } ?? severity
    whole.milestones.faultAt = earlier.milestones.faultAt
    whole.milestones.firstErrorAt = earlier.milestones.firstErrorAt ?? milestones.firstErrorAt
    whole.timelineFrom = earlier.timelineFrom ?? timelineFrom
    whole.timelineTo = timelineTo ?? earlier.timelineTo
    whole.timeline = (earlier.timeline.thinned(to: Self.mostEarlierRows) + timeline).inOneOrder
    whole.findings += earlier.findings.filter { old in
      !findings.contains { $0.code == old.code && $0.member == old.member }
    }
    whole.impact = impact.continuing(earlier.impact)
    if rootCause.code == .unknown { whole.rootCause = earlier.rootCause }
    // Cause and waits are those of the longest outage; of the same cause, the later account knows more.
    if let longest = whole.impact.writeOutage, longest == earlier.impact.writeOutage {
      (whole.downtime, whole.whatIf) = (earlier.downtime, earlier.whatIf)
      if ![.unknown, rootCause.code].contains(earlier.rootCause.code) { whole.rootCause = earlier.rootCause }
    }
    let others = (earlier.accounts + accounts).filter { $0.from != whole.impact.writeOutage?.from }
      .max(count: OutageAccounts.most - 1) { $0.seconds < $1.seconds }
    whole.otherOutages = others.isEmpty ? nil : others.sorted { $0.from < $1.from }
    return whole
  }

  private var accounts: [OutageAccount] {
    let own = impact.writeOutage.map { OutageAccount(from: $0.from, cause: rootCause, downtime: downtime) }
    return [own].compactMap(\.self) + (otherOutages ?? [])
  }
}

extension OutageAccount {
  fileprivate var seconds: Double { downtime.reduce(0) { $0 + ($1.duration ?? 0) } }
}

extension Impact {
  fileprivate func continuing(_ earlier: Impact) -> Impact {
    func sum(_ one: Int?, _ other: Int?) -> Int? { one == nil && other == nil ? nil : (one ?? 0) + (other ?? 0) }
    let writes = earlier.writeOutages + writeOutages
    let reads = (earlier.readOutages + readOutages).sorted { $0.from < $1.from }
    let counts = Dictionary((earlier.errors + errors).map { ($0.text, $0.count) }, uniquingKeysWith: +)
    let (better, worse) =
      lostWrites.gravity > earlier.lostWrites.gravity
      ? (earlier.lostWrites, lostWrites) : (lostWrites, earlier.lostWrites)
    var lost = worse
    if better.verdict != .none { lost.removeUpperBounds() }
    let verdicts: [DualPrimaryVerdict] = [.proven, .possible, .unknown]
    return Impact(
      writeOutage: writes.longest,
      otherWriteOutages: writes.allButLongest,
      readOutage: reads.longest,
      otherReadOutages: reads.allButLongest,
      readOnlyWindow: earlier.readOnlyWindow ?? readOnlyWindow,
      routingOutage: [earlier.routingOutage, routingOutage].compactMap(\.self).longest,
      failedWrites: sum(earlier.failedWrites, failedWrites),
      failedReads: sum(earlier.failedReads, failedReads),
      errors: counts.map { ErrorCount(text: $0, count: $1) }.sorted { ($1.count, $0.text) < ($0.count, $1.text) },
      lostWrites: lost,
      dualPrimary: verdicts.first { $0 == dualPrimary || $0 == earlier.dualPrimary } ?? dualPrimary
    )
  }

  private var readOutages: [ImpactWindow] { [readOutage].compactMap(\.self) + otherReadOutages }
}
