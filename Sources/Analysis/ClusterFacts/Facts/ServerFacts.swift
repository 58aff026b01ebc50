public import Model

public struct ServerFacts: Hashable, Sendable {
  public var isInRecovery: Bool?
  /// The timeline that a primary writes; on a standby, the one that it receives or last restarted from.
  public var timeline: Int?
  /// The end of its WAL: written on a primary, received on a standby.
  public var position: LSN?
  public var isReplayPaused: Bool?
  /// How far a standby has replayed.
  public var replayed: LSN?
  /// Whether a second look found it at the same place, although it had whole records to replay and no delay is set.
  public var isReplayStuck = false
  /// Whether a primary has fewer synchronous standbys than it needs, or two looks found the same commit waiting for one.
  public var doCommitsWait = false
  /// Whether the server's configuration makes transactions read-only.
  public var isReadOnly = false
  /// `pg_stat_wal_receiver`; nil if there is no receiver, or the role may not see it.
  public var receiver: Receiver?
  /// Whether the standby receives WAL; nil on a primary, or if the role may not see it.
  public var isStreaming: Bool?
  public var standbys: [Standby] = []
  public var slots: [Slot] = []
  public var systemIdentifier: String?
  public var settings: [String: String] = [:]
  /// From `pg_stat_archiver`.
  public var lastArchived: Instant?
  public var lastArchivingFailure: Instant?
  /// Client connections.
  public var sessions: Int?
  /// Seconds that its clock is ahead of this machine's, as a range, since the answer took some time.
  public var clockOffset: ClosedRange<Double>?
  /// In seconds.
  public var answeredIn: Double?
  /// How far a primary's WAL is on disk.
  var flushed: LSN?
  /// Whether a statement has waited for seconds to write to a locked table.
  package var hasBlockedWriters = false
  /// Whether replay waits for `recovery_min_apply_delay` right now.
  package var isAwaitingDelay = false
  package var commitSettings: CommitSettings?

  /// The end of the WAL that its standbys can have received.
  package var sendable: LSN? { flushed ?? position }

  package var isDelayed: Bool { settings["recovery_min_apply_delay", default: "0"] != "0" }

  /// Those that are left for ordinary users once the asking session has ended.
  package var freeConnections: Int? {
    func number(_ name: String) -> Int? { settings[name].flatMap { Int32($0) }.map(Int.init) }
    guard let limit = number("max_connections"), let sessions, sessions >= 0 else { return nil }
    let reserved = (number("superuser_reserved_connections") ?? 3) + (number("reserved_connections") ?? 0)
    return max(0, limit - reserved + 1) - sessions
  }

  public struct Receiver: Hashable, Sendable {
    public var sender: Place?
    public var slot: String?
    public var applicationName: String?
  }

  /// A row of `pg_stat_replication`.
  public struct Standby: Hashable, Sendable {
    public var name: String
    public var state: String
    public var lag: Int?
    /// Whether it confirms commits, alone or in a quorum.
    public var isSynchronous: Bool = false
  }

  /// A row of `pg_replication_slots`.
  public struct Slot: Hashable, Sendable {
    public var name: String
    public var isActive: Bool
    public var isPhysical: Bool = true
    /// `reserved`, `extended`, `unreserved` or `lost`.
    public var walStatus: String?
  }
}
