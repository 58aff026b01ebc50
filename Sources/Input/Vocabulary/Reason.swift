/// Why something happened; the documentation of each event lists its reasons.
public enum Reason: String, FieldWord {
  case activation, active, admin, agent, apply, archive, assigned, authentication, backends, backup, behind, bind, busy,
    cancelled, certificate, cgroup, changed, check, checkpoint, children, clients, closed, conditions, configuration,
    conflict,
    crash, crashed, created, dcs, demotion, disabled, disappeared, diverged, dns, drain, drained, dropped, enabled,
    evicted, expired, failed, failsafe, fatal, fdatasync, follow, foreign, fork, hba, heartbeat, held, history, host,
    idle, immediate, inconsistent, joined, keepalive, key, killed, lag, leader, lifetime, lock, maintenance, memory,
    missing, narrowed, obsolete, page, parameters, password, paused, pool, preempted, priority, processes, promotion,
    queue, quorum, recovery, refused, removed, renamed, replaced, required, reserved, reset, rewind, rights, role,
    running, sequence, session, shutdown, signal, site, stale, start, statement, storage, sync, tag, target, terminated,
    time,
    timeline, timeout, tracked, unit, unreachable, unsafe, user, version, waiting, wal, watchdog, wraparound
  case addressFault = "address_fault"
  case agentLimit = "agent_limit"
  case alreadyLeader = "already_leader"
  case alreadyPrimary = "already_primary"
  case backOff = "back_off"
  case badRecord = "bad_record"
  case cachedRole = "cached_role"
  case candidateDown = "candidate_down"
  case connectFailed = "connect_failed"
  case connectTimeout = "connect_timeout"
  case controlFile = "control_file"
  case copyMethod = "copy_method"
  case dcsSection = "dcs_section"
  case forkedBefore = "forked_before"
  case leaderChanged = "leader_changed"
  case leaderMismatch = "leader_mismatch"
  case leaseNotFound = "lease_not_found"
  case lockFile = "lock_file"
  case lockLost = "lock_lost"
  case loginFailed = "login_failed"
  case loginTimeout = "login_timeout"
  case lostRace = "lost_race"
  case minRecovery = "min_recovery"
  case nameConflict = "name_conflict"
  case noAddress = "no_address"
  case noCandidate = "no_candidate"
  case noData = "no_data"
  case noDatabase = "no_database"
  case noHistory = "no_history"
  case noLeader = "no_leader"
  case noListener = "no_listener"
  case noLock = "no_lock"
  case noPosition = "no_position"
  case noRoute = "no_route"
  case noServer = "no_server"
  case nodeGone = "node_gone"
  case notAccepting = "not_accepting"
  case notAllowed = "not_allowed"
  case notChild = "not_child"
  case notHealthiest = "not_healthiest"
  case notInHistory = "not_in_history"
  case notRunning = "not_running"
  case peerAhead = "peer_ahead"
  case pgBasebackup = "pg_basebackup"
  case postmasterExit = "postmaster_exit"
  case prePromote = "pre_promote"
  case primaryAlive = "primary_alive"
  case queryTimeout = "query_timeout"
  case readIndex = "read_index"
  case readOnly = "read_only"
  case renewFailed = "renew_failed"
  case repositoryFull = "repository_full"
  case request = "operator"
  case rewindFailed = "rewind_failed"
  case serverLogin = "server_login"
  case sharedMemory = "shared_memory"
  case shuttingDown = "shutting_down"
  case singleUser = "single_user"
  case standbyCluster = "standby_cluster"
  case startFailed = "start_failed"
  case startingUp = "starting_up"
  case startupProcess = "startup_process"
  case startupTimeout = "startup_timeout"
  case storeDisk = "store_disk"
  case storeFiles = "store_files"
  case systemID = "system_id"
  case tooMany = "too_many"
  case waitTimeout = "wait_timeout"
  case withoutLeader = "without_leader"
  case wraparoundNear = "wraparound_near"
  case command, lockup, upgrade
  case clockStep = "clock_step"
  case frozenDisk = "frozen_disk"
  case machinePaused = "machine_paused"
  case memoryPressure = "memory_pressure"
  case slowDisk = "slow_disk"
  case other

  /// Whether a host tells it of itself.
  public var isOfHost: Bool {
    [.command, .lockup, .upgrade, .clockStep, .frozenDisk, .machinePaused, .memoryPressure, .slowDisk].contains(self)
  }
}
