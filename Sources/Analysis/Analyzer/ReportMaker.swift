import Configuration
import Diagnosis
public import Model
public import Reading
import Remediation

/// A pure function from the material to a report.
public struct ReportMaker: Sendable {
  private var options: AnalysisOptions
  private let catalogue: ParserCatalogue
  private let components: [Component]

  public init(catalogue: ParserCatalogue, options: AnalysisOptions) {
    self.options = options
    self.catalogue = catalogue
    components = catalogue.components.map(\.component)
  }

  public func result(of material: ReportMaterial, after history: History = History(window: nil)) -> AnalysisResult {
    let material = withSourcesJudged(material)
    let configuration = options.configuration ?? ConfigurationSummary(material.documents)
    var configured = self
    configured.options.configuration = configuration
    var result = configured.part(of: material, after: history)
    history.describeInput(of: &result)
    result.configuration = configuration.isEmpty ? nil : configuration
    if result.logs > 1, result.report.verdict.clusters == nil, !result.report.verdict.isSplitBrain {
      let opening = "\(result.logs) separate logs. The worst: "
      let worst = result.report
      result.report.verdict.headline = opening + worst.verdict.headline
      result.report.verdict.parts?.title = opening + worst.verdictParts.title
    }
    if let post = material.post, case let (prose, settings) = (post.count(of: .prose), post.count(of: .configuration)),
      prose + settings > 0
    {
      (result.report.input.proseLines, result.report.input.configurationLines) = (prose, settings)
      result.report.input.recognisedLines = max(0, result.report.input.recognisedLines - prose - settings)
    }
    result.report.input.warnings += configuration.problems + idlePlaces(in: result.report)

    result.timelines = history.timelines(continuedBy: result)
    if options.cutsSpans {
      result.timelines = result.timelines.map {
        $0.clamped(from: options.since ?? Window.always.from, to: options.until ?? Instant(milliseconds: .max))
      }
    }
    result.sources = material.sources
    for (index, source) in material.sources.enumerated() {
      result.sources[index].input = material.joinedInputs[source.input] ?? source.input
    }
    result.isPartlyUnread = material.unread > 0 || !result.complaints.isEmpty
    result.complaints = material.complaints + result.complaints
    (result.answers, result.showsSecrets) = (options.answers, options.showsSecrets)
    result.discarded = history.sightings
    return result
  }

  /// Chooses the events to discard; see `EventCut.init`.
  public func cut(of material: ReportMaterial, after history: History, present: Instant? = nil) -> EventCut? {
    cut(of: material, by: part(of: material, after: history, goesOn: true), after: history, present: present)
  }

  /// The same, where `result` is at hand: folding needs no analysis of its own.
  package func cut(of material: ReportMaterial, beside result: AnalysisResult, after history: History, present: Instant)
    -> EventCut?
  {
    let quick = cut(of: material, by: result, after: history, present: present)
    return quick?.isFold == true ? quick : cut(of: material, after: history, present: present)
  }

  func cut(of material: ReportMaterial, by result: AnalysisResult, after history: History, present: Instant?)
    -> EventCut?
  {
    // What was refused must stay, or the rest of the log would pass.
    guard result.complaints.isEmpty || !result.events.isEmpty else { return nil }
    return EventCut(result, of: material.classified.events, window: history.window ?? .max / 2, present: present) {
      cut in
      var left = material
      cut.shorten(&left.classified, range: material.classified.events.indices)
      return part(of: left, after: history, goesOn: true).report.incidents
    } resultBefore: { instant in
      var earlier = options
      if options.cutsSpans { (earlier.cutsSpans, earlier.since, earlier.until) = (false, nil, nil) }
      earlier.until = min(earlier.until ?? instant, instant.advanced(bySeconds: -0.001))
      return ReportMaker(catalogue: catalogue, options: earlier).part(of: material, after: history, goesOn: true)
    }
  }

