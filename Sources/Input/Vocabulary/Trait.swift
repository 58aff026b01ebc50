/// What the free text of an event says beyond its kind, such as the error that a library gave.
///
/// Parser files find traits, so that the analysis never searches a message.
public enum Trait: String, CaseIterable, Hashable, Sendable {
  // MARK: The agent

  /// The agent has just renewed the leader lock during a task.
  case renewsLock = "renews_lock"
  /// The task starts the server.
  case taskStarts = "task_starts"
  /// The task restarts the server.
  case taskRestarts = "task_restarts"
  /// The task demotes the server.
  case taskDemotes = "task_demotes"
  /// The demotion is a part of a requested change.
  case taskHandsOver = "task_hands_over"
  /// The line is of a standby cluster, or makes one.
  case standbyCluster = "standby_cluster"
  /// The request is the leader's question in failsafe mode.
  case failsafeRequest = "failsafe_request"
  /// The other host accepted the connection, but its agent did not answer.
  case hostAnswered = "host_answered"
  /// The settings require a watchdog.
  case watchdogRequired = "watchdog_required"
  /// The value is Patroni's `ttl`.
  case statedTTL = "stated_ttl"
  /// The value is Patroni's `loop_wait`.
  case statedLoopWait = "stated_loop_wait"
  /// The value is Patroni's `retry_timeout`.
  case statedRetryTimeout = "stated_retry_timeout"
  /// A copy failed because its directory has files.
  case copyTargetNotEmpty = "copy_target_not_empty"

  // MARK: The configuration store

  /// The store's database has reached its quota.
  case storeFull = "store_full"
  /// The agent cannot read its certificate or key.
  case storeKeyFile = "store_key_file"
  /// The store lacks the version of its API that the agent asks for.
  case storeAPI = "store_api"
  /// One side refuses the other's certificate or version of TLS.
  case storeEncryption = "store_encryption"
  /// The store refuses the agent's login or a right.
  case storeRights = "store_rights"
  /// The error is the store's own, so that it was reached.
  case storeAnswered = "store_answered"
  /// A member of the store has no disk space.
  case storeDiskFull = "store_disk_full"
  /// A member of the store lacks one of its files.
  case storeFileMissing = "store_file_missing"
  /// The value is what follows the time and the level of etcd 3.4 and older.
  case storeMessage = "store_message"
  /// The value is the ID of the member of the DCS that wrote the line.
  case dcsOwnID = "dcs_own_id"
  /// The value is the name of a peer's host that does not resolve.
  case dcsUnknownHost = "dcs_unknown_host"
  /// The value is the address of a peer's host that gives no answer, not even a refusal.
  case dcsSilentHost = "dcs_silent_host"
  /// The line names etcd, its port or its API; the name of a host does not count.
  case mentionsEtcd = "mentions_etcd"
  /// The same for Consul.
  case mentionsConsul = "mentions_consul"
  /// The same for ZooKeeper.
  case mentionsZookeeper = "mentions_zookeeper"
  /// The same for Kubernetes.
  case mentionsKubernetes = "mentions_kubernetes"
  /// A request or a health check got no answer in time.
  case timedOut = "timed_out"

  // MARK: The server

  /// Another process has the server's port.
  case portInUse = "port_in_use"
  /// The server could not use the file in `path`.
  case fileUnusable = "file_unusable"
  /// The control file exists but cannot be read.
  case controlFileUnreadable = "control_file_unreadable"
  /// The limit of connections is that of one role or database.
  case ownLimit = "own_limit"
  /// The slot is one of logical replication.
  case logicalSlot = "logical_slot"
  /// The login is one for replication.
  case replicationLogin = "replication_login"
  /// The value is a role that does not exist.
  case missingRole = "missing_role"
  /// The value is a role without the LOGIN attribute.
  case lockedRole = "locked_role"
  /// Nothing listens at the address that a client uses.
  case portClosed = "port_closed"
  /// A login or a right is all that pg_rewind lacks.
  case rewindRefused = "rewind_refused"
  /// The data directory is open to other users.
  case dataDirectoryMode = "data_directory_mode"
  /// The new value is a whole connection string.
  case wholeConnectionString = "whole_connection_string"
  /// The value is its `connect_timeout`.
  case connectTimeout = "connect_timeout"

