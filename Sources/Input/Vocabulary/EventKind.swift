/// The fixed vocabulary of events that parsers emit and the analysis reads.
///
/// A new component needs only a parser file that maps its messages to these kinds. Each case lists the fields that the
/// analysis reads; they are optional unless marked *required*.
public enum EventKind: String, CaseIterable, Hashable, Sendable {
  // MARK: The agent beside the server
  /// One HA loop ended with nothing to do.
  ///
  /// `name`, `role` (`leader`, `replica`, `standby_leader`, `none`), `leader`, `paused`.
  case agentHeartbeat = "agent.heartbeat"
  /// The agent logs who holds the leader lock. `leader`, `name`.
  case agentLockOwner = "agent.lock_owner"
  /// The agent process started. `version`.
  case agentStarted = "agent.started"
  /// The agent process shuts down cleanly.
  case agentStopping = "agent.stopping"
  /// The agent exits because it cannot work.
  ///
  /// `reason`: `configuration`, `dcs_section`, `name_conflict`, `other`; `error`.
  case agentStartFailed = "agent.start_failed"
  /// An HA loop took longer than the interval between loops.
  case agentSlow = "agent.slow"
  /// The agent hit an unhandled error. `error`.
  case agentException = "agent.exception"
  /// The agent gets no response from a server that should be running. `error`; `reason`: `cached_role`.
  case agentServerUnresponsive = "agent.server_unresponsive"
  /// The agent finds its server not running.
  case agentServerDown = "agent.server_down"
  /// The agent restarts its server on request or on its own. `reason`, `state`: `initiated`, `done`, `failed`.
  case agentRestart = "agent.restart"
  /// The agent noticed that automatic failover was switched off or on. `state`: `paused`, `resumed`.
  case agentPauseChanged = "agent.pause_changed"
  /// A long task is still under way. `action`: `reinit`, `bootstrap`, `restart`, `promote` …; `reason`: `follow`.
  case agentTaskRunning = "agent.task_running"

  // MARK: The leader lock
  /// The member took the leader lock and wants its server promoted.
  ///
  /// `role` (`leader`, `standby_leader`), `reason`: `lock`, `held`, `already_primary`.
  case leaderAcquired = "leader.acquired"
  /// The leader renewed its lock while it was busy. `action`.
  case leaderRenewed = "leader.renewed"
  /// The leader could not renew its lock.
  case leaderRenewFailed = "leader.renew_failed"
  /// The member noticed that it no longer holds the lock. `action`.
  case leaderLost = "leader.lost"
  /// The member released the lock voluntarily.
  ///
  /// `reason`: `shutdown`, `operator`, `no_data`, `system_id`, `crash`, `start_failed`, `not_running`, `pre_promote`,
  /// `other`.
  case leaderReleased = "leader.released"
  /// The member begins to give up leadership.
  ///
  /// `reason`: `dcs`, `renew_failed`, `no_lock`, `operator`, `not_healthiest`, `not_allowed`, `crash`,
  /// `startup_timeout`, `watchdog`, `lock_lost`, `standby_cluster`, `other`; `mode`.
  case leaderDemoting = "leader.demoting"
  /// The member has given up leadership. `reason` as for `leader.demoting`.
  case leaderDemoted = "leader.demoted"
  /// The member stays primary although it could not renew the lock or does not hold it.
  ///
  /// `reason`: `renew_failed`, `paused`, `failsafe`.
  case leaderKept = "leader.kept"

