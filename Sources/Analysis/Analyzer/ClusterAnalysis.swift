import Configuration
import Diagnosis
import Model
import Reading
import Remediation

/// Makes the report on one cluster; its verdict and plan come from the last lines and what earlier ones handed on.
struct ClusterAnalysis {
  var material: ReportMaterial
  let catalogue: ParserCatalogue
  let components: [Component]
  let options: AnalysisOptions

  /// After so many seconds without any line, the state of the cluster is unknown.
  private static let longSilence = 3600.0
  /// The seconds before an incident that show the cluster as it was.
  private static let leadIn = 120.0

  func result(of chronology: Chronology, after earlier: Past) -> AnalysisResult {
    let all = LogSummary(
      summaries(of: material.classified.tallies).filter { material.sources[$0.source]?.outsider == nil },
      unread: material.unread
    )
    let stretches = chronology.stretches(silence: Self.longSilence)
    var (past, sources, timelines) = (earlier, SourceReports(), [ClusterTimeline]())
    for (stretch, next) in zip(stretches, stretches.dropFirst()) {
      let part = result(of: stretch, in: all, after: &past, isLast: false)
      past.fallSilent(until: next.chronology.firstAt)
      sources.add(part.sourceReports)
      timelines = timelines.continued(by: part.timelines)
    }
    var last = result(of: stretches[stretches.count - 1], in: all, after: &past, isLast: true)
    sources.add(last.sourceReports)
    last.report.list(sources)
    (last.sourceReports, last.timelines) = (sources, timelines.continued(by: last.timelines))
    (last.events, last.clockWarnings, last.pasts) = (chronology.events, chronology.clockWarnings, [past])
    return last
  }

  // MARK: - The chosen period

  /// The lines of the period, and those of an incident that was going on at its start.
  mutating func chosenPart(of chronology: Chronology) -> Chronology {
    guard options.since != nil || options.until != nil, !options.cutsSpans else { return chronology }
    let (since, until) = (options.since ?? Window.always.from, options.until ?? Instant(milliseconds: .max))
    let start =
      options.keepsRoutine || !options.reachesBack
      ? nil : options.since.flatMap { startOfIncident(at: $0, in: chronology.part(to: until)) }
    var part = chronology.part(from: start.map { $0 - Self.leadIn } ?? since, to: until)
    forgetErrors(outside: start ?? since, until, by: chronology)
    if let start {
      part.remarks.append(
        "An incident was going on at the chosen time, and is reported from its start at \(start.dateAndTime)."
      )
    } else if part.firstAt == nil, let first = chronology.firstAt, let last = chronology.lastAt {
      part.remarks.append("No line is from the chosen time: the log covers \(first.rfc3339) to \(last.rfc3339).")
    }
    return part
  }

  /// An error that no parser knows is dated by the clock of its source's events.
  private mutating func forgetErrors(outside start: Instant, _ end: Instant, by chronology: Chronology) {
    for (index, tally) in material.classified.tallies.enumerated() where !tally.samples.isEmpty {
      let dated = chronology.events.lazy.filter {
        $0.event.source.index == index && $0.event.stamp?.missing == .nothing
      }
      guard let known = dated.first(where: { $0.at >= start }) ?? dated.last, let printed = known.event.stamp else {
        continue
      }
      let inside = tally.samples.filter { line in
        guard let stamp = line.stamp, stamp.missing == .nothing else { return true }
        let time = Instant(milliseconds: known.at.milliseconds + stamp.milliseconds - printed.milliseconds)
        return start <= time && time <= end
      }
      material.classified.tallies[index].unrecognizedErrors -= tally.samples.count - inside.count
      material.classified.tallies[index].samples = inside
    }
  }

