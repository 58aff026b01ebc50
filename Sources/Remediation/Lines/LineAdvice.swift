public import Diagnosis
public import Model

/// How serious a kind of line is by itself, and what to do about it.
///
/// The parsers describe what a line means; this advice applies if nothing else in the log explains the line.
public struct LineAdvice: Hashable, Sendable {
  public let severity: Severity
  private let text: String?
  /// Whether `text` is a question that the manager's list of members answers.
  private var asksListing = false

  /// Nil for routine lines; `isLasting` is whether what the line stopped is still stopped at the end of the log.
  public init?(for event: Event, isLasting: Bool = false) {
    let lasting = isLasting ? Self.lasting[event.kind].map(Self.urgent) : nil
    guard let advice = lasting ?? Self.find(event) else { return nil }
    self = advice
  }

  /// The advice with the command of the manager that logged the event, or else of `manager`.
  public func text(for event: Event, in manager: ClusterManager = .patroni) -> String? {
    let manager = ClusterManager(component: event.component.name) ?? manager
    return text.map { asksListing ? "Check with `\(manager.listing)` \($0)" : $0 }
  }

  private init(_ severity: Severity, _ text: String?) {
    self.severity = severity
    self.text = text
  }

  private static func find(_ event: Event) -> LineAdvice? {
    if event.kind == .operatorAnswered {
      return event.state == .failed ? warning("The command failed: its output says why.") : nil
    }
    // etcd uses one message for all alarms; this one is about damaged data.
    if event.isOfFullStoreDisk || event.reason == .storeFiles { return urgent(storeRepair(event)) }
    if event.kind == .runtimeStateChanged, event.state == .oom {
      return warning("Check that the service runs again, and in the kernel's log which process took the memory.")
    }
    if event.kind == .agentPauseChanged, event.state == .paused {
      return warning("Resume the cluster when the work is done: until then, no standby is promoted automatically.")
    }
    if let reason = event.reason,
      let step = event.kind == .candidateRefused
        ? reason.afterRefusal : event.kind.isDemotion ? reason.afterDemotion : nil,
      event.component.name == "patroni"
    {
      return LineAdvice(reason == .waiting ? .info : .warning, step)
    }
    if let reason = event.reason, let special = byReason[event.kind]?[reason] { return special }
    if event.kind == .faultOutOfMemory, event.level == .error, event.reason == nil {
      return warning("One query needed more memory than there was: look at the query, and at work_mem.")
    }
    if event.reason == .upgrade || event.reason == .command { return nil }
    if event.kind == .faultOther { return LineAdvice(event.level == .panic ? .critical : .warning, nil) }
    if let general = byKind(event.kind) { return general }
    // Lines that a component prints as warnings are reported even without advice.
    guard event.kind.routine.isRelevant, let level = event.level, level >= .warning else { return nil }
    return LineAdvice(level > .warning ? .warning : .info, nil)
  }

  /// What a member of the DCS that failed with an error needs before it can run.
  static func storeRepair(_ failure: Event) -> String {
    if failure.isOfFullStoreDisk { return "First free space on etcd's disk, but delete nothing in its data directory." }
    return failure.reason == .storeFiles && !failure.shows(.storeFileMissing)
      ? "First check that etcd's user owns its data directory, and that no other etcd uses it; do not delete it."
      : "First correct the error with which it ended."
  }

  private static func byKind(_ kind: EventKind) -> LineAdvice? {
    if let advice = listings[kind] { return advice }
    if let text = critical[kind] { return urgent(text) }
    if let text = warnings[kind] { return warning(text) }
    return infos[kind].map { info($0) } ?? (plain.contains(kind) ? info() : nil)
  }

  private static func urgent(_ text: String) -> LineAdvice { LineAdvice(.critical, text) }
  private static func warning(_ text: String) -> LineAdvice { LineAdvice(.warning, text) }
  private static func info(_ text: String? = nil) -> LineAdvice { LineAdvice(.info, text) }

