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
    if let loss = tracks.proxies.stranded, !hasClientSucceeded(after: loss) { return strandedProxy }
    return lastingRefusal
  }

  /// Which of several proxies has no server for writes; the log does not show which of them clients use.
  public var strandedProxy: String? {
    tracks.proxies.stranded.map {
      "the proxy \(log.name(of: $0.source)) has had no server for writes since \($0.at.timeOfDay)"
    }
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
    // After a failed reload, HAProxy's master process logs errors, but the old workers keep running.
    let reload = log.occurrences.of(.faultConfiguration).last { $0.role == .proxy }?.index ?? -1
    let failedStarts = log.occurrences.of(.faultOther).after(index: reload).filter { $0.reason == .noListener }
    let own = program == .proxy ? [tracks.proxies.stops[...], failedStarts[...]] : []
    return lastFinalEnd(own.flatMap { $0.filter { $0[.frontend] == nil }.lastOfEachProgram }) { _ in true }
      ?? lastFinalEnd(log.lastExits) { entrance(endedBy: $0) == program }
  }

  /// Whether a proxy or a pooler that ended is the only one of its Compose project, whose log has all services.
  func isOnly(_ program: ComponentRole, endedBy end: Occurrence) -> Bool {
    guard let log = onlyLog(of: program), self.log.sources[log]?.isOfCompose == true else { return false }
    return end.source == log || end[.name]?.isContainer(ofSource: self.log.name(of: log)) == true
  }

  /// The log of the only proxy or pooler; nil if there are several, or none.
  func onlyLog(of program: ComponentRole) -> SourceID? {
    let named = log.sources.indices.filter { ComponentRole(entranceNamed: log.sources[$0].name) == program }
    let writers = Set(log.chronology.events.lazy.filter { $0.event.role == program }.map(\.event.source))
    return writers.union(named.map { SourceID($0) }).only
  }

  /// The last of some ends that nothing followed: no start, no further line and no client that works.
  private func lastFinalEnd(_ ends: [Occurrence], where isEntrance: (Occurrence) -> Bool) -> Occurrence? {
    guard !log.occurrences.contains(.runtimeStoppingAll) else { return nil }
    return ends.last { end in
      !hasClientSucceeded(after: end) && !isHeard(after: end) && isEntrance(end) && !isStarted(after: end)
    }
  }

  /// Whether a proxy or a pooler ended, also in a container whose name does not tell; nil for other programs.
  public func entrance(endedBy end: Occurrence) -> ComponentRole? {
    if end.event.unit != nil, end.isOfOtherService { return nil }
    if let role = end.entrance { return role }
    guard end.member == nil, let source = log.sourcesByName[end[.name]]?.first else { return nil }
    if tracks.proxies.undated.source?.index == source { return .proxy }
    return log.firstRoles[source].flatMap { [.proxy, .pooler].contains($0) ? $0 : nil }
  }

  /// The last end of a proxy's or a pooler's container or service in a time.
  public func exit(of program: ComponentRole, in window: Window) -> Occurrence? {
    self.log.occurrences.of(.runtimeExited, in: window).last { entrance(endedBy: $0) == program }
  }

  /// The log in which a proxy last showed its work.
  public var proxySource: SourceID? {
    log.occurrences.last(.proxyServerUp, .proxyServerDown)?.source ?? tracks.proxies.undated.source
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

  func isOpen(_ pause: PoolerPause) -> Bool { pause.end == nil && !hasClientSucceeded(after: pause.line) }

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

  /// Whether a client has succeeded well after a line; a request that began earlier may end a moment after the line.
  private func hasClientSucceeded(after line: Occurrence) -> Bool {
    guard let success = log.occurrences.last(.clientWriteSucceeded, .clientReadSucceeded) else { return false }
    return success.at.seconds(since: line.at) >= Slack.step
  }

  /// Whether a program of the same kind began after an end; it may have nothing to log for a long time then.
  private func isStarted(after end: Occurrence) -> Bool {
    let start: EventKind = entrance(endedBy: end) == .proxy ? .proxyStarting : .poolerStarting
    return log.occurrences.of(start, .runtimeStateChanged).after(index: end.index).contains { line in
      line.kind == start || (line[.name] == end[.name] && [.starting, .started, .healthy].contains(line.state))
    }
  }

  /// Whether the program that a line is about has logged anything later.
  public func isHeard(after line: Occurrence) -> Bool {
    let name = line[.name] ?? log.name(of: line.source)
    return log.sourcesByName[name, default: []].contains { index in
      if let last = tracks.coverage.times(of: SourceID(index)).last, last > line.at + Slack.stamp { return true }
      return line.kind == .runtimeExited && hasLineWithoutTime(in: SourceID(index), after: line)
    }
  }

  /// Whether a container has logged a line without a timestamp after Compose reported its exit in the same input.
  private func hasLineWithoutTime(in source: SourceID, after exit: Occurrence) -> Bool {
    guard log.sources[source]?.input == log.sources[exit.source]?.input else { return false }
    return log.lastUnstampedArrivals[source].map { $0 > exit.arrival } ?? false
  }
}

extension Occurrence {
  /// Whether a proxy or a pooler ended, as far as the line or a container's name tells; nil for other programs.
  fileprivate var entrance: ComponentRole? {
    role == .proxy ? .proxy : ComponentRole(entranceNamed: self[.name] ?? "")
  }
}

extension [Occurrence] {
  var lastOfEachProgram: [Occurrence] {
    reversed().uniqued { [$0.source: [$0[.name], $0.event.unit]] }.reversed()
  }
}
