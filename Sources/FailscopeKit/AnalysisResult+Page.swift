package import Analyzer
import Diagnosis
package import Model
package import Reporting

extension AnalysisResult {
  /// The lines, and the events that are not among them, in the order of the input.
  package func pageEvents(with lines: [NearbyLine]) -> [PageEvent] {
    let members = SourceMembers(self)
    // Routine gives way first.
    let events = sharedEvents().filter { $0.event.kind != .remark }
    let kept = (events.filter { $0.event.kind.routine != .never } + events.filter { $0.event.kind.routine == .never })
      .suffix(PageEvent.most - lines.count)
    let near = Set(lines.map(\.arrival))
    var rows = Dictionary(
      (kept + events.filter { near.contains($0.event.arrival) }).map {
        ($0.event.arrival, PageEvent($0, source: members.name(of: $0.event), member: members.member(of: $0.event)))
      }
    ) { first, _ in first }
    for line in lines where sources.indices.contains(line.source.index) {
      rows[line.arrival, default: PageEvent(line: line.number, of: sources[line.source.index].name, at: line.at)].text =
        line.text
      rows[line.arrival]?.omitted = line.omitted
    }
    return rows.sorted { $0.key < $1.key }.map(\.value)
  }
}

extension RedactionPlan {
  /// The redacted report, with the lines and the timelines for its page.
  package func applied(to result: AnalysisResult, page events: [PageEvent] = []) -> (
    report: Report, events: [PageEvent], timelines: [ClusterTimeline]
  ) {
    guard !isIdle else { return (result.report, events, result.timelines) }
    var names = NameCollector()
    for answers in result.answers { names.take(answers) }
    let redactor = Redactor(plan: self, for: result.report, texts: events.map(\.text), names: names)
    let report = redactor.redacted(result.report)
    let paths = Dictionary(zip(result.report.input.sources, report.input.sources).map { ($0.path, $1.path) }) {
      first,
      _ in first
    }
    return (report, redactor.redacted(events), result.timelines.map { redactor.redacted($0, paths: paths) })
  }
}
