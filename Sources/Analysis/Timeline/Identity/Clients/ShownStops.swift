import Algorithms
import Model

/// When writes stopped according to the cluster's own lines and to known clients.
struct ShownStops {
  /// One interruption of writes.
  struct Stop: Timed {
    /// The first sign.
    var at: Instant
    /// By then writes had certainly stopped.
    var certainAt: Instant
    /// Nil if no line shows it.
    var end: Instant?
  }

  /// The write outages and the changes of the leader, in time order.
  let outages: [Stop]
  /// Signs that a primary or the way to it was lost, which prove no outage by themselves; in time order.
  let signs: [Stop]
  /// The times in which a backend for reads had no server.
  private let lossesOfReads: [Window]
  /// Whether a client with a parser writes.
  let hasOwnClient: Bool
  /// The times in which certainly no server was primary.
  let vacancies: [Window]
  /// The times in which the primary was probably lost, the only proxy or pooler had ended, or a known client could not
  /// write.
  let blockades: [Window]
  /// The stops of the whole stack, with which every service in it pauses.
  let stackStops: [Window]
  let promotions: [Instant]
  /// The time in which the clients of a stack that starts first get through.
  let opening: Window?
  /// How often a proxy without times was started again.
  let undatedRestarts: Int
  let logEnd: Instant

  init(_ cluster: Observations, until end: Instant) {
    let (occurrences, disturbances) = (cluster.log.occurrences, cluster.disturbances)
    let writes = WritesTrack(cluster.openOutages, disturbances: disturbances)
    let changes = disturbances.filter { $0.stopsWrites || $0.stopsEntrance }.map {
      Stop(at: $0.start, certainAt: $0.change?.acquiredAt ?? $0.start, end: $0.window.to)
    }
    outages = (changes + writes.outages.map { Stop(at: $0.at, certainAt: $0.onset, end: $0.window.to) })
      .sorted { $0.at < $1.at }
    let lossKinds: [EventKind] = [
      .leaderDemoting, .replicationBroken, .serverBackendCrashed, .proxyStopping, .poolerStopping,
    ]
    let losses = occurrences.of(lossKinds).filter(cluster.tracks.coverage.hasTime)
    signs = (losses.map { Stop(at: $0.at, certainAt: $0.at) } + Self.silences(in: cluster, until: end))
      .sorted { $0.at < $1.at }
    lossesOfReads = cluster.tracks.vacanciesOfReads.map(\.window)
    hasOwnClient = cluster.tracks.clients.isObserved

    let lost = writes.breaks.filter { $0.link == .server }
    let members = cluster.log.directory.members
    let areAllHeard = members.count > 1 && members.allSatisfy(cluster.tracks.isLogging)
    let certain = lost.filter {
      areAllHeard && $0.basis != .presumed(.silence) && cluster.silences.coversAllHeard(during: $0.window)
    }
    func certainWindow(_ part: LinkBreak) -> Window {
      Window(from: part.certainAt, to: part.window.to ?? cluster.log.lastAt)
    }
    vacancies = certain.map(certainWindow)
    let entranceStops = Set<Int?>(disturbances.filter(\.stopsEntrance).map(\.number))
    let exits = writes.breaks.filter { entranceStops.contains($0.disturbance) }
    let ofClients = writes.outages.compactMap(\.client)
    blockades = (lost + exits).map(certainWindow) + ofClients.map(\.window)
    stackStops = disturbances.filter { $0.kind == .stackStop }.map(\.window)
    promotions = occurrences.of(.leaderAcquired).filter { $0.reason == .lock }.map(\.at)
    opening = cluster.tracks.startup?.to.map { Window(from: $0 - ProxyTime.reconnection - Slack.step, to: $0) }
    logEnd = end
    undatedRestarts = max(0, cluster.tracks.proxies.undated.restarts.count - cluster.tracks.stackStops.count)
  }

  /// Whether the cluster's own lines explain a failure at this instant.
  func isNearOutage(_ instant: Instant) -> Bool {
    let begun = outages[..<outages.partitioningIndex { $0.at > instant + PatroniDefaults.ttl }]
    return begun.suffix(4).contains { $0.end.map { instant <= $0 + ProxyTime.reconnection } ?? true }
  }

  /// A reader fails before the proxy has noticed that its last standby is gone.
  func isNearLossOfReads(_ instant: Instant) -> Bool {
    lossesOfReads.suffix(Self.mostLosses).contains { $0.widened(bySeconds: Horizon.trouble).contains(instant) }
  }

  /// Limits the work for each failure of a client.
  private static let mostLosses: Int = 64

  /// A frozen leader logs nothing, so it stopped within a round of its last heartbeat.
  ///
  /// If only its Patroni is frozen, clients write until the proxy drops it.
  private static func silences(in cluster: Observations, until end: Instant) -> [Stop] {
    let beats = cluster.log.occurrences.of(.agentHeartbeat).filter { $0.statedRole == .leader }
    let timing = cluster.tracks.timing
    let pauses = beats.adjacentPairs().filter { $1.folded == nil && $1.at > $0.at + timing.lateRound }.map(\.0)
    let last = beats.suffix(1).filter {
      end > $0.at + timing.lateRound && cluster.log.lastAt > $0.at + timing.round - Slack.stamp
    }
    return (pauses + last).map { Stop(at: $0.at, certainAt: $0.at + timing.round + ProxyTime.checks) }
  }
}
