import Algorithms
import Model

/// The changes of a write backend's one server that only a proxy without times shows.
///
/// Each such change stops the clients. So their outages date the changes, if there are equally many of both.
struct RouteChanges {
  /// The positions of the lines in which the primary fails its check, and a server passes it again.
  private var gaps: [(down: Int, up: Int)] = []
  /// The same for each change of the server, in which the new one may pass its check before the old one fails it.
  private var changes: [(down: Int, up: Int)] = []

  /// Whether the checks show which server is primary.
  private var showsPrimary = false

  /// Takes only logs in which no member tells who leads.
  init(in events: [TimedEvent]) {
    let checks = events.indices.filter { place in
      guard !events[place].isPlaced, let backend = events[place].event[.backend],
        let server = events[place].event[.server]
      else { return false }
      return !ProxyHistory.isForReads(backend) && !ProxyHistory.isOfOtherProgram(backend, server: server)
    }
    guard Set(checks.map { events[$0].event[.backend] }).count == 1,
      Set(checks.map { events[$0].event.source }).count == 1,
      events.of([.agentHeartbeat, .leaderAcquired, .timelineSelected]).isEmpty
    else { return }
    // A proxy that starts takes all servers for UP, so the primary is the one that has passed, or that is left over.
    var (primary, down): (String?, Int?)
    var failed: [Event] = []
    var overtaken: (server: String, at: Int)?
    for place in checks {
      let line = events[place].event
      if line.confirmsRole {
        if let lost = down.take() {
          gaps.append((lost, place))
          if events[lost].event[.server] != line[.server] { changes.append((lost, place)) }
        } else if let primary, primary != line[.server] {
          overtaken = (primary, place)
        }
        primary = line[.server]
      } else if line.kind == .proxyServerDown {
        if let old = overtaken, old.server == line[.server], line.fields.integer(.active) == 1 {
          changes.append((place, old.at))
          gaps.append((place, old.at))
          overtaken = nil
        }
        let isLeftOver = primary == nil && !line.deniesRole && failed.allSatisfy(\.deniesRole)
        if line.emptiesBackend, line[.server] == primary || isLeftOver { down = down ?? place }
        if primary == nil, failed.count < 64 { failed.append(line) }
      }
    }
    showsPrimary = primary != nil
  }

  /// Dates the changes by the clients' outages; returns the last change if that is not possible.
  func place(in events: inout [TimedEvent]) -> (down: Event, up: Event)? {
    guard showsPrimary else { return nil }
    // pg_ctl prints no time either, and the line before its message may be hours old.
    defer { events.removeAll { $0.event.kind == .promotionRequested && $0.event.stamp ?? $0.event.outer == nil } }
    guard let change = changes.last else { return nil }
    // Clients also fail until a new cluster exists.
    let creation = events.first { $0.event.kind == .bootstrapStarted }?.at
    let outages = Self.outages(in: events).filter { $0.lowerBound > creation ?? $0.lowerBound - 1 }
    guard outages.count == gaps.count else { return (events[change.down].event, events[change.up].event) }
    for (gap, outage) in zip(gaps, outages) {
      for (place, at) in [(gap.down, outage.lowerBound), (gap.up, outage.upperBound)] {
        (events[place].at, events[place].isPlaced) = (at, true)
        (events[place].earliest, events[place].latest) = (outage.lowerBound, outage.upperBound)
      }
    }
    // The other lines about these gaps would seem to hold at the end of the log.
    let (last, backend) = (gaps.last.map { max($0.down, $0.up) } ?? 0, events[change.up].event[.backend])
    events = events.enumerated().filter { $1.isPlaced || $0 > last || $1.event[.backend] != backend }
      .sorted { ($0.element.at, $0.offset) < ($1.element.at, $1.offset) }.map(\.element)
    return nil
  }

  /// From the first failure after a success to the next success.
  private static func outages(in events: [TimedEvent]) -> [ClosedRange<Instant>] {
    let kinds: [EventKind] = [.clientWriteSucceeded, .clientWriteFailed, .clientConnectFailed]
    let attempts = events.filter { $0.isPlaced && kinds.contains($0.event.kind) }
    let runs = attempts.trimming(while: \.event.kind.isClientFailure).split { !$0.event.kind.isClientFailure }
    // While the proxy has two servers, every other attempt succeeds.
    return runs.map { (from: attempts[$0.startIndex].at, to: attempts[$0.endIndex].at) }
      .filter { $0.to > $0.from + Slack.step }.chunked { $1.from < $0.to + Horizon.delay }
      .map { $0[$0.startIndex].from...$0[$0.startIndex].to }
  }
}
