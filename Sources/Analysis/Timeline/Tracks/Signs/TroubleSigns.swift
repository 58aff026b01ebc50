import Model

/// The kinds of trouble that can repeat; `ClusterTracks.episode` collects the lines of one.
extension Sign {
  // MARK: - The lead

  public static var stepDown: Sign { Sign(.leaderDemoting, .leaderDemoted) }
  public static var lockRelease: Sign { Sign(.leaderReleased) }
  public static var renewalFailure: Sign { Sign(.leaderRenewFailed) }
  /// A member does not take the free lock.
  public static var declinedElection: Sign { Sign(.candidateRefused) }
  /// An agent finds another member unfit to lead.
  public static var unfitPeer: Sign { Sign(.candidatePeerRefused) }
  /// A switchover or a failover is asked for, and no member can take over.
  public static var refusedHandover: Sign { Sign(.operatorRefused) { $0.reason == .noCandidate } }
  /// The candidate of a request is ruled out without being asked.
  public static var excludedCandidate: Sign { Sign(.operatorRefused) { [.sync, .notAllowed].contains($0.reason) } }
  public static var silentPeer: Sign { Sign(.candidatePeerUnreachable) }
  public static var peerTimeout: Sign {
    Sign(.candidatePeerUnreachable) { $0.reason == .timeout && !$0.shows(.hostAnswered) }
  }
  public static var failedPromotion: Sign { Sign(.promotionFailed, until: [.serverReady]) }
  public static var missingWatchdog: Sign {
    Sign(.faultWatchdog, .candidateRefused, .candidatePeerRefused, .promotionFailed, .leaderDemoted) {
      $0.kind == .faultWatchdog || $0.reason == .watchdog
    }
  }

  // MARK: - The DCS

  public static var storeFailure: Sign { Sign(.dcsUnreachable) }
  public static var storeTimeout: Sign { Sign(.dcsUnreachable) { $0.shows(.timedOut) } }
  public static var storeRefusal: Sign { Sign(.dcsUnreachable, .dcsSpaceExceeded) { StoreRefusal($0) != nil } }
  public static var fullStore: Sign { Sign(.dcsUnreachable, .dcsSpaceExceeded) { StoreRefusal($0) == .full } }
  /// Any request of an agent that the DCS did not carry out.
  public static var storeDenial: Sign { Sign(.dcsUnreachable, .leaderRenewFailed, .dcsSpaceExceeded) }
  /// The DCS was reached, and answered with an error.
  public static var storeError: Sign {
    Sign(.dcsUnreachable, .leaderRenewFailed, .dcsSpaceExceeded) { $0.isErrorFromStore }
  }
  public static var slowStore: Sign { Sign(.dcsSlow) }
  /// Slow requests, and those that the DCS gave up on.
  public static var storeDelay: Sign { Sign(.dcsSlow, .dcsTimedOut) }
  public static var lostQuorum: Sign { Sign(.dcsQuorumLost) }
  public static var failsafe: Sign { Sign(.dcsFailsafe, .leaderKept) { $0.isFailsafe } }
  public static var failedFailsafe: Sign { Sign(.candidatePeerUnreachable, .faultOther) { $0.isFailedFailsafe } }

  // MARK: - Agents, servers and their hosts

  /// A container or a service ends.
  public static var exit: Sign { Sign(.runtimeExited) }
  public static var killedAgent: Sign { Sign(.runtimeExited) { $0.isAgentKilled } }
  /// An agent is killed, and its server goes on.
  public static var orphanedServer: Sign {
    Sign(.runtimeExited).where { line, tracks in tracks.serverOutlivesAgent(line) }
  }
  /// What a host logs about itself that can stall or stop its programs.
  public static var hostEvent: Sign { Sign(.faultOther) { $0.reason?.isOfHost == true } }
  public static var failingPod: Sign {
    Sign(.runtimeStateChanged).where { line, tracks in line.reason == .backOff && tracks.isCurrent(line) }
  }
  public static var failedAgentStart: Sign { Sign(.agentStartFailed) }
  public static var failedStart: Sign { Sign(.serverStartFailed) }
  /// The next start does not succeed either.
  public static var lastingFailedStart: Sign {
    Sign(.serverStartFailed).where { line, tracks in !tracks.startsSoon(after: line) && !tracks.isSecondStart(line) }
  }
  public static var listedFailedStart: Sign { Sign(.clusterMemberListed) { $0.state == .startFailed } }
  /// A running server does not answer its agent.
  public static var stall: Sign {
    Sign(.agentServerUnresponsive).where { line, tracks in !tracks.isExplained(stall: line) }
  }
  public static var crash: Sign { Sign(.serverBackendCrashed, .serverReinitializing) }
  public static var sessionReset: Sign { Sign(.serverResettingSessions) }
  public static var crashRestart: Sign { Sign(.serverReinitializing) }
  public static var uncleanStart: Sign { Sign(.serverCrashRecovery, .serverWasInterrupted) }
  public static var wrongSetting: Sign { Sign(.faultConfiguration) }
  public static var refusedLogin: Sign { Sign(.faultAuthentication) }
  public static var terminatedSession: Sign { Sign(.serverEndedSession) { $0.reason == .admin } }
  public static var fullDisk: Sign { Sign(.faultDiskFull) }
  public static var failingDisk: Sign { Sign(.faultOther) { $0.reason == .storage && !$0.shows(.removableDrive) } }
  public static var noMemory: Sign { Sign(.faultOutOfMemory) }
  public static var noConnections: Sign { Sign(.faultConnectionsExhausted) }
  public static var noDescriptors: Sign { Sign(.faultFileDescriptors) }
  public static var nearWraparound: Sign { Sign(.faultOther) { $0.reason == .wraparoundNear } }
  public static var wraparound: Sign { Sign(.faultOther) { $0.reason == .wraparound } }
  public static var unresolvedName: Sign {
    Sign(
      .faultNameUnresolved,
      .replicationConnectFailed,
      .candidatePeerUnreachable,
      .poolerServerClosed,
      .proxyServerDown
    ) { $0.kind == .faultNameUnresolved || $0.reason == .dns }
  }

