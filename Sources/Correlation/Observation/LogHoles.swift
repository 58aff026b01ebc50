import Model

/// Finds spans without any lines, as between two excerpts that were joined.
///
/// All sources that had logged regularly stop at the same time, so nothing is known about that span.
struct LogHoles: Sendable {
  /// Of all sources together, sorted.
  private let sightings: [Instant]
  private let spoken: [[ClosedRange<Instant>]]
  /// Those in which clients logged nothing either.
  private(set) var all: [ClosedRange<Instant>] = []

  /// Shorter spans are ordinary pauses, in seconds.
  private static let shortest = 60.0

  /// Leaves the clients' sources out, as their silence may be an outage.
  init(_ chronology: Chronology, _ contents: [SourceContent]) {
    let others = zip(contents, chronology.sightings.indices).filter { !$0.0.isClients }.map(\.1)
    sightings = others.flatMap { chronology.sightings[$0] }.sorted()
    spoken = others.filter(chronology.spoken.indices.contains).map { chronology.spoken[$0] }.filter { !$0.isEmpty }
    let clients = chronology.sightings.indices.filter { $0 >= contents.count || contents[$0].isClients }
    let times = clients.isEmpty ? sightings : (sightings + clients.flatMap { chronology.sightings[$0] }).sorted()
    all = zip(times, times.dropFirst()).filter { isOne(from: $0, to: $1) }.map { $0...$1 }
  }

  var longest: ClosedRange<Instant>? {
    all.max { $0.upperBound.seconds(since: $0.lowerBound) < $1.upperBound.seconds(since: $1.lowerBound) }
  }

  /// Whether at least half of the time between two lines of a client is one hole.
  func cover(_ start: Instant, _ end: Instant) -> Bool {
    let length = end.seconds(since: start)
    guard length >= Self.shortest else { return false }
    let inside = sightings[sightings.partition { $0 > start }..<sightings.partition { $0 >= end }]
    let times = [start] + inside + [end]
    return zip(times, times.dropFirst()).contains { $1.seconds(since: $0) * 2 >= length && isOne(from: $0, to: $1) }
  }

  /// Whether no source logged anything between two instants, although some did during an equally long time before.
  func isOne(from start: Instant, to end: Instant) -> Bool {
    let length = end.seconds(since: start)
    guard length >= Self.shortest else { return false }
    // The other sources may stop and start a little earlier or later than the client.
    let edge = min(length / 10, 15)
    let inside = start.advanced(bySeconds: edge)...end.advanced(bySeconds: -edge)
    let before = start.advanced(bySeconds: -length)...start
    return count(in: inside) == 0 && !isSpoken(inside) && (count(in: before) >= 3 || isSpoken(before))
  }

  /// The number of known log times in a span.
  private func count(in span: ClosedRange<Instant>) -> Int {
    sightings.partition { $0 > span.upperBound } - sightings.partition { $0 >= span.lowerBound }
  }

  /// Whether a source wrote lines in a span that were too frequent to keep each time.
  private func isSpoken(_ span: ClosedRange<Instant>) -> Bool {
    spoken.contains { stretches in
      let next = stretches.partition { $0.upperBound >= span.lowerBound }
      return next < stretches.endIndex && stretches[next].lowerBound <= span.upperBound
    }
  }
}