  // MARK: What a client was answered

  /// The server has used up its transaction IDs.
  case outOfTransactionIDs = "out_of_transaction_ids"
  /// It has no memory.
  case outOfMemory = "out_of_memory"
  /// It can open no more files.
  case outOfDescriptors = "out_of_descriptors"
  /// It has no connection slot.
  case outOfConnections = "out_of_connections"
  /// Its disk is full.
  case outOfSpace = "out_of_space"
  /// Its disk or file system failed.
  case storageFailed = "storage_failed"
  /// One of its files is damaged.
  case dataDamaged = "data_damaged"
  /// It refused the login; the value is its words.
  case loginRefused = "login_refused"
  /// It canceled the statement.
  case statementCanceled = "statement_canceled"
  /// It answered a statement with an error, or ended the session on purpose; the value is its words.
  case statementError = "statement_error"
  /// It ended the session on purpose, so that the driver finds the connection closed.
  case sessionEnded = "session_ended"
  /// It, or its pooler, says that it takes no writes now; this overrules the three traits above.
  case serverUnavailable = "server_unavailable"
  /// The client's own pool had no connection for it, and does not say why.
  case poolTimeout = "pool_timeout"
  /// The value is the host that the client tried to reach.
  case namesHost = "names_host"
  /// The value is the port that the client tried to reach.
  case namesPort = "names_port"
  /// The error may have arisen on the way, or because the server was not ready.
  case connectionError = "connection_error"

  // MARK: What a client without a parser says

  /// The value is the words that say so.
  case saysFailure = "says_failure"
  case saysSuccess = "says_success"
  case saysWrite = "says_write"
  case saysRead = "says_read"
  /// A write worked, whatever else failed in the same line.
  case writeWorked = "write_worked"
  /// The line sums up many attempts; the value is the number or the rate of those that worked.
  case goodTotal = "good_total"
  case namesPostgres = "names_postgres"
  /// The line is about a cache, a queue, another database or monitoring.
  case namesOtherMatter = "names_other_matter"
  /// The line names a driver or psql, so the server's words in it are a client's error.
  case namesDriver = "names_driver"
  /// The line is from an agent's traceback, whose errors are no client's.
  case namesAgent = "names_agent"
  /// The line is from a report of failscope, which only quotes errors.
  case ownReport = "own_report"

  // MARK: Proxy and pooler

  /// The health check got no connection.
  case checkUnconnected = "check_unconnected"
  /// The port refused the connection.
  case checkRefused = "check_refused"
  /// The proxy's own host forbade the connection.
  case checkForbidden = "check_forbidden"
  /// The health check got as far as asking the agent.
  case checkAsked = "check_asked"
  /// The agent answered that its server does not have the role.
  case checkDenied = "check_denied"
  /// HAProxy could not load its configuration; the value is the process ID of the worker that has ended.
  case workerNotLoaded = "worker_not_loaded"
  /// The database does not exist.
  case missingDatabase = "missing_database"

  // MARK: Containers and hosts

  /// The line is about a service of systemd or a program of supervisord.
  case serviceUnit = "service_unit"
  /// The line is supervisord's.
  case supervised
  /// The error is that of an empty floppy or CD drive.
  case removableDrive = "removable_drive"
  /// The line has a path of Spilo's image.
  case spilo
  /// The value is the namespace of a request to Kubernetes.
  case namespace
}

extension Trait {
  /// Whether it is sought in a whole line, and not only near its beginning: a logger may print a request before its error.
  public var mayStandAnywhere: Bool {
    switch self {
    case .loginRefused, .statementError, .sessionEnded, .serverUnavailable, .poolTimeout, .namesHost, .namesPort: true
    default: false
    }
  }
}
