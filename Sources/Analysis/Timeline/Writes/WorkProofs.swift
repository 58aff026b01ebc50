import Model

/// Finds the proofs of work before and after an outage, between which it must have lain.
package struct WorkProofs: ReadsTracks {
  let outage: WriteOutage
  let tracks: ClusterTracks

  /// The most that the outage can have lasted, in seconds; nil unless lines prove work on both sides.
  package var longestSeconds: Double? { outage.window.to.flatMap { seconds(until: firstWork(after: $0)) } }

  /// The most that the cluster can have been without a primary, if that is all that is known to have stopped writes.
  ///
  /// Clients may have waited for longer, for a proxy or a pooler whose log is missing.
  package var longestWithoutPrimary: Double? {
    guard let end = outage.window.to, outage.breaks.allSatisfy({ [.server, .lock].contains($0.link) }),
      let primary = primary(at: end), let heartbeat = tracks.agents[primary]?.firstRound(after: end - Slack.tick)
    else { return nil }
    // The errors of a client may have drawn the outage out beyond the time without a primary.
    guard outage.breaks.contains(where: { $0.window.to.map { $0 + Slack.step >= end } ?? true }) else { return nil }
    let isReady: Bool = tracks.servers[primary]?.hasServerLog == true
    return heartbeat.isLeaderHeartbeat ? seconds(until: isReady ? end : heartbeat.latest) : nil
  }

  private func seconds(until proof: Instant?) -> Double? {
    guard let end = outage.window.to, let proof, proof <= end + ProxyTime.reconnection,
      let before = lastWork(before: end)
    else {
      return nil
    }
    return max(proof, end).seconds(since: min(before, outage.at))
  }

  private func primary(at instant: Instant) -> String? {
    tracks.leadership.leader(at: instant).flatMap { tracks.serverState(of: $0, at: instant).isWritable ? $0 : nil }
  }

  private func lastWork(before end: Instant) -> Instant? {
    let write: Instant? = tracks.clients.writesSucceeded.last(upTo: outage.at)?.earliest
    let proofs: [Instant] = [write].compactMap(\.self) + workOfPrimary(before: end)
    return proofs.max().flatMap { $0 + Horizon.lately >= outage.at ? $0 : nil }
  }

  /// The primary's last heartbeat and its last replayed commit; neither shows that a proxy or a pooler worked.
  private func workOfPrimary(before end: Instant) -> [Instant] {
    guard let first = outage.breaks.first, [.server, .lock].contains(first.link),
      let primary = tracks.leadership.leader(at: outage.at - Slack.tick)
    else { return [] }
    let heartbeat: Instant? = tracks.agents[primary]?.lastLead(in: .upTo(outage.at))?.earliest
    let takeover: Instant? = tracks.leadership.terms.within(Window(from: outage.at, to: end)).first?.from
    let commit: Instant? = takeover.flatMap { tracks.lastCommit(of: primary, replacedAt: $0)?.at }
    return [heartbeat, commit].compactMap(\.self).filter { $0 <= outage.at }
  }

  private func firstWork(after end: Instant) -> Instant? {
    let write: Instant? = tracks.clients.writesSucceeded.first(after: end - Slack.tick)?.latest
    return [write, workOfAllLinks(after: end)].compactMap(\.self).min()
  }

  /// When the proxy has logged `Server primary/pg2 is UP` for a primary, and a pooler has had the time to try again.
  ///
  /// The pooler's log may be missing, and its `new connection to server` does not show that the login succeeded.
  private func workOfAllLinks(after end: Instant) -> Instant? {
    let reach = Window(from: outage.at, to: end + ProxyTime.checks)
    guard let check = primary(at: end).flatMap({ tracks.proxies.firstUp(of: $0, in: reach) })?.by, check.hasTime else {
      return nil
    }
    return max(end, check.latest) + ProxyTime.poolerAttempt
  }
}

extension Observations {
  package func proofsOfWork(around outage: WriteOutage) -> WorkProofs { WorkProofs(outage: outage, tracks: tracks) }
}