  private static func listing(_ severity: Severity, _ question: String) -> LineAdvice {
    var advice = LineAdvice(severity, question)
    advice.asksListing = true
    return advice
  }

  private static let askingLeader =
    "which member is the leader, and send the proxy's health check to its Patroni yourself."

  private static let askingSuccessor = "which member is the leader now, and in this member's log what happened before."

  private static let freeingTransactions =
    "End old transactions, drop replication slots and prepared transactions that nobody needs, then run VACUUM in the "
    + "database that the line names."

  /// One line does not show a healthy leader to copy from, so the step itself is left to the guarded remedy.
  private static let newData = "With the leader's log, failscope says whether a rebuild (reinit) is safe."
  private static let reachingLeader = "Check that the leader's PostgreSQL runs and accepts the login for pg_rewind."

  private static let byReason: [EventKind: [Reason: LineAdvice]] = [
    .poolerServerClosed: [.lifetime: info(), .idle: info(), .obsolete: info(), .other: info()],
    .poolerLoginFailed: [
      .recovery: urgent("Read PostgreSQL's own log before that time: it shows which process crashed."),
      .tooMany: warning("End idle sessions on the server, and keep the sum of all pool sizes below its limit."),
    ],
    .poolerClientFailed: [
      .tooMany: warning("Raise max_client_conn, or find out why clients keep their connections."),
      .waitTimeout: warning("Check SHOW POOLS: the pool is full, or its server does not answer."),
      .noDatabase: warning("Add the database to the pooler's configuration, or correct the client's setting."),
      .authentication: warning("Check the user and its password in the pooler's user list and in the client."),
    ],
    .replicationSlotChanged: [
      .missing: warning(
        "Create the slot, or let Patroni manage it; without it the WAL that a standby needs may be removed."
      ),
      .dropped: info(),
      .active: info("Another connection uses the slot: check that no two standbys have the same name."),
    ],
    .replicationAhead: [
      .waiting: warning(
        "Check which server this standby follows. If it is the primary, the standby has WAL that exists nowhere else. "
          + newData
      )
    ],
    .faultOutOfMemory: [
      .sharedMemory: urgent(
        "For /dev/shm, give the container more (`shm_size`, or a volume in memory); for locks, raise "
          + "max_locks_per_transaction."
      )
    ],
    .faultAuthentication: [
      .role: warning(
        "Create the role on the primary or give it the right that it lacks, or correct the user name in the client."
      )
    ],
    .faultConnectionsExhausted: [.pool: warning("Check SHOW POOLS: clients have waited for the full pool.")],
    .faultWatchdog: [.reset: warning("This watchdog cannot be switched off: expect a reset when Patroni stops.")],
    .serverStartFailed: [
      .timeout: urgent("Read the server's own log. If it still replays WAL, wait: a restart would begin that again.")
    ],
    .recoveryPaused: [
      .target: warning("Check the restored data. If it is right, run `SELECT pg_wal_replay_resume()` to end recovery.")
    ],
    .rewindFailed: [.unreachable: urgent(reachingLeader)],
    .rewindImpossible: [
      .unreachable: warning(reachingLeader),
      .running: warning("Find out why PostgreSQL has not stopped on this member: pg_rewind needs that."),
    ],
    .faultFileDescriptors: [
      .processes: urgent("Raise the limit of processes for this service (nproc, TasksMax or pids.max).")
    ],
    .faultArchiving: [
      .repositoryFull: warning("Expire old backups or enlarge the repository. Until then, pg_wal grows."),
      .dropped: warning("Make a new full backup as soon as archiving works again."),
    ],
    .faultOther: [
      .command: info(), .upgrade: info(), .frozenDisk: info(), .clockStep: info(),
      .noDatabase: warning("Create the database, or correct its name in the client's settings."),
      .noListener: urgent("Free the address, or correct the bind line, and start the proxy again."),
      .storage: urgent(
        "Check this disk before anything else. Until it is known to be sound, copy no data from this server over that of "
          + "another one."
      ),
      .copyMethod: warning("Check the backup or the member that the data is copied from."),
      .agentLimit: urgent(
        "Check that Patroni's REST API still answers, then the memory of its host and the limits of its service."
      ),
      .sharedMemory: urgent(
        "Find out what changed /dev/shm: systemd empties it at a logout unless logind.conf has RemoveIPC=no. If "
          + "sessions still fail, restart PostgreSQL."
      ),
      .wraparound: urgent(freeingTransactions), .wraparoundNear: urgent(freeingTransactions),
      .certificate: warning(
        "Check that neither certificate has expired, and that each side knows the authority that signed the other's: "
          + "`openssl x509 -noout -issuer -enddate -in FILE`."
      ),
    ],
    .replicationSyncChanged: [
      .conflict: listing(.critical, "which member is the leader: only the leader writes this record."),
      .disabled: warning("Commits no longer wait for a standby: check whether that is intended."),
    ],
    .operatorRefused: [
      .noCandidate: listing(
        .warning,
        "whether the candidate streams without lag. If it does, check that each member's restapi connect_address "
          + "leads to that member and to no other."
      ),
      .paused: info("Resume the cluster first, or name the candidate of a manual failover."),
    ],
    .serverEndedSession: [.conflict: info("Raise max_standby_streaming_delay, or run long queries elsewhere.")],
    .proxySessionEnded: [
      .noServer: listing(.warning, askingLeader),
      .connectFailed: warning("Check that PostgreSQL listens at the address and port in the proxy's server line."),
      .queue: warning("Raise the server's maxconn in the proxy, or find out why clients keep their connections."),
    ],
    .proxyServerDown: [
      .maintenance: info("Someone took the server out of service: enable it again when the work is done."),
      .dns: warning("Check DNS: the proxy cannot resolve the server's name."),
    ],
  ]

