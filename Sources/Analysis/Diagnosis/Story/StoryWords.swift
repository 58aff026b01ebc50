import Model
@_spi(Story) import Timeline

/// One short sentence for each kind of event in the timeline, with the names from the log.
enum StoryWords {
  /// The text of the sentence for every kind of event that the timeline can show.
  static let sentences: [EventKind: String] = [
    // What Patroni does beside its server.
    .agentStarted: "{agent} on {who} starts[ (version {version})]",
    .agentStopping: "{agent} on {who} stops",
    .agentStartFailed: "{agent} on {who} cannot start[: {error}]",
    .agentSlow: "{agent} on {who} needs longer than loop_wait for one loop",
    .agentException: "{agent} on {who} hits an unexpected error[: {error}]",
    .agentServerUnresponsive: "PostgreSQL on {who} does not answer {agent}[: {error}]",
    .agentServerDown: "{agent} on {who} finds PostgreSQL stopped",
    .agentRestart: "{agent} on {who} restarts PostgreSQL[ ({state})]",
    .agentPauseChanged: "automatic failover is {state}",
    // The leader lock, the candidates for it, promotion, and requests.
    .leaderAcquired: "{who} takes {lead}",
    .leaderRenewed: "{who} renews the leader lock[ during a long task: {action}]",
    .leaderRenewFailed: "{who} cannot renew the leader lock",
    .leaderLost: "{who} notices that it has lost {lead}",
    .leaderReleased: "{who} releases {lead}",
    .leaderDemoting: "{who} starts to step down[: {because}]",
    .leaderDemoted: "{who} has stepped down[: {because}]",
    .leaderKept: "{who} stays primary without a renewed leader lock[: {because}]",
    .candidateRefused: "{who} does not try to become leader[: {because}]",
    .candidatePeerRefused: "{who} finds {member} unfit to lead[: {because}]",
    .candidatePeerAnswered: "{who} gets an answer from {member}",
    .candidatePeerUnreachable: "{who} gets no answer from {member|host}[: {because}]",
    .promotionRequested: "{who} receives a promote request",
    .promotionWaiting: "{agent} on {who} waits for the promotion to finish",
    .promotionFailed: "the promotion of {who} is abandoned[: {because}]",
    .operatorRequested: "someone requests a {action}",
    .operatorProceeding: "{who} carries out the request[: {action}]",
    .operatorRefused: "the {action} is refused[: {because}]",
    .operatorCompleted: "{who} has taken over as requested",
    .operatorCommand: "command: {command|text|action}",
    .operatorAnswered: "result of the command: {action}[ {state}][: {error}]",
    // The DCS, as Patroni and as its own members see it.
    .dcsUnreachable: "{who} cannot reach the DCS",
    .dcsLeaseLost: "{who} loses its session with the DCS",
    .dcsFailsafe: "{who} stays primary in failsafe mode",
    .dcsStarting: "a member of the DCS starts[ as {name}]",
    .dcsReady: "a member of the DCS accepts clients",
    .dcsStopping: "a member of the DCS stops",
    .dcsElectionStarted: "a member of the DCS starts an election[ for term {term}]",
    .dcsLeaderElected: "the DCS has a leader[ in term {term}]",
    .dcsLeaderLost: "a member of the DCS has no leader",
    .dcsQuorumLost: "the DCS has lost its quorum",
    .dcsPeerLost: "a member of the DCS cannot reach another member[: {error}]",
    .dcsSlow: "the DCS answers slowly[: {because}]",
    .dcsTimedOut: "the DCS fails a request[: {because}]",
    .dcsSpaceExceeded: "the DCS refuses writes[: alarm {value}]",
    .dcsCorrupt: "the DCS finds its data damaged[: {error}]",
    .dcsClockDrift: "the clocks of the members of the DCS differ",
    .dcsMemberChanged: "the members of the DCS change[ ({action})]",
    // The life of a PostgreSQL server.
    .serverStartRequested: "{agent} on {who} starts PostgreSQL[ as {role}]",
    .serverStarting: "PostgreSQL on {who} starts",
    .serverStartFailed: "PostgreSQL on {who} cannot start[: {error}]",
    .serverReady: "{who} accepts writes",
    .serverReadyReadOnly: "{who} accepts reads",
    .serverShutdownRequested: "PostgreSQL on {who} receives a shutdown request[ ({mode})]",
    .serverShuttingDown: "PostgreSQL on {who} writes its shutdown checkpoint",
    .serverShutDown: "PostgreSQL on {who} is shut down",
    .serverStopSlow: "PostgreSQL on {who} takes long to stop",
    .serverWasShutDown: "PostgreSQL on {who} had been shut down cleanly",
    .serverWasInterrupted: "PostgreSQL on {who} finds data that was not shut down cleanly",
    .serverCrashRecovery: "{who} runs crash recovery",
    .serverBackendCrashed: "{who} loses a server process in a crash[ (signal {signal})]",
    .serverResettingSessions: "{who} ends all sessions after the crash",
    .serverReinitializing: "PostgreSQL on {who} reinitialises after the crash",
    .serverRefusedSession: "{who} rejects client connections[: {because}]",
    .serverEndedSession: "{who} ends client sessions",
    .serverRefusedWrite: "{who} refuses a write: read-only",
    // Recovery, and the timelines that begin with its end.
    .recoveryStandbyEntered: "{who} enters standby mode",
    .recoveryStarted: "{who} starts to replay WAL[ at {lsn}]",
    .recoveryConsistent: "{who} reaches a consistent state",
    .recoveryWaitingForWAL: "{who} has replayed all its WAL and waits for more",
    .recoveryRedoDone: "{who} has replayed its WAL up to {lsn}",
    .recoveryLastTransaction: "{who} has replayed commits up to {time}",
    .recoveryCompleted: "{who} leaves recovery",
    .recoveryPaused: "{who} pauses recovery[: {because}]",
    .timelineSelected: "{who} starts timeline {timeline}",
    .timelineLocal: "{who} is[ on timeline {timeline}] at {lsn}",
    .timelineOfLeader: "{who} finds the leader on timeline {timeline}",
    .timelineEnded: "{who} learns that the old timeline[ {timeline}] ended[ at {lsn}]",
    .timelineDiverged: "{who} has diverged from the new timeline",
    // Streams between members.
    .replicationStreaming: "{who} streams WAL[ on timeline {timeline}]",
    .replicationBroken: "{who} loses its replication stream",
    .replicationConnectFailed: "{who} cannot reach {host|upstream}[: {because}]",
    .replicationTerminated: "{who} gets the end of the stream from its upstream",
    .replicationReceiverStopped: "the WAL receiver on {who} stops",
    .replicationSenderStopped: "{who} stops streaming to a standby[: {because}]",
    .replicationConsumerLost: "{who} reports that WAL needed for logical replication is gone",
    .replicationWALMissing: "{who} reports that WAL needed for replication is gone",
    .replicationAhead: "{who} reports a request for WAL that the upstream does not have yet",
    .replicationLagging: "{member|who} lags behind[ by {lag}]",
    .replicationSlotLost: "{who} reports an invalidated replication slot[, {slot}]",
    .replicationSyncChanged: "the synchronous standbys change[ to {members}]",
    .replicationSyncMissing: "there is no synchronous standby",
    .replicationConflict: "replay on {who} conflicts with queries",
    // Rewind, copies of data, the first start of a cluster.
    .rewindStarted: "pg_rewind starts on {who}",
    .rewindDiverged: "{who} has diverged[ at {lsn}][ on timeline {timeline}]",
    .rewindSucceeded: "{who} is rewound",
    .rewindNotRequired: "{who} needs no rewind",
    .rewindFailed: "pg_rewind fails on {who}[: {error}]",
    .rewindImpossible: "pg_rewind cannot be used on {who}[: {because}]",
    .cloneDataRemoved: "the data directory of {who} is removed",
    .cloneStarted: "{who} starts to copy the data of another member",
    .cloneSucceeded: "{who} has copied all data",
    .cloneFailed: "{who} fails to copy the data[: {error}]",
    .bootstrapStarted: "{who} initialises a new cluster",
    .bootstrapSucceeded: "{who} has initialised the cluster",
    .bootstrapFailed: "{who} cannot initialise the cluster[: {error}]",
    .bootstrapWaiting: "{who} waits for a leader",
    // What went wrong on a member.
    .faultDiskFull: "no space left on {who}[: {path}]",
    .faultConnectionsExhausted: "no connection slot left on {who}",
    .faultOutOfMemory: "no memory left on {who}",
    .faultFileDescriptors: "no file descriptor or process left on {who}",
    .faultSystemIDMismatch: "the data of {who} belongs to another cluster",
    .faultDataLost: "the data directory of {who} is missing or cannot be read",
    .faultDataCorrupt: "{who} finds damaged data[: {error}]",
    .faultNameUnresolved: "{who} cannot resolve a host name[: {host}]",
    .faultAuthentication: "a login[ of {user}] is refused on {who}[: {because}]",
    .faultWatchdog: "the watchdog of {who} does not work[: {error}]",
    .faultArchiving: "{who} cannot archive WAL",
    .faultConfiguration: "{who} cannot apply a setting[: {error}]",
    .faultOther: "{who} reports an error[: {error}]",
    // What clients met.
    .clientWriteFailed: "write fails[: {because|error}]",
    .clientFailed: "client fails[: {error}]",
    .clientReadFailed: "read fails[: {error}]",
    .clientRestored: "client works again[ after {count} failures]",
    // Proxy and pooler.
    .proxyServerDown: "{program} marks {backend}/{server} DOWN[ ({status})]",
    .proxyServerUp: "{program} marks {backend}/{server} UP",
    .proxyNoServer: "{program} has no server left in {backend}",
    .proxyStarting: "{program} starts",
    .proxyStopping: "{program} stops",
    .proxyWorkerDied: "a process of {program} dies[ (signal {signal})]",
    .proxyCheckFailed: "{program}'s health check of {backend}/{server} fails[ ({status})]",
    .proxyAddressChanged: "{program} finds {backend}/{server} at a new address[, {address}]",
    .poolerServerConnected: "{program} connects to the server[ at {peer}]",
    .poolerServerClosed: "{program} closes a server connection[ after {age_s} s][: {because}]",
    .poolerClientFailed: "{program} rejects clients[: {because}]",
    .poolerLoginFailed: "the server refuses {program}'s login",
    .poolerStarting: "{program} starts",
    .poolerStopping: "{program} stops",
    .poolerPaused: "{program} is paused[ for {database}][ ({action})]",
    .poolerResumed: "{program} is resumed[ for {database}][ ({action})]",
    .poolerCommandRefused: "{program} refuses a command[: {error}]",
    // Containers, units and hosts.
    .runtimeExited: "{name|who} exits[ with code {code}][ (signal {signal})]",
    .runtimeStateChanged: "{name|who} is {state}",
    .runtimeAddress: "keepalived is {state} for the virtual address of {value}",
    .runtimeStoppingAll: "someone stops all containers",
    // What tools list.
    .clusterMemberListed: "listed: {who|member} is {role}, {state}[, timeline {timeline}]",
    .clusterHistoryListed: "listed: timeline {timeline} ended[ at {lsn}]",
    .clusterMaintenanceListed: "listed: automatic failover is paused",
    .clusterChangeScheduled: "listed: a {action} is scheduled[ for {time}]",
  ]

