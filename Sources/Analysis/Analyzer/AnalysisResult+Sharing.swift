package import Clocks
package import Model
package import Reading

/// Only what the report uses leaves the machine: the lines of the cluster's programs, and a client's attempts.
extension AnalysisResult {
  /// Whether all lines of a source may be shared.
  package func sharesAllLines(of source: SourceID) -> Bool {
    !sources.indices.contains(source.index) || !sources[source.index].isOfUnknownProgram
  }

  /// The events that may be shared; with `allWriters`, also those of a service that only looks like a client.
  package func sharedEvents(allWriters: Bool = false) -> [TimedEvent] {
    let clients = Set(report.input.sources.filter { $0.client != nil }.map(\.name))
    return events.filter { line in
      guard !sharesAllLines(of: line.event.source), case let source = sources[line.event.source.index] else {
        return true
      }
      return !line.event.kind.isOfClient || clients.contains(source.name) || allWriters
    }
  }

  /// Reads the input again for the lines that must stay behind, by input; pipes must have been saved.
  package func withheldLines(allWriters: Bool) -> [Int: UsedLines.Withheld] {
    guard let (plan, catalogue) = reading, sources.contains(where: \.isOfUnknownProgram) else { return [:] }
    let used: [Event] = sharedEvents(allWriters: allWriters).map(\.event).filter { !sharesAllLines(of: $0.source) }
    var lines = UsedLines(used, sources: sources)
    var reader = LineReader(plan: plan)
    var first = reader.post(catalogue).1[...]
    while let batch = first.popFirst() ?? reader.next() { lines.take(batch) }
    return lines.result
  }
}