  // MARK: Candidates for the lock
  /// The member does not take the free lock.
  ///
  /// `reason`: `not_healthiest`, `lag`, `timeline`, `tag`, `watchdog`, `sync`, `no_position`, `priority`,
  /// `pre_promote`, `lost_race`, `primary_alive`, `peer_ahead`, `not_allowed`, `quorum`, `paused`, `waiting`, `site`;
  /// `member` (the other one), `timeline`, `old_timeline`.
  case candidateRefused = "candidate.refused"
  /// The member finds another member ineligible as leader. `member`, `reason` as above.
  case candidatePeerRefused = "candidate.peer_refused"
  /// Another member answered a status request during the leader race. `member`, `role`, `lsn`, `timeline`, `text`.
  case candidatePeerAnswered = "candidate.peer_answered"
  /// Another member's agent did not answer.
  ///
  /// `member`, `host`, `address`, `error`, `reason`: `refused`, `timeout`, `dns`, `no_route`, `other`.
  case candidatePeerUnreachable = "candidate.peer_unreachable"

  // MARK: Promotion
  /// The server was asked to leave recovery.
  case promotionRequested = "promotion.requested"
  /// The agent waits until the server has left recovery.
  case promotionWaiting = "promotion.waiting"
  /// A promotion was aborted. `reason`, `error`.
  case promotionFailed = "promotion.failed"

  // MARK: What people ask for
  /// A request for a planned change reached the cluster.
  ///
  /// `action` (`switchover`, `failover`, `restart`, `reinit` …), `leader`, `candidate`, `scheduled_at`.
  case operatorRequested = "operator.requested"
  /// The leader carries the request out. `action`, `candidate`, `name`.
  case operatorProceeding = "operator.proceeding"
  /// The request cannot be carried out. `action`, `reason`, `member`.
  case operatorRefused = "operator.refused"
  /// The new leader cleans up after a planned change.
  case operatorCompleted = "operator.completed"
  /// A command line as somebody typed it. `action`, `scope`, `member`, `candidate`, `text`.
  case operatorCommand = "operator.command"
  /// A tool's answer to a command. `action`, `state`: `done`, `failed`; `member`, `error`.
  case operatorAnswered = "operator.answered"

  // MARK: The configuration store, as its users see it
  /// A member cannot read or write the store. `error`, `address`, `host`.
  case dcsUnreachable = "dcs.unreachable"
  /// A member reconnected to the store, or switched to another of its servers. `address`.
  case dcsReconnected = "dcs.reconnected"
  /// A member's lease or session is gone. `reason`.
  case dcsLeaseLost = "dcs.lease_lost"
  /// The leader continues without the store because all members respond. `role`.
  case dcsFailsafe = "dcs.failsafe"

  // MARK: The configuration store, as it sees itself
  /// A store member's process started. `version`, `name`.
  case dcsStarting = "dcs.starting"
  /// A store member serves clients.
  case dcsReady = "dcs.ready"
  /// A store member shuts down. `reason`.
  case dcsStopping = "dcs.stopping"
  /// A store member starts an election. `id`, `term`.
  case dcsElectionStarted = "dcs.election_started"
  /// The store has a leader (again). `id`, `leader`, `term`.
  case dcsLeaderElected = "dcs.leader_elected"
  /// A store member has no leader. `id`, `leader`, `term`.
  case dcsLeaderLost = "dcs.leader_lost"
  /// The store's leader stepped down because it lost the quorum. `id`, `term`.
  case dcsQuorumLost = "dcs.quorum_lost"
  /// A store member cannot reach another one. `peer`, `address`, `error`.
  case dcsPeerLost = "dcs.peer_lost"
  /// A store member reaches another one again. `peer`.
  case dcsPeerRestored = "dcs.peer_restored"
  /// The store responded slowly. `duration_ms`, `reason`: `apply`, `fdatasync`, `heartbeat`, `read_index`, `other`.
  case dcsSlow = "dcs.slow"
  /// The store failed a request.
  ///
  /// `reason`: `no_leader`, `leader_changed`, `timeout`, `too_many`, `lease_not_found`, `other`; `error`.
  case dcsTimedOut = "dcs.timed_out"
  /// The store's database is full.
  case dcsSpaceExceeded = "dcs.space_exceeded"
  /// The store's data is damaged or inconsistent. `error`.
  case dcsCorrupt = "dcs.corrupt"
  /// The clocks of the store's members differ. `duration_ms`, `peer`.
  case dcsClockDrift = "dcs.clock_drift"
  /// A member joined or left the store, or the store lists its members.
  ///
  /// `id`, `action`: `added`, `removed`, `voters`; `members` (ids separated by blanks or commas).
  case dcsMemberChanged = "dcs.member_changed"

