import Configuration
import Diagnosis
import Model
import Reading
import Remediation

/// From the dated events of one cluster to its report.
struct Pipeline {
  private let material: ReportMaterial
  private let catalogue: ParserCatalogue
  private let components: [Component]
  private let options: AnalysisOptions
  /// Of the sources of the whole log, apart from those of clients and unrelated services.
  private let allSummaries: [SourceSummary]

  /// A stretch is the time between two long silences, and mostly the whole log.
  ///
  /// Only the last one's report has the earlier incidents; none lists the sources yet.
  func run(_ stretch: Stretch, after past: Past, isLast: Bool) -> (result: AnalysisResult, past: Past) {
    let observations = observe(stretch, after: past)
    let log = diagnose(observations, of: stretch, after: past, isLast: isLast)
    let draft = draftReport(on: log, of: stretch, after: past, isLast: isLast)
    let verdict = judge(draft)
    let advised = advise(on: draft, given: verdict)
    return finish(advised, of: stretch)
  }

  /// The tracks: who led, which server ran, and where the proxy sent clients.
  func observe(_ stretch: Stretch, after past: Past = Past()) -> Observations {
    var known = KnownParts()
    (known.given, known.earlier, known.asked) = (options.places, past.parts, options.answers.only?.nodesByKind ?? [:])
    return Observations(
      chronology: stretch.chronology,
      sources: stretch.sources.map { located(material.sources[$0.index]) },
      origin: options.correlation.origin,
      configured: options.correlation.configured,
      known: known
    )
  }

  /// Incidents, causes, findings and the state at the end.
  private func diagnose(_ observations: Observations, of stretch: Stretch, after past: Past, isLast: Bool)
    -> CorrelatedLog
  {
    var correlation = options.correlation
    correlation.earlier = past.context
    (correlation.openTroubles, correlation.earlierRisks) = (past.troubles, past.risks)
    correlation.precedents = past.precedents
    correlation.present = answers(isLast: isLast).flatMap { Present($0, about: observations) }
    return CorrelatedLog(
      observations: observations,
      summaries: summaries(of: stretch),
      options: correlation,
      whole: whole(without: observations.log.leftOutSources.map { stretch.sources[$0.index] })
    )
  }

  /// All that was found, as a report without verdict and advice.
  private func draftReport(on log: CorrelatedLog, of stretch: Stretch, after past: Past, isLast: Bool) -> DraftReport {
    let counts = material.counts(of: stretch.sources)
    let description = InputDescription(
      material: counts,
      components: components,
      chronology: stretch.chronology,
      observations: log.observations
    )
    let lines = notableLines(of: log, in: counts)
    let unasked = log.grounds.end?.present == nil ? answers(isLast: isLast) : nil
    var draft = DraftReport(
      log: log,
      lines: lines,
      sources: description.sources,
      own: report(on: log, lines, description.input),
      past: past.followed(by: log),
      isLast: isLast,
      since: options.cutsSpans ? nil : options.since,
      whyIncomplete: unasked.map { $0.unasked.first ?? "no Patroni was found to query" } ?? options.whyIncomplete()
        ?? material.whyIncomplete ?? options.rival?.doubt
    )
    if isLast, !options.correlation.goesOn, let faults = options.configuration?.faults, !faults.isEmpty {
      draft.settings = SettingAnswers(faults, behind: draft.report, isAtWork: log.grounds.end?.isAtWork == true)
    }
    return draft
  }

  private func judge(_ draft: DraftReport) -> Verdict {
    let report = draft.report
    var grounds = draft.isLast ? draft.past.grounds(of: draft.log, in: report) : draft.log.grounds
    grounds.whyIncomplete = draft.whyIncomplete
    if draft.isLast, let rival = options.rival, rival.standing == .splitBrain {
      grounds.primaryOfOtherScope = rival.clause
    }
    return Verdict(on: report, grounds)
  }

  private typealias Advised = (report: Report, draft: DraftReport, context: AdviceContext)

