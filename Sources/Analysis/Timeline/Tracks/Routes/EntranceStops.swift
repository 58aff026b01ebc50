import Algorithms
import Model

/// Finds the times in which one proxy or pooler did not run.
struct EntranceStops {
  let log: IdentifiedLog
  let coverage: LogCoverage
  let clients: ClientHistory
  let leadership: Leadership
  let entrance: Entrance
  /// Its own starts and stops, and a runtime's lines about it, in time order.
  let lines: [Occurrence]

  /// The kinds of `lines`.
  static let kinds: [EventKind] = [
    .proxyStarting, .proxyStopping, .proxyWorkerDied, .poolerStarting, .poolerStopping, .runtimeExited,
    .runtimeStateChanged, .faultConfiguration, .faultOther,
  ]

  var closures: [RouteClosure] { (entrance.id.role == .proxy ? proxyRestarts : poolerStops) + [finalEnd].compacted() }

  private var occurrences: Occurrences { log.occurrences }

  /// Whether clients' writes stopped around a span; nil without client lines.
  private func hurtsClients(from start: Instant, to end: Instant) -> Bool? {
    let span = Window(from: max(start, end - RuntimeTime.restartDelay) - Slack.client, to: end + ClientTime.timeout)
    guard clients.hasLines(in: span) else { return nil }
    if !clients.outages.of(.write, overlapping: span).isEmpty { return true }
    let moment = Window(from: end, to: end)
    return clients.unprovenPauses.of(.write, overlapping: span).contains { $0.mayBelong(to: moment) }
  }

  // MARK: - An end for good

  /// The last end that neither a start nor a further line has followed.
  private var finalEnd: RouteClosure? {
    guard !occurrences.contains(.runtimeStoppingAll) else { return nil }
    // After a failed reload, HAProxy's master process logs errors, but the old workers keep running.
    let afterReload: ArraySlice<Occurrence> = lines.suffix { $0.kind != .faultConfiguration }
    let ends: [Occurrence?] = [
      afterReload.last { $0.reason == .noListener && $0[.frontend] == nil },
      lines.last { $0.role == .proxy && $0.event.endsEntrance }, lines.last { $0.kind == .runtimeExited },
    ]
    guard let end = ends.compacted().first(where: { !coverage.isHeard(after: $0, in: log) && !isStarted(after: $0) })
    else { return nil }
    var closure = RouteClosure(
      entrance: entrance.id,
      kind: .exit,
      window: Window(from: end.at, to: nil),
      evidence: [end]
    )
    closure.hurtsClients = hurtsClients(from: end.at, to: log.lastAt)
    return closure
  }

  /// It may have nothing to log for a long time after its start.
  private func isStarted(after end: Occurrence) -> Bool {
    lines.after(index: end.index).contains { line in
      let isStarted: Bool = line[.name] == end[.name] && [.starting, .started, .healthy].contains(line.state)
      return line.kind == .proxyStarting || line.kind == .poolerStarting || isStarted
    }
  }

  // MARK: - Proxies

  /// Starts of a proxy that had been running before.
  private var proxyRestarts: [RouteClosure] {
    let own: [Occurrence] = lines.filter { [.proxyStarting, .proxyStopping, .proxyWorkerDied].contains($0.kind) }
    let bySource: [SourceID: [Occurrence]] = Dictionary(grouping: own, by: \.source)
    let newProcesses = Set(bySource.values.flatMap { ProxyStarts.restarts(among: $0.map(\.event)) }.map(\.arrival))
    let (allStops, exits) = (own.filter { $0.kind != .proxyStarting }, lines.filter { $0.kind == .runtimeExited })
    var result: [RouteClosure] = []
    var runs: [SourceID: Instant] = [:]
    for start in own where start.kind == .proxyStarting {
      let run: Instant? = runs[start.source]
      if run.map({ start.at > $0 + Slack.burst }) ?? true { runs[start.source] = start.at }
      let isNewProcess: Bool = newProcesses.contains(start.arrival)
      let before: Instant? =
        coverage.lastTime(of: start.source, before: start.at - Slack.burst) ?? untimedEnd(before: start)
      guard let earlier = before ?? (isNewProcess ? start.at : nil) else { continue }
      if let last = result.last, last.window.widened(bySeconds: Slack.report).contains(start.at) { continue }
      let recent = Window(from: max(run ?? Window.always.from, start.at - RuntimeTime.restartDelay), to: start.at)
      let stops: [Occurrence] = allStops.within(recent).filter { $0.source == start.source }
      let exit: Occurrence? = exits.within(Window(from: earlier, to: start.at)).last
      // A reload stops only single listeners of the old worker, while a real stop ends the whole process.
      let isRestart: Bool = stops.contains { $0[.frontend] == nil } || exit != nil || isNewProcess
      let areClientsHurt: Bool? = hurtsClients(from: stops.first?.at ?? earlier, to: start.at)
      guard isRestart || areClientsHurt == true else { continue }
      let logged: Instant? = [stops.last?.at, exit?.at].compacted().min()
      let from: Instant = logged ?? unloggedEnd(before: start, since: earlier, areClientsHurt: areClientsHurt == true)
      let evidence: [Occurrence] = [stops.last, start].compactMap(\.self)
      var closure = RouteClosure(
        entrance: entrance.id,
        kind: .stop,
        window: Window(from: from, to: start.at),
        evidence: evidence
      )
      (closure.hurtsClients, closure.isCertain) = (areClientsHurt, isRestart)
      result.append(closure)
    }
    return result
  }

