public import Model

/// The result of correlation; remedies and the description of the input are added later.
public struct CorrelatedLog: Sendable {
  public let observations: Observations
  package let writes: WritesTrack
  /// The facts of each incident, in the order of `incidents`.
  public let facts: [IncidentFacts]
  public let incidents: [Incident]
  private let analysts: [IncidentAnalyst]
  public let cluster: Cluster
  public let findings: [Finding]
  /// For each of the summaries.
  public let coverage: [[Coverage]]
  public let missingLogs: [Coverage]
  public let settings: [ObservedSetting]
  package let grounds: Grounds
  package let troubles: [TroubleEpisode]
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
    let disturbances = observations.disturbances
    let writes = WritesTrack(observations, disturbances: disturbances)
    self.writes = writes
    let drafts = Segmentation(observations: observations, writes: writes, quietPeriod: options.quietPeriod).drafts(
      from: disturbances
    )
    let facts = zip(drafts, drafts.dropFirst().map(Optional.some) + [nil]).map { draft, next in
      IncidentFacts(draft: draft, observations: observations, writesAtEnd: writes.atEnd, until: next?.start)
    }
    var cluster = observations.cluster(store: whole.store)
    let settings = SettingsReader(observations: observations, incidents: facts).settings()
    let earlier = options.earlier
    // Values from earlier parts of the log still hold; the first value of a setting is used.
    let known = settings.filter { $0.value != nil } + (earlier?.settings ?? []) + settings.filter { $0.value == nil }
    let values = SettingValues(observed: earlier == nil ? settings : known, hypotheses: options.hypotheses)
    analysts = facts.map { facts in
      IncidentAnalyst(
        facts: facts,
        clusterName: cluster.name ?? earlier?.clusterName,
        values: values,
        options: options
      )
    }
    let present = options.present
    var end = observations.endState(with: writes) ?? present.map { _ in EndState(agentName: observations.agentName) }
    if let present { end?.learn(present) }
    let incidents = analysts.map { analyst in
      let incident = analyst.incident()
      return present?.ending(incident, lost: analyst.facts.draft.lostMembers, isAtWork: end?.isAtWork == true)
        ?? incident
    }
    let lost = LostMembers(observations, incidents: facts, earlier: earlier, goesOn: options.goesOn)
    (returns, doubted) = (lost.returns, lost.doubted)
    for (index, member) in cluster.members.enumerated() {
      cluster.members[index].stateAtEnd = lost.doubted[member.name] ?? member.stateAtEnd
    }
    if let present, let end { cluster.learn(present, end) }
    self.observations = observations
    self.facts = facts
    self.incidents = incidents
    self.cluster = cluster
    let lines = TroubleReader(observations, version: options.patroniVersion)
    let risks = RiskReader(observations, lines).spans(after: options.earlierRisks).filter {
      present?.refutes($0) != true
    }.map { span in
      var span = span
      if let present, span.end == nil, present.isOver(span) == true { span.end = max(present.at, span.latest) }
      let isPasted =
        observations.isExcerpt && writes.atEnd != .work && observations.lastAt < span.began + Horizon.series
      span.isIncident =
        span.earlier != nil || span.began.isDated && !isPasted && !zip(incidents, facts).contains(where: span.isPart)
      return span
    }
    self.risks = risks
    let found = LogFindings(observations: observations, incidents: facts, writes: writes.atEnd, options: options)
      .findings(beside: risks)
    let reader = CoverageReader(
      observations: observations,
      hasStoreLog: whole.store != nil,
      heardEarlier: earlier?.heardMembers ?? [],
      periods: facts.map(\.period),
      incidents: incidents,
      access: LogAccess(observations: observations, incidents: facts)
    )
    (coverage, missingLogs) = (summaries.map(reader.present), reader.missingLogs)
    self.settings = settings
    var grounds = Grounds()
    grounds.end = end
    grounds.incidents = incidents
    grounds.reservations =
      grounds.end.map {
        Reservations(
          observations: observations,
          end: $0,
          writes: writes,
          incidents: facts,
          findings: found,
          doubt: whole.doubt
        ).all
      } ?? []
    grounds.risks = risks.filter { $0.isIncident && $0.end == nil && present?.isOver($0) == nil }.map(\.reservation)
    grounds.calm = observations.calm
    grounds.refusal = observations.refusedHandover
    grounds.foreignServices = observations.foreignServices
    self.grounds = grounds
    let objections = grounds.objections.filter { !grounds.risks.contains($0) }
    let faults = present?.faults.map(\.finding) ?? []
    findings =
      found + faults
      + Self.untold(
        objections.filter { !faults.contains($0) },
        besides: found,
        facts,
        members: cluster.members.map(\.name)
      )
    troubles = lines.episodes(
      after: options.openTroubles,
      citing: Self.evidence(of: incidents, findings),
      incidents: incidents
    ).map { trouble in
      var trouble = trouble
      if present?.isOver(trouble) == true { (trouble.isOpen, trouble.isMinor) = (false, true) }
      return trouble
    }.filter { trouble in
      // An open incident may have the same lines for its reason.
      !risks.contains {
        $0.isIncident && $0.has(trouble) && ($0.end != nil || incidents.allSatisfy { $0.status == .resolved })
      }
    }
  }

  private static func evidence(of incidents: [Incident], _ findings: [Finding]) -> [Evidence] {
    // Neither a missing log nor a reservation explains the line that it cites.
    var cited = (findings + incidents.flatMap(\.findings)).filter {
      $0.code != .missingSource && !FindingCode.reservations.contains($0.code)
    }.flatMap(\.evidence)
    for incident in incidents {
      cited += incident.rootCause.evidence + incident.impact.lostWrites.evidence
      cited += incident.phases.flatMap(\.evidence) + incident.timeline.map(\.evidence)
    }
    return cited
  }

  /// The objections to an all-clear that neither another finding nor an open incident tells, as sentences.
  private static func untold(
    _ objections: [Finding],
    besides findings: [Finding],
    _ incidents: [IncidentFacts],
    members: [String]
  ) -> [Finding] {
    guard !incidents.contains(where: { $0.status == .ongoing }) else { return [] }
    let open = incidents.filter { $0.status == .degraded }
    let withHosts = open.compactMap { facts in
      facts.subject.flatMap { facts.observations.lostDCSMember(beside: $0, at: facts.start) }.map {
        facts.observations.evidence($0.by)
      }
    }
    let cited = Set(withHosts + findings.filter { $0.code != .missingSource }.flatMap(\.evidence))
    let lost = Set(
      open.flatMap { $0.draft.lostMembers + [$0.subject].compactMap(\.self) }
    )
    return objections.filter { cited.isDisjoint(with: $0.evidence) && !lost.contains($0.member ?? "") }.map {
      objection in
      var finding = objection
      finding.member = Unnamed.name(objection.member)
      let word = objection.summary.prefix { $0 != " " }
      if word.allSatisfy(\.isLetter), !members.contains(String(word)) {
        finding.summary = objection.summary.capitalised
      }
      return finding
    }
  }
}

extension CorrelatedLog {
  /// One of its incidents as it was reported, for later lines; nil if they cannot change it.
  package func open(_ incident: Incident, at index: Int) -> OpenIncident? {
    OpenIncident(incident, by: analysts[index])
  }

  /// Whether writes may have failed for longer than the lines with times show.
  public var needsTimes: Bool {
    let isVague = incidents.contains { incident in
      let outages = incident.impact.writeOutages
      return outages.isEmpty ? incident.newPrimary != nil : outages.contains { $0.observedBy != .client }
    }
    return isVague || observations.untimedClientFailure != nil || observations.lostEntrance != nil
      || incidents.isEmpty && observations.untimedRouteLoss != nil
  }
}
