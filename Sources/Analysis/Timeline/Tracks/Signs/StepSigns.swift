import Model

/// The points in a change of the primary or in the return of a member, by which phases are dated and cited.
extension Sign {
  // MARK: - The lead

  public static var request: Sign { Sign(.operatorRequested) }
  public static var handover: Sign { Sign(.operatorProceeding) }
  public static var demotion: Sign { Sign(.leaderDemoting, .operatorProceeding) }
  public static var demoted: Sign { Sign(.leaderDemoted) }
  /// A primary steps down because its cluster is made a standby cluster.
  public static var stepToStandby: Sign {
    Sign(.leaderDemoting, .leaderDemoted, .leaderRenewed) { $0.reason == .standbyCluster || $0.shows(.standbyCluster) }
  }
  /// The lock is free, and members compete for it.
  public static var race: Sign {
    Sign(.leaderReleased, .candidatePeerUnreachable, .candidatePeerAnswered, .candidateRefused, .candidatePeerRefused)
  }
  public static var lockTaken: Sign { Sign(.leaderAcquired) }
  public static var lockRead: Sign { Sign(.agentLockOwner) }
  public static var promotion: Sign { Sign(.promotionRequested) }
  public static var withdrawnPromotion: Sign { Sign(.leaderLost) { $0.action == .promote } }
  public static var newTimeline: Sign { Sign(.timelineSelected) }
  /// PostgreSQL ends recovery with `last completed transaction was at log time …`.
  public static var lastCommit: Sign { Sign(.recoveryLastTransaction) }
  public static var founding: Sign { Sign(.bootstrapSucceeded) }

  // MARK: - A member

  /// An agent has looked after its server.
  public static var round: Sign {
    Sign(.agentHeartbeat, .leaderRenewed, .leaderAcquired, .leaderDemoting, .dcsReconnected, .agentSlow)
  }
  public static var agentStart: Sign { Sign(.agentStarted) }
  public static var restartOrder: Sign {
    Sign(.operatorRequested, .operatorCommand, .agentRestart) {
      $0.action == .restart || ($0.kind == .agentRestart && $0.state == .initiated)
    }
  }
  public static var stopOrder: Sign {
    Sign(.operatorCommand, .runtimeStateChanged) { line in
      // Docker logs the signal of a stop as `container kill … signal=15`.
      line[.action] == "stop" || line.state == .stopping
        || line.state == .killing && !["9", nil].contains(line[.signal])
    }
  }
  public static var restartUnderLock: Sign { Sign(.leaderRenewed) { $0.action == .restart } }
  public static var shutdown: Sign { Sign(.serverShutdownRequested) }
  public static var stop: Sign { Sign(.serverShutdownRequested, .serverShutDown, .runtimeExited, .agentServerDown) }
  public static var foundStopped: Sign { Sign(.agentServerDown, .serverStartRequested) }
  public static var launch: Sign { Sign(.serverStarting, .serverLaunched, .serverStartRequested) }
  /// How a server had stopped, which before PostgreSQL 12 is its first line.
  public static var lastStop: Sign { Sign(.serverWasInterrupted, .serverWasShutDown) }
  public static var start: Sign { Sign(.serverStarting, .serverCrashRecovery) }
  public static var reinitOrder: Sign {
    Sign(.operatorCommand, .operatorRequested, .operatorAnswered) { $0.action == .reinit }
  }
  public static var forkFound: Sign { Sign(.rewindDiverged) }
  public static var rewound: Sign { Sign(.rewindSucceeded) }
  public static var copied: Sign { Sign(.cloneSucceeded) }
  public static var newData: Sign { Sign(.rewindSucceeded, .cloneSucceeded) }
  /// A standby shows itself at work.
  public static var following: Sign { Sign(.replicationStreaming, .agentHeartbeat, .clusterMemberListed) }

  // MARK: - Clients

  public static var writable: Sign { Sign(.serverReady, .clientWriteSucceeded) }
  public static var routed: Sign { Sign(.proxyServerUp) }
  public static var forwarded: Sign { Sign(.proxyConnected) }
}