  /// A proxy that is killed logs nothing, so without a client only its new start has a time.
  private func unloggedEnd(before start: Occurrence, since lastLine: Instant, areClientsHurt: Bool) -> Instant {
    guard areClientsHurt else { return missedTakeover(before: start, since: lastLine) ?? start.at }
    let outage: ClientOutage? = clients.outages.of(.write, overlapping: Window(from: start.at, to: start.at)).first
    return max(lastLine, outage?.lastGood?.at ?? lastLine)
  }

  /// A takeover after which a proxy that usually logs all the time stayed silent until its start.
  private func missedTakeover(before start: Occurrence, since lastLine: Instant) -> Instant? {
    guard coverage.silences(of: start.source).contains(where: { $0.contains(start.at - Slack.step) }) else {
      return nil
    }
    return leadership.terms.within(Window(from: lastLine, to: start.at)).last?.from
  }

  /// When a proxy without times ended before a start, if the lines of other programs around both date them.
  private func untimedEnd(before start: Occurrence) -> Instant? {
    let kinds: [EventKind] = [.proxyStarting, .proxyStopping, .runtimeExited]
    guard let end = lines.before(index: start.index).last(where: { kinds.contains($0.kind) }),
      end.kind != .proxyStarting
    else { return nil }
    return start.at.seconds(since: end.at) <= Horizon.memory ? end.at : nil
  }

  // MARK: - Poolers

  /// From each end, or the last sign of life, to the next start.
  private var poolerStops: [RouteClosure] {
    var stops: [(window: Window, by: Occurrence)] = []
    for line in lines where line.kind == .poolerStopping || line.kind == .poolerStarting {
      if let last = stops.last, last.window.contains(line.at) {
        if line.kind == .poolerStarting { stops[stops.count - 1].window.to = line.at }
      } else if line.kind == .poolerStopping {
        stops.append((Window(from: line.at, to: nil), line))
      } else if !isRestartOfMember(line), let window = unloggedStop(before: line) {
        stops.append((window, line))
      }
    }
    return stops.map { window, line in
      let whole = Window(from: window.from, to: window.to ?? work(after: line))
      return RouteClosure(entrance: entrance.id, kind: .stop, window: whole, evidence: [line])
    }
  }

  /// The time before a start in which a pooler was down without a line about its end; nil if its log begins here.
  private func unloggedStop(before start: Occurrence) -> Window? {
    let times: [Instant] = coverage.times(of: start.source)
    // An image's entrypoint may print some lines just before the first start.
    let hasRun: Bool =
      log.contents[start.source]?.poolersFirstLine != start.arrival
      && times.first.map { $0 < start.at - Slack.report } == true
    let lastWrite: Instant? = lastWrite(beforeReturnAt: start.at, isRestart: hasRun)
    guard hasRun || lastWrite != nil else { return nil }
    // An idle pooler logs nothing, so its last line dates the stop only together with a client's last write.
    let lastLine: Instant? = hasRun ? times.last(upTo: start.at - Slack.burst) : nil
    return Window(from: lastWrite.map { max($0, lastLine ?? $0) } ?? start.at, to: start.at)
  }

  /// The last write of a client that failed until the pooler started, and then wrote again.
  ///
  /// Unless the pooler's own log shows a restart, only a closed port ties the failures to it.
  private func lastWrite(beforeReturnAt start: Instant, isRestart: Bool) -> Instant? {
    clients.outages.of(.write, overlapping: Window(from: start, to: start)).last { outage in
      let endsWithStart: Bool = outage.firstGood.map { $0.at <= start + Slack.report } == true
      return isRestart || endsWithStart && outage.failures.last(upTo: start)?.shows(.portClosed) == true
    }?.lastGood?.at
  }

  /// When a stopped pooler connects to a server again; `docker compose logs -f` may leave out the lines of its start.
  private func work(after stop: Occurrence) -> Instant? {
    let later = Window(from: stop.at + RuntimeTime.stopGrace, to: nil)
    return occurrences.first(Sign(.poolerServerConnected) { $0.source == stop.source }, member: nil, in: later)?.at
  }

  /// Whether the agent in the pooler's container had fallen silent or starts with it, so that the whole member was down.
  private func isRestartOfMember(_ start: Occurrence) -> Bool {
    let neighbours: [String] = occurrences.members.filter {
      occurrences.last(.agentHeartbeat, member: $0)?.source == start.source
    }
    guard let member = neighbours.only else { return false }
    let startUp = Window(from: start.at - Slack.report, to: start.at + Horizon.calm)
    if occurrences.contains(.agentStarted, .agentServerDown, member: member, in: startUp) { return true }
    let lastRound = Window(from: start.at - PatroniDefaults.lateRound, to: start.at)
    return !occurrences.list(ofMember: member).within(lastRound).contains { $0.role == .agent }
  }
}

extension LogCoverage {
  func lastTime(of source: SourceID, before instant: Instant) -> Instant? {
    let sightings: [Instant] = times(of: source)
    return sightings[..<sightings.partitioningIndex { $0 >= instant }].last
  }

  /// Whether the program that a line is about has logged anything later.
  func isHeard(after line: Occurrence, in log: IdentifiedLog) -> Bool {
    log.sourcesByName[line[.name] ?? log.name(of: line.source), default: []].map(SourceID.init).contains { source in
      if let last = times(of: source).last, last > line.at + Slack.stamp { return true }
      // A container may log a line without a timestamp after Compose has reported its exit in the same input.
      guard line.kind == .runtimeExited, sources[source]?.input == sources[line.source]?.input else { return false }
      return log.lastUnstampedArrivals[source].map { $0 > line.arrival } ?? false
    }
  }
}
