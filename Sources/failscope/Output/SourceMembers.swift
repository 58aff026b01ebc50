import Analyzer
import Diagnosis
import Model
import Reporting

/// Finds the source and the member that an event comes from.
struct SourceMembers {
  private let names: [String]
  private let members: [String?]

  init(_ result: AnalysisResult) {
    names = result.sources.map(\.name)
    // If a node has several logs, the report names its member for only one of them.
    let named = result.report.input.sources.filter { $0.member != nil }
    let memberOfName = Dictionary(named.map { ($0.name, $0.member) }) { first, _ in first }
    members = result.sources.map { memberOfName[$0.name] ?? nil }
  }

  /// The name of the event's source, or `?`.
  func name(of event: Event) -> String {
    names.indices.contains(event.source.index) ? names[event.source.index] : "?"
  }

  /// The member whose log the event is in, if it is known.
  func member(of event: Event) -> String? {
    members.indices.contains(event.source.index) ? members[event.source.index] : nil
  }
}

extension AnalysisResult {
  /// The lines, and the events that are not among them, in the order of the input.
  func pageEvents(with lines: [NearbyLine]) -> [PageEvent] {
    let members = SourceMembers(self)
    // Routine gives way first.
    let events = events.filter { $0.event.kind != .remark }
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
