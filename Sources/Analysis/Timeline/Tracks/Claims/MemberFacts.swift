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

    return switch kind {
    // The leader lock
    case .agentHeartbeat where statedRole == .leader: MemberFacts(leads: true, writes: true, runs: true)
    case .agentHeartbeat where statedRole == .standbyLeader: MemberFacts(leads: true, writes: false, runs: true)
    case .agentHeartbeat where statedRole == .leaderless: nil
    case .agentHeartbeat, .replicationStreaming: MemberFacts(leads: false, writes: false, runs: true)
    case .leaderAcquired where reason == .held: MemberFacts(leads: true, writes: false)
    case .leaderAcquired where reason == .alreadyPrimary: MemberFacts(leads: false, writes: true, runs: true)
    case .leaderAcquired: MemberFacts(leads: false, writes: false)
    case .leaderReleased where reason == .noData || reason == .systemID: nil
    case .leaderRenewed, .leaderRenewFailed, .leaderLost, .leaderReleased, .leaderDemoting, .leaderDemoted:
      MemberFacts(leads: true)
    case .leaderKept, .dcsFailsafe: MemberFacts(writes: true, runs: true)
    // The server's life
    case .promotionRequested, .serverRefusedWrite: MemberFacts(writes: false, runs: true)
    case .timelineSelected, .recoveryCompleted, .serverReady, .serverReadyReadOnly, .serverRefusedSession:
      MemberFacts(writes: false)
    case .serverShutdownRequested, .serverBackendCrashed, .serverResettingSessions, .serverReinitializing:
      MemberFacts(runs: true)
    case .serverEndedSession where reason == .postmasterExit: MemberFacts(runs: true)
    case .serverStartRequested, .serverWasInterrupted, .serverWasShutDown, .serverCrashRecovery, .serverStarting,
      .serverStartFailed, .agentServerDown:
      MemberFacts(writes: false, runs: false)
    default: nil
    }
  }
}
