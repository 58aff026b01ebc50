import Model

/// Makes the report's description of an incident from its facts, without remedies.
struct IncidentAnalyst {
  let facts: IncidentFacts
  let clusterName: String?
  let values: SettingValues
  let options: CorrelationOptions

  /// The incident for the report; `remediation` is left empty.
  func incident() -> Incident {
    let impact = ImpactReader(facts: facts).impact()
    let findings = FindingDetectors(facts: facts, lostWrites: impact.lostWrites).findings()
    let rootCause = RootCauseReader(facts: facts, findings: findings).rootCause()
    let words = IncidentWords(
      facts: facts,
      impact: impact,
      rootCause: rootCause,
      findings: findings,
      goesOn: options.goesOn
    )
    let timelines = TimelineIDs(facts: facts)
    let end = facts.end.flatMap { $0.isDated ? $0 : nil }
    let path = CriticalPath(facts: facts, outage: impact.writeOutage, values: values)
    var milestones = facts.milestones
    if facts.staleReturn != nil || facts.isRestoredWithoutTime { milestones.redundancyRestoredAt = nil }
    return Incident(
      id: Incident.identifier(cluster: clusterName, kind: facts.kind, startedAt: facts.start),
      kind: facts.kind,
      status: facts.status,
      severity: severity(impact, rootCause.code),
      title: words.title,
      summary: words.summary,
      startedAt: facts.start,
      endedAt: end,
      duration: end.map { $0.seconds(since: facts.start) },
      rootCause: rootCause,
      milestones: milestones,
      oldPrimary: facts.oldPrimary,
      newPrimary: facts.newPrimary,
      timelineFrom: timelines?.from,
      timelineTo: timelines?.to,
      impact: impact,
      phases: PhaseReader(facts: facts, path: path).phases(),
      downtime: path.segments(),
      whatIf: CounterfactualReader(path: path, values: values, hypotheses: options.hypotheses).whatIf(),
      timeline: StoryTeller(facts: facts).timeline(),
      findings: findings
    )
  }

  private func severity(_ impact: Impact, _ cause: RootCauseCode) -> Severity {
    let isFailing = facts.status == .ongoing && facts.draft.has(.routing) && facts.service == .fails
    let failed = (impact.failedWrites ?? 0) > 0 || impact.writeOutage != nil || isFailing
    if facts.kind == .bootstrapFailure { return .critical }
    if facts.kind == .switchover || cause == .operatorRestart {
      return (impact.failedWrites ?? 0) > 0 ? .critical : .info
    }
    return failed ? .critical : .warning
  }
}

/// The timelines before and after a failover, from the new primary's lines or those of its standbys.
struct TimelineIDs {
  let from: Int?
  let to: Int?
  /// The line that shows the new timeline.
  let by: Occurrence?

  /// Lines in which standbys name the primary's timeline.
  private static let followers: [EventKind] = [.timelineOfLeader, .replicationStreaming, .timelineFetching]

  /// Nil if the leader did not change.
  init?(facts: IncidentFacts) {
    guard let change = facts.change else { return nil }
    let window = Window(from: change.faultAt, to: facts.window.to)
    let occurrences = facts.occurrences
    let reported = occurrences.of(Self.followers, in: window)
      .filter { !$0.isSaidByUpstream && $0.member != change.newPrimary }
    let newest = reported.compactMap { $0.integer(.timeline) }.max()
    let selected = facts.of(.timelineSelected).last ?? reported.first { $0.integer(.timeline) == newest }
    let new = selected?.integer(.timeline)
    (to, by) = (new, selected)
    let start = selected.map { $0.kind == .timelineSelected ? $0.at : change.acquiredAt } ?? change.acquiredAt
    let naming: [EventKind] = [
      .timelineSelected, .replicationStreaming, .clusterMemberListed, .timelineOfLeader, .timelineEnded,
    ]
    let known = occurrences.last(naming, upTo: start) { line in
      // If clocks differ, another member's first line about the new timeline may seem to come before its choice.
      line.at < start && line.integer(.timeline).map { $0 < new ?? .max } == true
    }
    // The old primary comes back with the timeline that it had before.
    let left = occurrences.first(.timelineLocal, .timelineEnded, in: window)
    from = (known ?? left).flatMap { $0.integer(.timeline) }.flatMap { $0 < new ?? .max ? $0 : nil }
  }
}