  private func startOfIncident(at instant: Instant, in chronology: Chronology) -> Instant? {
    guard
      let stretch = chronology.stretches(silence: Self.longSilence).first(where: {
        $0.chronology.lastAt ?? instant > instant
      }),
      stretch.chronology.events.first?.at ?? instant < instant
    else { return nil }
    let log = CorrelatedLog(observations: observations(of: stretch), summaries: [], options: options.correlation)
    // Without its own log, a lost member would never be seen to return.
    return log.incidents.first { incident in
      incident.startedAt < instant
        && (incident.endedAt.map { $0 > instant } ?? true
          || incident.losses.contains { log.observations.isHeard($0.member) })
    }?.startedAt
  }

  private func isOverBeforePeriod(_ incident: Incident) -> Bool {
    guard let since = options.since, !options.cutsSpans, incident.status == .resolved else { return false }
    return incident.endedAt ?? since < since
  }

  // MARK: - The time between two long silences

  private func observations(of stretch: Stretch) -> Observations {
    Observations(
      chronology: stretch.chronology,
      sources: stretch.sources.map { located(material.sources[$0.index]) },
      origin: options.correlation.origin,
      configured: options.correlation.configured
    )
  }

  /// Only the last report has the earlier incidents; none lists the sources yet.
  private func result(of stretch: Stretch, in all: LogSummary, after past: inout Past, isLast: Bool) -> AnalysisResult {
    let counts = material.counts(of: stretch.sources)
    var correlation = options.correlation
    (correlation.earlier, correlation.openTroubles, correlation.earlierRisks) = (
      past.context, past.troubles, past.risks
    )
    let (observations, answers) = (
      observations(of: stretch), isLast && !correlation.goesOn ? options.answers.only : nil
    )
    correlation.present = answers.flatMap { Present($0, about: observations) }
    let log = CorrelatedLog(
      observations: observations,
      summaries: summaries(of: counts.classified.tallies),
      options: correlation,
      whole: all
    )
    let description = InputDescription(
      material: counts,
      components: components,
      chronology: stretch.chronology,
      observations: log.observations
    )
    let lines = NotableLines(
      log,
      words: TroubleWords(
        manager: log.observations.manager,
        version: correlation.patroniVersion,
        leader: log.observations.leadership.terms.last?.member,
        meaning: catalogue.meaning
      ),
      isPost: counts.post?.count(of: .prose) ?? 0 > 0 && Set(counts.sources.map(\.input)).count == 1
    )
    var context = past.follow(log)
    context.learn(fromAnswersTo: log)
    context.startAdvice = lines.startAdvice(onlyCauses: false)
    context.causeAdvice = lines.startAdvice(onlyCauses: true)
    var own = report(on: log, description.input, context)
    lines.addLines(to: &own)
    var report = isLast ? past.whole(own) : own
    let risks = lines.riskIncidents(in: report.cluster.name)
    if !risks.isEmpty { report.incidents = (report.incidents + risks).sorted { $0.startedAt < $1.startedAt } }
    if options.since != nil { report.incidents.removeAll(where: isOverBeforePeriod) }
    var grounds = isLast ? past.grounds(of: log, in: report) : log.grounds
    let unasked = correlation.present == nil ? answers.map { $0.unasked.first ?? "no Patroni was found to ask" } : nil
    grounds.whyIncomplete = unasked ?? options.whyIncomplete()
    // The lines that are missing may not be harmless.
    if grounds.whyIncomplete != nil { report.findings.removeAll { $0.code == .harmlessMessage } }
    let faults = isLast && !correlation.goesOn ? options.configuration?.faults ?? [] : []
    let settings = SettingAnswers(faults: faults).addFindings(to: &report, isAtWork: grounds.end?.isAtWork == true)
    report.verdict = Verdict(on: report, grounds)
    Planner(log, after: past.open, context: context, lines: lines).advise(&report, settings: settings)
    let entries = zip(description.sources, log.coverage).map(SourceReports.Entry.init)
    let outlook =
      options.keepsOutlook
      ? Outlook(of: log, sources: summaries(of: counts.classified.tallies), after: past.chain) : nil
    // A long silence follows all but the last stretch.
    past.chain = isLast ? outlook?.chain : nil
    let result = AnalysisResult(
      report: report,
      timelines: options.keepsTimelines ? [log.observations.timeline(named: log.cluster.name, writes: log.writes)] : [],
      outlook: outlook,
      sourceReports: SourceReports(entries: Dictionary(uniqueKeysWithValues: zip(stretch.sources, entries)))
    )
    let ids = Set(risks.map(\.id))
    past.add(own.withLessons(of: report), risks: report.incidents.filter { ids.contains($0.id) }, on: log, context)
    return result
  }

