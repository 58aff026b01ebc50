/// The closed set of values that events carry.
///
/// Capture names and `set` keys of a parser file are these, in snake case.
public enum Field: String, CaseIterable, Hashable, Sendable {
  // MARK: Who
  /// The member that logged the line, if it names itself.
  case name
  /// Another member that the line mentions.
  case member
  /// The member that holds the leader lock, according to the line.
  case leader
  case candidate
  /// `leader`, `replica`, `sync_standby`, `standby_leader`, `none`.
  case role
  /// A state word: `running`, `streaming`, `stopped`, `start failed`, `accepting`, `rejecting`, `no_response` …
  case state
  /// Several member names, separated by commas.
  case members
  case scope
  case systemID = "system_id"
  case otherSystemID = "other_system_id"

  // MARK: Where
  case host
  case address
  case port
  /// `address:port` of the near end of a connection.
  case localAddress = "local_address"
  /// `address:port` of the far end of a connection.
  case peer
  case backend
  case server
  case frontend
  case database
  case user
  case path
  case segment
  case slot
  /// The kind of configuration store that an agent mentions: `consul`, `zookeeper`, `kubernetes`, `raft` …
  case store

  // MARK: What
  /// `switchover`, `failover`, `restart`, `reinit`, `pause`, `promote`, `INSERT` …
  case action
  /// The cause, as one of the values that the event's documentation lists.
  case reason
  /// `smart`, `fast`, `immediate`; `graceful`, `offline`, `immediate-nolock`.
  case mode
  /// An error message, as printed.
  case error
  case status
  case code
  case signal
  case process
  case pid
  case version
  case setting
  case value
  case oldValue = "old_value"
  case pointer
  case id
  case term
  case termination
  case paused
  case text

  // MARK: How much
  case timeline
  /// The previous timeline, or that of the server that logged the line.
  case oldTimeline = "old_timeline"
  case lsn
  case endLSN = "end_lsn"
  case lag
  case rowID = "row_id"
  case total
  case count
  case active
  case backup
  case sessions
  case ageSeconds = "age_s"
  case durationMilliseconds = "duration_ms"
  case durationSeconds = "duration_s"
  /// A time that the message itself contains, as printed.
  case time
  case scheduledAt = "scheduled_at"
}

extension Field {
  /// Its bit in a summary of fields; beyond 64 fields, two would share one.
  @inlinable public var bit: UInt64 { 1 &<< number }
}