  private static let lasting: [EventKind: String] = [
    .poolerPaused:
      "Clients wait until the pooler goes on: run `RESUME` on its console, or `ENABLE` after `DISABLE`.",
    .runtimeExited: "Start it again: without it, clients reach no server.",
  ]

  private static let listings: [EventKind: LineAdvice] = [
    .promotionFailed: listing(.critical, "whether there is a leader, and correct the error in this line."),
    .proxyNoServer: listing(.critical, askingLeader),
    .leaderReleased: listing(.warning, "which member is the leader now."),
    .leaderDemoting: listing(.warning, askingSuccessor),
    .leaderDemoted: listing(.warning, askingSuccessor),
    .candidateRefused: listing(
      .warning,
      "which member is the leader; if there is none, compare the members' WAL positions."
    ),
    .operatorRefused: listing(.warning, "what prevents it."),
  ]

  /// Trouble that needs an answer at once.
  private static let critical: [EventKind: String] = [
    .agentStartFailed: "Correct the error in this line, then start Patroni again.",
    .dcsQuorumLost: "Start enough members of the DCS for a majority.",
    .dcsSpaceExceeded: "Compact and defragment the database of the DCS, then clear its alarm.",
    .dcsCorrupt: "Replace the damaged member of the DCS, but keep its data until you know that the others are healthy.",
    .serverStartFailed: "Correct the error in this line, then start the server again.",
    .serverBackendCrashed: "Check the kernel's log for the OOM killer, and look for a core dump.",
    .serverResettingSessions:
      "Find out which process crashed just before: PostgreSQL ended all sessions because of it.",
    .serverReinitializing: "Find out which process crashed just before: PostgreSQL ended all sessions because of it.",
    .timelineDiverged: "This member cannot follow the primary without a rewind or new data. " + newData,
    .replicationWALMissing: "Look for that WAL in the archive, and keep more WAL or use replication slots. " + newData,
    .replicationConsumerLost:
      "This is logical replication, not a standby: give its consumer a new slot and a new copy of the tables.",
    .replicationAhead: "Check that the upstream is the right primary: the standby has more WAL. " + newData,
    .replicationSlotLost: "Find the standby or the subscriber that used the slot: it cannot go on from there. "
      + newData,
    .rewindFailed: "Read pg_rewind's own output. " + newData,
    .bootstrapFailed: "Correct the error in this line, then start the member again.",
    .faultDiskFull: "Free space on that volume. Never delete files from pg_wal yourself.",
    .faultConnectionsExhausted:
      "End idle sessions, or use a connection pooler; raise max_connections only if there is enough memory.",
    .faultOutOfMemory: "Check in the kernel's log which process was killed, and reduce PostgreSQL's memory settings.",
    .faultFileDescriptors: "Raise the limit of open files for this service.",
    .faultSystemIDMismatch: "Find out whose data this is before you delete anything: it belongs to another cluster.",
    .faultDataLost: "Check that the data directory is mounted before you initialise anything.",
    .faultDataCorrupt: "Keep a copy of the data and check the disk. Copy nothing from this member to another. "
      + newData,
  ]

