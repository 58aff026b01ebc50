import Algorithms
import Model
import Reading

/// Lines that are in the logs of two sources.
extension Classified {
  /// Fewer equal lines may be chance.
  private static let fewestCopies = 3

  /// The events without those that another source has logged.
  func withoutCopies(in sources: [Source]) -> Classified {
    guard Set(sources.map(\.input)).count > 1 else { return self }
    let inherited = inheritedLines()
    let copies = savedTwice(in: sources)
    guard !inherited.isEmpty || !copies.isEmpty else { return self }
    var result = self
    result.events.removeAll { copies.contains($0.arrival) || $0.arrival < inherited[$0.source] ?? .min }
    result.readings.removeAll { $0.arrival < inherited[$0.source] ?? .min }
    return result
  }

  /// The arrivals of a client's, proxy's or pooler's lines that an earlier input has under another name.
  private func savedTwice(in sources: [Source]) -> Set<Int> {
    let lines = events.filter { [.client, .proxy, .pooler].contains($0.role) && $0.stamp != nil }
    guard Set(lines.lazy.map(\.source)).count > 1 else { return [] }
    var firstSeen: [RecordStart: Int] = [:]
    var copies: Set<Int> = []
    for (source, own) in Dictionary(grouping: lines, by: \.source).sorted(by: { $0.key < $1.key }) {
      let input = sources[source]?.input ?? 0
      let known = own.indices.filter { firstSeen[RecordStart(own[$0])] ?? input != input }
      // Two instances of one program share single lines, while a copy repeats a whole stretch.
      if let first = known.first, let last = known.last, known.count >= Self.fewestCopies,
        known.count * 10 >= (last - first + 1) * 9
      {
        copies.formUnion(own[first...last].map(\.arrival))
      }
      for line in own where firstSeen[RecordStart(line)] == nil { firstSeen[RecordStart(line)] = input }
    }
    return copies
  }

  /// By source, the arrival of the first line that is the server's own.
  ///
  /// A log in the data directory is copied by pg_rewind and pg_basebackup, and the copy goes on with a start.
  private func inheritedLines() -> [SourceID: Int] {
    let withAgents = Set(events.lazy.filter { $0.role == .agent }.map(\.source))
    let records = events.indices.filter {
      events[$0].role == .server && events[$0].processID != nil && events[$0].stamp != nil
        && !withAgents.contains(events[$0].source)
    }
    let logs = Dictionary(grouping: records) { events[$0].source }
    guard logs.count > 1 else { return [:] }
    // A copy begins with lines of another log, so most logs need no comparison of all their lines.
    let starts: [Set<RecordStart>] = logs.values.map {
      Set($0.prefix(Self.fewestCopies).map { RecordStart(events[$0]) })
    }
    let beginnings = Set(starts.joined())
    let times = Set(beginnings.map(\.time))
    let repeated: [RecordStart: [Int]] = Dictionary(
      grouping: records.filter { times.contains(events[$0].stamp?.milliseconds) }
    ) { RecordStart(events[$0]) }
    let mayBeCopied: Bool = starts.contains { start in
      start.allSatisfy { Set(repeated[$0, default: []].map { events[$0].source }).count > 1 }
    }
    guard mayBeCopied else { return [:] }
    var holders: [RecordStart: Set<SourceID>] = [:]
    for place in records { holders[RecordStart(events[place]), default: []].insert(events[place].source) }
    return logs.compactMapValues { places in
      let own = places.map { events[$0] }
      let shared = own.map { holders[RecordStart($0)]?.count ?? 1 }
      guard shared.prefix(while: { $0 > 1 }).count >= Self.fewestCopies else { return nil }
      return own.indices.dropFirst().last { place in
        guard own[place].kind == .serverStarting, shared[place - 1] > 1 else { return false }
        let start = own[place...].prefix(8)
        if start.contains(where: { $0.kind == .recoveryStarted && $0.reason == .backup }) { return true }
        // The member that was copied goes on running, or at least logs its shutdown before its next start.
        return shared[place] < shared[place - 1] && own[place - 1].kind != .serverShutDown
      }.map { own[$0].arrival }
    }
  }
}

/// The first line of a record, with its time, which its text may lack.
private struct RecordStart: Hashable {
  let text: [UInt8]
  let time: Int64?

  init(_ event: Event) {
    // Without a prefix, an ellipsis on the next line is read as the rest of a wrapped line.
    text = Array(event.text.utf8.prefix { $0 != UInt8(ascii: "\n") }.trimmingSuffix { ". \r".utf8.contains($0) })
    time = event.stamp?.milliseconds
  }
}
