import Algorithms
import Model

extension Observations {
  func sign(of trouble: Trouble) -> Sign {
    switch trouble {
    case .stepDown: Sign(.leaderDemoting, .leaderDemoted)
    case .lockRelease: Sign(.leaderReleased)
    case .renewalFailure: Sign(.leaderRenewFailed)
    case .declinedElection: Sign(.candidateRefused)
    case .unfitPeer: Sign(.candidatePeerRefused)
    case .excludedCandidate: Sign(.operatorRefused) { [.sync, .notAllowed].contains($0.reason) }
    case .refusedHandover: Sign(.operatorRefused) { $0.reason == .noCandidate }
    case .silentPeer: Sign(.candidatePeerUnreachable)
    case .peerTimeout: Sign(.candidatePeerUnreachable) { $0.reason == .timeout && !$0.shows(.hostAnswered) }
    case .failedPromotion: Sign(.promotionFailed, until: [.serverReady])
    case .missingWatchdog:
      Sign(.faultWatchdog, .candidateRefused, .candidatePeerRefused, .promotionFailed, .leaderDemoted) {
        $0.kind == .faultWatchdog || $0.reason == .watchdog
      }
    case .storeFailure: Sign(.dcsUnreachable)
    case .storeTimeout: Sign(.dcsUnreachable) { $0.shows(.timedOut) }
    case .storeRefusal: Sign(.dcsUnreachable, .dcsSpaceExceeded) { StoreRefusal($0) != nil }
    case .fullStore: Sign(.dcsUnreachable, .dcsSpaceExceeded) { StoreRefusal($0) == .full }
    case .storeDenial: Sign(.dcsUnreachable, .leaderRenewFailed, .dcsSpaceExceeded)
    case .storeError: Sign(.dcsUnreachable, .leaderRenewFailed, .dcsSpaceExceeded) { $0.isAnswerOfStore }
    case .slowStore: Sign(.dcsSlow)
    case .storeDelay: Sign(.dcsSlow, .dcsTimedOut)
    case .lostQuorum: Sign(.dcsQuorumLost)
    case .failsafe: Sign(.dcsFailsafe, .leaderKept) { $0.isFailsafe }
    case .failedFailsafe: Sign(.candidatePeerUnreachable, .faultOther) { $0.isFailedFailsafe }
    case .exit: Sign(.runtimeExited)
    case .killedAgent: Sign(.runtimeExited) { $0.isAgentKilled }
    case .orphanedServer: Sign(.runtimeExited) { self.serverOutlivesAgent($0) }
    case .hostEvent: Sign(.faultOther) { $0.reason?.isOfHost == true }
    case .failingPod: Sign(.runtimeStateChanged) { $0.reason == .backOff && self.isCurrent($0) }
    case .failedAgentStart: Sign(.agentStartFailed)
    case .failedStart: Sign(.serverStartFailed)
    case .lastingFailedStart: Sign(.serverStartFailed) { !self.startsSoon(after: $0) && !self.isSecondStart($0) }
    case .listedFailedStart: Sign(.clusterMemberListed) { $0.state == .startFailed }
    case .stall: Sign(.agentServerUnresponsive) { !self.isExplained(stall: $0) }
    case .crash: Sign(.serverBackendCrashed, .serverReinitializing)
    case .sessionReset: Sign(.serverResettingSessions)
    case .crashRestart: Sign(.serverReinitializing)
    case .uncleanStart: Sign(.serverCrashRecovery, .serverWasInterrupted)
    case .wrongSetting: Sign(.faultConfiguration)
    case .refusedLogin: Sign(.faultAuthentication)
    case .terminatedSession: Sign(.serverEndedSession) { $0.reason == .admin }
    case .fullDisk: Sign(.faultDiskFull)
    case .failingDisk: Sign(.faultOther) { $0.reason == .storage && !$0.shows(.removableDrive) }
    case .noMemory: Sign(.faultOutOfMemory)
    case .noConnections: Sign(.faultConnectionsExhausted)
    case .noDescriptors: Sign(.faultFileDescriptors)
    case .nearWraparound: Sign(.faultOther) { $0.reason == .wraparoundNear }
    case .wraparound: Sign(.faultOther) { $0.reason == .wraparound }
    case .unresolvedName:
      Sign(
        .faultNameUnresolved,
        .replicationConnectFailed,
        .candidatePeerUnreachable,
        .poolerServerClosed,
        .proxyServerDown
      ) { $0.kind == .faultNameUnresolved || $0.reason == .dns }
    case .lostData: Sign(.faultDataLost)
    case .lostDirectory: Sign(.faultDataLost) { !$0.shows(.controlFileUnreadable) }
    case .damagedData: Sign(.faultDataCorrupt)
    case .foreignData: Sign(.faultSystemIDMismatch) { !self.isOvercome($0) }
    case .divergence: Sign(.timelineDiverged, .rewindDiverged, .rewindFailed) { !self.isOvercome($0) }
    case .failedRewind: Sign(.rewindFailed)
    case .impossibleRewind: Sign(.rewindImpossible) { $0.isRewindRuledOut }
    case .failedCopy: Sign(.cloneFailed)
    case .occupiedCopyTarget: Sign(.cloneFailed) { $0.shows(.copyTargetNotEmpty) }
    case .failedCopyMethod:
      Sign(.faultOther, until: [.cloneSucceeded, .agentHeartbeat, .replicationStreaming, .serverReadyReadOnly]) {
        $0.reason == .copyMethod
      }
    case .failedBootstrap: Sign(.bootstrapFailed)
    case .waitForLeader: Sign(.bootstrapWaiting)
    case .waitForRestore: Sign(.agentTaskRunning) { $0.action == .recovery }
    case .pausedReplay:
      Sign(.recoveryPaused, until: [.replicationStreaming, .serverReady, .serverStarting]) {
        $0.reason == .parameters || $0.reason == .target
      }
    case .failedArchiving: Sign(.faultArchiving)
    case .brokenStream: Sign(.replicationBroken, .replicationConnectFailed, .replicationReceiverStopped)
    case .lostStandby: Sign(.replicationSenderStopped)
    case .unreachableUpstream: Sign(.replicationConnectFailed)
    case .refusedReplication:
      Sign(.faultAuthentication, .faultConfiguration, .replicationSlotChanged) { $0.refusesReplication }
    case .missingSlot: Sign(.replicationSlotChanged) { $0.reason == .missing }
    case .missingHistory: Sign(.replicationBroken) { $0.isStreamRefused }
    case .lostSlot: Sign(.replicationSlotLost)
    case .lostLogicalSlot: Sign(.replicationSlotLost) { $0.isOfLogicalSlot }
    case .missingWAL: Sign(.replicationWALMissing) { !self.isOvercome($0) }
    case .removedWAL: Sign(.replicationWALMissing, .replicationSlotLost) { !self.isOvercome($0) }
    case .standbyAhead: Sign(.replicationAhead) { self.isLastingLead($0) }
    case .lag: Sign(.replicationLagging)
    case .noSynchronousStandby: Sign(.replicationSyncMissing) { $0.reason == nil }
    case .abandonedCommit: Sign(.replicationSyncMissing) { $0.reason != nil }
    case .readOnlyWrite: Sign(.serverRefusedWrite)
    case .failedWrite: Sign(.clientWriteFailed, .clientFailed)
    case .failedConnection: Sign(.clientConnectFailed)
    case .answeredClient: Sign(.clientFailed) { $0.event.isAnswerOfServer }
    case .checkTimeout: Sign(.proxyCheckFailed, .proxyServerDown) { $0.shows(.timedOut) }
    case .poolerPause: Sign(.poolerPaused)
    case .poolerRefusal: Sign(.poolerClientFailed)
    case .failedPoolerLogin: Sign(.poolerLoginFailed)
    case .refusedPoolerLogin: Sign(.poolerLoginFailed) { $0.shows(.loginRefused) }
    }
  }