  /// Analyses the lines after those in `history`; `goesOn` says that more lines follow.
  func part(of material: ReportMaterial, after history: History, goesOn: Bool = false) -> AnalysisResult {
    let material = withSourcesJudged(material)
    if options.answers.count > 1, !material.isOneCluster {
      return askedClusters(in: material, after: history, goesOn: goesOn)
    }
    let groups = material.isOneCluster ? [] : SeparateLogs(material.classified, sources: material.sources).groups
    guard groups.count > 1 else { return cluster(in: material, after: history.pasts(of: [[]])[0], goesOn: goesOn) }
    let pasts = history.pasts(of: groups.map { Set($0.map { material.sources[$0].name }) })
    let split = material.split(into: groups)
    var parts = zip(split, pasts).map { group, past in
      (
        result: group.renumbered(cluster(in: group.material, after: past, goesOn: goesOn)),
        members: group.material.writers
      )
    }
    let end: Instant = parts.compactMap(\.result.report.input.lastAt).max() ?? .undated
    for case (let index, let rival?) in ClusterKin.rivals(among: parts.map { ClusterKin($0.result, until: end) })
      .enumerated()
    {
      var maker = self
      maker.options.rival = rival
      let judged = maker.cluster(in: split[index].material, after: pasts[index], goesOn: goesOn)
      parts[index].result = split[index].renumbered(judged)
    }
    // A log from outside the chosen time counts only if its cluster has no other, and so is not known to be well.
    let heard = Set(parts.filter { !isOutsideWindow($0.result) }.flatMap(\.members))
    let isOfOtherTime = parts.map { isOutsideWindow($0.result) && !heard.isDisjoint(with: $0.members) }
    let others = zip(parts, isOfOtherTime).filter(\.1).map(\.0.result)
    parts = zip(parts, isOfOtherTime).filter { !$1 }.map(\.0)
    var result = parts.count > 1 ? joined(parts.map(\.result)) : parts[0].result
    for other in others {
      result.report.input.add(other.report.input)
      for (id, entry) in other.sourceReports.entries {
        result.sourceReports.entries[id] = SourceReports.Entry(source: entry.source, coverage: [])
      }
    }
    result.report.list(result.sourceReports)
    return result
  }

  /// Judges each cluster that has answered by itself, with the logs of the nodes that it shares with no other.
  private func askedClusters(in material: ReportMaterial, after history: History, goesOn: Bool) -> AnalysisResult {
    let clusters = AskedClusters(options.answers, material: material)
    let pasts = history.pasts(of: clusters.groups.map { Set($0.map { material.sources[$0].name }) })
    let parts = material.split(into: clusters.groups).enumerated().map { index, group in
      var maker = self
      maker.options.answers = [options.answers[index]]
      maker.options.rival = clusters.rivals[index]
      maker.options.answers[0].unasked += [maker.options.rival?.doubt].compactMap(\.self) + clusters.doubts
      // The files of a shared host may be those of the other cluster.
      (maker.options.configuration, maker.options.correlation.configured) = (nil, [])
      return group.renumbered(maker.cluster(in: group.material, after: pasts[index], goesOn: goesOn))
    }
    var result = joined(parts, because: clusters.note)
    result.report.list(result.sourceReports)
    clusters.setVerdict(of: &result.report, from: parts.map(\.report))
    return result
  }

  private func cluster(in material: ReportMaterial, after past: Past, goesOn: Bool) -> AnalysisResult {
    var (options, heard) = (options, material)
    options.correlation.goesOn = goesOn
    options.correlation.patroniVersion =
      material.post?.patroniVersion ?? Set(options.hosts.compactMap(\.patroniVersion)).only
    let refusal = heard.dropLinesOfTooManyMembers()
    heard.classified = heard.classified.withoutDuplicates(in: material.sources).withoutCopies(in: material.sources)
    var analysis = ClusterAnalysis(material: heard, catalogue: catalogue, components: components, options: options)
    var chronology = analysis.chosenPart(
      of: Clocks.chronology(
        of: heard.classified.events,
        readings: heard.classified.readings,
        sources: material.sources,
        options: options.clocks
      )
    )
    if !options.showsSecrets { analysis.hideUnknownText(in: &chronology) }
    guard let departure = Departure(in: chronology, sources: material.sources) else {
      var result = analysis.result(of: chronology, after: past)
      result.complaints = refusal.map { [$0] } ?? []
      return result
    }
    var founded = Past()
    founded.boundary = past.boundary
    let parts = [analysis.result(of: departure.old, after: past), analysis.result(of: departure.new, after: founded)]
    var result = joined(
      parts,
      because: "\(departure.leader) left its cluster and leads a standby cluster, which is read by itself."
    )
    result.report.list(result.sourceReports)
    (result.events, result.clockWarnings) = (chronology.events, chronology.clockWarnings)
    // Both clusters were given the counts of all sources.
    let counted = parts[0].report.input
    (result.report.input.lines, result.report.input.recognisedLines) = (counted.lines, counted.recognisedLines)
    result.report.input.eventCount = counted.eventCount
    return result
  }

