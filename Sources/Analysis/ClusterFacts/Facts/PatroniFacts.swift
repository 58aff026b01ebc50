public import Model

/// The answer to `GET /patroni`.
public struct AgentFacts: Hashable, Sendable {
  public var scope: String?
  public var name: String?
  /// `primary` (`master` before 4.0), `replica`, `standby_leader`.
  public var role: String?
  /// The state of PostgreSQL, such as `running` or `start failed`.
  public var state: String?
  /// `streaming` or `in archive recovery`; since Patroni 3.0.
  public var replicationState: String?
  public var timeline: Int?
  public var position: LSN?
  /// How far a standby has replayed.
  public var replayed: LSN?
  public var isReplayPaused: Bool?
  public var systemIdentifier: String?
  public var isPaused: Bool = false
  public var isFailsafeActive: Bool = false
  public var isWatchdogFailed: Bool = false
  public var isRestartPending: Bool = false
  /// When Patroni last reached the DCS, by the member's clock.
  public var storeSeen: Instant?
  public var standbys: [ServerFacts.Standby] = []
  /// By the tag `nofailover`, or a `failover_priority` of 0.
  package var refusesFailover = false
  /// By the tag `nostream`.
  package var followsArchive = false
}

/// A row of `GET /cluster`, or of `patronictl list --format json`.
public struct ListedMember: Hashable, Sendable {
  public var name: String
  /// `leader`, `standby_leader`, `sync_standby`, `quorum_standby` or `replica`.
  public var role: String
  public var state: String
  public var timeline: Int?
  public var lag: Int?
  public var place: Place?
  /// The address of its REST API.
  public var agentPlace: Place?
  public var isRestartPending: Bool = false
}

/// The member list in the DCS.
public struct Listing: Hashable, Sendable {
  public var scope: String?
  public var members: [ListedMember]
  /// Nil if unknown: `patronictl list --format json` does not say it.
  public var isPaused: Bool?
}

/// An entry of Patroni's history (`GET /history`, `patronictl history --format json`).
public struct HistoryEntry: Hashable, Sendable {
  /// The timeline that ended.
  public var from: Int
  /// Where it ended.
  public var lsn: LSN?
  public var at: Instant?
  public var leader: String?
}

/// Patroni's dynamic configuration (`GET /config`), with joined keys: `postgresql.parameters.wal_keep_size`.
public typealias DynamicConfiguration = [String: String]
