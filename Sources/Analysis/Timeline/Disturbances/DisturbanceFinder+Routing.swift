import Algorithms
import Model

/// Trouble of proxies and poolers.
extension DisturbanceFinder {
  func routing() -> [Disturbance] {
    tracks.proxies.withoutServer.compactMap { span in
      // A proxy has no server until its first checks after a start; that is no outage, unless a client had got through.
      let awaitsFirstChecks = tracks.proxies.starts.contains { start in
        let age = span.window.from.seconds(since: start.at)
        guard age >= -Slack.stamp, age < ProxyTime.checks, isFirstStart(start) else { return false }
        return tracks.clients.writesSucceeded.within(Window(from: start.at, to: max(start.at, span.window.from)))
          .isEmpty
      }
      // Nor is the wait for the first checks of a cluster that has just been created.
      let creation = span.window.to.map {
        Window(from: max(span.window.from - Slack.step, $0 - tracks.timing.failover), to: $0)
      }
      let awaitsCreation = creation.map { occurrences.contains(.bootstrapSucceeded, in: $0) } ?? false
      // `--tail` may have cut off the line of the start, but not the first round of checks.
      let opening = span.window.to.flatMap { end in
        occurrences.of(.proxyServerUp, in: Window(from: end, to: end)).first { $0.index > span.by.index }
      }
      let isBeforeMembers = log.directory.members.compactMap(log.appearance).allSatisfy { $0 > span.window.from }
      let isFirstRound =
        opening.map(tracks.proxies.followsFailedFirstRound) == true && isBeforeMembers
        && !log.showsCluster(before: span.window.from)
      guard !awaitsFirstChecks, !awaitsCreation, !isFirstRound else { return nil }
      return Disturbance(.routing, in: span.window, by: [span.by])
    }
  }

  /// Whether a start is the proxy's first; coverage omits lines without times, so earlier checks are looked up, too.
  private func isFirstStart(_ start: Occurrence) -> Bool {
    let before = start.at - Slack.stamp
    let check = occurrences.last(.proxyServerUp, .proxyServerDown, in: .upTo(before))
    return lastLogTime(of: start.source, before: before) == nil && check?.source != start.source
  }

  /// Starts of a proxy that had been running before.
  func proxyRestarts() -> [Disturbance] {
    var result: [Disturbance] = []
    let startsAndEnds = occurrences.of(.proxyStarting, .proxyStopping, .runtimeExited)
    let bySource = Dictionary(grouping: occurrences.of(.proxyStarting, .proxyStopping, .proxyWorkerDied), by: \.source)
    let newProcesses = Set(bySource.values.flatMap { ProxyStarts.restarts(among: $0.map(\.event)) }.map(\.arrival))
    let onlyProxy = newProcesses.isEmpty ? nil : conditions.onlyLog(of: .proxy)
    var runs: [SourceID: Instant] = [:]
    for start in tracks.proxies.starts {
      let lastLine = lastLogTime(of: start.source, before: start.at - Slack.burst)
      let run = runs[start.source]
      if run.map({ start.at > $0 + Slack.burst }) ?? true { runs[start.source] = start.at }
      let isNewProcess = newProcesses.contains(start.arrival)
      let before = lastLine ?? untimedEnd(before: start, among: startsAndEnds)
      guard let earlier = before ?? (isNewProcess ? start.at : nil) else { continue }
      if let last = result.last, last.window.widened(bySeconds: Slack.report).contains(start.at) { continue }
      let stops = tracks.proxies.stops.filter { stop in
        guard stop.source == start.source, stop.at >= (run ?? stop.at) else { return false }
        return stop.at <= start.at && start.at.seconds(since: stop.at) < RuntimeTime.restartDelay
      }
      let exit = occurrences.last(.runtimeExited, in: Window(from: earlier, to: start.at)).flatMap {
        $0[.name]?.isContainer(ofSource: log.name(of: start.source)) == true ? $0 : nil
      }
      // A reload stops only single listeners of the old worker, while a real stop ends the whole process.
      let hasEnded = stops.contains { $0[.frontend] == nil } || exit != nil
      let areClientsHurt = hurtsClients(from: stops.first?.at ?? earlier, to: start.at)
      let isRestart = hasEnded || (isNewProcess && start.source == onlyProxy)
      guard areClientsHurt ?? isRestart else { continue }
      let moment = Window(from: start.at, to: start.at)
      let lastWrite = tracks.clients.outages.of(.write, overlapping: moment).first?.lastGood?.at
      // A proxy that is killed logs nothing, so without a client only its new start has a time.
      let missed = missedTakeover(before: start, since: earlier)
      let unlogged = areClientsHurt == nil ? missed ?? start.at : max(earlier, lastWrite ?? earlier)
      let from = [stops.last?.at, exit?.at].compactMap { $0 }.min() ?? unlogged
      result.append(Disturbance(.proxyRestart, in: Window(from: from, to: start.at), by: [stops.last, start]))
    }
    return result
  }

  /// A takeover after which a proxy that usually logs all the time stayed silent until its start.
  private func missedTakeover(before start: Occurrence, since lastLine: Instant) -> Instant? {
    guard tracks.coverage.silences(of: start.source).contains(where: { $0.contains(start.at - Slack.step) })
    else { return nil }
    return leadership.terms.within(Window(from: lastLine, to: start.at)).last?.from
  }