  // MARK: The server's life
  /// The agent is about to start its server.
  ///
  /// `role` (`leader`, `replica`, `standby_leader`), `reason`: `crash`, `demotion`, `start`, `other`.
  case serverStartRequested = "server.start_requested"
  /// The agent started a postmaster. `pid`.
  case serverLaunched = "server.launched"
  /// The server process started. `version`.
  case serverStarting = "server.starting"
  /// The server did not start or its startup process died.
  ///
  /// `reason`: `startup_process`, `timeout`, `lock_file`, `checkpoint`, `configuration`, `version`, `memory`,
  /// `bind`, `backup` (the WAL that backup_label names is missing), `target` (of the recovery), `rights` (of `path`),
  /// `other`; `error`.
  case serverStartFailed = "server.start_failed"
  /// The server accepts reads and writes.
  case serverReady = "server.ready"
  /// The server is in recovery and accepts reads.
  case serverReadyReadOnly = "server.ready_read_only"
  /// The server was asked to stop. `mode`: `smart`, `fast`, `immediate`.
  case serverShutdownRequested = "server.shutdown_requested"
  /// The server is writing its shutdown checkpoint.
  case serverShuttingDown = "server.shutting_down"
  /// The server has shut down cleanly.
  case serverShutDown = "server.shut_down"
  /// Stopping the server takes too long, or needs force. `reason`, `error`.
  case serverStopSlow = "server.stop_slow"
  /// At start: the server had been shut down. `time`, `role` (`replica` if in recovery).
  case serverWasShutDown = "server.was_shut_down"
  /// At start: the server had gone down without a shutdown, or the data is a base backup.
  ///
  /// `time`, `role` (`replica` if in recovery).
  case serverWasInterrupted = "server.was_interrupted"
  /// The server or the agent recovers from an unclean stop. `reason`.
  case serverCrashRecovery = "server.crash_recovery"
  /// A server process was killed by a signal or exited abnormally. `process`, `pid`, `signal`, `code`.
  case serverBackendCrashed = "server.backend_crashed"
  /// The server ends all sessions because one process crashed.
  case serverResettingSessions = "server.resetting_sessions"
  /// The server reinitializes itself after a crash.
  case serverReinitializing = "server.reinitializing"
  /// The server refused a connection. `reason`: `starting_up`, `shutting_down`, `recovery`, `not_accepting`.
  case serverRefusedSession = "server.refused_session"
  /// The server ended a session. `reason`: `admin`, `crash`, `immediate`, `postmaster_exit`, `conflict`, `timeout`.
  case serverEndedSession = "server.ended_session"
  /// A write reached a server in recovery or a read-only session. `action` (the SQL command).
  case serverRefusedWrite = "server.refused_write"
  /// A setting changed or will after a restart. `setting`, `value`, `old_value`.
  case serverParameterChanged = "server.parameter_changed"
  /// The server was probed, as with `pg_isready`.
  ///
  /// `state`: `accepting`, `rejecting`, `no_response`; `host`, `port`.
  case serverProbed = "server.probed"
  /// A checkpoint ended. `lsn`, `duration_s`, `text`.
  case serverCheckpoint = "server.checkpoint"
  /// The server has finished a statement that writes.
  case serverWrote = "server.wrote"

