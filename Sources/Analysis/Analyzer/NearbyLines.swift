import Algorithms
import Clocks
public import Model
import Reading

/// A line of the input with its corrected time.
public struct NearbyLine: Sendable {
  public let source: SourceID
  public let number: Int, arrival: Int
  public let text: String
  public let at: Instant
  /// The prose and configuration just before it in its file, which show whether it goes on with a secret.
  public let omitted: [String]
}

extension AnalysisResult {
  private static let (mostLines, longestLine, mostAnchors) = (20_000, 2000, 1000)

  /// Reads the input again for the lines around those that tell the story, in its order; pipes must have been saved.
  public func nearbyLines() -> [NearbyLine] {
    guard let (plan, catalogue) = reading else { return [] }
    let shared: [TimedEvent] = sharedEvents()
    let clusterLines: ClusterLines = clusterLines()
    let bySource = Dictionary(grouping: shared, by: \.event.source)
    let own = bySource.mapValues { $0.sorted { $0.event.arrival < $1.event.arrival } }
    let anchors = anchors(bySource)
    func count(_ radius: Int) -> Int {
      anchors.adjacentPairs().reduce(2 * radius) { $0 + min(2 * radius, $1.1 - $1.0) }
    }
    let radius = (0..<Self.mostLines).partitioningIndex { count($0) > Self.mostLines }
    var reader = LineReader(plan: plan)
    var disclosure = Disclosure(catalogue)
    let (post, batches) = reader.post(catalogue)
    var (first, ahead, posted) = (batches[...], anchors[...], post?.lines[...])
    var omitted: [Int?: [String]] = [:]
    var (lines, latest, begun) = ([NearbyLine](), [SourceID: Instant](), Set<SourceID>())
    while !ahead.isEmpty, let batch = first.popFirst() ?? reader.next() {
      for (arrival, record) in zip(batch.firstArrival..., batch.lines) {
        let input: Int? = sources[SourceID(Int(record.source))]?.input
        if let line = posted?.popFirst(), record.length == 0 { omitted[input, default: []].append(line.text) }
        ahead = ahead.drop { $0 + radius < arrival }
        guard let anchor = ahead.first, anchor - radius <= arrival else {
          if !begun.isEmpty { (begun, latest) = ([], [:]) }
          continue
        }
        guard record.length > 0, case let source = SourceID(Int(record.source)) else { continue }
        // The page has the events of all other programs in any case.
        guard clusterLines.contains(source: record.source, program: record.program) else { continue }
        let edit: LineEdit? = showsSecrets ? nil : disclosure.shown(record, in: batch, isOfCluster: true)
        let shown: ArraySlice<UInt8> = edit?.shown[...] ?? batch.bytes[record.range]
        let text = String(decoding: shown.prefix(Self.longestLine), as: UTF8.self)
        let known = own[source].map { all in all[max(0, all.partitioningIndex { $0.event.arrival > arrival } - 1)] }
        let time = known.flatMap {
          $0.event.arrival == arrival ? $0.at : $0.time(of: text, outer: Stamp(record.outer), near: latest[source])
        }
        // The rest of a statement whose beginning is left out could not be masked.
        guard
          begun.contains(source) || TimeInText(in: text) != nil
            || anchors[0] <= radius && arrival <= anchors[0] + radius
        else { continue }
        let at =
          time ?? (TimeInText(in: text) == nil && text.first?.isWhitespace == true ? latest[source] : nil) ?? lines
          .last?.at ?? known?.at ?? report.input.firstAt ?? .undated
        begun.insert(source)
        latest[source] = at
        lines.append(
          NearbyLine(
            source: source,
            number: Int(record.number),
            arrival: arrival,
            text: text,
            at: at,
            omitted: omitted.removeValue(forKey: input) ?? []
          )
        )
      }
    }
    return lines
  }

  /// The arrivals of each source's events at the moments of the incidents, and at the end.
  private func anchors(_ bySource: [SourceID: [TimedEvent]]) -> [Int] {
    let cited = (report.notable.map(\.evidence) + report.findings.flatMap(\.evidence)).compactMap(\.at)
    let moments =
      [report.input.lastAt ?? .undated] + cited + report.incidents.reversed().flatMap { $0.timeline.map(\.at) }
    let logs = bySource.sorted { $0.key < $1.key }.map(\.value)
    let all = moments.prefix(Self.mostAnchors).flatMap { moment in
      logs.map { $0[min($0.count - 1, $0.partitioningIndex { $0.at >= moment })].event.arrival }
    }
    return all.isEmpty ? [0] : all.uniqued().prefix(Self.mostAnchors).sorted()
  }
}

extension TimedEvent {
  /// The time of another line of the same source, by the difference of their printed times.
  fileprivate func time(of text: String, outer: Stamp?, near latest: Instant?) -> Instant? {
    guard at.isDated else { return nil }
    if let outer, let own = event.outer {
      return Instant(milliseconds: at.milliseconds + outer.milliseconds - own.milliseconds)
    }
    guard let printed = TimeInText(in: text), let own = event.stamp else { return nil }
    let near = (latest ?? at).milliseconds
    let clock = (near - at.milliseconds + own.milliseconds) % 86_400_000 * 1_000_000
    return Instant(milliseconds: near + printed.distance(from: clock, period: 86_400_000_000_000) / 1_000_000)
  }
}