  private static let warnings: [EventKind: String] = [
    .agentSlow: "Find out what slows Patroni down: a slow DCS, a busy host or a slow PostgreSQL.",
    .agentException: "Read the lines after it; if the error repeats, search for it in Patroni's known issues.",
    .agentServerUnresponsive: "Run a query on the server yourself, and check its load, locks and disk.",
    .agentServerDown: "Read PostgreSQL's own log before that time: it shows why the server stopped.",
    .leaderRenewFailed: "Check the DCS and the network to it at that time.",
    .leaderLost: "Check the other members' logs at that time: one of them may be the leader.",
    .leaderKept: "Find out why the leader lock cannot be renewed: until then, no standby can take over.",
    .candidatePeerRefused: "Repair that member before it is needed: it would not be promoted.",
    .candidatePeerUnreachable: "Check that member's host, and the network to it.",
    .dcsUnreachable: "Check the DCS and the network to it.",
    .dcsLeaseLost: "Check whether this member or the DCS was stalled just before.",
    .dcsFailsafe: "Restore the DCS: without it, no standby can take over.",
    .dcsLeaderLost: "Check the other members of the DCS: if most of them have a leader, this one is cut off.",
    .dcsPeerLost: "Check the other member of the DCS and the network to it.",
    .dcsSlow: "Check the latency of the disks and the network of the DCS.",
    .dcsTimedOut: "Check whether the DCS has a leader, and whether its disks are fast enough.",
    .dcsClockDrift: "Synchronise the clocks of all members of the DCS.",
    .serverStopSlow: "Check for sessions and WAL senders that do not end.",
    .serverWasInterrupted: "Find out what stopped the server: a power failure, the OOM killer or a killed container.",
    .serverCrashRecovery: "Wait until the server is ready, then find out what stopped it.",
    .serverRefusedSession:
      "The server was not ready for clients; the lines before show whether it was starting or stopping.",
    .serverEndedSession: "Check whether the clients connected again; the lines before show who ended their sessions.",
    .serverRefusedWrite: "Find out why writes reach a server in recovery: check the proxy and the client's address.",
    .recoveryPaused: "Correct the setting in this line, or resume the replay.",
    .replicationBroken: "Check whether the standby replicates again; if not, check its upstream and the network.",
    .replicationConnectFailed: "Check that the upstream runs, and that its name, port and login are right.",
    .replicationReceiverStopped: "Check whether the standby replicates again.",
    .replicationSenderStopped: "Check whether the standby replicates again.",
    .replicationLagging: "Find out what slows the standby down: its disk, a long query, or the network.",
    .replicationSlotChanged:
      "Check the primary's replication slots: without its slot a standby may miss WAL; an unused one fills the disk.",
    .replicationSyncMissing: "Restore a synchronous standby: until then, commits wait or exist only on the primary.",
    .rewindImpossible: "Make pg_rewind possible (a login, wal_log_hints or checksums). " + newData,
    .cloneFailed: "Check the member that the data is copied from: login, replication slots and free space.",
    .cloneDataRemoved: "The member's old data was removed or renamed: writes that existed only there may be lost.",
    .bootstrapWaiting:
      "Check whether there is a leader; if there never was one, the cluster's record in the DCS is out of date.",
    .faultNameUnresolved: "Check DNS and the host names in the configuration.",
    .faultAuthentication: "Check the user, its password and pg_hba.conf.",
    .faultWatchdog: "Give Patroni access to the watchdog device, or set its mode to off.",
    .faultArchiving:
      "Read the error of archive_command: its target may be full or unreachable. Until it works, pg_wal grows.",
    .faultConfiguration: "Correct the setting in this line.",
    .clientWriteFailed: "Check whether later writes succeed.",
    .clientReadFailed: "Check whether later reads succeed.",
    .clientConnectFailed: "Check the address that the client uses, and what listens there.",
    .proxyServerDown: "Send the proxy's health check to that server's Patroni yourself.",
    .proxyCheckFailed: "Send the proxy's health check to that server's Patroni yourself.",
    .proxyWorkerDied: "Check whether a new worker started, and why this one died.",
    .poolerStopping: "Start the pooler again, unless it was stopped on purpose.",
    .poolerServerClosed: "Check the server behind the pooler.",
    .poolerLoginFailed: "Check the server behind the pooler, and the login that the pooler uses.",
    .poolerClientFailed: "Check the pooler's other lines at that time: they show why its server did not answer.",
    .poolerPaused: "Resume the pooler when the work is done: clients wait until then.",
    .runtimeExited: "Check whether it was started again; its own log shows why it stopped.",
  ]

