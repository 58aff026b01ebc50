# What holds for an event of any program, unless a more exact rule says otherwise; docs/reference/parsers.md has the keys.
troubles:
  - id: agent_start_failed
    events: [agent.start_failed]
    rank: symptom
    severity: critical
    advice: Check the setting or the file that the line names in the agent's configuration, then start the agent again.
  - id: agent_slow
    events: [agent.slow]
    rank: symptom
    severity: warning
    advice: 'Find out what slows Patroni down: a slow DCS, a busy host or a slow PostgreSQL.'
  - id: agent_exception
    events: [agent.exception]
    rank: symptom
    severity: warning
    advice: Read the lines after it; if the error repeats, search for it in Patroni's known issues.
  - id: agent_server_unresponsive
    events: [agent.server_unresponsive]
    rank: symptom
    severity: warning
    advice: Run a query on the server yourself, and check its load, locks and disk.
  - id: agent_server_down
    events: [agent.server_down]
    rank: symptom
    severity: warning
    advice: 'Read PostgreSQL''s own log before that time: it shows why the server stopped.'
  - id: agent_pause_changed_paused
    events: [agent.pause_changed]
    when: {state: paused}
    rank: symptom
    severity: warning
    advice: 'Resume the cluster when the work is done: until then, no standby is promoted automatically.'
    remedies: [resume_cluster]
  - id: agent_pause_changed
    events: [agent.pause_changed]
    rank: symptom
    severity: info
    advice: While the cluster is paused, Patroni promotes no standby automatically.
    remedies: [resume_cluster]
  - id: agent_task_running
    events: [agent.task_running]
    rank: symptom
    severity: info
    advice: Wait until the task is done, unless it takes far longer than usual.
  - id: leader_acquired
    events: [leader.acquired]
    rank: symptom
    severity: info
    advice: 'Add the logs of all members from before and after this line: they show who was the leader before, and why that ended.'
  - id: leader_acquired_as_primary
    program: patroni
    events: [leader.acquired]
    when: {reason: already_primary}
    rank: symptom
    severity: info
    advice: 'This is normal once after a restart or an outage of the DCS. If it repeats, the lock expires or is deleted between rounds: compare ttl with loop_wait, and check the health and clocks of the DCS''s hosts.'
  - id: leader_acquired_with_lock
    program: patroni
    events: [leader.acquired]
    when: {reason: held, role: leader}
    rank: symptom
    severity: info
    advice: 'This is normal after a restart of the leader''s PostgreSQL. A standby leader does it when standby_cluster is gone from `patronictl show-config`; in that case, check that the source cluster no longer takes writes.'
  - id: leader_renewed
    events: [leader.renewed]
    rank: symptom
    severity: info
    advice: The leader keeps its lock during a long task, but may not accept writes.
  - id: leader_renew_failed
    events: [leader.renew_failed]
    rank: symptom
    severity: warning
    advice: Check the DCS and the network to it at that time.
  - id: leader_lost
    events: [leader.lost]
    rank: symptom
    severity: warning
    advice: 'Check the other members'' logs at that time: one of them may be the leader.'
  - id: leader_released
    events: [leader.released]
    rank: symptom
    severity: warning
    advice: Check with `{listing}` which member is the leader now.
  - id: leader_demoting
    events: [leader.demoting]
    rank: symptom
    severity: warning
    advice: Check with `{listing}` which member is the leader now, and in this member's log what happened before.
  - id: leader_demoted
    events: [leader.demoted]
    rank: symptom
    severity: warning
    advice: Check with `{listing}` which member is the leader now, and in this member's log what happened before.
  - id: leader_kept
    events: [leader.kept]
    rank: symptom
    severity: warning
    advice: 'Find out why the leader lock cannot be renewed: until then, no standby can take over.'
  - id: candidate_refused_waiting
    events: [candidate.refused]
    when: {reason: waiting}
    rank: symptom
    severity: info
    advice: Check what the other members logged at that time.
  - id: candidate_refused
    events: [candidate.refused]
    rank: symptom
    severity: warning
    advice: Check with `{listing}` which member is the leader; if there is none, compare the members' WAL positions.
  - id: candidate_peer_refused
    events: [candidate.peer_refused]
    rank: symptom
    severity: warning
    advice: 'Repair that member before it is needed: it would not be promoted.'
  - id: candidate_peer_unreachable
    events: [candidate.peer_unreachable]
    rank: symptom
    severity: warning
    advice: Check that member's host, and the network to it.
  - id: promotion_requested
    events: [promotion.requested]
    rank: symptom
    severity: info
    advice: 'Add the log of the former primary: it shows why a new one was needed.'
  - id: promotion_failed
    events: [promotion.failed]
    rank: symptom
    severity: critical
    advice: Check with `{listing}` whether there is a leader; PostgreSQL's own log on this node says why it stays in recovery.
  - id: operator_refused_no_candidate
    events: [operator.refused]
    when: {reason: no_candidate}
    rank: symptom
    severity: warning
    advice: Check with `{listing}` whether the candidate streams without lag. If it does, check that each member's restapi connect_address leads to that member and to no other.
  - id: operator_refused_paused
    events: [operator.refused]
    when: {reason: paused}
    rank: symptom
    severity: info
    advice: Resume the cluster first, or name the candidate of a manual failover.
  - id: operator_refused
    events: [operator.refused]
    rank: symptom
    severity: warning
    advice: Check with `{listing}` what prevents it.
  - id: operator_answered_failed
    events: [operator.answered]
    when: {state: failed}
    rank: symptom
    severity: warning
    advice: Read the reason in the command's output; the log of the member that it names has the details.
  - id: dcs_unreachable
    events: [dcs.unreachable]
    rank: symptom
    severity: warning
    advice: Check the DCS and the network to it.
    remedies: [restore_dcs, restore_dcs_member, fix_network]
  - id: dcs_lease_lost
    events: [dcs.lease_lost]
    rank: symptom
    severity: warning
    advice: Check whether this member or the DCS was stalled just before.
  - id: dcs_failsafe
    events: [dcs.failsafe]
    rank: symptom
    severity: warning
    advice: 'Restore the DCS: without it, no standby can take over.'
  - id: dcs_leader_lost
    events: [dcs.leader_lost]
    rank: symptom
    severity: warning
    advice: 'Check the other members of the DCS: if most of them have a leader, this one is cut off.'
    remedies: [restore_dcs, restore_dcs_member, fix_network]
  - id: dcs_quorum_lost
    events: [dcs.quorum_lost]
    rank: symptom
    severity: critical
    advice: Start enough members of the DCS for a majority.
    remedies: [restore_dcs, restore_dcs_member, fix_network]
  - id: dcs_peer_lost
    events: [dcs.peer_lost]
    rank: symptom
    severity: warning
    advice: Check the other member of the DCS and the network to it.
    remedies: [restore_dcs, restore_dcs_member, fix_network]
  - id: dcs_slow
    events: [dcs.slow]
    rank: symptom
    severity: warning
    advice: Check the latency of the disks and the network of the DCS.
  - id: dcs_timed_out
    events: [dcs.timed_out]
    rank: symptom
    severity: warning
    advice: Check whether the DCS has a leader, and whether its disks are fast enough.
    remedies: [restore_dcs, restore_dcs_member, fix_network]
  - id: dcs_space_exceeded
    events: [dcs.space_exceeded]
    rank: symptom
    severity: critical
    advice: Compact and defragment the database of the DCS, then clear its alarm.
    remedies: [restore_dcs, restore_dcs_member, fix_network]
  - id: dcs_corrupt
    events: [dcs.corrupt]
    rank: symptom
    severity: critical
    advice: Keep the data of the damaged member of the DCS, and replace it only if the others are healthy and a majority.
  - id: dcs_clock_drift
    events: [dcs.clock_drift]
    rank: symptom
    severity: warning
    advice: Synchronise the clocks of all members of the DCS.
  - id: server_start_requested
    events: [server.start_requested]
    rank: symptom
    severity: info
    advice: Patroni starts the server; the next lines show whether that worked.
  - id: server_start_failed_timeout
    events: [server.start_failed]
    when: {reason: timeout}
    rank: symptom
    severity: critical
    advice: 'Read the server''s own log. If it still replays WAL, wait: a restart would begin that again.'
    remedies: [reinit_member, rebuild_data_directory, restore_from_backup]
  - id: server_start_failed
    events: [server.start_failed]
    rank: symptom
    severity: critical
    advice: 'Find the first FATAL line of this start in PostgreSQL''s own log on that node: it names the setting or the file.'
    remedies: [reinit_member, rebuild_data_directory, restore_from_backup]
  - id: server_ready_read_only
    events: [server.ready_read_only]
    rank: symptom
    severity: info
    advice: 'This server is a standby: send writes to the primary.'
  - id: server_shutdown_requested
    events: [server.shutdown_requested]
    rank: symptom
    severity: info
    advice: 'Patroni or an administrator stopped the server: Patroni''s log shows which.'
  - id: server_shut_down
    events: [server.shut_down]
    rank: symptom
    severity: info
    advice: The server was shut down cleanly and stays down until it is started.
  - id: server_stop_slow
    events: [server.stop_slow]
    rank: symptom
    severity: warning
    advice: Check for sessions and WAL senders that do not end.
  - id: server_was_interrupted
    events: [server.was_interrupted]
    rank: symptom
    severity: warning
    advice: 'Find out what stopped the server: a power failure, the OOM killer or a killed container.'
  - id: server_crash_recovery
    events: [server.crash_recovery]
    rank: symptom
    severity: warning
    advice: Wait until the server is ready, then find out what stopped it.
  - id: server_backend_crashed
    events: [server.backend_crashed]
    rank: symptom
    severity: critical
    advice: Check the kernel's log for the OOM killer, and look for a core dump.
  - id: server_resetting_sessions
    events: [server.resetting_sessions]
    rank: symptom
    severity: critical
    advice: 'Find out which process crashed just before: PostgreSQL ended all sessions because of it.'
  - id: server_reinitializing
    events: [server.reinitializing]
    rank: symptom
    severity: critical
    advice: 'Find out which process crashed just before: PostgreSQL ended all sessions because of it.'
  - id: server_refused_session
    events: [server.refused_session]
    rank: symptom
    severity: warning
    advice: The server was not ready for clients; the lines before show whether it was starting or stopping.
  - id: server_ended_session_conflict
    session: true
    events: [server.ended_session]
    when: {reason: conflict}
    rank: symptom
    severity: info
    advice: Raise max_standby_streaming_delay, or run long queries elsewhere.
  - id: server_ended_session
    events: [server.ended_session]
    rank: symptom
    severity: warning
    advice: Check whether the clients connected again; the lines before show who ended their sessions.
  - id: server_refused_write
    session: true
    events: [server.refused_write]
    rank: symptom
    severity: warning
    advice: 'Find out why writes reach a server in recovery: check the proxy and the client''s address.'
  - id: recovery_started
    events: [recovery.started]
    rank: symptom
    severity: info
    advice: 'The server replays its WAL: wait until it is ready.'
  - id: recovery_progress
    events: [recovery.progress]
    rank: symptom
    severity: info
    advice: 'The server replays its WAL: wait until it is ready.'
  - id: recovery_end_of_wal
    events: [recovery.end_of_wal]
    rank: symptom
    severity: info
    advice: The server has read its WAL to the end, which is normal after a crash or a promotion.
  - id: recovery_paused_target
    events: [recovery.paused]
    when: {reason: target}
    rank: symptom
    severity: warning
    advice: Check the restored data. If it is right, run `SELECT pg_wal_replay_resume()` to end recovery, which makes this server a primary.
  - id: recovery_paused
    events: [recovery.paused]
    rank: symptom
    severity: warning
    advice: Correct the setting in this line, or resume the replay.
  - id: timeline_selected
    events: [timeline.selected]
    rank: symptom
    severity: info
    advice: A promotion ended here; the lines before it show why it was needed.
  - id: timeline_diverged
    events: [timeline.diverged]
    rank: symptom
    severity: critical
    advice: This member cannot follow the primary without a rewind or new data. Before a rebuild (reinit), make sure that the leader works and has the data that you want to keep.
    remedies: [rewind_member, reinit_member, rebuild_data_directory, restore_from_backup, fix_configuration]
  - id: replication_broken
    events: [replication.broken]
    rank: symptom
    severity: warning
    advice: Check whether the standby replicates again; if not, check its upstream and the network.
  - id: replication_connect_failed
    events: [replication.connect_failed]
    rank: symptom
    severity: warning
    advice: Check that the upstream runs, and that its name, port and login are right.
  - id: replication_terminated
    events: [replication.terminated]
    rank: symptom
    severity: info
    advice: 'The upstream stopped or its timeline ended: the standby should follow the new primary.'
  - id: replication_receiver_stopped
    events: [replication.receiver_stopped]
    rank: symptom
    severity: warning
    advice: Check whether the standby replicates again.
  - id: replication_sender_stopped
    events: [replication.sender_stopped]
    rank: symptom
    severity: warning
    advice: Check whether the standby replicates again.
  - id: replication_wal_missing
    events: [replication.wal_missing]
    rank: symptom
    severity: critical
    advice: Look for that WAL in the archive, and keep more WAL or use replication slots. Before a rebuild (reinit), make sure that the leader works and has the data that you want to keep.
    remedies: [rewind_member, reinit_member, rebuild_data_directory, restore_from_backup, fix_configuration]
  # Only other lines show that it is such a consumer which misses WAL.
  - id: replication_consumer_lost
    events: [replication.consumer_lost, replication.wal_missing]
    rank: symptom
    severity: critical
    advice: 'This is logical replication, not a standby: give its consumer a new slot and a new copy of the tables.'
  - id: replication_ahead_waiting
    events: [replication.ahead]
    when: {reason: waiting}
    rank: symptom
    severity: warning
    advice: Check which server this standby follows. If it is the primary, the standby has WAL that exists nowhere else. Before a rebuild (reinit), make sure that the leader works and has the data that you want to keep.
    remedies: [rewind_member, reinit_member, rebuild_data_directory, restore_from_backup, fix_configuration]
  - id: replication_ahead
    events: [replication.ahead]
    rank: symptom
    severity: critical
    advice: 'Check that the upstream is the right primary: the standby has more WAL. With the leader''s log, failscope says whether a rebuild (reinit) is safe.'
    remedies: [rewind_member, reinit_member, rebuild_data_directory, restore_from_backup, fix_configuration]
  - id: replication_lagging
    events: [replication.lagging]
    rank: symptom
    severity: warning
    advice: 'Find out what slows the standby down: its disk, a long query, or the network.'
  - id: replication_slot_lost
    risk: slot
    events: [replication.slot_lost]
    rank: symptom
    severity: critical
    advice: 'Find the standby or the subscriber that used the slot: it cannot go on from there. With the leader''s log, failscope says whether a rebuild (reinit) is safe.'
    remedies: [rewind_member, reinit_member, rebuild_data_directory, restore_from_backup, fix_configuration]
  - id: replication_slot_changed_missing
    events: [replication.slot_changed]
    when: {reason: missing}
    rank: symptom
    severity: warning
    advice: Create the slot, or let Patroni manage it; without it the WAL that a standby needs may be removed.
    remedies: [fix_configuration]
  - id: replication_slot_changed_dropped
    events: [replication.slot_changed]
    when: {reason: dropped}
    rank: harmless
  - id: replication_slot_changed_active
    session: true
    events: [replication.slot_changed]
    when: {reason: active}
    rank: symptom
    severity: info
    advice: 'Another connection uses the slot: check that no two standbys have the same name.'
    remedies: [fix_configuration]
  - id: replication_slot_changed
    events: [replication.slot_changed]
    rank: symptom
    severity: warning
    advice: 'Check the primary''s replication slots: without its slot a standby may miss WAL; an unused one fills the disk.'
    remedies: [fix_configuration]
  - id: replication_sync_changed_conflict
    events: [replication.sync_changed]
    when: {reason: conflict}
    rank: symptom
    severity: critical
    advice: 'Check with `{listing}` which member is the leader: only the leader writes this record.'
  - id: replication_sync_changed_disabled
    events: [replication.sync_changed]
    when: {reason: disabled}
    rank: symptom
    severity: warning
    advice: 'Commits no longer wait for a standby: check whether that is intended.'
  - id: replication_sync_missing
    events: [replication.sync_missing]
    rank: symptom
    severity: warning
    advice: 'Restore a synchronous standby: until then, commits wait or exist only on the primary.'
    remedies: [disable_strict_mode, restart_member]
  - id: replication_conflict
    session: true
    events: [replication.conflict]
    rank: symptom
    severity: info
    advice: Raise max_standby_streaming_delay, or run long queries elsewhere.
  - id: rewind_failed_unreachable
    events: [rewind.failed]
    when: {reason: unreachable}
    rank: symptom
    severity: critical
    advice: Check that the leader's PostgreSQL runs and accepts the login for pg_rewind.
  - id: rewind_failed
    events: [rewind.failed]
    rank: symptom
    severity: critical
    advice: Read pg_rewind's own output. Before a rebuild (reinit), make sure that the leader works and has the data that you want to keep.
  - id: rewind_impossible_unreachable
    events: [rewind.impossible]
    when: {reason: unreachable}
    rank: symptom
    severity: warning
    advice: Check that the leader's PostgreSQL runs and accepts the login for pg_rewind.
    remedies: [rewind_member, reinit_member, rebuild_data_directory, restore_from_backup, fix_configuration]
  - id: rewind_impossible_running
    events: [rewind.impossible]
    when: {reason: running}
    rank: symptom
    severity: warning
    advice: 'Find out why PostgreSQL has not stopped on this member: pg_rewind needs that.'
    remedies: [rewind_member, reinit_member, rebuild_data_directory, restore_from_backup, fix_configuration]
  - id: rewind_impossible
    events: [rewind.impossible]
    rank: symptom
    severity: warning
    advice: Make pg_rewind possible (a login, wal_log_hints or checksums). Before a rebuild (reinit), make sure that the leader works and has the data that you want to keep.
    remedies: [rewind_member, reinit_member, rebuild_data_directory, restore_from_backup, fix_configuration]
  - id: clone_data_removed
    events: [clone.data_removed]
    rank: symptom
    severity: warning
    advice: 'The member''s old data was removed or renamed: writes that existed only there may be lost.'
  - id: clone_failed
    events: [clone.failed]
    rank: symptom
    severity: warning
    advice: 'Check the member that the data is copied from: login, replication slots and free space.'
  - id: bootstrap_failed
    events: [bootstrap.failed]
    rank: symptom
    severity: critical
    advice: 'Read the output of initdb or of the bootstrap method just before this line: it names the option, the locale or the folder.'
  - id: bootstrap_waiting
    events: [bootstrap.waiting]
    rank: symptom
    severity: warning
    advice: Check whether there is a leader; if there never was one, the cluster's record in the DCS is out of date.
    remedies: [remove_dcs_state]
  - id: fault_disk_full
    events: [fault.disk_full]
    severity: critical
    advice: Free space on that volume. Never delete files from pg_wal yourself.
    remedies: [free_disk_space]
  - id: fault_connections_exhausted_pool
    session: true
    events: [fault.connections_exhausted]
    when: {reason: pool}
    severity: warning
    advice: 'Check SHOW POOLS: clients have waited for the full pool.'
    remedies: [add_connection_headroom, enlarge_pool]
  - id: fault_connections_exhausted
    events: [fault.connections_exhausted]
    severity: critical
    advice: End idle sessions, or use a connection pooler; raise max_connections (a restart) only if there is enough memory. Under Patroni, use `patronictl edit-config`.
    remedies: [add_connection_headroom, enlarge_pool]
  - id: fault_out_of_memory_shared_memory
    events: [fault.out_of_memory]
    when: {reason: shared_memory}
    severity: critical
    advice: For /dev/shm, give the container more (`shm_size`, or a volume in memory); for locks, raise max_locks_per_transaction, which takes a restart. Under Patroni, use `patronictl edit-config`.
  - id: fault_out_of_memory
    events: [fault.out_of_memory]
    severity: critical
    advice: Check in the kernel's log which process was killed, and reduce PostgreSQL's memory settings.
  - id: fault_file_descriptors_processes
    events: [fault.file_descriptors]
    when: {reason: processes}
    severity: critical
    advice: Raise the limit of processes for this service (nproc, TasksMax or pids.max).
  - id: fault_file_descriptors
    events: [fault.file_descriptors]
    severity: critical
    advice: Raise the limit of open files for this service.
  - id: fault_system_id_mismatch
    events: [fault.system_id_mismatch]
    rank: symptom
    severity: critical
    advice: 'Find out whose data this is before you delete anything: it belongs to another cluster.'
    remedies: [rewind_member, reinit_member, rebuild_data_directory, restore_from_backup, fix_configuration, remove_dcs_state]
  - id: fault_data_lost
    events: [fault.data_lost]
    rank: symptom
    severity: critical
    advice: Check that the data directory is mounted before you initialise anything.
    remedies: [rewind_member, reinit_member, rebuild_data_directory, restore_from_backup, fix_configuration]
  - id: fault_data_corrupt
    events: [fault.data_corrupt]
    severity: critical
    advice: Keep a copy of the data and check the disk. Copy nothing from this member to another. Before a rebuild (reinit), make sure that the leader works and has the data that you want to keep.
    remedies: [rewind_member, reinit_member, rebuild_data_directory, restore_from_backup, fix_configuration]
  - id: fault_name_unresolved
    events: [fault.name_unresolved]
    rank: symptom
    severity: warning
    advice: Check DNS and the host names in the configuration.
    remedies: [fix_dns, fix_network, restart_member]
  - id: fault_authentication_role
    session: true
    events: [fault.authentication]
    when: {reason: role}
    severity: warning
    advice: Create the role on the primary or give it the right that it lacks, or correct the user name in the client.
    remedies: [fix_configuration]
  - id: fault_authentication
    session: true
    events: [fault.authentication]
    severity: warning
    advice: Check the user, its password and pg_hba.conf.
    remedies: [fix_configuration]
  - id: fault_watchdog_reset
    events: [fault.watchdog]
    when: {reason: reset}
    rank: symptom
    severity: warning
    advice: 'This watchdog cannot be switched off: expect a reset when Patroni stops.'
  - id: fault_watchdog
    events: [fault.watchdog]
    rank: symptom
    severity: warning
    advice: Give Patroni access to the watchdog device, or set its mode to off.
  - id: fault_archiving_repository_full
    risk: archiving
    events: [fault.archiving]
    when: {reason: repository_full}
    rank: symptom
    severity: warning
    advice: Expire old backups or enlarge the repository. Until then, pg_wal grows.
    remedies: [fix_archiving]
  - id: fault_archiving_dropped
    risk: archiving
    events: [fault.archiving]
    when: {reason: dropped}
    rank: symptom
    severity: warning
    advice: Make a new full backup as soon as archiving works again.
    remedies: [fix_archiving]
  - id: fault_archiving
    risk: archiving
    events: [fault.archiving]
    rank: symptom
    severity: warning
    advice: 'Read the error of archive_command: its target may be full or unreachable. Until it works, pg_wal grows.'
    remedies: [fix_archiving]
  - id: fault_configuration
    events: [fault.configuration]
    rank: symptom
    severity: warning
    advice: Correct the setting in this line.
  - id: fault_other_command
    events: [fault.other]
    when: {reason: 'command | upgrade | frozen_disk | clock_step'}
    rank: harmless
  - id: fault_other_no_database
    session: true
    events: [fault.other]
    when: {reason: no_database}
    severity: warning
    advice: Create the database, or correct its name in the client's settings.
  - id: fault_other_no_listener
    events: [fault.other]
    when: {reason: no_listener}
    severity: critical
    advice: Free the address, or correct the bind line, and start the proxy again.
    remedies: [restart_proxy]
  - id: fault_other_storage
    risk: storage
    events: [fault.other]
    when: {reason: storage}
    severity: critical
    advice: Check this disk before anything else. Until it is known to be sound, copy no data from this server over that of another one.
  - id: fault_other_copy_method
    events: [fault.other]
    when: {reason: copy_method}
    rank: symptom
    severity: warning
    advice: Check the backup or the member that the data is copied from.
  - id: fault_other_agent_limit
    events: [fault.other]
    when: {reason: agent_limit}
    severity: critical
    advice: Check that Patroni's REST API still answers, then the memory of its host and the limits of its service.
  - id: fault_other_shared_memory
    events: [fault.other]
    when: {reason: shared_memory}
    severity: critical
    advice: 'Find out what changed /dev/shm: systemd empties it at a logout unless logind.conf has RemoveIPC=no. If sessions still fail, restart PostgreSQL.'
  - id: fault_other_wraparound
    events: [fault.other]
    when: {reason: 'wraparound | wraparound_near'}
    severity: critical
    advice: End old transactions, drop replication slots and prepared transactions that nobody needs, then run VACUUM in the database that the line names.
    remedies: [vacuum_databases]
  - id: fault_other_certificate
    events: [fault.other]
    when: {reason: certificate}
    severity: warning
    advice: 'Check that neither certificate has expired, and that each side knows the authority that signed the other''s: `openssl x509 -noout -issuer -enddate -in FILE`.'
  - id: fault_other_store_disk
    events: [fault.other]
    when: {reason: store_disk}
    severity: critical
    advice: Free space on etcd's disk, but delete nothing in its data directory.
    remedies: [restore_dcs, restore_dcs_member]
  - id: fault_other_store_files
    events: [fault.other]
    when: {reason: store_files}
    rank: symptom
    severity: critical
    advice: Check that etcd's user owns its data directory, and that no other etcd uses it; do not delete it.
    remedies: [restore_dcs, restore_dcs_member]
  - id: fault_other
    events: [fault.other]
    rank: symptom
  - id: client_write_failed
    events: [client.write_failed]
    rank: symptom
    severity: warning
    advice: Check whether later writes succeed.
  - id: client_read_failed
    events: [client.read_failed]
    rank: symptom
    severity: warning
    advice: Check whether later reads succeed.
  - id: client_connect_failed
    events: [client.connect_failed]
    rank: symptom
    severity: warning
    advice: Check the address that the client uses, and what listens there.
  - id: proxy_worker_died
    events: [proxy.worker_died]
    rank: symptom
    severity: warning
    advice: Check whether a new worker started, and why this one died.
  - id: proxy_server_down_maintenance
    events: [proxy.server_down]
    when: {reason: maintenance}
    rank: symptom
    severity: info
    advice: 'Someone took the server out of service: enable it again when the work is done.'
  - id: proxy_server_down_dns
    events: [proxy.server_down]
    when: {reason: dns}
    rank: symptom
    severity: warning
    advice: 'Check DNS: the proxy cannot resolve the server''s name.'
  - id: proxy_server_down
    events: [proxy.server_down]
    rank: symptom
    severity: warning
    advice: Send the proxy's health check to that server's Patroni yourself.
  - id: proxy_no_server
    events: [proxy.no_server]
    rank: symptom
    severity: critical
    advice: Check with `{listing}` which member is the leader, and send the proxy's health check to its Patroni yourself.
  - id: proxy_check_failed
    events: [proxy.check_failed]
    rank: symptom
    severity: warning
    advice: Send the proxy's health check to that server's Patroni yourself.
  - id: proxy_session_ended_no_server
    events: [proxy.session_ended]
    when: {reason: no_server}
    rank: symptom
    severity: warning
    advice: Check with `{listing}` which member is the leader, and send the proxy's health check to its Patroni yourself.
  - id: proxy_session_ended_connect_failed
    events: [proxy.session_ended]
    when: {reason: connect_failed}
    rank: symptom
    severity: warning
    advice: Check that PostgreSQL listens at the address and port in the proxy's server line.
  - id: proxy_session_ended_queue
    events: [proxy.session_ended]
    when: {reason: queue}
    rank: symptom
    severity: warning
    advice: Raise the server's maxconn in the proxy, or find out why clients keep their connections.
  - id: pooler_stopping
    events: [pooler.stopping]
    rank: symptom
    severity: warning
    advice: Start the pooler again, unless it was stopped on purpose.
    remedies: [start_pooler]
  - id: pooler_server_closed_lifetime
    events: [pooler.server_closed]
    when: {reason: 'lifetime | idle | obsolete | other'}
    rank: harmless
  - id: pooler_server_closed
    events: [pooler.server_closed]
    rank: symptom
    severity: warning
    advice: Check the server behind the pooler.
  - id: pooler_login_failed_recovery
    events: [pooler.login_failed]
    when: {reason: recovery}
    rank: symptom
    severity: critical
    advice: 'Read PostgreSQL''s own log before that time: it shows which process crashed.'
  - id: pooler_login_failed_too_many
    events: [pooler.login_failed]
    when: {reason: too_many}
    rank: symptom
    severity: warning
    advice: End idle sessions on the server, and keep the sum of all pool sizes below its limit.
  - id: pooler_login_failed
    events: [pooler.login_failed]
    rank: symptom
    severity: warning
    advice: Check the server behind the pooler, and the login that the pooler uses.
  - id: pooler_client_failed_too_many
    events: [pooler.client_failed]
    when: {reason: too_many}
    rank: symptom
    severity: warning
    advice: Raise max_client_conn, or find out why clients keep their connections.
  - id: pooler_client_failed_wait_timeout
    events: [pooler.client_failed]
    when: {reason: wait_timeout}
    rank: symptom
    severity: warning
    advice: 'Check SHOW POOLS: the pool is full, or its server does not answer.'
  - id: pooler_client_failed_no_database
    session: true
    events: [pooler.client_failed]
    when: {reason: no_database}
    rank: symptom
    severity: warning
    advice: Add the database to the pooler's configuration, or correct the client's setting.
  - id: pooler_client_failed_authentication
    session: true
    events: [pooler.client_failed]
    when: {reason: authentication}
    rank: symptom
    severity: warning
    advice: Check the user and its password in the pooler's user list and in the client.
  - id: pooler_client_failed
    session: true
    events: [pooler.client_failed]
    rank: symptom
    severity: warning
    advice: 'Check the pooler''s other lines at that time: they show why its server did not answer.'
  - id: pooler_paused
    events: [pooler.paused]
    rank: symptom
    severity: warning
    advice: 'Clients wait until the pooler goes on: run `RESUME` on its console, or `ENABLE` after `DISABLE`.'
    remedies: [start_pooler]
  - id: runtime_exited
    events: [runtime.exited]
    rank: symptom
    severity: warning
    advice: Start it again unless it runs; the end of its own log shows why it stopped.
    remedies: [restart_member, restart_proxy, start_pooler, restore_dcs, restore_dcs_member]
  - id: runtime_state_changed_oom
    events: [runtime.state_changed]
    when: {state: oom}
    severity: warning
    advice: Check that the service runs again, and in the kernel's log which process took the memory.
  - id: no_trouble
    events: [agent.stopping, agent.restart, candidate.peer_answered, operator.requested, operator.proceeding, dcs.stopping, dcs.election_started, dcs.member_changed, server.shutting_down, server.probed, timeline.local, timeline.of_leader, timeline.history, replication.sync_changed, rewind.started, proxy.stopping, proxy.session_ended]
    rank: harmless
