import Algorithms
package import Model

/// The lines that have a place in their source but no time, as HAProxy's and many clients' in a saved Compose log.
///
/// A track needs times, so it gets only the lines whose state holds at the end. The others are kept here, in order.
struct UndatedLines: Sendable {
  /// Source by source; their positions are not comparable with those of dated lines.
  let lines: [Occurrence]
  /// Each proxy's last line about a new worker, or about its start if it names no worker.
  private let lastStarts: [SourceID: Occurrence]

  init(_ events: [TimedEvent], listedAt end: Instant) {
    var sorted = events.sorted { ($0.event.source, $0.event.arrival) < ($1.event.source, $1.event.arrival) }
    for index in sorted.indices { (sorted[index].at, sorted[index].latest) = (end, end) }
    let log = OccurrenceLog(sorted, members: sorted.map { _ in nil })
    lines = sorted.indices.map { Occurrence($0, in: log) }
    lastStarts = Dictionary(lines.filter { $0.kind == .proxyStarting }.map { ($0.source, $0) }) { earlier, later in
      earlier[.pid] != nil && later[.pid] == nil ? earlier : later
    }
  }

  /// Moves a proxy's final lines to the end of the log, when they were certainly true, unless they are dated earlier.
  ///
  /// These are the undated lines whose state still holds, and the exit of the proxy's container in a quiet stream.
  static func moveFinalProxyLines(in events: inout [TimedEvent], to end: Instant, topology: Topology) {
    guard events.contains(where: { !$0.isPlaced || $0.event.kind == .runtimeExited }) else { return }
    func arrivals(of lines: [TimedEvent]) -> [Entrance.ID?: Int] {
      Dictionary(lines.map { (topology.entrances.id(of: $0.event), $0.event.arrival) }, uniquingKeysWith: max)
    }
    let ofProxies: [TimedEvent] = events.filter { $0.event.role == .proxy }
    let (lastDated, lastLines) = (arrivals(of: ofProxies.filter(\.isPlaced)), arrivals(of: ofProxies))
    func isFinal(_ line: TimedEvent) -> Bool {
      guard line.at < end, !line.isPlaced || line.event.kind == .runtimeExited,
        let proxy = topology.entrances.id(of: line.event), proxy.role == .proxy
      else { return false }
      guard line.isPlaced else { return line.event.role == .proxy && line.event.arrival > lastDated[proxy] ?? -1 }
      return line.event.arrival > lastLines[proxy] ?? -1 && line.latest >= end
        && line.uncertainty > PatroniDefaults.loopWait
    }
    var moved = events.filter(isFinal)
    guard !moved.isEmpty else { return }
    events.removeAll(where: isFinal)
    for index in moved.indices { (moved[index].at, moved[index].latest) = (end, end) }
    events += moved
  }

  func lastStart(of source: SourceID) -> Occurrence? { lastStarts[source] }
}

/// What the lines of a proxy prove to have happened, without saying when.
package struct UndatedLandmarks: Sendable {
  /// The lines in which the last server for writes was lost.
  package let losses: [Evidence]
  /// The new starts of the only proxy.
  package let restarts: [Evidence]
}
