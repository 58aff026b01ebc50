import Algorithms
public import Model

/// A period of a log without a long silence.
public struct Stretch: Sendable {
  /// Its sources are numbered by their position in `sources`.
  public var chronology: Chronology
  /// Their numbers in the whole log.
  public var sources: [SourceID]
}

extension [SourceID] {
  /// Some of `count` sources in order, for an analysis of their own.
  ///
  /// The first and the last of all are added, since a log that is alone is named and judged differently.
  public init(_ some: some Sequence<SourceID>, of count: Int) {
    self = Set(some).union([SourceID(0), SourceID(count - 1)]).filter { (0..<count).contains($0.index) }.sorted()
  }
}

extension Chronology {
  /// Splits the log at long silences of all sources, if some of them usually write regularly.
  ///
  /// Nothing is known about a time without logs, so an outage must not last through it. The last stretch has all
  /// sources; the others leave out those without lines, as there may be thousands of both.
  public func stretches(silence: Double) -> [Stretch] {
    let cuts = cuts(silence: silence)
    let all = sightings.indices.map(SourceID.init)
    guard !cuts.isEmpty else { return [Stretch(chronology: self, sources: all)] }
    var seen = [[SourceID: [Instant]]](repeating: [:], count: cuts.count + 1)
    for source in all {
      for time in sightings[source.index] {
        seen[cuts.partitioningIndex { $0 > time }][source, default: []].append(time)
      }
    }
    let edges = [0] + cuts.map { cut in events.partitioningIndex { $0.at >= cut } } + [events.count]
    return seen.indices.map { number in
      var own = Array(events[edges[number]..<edges[number + 1]])
      let isLast = number == cuts.count
      let sources = isLast ? all : [SourceID](own.map(\.event.source) + seen[number].keys, of: all.count)
      for index in own.indices where !isLast {
        let event = own[index].event
        own[index].event = event.placed(
          in: SourceID(sources.partitioningIndex { $0 >= event.source }),
          arrival: event.arrival
        )
      }
      var part = isLast ? self : Chronology()
      part.events = own
      part.clocks = sources.compactMap { clocks[$0] }
      part.sightings = sources.map { seen[number][$0] ?? [] }
      part.spoken = sources.map { spoken[$0] ?? [] }
      return Stretch(chronology: part, sources: sources)
    }
  }

  /// The first times after the silences.
  private func cuts(silence: Double) -> [Instant] {
    let times = sightings.joined().sorted()
    let heard = RangeSet(
      spoken.joined().filter { $0.upperBound.seconds(since: $0.lowerBound) >= silence }.map {
        $0.lowerBound..<$0.upperBound
      }
    )
    let pauses = times.adjacentPairs().filter { $1.seconds(since: $0) >= silence && !heard.contains($0) }
    let regular = events.lazy.filter {
      [.agentHeartbeat, .agentLockOwner].contains($0.event.kind)
        || $0.event.kind == .clientWriteSucceeded && $0.event[.rowID] != nil
    }
    // In a log with many such gaps, they are normal.
    guard !pauses.isEmpty, pauses.count * 4 < times.count, let first = regular.first, let last = regular.last else {
      return []
    }
    var cuts: [Instant] = []
    var next = 0
    for (_, cut) in pauses where first.at < cut && cut <= last.at {
      while next < events.count, events[next].at < cut { next += 1 }
      if !hasLines(before: next), !isEndOfOutage(at: next) { cuts.append(cut) }
    }
    return cuts
  }

  /// Whether the first lines after the gap show that a server had stopped in it.
  private func isEndOfOutage(at next: Int) -> Bool {
    let stops: Set<EventKind> = [.serverWasInterrupted, .serverWasShutDown, .serverCrashRecovery, .agentServerDown]
    let starts: Set<EventKind> = [
      .serverLaunched, .serverStarting, .serverStartRequested, .serverProbed, .serverRefusedSession, .agentStarted,
      .dcsReconnected,
    ]
    var seen: Set<SourceID> = []
    return events[next...].prefix(40).map(\.event).contains { line in
      // Behind its first lines, but for those of a start, a source tells of its own time.
      guard !starts.contains(line.kind) else { return false }
      guard seen.insert(line.source).inserted, stops.contains(line.kind) else { return false }
      // A standby's stop takes no writes away.
      let ready = events[next...].prefix(200).first {
        $0.event.source == line.source && [.serverReady, .serverReadyReadOnly].contains($0.event.kind)
      }
      return ready?.event.kind == .serverReady
    }
  }

  /// Whether lines without a time fill the gap, as in a bundle, where omitted lines are empty.
  private func hasLines(before next: Int) -> Bool {
    guard next > 0 else { return false }
    let last = events[next - 1].event
    let after = events[next...].prefix(1000).map(\.event).filter { $0.arrival > last.arrival }
    return after.min { $0.arrival < $1.arrival }.map { $0.line - last.line > 100 } ?? false
  }
}
