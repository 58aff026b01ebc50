/// How long PostgreSQL takes, by its defaults or as a rule, in seconds.
public enum ServerTime {
  /// `wal_retrieve_retry_interval`.
  public static let streamRetry = 5.0
  /// A stream that outlasts two attempts was not refused.
  public static let streamTrial = 2 * streamRetry
  /// `wal_sender_timeout` and `wal_receiver_timeout`.
  public static let replicationTimeout = 60.0
  /// By then, both ends of a dead stream have given up.
  public static let lossNoticed = 2 * replicationTimeout
  /// A standby without progress for one timeout and several connection attempts is stuck.
  public static let standstill = replicationTimeout + 4 * streamRetry
  /// The archiver's pause after it gave up.
  public static let archiveRetry = 60.0
  /// The archiver's three attempts before that pause.
  public static let archiveAttempts = 15.0
  /// A promotion with no WAL left to replay.
  public static let promotion = 5.0
  /// A process that has panicked writes its core file.
  public static let coreDump = 10.0
  /// A clean stop and start.
  public static let restart = 30.0
  /// `pg_ctl` waits so long for a start.
  public static let start = 60.0
  /// A shutdown, including the checkpoint of a busy server.
  public static let shutdown = 120.0
  /// A large copy is written to disk before its recovery.
  public static let dataSync = 600.0
}

/// How long HAProxy and PgBouncer take with usual settings, in seconds.
public enum ProxyTime {
  /// `inter` times `fall` or `rise`.
  public static let checks = 15.0
  /// `timeout connect` times `retries`.
  public static let connectAttempts = 60.0
  /// `server_connect_timeout`, and the line about it.
  public static let poolerAttempt = 15 + Slack.report
  /// From the start of a primary until clients reach it through both.
  public static let reconnection = checks + poolerAttempt
}

/// How long trouble in the DCS takes to show, in seconds.
public enum StoreTime {
  /// The peers' probes of a lost member have failed.
  public static let lossNoticed = 15.0
  /// Requests may still fail because of a loss or a delay.
  public static let aftermath = 60.0
}

/// How long container runtimes and the kernel take, in seconds.
public enum RuntimeTime {
  /// From SIGTERM to SIGKILL in Docker.
  public static let stopGrace = 10.0
  /// `hung_task_timeout_secs`, and the kernel's next look.
  public static let hungTask = 150.0
  /// The longest back-off of Kubernetes.
  public static let restartDelay = 300.0
  /// Kubernetes has renewed the event of a container that keeps failing.
  public static let eventRenewal = 3 * restartDelay
}

/// How long clients wait, in seconds.
public enum ClientTime {
  /// The wait for a connection or a statement before a client logs a failure.
  public static let timeout = 10.0
  /// A client that is silent for longer is not waiting, but has stopped.
  public static let longestWait = 600.0
}