  /// Whether the line reports a killed agent, and the server's own lines go on after it.
  private func serverOutlivesAgent(_ exit: Occurrence) -> Bool {
    guard exit.isAgentKilled, let member = exit.member else { return false }
    let after = Window(from: exit.at + Slack.stamp, to: nil)
    let next = occurrences.list(ofMember: member).within(after).first { line in
      line.hasOwnTime && (line.role == .server || line.kind == .agentHeartbeat)
    }
    return next.map { [.primary, .recovery].contains(serverState(of: member, at: $0.at)) } ?? false
  }

  /// Whether a standby that asks for WAL which its upstream does not have will not get it.
  ///
  /// One that follows another standby may only have been faster, and waits until that one has caught up.
  func isLastingLead(_ line: Occurrence) -> Bool {
    guard line.reason == .waiting, let member = line.member else { return true }
    let patience = directory.members.count > 2 ? ServerTime.replicationTimeout : ServerTime.streamRetry
    return (replication[member]?.lastingStream(after: line.at) ?? lastAt).seconds(since: line.at) >= patience
  }

  /// Kubernetes renews the event every few minutes while a container goes on failing.
  private func isCurrent(_ event: Occurrence) -> Bool {
    event.event.outer == nil || lastAt.seconds(since: event.at) < RuntimeTime.eventRenewal
  }

  /// Patroni tries again in its next round.
  private func startsSoon(after failure: Occurrence) -> Bool {
    guard let member = failure.member else { return false }
    let soon = servers[member]?.spans.after(failure.at).upTo(failure.at + timing.lateRound) ?? []
    return soon.contains { $0.state == .recovery || $0.state == .primary }
  }
}

extension Occurrence {
  fileprivate var refusesReplication: Bool {
    switch kind {
    case .replicationSlotChanged: reason == .missing || reason == .active
    case .faultConfiguration: self[.setting] == "max_wal_senders"
    // Patroni opens a replication connection to its own server, too.
    default: !["127.0.0.1", "::1", "[local]"].contains(self[.host] ?? "") && shows(.replicationLogin)
    }
  }

  var isFailsafe: Bool { kind == .dcsFailsafe || kind == .leaderKept && reason == .failsafe }

  /// Whether a member did not answer the leader's failsafe request, Patroni's only POST to others, or rejected it.
  var isFailedFailsafe: Bool { shows(.failsafeRequest) }

  /// Whether the error is the DCS's own, so that the agent had reached it.
  public var isAnswerOfStore: Bool { shows(.storeAnswered) || StoreRefusal(self) != nil }

  /// Whether a leader steps down because it could not use the DCS.
  var isForWantOfStore: Bool {
    (kind == .leaderDemoting || kind == .leaderDemoted) && (reason == .dcs || reason == .renewFailed)
  }

  /// Whether a client's error is about its own statement, which only a server that accepts writes can answer.
  public var isStatementError: Bool { shows(.statementError) }
}

extension Observations {
  /// Two threads of Patroni may start a server at once, and the slower one finds the lock file of the other.
  fileprivate func isSecondStart(_ failure: Occurrence) -> Bool {
    failure.reason == .lockFile
      && occurrences.contains(
        .serverReady,
        .serverReadyReadOnly,
        member: failure.member,
        in: Window(from: failure.at - Slack.step, to: failure.at)
      )
  }
}
