import Diagnosis
import Model
import Reading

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

  private var pipeline: Pipeline {
    Pipeline(material: material, catalogue: catalogue, components: components, options: options)
  }

  func result(of chronology: Chronology, after earlier: Past) -> AnalysisResult {
    let pipeline = pipeline
    let stretches = chronology.stretches(silence: Self.longSilence)
    var (past, sources, timelines) = (earlier, SourceReports(), [ClusterTimeline]())
    for (stretch, next) in zip(stretches, stretches.dropFirst()) {
      let (part, handedOn) = pipeline.run(stretch, after: past, isLast: false)
      past = handedOn
      past.fallSilent(until: next.chronology.firstAt)
      sources.add(part.sourceReports)
      timelines = timelines.continued(by: part.timelines)
    }
    var last: AnalysisResult
    (last, past) = pipeline.run(stretches[stretches.count - 1], after: past, isLast: true)
    sources.add(last.sourceReports)
    last.report.list(sources)
    (last.sourceReports, last.timelines) = (sources, timelines.continued(by: last.timelines))
    (last.events, last.clockWarnings, last.pasts) = (chronology.events, chronology.clockWarnings, [past])
    return last
  }

  /// No later stage sees what must not be shown, so no sentence can quote it.
  mutating func hideUnknownText(in chronology: inout Chronology) {
    var disclosure = Disclosure(catalogue)
    let isOfCluster: [Bool] = material.sources.map { $0.outsider == nil }
    for index in chronology.events.indices {
      let event: Event = chronology.events[index].event
      chronology.events[index].event = disclosure.shown(event, isOfCluster: isOfCluster[event.source] ?? true)
    }
    for (source, tally) in material.classified.tallies.enumerated() {
      for (index, sample) in tally.samples.enumerated() {
        material.classified.tallies[source].samples[index].text = disclosure.shown(sample.text, isOfCluster: true)
      }
    }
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
    let log = CorrelatedLog(observations: pipeline.observe(stretch), summaries: [], options: options.correlation)
    // Without its own log, a lost member would never be seen to return.
    return log.incidents.first { incident in
      incident.startedAt < instant
        && (incident.endedAt.map { $0 > instant } ?? true
          || incident.losses.contains { log.log.isHeard($0.member) })
    }?.startedAt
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