  // MARK: Recovery
  /// The server enters standby mode and follows a primary.
  case recoveryStandbyEntered = "recovery.standby_entered"
  /// Redo begins. `lsn`; `reason`: `backup` if a backup is recovered, and not as a standby.
  case recoveryStarted = "recovery.started"
  /// Redo is under way. `lsn`, `duration_s`.
  case recoveryProgress = "recovery.progress"
  /// A WAL segment was fetched from the archive. `segment`.
  case recoveryRestored = "recovery.restored"
  /// A consistent state was reached. `lsn`.
  case recoveryConsistent = "recovery.consistent"
  /// The standby has no more WAL and waits. `lsn`.
  case recoveryWaitingForWAL = "recovery.waiting_for_wal"
  /// Replay reached the end of the WAL. `lsn`; `reason`: `bad_record` for a wrong checksum or link.
  case recoveryEndOfWAL = "recovery.end_of_wal"
  /// Redo ended. `lsn`, `duration_s`.
  case recoveryRedoDone = "recovery.redo_done"
  /// The time of the last transaction that was replayed. `time` (*required*).
  case recoveryLastTransaction = "recovery.last_transaction"
  /// The server has left archive recovery.
  case recoveryCompleted = "recovery.completed"
  /// Recovery was paused or waits for an operator. `reason`.
  case recoveryPaused = "recovery.paused"

  // MARK: Timelines
  /// The promoted server chose its new timeline. `timeline` (*required*).
  case timelineSelected = "timeline.selected"
  /// A member's own timeline and position, logged while it decides how to follow the leader. `timeline`, `lsn`.
  case timelineLocal = "timeline.local"
  /// The leader's timeline, as logged by a member. `timeline`.
  case timelineOfLeader = "timeline.of_leader"
  /// Lines of a timeline history. `text`.
  case timelineHistory = "timeline.history"
  /// A standby fetches a history file. `timeline`.
  case timelineFetching = "timeline.fetching"
  /// The upstream's old timeline ended at a position. `timeline`, `lsn`.
  case timelineEnded = "timeline.ended"
  /// The server holds WAL that is not in the history of the timeline that it should follow.
  ///
  /// `timeline` (the new one), `old_timeline`, `lsn` (the server's own recovery point), `reason`: `forked_before`,
  /// `min_recovery`, `not_child`, `not_in_history`, `behind`, `sequence`, `agent`, `other`.
  case timelineDiverged = "timeline.diverged"

  // MARK: Replication
  /// A standby streams. `lsn`, `timeline`, `member`.
  case replicationStreaming = "replication.streaming"
  /// A stream broke. `error`, `path`, `reason`: `closed`, `timeout`, `no_history`, `other`.
  case replicationBroken = "replication.broken"
  /// A standby could not connect to its upstream.
  ///
  /// `error`, `host`, `address`, `port`, `reason`: `refused`, `timeout`, `dns`, `no_route`, `starting_up`,
  /// `shutting_down`, `authentication`, `other`.
  case replicationConnectFailed = "replication.connect_failed"
  /// The upstream ended the stream cleanly, because it is stopping or its timeline ended.
  case replicationTerminated = "replication.terminated"
  /// The WAL receiver ended. `reason`: `admin`, `timeout`, `other`.
  case replicationReceiverStopped = "replication.receiver_stopped"
  /// A WAL sender ended. `reason`: `timeout`, `promotion`, `shutdown` (before it had sent all WAL), `other`.
  case replicationSenderStopped = "replication.sender_stopped"
  /// The upstream no longer has a segment that a standby needs.
  ///
  /// `segment`, `role` (`upstream` if the upstream logged it, not the standby).
  case replicationWALMissing = "replication.wal_missing"
  /// A process serves a consumer of logical replication.
  case replicationDecoding = "replication.decoding"
  /// The WAL that a consumer of logical replication needs is gone. `segment`, `role` as above.
  case replicationConsumerLost = "replication.consumer_lost"
  /// A standby asked for WAL beyond what the upstream has. `lsn`, `end_lsn`, `role` as above.
  case replicationAhead = "replication.ahead"
  /// A standby is behind. `member`, `lag`, `duration_s`.
  case replicationLagging = "replication.lagging"
  /// A slot was invalidated and no longer retains WAL. `slot`, `lsn`, `role` as above.
  case replicationSlotLost = "replication.slot_lost"
  /// A slot was created, dropped or refused.
  ///
  /// `slot`, `reason`: `created`, `dropped`, `expired`, `active`, `missing`, `failed`.
  case replicationSlotChanged = "replication.slot_changed"
  /// The set of synchronous standbys changed. `members`, `reason`, `mode`: `quorum`.
  case replicationSyncChanged = "replication.sync_changed"
  /// Synchronous mode has no standby. `reason`, `members`: those that stay named.
  case replicationSyncMissing = "replication.sync_missing"
  /// Replay conflicts with queries on a standby. `reason`.
  case replicationConflict = "replication.conflict"

