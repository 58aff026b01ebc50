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
  package func certainSeconds(in observations: Observations) -> Double {
    let end = window.to ?? shownUntil(in: observations)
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
    let isCut = window.to == nil || beganUnseen(in: observations)
    return max(0, min(certain, end.seconds(since: at) - (isCut ? 0 : Slack.stamp)))
  }

  /// Up to when an outage without an end is known to have lasted: while clients fail, or a link is seen to stay broken.
  package func shownUntil(in observations: Observations) -> Instant {
    let failed = max(client?.failures.last?.at ?? at, errors.last?.at ?? at)
    if observations.lastAt <= failed + ClientTime.timeout { return observations.lastAt }
    return breaks.reduce(failed) { latest, part in max(latest, part.window.to ?? lastSign(of: part, in: observations)) }
  }

  /// Up to when the source that has shown a break would have shown its end.
  private func lastSign(of part: LinkBreak, in observations: Observations) -> Instant {
    guard let line = part.by else { return observations.lastAt }
    if observations.coverage.routine.isSearchResult { return line.at }
    if part.link == .server, observations.mayBePromoted(after: part.window.from),
      let term = observations.leadership.terms.last
    {
      return term.from
    }
    // A client that has fallen silent may wait, or its lines and those of the link may have been cut off together.
    let hasStopped = line.member.flatMap { observations.agents[$0]?.track.last } == .stopped
    if client != nil, !hasStopped, let heard = observations.coverage.times(of: line.source).last,
      observations.lastAt > heard + observations.timing.ttl
    {
      return heard
    }
    return observations.directory.members.compactMap(observations.earlyEnd).min() ?? observations.lastAt
  }

  private func beganUnseen(in observations: Observations) -> Bool {
    at.seconds(since: observations.firstAt) < Slack.report && !observations.showsCluster(before: at)
      && breaks.first?.by?.endsWork != true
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
