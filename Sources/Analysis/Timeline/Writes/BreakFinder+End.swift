import Model

extension BreakFinder {
  /// The links that the last lines show broken, although no disturbance has begun that break.
  func standingBreaks(besides found: [LinkBreak], after disturbances: [Disturbance]) -> [LinkBreak] {
    guard conditions.signOfWrites?.basis != .shown, !conditions.isStandbyCluster(at: log.lastAt) else { return [] }
    let open = Set(found.filter { $0.window.to == nil }.map(\.link))
    // By itself, a leader's last line may be one of a start, or of a handover that another log would show.
    let loss = disturbances.contains { $0.isTrigger && !$0.affectsOnlyReplica } ? endOfLeader : nil
    let listedDown = conditions.listing.flatMap { $0.outage == nil ? nil : $0.lastRow }
    let lines: [(link: Link, by: Occurrence?)] = [
      (.server, conditions.signOfWrites == nil ? loss ?? listedDown : nil),
      (.route, emptiedBackend ?? firstRefusedSession),
      (.pooler, conditions.attemptsOfStrandedPooler?.first),
    ]
    return lines.compactMap { link, line in
      guard let line, !open.contains(link) else { return nil }
      return LinkBreak(link: link, window: Window(from: line.at, to: nil), basis: .presumed(.links), by: line)
    }
  }

  /// The line in which the last leader gave up, or its server stopped.
  private var endOfLeader: Occurrence? {
    let term = tracks.leadership.terms.last
    let server = term.flatMap { tracks.servers[$0.member]?.currentChange }
    let stop = [.down, .starting, .stopping, .resetting].contains(server?.state) ? server?.began : nil
    let own = [stop, term?.ended].compactMap(\.self).filter(tracks.coverage.isComplete(after:))
    return own.max { $0.at < $1.at }
  }

  /// The first session that the proxy refused; nil while another backend that may be for writes serves sessions.
  private var firstRefusedSession: Occurrence? {
    guard let first = conditions.sessionsRefusedByProxy?.first else { return nil }
    let isServed = log.occurrences.of(.proxySessionEnded, in: Window(from: first.at, to: nil)).contains {
      $0.isServed && $0[.backend] != first[.backend] && !log.topology.servesReads($0[.backend])
    }
    return isServed ? nil : first
  }

  private var emptiedBackend: Occurrence? {
    conditions.isWithoutRoute && !conditions.isStarting ? tracks.routes.withoutServer.last?.by : nil
  }
}
