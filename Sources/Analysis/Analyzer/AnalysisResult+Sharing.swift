package import Clocks
import Model
package import Reading

/// Only what the report uses leaves the machine: the lines of the cluster's programs, and a client's attempts.
extension AnalysisResult {
  /// The events that may be shared; `withNeighbours` adds foreign parts, and services that only look like clients.
  package func sharedEvents(withNeighbours: Bool = false) -> [TimedEvent] {
    let clients = Set(report.input.sources.filter { $0.client != nil }.map(\.name))
    let foreign: Set<SourceID> = withNeighbours ? [] : foreignSources
    return events.filter { line in
      guard !foreign.contains(line.event.source) else { return false }
      guard line.event.kind.isOfClient, let source = sources[line.event.source], !clients.contains(source.name) else {
        return true
      }
      if source.isOfUnknownProgram { return withNeighbours }
      // Beside a known program, as in a journal, only the attempts that a parser knows are used.
      return line.event.kind != .clientSucceeded && line.event.kind != .clientFailed
    }
  }

  /// Those in which all parts are another application's.
  private var foreignSources: Set<SourceID> {
    let parts = Dictionary(grouping: report.cluster.parts?.filter { $0.kind != .backend } ?? [], by: \.name)
    let members = Set(report.input.sources.filter { $0.member != nil }.map(\.name))
    return Set(
      sources.indices.map(SourceID.init).filter { id in
        let name: String = sources[id.index].name
        return parts[name]?.allSatisfy { $0.placement == .foreign } == true && !members.contains(name)
      }
    )
  }

  /// The arrivals of those, without the remarks that the report does not quote.
  private func usedArrivals(among shared: [TimedEvent]) -> Set<Int> {
    let quoted = Set(report.notable.map(\.evidence.text))
    return Set(shared.lazy.map(\.event).filter { $0.kind != .remark || quoted.contains($0.text) }.map(\.arrival))
  }

  /// Reads the input again if it has a host's journal; pipes must have been saved.
  func clusterLines(withNeighbours: Bool = false) -> ClusterLines {
    var lines = ClusterLines(events.map(\.event), sources: sources, without: withNeighbours ? [] : foreignSources)
    if sources.contains(where: \.framing.isOfHost), let reading { Self.reread(reading) { lines.learn(from: $0) } }
    return lines
  }

  /// Says which lines of an input are wanted, by their numbers.
  package typealias LineChoice = (_ input: Int, _ number: Int) -> Bool

  /// A function that reads the input again for those of some lines that must stay behind, by input.
  ///
  /// It holds no events but the attempts of clients.
  package func withholder(withNeighbours: Bool) -> (LineChoice) -> [Int: UsedLines.Withheld] {
    let hasOthers: Bool = sources.contains { $0.isOfUnknownProgram || $0.framing.isOfHost } || !foreignSources.isEmpty
    guard let reading, hasOthers else { return { _ in [:] } }
    let shared: [TimedEvent] = sharedEvents(withNeighbours: withNeighbours)
    let (arrivals, attempts) = (usedArrivals(among: shared), shared.map(\.event).filter(\.kind.isOfClient))
    let (clusterLines, catalogue) = (
      clusterLines(withNeighbours: withNeighbours), showsSecrets ? nil : reading.catalogue
    )
    return { [sources] isWanted in
      var lines = UsedLines(arrivals, attempts: attempts, besides: clusterLines, sources, maskedBy: catalogue)
      Self.reread(reading) { lines.take($0, where: isWanted) }
      return lines.result
    }
  }

  /// A function that reads the input again for what is shown of some lines, by input and number.
  ///
  /// It holds no events.
  package func editor() -> (LineChoice) -> [Int: [Int: [LineEdit]]] {
    guard let reading, !showsSecrets else { return { _ in [:] } }
    let (clusterLines, inputs): (ClusterLines, [Int]) = (clusterLines(withNeighbours: true), sources.map(\.input))
    return { isWanted in
      var disclosure = Disclosure(reading.catalogue)
      var edits: [Int: [Int: [LineEdit]]] = [:]
      var latest: (input: Int, number: Int)?
      Self.reread(reading) { batch in
        for record in batch.lines {
          guard let input = inputs[SourceID(Int(record.source))], case let number = Int(record.number) else { continue }
          if let last = latest.take(), last.input == input, last.number + 1 < number {
            edits[input]?[last.number]?[0].continuation = last.number + 1..<number
          }
          guard isWanted(input, number) else { continue }
          let isOfCluster: Bool = clusterLines.contains(source: record.source, program: record.program)
          guard let edit = disclosure.shown(record, in: batch, isOfCluster: isOfCluster) else { continue }
          edits[input, default: [:]][number, default: []].append(edit)
          latest = (input, number)
        }
      }
      return edits
    }
  }

  private static func reread(
    _ reading: (plan: InputPlan, catalogue: ParserCatalogue),
    _ take: (borrowing LineBatch) -> Void
  ) {
    var reader = LineReader(plan: reading.plan)
    var first = reader.post(reading.catalogue).1[...]
    while let batch = first.popFirst() ?? reader.next() { take(batch) }
  }
}
