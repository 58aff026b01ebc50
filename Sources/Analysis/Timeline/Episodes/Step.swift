import Algorithms
import Model

/// A point in a change of the primary or in the return of a member, by which phases are dated and cited.
public enum Step: Sendable {
  // The lead
  case request
  case handover
  case demotion
  case demoted
  /// A primary steps down because its cluster is made a standby cluster.
  case stepToStandby
  /// The lock is free.
  case race
  case lockTaken
  case lockRead
  case promotion
  case withdrawnPromotion
  case newTimeline
  /// A server ends its recovery, and tells how far it has got.
  case lastCommit
  case founding

  // A member
  /// An agent has looked after its server.
  case round
  case agentStart
  case restartOrder
  case restartUnderLock
  case shutdown
  case stop
  case foundStopped
  case launch
  /// How a server had stopped, which before PostgreSQL 12 is its first line.
  case lastStop
  case start
  case reinitOrder
  case forkFound
  case rewound
  case copied
  case newData
  /// A standby shows itself at work.
  case following

  // Clients
  case writable
  case routed
  case forwarded

  var sign: Sign {
    switch self {
    case .request: Sign(.operatorRequested)
    case .handover: Sign(.operatorProceeding)
    case .demotion: Sign(.leaderDemoting, .operatorProceeding)
    case .demoted: Sign(.leaderDemoted)
    case .stepToStandby:
      Sign(.leaderDemoting, .leaderDemoted, .leaderRenewed) {
        $0.reason == .standbyCluster || $0.shows(.standbyCluster)
      }
    case .race:
      Sign(.leaderReleased, .candidatePeerUnreachable, .candidatePeerAnswered, .candidateRefused, .candidatePeerRefused)
    case .lockTaken: Sign(.leaderAcquired)
    case .lockRead: Sign(.agentLockOwner)
    case .promotion: Sign(.promotionRequested)
    case .withdrawnPromotion: Sign(.leaderLost) { $0.action == .promote }
    case .newTimeline: Sign(.timelineSelected)
    case .lastCommit: Sign(.recoveryLastTransaction)
    case .founding: Sign(.bootstrapSucceeded)
    case .round: Sign(.agentHeartbeat, .leaderRenewed, .leaderAcquired, .leaderDemoting, .dcsReconnected, .agentSlow)
    case .agentStart: Sign(.agentStarted)
    case .restartOrder:
      Sign(.operatorRequested, .operatorCommand, .agentRestart) {
        $0.action == .restart || $0.kind == .agentRestart && $0.state == .initiated
      }
    case .restartUnderLock: Sign(.leaderRenewed) { $0.action == .restart }
    case .shutdown: Sign(.serverShutdownRequested)
    case .stop: Sign(.serverShutdownRequested, .serverShutDown, .runtimeExited, .agentServerDown)
    case .foundStopped: Sign(.agentServerDown, .serverStartRequested)
    case .launch:
      Sign(.serverStarting, .serverLaunched, .serverStartRequested)
    case .lastStop: Sign(.serverWasInterrupted, .serverWasShutDown)
    case .start: Sign(.serverStarting, .serverCrashRecovery)
    case .reinitOrder: Sign(.operatorCommand, .operatorRequested, .operatorAnswered) { $0.action == .reinit }
    case .forkFound: Sign(.rewindDiverged)
    case .rewound: Sign(.rewindSucceeded)
    case .copied: Sign(.cloneSucceeded)
    case .newData: Sign(.rewindSucceeded, .cloneSucceeded)
    case .following: Sign(.replicationStreaming, .agentHeartbeat, .clusterMemberListed)
    case .writable: Sign(.serverReady, .clientWriteSucceeded)
    case .routed: Sign(.proxyServerUp)
    case .forwarded: Sign(.proxyConnected)
    }
  }
}

extension Observations {
  public func first(_ step: Step, of member: String? = nil, in window: Window? = nil) -> Occurrence? {
    occurrences.first(step.sign, member: member, in: window)
  }

  public func last(_ step: Step, of member: String? = nil, in window: Window? = nil) -> Occurrence? {
    occurrences.last(step.sign, member: member, in: window)
  }
}

extension Occurrence {
  public func marks(_ step: Step) -> Bool { step.sign.fits(self) }
}
