import Model

/// What is known about one member at one moment; nil if no line shows it.
struct MemberFacts: Hashable {
  /// Holds the leader lock.
  var leads: Bool?
  /// Its server accepts writes.
  var writes: Bool?
  /// Its server runs.
  var runs: Bool?
}

extension Occurrence {
  /// What this line proves about its member just before it; nil if it proves none of these facts.
  ///
  /// This does not depend on earlier lines: `promoted self to leader by acquiring session lock` proves that the member
  /// was not the leader before, even if the log begins there.
  var factsBefore: MemberFacts? {
    guard !isSaidByUpstream else { return nil }
    let detail = self[.role] ?? reason
    return switch kind {
    // The leader lock
    case .agentHeartbeat where detail == "leader": MemberFacts(leads: true, writes: true, runs: true)
    case .agentHeartbeat where detail == "standby_leader": MemberFacts(leads: true, writes: false, runs: true)
    case .agentHeartbeat where detail == "none": nil
    case .agentHeartbeat, .replicationStreaming: MemberFacts(leads: false, writes: false, runs: true)
    case .leaderAcquired where reason == "held": MemberFacts(leads: true, writes: false)
    case .leaderAcquired where reason == "already_primary": MemberFacts(leads: false, writes: true, runs: true)
    case .leaderAcquired: MemberFacts(leads: false, writes: false)
    case .leaderReleased where detail == "no_data" || detail == "system_id": nil
    case .leaderRenewed, .leaderRenewFailed, .leaderLost, .leaderReleased, .leaderDemoting, .leaderDemoted:
      MemberFacts(leads: true)
    case .leaderKept, .dcsFailsafe: MemberFacts(writes: true, runs: true)
    // The server's life
    case .promotionRequested, .serverRefusedWrite: MemberFacts(writes: false, runs: true)
    case .timelineSelected, .recoveryCompleted, .serverReady, .serverReadyReadOnly, .serverRefusedSession:
      MemberFacts(writes: false)
    case .serverShutdownRequested, .serverBackendCrashed, .serverResettingSessions, .serverReinitializing:
      MemberFacts(runs: true)
    case .serverEndedSession where detail == "postmaster_exit": MemberFacts(runs: true)
    case .serverStartRequested, .serverWasInterrupted, .serverWasShutDown, .serverCrashRecovery, .serverStarting,
      .serverStartFailed, .agentServerDown:
      MemberFacts(writes: false, runs: false)
    default: nil
    }
  }
}
