/// What can go wrong again and again.
public enum Trouble: CaseIterable, Sendable {
  // The lead
  case stepDown
  case lockRelease
  case renewalFailure
  /// A member does not take the free lock.
  case declinedElection
  /// A member finds that another one may not lead.
  case unfitPeer
  /// A switchover or a failover is asked for, and no member can take over.
  case refusedHandover
  /// The candidate of a request is ruled out without being asked.
  case excludedCandidate
  case silentPeer
  case peerTimeout
  case failedPromotion
  case missingWatchdog

  // The DCS
  case storeFailure
  case storeTimeout
  case storeRefusal
  case fullStore
  /// Any request of an agent that the DCS did not carry out.
  case storeDenial
  /// The DCS was reached, and answered with an error.
  case storeError
  case slowStore
  /// Slow requests, and those that the DCS gave up on.
  case storeDelay
  case lostQuorum
  case failsafe
  case failedFailsafe

  // Agents, servers and their hosts
  /// A container or a service ends.
  case exit
  case killedAgent
  /// An agent is killed, and its server goes on.
  case orphanedServer
  /// What a host logs about itself that can stall or stop its programs.
  case hostEvent
  case failingPod
  case failedAgentStart
  case failedStart
  /// The next start does not succeed either.
  case lastingFailedStart
  case listedFailedStart
  /// A running server does not answer its agent.
  case stall
  case crash
  case sessionReset
  case crashRestart
  case uncleanStart
  case wrongSetting
  case refusedLogin
  case terminatedSession
  case fullDisk
  case failingDisk
  case noMemory
  case noConnections
  case noDescriptors
  case nearWraparound
  case wraparound
  case unresolvedName

  // Data
  case lostData
  /// More is lost than the contents of the control file.
  case lostDirectory
  case damagedData
  case foreignData
  case divergence
  case failedRewind
  case impossibleRewind
  case failedCopy
  case occupiedCopyTarget
  case failedCopyMethod
  case failedBootstrap
  case waitForLeader
  case waitForRestore
  case pausedReplay
  case failedArchiving

  // Replication
  case brokenStream
  /// The upstream's side of a broken stream.
  case lostStandby
  case unreachableUpstream
  case refusedReplication
  case missingSlot
  case missingHistory
  case lostSlot
  case lostLogicalSlot
  case missingWAL
  /// WAL that is missing, or no longer kept for a slot.
  case removedWAL
  case standbyAhead
  case lag
  case noSynchronousStandby
  /// A session gives up its wait for a synchronous standby.
  case abandonedCommit

  // Clients
  case readOnlyWrite
  case failedWrite
  case failedConnection
  /// The server answers a client's login or statement with an error.
  case answeredClient
  case checkTimeout
  case poolerPause
  case poolerRefusal
  case failedPoolerLogin
  case refusedPoolerLogin
}