  /// The plan, and the lessons of each incident.
  private func advise(on judged: DraftReport, given verdict: Verdict) -> Advised {
    var draft = judged
    var context = draft.past.advise(after: draft.log)
    context.learn(fromAnswersTo: draft.log)
    context.rival = options.rival
    if let name = options.clusterName { context.name(cluster: name) }
    context.startAdvice = draft.lines.startAdvice(onlyCauses: false)
    context.causeAdvice = draft.lines.startAdvice(onlyCauses: true)
    draft.addFollowUps(by: context)
    var report = draft.report
    report.verdict = verdict
    let planner = Planner(for: report, on: draft.log, after: draft.past.open, context: context, lines: draft.lines)
    planner.advise(&report, settings: draft.settings.corrections(in: report))
    return (report, draft, context)
  }

  /// Adds what `timeline` and the live screen show, and what the next lines need.
  private func finish(_ advised: Advised, of stretch: Stretch) -> (result: AnalysisResult, past: Past) {
    let (report, draft, context) = advised
    let log = draft.log
    let entries = zip(draft.sources, log.coverage).map(SourceReports.Entry.init)
    let outlook =
      options.keepsOutlook ? Outlook(of: log, report, sources: summaries(of: stretch), after: draft.past.chain) : nil
    var named = report
    named.cluster.name = options.clusterName ?? report.cluster.name ?? context.clusterName
    let result = AnalysisResult(
      report: named,
      timelines: options.keepsTimelines
        ? [log.observations.timeline(named: named.cluster.name, writes: log.writes)] : [],
      outlook: outlook,
      sourceReports: SourceReports(entries: Dictionary(uniqueKeysWithValues: zip(stretch.sources, entries)))
    )
    var past = draft.past(including: report, context)
    // A long silence follows all but the last stretch.
    past.chain = draft.isLast ? outlook?.chain : nil
    return (result, past)
  }
}

// MARK: - The stages' input

extension Pipeline {
  init(material: ReportMaterial, catalogue: ParserCatalogue, components: [Component], options: AnalysisOptions) {
    (self.material, self.catalogue, self.components, self.options) = (material, catalogue, components, options)
    let all = Self.summaries(of: material.classified.tallies, components)
    allSummaries = all.filter { material.sources[$0.source]?.outsider == nil }
  }

  private func whole(without leftOut: [SourceID]) -> LogSummary {
    let others = Set(leftOut)
    return LogSummary(allSummaries.filter { !others.contains($0.source) }, unread: material.unread)
  }

  /// The answers to `check` follow the very last line.
  private func answers(isLast: Bool) -> InsideAnswers? {
    isLast && !options.correlation.goesOn ? options.answers.only : nil
  }

  private func notableLines(of log: CorrelatedLog, in counts: ReportMaterial) -> NotableLines {
    let words = TroubleWords(
      manager: log.tracks.manager,
      version: options.correlation.patroniVersion,
      leader: log.tracks.leadership.terms.last?.member,
      meaning: catalogue.meaning
    )
    let hasProse = (counts.post?.count(of: .prose) ?? 0) > 0
    return NotableLines(log, words: words, isPost: hasProse && Set(counts.sources.map(\.input)).count == 1)
  }

  private func report(on log: CorrelatedLog, _ lines: NotableLines, _ described: Input) -> Report {
    var input = described

    input.warnings += [log.orderWarning, log.tracks.gapWarning, log.log.directory.limitWarning]
      .compactMap(\.self)
    if log.needsTimes, let hint = log.tracks.timesWarning {
      input.warnings.insert(hint, at: material.complaints.count)
    }
    var report = Report(
      schema: "failscope.report/1",
      generator: Generator(name: "failscope", version: options.version),
      input: input,
      cluster: log.cluster,
      incidents: log.incidents,
      findings: log.findings,
      remediation: [],
      coverage: log.missingLogs,
      settingsObserved: log.settings,
      verdict: Verdict(.unknown, "")
    )
    report.timelineOutsideIncidents = log.rowsOutsideIncidents.isEmpty ? nil : log.rowsOutsideIncidents
    lines.addLines(to: &report)
    return report
  }

  private func located(_ source: Source) -> Source {
    var located = source
    located.origin = source.origin ?? options.hosts.lazy.compactMap { $0.origin(of: source) }.first
    return located
  }

  private func summaries(of stretch: Stretch) -> [SourceSummary] {
    Self.summaries(of: material.counts(of: stretch.sources).classified.tallies, components)
  }

  private static func summaries(of tallies: [SourceTally], _ components: [Component]) -> [SourceSummary] {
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
