import Model

/// The stages of `CorrelatedLog.init`, in its order; each also applies what the cluster has answered to `check`.
struct DiagnosisStages: ReadsObservations {
  let observations: Observations
  let options: CorrelationOptions
  let whole: LogSummary

  private var present: Present? { options.present }

  /// When writes failed, and which disturbances make up one incident.
  func episodes(with landmarks: [Landmark]) -> (writes: WritesTrack, facts: [IncidentFacts]) {
    let disturbances = observations.disturbances
    let writes = WritesTrack(observations.openOutages, disturbances: disturbances)
    let singles = Segmentation(observations: observations, writes: writes, quietPeriod: options.quietPeriod)
      .drafts(from: disturbances)
    let drafts = Recurrence(observations: observations, precedents: options.precedents).joined(singles)
    func facts(of drafts: [IncidentDraft]) -> [IncidentFacts] {
      zip(drafts, drafts.dropFirst().map(Optional.some) + [nil]).map { draft, next in
        IncidentFacts(draft: draft, observations: observations, writesAtEnd: writes.atEnd, until: next?.start)
      }
    }
    let claimed = facts(of: drafts)
    let others = UnclaimedLandmarks(observations: observations, landmarks: landmarks).drafts(besides: claimed)
    return (writes, others.isEmpty ? claimed : facts(of: (drafts + others).sorted { $0.start < $1.start }))
  }

  /// Nil without a line or an answer of a cluster.
  func endState(with writes: WritesTrack) -> EndState? {
    let logged = observations.endState(with: writes)
    guard let present else { return logged }
    var end = logged ?? EndState(agentName: tracks.agentName)
    end.learn(present)
    return end
  }

  func cluster(_ logged: Cluster, doubting doubted: [String: MemberState], at end: EndState?) -> Cluster {
    var cluster = logged
    for (index, member) in logged.members.enumerated() {
      cluster.members[index].stateAtEnd = doubted[member.name] ?? member.stateAtEnd
    }
    if let present, let end { cluster.learn(present, end) }
    return cluster
  }

  func analysts(of facts: [IncidentFacts], in cluster: Cluster, settings: [ObservedSetting])
    -> [IncidentAnalyst]
  {
    let earlier = options.earlier
    // Values from earlier parts of the log still hold; the first value of a setting is used.
    let known = settings.filter { $0.value != nil } + (earlier?.settings ?? []) + settings.filter { $0.value == nil }
    var values = SettingValues(observed: earlier == nil ? settings : known, hypotheses: options.hypotheses)
    if cluster.dcs == "zookeeper" { values.longestTTL = Double(ZooKeeperDefaults.longestSession) }

    let taken = Set(options.precedents.map(\.incident.id))
    return zip(facts, IncidentIDs(tracks).ids(of: facts, besides: taken)).map {
      IncidentAnalyst(facts: $0, id: $1, values: values, options: options)
    }
  }

  /// Each with its cause, phases, impact and findings.
  func incidents(by analysts: [IncidentAnalyst], at end: EndState?) -> [Incident] {
    analysts.map { analyst in
      let incident = analyst.incident()
      guard let present else { return incident }
      return present.ending(incident, lost: analyst.facts.draft.lostMembers, isAtWork: end?.isAtWork == true)
    }
  }

  /// The lasting troubles, which stop no write.
  func risks(in lines: TroubleReader, besides incidents: [Incident], _ facts: [IncidentFacts], writes: WritesTrack)
    -> [RiskSpan]
  {
    func answered(_ span: RiskSpan) -> RiskSpan {
      var span = span
      if let present, span.end == nil, present.isOver(span) == true { span.end = max(present.at, span.latest) }
      return span
    }
    let rounds = RiskReader(observations.context, lines, besides: incidents).rounds(after: options.earlierRisks)
    let series = RiskSeries(until: log.lastAt) { zip(incidents, facts).contains(where: $0.isPart) }
    return series.joined(rounds.map(answered)).map { joined in
      var span = answered(joined)
      let isPasted =
        silences.isExcerpt && writes.atEnd != .work && log.lastAt < span.began + Horizon.series
      span.isIncident = span.earlier != nil || span.isIncident && span.began.isDated && !isPasted
      return span
    }
  }