  // MARK: Rewind, clone, bootstrap
  /// pg_rewind begins. `leader`, `host`.
  case rewindStarted = "rewind.started"
  /// pg_rewind found the point of divergence. `lsn`, `timeline`.
  case rewindDiverged = "rewind.diverged"
  /// pg_rewind is done.
  case rewindSucceeded = "rewind.succeeded"
  /// pg_rewind found nothing to do.
  case rewindNotRequired = "rewind.not_required"
  /// pg_rewind failed. `error`, `code`, `leader`.
  case rewindFailed = "rewind.failed"
  /// pg_rewind cannot be used. `reason`: `disabled`, `unreachable`, `running`, `archive`, `other`; `error`.
  case rewindImpossible = "rewind.impossible"
  /// A member's data directory is removed or renamed before it is rebuilt. `path`, `reason`.
  case cloneDataRemoved = "clone.data_removed"
  /// A member begins to copy another one's data. `leader`, `member`, `reason`.
  case cloneStarted = "clone.started"
  /// The copy is complete. `reason` (the method), `member`.
  case cloneSucceeded = "clone.succeeded"
  /// The copy failed. `error`, `code`, `leader`, `member`.
  case cloneFailed = "clone.failed"
  /// A new cluster is being initialised.
  case bootstrapStarted = "bootstrap.started"
  /// A new cluster was initialised.
  case bootstrapSucceeded = "bootstrap.succeeded"
  /// A new cluster could not be initialised. `error`, `reason`.
  case bootstrapFailed = "bootstrap.failed"
  /// A member without data waits for a leader that will bootstrap or offer a copy.
  case bootstrapWaiting = "bootstrap.waiting"

  // MARK: Faults
  /// No space is left. `path`.
  case faultDiskFull = "fault.disk_full"
  /// No connection slot is left. `reason`: `clients`, `reserved`, `pool`, `user`.
  case faultConnectionsExhausted = "fault.connections_exhausted"
  /// Memory ran out. `reason`.
  case faultOutOfMemory = "fault.out_of_memory"
  /// File descriptors ran out, or with the `reason` `processes` these. `error`.
  case faultFileDescriptors = "fault.file_descriptors"
  /// The data directory and the cluster's record have different system IDs. `system_id`, `other_system_id`, `name`.
  ///
  /// `reason`: `paused` if the agent goes on until the cluster is resumed.
  case faultSystemIDMismatch = "fault.system_id_mismatch"
  /// The data directory is missing, empty or cannot be read. `error`, `path`.
  case faultDataLost = "fault.data_lost"
  /// Data, WAL or a history file is damaged. `error`, `reason`: `page`, `wal`, `history`, `control_file`, `other`.
  case faultDataCorrupt = "fault.data_corrupt"
  /// A host name did not resolve. `host`, `error`.
  case faultNameUnresolved = "fault.name_unresolved"
  /// A login failed. `user`, `host`, `reason`: `password`, `hba`, `role`, `other`.
  case faultAuthentication = "fault.authentication"
  /// The watchdog does not work. `error`, `reason`.
  case faultWatchdog = "fault.watchdog"
  /// WAL could not be archived. `error`, `code`, `segment`.
  case faultArchiving = "fault.archiving"
  /// A setting is wrong or breaks a rule. `setting`, `value`, `error`.
  case faultConfiguration = "fault.configuration"
  /// A fault that fits no other kind; the line is shown to the reader. `error`.
  ///
  /// `reason`, for the faults that have advice: `storage`, `wraparound`, `wraparound_near`, `certificate`,
  /// `no_database`, `no_listener`, `agent_limit`, `shared_memory`, `copy_method`. `no_address`: a virtual IP address
  /// could not be moved. `address_fault`: a node cannot hold it; `value` is keepalived's instance. `store_disk`: the
  /// disk of a DCS member is full. `store_files`: it cannot open its files.
  case faultOther = "fault.other"

