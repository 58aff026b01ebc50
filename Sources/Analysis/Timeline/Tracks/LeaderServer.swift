package import Model

extension ClusterTracks {
  /// The state of a leader's server, if constant in a window; without its log, the standbys' streams are the evidence.
  package func server(ofLeader leader: String, throughout window: Window) -> MemberEnd.Server? {
    if isLogging(leader), let history = servers[leader] {
      guard history.state(at: window.from).isWritable, history.changes.within(window).allSatisfy(\.state.isWritable)
      else { return nil }
      let beforeAndAfter = [Window.upTo(window.from - Slack.tick), Window(from: window.from + Slack.tick, to: nil)]
      if beforeAndAfter.allSatisfy({ agents[leader]?.lastLead(in: $0) != nil }) { return .primary }
      if isCutOffFromDCS(leader, since: window.from) { return .unresponsive }
    }
    let around = window.widened(bySeconds: Slack.client)
    let standbys = log.directory.members.filter { $0 != leader }.map {
      (name: $0, breaks: replication[$0]?.breaks.within(around) ?? [])
    }
    let hasStandbyLostLeader = standbys.flatMap(\.breaks).contains { line in
      [.replicationBroken, .replicationConnectFailed].contains(line.kind)
        && line[.host].map { log.directory.canonical($0) == leader } ?? true
    }
    if hasStandbyLostLeader, !isLogging(leader) { return .unresponsive }
    let isFollowed = standbys.contains { $0.breaks.isEmpty && servers[$0.name]?.hasServerLog == true }
    return isFollowed && lastFollowing(of: leader, in: Window(from: window.from, to: nil)) != nil ? .primary : nil
  }

  /// Whether a standby lost its stream, or failed to reach its upstream, about when a proxy's checks failed.
  package func isUpstreamLost(around check: Instant) -> Bool {
    let window = Window(from: check - ProxyTime.checks, to: check + ProxyTime.checks)
    let kinds: [EventKind] = [.replicationBroken, .replicationConnectFailed, .replicationTerminated]
    return log.occurrences.of(kinds, in: window).contains { $0.role == .server && !$0.isSaidByUpstream }
  }

  /// Whether the leader's requests to the DCS have failed since an instant, while a standby still reads the lock.
  private func isCutOffFromDCS(_ leader: String, since start: Instant) -> Bool {
    let since = Window(from: start + Slack.stamp, to: nil)
    return log.occurrences.contains(.dcsUnreachable, member: leader, in: since)
      && agents[leader]?.lastLead(in: since) == nil
      && lastFollowing(of: leader, in: since) != nil
  }
}