  /// Sentences for routine lines, which are rows only where they tell something new.
  static let turns: [EventKind: String] = [
    .agentHeartbeat: "{who} follows {leader}",
    .serverParameterChanged: "{who} gets {host} as its upstream",
    .timelineFetching: "{who} learns of timeline {timeline}",
    .clientWriteSucceeded: "writes work again",
  ]

  /// Sentences for the reasons, actions or codes for which that of their kind would be wrong or vague.
  static let exceptions: [EventKind: [String: String]] = [
    .leaderRenewed: [
      "promote": "{who} renews the leader lock during its promotion",
      "restarting after failure": "{who} renews the leader lock while PostgreSQL restarts after a failure",
    ],
    .candidateRefused: ["lost_race": "{who} tries to take the leader lock, but does not get it"],
    .serverStartFailed: ["timeout": "PostgreSQL on {who} does not start in time"],
    .serverShuttingDown: ["crash": "PostgreSQL on {who} shuts down after a crash"],
    .replicationSyncChanged: ["removed": "{who} drops a synchronous standby[: {members}]"],
    .replicationSyncMissing: [
      "cancelled": "a commit on {who} gives up waiting for a synchronous standby",
      "terminated": "a session on {who} is ended while it waits for a synchronous standby",
    ],
    .cloneDataRemoved: ["renamed": "the data directory of {who} is renamed"],
    .faultConnectionsExhausted: ["pool": "{program} takes a connection from its reserve pool"],
    .faultOutOfMemory: ["shared_memory": "no shared memory left on {who}"],
    .runtimeStateChanged: [
      "stopping": "{name|who} is told to stop", "killing": "{name|who} is sent a signal[ ({signal})]",
    ],
    .runtimeExited: ["137": "{name|who} is killed (exit code 137)"],
    .proxyServerDown: ["drain": "{program} sends no new connections to {backend}/{server}"],
  ]

  private static let fieldsByKind = EventKind.allCases.map {
    SentenceTemplate(text: sentences[$0] ?? turns[$0] ?? "").fields
  }

  static func fields(of kind: EventKind) -> (required: [Field], optional: [Field]) { fieldsByKind[kind.number] }

  /// One write may both end an outage and be the last before the next.
  static func lastWrite(isAlsoFirst: Bool) -> String {
    isAlsoFirst ? "one write works between two outages" : "last write before the outage"
  }

  static func sentence(for occurrence: Occurrence, without hidden: Set<Field> = []) -> String {
    let exception = exceptions[occurrence.kind].flatMap { own in
      [Field.reason, .action, .code, .state].lazy.compactMap { own[occurrence[$0] ?? ""] }.first
    }
    return (exception ?? sentences[occurrence.kind] ?? turns[occurrence.kind]).map(SentenceTemplate.init)?.filled(
      from: occurrence,
      without: hidden
    )
      ?? occurrence.text
  }
}
