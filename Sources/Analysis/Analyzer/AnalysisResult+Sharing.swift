package import Clocks
import Model
package import Reading

/// Only what the report uses leaves the machine: the lines of the cluster's programs, and a client's attempts.
extension AnalysisResult {
  /// The events that may be shared; with `allWriters`, also those of a service that only looks like a client.
  package func sharedEvents(allWriters: Bool = false) -> [TimedEvent] {
    let clients = Set(report.input.sources.filter { $0.client != nil }.map(\.name))
    return events.filter { line in
      guard line.event.kind.isOfClient, let source = sources[line.event.source], !clients.contains(source.name) else {
        return true
      }
      if source.isOfUnknownProgram { return allWriters }
      // Beside a known program, as in a journal, only the attempts that a parser knows are used.
      return line.event.kind != .clientSucceeded && line.event.kind != .clientFailed
    }
  }

  /// The arrivals of those, without the remarks that the report does not quote.
  private func usedArrivals(among shared: [TimedEvent]) -> Set<Int> {
    let quoted = Set(report.notable.map(\.evidence.text))
    return Set(shared.lazy.map(\.event).filter { $0.kind != .remark || quoted.contains($0.text) }.map(\.arrival))
  }

  /// Reads the input again if it has a host's journal; pipes must have been saved.
  func clusterLines() -> ClusterLines {
    var lines = ClusterLines(events.map(\.event), sources: sources)
    if sources.contains(where: \.framing.isOfHost) { reread { lines.learn(from: $0) } }
    return lines
  }

  /// Reads the input again for the lines and values that must stay behind, by input.
  package func withheldLines(allWriters: Bool) -> [Int: UsedLines.Withheld] {
    guard let catalogue = reading?.1, sources.contains(where: { $0.isOfUnknownProgram || $0.framing.isOfHost }) else {
      return [:]
    }
    let shared: [TimedEvent] = sharedEvents(allWriters: allWriters)
    let attempts: [Event] = shared.map(\.event).filter(\.kind.isOfClient)
    var lines = UsedLines(usedArrivals(among: shared), attempts: attempts, besides: clusterLines(), sources, catalogue)
    reread { lines.take($0) }
    return lines.result
  }

  private func reread(_ take: (borrowing LineBatch) -> Void) {
    guard let (plan, catalogue) = reading else { return }
    var reader = LineReader(plan: plan)
    var first = reader.post(catalogue).1[...]
    while let batch = first.popFirst() ?? reader.next() { take(batch) }
  }
}