  /// When a proxy without times ended before a start, if the lines of other programs around both date them.
  private func untimedEnd(before start: Occurrence, among startsAndEnds: [Occurrence]) -> Instant? {
    let container = log.name(of: start.source)
    let previous = startsAndEnds.before(index: start.index).suffix(Self.mostEndsInBetween).last { line in
      guard line.kind == .runtimeExited else { return line.source == start.source }
      return line[.name]?.isContainer(ofSource: container) == true
    }
    guard let end = previous, end.kind != .proxyStarting else { return nil }
    return start.at.seconds(since: end.at) <= Horizon.memory ? end.at : nil
  }

  /// Limits the search backwards, so that a flood of starts takes linear time.
  private static let mostEndsInBetween = 64

  /// Whether clients' writes stopped around a span; nil without client lines.
  private func hurtsClients(from start: Instant, to end: Instant) -> Bool? {
    let span = Window(from: max(start, end - RuntimeTime.restartDelay) - Slack.client, to: end + ClientTime.timeout)
    guard tracks.clients.hasLines(in: span) else { return nil }
    if !tracks.clients.outages.of(.write, overlapping: span).isEmpty { return true }
    let moment = Window(from: end, to: end)
    return tracks.clients.unprovenPauses.of(.write, overlapping: span).contains { $0.mayBelong(to: moment) }
  }

  private func lastLogTime(of source: SourceID, before instant: Instant) -> Instant? {
    let sightings = tracks.coverage.times(of: source)
    return sightings[..<sightings.partitioningIndex { $0 >= instant }].last
  }

  func poolerDowns() -> [Disturbance] {
    tracks.poolers.downs.filter { down in
      // A pooler in a member's container ends with that container.
      let host = log.directory.member(ofSource: down.by.source)
      if let host, occurrences.contains(.runtimeExited, member: host, in: down.window) { return false }
      guard let member = tracks.poolers.members[down.by.source] else { return !startsWithMember(down.by) }
      let around = down.window.widened(bySeconds: Slack.report)
      let isOnLeader = [down.window.from, down.window.to ?? log.lastAt].allSatisfy {
        leadership.leader(at: $0) == member
      }
      return isOnLeader && !occurrences.contains(.serverStarting, member: member, in: around)
    }.map { Disturbance(.poolerDown, in: $0.window, by: [$0.by]) }
  }

  /// In a stream without names, a pooler that starts together with a server is taken for that member's own.
  private func startsWithMember(_ line: Occurrence) -> Bool {
    let soon = Window(from: line.at, to: line.at + Slack.report)
    return line.kind == .poolerStarting && log.directory.members.contains(where: log.directory.isMixed)
      && occurrences.of(.serverStarting, in: soon).contains { $0.source == line.source }
  }

  /// A proxy or a pooler that ended for good, if clients failed afterwards or have no other one to use.
  func lostEntrances() -> [Disturbance] {
    [ComponentRole.pooler, .proxy].compactMap { program in
      guard let end = conditions.lostEntrance(program),
        hurtsClients(from: end.at, to: log.lastAt) ?? conditions.isOnly(program, endedBy: end)
      else { return nil }
      return Disturbance(program == .proxy ? .proxyRestart : .poolerDown, in: Window(from: end.at, to: nil), by: [end])
    }
  }

  /// A pooler that rejects many clients in a short time, other than for a wrong password or database name.
  func poolerComplaints(besides exhausted: [Disturbance]) -> [Disturbance] {
    let poolerFaults: Set<Reason> = [.waitTimeout, .loginTimeout, .serverLogin, .tooMany]
    let complaints = tracks.poolers.clientsFailed.filter { line in
      let earlier = exhausted[..<exhausted.partitioningIndex { $0.start > line.at }].last
      return poolerFaults.contains(line.reason ?? .other) && earlier?.window.contains(line.at) != true
        && !tracks.poolers.lacksDatabase(line)
        && tracks.poolers.members[line.source].map { leadership.leader(at: line.at) == $0 } ?? true
    }
    return groups(.poolerFailing, of: complaints).filter { $0.evidence.count >= 5 }
  }

  /// Clients that wait in vain for one of the pooler's connections, although the pooler reaches a working primary.
  func exhaustedPools() -> [Disturbance] {
    let poolers = tracks.poolers
    let waits = poolers.clientsFailed.filter { line in
      guard line.reason == .waitTimeout, let age = line.seconds(.ageSeconds),
        let leader = leadership.leader(at: line.at),
        let primary = tracks.servers[leader]?.openings.last(upTo: line.at),
        tracks.serverState(of: leader, at: line.at).isWritable,
        primary.from <= max(line.at - age, log.firstAt)
      else { return false }
      let reached = poolers.serverConnected.last(upTo: line.at - age)?.at ?? log.firstAt
      // Of the server connections that failed later, only the next few can have begun before the client's timeout.
      return !poolers.failedAttempts.after(reached).prefix(8).contains { $0.began <= line.at }
    }
    return groups(.poolExhausted, of: waits).filter { $0.evidence.clients >= 2 }.map { found in
      var found = found
      found.window.from = max(log.firstAt, found.start - (found.evidence.first?.seconds(.ageSeconds) ?? 0))
      return found
    }
  }
}