  /// Lines that explain themselves only together with others.
  private static let infos: [EventKind: String] = [
    .agentPauseChanged: "While the cluster is paused, Patroni promotes no standby automatically.",
    .leaderAcquired: "Add the logs of all members from before and after this line: they show who was the leader "
      + "before, and why that ended.",
    .leaderRenewed: "The leader keeps its lock during a long task, but may not accept writes.",
    .promotionRequested: "Add the log of the former primary: it shows why a new one was needed.",
    .timelineSelected: "A promotion ended here; the lines before it show why it was needed.",
    .serverShutdownRequested: "Patroni or an administrator stopped the server: Patroni's log shows which.",
    .serverShutDown: "The server was shut down cleanly and stays down until it is started.",
    .serverReadyReadOnly: "This server is a standby: send writes to the primary.",
    .serverStartRequested: "Patroni starts the server; the next lines show whether that worked.",
    .agentTaskRunning: "Wait until the task is done, unless it takes far longer than usual.",
    .recoveryStarted: "The server replays its WAL: wait until it is ready.",
    .recoveryProgress: "The server replays its WAL: wait until it is ready.",
    .recoveryEndOfWAL: "The server has read its WAL to the end, which is normal after a crash or a promotion.",
    .replicationTerminated: "The upstream stopped or its timeline ended: the standby should follow the new primary.",
    .replicationConflict: "Raise max_standby_streaming_delay, or run long queries elsewhere.",
  ]

  /// Lines that need no advice.
  private static let plain: Set<EventKind> = [
    .agentRestart, .agentStopping, .candidatePeerAnswered, .operatorRequested, .operatorProceeding, .dcsMemberChanged,
    .dcsElectionStarted, .dcsStopping, .serverShuttingDown, .serverProbed, .timelineLocal, .timelineOfLeader,
    .timelineHistory, .replicationSyncChanged, .rewindStarted, .proxyStopping, .proxySessionEnded,
  ]
}