  // MARK: Clients
  /// A client's write was acknowledged. `row_id`, `text`.
  case clientWriteSucceeded = "client.write_succeeded"
  /// A client's write failed. `error`, `reason`: `read_only`, `other`.
  case clientWriteFailed = "client.write_failed"
  /// A client's read was answered. `total`, `row_id`.
  case clientReadSucceeded = "client.read_succeeded"
  /// A client's read failed. `error`.
  case clientReadFailed = "client.read_failed"
  /// A client could not connect. `error`.
  case clientConnectFailed = "client.connect_failed"
  /// A client connects or has connected. `host`, `port`.
  case clientConnected = "client.connected"
  /// A client works again after failures. `count`.
  case clientRestored = "client.restored"
  /// An attempt of a client worked; the line alone does not prove that it wrote to this database.
  case clientSucceeded = "client.succeeded"
  /// An attempt of a client failed; the line alone does not prove that the database is the reason.
  case clientFailed = "client.failed"

  // MARK: Proxy
  /// The proxy process or a worker started. `version`, `pid`.
  case proxyStarting = "proxy.starting"
  /// The proxy process ends or stops a listener. `frontend`, `reason`.
  case proxyStopping = "proxy.stopping"
  /// A worker process died. `pid`, `code`, `signal`.
  case proxyWorkerDied = "proxy.worker_died"
  /// The proxy took a server out of rotation.
  ///
  /// `backend`, `server` (both *required*), `status`, `code`, `error`, `duration_ms`, `active`, `sessions`, `reason`:
  /// `check`, `maintenance`, `drain`, `dns`, `tracked`.
  case proxyServerDown = "proxy.server_down"
  /// The proxy put a server into rotation.
  ///
  /// `backend`, `server` (both *required*), `status`, `code`, `duration_ms`, `active`, `reason` as above.
  case proxyServerUp = "proxy.server_up"
  /// A backend has no server left. `backend` (*required*).
  case proxyNoServer = "proxy.no_server"
  /// A health check failed, the server is not yet down.
  ///
  /// `backend`, `server`, `status`, `error`, `value` (health/max), `state`.
  case proxyCheckFailed = "proxy.check_failed"
  /// A health check succeeded, the server is not yet up. `backend`, `server`, `status`, `value`, `state`.
  case proxyCheckSucceeded = "proxy.check_succeeded"
  /// A client reached the proxy. `peer` (client `address:port`), `local_address`, `frontend`.
  case proxyConnected = "proxy.connected"
  /// A session through the proxy ended.
  ///
  /// `peer`, `frontend`, `backend`, `server` (`<NOSRV>` if none), `termination`, `duration_ms`, `code`;
  /// `reason`, if it reached no server: `no_server`, `connect_failed`, `queue`.
  case proxySessionEnded = "proxy.session_ended"
  /// A server's address changed by name resolution. `backend`, `server`, `address`; `reason`: `dns` if it is UP again.
  case proxyAddressChanged = "proxy.address_changed"

