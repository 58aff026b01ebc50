/// The queries that `check` sends: each is a SELECT with one row and one JSON value.
///
/// Views are read as whole rows, so that a column missing in old versions is only a missing key.
public enum ServerQuestions {
  /// Every role may run this query; some columns are null without `pg_monitor`.
  public static let facts = """
    SELECT json_build_object(
      'in_recovery', pg_is_in_recovery(),
      'position', CASE WHEN pg_is_in_recovery()
        THEN GREATEST(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) ELSE pg_current_wal_lsn() END,
      'flushed', CASE WHEN NOT pg_is_in_recovery() THEN pg_current_wal_flush_lsn() END,
      'replayed', CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() END,
      'replay_waits_for', (SELECT max(wait_event_type || ' ' || wait_event)
        FROM pg_stat_activity WHERE backend_type = 'startup'),
      'waiting_commits', (SELECT json_agg(w.pid || ' ' || w.query_start)
        FROM (SELECT * FROM pg_stat_activity WHERE wait_event = 'SyncRep' ORDER BY query_start LIMIT 20) AS w),
      'blocked_writers', (SELECT count(*) FROM pg_locks JOIN pg_stat_activity USING (pid)
        WHERE NOT granted AND mode = 'RowExclusiveLock' AND query_start < now() - interval '3 s'),
      'read_only', (SELECT setting = 'on' FROM pg_settings
        WHERE name = 'default_transaction_read_only' AND source IN ('configuration file', 'command line', 'global')),
      'replay_paused', CASE WHEN pg_is_in_recovery() THEN pg_is_wal_replay_paused() END,
      'wal_file', CASE WHEN NOT pg_is_in_recovery() THEN pg_walfile_name(pg_current_wal_lsn()) END,
      'receiver', (SELECT to_json(r) FROM pg_stat_wal_receiver AS r LIMIT 1),
      'standbys', (SELECT json_agg(json_build_object(
          'application_name', s.application_name, 'state', s.state, 'sync_state', s.sync_state,
          'lag', CASE WHEN NOT pg_is_in_recovery() THEN pg_wal_lsn_diff(pg_current_wal_lsn(), s.replay_lsn)::bigint END
        )) FROM (SELECT * FROM pg_stat_replication LIMIT 500) AS s),
      'slots', (SELECT json_agg(to_json(l)) FROM (SELECT * FROM pg_replication_slots LIMIT 500) AS l),
      'last_archived', (SELECT (extract(epoch FROM a.last_archived_time) * 1000)::bigint FROM pg_stat_archiver AS a),
      'last_failed', (SELECT (extract(epoch FROM a.last_failed_time) * 1000)::bigint FROM pg_stat_archiver AS a),
      'sessions', CASE WHEN pg_has_role('pg_read_all_stats', 'USAGE')
        THEN (SELECT count(*) FROM pg_stat_activity AS b WHERE b.backend_type = 'client backend') END,
      'commit_modes', to_json(ARRAY(SELECT DISTINCT lower(split_part(entry, '=', 2))
        FROM pg_db_role_setting, unnest(setconfig) AS entry WHERE split_part(entry, '=', 1) = 'synchronous_commit')),
      'settings', (SELECT json_agg(json_build_object('name', name, 'value', current_setting(name)))
        FROM pg_settings WHERE name IN (\(settings)) AND NOT (\(hidesServersCommitMode)))
    )
    """

  /// Needs `pg_monitor`.
  ///
  /// A standby's timeline is that of its newest WAL file, since the control data may be older.
  public static let controlData = """
    SELECT json_build_object(
      'system_identifier', (SELECT system_identifier::text FROM pg_control_system()),
      'checkpoint_timeline', (SELECT timeline_id FROM pg_control_checkpoint()),
      'recovery_timeline', (SELECT min_recovery_end_timeline FROM pg_control_recovery()),
      'newest_wal_file', (SELECT max(name) FROM pg_ls_waldir() WHERE name ~ '^[0-9A-F]{24}$')
    )
    """

  /// Milliseconds since 1970 by the server's clock.
  public static let clock = "SELECT (extract(epoch FROM clock_timestamp()) * 1000)::bigint"

  /// Session settings that forbid writes, limit the time of each statement, and ignore schemas of users.
  public static func session(milliseconds: Int) -> [(name: String, value: String)] {
    [
      ("default_transaction_read_only", "on"), ("statement_timeout", String(milliseconds)),
      ("lock_timeout", String(milliseconds)), ("search_path", "pg_catalog"),
    ]
  }

  /// A stricter `synchronous_commit` for the asking role or database says nothing about the application's sessions.
  private static let hidesServersCommitMode: String =
    "name = 'synchronous_commit' AND source IN ('user', 'database', 'database user') AND setting NOT IN ('off', 'local')"

  private static let settings = settingNames.map { "'\($0)'" }.joined(separator: ", ")

  package static let settingNames = [
    "wal_keep_size", "max_slot_wal_keep_size", "max_connections", "max_prepared_transactions",
    "max_locks_per_transaction", "max_wal_senders", "max_worker_processes", "wal_log_hints", "data_checksums",
    "archive_mode", "synchronous_standby_names", "cluster_name", "synchronous_commit", "recovery_min_apply_delay",
    "max_standby_streaming_delay", "superuser_reserved_connections", "reserved_connections", "wal_segment_size",
    "fsync",
  ]
}
