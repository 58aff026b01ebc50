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
    let accounts = OutageAccounts(facts: facts, findings: findings, values: values, longest: impact.writeOutage)
    let (rootCause, reason) = accounts.rootCause
    let words = IncidentWords(
      facts: facts,
      impact: impact,
      rootCause: rootCause,
      reason: reason,
      findings: findings,
      goesOn: options.goesOn
    )
    let timelines = facts.timelineIDs
    let end = facts.end.flatMap { $0.isDated ? $0 : nil }
    let path = accounts.path
    var milestones = facts.milestones
    if facts.staleReturn != nil || facts.isRestoredWithoutTime { milestones.redundancyRestoredAt = nil }
    var incident = Incident(
      id: Incident.identifier(cluster: clusterName, kind: facts.kind, startedAt: facts.start),
      kind: facts.kind,
      status: facts.status,
      severity: severity(impact, rootCause.code),
      title: words.title,
      shortTitle: words.shortTitle,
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
      timeline: facts.observations.story(of: facts.window, serviceEnd: facts.draft.serviceEnd),
      findings: findings
    )
    incident.otherOutages = accounts.others.isEmpty ? nil : accounts.others
    return incident
  }

  private func severity(_ impact: Impact, _ cause: RootCauseCode) -> Severity {
    let isFailing = facts.status == .ongoing && facts.draft.has(.routing) && facts.writesAtEnd == .fail
    // Where clients log, their next attempt decides.
    let isAwaited = facts.draft.outages.only.map {
      $0.client == nil && facts.observations.clients.areThere(in: $0.window)
    }
    let failed = (impact.failedWrites ?? 0) > 0 || impact.writeOutage != nil && isAwaited != true || isFailing
    if facts.kind == .bootstrapFailure { return .critical }
    if facts.kind == .switchover || cause == .operatorRestart {
      return (impact.failedWrites ?? 0) > 0 ? .critical : .info
    }
    return failed ? .critical : .warning
  }
}
