package import Model

/// One time without writes.
package struct WriteOutage: Hashable, Sendable, Timed {
  package var window: Window
  /// Nil if only the links show it.
  package var client: ClientOutage?
  /// In the order in which they broke; empty if no line shows why a client failed.
  package var breaks: [LinkBreak]
  /// The failures in it of clients that log no writes.
  package var errors: [Occurrence] = []

  package var at: Instant { window.from }

  /// By then writes had certainly stopped.
  package var onset: Instant {
    guard let client else { return breaks.map(\.certainAt).min() ?? at }
    return [client.lastGood.map { $0.latest + 2 * client.rhythm }, client.failures.first?.latest].compactMap(\.self)
      .min() ?? at
  }

  /// The seconds for which some link was certainly broken, or clients failed.
  package func certainSeconds(in openOutages: OpenOutages) -> Double {
    let end = window.to.map { earliestEnd(near: $0, in: openOutages.tracks) } ?? shownUntil(in: openOutages)
    var parts = breaks.map { part in
      let to = min(part.window.to ?? end, end)
      return min(max(at, part.certainAt), to).milliseconds..<to.milliseconds
    }
    for seen in [errors, client?.failures ?? []] {
      guard let first = seen.first, let last = seen.last else { continue }
      parts.append(min(first.latest, last.earliest).milliseconds..<last.earliest.milliseconds)
    }
    let certain = Double(RangeSet(parts).ranges.reduce(0) { $0 + $1.count }) / 1000
    // An edge in the log may be off by a second, but the log's own edges are not.
    let isCut = window.to == nil || beganUnseen(in: openOutages)
    return max(0, min(certain, end.seconds(since: at) - (isCut ? 0 : Slack.stamp)))
  }

  /// HAProxy's `Server primary/pg2 is UP` without a time may have been written right after the line before it.
  private func earliestEnd(near end: Instant, in tracks: ClusterTracks) -> Instant {
    let checks: [Occurrence] = tracks.log.occurrences.of(.proxyServerUp, in: Window(from: end, to: end))
    let undated: Instant? = checks.first { !$0.hasTime }?.earliest
    return max(at, undated ?? earliestPromotion(foundAt: end, in: tracks) ?? end)
  }

  /// A takeover that only `I am (pg2), the leader with the lock` shows may lie just after its writer's round before.
  private func earliestPromotion(foundAt end: Instant, in tracks: ClusterTracks) -> Instant? {
    guard let term = tracks.leadership.terms.last(upTo: end), term.beginning == .implied, term.from == end,
      let heartbeat = term.began, heartbeat.kind == .agentHeartbeat, let writer = heartbeat.member
    else { return nil }
    return tracks.agents[writer]?.lastSign(upTo: end - Slack.stamp)?.at ?? at
  }

  /// Up to when an outage without an end is known to have lasted: while clients fail, or a link is seen to stay broken.
  package func shownUntil(in openOutages: OpenOutages) -> Instant {
    let failed = max(client?.failures.last?.at ?? at, errors.last?.at ?? at)
    if openOutages.log.lastAt <= failed + ClientTime.timeout { return openOutages.log.lastAt }
    return breaks.reduce(failed) { latest, part in max(latest, part.window.to ?? lastSign(of: part, in: openOutages)) }
  }

  /// Up to when the source that has shown a break would have shown its end.
  private func lastSign(of part: LinkBreak, in openOutages: OpenOutages) -> Instant {
    let (log, tracks) = (openOutages.log, openOutages.tracks)
    guard let line = part.by else { return log.lastAt }
    if tracks.coverage.routine.isSearchResult { return line.at }
    if part.link == .server, openOutages.mayBePromoted(after: part.window.from), let term = tracks.leadership.terms.last
    {
      return term.from
    }
    // A client that has fallen silent may wait, or its lines and those of the link may have been cut off together.
    let hasStopped = line.member.flatMap { tracks.agents[$0]?.lastChange?.state } == .stopped
    let heard = client != nil && !hasStopped ? tracks.coverage.times(of: line.source).last : nil
    if let heard, log.lastAt > heard + tracks.timing.ttl { return heard }
    return log.directory.members.compactMap(openOutages.silences.earlyEnd).min() ?? log.lastAt
  }

  private func beganUnseen(in openOutages: OpenOutages) -> Bool {
    at.seconds(since: openOutages.log.firstAt) < Slack.report && !openOutages.log.showsCluster(before: at)
      && breaks.first?.by?.showsWorkUntilLoss != true
  }
}

extension WriteOutage {
  /// What the outage proves if no disturbance accounts for it; nil if it is no landmark.
  ///
  /// A client that logs its writes has a disturbance for each outage that matters, and a table only shows a state.
  package var landmark: Disturbance? {
    let part = breaks.first { $0.disturbance == nil && $0.link != .server }
    guard client == nil, part != nil || !errors.isEmpty else { return nil }
    let kind: Disturbance.Kind = part.map { $0.link == .route ? .routing : .poolerFailing } ?? .client
    var proven = Disturbance(kind, in: window, by: [part?.by] + errors.prefix(4).map(Optional.some))
    proven.number = -1
    return proven
  }
}