  private func idlePlaces(in report: Report) -> [String] {
    options.places.sorted { $0.key < $1.key }.compactMap { name, place in
      func isMeant(_ other: String) -> Bool { [name: place].place(of: other) != nil }
      if report.cluster.parts?.contains(where: { isMeant($0.name) }) == true { return nil }
      guard let source = report.input.sources.first(where: { isMeant($0.name) }) else {
        return "--place names \(name), but no service or backend is called so."
      }
      return place == .foreign || source.client != nil || source.member != nil
        ? nil : "--place changes nothing for \(name): no attempts of a client were found in it."
    }
  }

  private func withSourcesJudged(_ material: ReportMaterial) -> ReportMaterial {
    guard !material.areSourcesJudged else { return material }
    var judged = material
    judged.classified = material.classified.withoutRepeatedSaves(in: material.sources)
    if let sorted = SortedLines(in: judged.classified) {
      judged.classified = sorted.dated
      if sorted.mayHideFault { judged.whyIncomplete = "sorting has displaced those without a time" }
      judged.complaints.append(
        "The lines were sorted by their text, so those without a time are left out; give the log as it was written."
      )
    }
    judged.classified.judgeOutsiders(among: &judged.sources, given: options.places, catalogue)
    // What is left of a configuration file is masked as a setting.
    let settings = Set(material.documents.map(\.path))
    for (index, source) in judged.sources.enumerated() where !source.isNamedByPrefix && settings.contains(source.path) {
      judged.sources[index].isOfUnknownProgram = false
    }
    JoinedFiles.separate(in: &judged, components: components)
    judged.areSourcesJudged = true
    return judged
  }

  /// Merges the reports on logs of different clusters or days.
  private func joined(_ parts: [AnalysisResult], because reason: String? = nil) -> AnalysisResult {
    var whole = parts[0].report
    for part in parts.dropFirst() {
      let before = whole
      whole = part.report.joined(to: before)
      whole.input.add(before.input)
    }
    whole.incidents = parts.flatMap(\.report.incidents).sorted { $0.startedAt < $1.startedAt }
    whole.input.warnings = parts.flatMap(\.report.input.warnings).reversed().distinct.reversed()
    let paths = parts.map { $0.report.input.sources.filter { $0.lines > 0 }.map(\.path).distinct }
    // The clusters of one stream are told apart by their sources.
    let sources = parts.map { $0.report.input.sources.filter { $0.lines > 0 }.map(\.name).distinct }
    let names = (paths.distinct.count < paths.count ? sources : paths).map { $0.joined(separator: ", ") }
    whole.input.warnings.insert(
      reason
        ?? "These are \(parts.count) logs of different clusters or times, read one after the other: \(names.joined(separator: "; "))",
      at: 0
    )
    // Of two clusters, the one with an open incident is worse, whatever is not known of the other.
    func gravity(_ report: Report) -> (Int, Int) {
      (report.incidents.contains { $0.status != .resolved } ? 1 : 0, report.verdict.status.gravity)
    }
    var outlook: Outlook?
    if let part = parts.max(by: { gravity($0.report) < gravity($1.report) }) {
      let worst = part.report
      (whole.verdict, whole.plan, outlook) = (worst.verdict, worst.plan, part.outlook)
      for index in whole.notable.indices where !worst.notable.contains(whole.notable[index]) {
        whole.notable[index].deciding = nil
      }
      // The primary of one cluster does not succeed that of another, so the report names those of its verdict.
      let members = whole.cluster.members
      if !worst.cluster.members.isEmpty, parts.reduce(0, { $0 + $1.report.cluster.members.count }) == members.count {
        whole.cluster = worst.cluster
        whole.cluster.members = members
        whole.plan = (worst.steps + parts.flatMap(\.report.steps)).distinct
      }
    }
    var result = AnalysisResult(
      report: whole,
      events: parts.flatMap(\.events).sorted { $0.at < $1.at },
      logs: parts.count,
      outlook: outlook
    )
    for part in parts { result.sourceReports.add(part.sourceReports) }
    result.timelines = parts.flatMap(\.timelines)
    result.complaints = parts.flatMap(\.complaints)
    result.pasts = parts.flatMap(\.pasts)
    result.clockWarnings = parts.flatMap(\.clockWarnings)
    return result
  }

  private func isOutsideWindow(_ part: AnalysisResult) -> Bool {
    (options.since != nil || options.until != nil) && part.report.input.firstAt == nil && part.events.isEmpty
  }

}
