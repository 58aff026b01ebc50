import Model

/// Makes the report's description of an incident from its facts, without remedies.
struct IncidentAnalyst: Sendable {
  let facts: IncidentFacts
  /// Its range of the timeline, which is told once the incident is known.
  var rows: [TimelineEntry] = []
  let id: String
  let values: SettingValues
  let options: CorrelationOptions

  /// The incident for the report; `remediation` is left empty.
  func incident(followedBy sequel: LaterTracks? = nil) -> Incident {
    let own = ownIncident(followedBy: sequel)
    let earlier = facts.draft.precedents.map(\.incident)
    guard let first = earlier.first else { return own }
    var whole = (earlier.dropFirst() + [own]).reduce(first) { $1.continuing($0) }
    let words = IncidentWords(
      facts: facts,
      impact: whole.impact,
      rootCause: whole.rootCause,
      findings: whole.findings,
      goesOn: options.goesOn,
      sequel: sequel
    )
    (whole.title, whole.shortTitle, whole.summary) = (words.title, words.shortTitle, words.summary)
    return whole
  }

  /// Without the rounds whose lines were discarded.
  private func ownIncident(followedBy sequel: LaterTracks?) -> Incident {
    var impact = ImpactReader(facts: facts).impact(present: options.present)
    impact.lostWrites.learn(from: options.present, and: options.countedLosses, about: facts)
    impact.lostWrites.allowForReturn(about: facts)
    impact.lostWrites.why = LossReason(facts: facts, lost: impact.lostWrites).why
    let findings = FindingDetectors(facts: facts, lostWrites: impact.lostWrites).findings()
    let accounts = OutageAccounts(facts: facts, findings: findings, values: values, longest: impact.writeOutage)
    let rootCause = accounts.rootCause
    let words = IncidentWords(
      facts: facts,
      impact: impact,
      rootCause: rootCause,

      findings: findings,
      goesOn: options.goesOn,
      sequel: sequel
    )
    let timelines = facts.timelineIDs
    // Nothing but the member's return ends the outage of a replica.
    let end = (sequel?.end ?? (facts.kind == .replicaOutage ? sequel?.lastAt : nil) ?? facts.end).flatMap {
      $0.isDated ? $0 : nil
    }
    let path = accounts.path
    var milestones = facts.milestones
    if facts.staleReturn != nil || facts.isRestoredWithoutTime { milestones.redundancyRestoredAt = nil }
    if facts.status == .degraded, let back = sequel?.end { milestones.redundancyRestoredAt = back }
    var (known, downtime) = (impact, path.segments())
    if let sequel, sequel.hasEndedUnseen, let end = sequel.end { Self.bound(&known, &downtime, by: end) }
    var incident = Incident(
      id: id,
      kind: facts.kind,
      status: sequel?.end == nil ? facts.status : .resolved,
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
      impact: known,
      phases: PhaseReader(facts: facts, path: path, sequel: sequel).phases(),
      downtime: downtime,
      whatIf: CounterfactualReader(path: path, values: values, hypotheses: options.hypotheses).whatIf(),
      timeline: rows,
      findings: findings
    )
    if facts.isOnProbation, sequel?.end == nil {
      (incident.status, incident.endedAt, incident.duration) = (.degraded, nil, nil)
    }
    if facts.isPlannedStop, incident.status != .resolved { incident.isPlannedStop = true }
    incident.otherOutages = accounts.others.isEmpty ? nil : accounts.others
    let interim = facts.draft.changes.dropLast().map {
      InterimLeader(member: Unnamed.name($0.newPrimary), from: $0.acquiredAt)
    }
    incident.interimLeaders = interim.isEmpty ? nil : interim
    incident.key = facts.draft.changes.first?.key
    if let change = facts.draft.changes.last {
      let promotion = Window(from: change.acquiredAt - Slack.step, to: milestones.writableAt ?? facts.window.to)
      incident.lastReplayedLSN = facts.changes.endOfReplay(on: change.newPrimary, in: promotion)
    }
    return incident
  }

  /// A silence is part of no outage; it only bounds its length.
  static func bound(_ impact: inout Impact, _ downtime: inout [DowntimeSegment], by end: Instant) {
    guard var outage = impact.writeOutage, outage.to == nil else { return }
    let heard = max(outage.from + (outage.minimum ?? 0), downtime.last?.from ?? outage.from)
    (outage.to, outage.duration) = (heard, heard.seconds(since: outage.from))
    outage.maximum = end.seconds(since: outage.from)
    impact.writeOutage = outage
    if let last = downtime.indices.last {
      (downtime[last].to, downtime[last].duration) = (heard, heard.seconds(since: downtime[last].from))
    }
    // Otherwise the explanation warns of promoting another member, which may have happened in the silence.
    guard impact.lostWrites.verdict == .unknown, impact.lostWrites.lower != nil else { return }
    impact.lostWrites.lower = nil
    impact.lostWrites.explanation = "The log does not show whether another member took over."
  }

  /// The longest write outages of a planned change that are not critical, in seconds.
  private static let plannedFailure = 5.0
  private static let plannedWait = 60.0

  private func severity(_ impact: Impact, _ cause: RootCauseCode) -> Severity {
    if impact.isDataHarmed || impact.isLossSuspected || facts.kind == .bootstrapFailure { return .critical }
    if facts.kind == .switchover || cause == .operatorRestart {
      let seconds = max(impact.secondsWithoutWrites ?? 0, impact.writeOutage?.minimum ?? 0)
      guard (impact.failedWrites ?? 0) > 0 || !facts.draft.errors.isEmpty else {
        return seconds > Self.plannedWait ? .critical : .info
      }
      return seconds > Self.plannedFailure ? .critical : .warning
    }
    let isFailing = facts.status == .ongoing && facts.draft.has(.routing) && facts.writesAtEnd == .fail
    // Where clients log, their next attempt decides.
    let isAwaited = facts.draft.outages.only.map {
      $0.client == nil && facts.tracks.clients.hasLines(in: $0.window)
    }
    let failed = (impact.failedWrites ?? 0) > 0 || impact.writeOutage != nil && isAwaited != true || isFailing
    return failed ? .critical : .warning
  }
}
