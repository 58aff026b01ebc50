import Algorithms
package import Model

/// A track for each proxy and pooler, and the times in which they leave writes no way together.
package struct RouteTracks: Sendable {
  /// Of all proxies, their backends for writes, and poolers, in the order of their beginnings.
  package let closures: [RouteClosure]
  /// The times in which writes are proven to have found no server in a proxy, with the first line that shows it.
  package let withoutServer: [(window: Window, backend: String, by: Occurrence)]
  package let address: AddressHistory
  /// A backend that is empty at the end for want of the leader, where neither a line nor a file shows another one.
  package let unexplainedIdleBackend: RouteClosure?

  init(
    _ log: IdentifiedLog,
    coverage: LogCoverage,
    proxies: ProxyHistory,
    clients: ClientHistory,
    leadership: Leadership
  ) {
    let topology: Topology = log.topology
    address = AddressHistory(log, coverage: coverage)
    let lines: [Entrance.ID?: [Occurrence]] = Dictionary(
      grouping: log.occurrences.of(EntranceStops.kinds),
      by: topology.entrance
    )
    let entrances: [Entrance] = topology.own(.proxy) + topology.own(.pooler)
    let stops: [RouteClosure] = entrances.flatMap { entrance -> [RouteClosure] in
      guard let own = lines[entrance.id] else { return [] }
      return EntranceStops(
        log: log,
        coverage: coverage,
        clients: clients,
        leadership: leadership,
        entrance: entrance,
        lines: own
      ).closures
    }
    let vacancies: [RouteClosure] = proxies.vacancies.filter { !topology.servesReads($0.backend) }
    let ways = ParallelWays(
      log,
      closures: stops + vacancies,
      proxies: proxies,
      clients: clients,
      leadership: leadership,
      address: address
    )
    closures = (stops + vacancies).compactMap(ways.judged).sorted {
      ($0.window.from, $0.by.index) < ($1.window.from, $1.by.index)
    }
    withoutServer = Self.joined(closures)
    let hasOtherBackend: Bool =
      topology.uses.values.count { $0 == .writes } > 1
      || Set(topology.backends.map(\.name)).count { !topology.servesReads($0) } > 1
    unexplainedIdleBackend =
      hasOtherBackend ? nil : closures.last { $0.isIdle && $0.window.to == nil && $0.blocking == nil }
  }

  /// Parallel proxies lose the same server, which is one loss.
  private static func joined(_ closures: [RouteClosure]) -> [(window: Window, backend: String, by: Occurrence)] {
    var spans: [(window: Window, backend: String, by: Occurrence)] = []
    var last: RouteClosure?
    for closure in closures.sorted(by: { $0.blocking?.from ?? $0.window.from < $1.blocking?.from ?? $1.window.from }) {
      guard let window = closure.blocking, let backend = closure.backend else { continue }
      let isOfOtherWay: Bool = last?.entrance != closure.entrance || last?.backend != backend
      if closure.isParallel, isOfOtherWay, let open = spans.last?.window, open.overlaps(window) {
        spans[spans.count - 1].window = open.around([window])
      } else {
        spans.append((window, backend, closure.by))
      }
      last = closure
    }
    return spans
  }

  /// The stops of proxies or poolers, also the last ones for good.
  package func stops(of role: ComponentRole) -> [RouteClosure] {
    closures.filter { $0.entrance.role == role && $0.backend == nil }
  }

  /// The ways that are lost at the end of the log although writes may have another one, each once.
  package var spareLosses: [RouteClosure] {
    closures.filter { $0.isSpareLoss && $0.window.to == nil }.uniqued(on: \.entrance)
  }

  /// The end of a proxy or a pooler among those.
  package func spareStop(of role: ComponentRole) -> Occurrence? {
    spareLosses.last { $0.entrance.role == role && $0.backend == nil }?.by
  }

  /// The stopped pooler through which writes must pass at the end of the log.
  package var stoppedPooler: RouteClosure? {
    closures.last { $0.entrance.role == .pooler && $0.kind == .stop }.flatMap {
      $0.blocking.map { $0.to == nil } == true ? $0 : nil
    }
  }

  /// Whether a line only says that a backend is empty because its one server is a standby.
  func isIdle(_ line: Occurrence) -> Bool {
    guard line.emptiesBackend else { return false }
    return closures.contains {
      $0.isIdle && $0.backend == line[.backend] && $0.window.widened(bySeconds: Slack.step).contains(line.at)
    }
  }
}