  /// Without troubles, verdict and plan.
  private func report(on log: CorrelatedLog, _ described: Input, _ context: AdviceContext) -> Report {
    var input = described
    input.warnings += [log.observations.gapWarning, log.observations.directory.limitWarning].compactMap(\.self)
    if log.needsTimes, let hint = log.observations.timesWarning {
      input.warnings.insert(hint, at: material.complaints.count)
    }
    let incidents = incidents(of: log, context)
    return Report(
      schema: "failscope.report/1",
      generator: Generator(name: "failscope", version: options.version),
      input: input,
      cluster: log.cluster,
      incidents: incidents,
      findings: log.findings,
      remediation: followUps(of: log.findings, besides: incidents, context),
      coverage: log.missingLogs,
      settingsObserved: log.settings,
      verdict: Verdict(.unknown, "")
    )
  }

  private func located(_ source: Source) -> Source {
    var located = source
    located.origin = source.origin ?? options.hosts.lazy.compactMap { $0.origin(of: source) }.first
    return located
  }

  private func incidents(of log: CorrelatedLog, _ context: AdviceContext) -> [Incident] {
    var incidents = log.incidents
    for (index, facts) in log.facts.enumerated() {
      var incident = incidents[index]
      incident.findings += log.findings.filter(Self.concernsEachIncident)
      incidents[index].remediation = context.followUps(of: incident, facts: facts)
    }
    return incidents
  }

  /// Advice for findings outside incidents, unless an incident or the coverage already has it.
  private func followUps(of findings: [Finding], besides incidents: [Incident], _ context: AdviceContext) -> [Remedy] {
    let said = Set(incidents.flatMap(\.remediation).map(\.code) + [.collectMoreLogs])
    return context.followUps(of: findings).filter { !$0.answers.isEmpty && !said.contains($0.code) }
  }

  /// Whether a finding on the whole log limits what is known of each incident, or threatens the next one.
  private static func concernsEachIncident(_ finding: Finding) -> Bool {
    [.missingSource, .truncatedLog, .clockSkew, .dcsMemberLost, .dcsSingleMember].contains(finding.code)
  }

  private func summaries(of tallies: [SourceTally]) -> [SourceSummary] {
    tallies.enumerated().map { index, tally in
      SourceSummary(
        source: SourceID(index),
        components: tally.components.map { components[$0] },
        lines: tally.lines,
        recognisedLines: tally.recognizedLines,
        events: tally.events,
        unrecognisedErrors: tally.unrecognizedErrors
      )
    }
  }

}

extension Report {
  /// With what rules advise after its incidents, which later lines do not tell again.
  fileprivate func withLessons(of advised: Report) -> Report {
    let steps = Dictionary(advised.incidents.map { ($0.id, $0.remediation) }) { first, _ in first }
    var report = self
    for (index, incident) in incidents.enumerated() {
      let lessons = steps[incident.id, default: []].filter { $0.code == .fixKnownProblem && $0.urgency != .now }
      report.incidents[index].remediation = lessons + incident.remediation
    }
    return report
  }
}

extension Chronology {
  fileprivate func part(from start: Instant = Window.always.from, to end: Instant) -> Chronology {
    var part = self
    part.events = events.filter { $0.at >= start && $0.at <= end }
    part.sightings = sightings.map { $0.filter { $0 >= start && $0 <= end } }
    return part
  }
}
