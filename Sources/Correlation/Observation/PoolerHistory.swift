import Model

/// The events of all poolers.
public struct PoolerHistory: Sendable {
  /// Spans in which a pooler was down: from its end, or its last line, to its next start.
  public let downs: [(window: Window, by: Occurrence)]
  public let serverConnected: [Occurrence]
  public let serverClosed: [Occurrence]
  public let clientsFailed: [Occurrence]
  /// Failed connection attempts to the server in time order.
  let failedAttempts: [PoolerAttempts.Attempt]

  init(_ occurrences: Occurrences, sightings: [[Instant]], contents: [SourceContent]) {
    serverConnected = occurrences.of(.poolerServerConnected)
    serverClosed = occurrences.of(.poolerServerClosed)
    clientsFailed = occurrences.of(.poolerClientFailed)
    failedAttempts = PoolerAttempts.failures(in: occurrences.of(.poolerServerConnected, .poolerServerClosed))
    downs = Self.downs(occurrences, sightings, contents)
  }

  private static func downs(
    _ occurrences: Occurrences,
    _ sightings: [[Instant]],
    _ contents: [SourceContent]
  ) -> [(window: Window, by: Occurrence)] {
    var result: [(window: Window, by: Occurrence)] = []
    for occurrence in occurrences.of(.poolerStopping, .poolerStarting) {
      if let last = result.last, last.window.contains(occurrence.at) {
        if occurrence.kind == .poolerStarting { result[result.count - 1].window.to = occurrence.at }
      } else if occurrence.kind == .poolerStopping {
        result.append((Window(from: occurrence.at, to: nil), occurrence))
      } else if contents[occurrence.source]?.poolersFirstLine != occurrence.event.arrival {
        // A start without an earlier end means that the process died, unless its log begins here.
        let seen = sightings[occurrence.source] ?? []
        let limit = occurrence.at - 0.5
        guard let earlier = seen[..<seen.partition(where: { $0 >= limit })].last else { continue }
        result.append((Window(from: earlier, to: occurrence.at), occurrence))
      }
    }
    return result
  }
}
