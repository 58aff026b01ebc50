import Model

/// Tells when a pipe or a command has delivered its old lines, which no end of file marks.
///
/// Old lines come faster than they were written. The system time cannot tell them, as a log's zone may be unknown.
package struct StreamBacklog {
  /// The uptime at which the current second began; nil before the first event.
  private var start: Double?
  private var isOver = false
  /// Of the current second; one container may be hours behind another.
  private var times: [String: ClosedRange<Instant>] = [:]
  private var bytes = 0

  private static let flood = 64 * 1024

  package init() {}

  package var isArriving: Bool { start != nil && !isOver }

  package mutating func note(_ messages: [LiveMessage], bytes count: Int, uptime: Double) {
    guard !isOver else { return }
    bytes += count
    for case .event(let event) in messages {
      start = start ?? uptime
      guard event.at.isDated else { continue }
      let known = times[event.source] ?? event.at...event.at
      times[event.source] = min(known.lowerBound, event.at)...max(known.upperBound, event.at)
    }
  }

  /// Call whenever the stream has nothing to read.
  package mutating func pause(uptime: Double) {
    guard let seconds = start.map({ uptime - $0 }), seconds >= 1, !isOver else { return }
    let covered = times.values.map { $0.upperBound.seconds(since: $0.lowerBound) }.max() ?? 0
    // A busy log catches up slowly, and a recording that is played at some speed is meant to alert.
    isOver = covered < seconds * (bytes > Self.flood ? 3 : 120)
    (start, times, bytes) = (uptime, [:], 0)
  }
}
