import Diagnosis
package import Model

/// Finds the source and the member that an event comes from.
package struct SourceMembers {
  private let names: [String]
  private let members: [String?]

  package init(_ result: AnalysisResult) {
    names = result.sources.map(\.name)
    // If a node has several logs, the report names its member for only one of them.
    let named = result.report.input.sources.filter { $0.member != nil }
    let memberOfName = Dictionary(named.map { ($0.name, $0.member) }) { first, _ in first }
    members = result.sources.map { memberOfName[$0.name] ?? nil }
  }

  /// The name of the event's source, or `?`.
  package func name(of event: Event) -> String {
    names.indices.contains(event.source.index) ? names[event.source.index] : "?"
  }

  /// The member whose log the event is in, if it is known.
  package func member(of event: Event) -> String? {
    members.indices.contains(event.source.index) ? members[event.source.index] : nil
  }
}
