import Algorithms
import Model

/// Trouble of proxies and poolers.
extension DisturbanceFinder {
  func routing() -> [Disturbance] {
    tracks.routes.withoutServer.compactMap { span in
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
    return tracks.coverage.lastTime(of: start.source, before: before) == nil && check?.source != start.source
  }

  /// The stops of proxies and poolers, as far as they left writes no way.
  func entranceStops() -> [Disturbance] {
    tracks.routes.closures.compactMap { stop in
      guard stop.backend == nil, let window = stop.blocking else { return nil }
      guard stop.entrance.role == .pooler else { return Disturbance(.proxyRestart, in: window, by: stop.evidence) }
      return stop.kind == .exit || isOnWayOfWrites(stop) ? Disturbance(.poolerDown, in: window, by: stop.evidence) : nil
    }
  }

  /// A pooler in a member's container ends with that container, and carries writes only while the member leads.
  private func isOnWayOfWrites(_ stop: RouteClosure) -> Bool {
    let host = log.directory.member(ofSource: stop.by.source)
    if let host, occurrences.contains(.runtimeExited, member: host, in: stop.window) { return false }
    guard let member = tracks.poolers.members[stop.by.source] else { return !startsWithMember(stop.by) }
    let around = stop.window.widened(bySeconds: Slack.report)
    let isOnLeader = [stop.window.from, stop.window.to ?? log.lastAt].allSatisfy { leadership.leader(at: $0) == member }
    return isOnLeader && !occurrences.contains(.serverStarting, member: member, in: around)
  }

  /// In a stream without names, a pooler that starts together with a server is taken for that member's own.
  private func startsWithMember(_ line: Occurrence) -> Bool {
    let soon = Window(from: line.at, to: line.at + Slack.report)
    return line.kind == .poolerStarting && log.directory.members.contains(where: log.directory.isMixed)
      && occurrences.of(.serverStarting, in: soon).contains { $0.source == line.source }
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