  /// What the verdict rests on.
  func grounds(
    at end: EndState?,
    _ incidents: [Incident],
    _ facts: [IncidentFacts],
    findings: [Finding],
    risks: [RiskSpan],
    writes: WritesTrack
  ) -> Grounds {
    var grounds = Grounds()
    grounds.end = end
    grounds.incidents = incidents
    for (incident, facts) in zip(incidents, facts) where facts.isOnProbation || facts.draft.lostMembers.isEmpty {
      grounds.probations[incident.id] = facts.draft.probation?.clause
    }
    if let end {
      let reservations = ReservationFinder(
        observations: observations,
        end: end,
        writes: writes,
        incidents: facts,
        findings: findings,
        doubt: whole.doubt
      )
      grounds.foundReservations = reservations.all
      if !grounds.foundReservations.isEmpty {
        (grounds.pastQuestions, grounds.failingClient) = (reservations.past, reservations.failingClient)
      }
    }
    let open = risks.filter { $0.isIncident && $0.end == nil && present?.isOver($0) == nil }
    let unwatched = tracks.store.lostMembers.filter { !tracks.coverage.isComplete(after: $0.by) }.map(\.name)
    grounds.unwatchedStoreMembers = present == nil ? unwatched : []
    grounds.risks = open.filter {
      $0.risk.code != .dcsMember || !grounds.unwatchedStoreMembers.contains($0.risk.subject)
    }
    .map(\.reservation)
    grounds.calm = observations.calm
    grounds.refusal = observations.refusedHandover
    return grounds
  }

  /// What rules out an all-clear, as further findings.
  func reservations(in grounds: Grounds, besides found: [Finding], _ facts: [IncidentFacts], of cluster: Cluster)
    -> [Finding]
  {
    let faults = present?.faults.map(\.finding) ?? []
    let others = grounds.reservations.filter { !grounds.risks.contains($0) && !faults.contains($0) }
    return faults + Self.untold(others, besides: found, facts, members: cluster.members.map(\.name))
  }

  /// The commits beyond a fork that no incident tells, as when the log begins after the failover.
  func lostCommits(besides incidents: [Incident]) -> [Finding] {
    let told = incidents.compactMap(\.impact.lostWrites.wal)
    return (present?.members ?? []).compactMap(\.wal).filter { wal in
      // A standby that was ahead of the new primary has the first of the same commits.
      wal.hasCommits == true && !told.contains { $0.member == wal.member || $0.from == wal.from }
    }.map { Finding(code: .writesLost, severity: .critical, member: $0.member, summary: $0.sentences, confidence: 1) }
  }

  /// The lines that rules of the parser files match, without those that a lasting trouble tells.
  func troubles(in lines: TroubleReader, besides incidents: [Incident], _ findings: [Finding], _ risks: [RiskSpan])
    -> [RuleEpisode]
  {
    let cited = Self.evidence(of: incidents, findings)
    return lines.episodes(after: options.openTroubles, citing: cited, incidents: incidents).map { trouble in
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

  func coverage(by sources: [SourceSummary], of incidents: [Incident], _ facts: [IncidentFacts]) -> (
    present: [[Coverage]], missing: [Coverage]
  ) {
    let reader = CoverageReader(
      observations: observations,
      hasStoreLog: whole.store != nil,
      heardEarlier: options.earlier?.heardMembers ?? [],
      periods: facts.map(\.period),
      incidents: incidents,
      access: LogAccess(observations: observations, incidents: facts)
    )
    return (sources.map(reader.present), reader.missingLogs)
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

  /// The reservations to an all-clear that neither another finding nor an open incident tells, as sentences.
  private static func untold(
    _ reservations: [Finding],
    besides findings: [Finding],
    _ incidents: [IncidentFacts],
    members: [String]
  ) -> [Finding] {
    guard !incidents.contains(where: { $0.status == .ongoing }) else { return [] }
    let open = incidents.filter { $0.status == .degraded }
    let withHosts = open.compactMap { facts in
      facts.subject.flatMap { facts.tracks.lostDCSMember(beside: $0, at: facts.start) }.map {
        facts.tracks.evidence($0.by)
      }
    }
    let cited = Set(withHosts + findings.filter { $0.code != .missingSource }.flatMap(\.evidence))
    let lost = Set(
      open.flatMap { $0.draft.lostMembers + [$0.subject].compactMap(\.self) }
    )
    return reservations.filter { cited.isDisjoint(with: $0.evidence) && !lost.contains($0.member ?? "") }.map {
      reservation in
      var finding = reservation
      finding.member = Unnamed.name(reservation.member)
      let word = reservation.summary.prefix { $0 != " " }
      if word.allSatisfy(\.isLetter), !members.contains(String(word)) {
        finding.summary = reservation.summary.capitalised
      }
      return finding
    }
  }
}