  // MARK: - Data

  public static var lostData: Sign { Sign(.faultDataLost) }
  /// More is lost than the contents of the control file.
  public static var lostDirectory: Sign { Sign(.faultDataLost) { !$0.shows(.controlFileUnreadable) } }
  public static var damagedData: Sign { Sign(.faultDataCorrupt) }
  public static var foreignData: Sign {
    Sign(.faultSystemIDMismatch).where { line, tracks in !tracks.isOvercome(line) }
  }
  public static var divergence: Sign {
    Sign(.timelineDiverged, .rewindDiverged, .rewindFailed).where { line, tracks in !tracks.isOvercome(line) }
  }
  public static var failedRewind: Sign { Sign(.rewindFailed) }
  public static var impossibleRewind: Sign { Sign(.rewindImpossible) { $0.isRewindRuledOut } }
  public static var failedCopy: Sign { Sign(.cloneFailed) }
  public static var occupiedCopyTarget: Sign { Sign(.cloneFailed) { $0.shows(.copyTargetNotEmpty) } }
  public static var failedCopyMethod: Sign {
    Sign(.faultOther, until: [.cloneSucceeded, .agentHeartbeat, .replicationStreaming, .serverReadyReadOnly]) {
      $0.reason == .copyMethod
    }
  }
  public static var failedBootstrap: Sign { Sign(.bootstrapFailed) }
  public static var waitForLeader: Sign { Sign(.bootstrapWaiting) }
  public static var waitForRestore: Sign { Sign(.agentTaskRunning) { $0.action == .recovery } }
  public static var pausedReplay: Sign {
    Sign(.recoveryPaused, until: [.replicationStreaming, .serverReady, .serverStarting]) {
      $0.reason == .parameters || $0.reason == .target
    }
  }
  public static var failedArchiving: Sign { Sign(.faultArchiving) }

  // MARK: - Replication

  public static var brokenStream: Sign {
    Sign(.replicationBroken, .replicationConnectFailed, .replicationReceiverStopped)
  }
  /// The upstream's side of a broken stream.
  public static var lostStandby: Sign { Sign(.replicationSenderStopped) }
  public static var unreachableUpstream: Sign { Sign(.replicationConnectFailed) }
  public static var refusedReplication: Sign {
    Sign(.faultAuthentication, .faultConfiguration, .replicationSlotChanged) { $0.refusesReplication }
  }
  public static var missingSlot: Sign { Sign(.replicationSlotChanged) { $0.reason == .missing } }
  public static var missingHistory: Sign { Sign(.replicationBroken) { $0.isStreamRefused } }
  public static var lostSlot: Sign { Sign(.replicationSlotLost) }
  public static var lostLogicalSlot: Sign { Sign(.replicationSlotLost) { $0.isOfLogicalSlot } }
  public static var missingWAL: Sign { Sign(.replicationWALMissing).where { line, tracks in !tracks.isOvercome(line) } }
  /// WAL that is missing, or no longer kept for a slot.
  public static var removedWAL: Sign {
    Sign(.replicationWALMissing, .replicationSlotLost).where { line, tracks in !tracks.isOvercome(line) }
  }
  public static var standbyAhead: Sign {
    Sign(.replicationAhead).where { line, tracks in tracks.staysAheadOfUpstream(line) }
  }
  public static var lag: Sign { Sign(.replicationLagging) }
  public static var noSynchronousStandby: Sign { Sign(.replicationSyncMissing) { $0.reason == nil } }
  /// A session gives up its wait for a synchronous standby.
  public static var abandonedCommit: Sign { Sign(.replicationSyncMissing) { $0.reason != nil } }

  // MARK: - Clients

  public static var readOnlyWrite: Sign { Sign(.serverRefusedWrite) }
  public static var failedWrite: Sign { Sign(.clientWriteFailed, .clientFailed) }
  public static var failedConnection: Sign { Sign(.clientConnectFailed) }
  /// The server answers a client's login or statement with an error.
  public static var answeredClient: Sign { Sign(.clientFailed) { $0.event.isAnswerOfServer } }
  public static var checkTimeout: Sign { Sign(.proxyCheckFailed, .proxyServerDown) { $0.shows(.timedOut) } }
  public static var poolerPause: Sign { Sign(.poolerPaused) }
  public static var poolerRefusal: Sign { Sign(.poolerClientFailed) }
  public static var failedPoolerLogin: Sign { Sign(.poolerLoginFailed) }
  public static var refusedPoolerLogin: Sign { Sign(.poolerLoginFailed) { $0.shows(.loginRefused) } }
}
