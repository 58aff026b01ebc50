import Algorithms
import Model

/// The conditions of signs that depend on other lines.
extension ClusterTracks {
  /// Whether the line reports a killed agent, and the server's own lines go on after it.
  func serverOutlivesAgent(_ exit: Occurrence) -> Bool {
    guard exit.isAgentKilled, let member = exit.member else { return false }
    let after = Window(from: exit.at + Slack.stamp, to: nil)
    let next = log.occurrences.list(ofMember: member).within(after).first { line in
      line.hasOwnTime && (line.role == .server || line.kind == .agentHeartbeat)
    }
    return next.map { [.primary, .recovery].contains(serverState(of: member, at: $0.at)) } ?? false
  }

  /// Whether a standby that asks for WAL which its upstream does not have will not get it.
  ///
  /// A cascading standby may only be ahead of its upstream for a moment, and waits until the upstream has caught up.
  func staysAheadOfUpstream(_ line: Occurrence) -> Bool {
    guard line.reason == .waiting, let member = line.member else { return true }
    let patience = log.directory.members.count > 2 ? ServerTime.replicationTimeout : ServerTime.streamRetry
    return (replication[member]?.lastingStream(after: line.at) ?? log.lastAt).seconds(since: line.at) >= patience
  }

  /// Whether an event still holds: Kubernetes renews it every few minutes while a container goes on failing.
  func isCurrent(_ event: Occurrence) -> Bool {
    event.event.outer == nil || log.lastAt.seconds(since: event.at) < RuntimeTime.eventRenewal
  }

  /// Whether the server runs soon after a failed start, which Patroni retries in its next round.
  func startsSoon(after failure: Occurrence) -> Bool {
    guard let member = failure.member else { return false }
    let soon = servers[member]?.changes.after(failure.at).upTo(failure.at + timing.lateRound) ?? []
    return soon.contains { $0.state == .recovery || $0.state == .primary }
  }

  /// Whether `lock file "postmaster.pid" already exists` only shows that two threads of Patroni started the server.
  func isSecondStart(_ failure: Occurrence) -> Bool {
    let justBefore = Window(from: failure.at - Slack.step, to: failure.at)
    return failure.reason == .lockFile
      && log.occurrences.contains(.serverReady, .serverReadyReadOnly, member: failure.member, in: justBefore)
  }
}

extension Occurrence {
  var refusesReplication: Bool {
    switch kind {
    case .replicationSlotChanged: reason == .missing || reason == .active
    case .faultConfiguration: self[.setting] == "max_wal_senders"
    // Patroni opens a replication connection to its own server, too.
    default: !["127.0.0.1", "::1", "[local]"].contains(self[.host] ?? "") && shows(.replicationLogin)
    }
  }

  var isFailsafe: Bool { kind == .dcsFailsafe || (kind == .leaderKept && reason == .failsafe) }

  /// Whether a member did not answer the leader's failsafe request, Patroni's only POST to others, or rejected it.
  var isFailedFailsafe: Bool { shows(.failsafeRequest) }

  /// Whether the error is the DCS's own, so that the agent had reached it.
  public var isErrorFromStore: Bool { shows(.storeAnswered) || StoreRefusal(self) != nil }

  /// Whether a leader steps down because it could not use the DCS.
  var isDemotionForStoreFailure: Bool {
    (kind == .leaderDemoting || kind == .leaderDemoted) && (reason == .dcs || reason == .renewFailed)
  }

  /// Whether a client's error is about its own statement, which only a server that accepts writes can answer.
  public var isStatementError: Bool { event.isStatementError }

  /// Whether a client's failure is an answer that only a working server gives.
  package var isAnswerOfServer: Bool { event.isAnswerOfServer }
  package var isRefusedLogin: Bool { event.isRefusedLogin }
  package var answerOfServer: String? { event.answerOfServer }
}