  // MARK: Pooler
  /// The pooler process started. `version`.
  case poolerStarting = "pooler.starting"
  /// The pooler shuts down. `reason`: `signal`, `admin`, `fatal`, `other`; `error`.
  case poolerStopping = "pooler.stopping"
  /// The pooler opened a connection to the server (TCP only).
  ///
  /// `pointer`, `peer` (`address:port`), `local_address`, `database`, `user`.
  case poolerServerConnected = "pooler.server_connected"
  /// The pooler closed a connection to the server.
  ///
  /// `pointer`, `peer`, `age_s`, `reason`: `crashed`, `connect_failed`, `connect_timeout`, `dns`, `login_failed`,
  /// `query_timeout`, `obsolete`, `lifetime`, `idle`, `other`; `error`.
  case poolerServerClosed = "pooler.server_closed"
  /// The server rejected the pooler's login. `error`, `pointer`; `reason`: `recovery`, `too_many`.
  case poolerLoginFailed = "pooler.login_failed"
  /// The pooler rejected or disconnected a client.
  ///
  /// `reason`: `wait_timeout`, `login_timeout`, `server_login`, `too_many`, `no_database`, `authentication`,
  /// `crashed`, `shutting_down`, `other`; `error`, `age_s`, `peer`.
  case poolerClientFailed = "pooler.client_failed"
  /// The pooler was paused, suspended or disabled. `action`; `database` if the command names one.
  case poolerPaused = "pooler.paused"
  /// The pooler resumed. `action`; `database` if the command names one.
  case poolerResumed = "pooler.resumed"
  /// The pooler refused a command on its console that it had already logged. `error`, `database`, `action`.
  case poolerCommandRefused = "pooler.command_refused"

  // MARK: Containers and hosts
  /// A container or unit ended.
  ///
  /// `name` (*required*), `code`, `signal`, `reason`: `unit` where a service manager's unit ended, not a container.
  case runtimeExited = "runtime.exited"
  /// A container or unit changed state.
  ///
  /// `name` (*required*), `state`: `starting`, `started`, `stopping`, `stopped`, `killing`, `killed`, `restarting`,
  /// `removed`, `paused`, `unpaused`, `healthy`, `unhealthy`, `created`, `oom`, `disconnected`; `process`.
  /// `reason`, for a pod that was deleted: `drained`, `evicted`, `preempted`, `node_gone`, `replaced`.
  case runtimeStateChanged = "runtime.state_changed"
  /// A container of a pod kept failing some time ago. `name` (*required*), `value`: how long ago, such as `20m`.
  case runtimeFailedEarlier = "runtime.failed_earlier"
  /// Whether a node has the virtual IP address.
  ///
  /// `state` (*required*), as printed: `true`, `up` or `MASTER` if it has; `false`, `down` or `BACKUP` if not.
  /// `value`: keepalived's instance.
  case runtimeAddress = "runtime.address"
  /// The containers whose output follows. `members`.
  case runtimeAttached = "runtime.attached"
  /// All containers of the project are being stopped.
  case runtimeStoppingAll = "runtime.stopping_all"

  // MARK: What tools list
  /// A listing of the cluster begins. `scope`, `system_id`.
  case clusterListed = "cluster.listed"
  /// One member of a listing. `member` (*required*), `host`, `role`, `state`, `timeline`, `lag`; `action`:
  /// `promote` for a leader whose server is still leaving recovery.
  case clusterMemberListed = "cluster.member_listed"
  /// One entry of the timeline history. `timeline`, `lsn`, `reason`, `time`, `leader`.
  case clusterHistoryListed = "cluster.history_listed"
  /// A listing says that automatic failover is off.
  case clusterMaintenanceListed = "cluster.maintenance_listed"
  /// A listing says that a planned change is due. `action`, `time`.
  case clusterChangeScheduled = "cluster.change_scheduled"

  // MARK: Other lines

  /// A line that changes no state, but reports a problem or gives its reason; failscope sets this kind itself.
  case remark = "log.remark"
}

extension EventKind {
  public static let count = allCases.count

  /// Hashes the index, because the default, which hashes the raw string, is ten times slower.
  public func hash(into hasher: inout Hasher) {
    hasher.combine(number)
  }
}
