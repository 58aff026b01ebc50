public import Model

/// The result of correlation; remedies and the description of the input are added later.
public final class CorrelatedLog: Sendable, ReadsObservations {
  public let observations: Observations
  package let writes: WritesTrack
  /// The facts of each incident, in the order of `incidents`.
  public let facts: [IncidentFacts]
  public let incidents: [Incident]
  package let rowsOutsideIncidents: [TimelineEntry]
  /// The rows of lines that have no time, in the order of each source.
  package let undatedRows: [TimelineEntry]
  private let analysts: [IncidentAnalyst]
  public let cluster: Cluster
  public let findings: [Finding]
  /// For each of the summaries.
  public let coverage: [[Coverage]]
  public let missingLogs: [Coverage]
  public let settings: [ObservedSetting]
  package let grounds: Grounds
  package let troubles: [RuleEpisode]
  package let risks: [RiskSpan]
  /// When members came back that an earlier part of the log had lost.
  public let returns: [String: Instant]
  /// For the `CorrelationContext` of later lines.
  public let doubted: [String: MemberState]

  /// Finds the incidents in the observations.
  ///
  /// A pure function: the same observations give the same result.
  public init(
    observations: Observations,
    summaries: [SourceSummary],
    options: CorrelationOptions,
    whole: LogSummary = LogSummary()
  ) {
    let stages = DiagnosisStages(observations: observations, options: options, whole: whole)
    self.observations = observations
    let landmarks = observations.landmarkFinder.landmarks
    (writes, facts) = stages.episodes(with: landmarks)
    settings = SettingsReader(observations: observations, incidents: facts).settings()
    let end = stages.endState(with: writes)
    let lost = LostMembers(observations, incidents: facts, earlier: options.earlier, goesOn: options.goesOn)
    (returns, doubted) = (lost.returns, lost.doubted)
    let logged = observations.cluster(store: whole.store)
    cluster = stages.cluster(logged, doubting: doubted, at: end)
    var analysts = stages.analysts(of: facts, in: logged, settings: settings)
    var incidents = stages.incidents(by: analysts, at: end)
    let deciding = DecidingLines(landmarks: landmarks, outages: writes.outages, incidents: incidents, in: observations)
    let story = StoryTeller(observations, deciding: deciding, ranges: facts.map(\.window))
    for (index, facts) in facts.enumerated() {
      analysts[index].rows = story.rows(in: facts.window, serviceEnd: facts.draft.serviceEnd)
      // An incident that continues earlier ones has their rows already.
      let earlier = incidents[index].timeline
      incidents[index].timeline = earlier.isEmpty ? analysts[index].rows : (earlier + analysts[index].rows).inOneOrder
    }
    (self.analysts, self.incidents) = (analysts, incidents)
    rowsOutsideIncidents = story.rows(outside: facts.map(\.window))
    undatedRows = story.undatedRows

    let lines = TroubleReader(observations.context, version: options.patroniVersion)
    risks = stages.risks(in: lines, besides: incidents, facts, writes: writes)
    let found = LogFindings(observations: observations, incidents: facts, writes: writes.atEnd, options: options)
      .findings(beside: risks)
    grounds = stages.grounds(at: end, incidents, facts, findings: found, risks: risks, writes: writes)
    findings =
      found + stages.reservations(in: grounds, besides: found, facts, of: cluster)
      + stages.lostCommits(besides: incidents)
      + ClientNotes(observations: observations, writes: writes).all(besides: facts)
      + [RouteNotes(observations: observations).move].compactMap(\.self)
    troubles = stages.troubles(in: lines, besides: incidents, findings, risks)
    (coverage, missingLogs) = stages.coverage(by: summaries, of: incidents, facts)
  }
}

extension CorrelatedLog {
  /// One of its incidents as it was reported, for later lines; nil if they cannot change it.
  package func open(_ incident: Incident, at index: Int) -> OpenIncident? {
    OpenIncident(incident, by: analysts[index])
  }

  /// The same for the next round of its trouble.
  package func precedent(_ incident: Incident, at index: Int) -> Precedent? { Precedent(incident, facts[index]) }

  /// The ids of the earlier lines' incidents that its own continue.
  package var continuedIncidents: Set<String> { Set(facts.flatMap(\.draft.precedents).map(\.incident.id)) }

  /// The times of its incidents that are only the last rounds of a finished one of the earlier lines.
  package var toldTimes: Set<Window> {
    Set(zip(incidents, facts).filter { $1.draft.isTold }.map { Window(from: $0.0.startedAt, to: $0.0.endedAt) })
  }

  /// Nil unless the printed times put a change of the leader into an impossible order.
  package var orderWarning: String? {
    DualPrimaryReader(changes: observations.changes).orderWarning(among: facts.flatMap(\.draft.changes))
  }

  /// Whether writes may have failed for longer than the lines with times show.
  public var needsTimes: Bool {
    let isVague = incidents.contains { incident in
      let outages = incident.impact.writeOutages
      return outages.isEmpty ? incident.newPrimary != nil : outages.contains { $0.observedBy != .client }
    }
    return isVague || conditions.untimedClientFailure != nil || conditions.lostEntrance != nil
      || undatedIncident(besides: incidents) != nil
  }
}
