# What to do about the troubles of PostgreSQL's server; docs/reference/parsers.md has the keys.
program: postgresql
troubles:
  # Timelines that do not fit
  - id: standby_diverged
    messages: [timeline_not_child, timeline_not_child_detail, timeline_min_recovery, forked_before_recovery_point, start_not_in_history,
      timeline_not_child_quoted, timeline_min_recovery_quoted, forked_before_recovery_point_quoted, start_not_in_history_quoted]
    breaks: replication
    advice: 'Keep a copy of this member''s data if its last writes matter, and compare the newest .history file in pg_wal with the leader''s: a stray one from the archive misleads. If they agree, the member needs pg_rewind (use_pg_rewind) or {new_data}.'
  - id: not_child_of_db_timeline
    messages: [not_child_of_db_timeline]
    breaks: replication
    advice: 'Compare the .history files in pg_wal with `patronictl history`: two servers were promoted separately, or share an archive. Keep a copy of this member''s data; if the leader''s branch is the right one, it needs pg_rewind or {new_data}.'
  - id: highest_timeline_behind
    messages: [highest_timeline_behind]
    breaks: replication
    advice: Check with `patronictl list` that the upstream is the real leader. If it is, this member was once promoted or took a stray .history file from the archive; keep a copy of its data, which may hold writes that exist nowhere else.
  - id: timelines_mixed
    messages: [out_of_sequence_timeline, wal_belongs_timeline, wal_belongs_timeline_quoted]
    breaks: replication
    advice: Compare the .history files in pg_wal and the archive with the leader's, and make sure that no other cluster writes to that archive. If this member has replayed WAL of an abandoned timeline, it needs {new_data}.
  - id: unexpected_timeline
    messages: [unexpected_timeline]
    breaks: server
    advice: 'Compare the .history files in pg_wal and the archive with the leader''s: two servers may have used the same timeline number. Keep a copy of the data; without WAL of a single history this member needs {new_data}.'
  - id: recovery_target_timeline_missing
    messages: [recovery_target_timeline_missing]
    breaks: server
    advice: Set recovery_target_timeline to latest or to a timeline that exists (in decimal; file names are hexadecimal), or make restore_command deliver its .history file.
  - id: history_file_damaged
    messages: [history_file_damaged]
    breaks: replication
    advice: Compare the .history files in pg_wal and the archive with those of a healthy member, and put the intact copy in place. Check that restore_command decompresses them and writes nothing else into them.
  - id: upstream_of_other_cluster
    messages: [sysid_differs, sysid_differs_detail]
    breaks: replication
    advice: 'Compare the system identifier in `pg_controldata` on both, and check that primary_conninfo and data_dir point to the right places. If this member was made by its own initdb, see whether its data matters: only a copy of the leader can follow it.'
  - id: wal_file_other_system
    messages: [wal_file_other_system]
    advice: Point restore_command to this cluster's own archive, and give each cluster, also one created anew under an old name, its own archive path. Check too that the right volume is mounted as pg_wal.
  - id: standby_ahead
    messages: [stream_ahead, start_ahead, waits_for_upstream]
    rank: symptom
    breaks: replication
    advice: 'Check with `patronictl list` whom this member follows. Another standby only has to catch up. If it is the primary, this member may have WAL that the primary lost: keep a copy of its data before anything overwrites it.'
  - id: downstream_ahead
    messages: [start_ahead_of_flush]
    rank: symptom
    advice: Find the standby by the slot in the STATEMENT line. If this server is a standby too, let it catch up; if it is the primary, it may have lost WAL or been restored, so keep a copy of that standby's data.
  - id: downstream_diverged
    messages: [start_not_in_this_history]
    rank: symptom
    advice: Find the standby by the slot in the STATEMENT line, and see in its Patroni log whether pg_rewind ran (use_pg_rewind). Keep a copy of its data if its last writes matter; this server needs no repair.

  # Subscribers, which log a standby's messages as ERROR
  - id: subscriber_lost_its_slot
    risk: subscription
    messages: [start_slot_missing, start_slot_lost]
    signs: ['ERROR … could not start WAL streaming']
    says: A subscription cannot go on because its slot on the publisher is missing or invalid.
    advice: Check that the subscription connects to the publisher's leader. A new slot skips the changes in between, so the tables must be synchronised again; add it to {slots} with `patronictl edit-config` so that it survives failovers.
    example: '2025-08-10 21:57:58.721 UTC [33] ERROR:  could not start WAL streaming: ERROR:  replication slot "orders" does not exist'
  - id: subscriber_cut_off
    session: true
    messages: [stream_closed, stream_timed_out, stream_broken, could_not_send_wal_stream, could_not_start_streaming, start_slot_active, stream_wal_removed]
    signs: ['ERROR … could not receive data from WAL stream | ERROR … could not send data to WAL stream | ERROR … could not start WAL streaming']
    rank: symptom
    says: A subscription of logical replication lost its stream from the publisher.
    advice: See in pg_stat_subscription whether its worker is back. If not, read the WAL sender's error in the publisher's log at that time, and check its slot and publication there.
    example: '2025-08-10 21:57:58.721 UTC [33] ERROR:  could not receive data from WAL stream: server closed the connection unexpectedly'
  - id: subscriber_lacks_table
    risk: subscription
    messages: [sql_object_missing]
    signs: ['logical replication target relation']
    says: A subscription is stuck because a published table does not exist here, and its slot keeps WAL on the publisher.
    advice: 'Create the table on the subscriber as it is on the publisher: logical replication carries no schema changes.'
    example: '2025-08-10 21:57:58.721 UTC [33] ERROR:  logical replication target relation "public.orders" does not exist'

  # Replication, seen by the standby
  - id: upstream_removed_wal
    messages: [stream_wal_removed, stream_wal_removed_quoted, start_wal_removed]
    breaks: replication
    advice: Set restore_command if an archive has that segment, or copy it and the later ones from another member; otherwise this member needs {new_data}. For the future, turn on use_slots or raise wal_keep_size and max_slot_wal_keep_size.
  - id: upstream_hung_up
    messages: [stream_closed, could_not_send_wal_stream]
    rank: symptom
    breaks: replication
    advice: Look in the upstream's PostgreSQL log at that time for a shutdown, a crash or "replication timeout". If it shows none, check its host and any firewall or proxy in between. The standby reconnects by itself.
  - id: upstream_did_not_catch_up
    messages: [terminating_walreceiver_timeout]
    signs: ['while waiting for upstream to catch up']
    rank: symptom
    breaks: replication
    says: The standby has more WAL than its upstream, which did not catch up in time.
    advice: 'Check with `patronictl list` why the upstream lags, if it is a standby. If it is the primary, keep a copy of this member''s data: it may hold writes that the primary lacks.'
    example: '2025-08-10 21:57:58.721 UTC [33] FATAL:  terminating walreceiver due to timeout while waiting for upstream to catch up'
  - id: upstream_silent
    messages: [stream_timed_out, terminating_walreceiver_timeout]
    rank: symptom
    breaks: replication
    advice: Run `pg_isready -h UPSTREAM` from this host, and look for packet loss or a stalled host or disk at that time. Raise wal_receiver_timeout only if the link is slow but sound.
  - id: upstream_refused_command
    messages: [stream_broken, could_not_start_streaming]
    rank: symptom
    breaks: replication
    advice: Read the WAL sender's error in the upstream's PostgreSQL log at that time; if there is none, check the network in between. `patronictl list` shows whether this member streams again.
  - id: connect_unknown_host
    messages: [connect_unknown_host]
    rank: symptom
    breaks: replication
    advice: Run `getent hosts NAME` on this host. Start the upstream's container if it is gone; otherwise mend DNS or the upstream's postgresql.connect_address.
  - id: connect_refused
    messages: [connect_refused]
    rank: symptom
    breaks: replication
    advice: Check with `patronictl list` that the upstream runs and still leads. If it does, make its postgresql.listen cover the address and port in its connect_address.
  - id: upstream_unreachable
    messages: [connect_timed_out, connect_no_route]
    rank: symptom
    breaks: replication
    advice: Check that the upstream's host is up, and run `pg_isready -h HOST -p PORT` from here. If only that port fails, open it in the firewall or network policy.
  - id: connect_starting_up
    messages: [connect_starting_up]
    rank: symptom
    breaks: replication
    advice: 'Wait for "ready to accept" in the upstream''s PostgreSQL log: the standby retries by itself. If that does not come, the same log shows which WAL its recovery waits for.'
  - id: connect_shutting_down
    messages: [connect_shutting_down]
    rank: symptom
    breaks: replication
    advice: Check with `patronictl list` that a leader comes back; the upstream's Patroni log says why it was shut down. The standby retries by itself.
  - id: connect_read_only
    messages: [connect_read_only]
    rank: symptom
    breaks: replication
    advice: List all members of the source cluster in standby_cluster.host or primary_conninfo, and check that one is a primary with default_transaction_read_only off. To follow a standby on purpose, give only one host; with a slot, that needs Patroni 3.3 or later.
  - id: standby_not_in_hba
    messages: [connect_not_allowed]
    signs: ['no pg_hba.conf entry | pg_hba.conf rejects']
    breaks: replication
    says: The upstream's pg_hba.conf does not admit this standby.
    advice: Add `host replication USER ADDRESS/32 scram-sha-256` above any reject rule in {pg_hba} on all members, and reload. The database `all` does not cover replication, and hostssl needs TLS.
    example: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not connect to the primary server: connection to server at "10.0.0.1", port 5432 failed: FATAL:  no pg_hba.conf entry for replication connection from host "10.0.0.2", user "replicator", no encryption'
  - id: standby_sends_no_password
    messages: [connect_not_allowed]
    signs: ['no password supplied']
    breaks: replication
    says: The upstream asks for a password, and the standby has none for it.
    advice: Set the password under postgresql.authentication.replication, and check that the file of postgresql.pgpass exists, has mode 0600 and is not shared with another Patroni.
    example: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not connect to the primary server: connection to server at "10.0.0.1", port 5432 failed: fe_sendauth: no password supplied'
  - id: standby_password_wrong
    messages: [connect_not_allowed]
    signs: ['password authentication failed']
    breaks: replication
    says: The upstream rejects the password of the replication user.
    advice: Make postgresql.authentication.replication in patroni.yml agree with the role's password on the leader, then reload Patroni. Changing the file does not change the role.
    example: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not connect to the primary server: connection to server at "10.0.0.1", port 5432 failed: FATAL:  password authentication failed for user "replicator"'
  - id: connect_role_locked
    messages: [connect_not_allowed]
    signs: ['is not permitted to log in']
    breaks: replication
    says: The standby's replication role lacks the LOGIN attribute on its upstream.
    advice: Run `ALTER ROLE NAME LOGIN` on the leader for the role that the line names, unless it was locked on purpose.
    example: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not connect to the primary server: connection to server at "10.0.0.1", port 5432 failed: FATAL:  role "replicator" is not permitted to log in'
  - id: connect_not_allowed
    messages: [connect_not_allowed]
    breaks: replication
    advice: Create the replication user on the leader, or run `ALTER ROLE NAME LOGIN REPLICATION` there; its name must be that in postgresql.authentication.replication.
  - id: upstream_has_no_sender
    messages: [connect_failed]
    signs: ['number of requested standby connections exceeds']
    breaks: replication
    says: The upstream has no free WAL sender for this standby.
    advice: See in pg_stat_replication on the sending server who uses the WAL senders; a base backup takes two. Raise max_wal_senders with `patronictl edit-config` and restart, standbys first.
    example: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not connect to the primary server: connection to server at "10.0.0.1", port 5432 failed: FATAL:  number of requested standby connections exceeds "max_wal_senders" (currently 10)'
  - id: upstream_full
    messages: [connect_failed]
    signs: ['too many clients already | remaining connection slots are reserved']
    rank: symptom
    breaks: replication
    says: The upstream is so full of connections that it turns the standby away.
    advice: Find in the upstream's pg_stat_activity which client floods it, and limit that client's pool. The standby retries by itself.
    example: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not connect to the primary server: connection to server at "10.0.0.1", port 5432 failed: FATAL:  sorry, too many clients already'
  - id: upstream_without_tls
    messages: [connect_failed]
    signs: ['server does not support SSL']
    breaks: replication
    says: The standby demands TLS, which its upstream does not offer.
    advice: Set ssl to on with a certificate on all members, or adapt sslmode under postgresql.authentication.replication.
    example: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not connect to the primary server: connection to server at "10.0.0.1", port 5432 failed: server does not support SSL, but SSL was required'
  - id: connect_failed
    messages: [connect_failed]
    rank: symptom
    breaks: replication
    advice: Try `psql "host=UPSTREAM user=USER replication=true" -c IDENTIFY_SYSTEM` from this host, and read what the upstream logs for it. If it logs nothing, connect_address leads to a proxy or another host.
  - id: start_slot_missing
    messages: [start_slot_missing]
    rank: symptom
    breaks: replication
    advice: Wait one loop of the upstream's Patroni, which creates the slot if use_slots is on. If it stays missing, check max_replication_slots and primary_slot_name; a standby cluster's physical slot must be listed under `slots` in the source cluster.
  - id: slot_held_by_other
    messages: [start_slot_active, slot_active]
    rank: symptom
    advice: Look up that PID in pg_stat_replication on the server with the slot. A dead connection goes after wal_sender_timeout; a live one from another host means that two consumers use the same name or slot.
  - id: start_slot_lost
    messages: [start_slot_lost]
    breaks: replication
    advice: Let this member fetch the missing WAL through restore_command; otherwise it needs {new_data}. Either way its slot has to be made anew; the upstream's log line about invalidating it shows which limit to raise.
  - id: upstream_lacks_history
    messages: [upstream_lacks_history]
    breaks: replication
    advice: Copy that .history file from the archive or another member into the upstream's pg_wal, and make sure that no cleanup job touches pg_wal.
  - id: waiting_for_wal
    messages: [waiting_for_wal]
    rank: symptom
    advice: Check with `patronictl list` whether this member streams. If the position never moves, the WAL receiver's FATAL line before this one says why; if there is none, check primary_conninfo and restore_command.
  - id: no_conninfo
    messages: [no_conninfo]
    rank: symptom
    advice: 'Check with `patronictl list` whether there is a leader: Patroni sets primary_conninfo once there is one. Without Patroni, set it yourself.'

  # Replication, seen by the upstream
  - id: terminating_walsender_timeout
    messages: [terminating_walsender_timeout]
    rank: symptom
    advice: See in pg_stat_replication which standby or subscriber is missing, and check its host, disk and network at that time. Raise wal_sender_timeout if it was only busy.
  - id: terminating_walsender_shutdown
    messages: [terminating_walsender_shutdown]
    rank: symptom
    advice: If a standby was promoted after this shutdown, it may lack the last commits. Count them with `failscope check` before this server rejoins. Raise wal_sender_shutdown_timeout to let a shutdown wait longer.
  - id: eof_standby
    session: true
    messages: [eof_standby]
    rank: symptom
    advice: See in pg_stat_replication whether the standby is back. If not, look in its own log for a shutdown or crash at that time, and check the network to it.
  - id: commit_not_confirmed
    session: true
    messages: [sync_wait_cancelled, sync_wait_terminated]
    rank: symptom
    advice: Check that a standby of synchronous_standby_names streams (sync_state in pg_stat_replication), and bring it back if not. Before repeating the transaction, see whether it exists on the current leader.
  - id: wal_segment_removed
    messages: [wal_segment_removed]
    advice: 'Find the consumer by the slot in the STATEMENT line: it needs that WAL from an archive (restore_command), or else new data (`failscope explain reinit_member`). For the future, turn on use_slots or raise wal_keep_size and max_slot_wal_keep_size.'
  - id: slot_not_exist
    messages: [slot_not_exist]
    rank: symptom
    advice: 'Check pg_replication_slots after Patroni''s next loop: it creates the members'' slots if use_slots is on. Add any other slot to {slots} with `patronictl edit-config`, or it is dropped or lost in a failover.'
  - id: slots_all_used
    messages: [slots_all_used]
    advice: Raise max_replication_slots with `patronictl edit-config`, which needs a restart, or drop an inactive slot in pg_replication_slots if its consumer is gone for good.
  - id: slot_idle_too_long
    messages: [slot_invalidated, slot_unusable]
    signs: ['idle_replication_slot_timeout | idle_timeout']
    says: A replication slot was invalidated because nobody used it for idle_replication_slot_timeout.
    advice: Find out why its consumer stayed away, and raise idle_replication_slot_timeout if such pauses are normal. The consumer needs a new slot, and the WAL in between or new data (`failscope explain reinit_member`).
    example: |
      2025-08-10 21:57:58.721 UTC [33] LOG:  invalidating obsolete replication slot "pg2"
      2025-08-10 21:57:58.721 UTC [33] DETAIL:  The slot's idle time of 3700s exceeds the configured "idle_replication_slot_timeout" duration of 3600s.
  - id: slot_rows_vacuumed
    messages: [slot_invalidated, slot_unusable]
    signs: ['conflicted with xid horizon | rows_removed']
    says: A logical slot on a standby was invalidated because the primary vacuumed catalogue rows that it needs.
    advice: Turn on hot_standby_feedback and let this standby stream through a physical slot (use_slots). The logical slot has to be made anew.
    example: |
      2025-08-10 21:57:58.721 UTC [33] LOG:  invalidating obsolete replication slot "cdc"
      2025-08-10 21:57:58.721 UTC [33] DETAIL:  The slot conflicted with xid horizon 742.
  - id: slot_primary_not_logical
    messages: [slot_invalidated, slot_unusable]
    signs: ['Logical decoding on standby requires | wal_level_insufficient']
    says: A logical slot on a standby was invalidated because the primary's wal_level is not logical.
    advice: Set wal_level to logical with `patronictl edit-config`, which needs a restart. The slot has to be made anew.
    example: |
      2025-08-10 21:57:58.721 UTC [33] LOG:  invalidating obsolete replication slot "cdc"
      2025-08-10 21:57:58.721 UTC [33] DETAIL:  Logical decoding on standby requires "wal_level" >= "logical" on the primary server.
  - id: slot_invalidated
    messages: [slot_invalidated, slot_invalidated_15, slot_unusable]
    advice: Find out why the slot's consumer fell behind, and raise max_slot_wal_keep_size if the disk allows. A standby can catch up from a WAL archive or else needs new data (`failscope explain reinit_member`); a logical consumer needs a new slot and a new copy.
  - id: slot_terminating_process
    messages: [slot_terminating_process]
    rank: symptom
    advice: 'Look at wal_status and the slot''s consumer in pg_replication_slots; the DETAIL line gives the reason. Usually the consumer lags by more than max_slot_wal_keep_size: raise that if the disk allows.'
  - id: logical_slot_blocks_start
    messages: [logical_decoding]
    signs: ['exists, but … wal_level | exists on the standby, but … hot_standby']
    breaks: server
    says: PostgreSQL does not start because it has a logical slot that its settings do not allow.
    advice: Set wal_level back to logical, and on a standby hot_standby to on; under Patroni use `patronictl edit-config`.
    example: '2025-08-10 21:57:58.721 UTC [33] FATAL:  logical replication slot "cdc" exists, but "wal_level" < "logical"'
  - id: too_many_walsenders
    messages: [too_many_walsenders]
    advice: See in pg_stat_replication on the sending server who uses the WAL senders; a base backup takes two. Raise max_wal_senders with `patronictl edit-config` and restart, standbys first.

  # Queries against replay
  - id: replay_conflict_rows
    messages: [recovery_conflict_statement, recovery_conflict_session]
    signs: ['row versions that must be removed']
    says: A query on the standby was ended because the primary has vacuumed rows that it might need.
    advice: Turn on hot_standby_feedback, at the price of bloat on the primary, or raise max_standby_streaming_delay, at the price of lag.
    example: |
      2025-08-10 21:57:58.721 UTC [33] ERROR:  canceling statement due to conflict with recovery
      2025-08-10 21:57:58.721 UTC [33] DETAIL:  User query might have needed to see row versions that must be removed.
  - id: replay_conflict_lock
    messages: [recovery_conflict_statement, recovery_conflict_session]
    signs: ['holding a relation lock for too long']
    says: A query on the standby was ended because the primary took an exclusive lock on its table.
    advice: Move DDL and TRUNCATE away from long queries, set vacuum_truncate to off for that table, or raise max_standby_streaming_delay. hot_standby_feedback does not help against locks.
    example: |
      2025-08-10 21:57:58.721 UTC [33] ERROR:  canceling statement due to conflict with recovery
      2025-08-10 21:57:58.721 UTC [33] DETAIL:  User was holding a relation lock for too long.
  - id: replay_conflict_dropped
    messages: [recovery_conflict_statement, recovery_conflict_session]
    signs: ['that must be dropped']
    rank: harmless
    says: A session on the standby used a database or tablespace that was dropped on the primary.
    example: |
      2025-08-10 21:57:58.721 UTC [33] FATAL:  terminating connection due to conflict with recovery
      2025-08-10 21:57:58.721 UTC [33] DETAIL:  User was connected to a database that must be dropped.
  - id: replay_conflict
    messages: [recovery_conflict_statement, recovery_conflict_session]
    advice: Retry the query. If it happens often, raise max_standby_streaming_delay (more lag), or turn on hot_standby_feedback if pg_stat_database_conflicts counts snapshot conflicts.
  - id: recovery_still_waiting
    session: true
    messages: [recovery_still_waiting]
    advice: Look up the PIDs of the DETAIL line in this standby's pg_stat_activity, and end those queries if the lag matters more. With max_standby_streaming_delay at -1, replay waits for ever.

  # Sessions cut or turned away
  - id: session_admin
    session: true
    messages: [session_admin]
    rank: symptom
    advice: 'Look just before for "received fast shutdown request": then Patroni''s log says why. Without that line, somebody called pg_terminate_backend or sent the session SIGTERM. Clients have to reconnect.'
  - id: immediate_shutdown
    messages: [immediate_shutdown, session_immediate]
    rank: symptom
    advice: Look in this member's Patroni log at that time for a demotion, usually after a lost leader lock. If there is none, see in `journalctl` who sent SIGQUIT.
  - id: session_postmaster_exit
    messages: [session_postmaster_exit]
    rank: symptom
    breaks: server
    advice: 'Look in `journalctl` and `dmesg -T` for what ended the postmaster: the OOM killer, systemd or a SIGKILL. Patroni starts it again unless the cluster is paused.'
  - id: starting_up
    messages: [starting_up]
    rank: symptom
    advice: 'Wait for "ready to accept" in this server''s log: a restart only delays recovery. If it does not come, see with `ps -ef | grep startup` which WAL it waits for, and check primary_conninfo, restore_command and hot_standby.'
  - id: hot_standby_disabled
    messages: [not_accepting]
    signs: ['Hot standby mode is disabled']
    says: The server is in recovery and takes no clients because hot_standby is off.
    advice: Set hot_standby to on, which needs a restart, or send these clients to the primary.
    example: |
      2025-08-10 21:57:58.721 UTC [33] FATAL:  the database system is not accepting connections
      2025-08-10 21:57:58.721 UTC [33] DETAIL:  Hot standby mode is disabled.
  - id: standby_awaits_snapshot
    messages: [not_accepting]
    signs: ['Recovery snapshot is not yet ready']
    says: The standby takes no clients until transactions with very many subtransactions have ended on the primary.
    advice: Find the oldest writing transactions in the primary's pg_stat_activity, and let them finish or end them.
    example: |
      2025-08-10 21:57:58.721 UTC [33] FATAL:  the database system is not yet accepting connections
      2025-08-10 21:57:58.721 UTC [33] DETAIL:  Recovery snapshot is not yet ready for hot standby.
  - id: not_accepting
    messages: [not_accepting]
    rank: symptom
    advice: Wait for "ready to accept" in this server's log. If replay does not advance, check that primary_conninfo or restore_command delivers the WAL that it waits for, and that hot_standby is on.
  - id: system_shutting_down
    messages: [system_shutting_down]
    rank: symptom
    advice: 'See in Patroni''s log why the server is being shut down. If that takes long, `ps -fu postgres` shows what is left: the checkpoint, archive_command, a WAL sender, or clients in a smart shutdown.'
  - id: write_on_standby
    messages: [read_only_transaction, during_recovery, write_mode_refused]
    rank: symptom
    advice: Run `SELECT pg_is_in_recovery()` over the client's route. If true, send writes to the leader (health check /primary, or target_session_attrs=read-write) and renew pooled connections; if false, the application began a read-only transaction, or default_transaction_read_only is on.
  - id: connections_used_up
    session: true
    messages: [too_many_clients, slots_reserved]
    advice: Count the sessions in pg_stat_activity by user and state, end idle ones, and shrink the clients' pools or use a pooler. Raise max_connections (`patronictl edit-config`, then a restart) only if memory allows.
  - id: too_many_for_role
    session: true
    messages: [too_many_for_role]
    advice: Shrink that user's connection pools, or raise its limit with `ALTER ROLE NAME CONNECTION LIMIT N`; pg_stat_activity shows who holds the sessions.
  - id: too_many_for_database
    session: true
    messages: [too_many_for_database]
    advice: Shrink the clients' pools, or raise the limit with `ALTER DATABASE NAME CONNECTION LIMIT N`; pg_stat_activity shows who holds the sessions.
  - id: hba_lacks_replication
    messages: [no_hba]
    signs: ['replication connection']
    says: pg_hba.conf does not admit a standby or a backup tool.
    advice: If the host in this line is yours, add `host replication USER ADDRESS/32 scram-sha-256` for it, and reload. The rule belongs above any reject rule in {pg_hba}. Patroni needs such a rule for localhost too; the database `all` does not cover replication.
    example: '2025-08-10 21:57:58.721 UTC [33] FATAL:  no pg_hba.conf entry for replication connection from host "10.0.0.2", user "replicator", no encryption'
  - id: hba_reject_rule
    messages: [no_hba]
    signs: ['pg_hba.conf rejects']
    says: A reject rule in pg_hba.conf matches this client.
    advice: Find the rule in pg_hba_file_rules. If it is hostnossl, connect with sslmode=require; otherwise put a rule for this client above it in {pg_hba}, if the client is wanted.
    example: '2025-08-10 21:57:58.721 UTC [33] FATAL:  pg_hba.conf rejects connection for host "10.0.0.7", user "app", database "shop", no encryption'
  - id: no_hba
    messages: [no_hba]
    advice: Add a rule for that address, user and database to {pg_hba} and reload, if the client is wanted. A hostssl rule matches only clients that use TLS.
  - id: login_password_expired
    messages: [password_failed]
    signs: ['has an expired password']
    says: A login failed because the role's password has expired.
    advice: Extend it on the leader with `ALTER ROLE NAME VALID UNTIL 'DATE'`.
    example: |
      2025-08-10 21:57:58.721 UTC [33] FATAL:  password authentication failed for user "app"
      2025-08-10 21:57:58.721 UTC [33] DETAIL:  User "app" has an expired password.
  - id: login_password_unusable
    messages: [password_failed]
    signs: ['has no password assigned | does not have a valid SCRAM | cannot be used with MD5 authentication']
    says: The role has no password, or none stored in the form that pg_hba.conf asks for.
    advice: Set the password again on the leader with `\password NAME` in psql, with password_encryption at scram-sha-256.
    example: |
      2025-08-10 21:57:58.721 UTC [33] FATAL:  password authentication failed for user "app"
      2025-08-10 21:57:58.721 UTC [33] DETAIL:  User "app" does not have a valid SCRAM secret.
  - id: login_role_unknown
    messages: [password_failed]
    signs: ['Role " … does not exist']
    says: A login failed because the role does not exist.
    advice: Correct the user name in the client, or create the role on the leader; Patroni creates its roles only at bootstrap.
    example: |
      2025-08-10 21:57:58.721 UTC [33] FATAL:  password authentication failed for user "app"
      2025-08-10 21:57:58.721 UTC [33] DETAIL:  Role "app" does not exist.
  - id: password_failed
    messages: [password_failed]
    advice: Make the client's password agree with the role's (`\password NAME` on the leader). For Patroni's own users it is under postgresql.authentication on every member, for PgBouncer in its auth_file.
  - id: login_by_system_user
    messages: [authentication_failed]
    signs: ['Peer authentication | Ident authentication']
    says: pg_hba.conf identifies this client by its system user, which was not accepted for the role.
    advice: Connect as the system user of the role's name, map the two in pg_ident.conf, or change the matching pg_hba rule to scram-sha-256.
    example: '2025-08-10 21:57:58.721 UTC [33] FATAL:  Peer authentication failed for user "postgres"'
  - id: login_certificate_name
    messages: [authentication_failed]
    signs: ['certificate authentication']
    says: The name in the client's certificate does not fit the role.
    advice: Issue the certificate with the role as its common name, or map the name in pg_ident.conf.
    example: '2025-08-10 21:57:58.721 UTC [33] FATAL:  certificate authentication failed for user "replicator"'
  - id: authentication_failed
    messages: [authentication_failed]
    rank: symptom
    advice: Read the LOG line of the same process just before, which has the answer of LDAP, PAM or Kerberos. Check the user's credentials there, and the options of the pg_hba rule that the DETAIL line quotes.
  - id: certificate_missing
    session: true
    messages: [certificate_missing]
    advice: Give the client sslcert and sslkey, signed by an authority in the server's ssl_ca_file; for Patroni's users set them under postgresql.authentication.
  - id: role_without_login
    messages: [role_refused]
    signs: ['is not permitted to log in']
    says: The role lacks the LOGIN attribute.
    advice: Run `ALTER ROLE NAME LOGIN` on the leader, unless the role was locked on purpose.
    example: '2025-08-10 21:57:58.721 UTC [33] FATAL:  role "app" is not permitted to log in'
  - id: role_refused
    messages: [role_refused]
    advice: Correct the user name in the client (a probe without `-U` uses its system user), or create the role on the leader; Patroni creates its roles only at bootstrap.
  - id: role_not_replication
    messages: [role_not_replication]
    advice: Run `ALTER ROLE NAME REPLICATION` on the leader, or let the standby or backup log in as the replication user.
  - id: database_unknown
    messages: [database_unknown]
    advice: Correct the database name in the client (without one, the user's name is taken), or create it. If it existed before, check that the client reaches the right cluster and that the right volume is mounted.
  - id: database_closed
    session: true
    messages: [database_closed]
    advice: Run `ALTER DATABASE NAME ALLOW_CONNECTIONS true` from another database on the leader, once the work for which it was closed is done.
  - id: ssl_certificate
    session: true
    messages: [ssl_certificate]
    advice: Check both certificates with `openssl x509 -noout -issuer -enddate -in FILE`, renew an expired one and reload. With "alert" in the line the client refused the server's (see its sslrootcert); otherwise see the server's ssl_ca_file.
  - id: tls_versions_differ
    session: true
    messages: [ssl_accept]
    signs: ['unsupported protocol | no shared cipher']
    says: A client and the server have no TLS version or cipher in common.
    advice: Update the client's driver or TLS library to meet ssl_min_protocol_version and ssl_ciphers, unless it is only a scanner.
    example: '2025-08-10 21:57:58.721 UTC [33] LOG:  could not accept SSL connection: unsupported protocol'
  - id: pooler_full_of_clients
    messages: [pooler_error]
    signs: ['max_client_conn']
    says: PgBouncer turns clients away because max_client_conn is reached.
    advice: See with `SHOW CLIENTS` on its console who holds the connections, and raise max_client_conn together with its limit of open files.
    example: 'FATAL:  no more connections allowed (max_client_conn)'
  - id: pooler_wait_too_long
    messages: [pooler_error]
    signs: ['query_wait_timeout']
    rank: symptom
    says: A client waited too long for a server connection of PgBouncer.
    advice: Run `SHOW POOLS` on its console. If all server connections are busy, end long transactions or raise the pool size; if there are none, check that it reaches the leader.
    example: 'FATAL:  query_wait_timeout'
  - id: pooler_error
    messages: [pooler_error]
    rank: symptom
    advice: Look in PgBouncer's log for "closing because" at that time, and check that the host in its [databases] section is the running leader and accepts its login.

  # Memory, disk and limits
  - id: semaphores_used_up
    messages: [no_shared_memory]
    signs: ['could not create semaphores']
    breaks: server
    says: PostgreSQL does not start because the kernel gives it too few semaphores; this is not about disk space.
    advice: Raise SEMMNS and SEMMNI in the sysctl kernel.sem; `ipcs -s` shows who uses them.
    example: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not create semaphores: No space left on device'
  - id: system_v_memory_refused
    messages: [no_shared_memory]
    signs: ['could not create shared memory segment']
    breaks: server
    says: PostgreSQL does not start because the kernel refuses it System V shared memory.
    advice: Raise kernel.shmmax, kernel.shmall or kernel.shmmni, as the HINT line says; `ipcs -m` shows the segments in use.
    example: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not create shared memory segment: Invalid argument'
  - id: no_shared_memory
    messages: [no_shared_memory]
    breaks: server
    advice: Fit shared_buffers to the memory of this host or container. With huge_pages on, reserve enough in vm.nr_hugepages, or set huge_pages to try.
  - id: shared_memory_gone
    messages: [shared_memory_gone]
    advice: 'Set RemoveIPC=no in logind.conf, or find what else changes /dev/shm: systemd empties it when the user logs out. If sessions still fail, PostgreSQL needs a restart.'
  - id: shared_memory_full
    messages: [shared_memory_full]
    advice: Enlarge /dev/shm (`shm_size` in Docker, an emptyDir with medium Memory in Kubernetes). Until then, lower max_parallel_workers_per_gather or work_mem.
  - id: disk_full_of_temporary_files
    messages: [disk_full, disk_full_no_path]
    signs: ['pgsql_tmp | temporary file']
    says: A query found no space for its temporary files; they are freed when it fails.
    advice: Tune the query in the STATEMENT line, and set temp_file_limit so that none can fill the volume. Check with `df -h` how much is free now.
    example: '2025-08-10 21:57:58.721 UTC [33] ERROR:  could not write to file "base/pgsql_tmp/pgsql_tmp4711.0": No space left on device'
  - id: disk_full_ends_server
    messages: [disk_full, disk_full_no_path]
    signs: ['PANIC … could not | FATAL … lock file']
    breaks: server
    says: PostgreSQL crashed or cannot start because a volume is full.
    advice: Enlarge the volume or free other files on it; never delete from pg_wal by hand. If pg_wal is what grew, look for an inactive slot in pg_replication_slots and for a failing archive_command.
    example: '2025-08-10 21:57:58.721 UTC [33] PANIC:  could not write to file "pg_wal/xlogtemp.30": No space left on device'
  - id: disk_full
    messages: [disk_full, disk_full_short_write, disk_full_no_path, disk_full_translated]
    advice: Enlarge the volume or free space on it (`df -h`, `df -i`, quota); never delete from pg_wal by hand. If pg_wal is what grew, look for an inactive slot in pg_replication_slots and for a failing archive_command.
  - id: init_file_not_written
    messages: [init_file_not_written]
    rank: symptom
    advice: Check the data volume with `df -h` and `df -i`, and enlarge it or free space outside pg_wal.
  - id: could_not_fork_memory
    messages: [could_not_fork_memory]
    advice: Compare Committed_AS with CommitLimit in /proc/meminfo. Reduce the number of sessions or work_mem, add memory, or raise vm.overcommit_ratio if the limit is far below the RAM.
  - id: could_not_fork
    messages: [could_not_fork]
    advice: Raise the limit of processes for the service (TasksMax, LimitNPROC or the container's pids.max), and see with `ps -u postgres` whether connections pile up.
  - id: out_of_memory
    messages: [out_of_memory]
    advice: Look at the query in the STATEMENT line, and lower work_mem or the number of sessions that run at once. If the host had memory free, check `ulimit -v` and vm.overcommit_ratio.
  - id: predicate_locks_used_up
    messages: [out_of_shared_memory]
    signs: ['max_pred_locks_per_transaction']
    says: The table of locks for serializable transactions is full.
    advice: End long serializable transactions, or raise max_pred_locks_per_transaction, which needs a restart.
    example: |
      2025-08-10 21:57:58.721 UTC [33] ERROR:  out of shared memory
      2025-08-10 21:57:58.721 UTC [33] HINT:  You might need to increase "max_pred_locks_per_transaction".
  - id: out_of_shared_memory
    messages: [out_of_shared_memory]
    advice: Find in pg_locks the transaction that locks very many tables or partitions and split it, or raise max_locks_per_transaction with `patronictl edit-config` and restart, standbys first.
  - id: too_many_files
    messages: [too_many_files]
    advice: Raise LimitNOFILE for the service, or fs.file-max if the line says "in system". Fewer sessions or a lower max_files_per_process help too.
  - id: multixacts_run_out
    messages: [wraparound, wraparound_near]
    signs: ['MultiXactId']
    says: Multixact IDs are running out; at the limit, commands that share row locks fail.
    advice: End old transactions and those in pg_prepared_xacts, then run `VACUUM` as a superuser in the named database, first on the tables with the highest mxid_age(relminmxid).
    example: '2025-08-10 21:57:58.721 UTC [33] ERROR:  database is not accepting commands that assign new MultiXactIds to avoid wraparound data loss in database "shop"'
  - id: wraparound
    messages: [wraparound]
    breaks: server
    advice: End old transactions (pg_stat_activity, pg_prepared_xacts), and drop a slot with an old xmin if its consumer is gone. Then run plain `VACUUM` as a superuser in the named database; single-user mode is not needed.
  - id: wraparound_near
    risk: wraparound
    messages: [wraparound_near]
    advice: End old transactions (pg_stat_activity, pg_prepared_xacts), and drop a slot with an old xmin if its consumer is gone. Then run plain `VACUUM` as a superuser in the named database; single-user mode is not needed.
  - id: multixact_members
    messages: [multixact_members]
    advice: End old transactions, then run `VACUUM` in the database that the HINT names, with vacuum_multixact_freeze_min_age and vacuum_multixact_freeze_table_age set low in that session.
  - id: checkpoint_failed
    messages: [checkpoint_failed]
    rank: symptom
    advice: 'Read the checkpointer''s ERROR just before in the server''s log: it names the file. Check that volume with `df -h` and `dmesg -T`, and run `CHECKPOINT` once it is mended.'
  - id: checkpoints_too_frequent
    messages: [checkpoints_too_frequent]
    advice: Raise max_wal_size with `patronictl edit-config` as far as the WAL volume allows, unless this was a single bulk load.
  - id: stale_statistics
    messages: [stale_statistics]
    rank: symptom
    advice: Check the load on the disk with `iostat -x`, put stats_temp_directory on a tmpfs, and make sure that no firewall drops UDP on localhost.

  # The archive
  - id: archive_program_not_run
    messages: [archive_failed]
    signs: ['exit code 127 | exit code 126']
    says: The shell cannot find or run the program in archive_command, so pg_wal grows.
    advice: Install the program on every member, make it executable for PostgreSQL's user, and give its full path in archive_command.
    example: '2025-08-10 21:57:58.721 UTC [33] FATAL:  archive command failed with exit code 127'
  - id: archive_program_signalled
    messages: [archive_failed]
    signs: ['was terminated by signal']
    rank: symptom
    says: archive_command was ended by a signal; the file will be tried again.
    advice: Look for a shutdown or crash of the server at that time, or else for the OOM killer in `dmesg -T`. Check that last_archived_time in pg_stat_archiver advances again.
    example: '2025-08-10 21:57:58.721 UTC [33] FATAL:  archive command was terminated by signal 9: Killed'
  - id: archive_failed
    messages: [archive_failed, archive_failed_too_often]
    rank: symptom
    advice: 'Read archive_command''s own output just before in the server''s log: its target is usually full, unreachable, not writable or has the file already. Watch the space for pg_wal until pg_stat_archiver advances, and delete nothing there.'
  - id: archive_not_configured
    risk: archiving
    messages: [archive_not_configured]
    advice: Set archive_command or archive_library with `patronictl edit-config`, or turn archive_mode off (a restart) if no archive is wanted. Until then all WAL stays in pg_wal.
  - id: restore_program_not_run
    messages: [could_not_restore]
    signs: ['command not found | command not executable']
    breaks: server
    says: Recovery ends because the shell cannot find or run the program in restore_command.
    advice: Install the program on this member, make it executable for PostgreSQL's user, and give its full path in restore_command.
    example: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not restore file "00000003.history" from archive: command not found'
  - id: restore_program_died
    messages: [could_not_restore]
    signs: ['FATAL … could not restore file | was terminated by signal | exit code 255']
    rank: symptom
    breaks: server
    says: Recovery ends because restore_command died of a signal or with an exit code above 125.
    advice: Run restore_command by hand as PostgreSQL's user, with a scratch file as its target; 255 usually comes from ssh, signal 9 from the OOM killer. For a file that is merely absent it should exit with 1.
    example: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not restore file "00000003.history" from archive: child process exited with exit code 255'
  - id: pgbackrest_push_failed
    messages: [pgbackrest_push_failed]
    rank: symptom
    advice: Read STANZA-archive-push-async.log in pgBackRest's log-path, and run `pgbackrest --stanza=STANZA check`. If the repository is only slow, raise process-max or archive-timeout.
  - id: pgbackrest_no_repository
    messages: [pgbackrest_no_repository]
    rank: symptom
    advice: Run `pgbackrest --stanza=STANZA check` as PostgreSQL's user, and check the repository's path and credentials. A new repository needs `stanza-create` first.
  - id: pgbackrest_other_stanza
    messages: [pgbackrest_other_stanza]
    advice: Run `pgbackrest --stanza=STANZA stanza-upgrade` if PostgreSQL was upgraded. Otherwise find out why this is another cluster, keep the old backups, and give it a stanza of its own.
  - id: pgbackrest_other_segment
    messages: [pgbackrest_other_segment]
    advice: 'Find which other server archives into this stanza: a second primary, a restored copy, or a standby with archive_mode=always. Keep both versions of the file, and take a full backup once only one server writes there.'
  - id: backup_awaits_archive
    messages: [backup_awaits_archive]
    rank: symptom
    advice: Look at last_failed_wal in pg_stat_archiver and at archive_command's output in the server's log; the backup ends by itself once archiving catches up. For a backup of an idle standby, run `SELECT pg_switch_wal()` on the primary.
  - id: walg_upload_failed
    messages: [walg_upload_failed]
    rank: symptom
    advice: Run `wal-g backup-list` with the environment of archive_command, and check the storage's address, credentials, write access and quota. Watch the space for pg_wal meanwhile.

  # Damage
  - id: storage_read_only
    messages: [io_error]
    signs: ['Read-only file system']
    says: A volume of PostgreSQL is read-only, by its mount options or after a disk error.
    advice: Check `findmnt -T PATH` and `dmesg -T`. After disk errors, have the device and the file system repaired before it is mounted for writing again.
    example: '2025-08-10 21:57:58.721 UTC [33] ERROR:  could not open file "base/5/16403": Read-only file system'
  - id: storage_mount_lost
    messages: [io_error]
    signs: ['Stale file handle | Transport endpoint is not connected']
    says: A network or FUSE volume of PostgreSQL has lost its server.
    advice: Bring back the storage server or its driver, and mount the volume again while PostgreSQL is down. Copy no data from this member until `pg_amcheck DATABASE` finds it sound.
    example: '2025-08-10 21:57:58.721 UTC [33] ERROR:  could not open file "base/5/16403": Stale file handle'
  - id: io_error
    messages: [io_error, io_error_detail]
    advice: Check the disk and the file system (`dmesg -T`, `smartctl -a DEVICE`) before anything else. Until they are known to be sound, copy no data from this member over that of another.
  - id: wal_record_damaged
    messages: [wal_record_damaged]
    breaks: data
    advice: Check the segment with `pg_waldump` and the disk with `dmesg -T`. Keep the damaged file and put a sound copy from the archive or another member in its place; without one, a standby that reads this WAL needs new data (`failscope explain reinit_member`).
  - id: wal_record_unreadable
    messages: [incorrect_record_checksum, incorrect_prev_link]
    rank: symptom
    advice: 'Ignore it if streaming or "redo done" follows. If it repeats at one position, compare that segment with the leader''s and the archive''s using `pg_waldump`: this member needs a sound copy of it, or else {new_data}.'
  - id: wal_unreadable
    messages: [wal_unreadable]
    rank: symptom
    advice: Compare that segment's size (normally 16 MB) with its copy in the archive or on another member, and check `dmesg -T` and `df -h`. Keep the faulty file, and put a complete copy in its place.
  - id: page_damaged
    messages: [data_corrupt_page, page_verification_failed]
    breaks: data
    advice: Keep a copy of the data, check the disk, and name the relation with `pg_filenode_relation`. `REINDEX` on the primary mends an index; a table needs a sound member or a backup. Copy nothing from this member to another.
  - id: block_missing
    messages: [block_unreadable]
    signs: ['read only … of 8192 bytes']
    breaks: data
    says: A file of a table or index is shorter than what refers to it.
    advice: 'Keep a copy of the data, check the disk, and name the relation with `pg_filenode_relation`. Check it and its indexes with `pg_amcheck DATABASE`: `REINDEX` mends an index, while lost rows need a sound member or a backup.'
    example: '2025-08-10 21:57:58.721 UTC [33] ERROR:  could not read block 7 in file "base/5/16403": read only 0 of 8192 bytes'
  - id: block_unreadable
    messages: [block_unreadable]
    rank: symptom
    advice: Try reading the file as PostgreSQL's user (`dd if=FILE of=/dev/null`), and look in `dmesg -T` for the storage's error. Copy nothing from this member until that works.
  - id: allocation_too_large
    signs: ['^invalid memory alloc request size']
    rank: symptom
    says: 'PostgreSQL was asked for 1 GB or more in one piece: a value is too large, or a stored length is damaged.'
    advice: Check whether the statement builds a value near 1 GB, and split it if so. If merely reading ordinary rows fails, keep a copy of the data and check the table with `pg_amcheck DATABASE`.
    example: '2025-08-10 21:57:58.721 UTC [33] ERROR:  invalid memory alloc request size 1073741824'
  - id: toast_damaged
    messages: [catalog_damaged]
    signs: ['chunk number']
    breaks: data
    says: A part of a large value is missing or out of order in its TOAST table.
    advice: Keep a copy of the data and run `REINDEX TABLE` on the named table in the schema pg_toast. If the error stays, find the rows with `pg_amcheck DATABASE` and take them from a sound member or a backup.
    example: '2025-08-10 21:57:58.721 UTC [33] ERROR:  missing chunk number 0 for toast value 16500 in pg_toast_16403'
  - id: transaction_status_unreadable
    messages: [catalog_damaged]
    signs: ['could not access status of transaction']
    rank: symptom
    says: PostgreSQL cannot read or write the file with a transaction's status; the file or a row may be damaged.
    advice: 'Check the file that the DETAIL line names: its owner, size and volume. If it is missing or short, keep a copy of the data and run `pg_amcheck DATABASE` here and on another member; a file of zeros in its place loses commits.'
    example: '2025-08-10 21:57:58.721 UTC [33] ERROR:  could not access status of transaction 1337'
  - id: transaction_file_failed
    messages: [transaction_file_failed]
    rank: symptom
    says: PostgreSQL cannot read or write the file with a transaction's status; the file or a row may be damaged.
    advice: 'Check the named file: its owner, size and volume. If it is missing or short, keep a copy of the data and run `pg_amcheck DATABASE` here and on another member; a file of zeros in its place loses commits.'
  - id: page_ahead_of_wal
    messages: [catalog_damaged]
    signs: ['xlog flush request']
    breaks: data
    says: A data page claims to be newer than the end of the WAL, so it cannot be written and checkpoints fail.
    advice: Keep a copy of the data, and find out whether WAL was lost or reset, or files were copied from a running server. The CONTEXT line names the relation; unless it is an index, it needs a sound member or a backup.
    example: '2025-08-10 21:57:58.721 UTC [33] ERROR:  xlog flush request 1/4015EB0 is not satisfied --- flushed only to 0/4015E88'
  - id: catalog_damaged
    messages: [catalog_damaged]
    breaks: data
    advice: Keep a copy of the data, and run `pg_amcheck DATABASE` here and on another member to see how far the damage goes. Take the affected rows from a sound member or a backup.
  - id: relation_map_unusable
    messages: [files_damaged]
    signs: ['relation mapping file']
    breaks: data
    says: pg_filenode.map cannot be used, so sessions do not find the system catalogues.
    advice: 'Check that the volume is mounted and that PostgreSQL''s user can read the file. If it is gone or damaged, keep a copy of the directory: this member needs data from a sound member or a backup.'
    example: '2025-08-10 21:57:58.721 UTC [33] FATAL:  relation mapping file "global/pg_filenode.map" contains invalid data'
  - id: row_older_than_frozen
    messages: [files_damaged]
    signs: ['from before relfrozenxid']
    breaks: data
    says: VACUUM fails on a row that should have been frozen long ago, so the table ages towards wraparound.
    advice: Install the latest minor release, keep a copy of the data, and find the rows with `pg_amcheck DATABASE`. Reload the table from a dump, or have them repaired with pg_surgery.
    example: '2025-08-10 21:57:58.721 UTC [33] ERROR:  found xmin 742 from before relfrozenxid 9000'
  - id: index_page_damaged
    messages: [files_damaged]
    breaks: data
    advice: Run `REINDEX INDEX NAME` on the primary, then check the other relations with `pg_amcheck DATABASE` and the disk with `dmesg -T`.
  - id: collation_version
    messages: [collation_version]
    advice: 'Give all members the same glibc and ICU version. Then run `REINDEX DATABASE CONCURRENTLY NAME` on the leader, and only after that `ALTER DATABASE NAME REFRESH COLLATION VERSION`: until then text indexes may give wrong results.'
  - id: control_file_damaged
    messages: [control_file_damaged, control_file_short]
    breaks: server
    advice: 'Run `pg_controldata` of the version in PG_VERSION, and check postgresql.bin_dir. If that finds damage too, keep a copy of the directory and check the disk: this member needs {new_data}, as another member''s pg_control does not fit.'
  - id: pid_file_unreadable
    messages: [control_file_missing]
    signs: ['postmaster.pid']
    rank: symptom
    says: PostgreSQL cannot open its postmaster.pid; if the file is gone, it shuts itself down.
    advice: Check that the data volume is still mounted and owned by PostgreSQL's user, and find the script or second Patroni that removed the file.
    example: '2025-08-10 21:57:58.721 UTC [33] LOG:  could not open file "postmaster.pid": No such file or directory'
  - id: control_file_missing
    messages: [control_file_missing]
    rank: symptom
    breaks: server
    advice: 'Check that the data volume is mounted and that PostgreSQL''s user owns the file. If it is really gone, as after an unfinished copy, keep what is left: this member needs {new_data}.'
  - id: invalid_pages
    messages: [invalid_pages]
    breaks: server
    advice: 'Keep a copy of the data, check the disk, and install the latest minor release; the WARNING lines before name the pages. This member needs {new_data}: ignore_invalid_pages only hides the damage.'
  - id: origin_file_damaged
    messages: [replication_state_damaged]
    signs: ['replication checkpoint has wrong magic | replication slot checkpoint has wrong checksum']
    breaks: server
    says: PostgreSQL does not start because pg_logical/replorigin_checkpoint, the progress of its subscriptions, is damaged.
    advice: Check the disk and keep a copy of the data directory. The server starts with that file moved aside, but any subscriptions lose their position and must be compared with their publishers.
    example: '2025-08-10 21:57:58.721 UTC [33] PANIC:  replication checkpoint has wrong magic 7 instead of 307747550'
  - id: replication_state_damaged
    messages: [replication_state_damaged]
    breaks: server
    advice: Check the disk and keep a copy of the data directory. The server starts with that slot's folder moved out of pg_replslot; do that only if its consumer is gone or is set up anew.

  # Recovery that cannot go on
  - id: no_valid_checkpoint
    messages: [no_valid_checkpoint, invalid_checkpoint]
    breaks: server
    advice: Keep a copy of the data, check that pg_wal is mounted, and fetch the WAL from the REDO file in `pg_controldata` onwards from the archive or another member. A restored backup needs its backup_label. Otherwise this member needs {new_data}.
  - id: no_required_checkpoint
    messages: [no_required_checkpoint]
    breaks: server
    advice: 'Provide the WAL from the segment that backup_label names onwards, in pg_wal or through restore_command with a recovery.signal or standby.signal. Leave backup_label in a copied or rewound directory: without it the data gets corrupted.'
  - id: backup_label_unusable
    messages: [backup_label_invalid, backup_label_mismatch]
    breaks: server
    advice: Restore the file unchanged from the very backup that the data came from; do not start without it. If the copy or pg_rewind did not finish, this member needs {new_data}.
  - id: wal_ends_early
    messages: [wal_ends_early]
    breaks: server
    advice: Make all WAL up to the end of the backup available through restore_command or in pg_wal. If it was never archived, or the backup did not finish, only another backup helps.
  - id: target_not_reached
    messages: [target_not_reached]
    breaks: server
    advice: 'Check that restore_command delivers the segment after the last restored one, on the right timeline. Otherwise choose an earlier target: recovery_target_time needs a commit after it in the archive.'
  - id: target_too_early
    messages: [target_too_early]
    breaks: server
    advice: Choose a recovery target after the end of this backup, or use a backup that ended before the target; check the target's time zone.
  - id: pausing_end_recovery
    messages: [pausing_end_recovery]
    advice: Check the restored data; if it is right, `SELECT pg_wal_replay_resume()` ends recovery and makes this server writable. On a member meant to be a standby, take out the recovery_target settings instead.
  - id: shutdown_at_target
    messages: [shutdown_at_target]
    breaks: server
    advice: Change recovery_target_action or take out the recovery_target settings before the next start, or the server shuts down at the same point again.
  - id: recovery_paused
    risk: replay
    messages: [recovery_paused]
    rank: symptom
    advice: 'Look just before for "insufficient parameter settings": then raise that setting and restart this standby. Otherwise somebody paused replay, and `SELECT pg_wal_replay_resume()` continues it.'
  - id: standby_setting_pauses
    messages: [insufficient_params_hot_standby, insufficient_params_promote, lower_setting_detail]
    breaks: replication
    advice: Raise the setting that the DETAIL line names to at least the primary's value (`patronictl edit-config`) and restart this standby. In future, restart standbys first when such a setting goes up.
  - id: standby_setting_ends
    messages: [insufficient_param_stop, insufficient_param_13]
    breaks: server
    advice: Raise the named setting to at least the value that the primary had, with `patronictl edit-config` (patroni.yml does not count for it), and start this standby again.
  - id: minimal_wal
    messages: [minimal_wal, hot_standby_wal_level]
    breaks: replication
    advice: Set wal_level to replica on the primary if it is still minimal (a restart), and take a new base backup. No standby gets past that stretch of WAL, so this member needs {new_data}.

  # The server does not start
  - id: could_not_bind_in_use
    messages: [could_not_bind_in_use]
    advice: Find the holder of the port with `ss -ltnp`, often the distribution's own PostgreSQL service, and free the port or change postgresql.listen. If it is this very server, listen_addresses has overlapping entries.
  - id: no_ipv6_loopback
    messages: [could_not_bind]
    signs: ['could not bind IPv6 address "::1": Cannot assign']
    rank: harmless
    says: localhost resolves to ::1 too, which this host lacks; PostgreSQL uses its other addresses.
    example: '2025-08-10 21:57:58.721 UTC [33] LOG:  could not bind IPv6 address "::1": Cannot assign requested address'
  - id: socket_file_not_bound
    messages: [could_not_bind, could_not_bind_in_use]
    signs: ['could not bind Unix address']
    says: PostgreSQL cannot create its Unix socket.
    advice: Set unix_socket_directories to a local directory that PostgreSQL's user may write to, and check who owns a socket file that is already there.
    example: '2025-08-10 21:57:58.721 UTC [33] LOG:  could not bind Unix address "/run/postgresql/.s.PGSQL.5432": Permission denied'
  - id: could_not_bind
    messages: [could_not_bind]
    advice: Set postgresql.listen to an address that `ip addr` shows on this host, or to 0.0.0.0, which covers a floating address too. For "Permission denied", check the port against SELinux.
  - id: no_listen_socket
    messages: [no_listen_socket]
    rank: symptom
    breaks: server
    advice: Read the "could not bind" or "could not translate" line just before, and compare postgresql.listen with `ip addr` and `ss -ltnp`; for a Unix socket, check unix_socket_directories.
  - id: listen_socket_skipped
    messages: [listen_socket_skipped]
    rank: symptom
    advice: Read the "could not bind" or "could not translate" line just before, and compare postgresql.listen with `ip addr` and `ss -ltnp`; for a Unix socket, check unix_socket_directories.
  - id: host_unknown
    messages: [host_unknown]
    advice: Try the name with `getent hosts NAME` on this host, and correct it in DNS, /etc/hosts or the setting that has it, usually postgresql.listen.
  - id: socket_lock_taken
    messages: [lock_file_exists]
    signs: ['.s.PGSQL.']
    breaks: server
    says: Another server seems to use the same port and socket directory.
    advice: Look up the PID in that lock file with `ps -fp PID`. If it is another PostgreSQL, such as the distribution's own service, give one of them another port; if it is none, the lock file is stale.
    example: '2025-08-10 21:57:58.721 UTC [33] FATAL:  lock file "/run/postgresql/.s.PGSQL.5432.lock" already exists'
  - id: lock_file_exists
    messages: [lock_file_exists]
    advice: Look up the PID in that file with `ps -fp PID`, and make sure that only Patroni starts this server. Move the file aside only if no postgres process on any host or container uses this directory.
    remedies: [fix_network]
  - id: lock_file_empty
    messages: [lock_file_empty]
    breaks: server
    advice: Make sure that no postgres process on any host or container uses this directory, then move the empty lock file aside and start again. Check `df -h` too.
  - id: shared_memory_in_use
    messages: [shared_memory_in_use]
    breaks: server
    advice: 'List the leftover processes of the old server with `ps -fu postgres`: the start works once they have exited. If they hang in state D, mend the storage. Leave postmaster.pid and the segment alone.'
  - id: lock_file_not_made
    messages: [lock_file_not_made]
    breaks: server
    advice: Create the file's directory and give it, with any old lock file, to PostgreSQL's user. /run/postgresql vanishes at a reboot unless tmpfiles.d or RuntimeDirectory makes it; or change unix_socket_directories.
  - id: data_directory_missing
    messages: [data_directory_missing, data_directory_invalid, no_database_system]
    breaks: server
    advice: 'Check that postgresql.data_dir is right and that its volume is mounted and readable, before anything is initialised there. If files are really gone, as after an unfinished copy, keep what is left: this member needs {new_data}.'
  - id: subdirectory_missing
    messages: [data_directory_unreadable]
    rank: symptom
    says: A directory that PostgreSQL needs does not exist.
    advice: Check that the volumes for data, WAL and tablespaces are mounted and that their links lead there. A folder that is normally empty, such as pg_notify, can be created again for PostgreSQL's user; one that held data cannot.
  - id: installed_directory_missing
    messages: [installed_directory_missing]
    breaks: server
    advice: Install PostgreSQL's server package again, or correct Patroni's bin_dir. Keep the data directory.
  - id: statistics_directory_missing
    messages: [statistics_directory_missing]
    breaks: server
    advice: Create that directory for PostgreSQL's user at every boot (tmpfiles.d), or set stats_temp_directory back to pg_stat_tmp.
  - id: directory_forbidden
    messages: [directory_forbidden]
    breaks: server
    advice: Find the closed directory with `namei -l PATH`, and give PostgreSQL's user access to it; if the modes are right, check SELinux or AppArmor.
  - id: data_directory_owner
    messages: [data_directory_rights]
    signs: ['has wrong ownership']
    breaks: server
    says: PostgreSQL does not start because another user owns its data directory.
    advice: 'Run Patroni as the directory''s owner, or hand it over with `chown -R postgres: DIRECTORY`; in a container the numeric user ID must match the volume''s.'
    example: '2025-08-10 21:57:58.721 UTC [33] FATAL:  data directory "/data" has wrong ownership'
  - id: data_directory_rights
    messages: [data_directory_rights]
    breaks: server
    advice: 'Run `chmod 0700` on the data directory as its owner. In Kubernetes, fsGroup may change the mode at each mount: set fsGroupChangePolicy to OnRootMismatch.'
  - id: incompatible_files
    messages: [incompatible_files]
    breaks: server
    advice: Set postgresql.bin_dir, or the image, to the major version in the data directory's PG_VERSION; the DETAIL line says what differs. A new major version needs pg_upgrade.
  - id: library_missing
    messages: [library_missing]
    breaks: server
    advice: Install the extension's package for this major version on every member (`ldd FILE` shows what a library lacks), or take its name out of shared_preload_libraries with `patronictl edit-config`.
  - id: log_file_not_opened
    messages: [log_file_not_opened]
    breaks: server
    advice: Create log_directory on this member, and give it and the files in it to PostgreSQL's user.
  - id: key_rights
    messages: [key_rights]
    breaks: server
    advice: Give the key to PostgreSQL's user with mode 0600, or to root with mode 0640 and a group of that user; for a Kubernetes secret set defaultMode.
  - id: key_of_other_certificate
    messages: [certificate_unusable]
    signs: ['key values mismatch']
    breaks: server
    says: PostgreSQL does not start because its TLS key does not belong to its certificate.
    advice: Install the matching pair as ssl_cert_file and ssl_key_file; in a chain, the server's own certificate must come first.
    example: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not load private key file "server.key": key values mismatch'
  - id: certificate_unusable
    messages: [certificate_unusable]
    breaks: server
    advice: Put a valid PEM file that PostgreSQL's user can read at that path, or correct ssl_cert_file, ssl_key_file or ssl_ca_file. An encrypted key needs ssl_passphrase_command.
  - id: sni_hosts_unusable
    signs: ['^no SSL configurations loaded | ^multiple default hosts specified | ^multiple no_sni hosts specified | ^multiple entries for host " | ^ssl_sni is not supported with | ^SSL configuration for host could not be loaded | ^no hostname provided in callback']
    rank: symptom
    says: PostgreSQL cannot choose a TLS certificate by the host's name. That fails a start, a reload of the TLS settings, or a client's connection.
    advice: Give each host one line in pg_hosts.conf, with at most one default, or set `ssl_sni` to off. Then reload.
    example: '2025-08-10 21:57:58.721 UTC [33] FATAL:  multiple default hosts specified'
  - id: recovery_conf
    messages: [recovery_conf]
    breaks: server
    advice: Move the settings of recovery.conf into the configuration, create standby.signal (recovery.signal for a restore), and move the file away. Update the tool or Patroni that wrote it.
  - id: no_configuration
    messages: [no_configuration]
    breaks: server
    advice: Check that the data volume is mounted, and that postgresql.conf is readable where postgresql.config_dir, or else data_dir, points. A copy from a Debian server lacks the file, which lives under /etc/postgresql.
  - id: started_as_root
    messages: [started_as_root]
    breaks: server
    advice: 'Run Patroni or PostgreSQL as the owner of the data directory: User=postgres in the unit, or runAsUser in the pod.'

  # Settings
  - id: config_file_errors_start
    messages: [config_file_errors_start]
    rank: symptom
    breaks: server
    advice: 'Mend the setting that the LOG lines just before name, where it comes from: `patronictl edit-config`, patroni.yml, postgresql.base.conf or postgresql.auto.conf. Patroni overwrites postgresql.conf itself.'
  - id: config_file_errors
    messages: [config_file_errors]
    rank: symptom
    advice: Run `SELECT * FROM pg_file_settings WHERE error IS NOT NULL`. A setting that only waits for a restart is no fault; mend any other now, or the next start fails.
  - id: config_syntax
    risk: configuration
    messages: [config_syntax]
    advice: Mend that line of the file, usually by putting the value in single quotes; the server cannot start with it. If Patroni writes the file, change the setting with `patronictl edit-config` or in patroni.yml.
  - id: setting_locale_absent
    messages: [config_value_invalid]
    signs: ['parameter "lc_']
    says: A setting names a locale that this host does not have.
    advice: Generate that locale on every member (locale-gen, or the glibc-langpack package), or set the parameter to one that `locale -a` lists.
    example: '2025-08-10 21:57:58.721 UTC [33] LOG:  invalid value for parameter "lc_messages": "en_US.UTF-8"'
  - id: config_value_invalid
    risk: configuration
    messages: [config_value_invalid, config_value_range]
    advice: 'Give the setting a value and unit that pg_settings allows, where it is set: `patronictl edit-config`, patroni.yml or postgresql.auto.conf. If only logins fail, it comes from the client''s options.'
  - id: config_unknown
    risk: configuration
    messages: [config_unknown]
    advice: 'Correct the name or take the setting out (`patronictl edit-config`, patroni.yml, the file in the line, or a client''s options). It may belong to another version: wal_keep_segments became wal_keep_size in 13.'
  - id: hba_blocks_start
    messages: [hba_not_loaded]
    signs: ['could not load']
    rank: symptom
    breaks: server
    says: PostgreSQL does not start because pg_hba.conf is missing, empty or has a faulty rule.
    advice: Mend the rule that the LOG and CONTEXT lines just before name, in postgresql.pg_hba if Patroni writes the file, and check that hba_file is readable.
    example: '2025-08-10 21:57:58.721 UTC [33] FATAL:  could not load /data/pg_hba.conf'
  - id: hba_not_loaded
    risk: configuration
    messages: [hba_not_loaded]
    rank: symptom
    advice: Find the rule with `SELECT * FROM pg_hba_file_rules WHERE error IS NOT NULL`, mend it (in postgresql.pg_hba if Patroni writes the file) and reload; otherwise the next start fails.
  - id: parameter_restart
    messages: [parameter_restart]
    advice: Run `patronictl restart CLUSTER MEMBER` at a quiet time for each member that `patronictl list` marks as pending; the old value holds until then.

  # Crashes
  - id: unclean_end
    messages: [shutdown_interrupted, was_interrupted, was_interrupted_in_recovery, not_properly_shut_down]
    rank: symptom
    advice: Let recovery finish. Unless this is the first start after a base backup or pg_rewind, look at the end of the previous log and in `journalctl` for a crash, the OOM killer, a reboot or too short a stop timeout.
  - id: was_interrupted_crash_recovery
    messages: [was_interrupted_crash_recovery]
    rank: symptom
    advice: 'Let recovery finish this time: check that no liveness probe or start timeout ends it. If it dies by itself, keep a copy of the data and read the startup process''s FATAL or PANIC line.'
  - id: lock_file_invalid
    messages: [lock_file_invalid]
    breaks: server
    advice: Check that the data volume is still mounted and that no second server or container uses it, and find what removed postmaster.pid, before this server starts again.
  - id: killing_children
    messages: [killing_children]
    rank: symptom
    advice: Look with `ps -o pid,stat,wchan,cmd -u postgres` for processes in state D, and in `dmesg -T` for hung storage or a lack of memory.
  - id: restart_after_crash_off
    messages: [restart_after_crash_off, abnormal_shutdown]
    rank: symptom
    breaks: server
    advice: Find the first PANIC, FATAL or "was terminated by signal" before this line in the server's log, and check with `patronictl list` that the member was started again.
  - id: process_got_sigkill
    messages: [child_signal, startup_process_killed]
    signs: ['by signal 9']
    breaks: server
    says: A PostgreSQL process got SIGKILL, usually from the OOM killer, which ends all sessions.
    advice: Look for the OOM killer in `dmesg -T` or the container's events. If it was that, lower work_mem, shared_buffers (a restart) or the number of sessions, or raise the memory limit; otherwise find who sent the signal.
    example: '2025-08-10 21:57:58.721 UTC [33] LOG:  server process (PID 67) was terminated by signal 9: Killed'
  - id: process_segfault
    messages: [child_signal, startup_process_killed]
    signs: ['by signal 11']
    breaks: server
    says: 'A PostgreSQL process died of a segmentation fault, which ends all sessions: a bug, often in an extension, or damaged data.'
    advice: Get a backtrace with `coredumpctl gdb`, and update PostgreSQL and its extensions to the latest minor release. Until then avoid the statement in the DETAIL line, or try it with jit off.
    example: '2025-08-10 21:57:58.721 UTC [33] LOG:  server process (PID 67) was terminated by signal 11: Segmentation fault'
  - id: process_bus_error
    messages: [child_signal, startup_process_killed]
    signs: ['Bus error']
    breaks: server
    says: A PostgreSQL process touched mapped memory that the kernel could not provide.
    advice: Give the container a limit for huge pages or set huge_pages to off, and check the space in /dev/shm. Otherwise look in `dmesg -T` for disk or memory faults.
    example: '2025-08-10 21:57:58.721 UTC [33] LOG:  server process (PID 67) was terminated by signal 7: Bus error'
  - id: process_illegal_instruction
    messages: [child_signal, startup_process_killed]
    signs: ['Illegal instruction']
    breaks: server
    says: A PostgreSQL process ran code that this processor does not support.
    advice: Find the library with `coredumpctl info`, and install a build for this processor; if it is generated code, set jit to off.
    example: '2025-08-10 21:57:58.721 UTC [33] LOG:  server process (PID 67) was terminated by signal 4: Illegal instruction'
  - id: process_aborted
    messages: [child_signal, startup_process_killed]
    signs: ['by signal 6']
    rank: symptom
    breaks: server
    says: A PostgreSQL process aborted itself, as it does after a PANIC.
    advice: Read the PANIC line of that PID just before; a full or failing disk is the usual reason. If there is none, get a backtrace with `coredumpctl gdb`.
    example: '2025-08-10 21:57:58.721 UTC [33] LOG:  checkpointer process (PID 46) was terminated by signal 6: Aborted'
  - id: child_signal
    messages: [child_signal, startup_process_killed, child_exit_code]
    rank: symptom
    breaks: server
    advice: 'Read the last lines of that PID in the server''s log, and look in `dmesg -T` and `coredumpctl list`. If postgres is PID 1 of a container, give it an init process: a stray child''s death can pass for a crash.'
  - id: child_exception
    messages: [child_exception]
    rank: symptom
    breaks: server
    advice: Find the faulting module in the Windows event log, exclude PostgreSQL from the virus scanner, and update the server and its extensions.
  - id: startup_process_failed
    messages: [startup_process_failed, startup_process_exited]
    rank: symptom
    breaks: server
    advice: Read the startup process's FATAL or PANIC line just before, in log_directory if the logging collector is on. It usually names missing WAL, a timeline that does not fit, a setting or a full disk.
  - id: after_process_crash
    messages: [terminating_others, reinitializing, session_crash, in_recovery_mode]
    rank: symptom
    breaks: server
    advice: Let crash recovery finish, and find "was terminated by signal" or "exited with exit code" before it in the server's log. For signal 9, look for the OOM killer in `dmesg -T`.
  - id: panic
    messages: [panic]
    rank: symptom
    breaks: server
    advice: Check the data and WAL volumes with `df -h` and `dmesg -T`, and see whether "ready to accept" follows. If the same PANIC comes at each start, keep a copy of the data directory before you change anything.

  # The monitor of pg_auto_failover
  - id: monitor_finds_node_unhealthy
    messages: [monitor_report]
    signs: ['is marked as unhealthy']
    rank: symptom
    says: The monitor's health checks do not reach this node's PostgreSQL.
    advice: Run `pg_autoctl show state`, and `pg_isready -h NODE` from the monitor; check that pg_autoctl runs on that node.
    example: '2025-08-10 21:57:58.721 UTC [33] LOG:  Node node 1 "db1" (db1:5432) is marked as unhealthy by the monitor'

  # No trouble of the cluster
  - id: client_mistakes
    messages: [constraint, syntax_error, sql_object_missing, deadlock, statement_cancelled, permission_denied, invalid_input, transaction_aborted, serialization, statement_failed, no_transaction, database_missing, recovery_in_progress, session_timeout]
    rank: harmless
  - id: clients_and_probes_leave
    messages: [eof_client, client_io, client_lost, startup_packet, frontend_protocol, ssl_accept, authentication_timeout]
    rank: harmless
  - id: routine_endings
    messages: [end_of_streaming_lost, terminating_walreceiver_admin, walreceiver_shutdown, terminating_walsender_promotion, worker_terminated, slot_exists, no_ipv6, skipping]
    rank: harmless
  - id: not_yet_consistent
    messages: [not_yet_consistent_de]
    rank: symptom
    advice: Wait for "consistent recovery state reached" in this log. If it does not come, the lines before say which WAL the standby waits for.
