import Algorithms
public import Model

/// The way of clients to the primary, as the last lines of proxies and poolers show it.
extension Conditions {
  /// What keeps clients from a primary that works; nil if no line shows it.
  public var closedEntrance: String? {
    if let end = lostEntrance {
      return "\(end[.name] ?? log.name(of: end.source)) has ended, and no line shows that it started again"
    }
    if let pause = openPause { return "\(log.name(of: pause.source)) has been paused since \(pause.at.timeOfDay)" }
    return lastingRefusal
  }

  /// Whether a proxy without times was restarted often enough to explain each outage that the cluster does not.
  package var hasUndatedProxyRestart: Bool {
    let outages = tracks.clients.outages.of(.write, overlapping: .always).count { !$0.isBeforeFirstUse }
    let changes = tracks.leadership.terms.dropFirst().count
    return tracks.proxies.undated.restarts.count >= max(tracks.stackStops.count + 1, outages - changes)
  }

  /// A change of the primary that only a proxy without times shows.
  package var undatedFailover: (old: String, new: String, by: Evidence)? {
    tracks.proxies.undatedChange.map { ($0.down[.server] ?? "", $0.up[.server] ?? "", undatedEvidence($0.up)) }
  }

  /// The last line of a client without times whose log ends in failures.
  package var untimedClientFailure: Evidence? {
    let failures = tracks.clients.outsiders.clients.values.compactMap(\.lastingFailure)
    return failures.min { $0.arrival < $1.arrival }.map(undatedEvidence)
  }

  /// The end of a proxy or a pooler that did not start again, unless the whole cluster was stopped.
  public var lostEntrance: Occurrence? { lostEntrance(.proxy) ?? lostEntrance(.pooler) }

  package func lostEntrance(_ program: ComponentRole) -> Occurrence? {
    tracks.routes.stops(of: program).last { $0.kind == .exit && $0.window.to == nil && !$0.isSpareLoss }?.by
  }

  /// Whether a proxy or a pooler ended, also in a container whose name does not tell; nil for other programs.
  public func entrance(endedBy end: Occurrence) -> ComponentRole? { log.topology.entrance(of: end)?.role }

  /// The last end of a proxy's or a pooler's container or service in a time.
  public func exit(of program: ComponentRole, in window: Window) -> Occurrence? {
    let spares = Set(
      tracks.routes.stops(of: program).filter { $0.isParallel && $0.blocking == nil && $0.window.overlaps(window) }.map(
        \.entrance
      )
    )
    return self.log.occurrences.of(.runtimeExited, in: window).last { exit in
      log.topology.entrance(of: exit).map { $0.role == program && !spares.contains($0) } ?? false
    }
  }

  /// The log of the proxy that has no server for writes, that failing clients use, or that last showed its work.
  public var proxySource: SourceID? {
    let empty: Occurrence? = tracks.routes.withoutServer.last.flatMap { $0.window.to == nil ? $0.by : nil }
    return empty?.source ?? usedProxy?.sources.first ?? log.occurrences.last(.proxyServerUp, .proxyServerDown)?.source
      ?? tracks.proxies.undated.source
  }

  /// Of several proxies, the only one that the failures of clients and poolers name.
  private var usedProxy: Entrance? {
    let proxies: [Entrance] = log.topology.own(.proxy)
    guard proxies.count > 1 else { return nil }
    let writers = tracks.clients.outsiders.clients.values.filter { $0.use != .reads }
    let named = Set(writers.flatMap(\.route.parts).map(\.name) + log.topology.own(.pooler).flatMap(\.leadsTo))
    return proxies.filter { named.contains($0.id.name) }.only
  }

  public var poolerSource: SourceID? {
    let kinds: [EventKind] = [
      .poolerLoginFailed, .poolerServerClosed, .poolerServerConnected, .poolerStopping, .poolerPaused,
    ]
    return log.occurrences.last(kinds, member: nil)?.source
  }

  /// Whether a pooler has refused a client, or logged anything in a log of its own, lately or well into an open outage.
  package var isPoolerHeardAtEnd: Bool {
    let times =
      tracks.poolers.sources.map { tracks.coverage.times(of: $0).last } + [tracks.poolers.clientsFailed.last?.at]
    let outage = tracks.clients.outages.of(.write, overlapping: Window(from: log.lastAt, to: nil)).last?.window.from
    // A pooler that cannot reach its server logs only once for each attempt.
    let reachesServer = poolerWithoutServer == nil && unresolvedServer == nil
    let pause = reachesServer ? Slack.step : ProxyTime.poolerAttempt
    let since = min(log.lastAt - pause, outage.map { $0 + ClientTime.timeout } ?? log.lastAt)
    return times.compactMap(\.self).contains { $0 >= since }
  }

  /// The pauses of poolers that no command has ended, and after which no client has succeeded.
  package var openPauses: [PoolerPause] { tracks.poolerPauses.filter(isOpen) }

  /// The last command that stopped a pooler's traffic, if nothing let it go on.
  public var openPause: Occurrence? { tracks.poolerPauses.last(where: isOpen)?.line }

  func isOpen(_ pause: PoolerPause) -> Bool { pause.end == nil && !log.hasClientSucceeded(after: pause.line) }

  func pause(begunBy line: Occurrence) -> PoolerPause? {
    tracks.poolerPauses[tracks.poolerPauses.partitioningIndex { $0.line.index >= line.index }...].first
  }

  /// Whether a pooler was resumed so lately that it may still hold back a login that failed during its pause.
  package func isJustResumed(pooler name: String, at now: Instant) -> Bool {
    log.occurrences.of(.poolerResumed).contains {
      self.log.name(of: $0.source) == name && now < $0.at + ProxyTime.poolerAttempt
    }
  }

  /// The line that shows the end of a pooler's pause.
  public func end(ofPause line: Occurrence) -> Occurrence? { pause(begunBy: line)?.end }

  /// Whether the program that a line is about has logged anything later.
  public func isHeard(after line: Occurrence) -> Bool { tracks.coverage.isHeard(after: line, in: log) }
}
