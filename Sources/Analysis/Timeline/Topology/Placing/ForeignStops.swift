import Algorithms
import Model

/// The times in which foreign servers and poolers were down or refused work, and with which their own clients fail.
///
/// A part of the cluster may fail at the same moment by chance, so a run of failures must fit from beginning to end.
struct ForeignStops: Sendable {
  /// Whether the site has a foreign server, so that a driver's error alone does not lead to the cluster.
  let hasServer: Bool
  /// For each part, in time order; the first one is the time before its start, if the log has that.
  private let downs: [[Window]]
  /// For each foreign server, those that begin with a logged stop.
  private let loggedDowns: [[Window]]
  /// When any of them turned a client away, in time order.
  private let refusals: [Instant]

  /// Limits the work for each client and pooler.
  private static let mostParts: Int = 32

  private static let stops: Set<EventKind> = [
    .serverShutdownRequested, .serverBackendCrashed, .poolerStopping, .runtimeExited,
  ]
  private static let refusing: Set<EventKind> = [
    .serverRefusedWrite, .serverRefusedSession, .serverEndedSession, .poolerClientFailed,
  ]

  init(_ site: SiteLines, servers: [SourceID: Placing], poolers: [SourceID] = []) {
    let foreign: [SourceID] = servers.filter { $0.value.placement == .foreign }.keys.sorted()
    let sources = Set((foreign + poolers).prefix(Self.mostParts))
    hasServer = !foreign.isEmpty
    var lines: [SourceID: [TimedEvent]] = [:]
    for line in sources.isEmpty ? [] : site.of(.server) + site.of(.pooler) + site.of(.runtime) where line.isPlaced {
      let subject: SourceID? =
        line.event.role == .runtime ? line.event[.name].flatMap { site.sources(named: $0).first } : line.event.source
      if let subject, sources.contains(subject) { lines[subject, default: []].append(line) }
    }
    lines = lines.mapValues { $0.sorted { $0.at < $1.at } }
    downs = lines.sorted { $0.key < $1.key }.map { Self.downs(in: $0.value) }
    loggedDowns = foreign.prefix(Self.mostParts).map { source in
      let own: [TimedEvent] = lines[source] ?? []
      let stops = Set(own.filter { Self.stops.contains($0.event.kind) }.map(\.at))
      return Self.downs(in: own).filter { stops.contains($0.from) }
    }
    refusals = lines.values.joined().filter { Self.refusing.contains($0.event.kind) }.map(\.at).sorted()
  }

  private static func downs(in lines: [TimedEvent]) -> [Window] {
    var windows: [Window] = []
    var lastSign: Instant = Window.always.from
    for line in lines {
      let (kind, isDown): (EventKind, Bool) = (line.event.kind, windows.last.map { $0.to == nil } ?? false)
      if !isDown, stops.contains(kind) { windows.append(Window(from: line.at, to: nil)) }
      // A killed server may log only its next start.
      if !isDown, kind == .serverStarting { windows.append(Window(from: lastSign, to: nil)) }
      if isDown, kind == .serverReady || kind == .poolerStarting { windows[windows.count - 1].to = line.at }
      lastSign = line.at
    }
    return windows
  }

  /// Whether a run of failures begins and ends with the trouble of a foreign part.
  ///
  /// `delay` is the time that a client may take to notice a stop or a start. Both lists are in time order.
  func explain(_ run: [Instant], despite successes: [Instant], delay: Double) -> Bool {
    guard let first = run.first, let last = run.last else { return false }
    // A part that turns its own clients away all the time would explain anything.
    let earlier = Window(from: first - Horizon.trouble, to: first - Slack.stamp)
    let beginsWithRefusal: Bool = isRefused(first) && refusals.within(earlier).isEmpty
    if beginsWithRefusal, run.allSatisfy(isRefused) { return true }
    return downs.contains { windows in
      guard let down = windows[..<windows.partitioningIndex { $0.from > first + Slack.stamp }].last,
        first <= down.from + delay || beginsWithRefusal,
        down.to.map({ last <= $0 + delay + Slack.report || isRefused(last) }) ?? true
      else { return false }
      return successes.first(after: first).map { $0 + Slack.step >= down.to ?? $0 + Horizon.memory } ?? true
    }
  }

  /// Whether a part went on working through a stop of each foreign server, and so uses none of them.
  func areOutlived(byWorkIn works: (Window) -> Bool) -> Bool {
    loggedDowns.allSatisfy { $0.suffix(Self.mostParts).contains(where: works) }
  }

  private func isRefused(_ failure: Instant) -> Bool {
    !refusals.within(Window(from: failure, to: failure).widened(bySeconds: Slack.burst)).isEmpty
  }
}
