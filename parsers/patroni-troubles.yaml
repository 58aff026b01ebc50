# What to do about Patroni's troubles; docs/reference/parsers.md has the keys.
program: patroni
troubles:
  # The leader lock and demotion
  - id: loop_slow
    messages: [loop_time_exceeded]
    rank: symptom
    advice: Look just before it for timeouts of the DCS or PostgreSQL; if there are none, check this host for CPU starvation, swapping or a frozen VM (`vmstat 1`). A leader whose cycle outlasts ttl loses the lock.
  - id: lock_not_renewed
    messages: [failed_update_lock, early_lock_not_renewed, demoted_update_lock_failed, not_promoting_update_lock_failed]
    rank: symptom
    advice: See who leads now with `patronictl list`. Errors of the DCS just before this line mean a slow or unreachable DCS; a gap in the times means a stalled host. Mend that; a higher ttl and retry_timeout ride out short stalls.
  - id: lock_lost_in_task
    messages: [lost_lock_during, lost_leader_before_promote, demoting_primary_during, lost_lock_starting, lost_lock_starting_result, promote_cancelled]
    rank: symptom
    advice: See who leads now with `patronictl list`, then look in Patroni's log on {member} for errors of the DCS or a gap longer than ttl during the task. If the task saturates a disk that the DCS shares, separate the two.
  - id: primary_without_lock
    messages: [demoting_immediate_nolock, demoting_no_lock, demoted_lost_race, early_demoted_no_lock, demoting_not_healthiest]
    rank: symptom
    advice: See who leads now with `patronictl list`. Look in Patroni's log on {member} for errors of the DCS or a gap longer than ttl (a stalled host); if it never had the lock, find what started or promoted PostgreSQL outside Patroni.
  - id: demoted_without_dcs
    messages: [demoting_offline, demoting_dcs_primary, demoted_dcs_primary, async_busy_demoting, updated_lock_during_demotion]
    rank: symptom
    advice: 'Restore the quorum of the DCS or the network from {member} to it; a leader is then elected unaided. To keep the primary through such outages, set `failsafe_mode: true` with `patronictl edit-config` (Patroni 3.0 or later).'
  - id: demoted_at_once
    messages: [demoting_self_mode]
    rank: symptom
    advice: 'Read Patroni''s neighbouring lines on {member}: they name a crash, a start that outlasted primary_start_timeout, or the watchdog. See with `patronictl list` whether another member took over.'
  - id: paused_lock_not_renewed
    messages: [continue_primary_update_failed]
    rank: symptom
    advice: Restore this member's access to the DCS, and see with `patronictl list` that it holds the lock again before you run `patronictl resume`.
  - id: paused_primary_without_lock
    messages: [continue_primary_no_lock]
    advice: 'Check with `patronictl list` whether a second primary runs, and send writes to one only. Settle which has the right data before `patronictl resume`: that demotes the one without the lock.'
  - id: failsafe_active
    messages: [failsafe_continue]
    rank: symptom
    breaks: dcs
    advice: 'Restore the DCS or the network to it, and keep Patroni running on all members until then: if one fails to answer, the primary steps down, and none can take over.'
  - id: failsafe_two_leaders
    messages: [failsafe_rejected]
    signs: ['Running as a leader']
    says: The member that was queried runs as primary itself, so this primary must step down.
    advice: Confirm with `patronictl list` on that member that it holds the lock, and send writes there only. Then restore the network between {member} and the DCS.
    example: '2025-08-10 21:57:43,740 INFO: Got response from pg2 http://pg2:8008/failsafe: Running as a leader'
  - id: failsafe_not_authorized
    messages: [failsafe_rejected]
    signs: ['no auth header received | not authenticated | Access is denied | client certificate required']
    says: A member's REST API does not admit the primary's failsafe check, so failsafe mode cannot keep the primary.
    advice: Give all members the same restapi.authentication, let restapi.allowlist admit every member, and set ctl.certfile and ctl.keyfile where restapi.verify_client is on; then reload Patroni.
    example: '2025-08-10 21:57:43,740 INFO: Got response from pg2 http://pg2:8008/failsafe: not authenticated'
  - id: failsafe_rejected
    messages: [failsafe_rejected, failsafe_running_as_leader]
    rank: symptom
    advice: 'Restore the DCS first. Then query the rejecting member with `curl http://HOST:8008/patroni`: it must be a replica under Patroni 3.0 or later. An answer of 502 means that it has not seen failsafe_mode turned on.'
  - id: primary_crashed
    messages: [primary_crashed, stopped_to_failover]
    rank: symptom
    advice: See with `patronictl list` that another member took over. Find the crash in PostgreSQL's log on {member} just before this time; if that ends without a word, look for the OOM killer with `dmesg -T`.
  - id: start_outlasted_timeout
    messages: [crash_recovery_too_long, crash_recovery_terminated, startup_timeout_demote, startup_timeout_stopped]
    rank: symptom
    advice: See with `patronictl list` who took over. If PostgreSQL's log on {member} shows that it was still replaying WAL, raise primary_start_timeout, or shorten recovery with more frequent checkpoints.
  - id: primary_in_standby_cluster
    messages: [cannot_be_real_primary]
    advice: 'Look at the standby_cluster section in `patronictl show-config`: no member accepts writes while it is there. Send writes to its source cluster; removing the section is a promotion, which makes two primaries while the source runs.'
  - id: paused_lock_released
    messages: [removed_lock_not_running]
    rank: symptom
    advice: 'Run `patronictl resume` if the maintenance is over: until then, Patroni neither starts PostgreSQL nor elects a leader. If nobody meant to take the primary down, PostgreSQL''s log on {member} says why it ended.'

  # The race for the lock
  - id: race_lost
    messages: [could_not_take_lock, following_lost_race]
    rank: symptom
    advice: 'See with `patronictl list` which member was faster; then nothing is needed. If none leads, the DCS refuses writes: check its quorum, its free space and Patroni''s write permission.'
  - id: not_healthiest
    messages: [following_not_healthiest]
    rank: symptom
    advice: 'See with `patronictl list` who leads. If nobody does, Patroni''s preceding lines name lag, timeline or watchdog; if they do not, synchronous or failsafe mode excludes this member: bring back the old leader or its synchronous standby.'
  - id: tagged_nofailover
    messages: [following_not_allowed, demoting_not_allowed]
    rank: symptom
    advice: Remove the tag nofailover, or failover_priority 0, from patroni.yml on {member} and reload Patroni if it should be able to lead; otherwise bring back a member without that tag.
  - id: candidate_tagged
    messages: [member_tagged]
    rank: symptom
    advice: Choose another candidate, or remove the tag nofailover (or failover_priority 0) from patroni.yml on the named member and reload Patroni there.
  - id: busy_during_race
    messages: [not_healthy_enough]
    rank: symptom
    advice: Wait until Patroni on {member} stops logging "in progress". If it does not, and `patronictl list` shows no leader, see in PostgreSQL's log there what the start or recovery waits for.
  - id: too_far_behind
    messages: [exceeds_max_lag_me]
    advice: 'Bring back the old leader, or a replica with less lag, if `patronictl list` shows no leader. Making this one lead, or raising maximum_lag_on_failover, loses the writes that it lacks: see `failscope explain promote_manually`.'
  - id: timeline_behind
    messages: [timeline_behind_me]
    says: This member is on an older timeline than the cluster, so it does not take the leader lock.
    advice: Start a member that is on the newest timeline (see `patronictl history`); with this one as leader, all that was written there would be lost. PostgreSQL's log on {member} shows why it did not follow.
  - id: timeline_unknown
    messages: [cannot_figure_timeline]
    rank: symptom
    advice: 'Let the replication user connect locally: Patroni reads the timeline that way. Check the replication line for localhost or the socket in pg_hba.conf, and postgresql.authentication.replication.'
  - id: peer_preferred
    messages: [wal_ahead, priority_lower]
    rank: symptom
    advice: See with `patronictl list` that the named member took over; then nothing is needed. If nobody leads, Patroni's log on that member says why it holds back.
  - id: site_preferred
    messages: [site_preferred, site_left_to_others]
    rank: symptom
    advice: See with `patronictl list` that a member of another site took over; then nothing is needed. If nobody leads, Patroni's logs in that site say why its members hold back.
  - id: primary_still_alive
    messages: [primary_still_alive]
    rank: symptom
    advice: 'Read Patroni''s log on the named member for why it does not renew the lock: a lost DCS, a hung loop or a stalled disk. No replica takes over while it answers as primary, and forcing one would give two primaries.'
  - id: quorum_short
    messages: [quorum_unreachable]
    rank: symptom
    says: Too few healthy standbys answered for a safe change of leader in quorum mode.
    advice: Bring back the quorum standbys that `patronictl list` shows as missing or lagging, and check that {member} reaches their REST API.
  - id: wal_still_arrives
    messages: [wal_moved_wait]
    rank: symptom
    advice: Check whether the old primary still runs but has lost the DCS; its Patroni log shows that. Restore its access, or the race begins when WAL stops arriving or primary_race_backoff is up.
  - id: peer_name_unknown
    messages: [request_failed_dns]
    rank: symptom
    advice: Check that the named member's host or container exists. If it does, make the name in its restapi.connect_address resolve on {member} (`getent hosts HOST`).
  - id: peer_silent
    messages: [request_failed_timeout, request_failed_no_route]
    rank: symptom
    advice: 'Check that the named member''s host is up; the line is expected if that is the failed leader. If it is up, try the URL with `curl` from {member}, and open the REST API''s port between the members: the answer is due in 2 seconds.'
  - id: peer_not_listening
    messages: [request_failed_refused]
    rank: symptom
    advice: See with `systemctl status patroni` on the named member whether Patroni runs, and why it ended. If it runs, make its restapi.listen cover the address in restapi.connect_address.
  - id: peer_tls
    messages: [request_failed]
    signs: ['CERTIFICATE_VERIFY_FAILED | certificate required | alert unknown ca | alert bad certificate']
    says: A certificate is rejected between two members' REST APIs, so they cannot compare positions before a failover.
    advice: Check restapi.certfile of the named member for expiry, and that ctl.cacert or restapi.cafile has its CA. Where restapi.verify_client is on, every member needs ctl.certfile and ctl.keyfile from a CA in restapi.cafile.
    example: '2025-08-10 21:57:43,740 WARNING: Request failed to pg2: GET https://pg2:8008/patroni ([SSL: CERTIFICATE_VERIFY_FAILED] certificate verify failed: certificate has expired (_ssl.c:1000))'
  - id: peer_unreachable
    messages: [request_failed, early_peer_request_failed, member_not_reachable, early_failover_unhealthy]
    rank: symptom
    advice: Run `curl http://HOST:8008/patroni` from {member} against the named member. If Patroni runs there and that fails, correct its restapi.connect_address, its TLS settings or the firewall.
  - id: peer_without_address
    messages: [request_failed_no_url]
    rank: symptom
    advice: Set restapi.connect_address in patroni.yml on the named member to a HOST:PORT that the others reach, and reload Patroni there.
  - id: peer_answer_foreign
    messages: [got_response_other]
    signs: ['<html> … </html> | <!DOCTYPE | Bad Gateway']
    rank: symptom
    says: A web page, not Patroni's status, came back from another member's REST address.
    advice: Set restapi.connect_address on the named member to that member's own host and port, not to a proxy.
    example: '2025-08-10 21:57:43,740 INFO: Got response from pg2 http://pg2:8008/patroni: <html>502 Bad Gateway</html>'
  - id: candidate_lags
    messages: [member_exceeds_lag]
    rank: symptom
    says: A candidate lags by more than maximum_lag_on_failover, or has not yet received the stopping leader's last WAL.
    advice: Wait until `patronictl list` shows the named member streaming without lag, or choose another candidate. If the lag stays, PostgreSQL's log on that member shows why it does not receive WAL.
  - id: candidate_timeline_behind
    messages: [member_timeline_behind]
    rank: symptom
    advice: 'Choose a candidate that `patronictl list` shows on the leader''s timeline. PostgreSQL''s log on the named member says why it did not follow: usually missing WAL or a diverged timeline.'
  - id: candidate_without_position
    messages: [member_no_wal_position]
    rank: symptom
    advice: Check with `pg_isready` that PostgreSQL accepts connections on the named member, and that `curl http://HOST:8008/patroni` shows its WAL position.

  # Promotion
  - id: pre_promote_failed
    messages: [pre_promote_exit, pre_promote_cancel, pre_promote_release, backoff_pre_promote]
    advice: Read the output of the postgresql.pre_promote script in Patroni's journal and mend what makes it exit non-zero; this member tries again after ttl. If the script fences the old primary, do not bypass it.
  - id: promotion_awaited
    messages: [waiting_become_primary]
    rank: symptom
    advice: 'Follow PostgreSQL''s log on {member}: a promotion ends only when all WAL is replayed, and a hanging restore_command holds it up. The cluster is paused; run `patronictl resume` when the work is done.'
  - id: promotion_unfinished
    messages: [leader_in_recovery, acquired_lock_in_recovery]
    rank: symptom
    advice: 'Follow PostgreSQL''s log on {member}: a promotion ends only when all WAL is replayed. A hanging restore_command holds it up, and so does a WAL receiver that still waits for the old primary.'
  - id: promotion_postponed
    messages: [sync_postpone_promotion]
    rank: symptom
    advice: Wait one cycle and confirm the promotion with `patronictl list`. If the line repeats, look just before it for failed writes to the DCS.

  # Switchovers, restarts and other requests
  - id: schedule_missed
    messages: [stale_scheduled]
    advice: Schedule the action again if it is still wanted. Check that the clocks agree (`timedatectl`), and that Patroni runs and the cluster is not paused at that time.
  - id: schedule_invalid
    messages: [bad_scheduled]
    advice: Repeat the request with a future time in ISO 8601 that has a time zone, such as `--scheduled 2030-01-31T22:00+00:00`.
  - id: restart_conditions
    messages: [not_proceeding_restart]
    advice: Compare the request's conditions (`--role`, `--pg-version`, `--pending`) with `patronictl list`; if this member should restart anyway, repeat it without the one that the line names.
  - id: scheduled_restart_needless
    messages: [scheduled_restart_result]
    signs: ['Cancelling scheduled restart | restarted successfully']
    rank: harmless
    says: PostgreSQL has been restarted, so the scheduled restart is settled.
    example: '2025-08-10 21:57:43,740 INFO: Cancelling scheduled restart: postgres restart has already happened at 2025-08-10 21:50:00+00:00'
  - id: scheduled_restart_dropped
    messages: [scheduled_restart_result]
    rank: symptom
    says: A scheduled restart was not carried out, and Patroni has dropped it.
    advice: 'Schedule it again with `patronictl restart --scheduled TIME` once what the line names is out of the way: another running task, or a condition of the request that this member does not meet.'
  - id: reinit_without_leader
    messages: [reinit_no_leader]
    advice: 'Get a leader first: Patroni''s log on each member says why it does not take the lock. Keep this member''s data until then; it may be the best copy left.'
  - id: cannot_follow_quoted
    messages: [diverged_quoted, wal_removed_quoted]
    breaks: replication
    advice: Keep a copy of this member's data if its last writes matter. Once another member is a running leader, it needs {new_data}.
  - id: reinit_of_leader
    messages: [reinit_i_am_leader]
    advice: 'Check the member''s name against `patronictl list`: only a replica can be given new data (`failscope explain reinit_member`), and this member is the source for the others.'
  - id: request_names_old_leader
    messages: [manual_leader_mismatch]
    advice: Look up the current leader with `patronictl list`; if the change is still wanted, the request must name that member as leader.
  - id: request_without_candidate
    messages: [manual_no_healthy, manual_candidates_empty]
    rank: symptom
    says: No other member is fit to take over from the leader.
    advice: Check with `patronictl list` that a replica streams without lag, has no nofailover tag and, in synchronous mode, is a synchronous standby. If one does, check that the leader reaches it at its restapi.connect_address.
  - id: request_candidate_down
    messages: [manual_candidate_not_running]
    advice: Start Patroni on the candidate, and wait until `patronictl list` shows it streaming before the request is repeated.
  - id: request_candidate_not_sync
    messages: [candidate_not_sync]
    advice: Choose the member that `patronictl list` shows as Sync Standby. To make another one synchronous, tag the present one nosync and wait until the list shows the change.
  - id: request_while_paused
    messages: [paused_needs_candidate]
    advice: Name the member with `--candidate`, or end maintenance mode first with `patronictl resume`.
  - id: request_while_busy
    messages: [already_in_progress]
    rank: symptom
    advice: Wait until the named task ends (`patronictl list` shows the member's state), then repeat the request. If it never ends, PostgreSQL's log on {member} shows what it waits for.
  - id: task_cancelled
    messages: [cancelling_task]
    rank: symptom
    advice: Confirm with `patronictl list` that {member} comes back. Patroni cancels a task when it is shut down or gets a forced request; a cancelled copy of the data begins anew.

  # PostgreSQL's start, stop and answers
  - id: server_down
    messages: [postgresql_not_running, starting_primary_after_failure]
    rank: symptom
    breaks: server
    advice: Read the end of PostgreSQL's log on {member} for why it ended; if that says nothing, look for the OOM killer with `dmesg -T`. Patroni starts it again unless the cluster is paused; right after Patroni's own start this is normal.
  - id: server_down_paused
    messages: [postgres_is_not_running]
    breaks: server
    advice: Run `patronictl resume` if the maintenance is over; Patroni then starts PostgreSQL. If nobody meant to take it down, PostgreSQL's log on {member} says why it ended.
  - id: child_killed
    messages: [reaped_killed]
    rank: symptom
    advice: Look for this PID in `dmesg -T` on the host. If the OOM killer took it, raise the container's memory limit or reduce work_mem and shared_buffers (a restart).
  - id: status_query_slow
    messages: [get_postgresql_status, last_operation_failed, failed_failsafe_slots, running_query_failed]
    signs: ['due to statement timeout']
    rank: symptom
    says: 'Patroni''s own query took longer than its limit of 2 seconds: PostgreSQL is overloaded or blocked.'
    advice: 'Find what stalls the server on {member}: see `vmstat 1` and `iostat -x 1`, and the wait events in pg_stat_activity. Your own statement_timeout setting has no effect on this limit.'
    example: |
      2025-08-10 21:57:43,740 ERROR: get_postgresql_status
      Traceback (most recent call last):
      psycopg2.errors.QueryCanceled: canceling statement due to statement timeout
  - id: server_silent
    messages: [postgres_comm_error, early_postgres_comm_error, state_unknown_fallback, get_postgresql_status, last_operation_failed, failed_failsafe_slots, retry_connection_problems, running_query_failed]
    rank: symptom
    advice: Connect with `psql` on {member} as Patroni's superuser, at the address in postgresql.listen. PostgreSQL's log at this time shows whether it was restarting, refused the login or had no free connection; if it is silent, check load and disk.
  - id: checkpoint_failed
    messages: [checkpoint_exception]
    rank: symptom
    advice: Look in PostgreSQL's log at this time (the leader's, if pg_rewind was next) for a shutdown, a refused superuser login or a write error. The traceback's last line tells which.
  - id: start_failed
    messages: [failed_to_start, postmaster_not_running, removed_key_start_failed, restart_failed]
    rank: symptom
    breaks: server
    advice: Find the FATAL or PANIC line of this start in PostgreSQL's log on {member}, or in Patroni's journal if it came before the log was open. Usual reasons are a setting just changed, a faulty pg_hba.conf, a taken port or a full disk.
  - id: start_slow
    messages: [startup_timeout_no_failover, timed_out_start]
    rank: symptom
    breaks: server
    advice: 'Follow PostgreSQL''s log on {member}. If it still replays WAL, wait: a restart would begin that again. If it already accepts connections, check that `pg_isready` reaches it at postgresql.listen.'
  - id: leader_still_starting
    messages: [still_starting_up]
    rank: symptom
    advice: Wait while PostgreSQL's log on {member} shows recovery advancing. If it needs longer than the time left and this member should stay leader, raise primary_start_timeout with `patronictl edit-config`.
  - id: standby_still_starting
    messages: [still_starting_standby]
    rank: symptom
    advice: 'Wait while `ps -ef` shows the startup process moving through WAL files. If it stays on one, PostgreSQL''s log on {member} says why: usually WAL that is gone, a diverged timeline or no connection to the leader.'
  - id: crash_recovery
    messages: [crash_recovery_single_user, updated_lock_during_recovery]
    rank: symptom
    advice: 'Let the recovery finish: interrupting it begins it again. For what ended PostgreSQL uncleanly, read its log on {member} before this time, and `journalctl -k` or `last reboot`.'
  - id: crash_recovery_failed
    messages: [crash_recovery_finished]
    rank: symptom
    breaks: server
    advice: Read the FATAL or PANIC in Patroni's next "stderr=" line, and mend a full disk or a bad setting. If WAL or data is damaged, keep a copy of the data directory; this member then needs {new_data}.
  - id: crash_recovery_output
    messages: [tool_output]
    signs: ['stderr= … FATAL: | stderr= … PANIC: | ] FATAL: | ] PANIC:']
    rank: symptom
    says: PostgreSQL reported a fatal error during crash recovery or pg_rewind.
    advice: Mend what the quoted FATAL or PANIC names, such as a full disk, a setting or a login. If it tells of damaged WAL or data, keep a copy of the data directory; this member then needs {new_data}.
    example: '2025-08-10 21:57:43,740 INFO:  stderr=2025-08-10 21:57:43.700 UTC [77] PANIC:  could not locate a valid checkpoint record'
  - id: already_running
    messages: [already_running]
    rank: symptom
    advice: Find out what else starts PostgreSQL on {member}, usually the distribution's postgresql unit, and disable its automatic start. Patroni goes on with the running server.
  - id: startup_state_unknown
    messages: [isready_status]
    rank: symptom
    advice: 'Run `pg_isready -h HOST -p PORT` from postgresql.bin_dir as Patroni''s user. Exit code 3 means that it made no attempt: correct postgresql.listen, or give that user ID an entry in /etc/passwd.'
  - id: stop_hangs
    messages: [stop_failed, wait_backends_alive]
    rank: symptom
    advice: 'See which PostgreSQL processes remain with `ps -u postgres -o pid,stat,cmd`: state D means stalled storage; an archiver or WAL sender waits for its archive or consumer. Mend what they wait for.'
  - id: stop_forced
    messages: [stop_timeout_abort, sigkill_postmaster]
    rank: symptom
    advice: 'Expect crash recovery at the next start. PostgreSQL''s log on {member} shows what held up the shutdown: a long checkpoint, archive_command or a WAL sender. If it was merely slow, raise primary_stop_timeout.'
  - id: stop_single_user
    messages: [stop_signal_failed]
    signs: ['single-user server is running']
    says: PostgreSQL runs in single-user mode on this data directory, and Patroni does not interrupt that.
    advice: 'Look at the process with `ps -fp PID` and let it finish: it is crash recovery, or somebody''s `postgres --single` session.'
    example: '2025-08-10 21:57:43,740 WARNING: Cannot stop server; single-user server is running (PID: 4711)'
  - id: stop_not_permitted
    messages: [stop_signal_failed]
    advice: Run Patroni as the user that owns the postmaster (`ps -o user= -p PID`, with the PID from postmaster.pid). If it already does, look for a denial by SELinux or AppArmor.
  - id: left_running
    messages: [shutdown_failed]
    rank: symptom
    breaks: agent
    advice: 'Check at once with `pg_isready` whether PostgreSQL still takes connections on {member}, and keep clients away: another member may lead when the lock expires. Start Patroni again to get it under control; an armed watchdog resets the host.'
  - id: postmaster_unreadable
    messages: [postmaster_unverified]
    rank: symptom
    says: Patroni cannot inspect the process that postmaster.pid names, and may take a stranger for PostgreSQL.
    advice: Check with `ps -fp PID` that it is this member's postmaster. Run Patroni as the same user, with access to /proc/PID.
    example: '2025-08-10 21:57:43,740 WARNING: Failed to get CWD for PID=812: psutil.AccessDenied(pid=812)'
  - id: postmaster_children_unreadable
    messages: [postmaster_checks]
    signs: ['Failed to get a list of postmaster children']
    rank: symptom
    says: Patroni could not list PostgreSQL's processes while killing it, so some may be left.
    advice: Look for leftover processes with `ps -fu postgres`, and run Patroni as the user that owns them, with access to /proc.
    example: '2025-08-10 21:57:43,740 WARNING: Failed to get a list of postmaster children: (pid=812)'
  - id: pid_file_garbled
    messages: [postmaster_checks]
    signs: ['Garbage start time value']
    rank: symptom
    says: postmaster.pid is damaged, so Patroni cannot be sure that the process it names is PostgreSQL.
    advice: Check with `ps -fp PID` whether the PID in the file's first line is this member's postmaster, and check the volume for a full disk or a recent crash.
    example: '2025-08-10 21:57:43,740 WARNING: Garbage start time value in pid file: ''x'''
  - id: pid_file_stale
    signs: ['from postmaster.pid with executable file … does not look like postgres']
    rank: harmless
    says: postmaster.pid is left from an earlier run, and Patroni ignores it.
    example: '2025-08-10 21:57:43,740 INFO: Process 812 from postmaster.pid with executable file "/usr/bin/bash" does not look like postgres'

  # Callbacks and other programs
  - id: callback_failed
    messages: [callback_failed]
    rank: symptom
    advice: 'Correct the command in postgresql.callbacks: a full path, balanced quotes, executable by Patroni''s user. Then check that the virtual IP or DNS name that it manages points to the leader.'
  - id: before_stop_failed
    messages: [before_stop_exit]
    signs: ['exited with 1 | exited with 2 | exited with 3 | exited with 4 | exited with 5 | exited with 6 | exited with 7 | exited with 8 | exited with 9 | exited with -']
    rank: symptom
    says: The before_stop script failed; Patroni shuts PostgreSQL down all the same.
    advice: Read the output of the postgresql.before_stop script in Patroni's journal, and check what it left half done, such as a paused pooler.
    example: '2025-08-10 21:57:43,740 INFO: before_stop script `/etc/patroni/script.sh` exited with 1'
  - id: child_not_killable
    messages: [child_processes]
    signs: ['Failed to kill | Failed to suspend']
    says: Patroni may not signal a script that it started, so the next callback or task waits until it ends.
    advice: Let the script run as Patroni's user, with sudo only around single short commands; `ps -ef --forest` shows where it hangs.
    example: '2025-08-10 21:57:43,740 WARNING: Failed to kill the process: (pid=4711)'
  - id: child_cut_short
    messages: [child_processes]
    rank: symptom
    says: Patroni cut short, or waits for, a program that was still running when the next callback came or its task was cancelled.
    advice: 'Check, if it was a callback, that its work (a virtual IP, a DNS name) is complete. Make the scripts in postgresql.callbacks return quickly and safe to repeat: each new callback ends the one before.'
  - id: script_without_interpreter
    messages: [agent_files]
    signs: ['Exec format error']
    says: The system cannot run a script or program that Patroni is set to call.
    advice: Give the script a first line such as `#!/bin/sh`; if it is a binary, install the build for this CPU.
    example: |
      2025-08-10 21:57:43,740 ERROR: Failed to execute ['/etc/patroni/cb.sh', 'on_start', 'replica', 'shop']
      Traceback (most recent call last):
      OSError: [Errno 8] Exec format error: '/etc/patroni/cb.sh'
  - id: program_not_run
    messages: [agent_files]
    signs: ['Failed to execute | Exception when calling']
    rank: symptom
    says: Patroni could not run a script or one of PostgreSQL's programs.
    advice: Check that the named program exists and that Patroni's user may execute it. Give scripts by full path in patroni.yml; for PostgreSQL's programs, correct postgresql.bin_dir.
    example: '2025-08-10 21:57:43,740 ERROR: Failed to execute [''/etc/patroni/cb.sh'', ''on_start'', ''replica'', ''shop'']'
  - id: programs_missing
    messages: [program_missing]
    breaks: agent
    advice: Set postgresql.bin_dir in patroni.yml to the directory with pg_ctl of the data's major version, and start Patroni again.
  - id: version_unreadable
    signs: ['^Failed to get postgres version | ^Invalid PostgreSQL version']
    breaks: agent
    says: Patroni cannot tell PostgreSQL's version.
    advice: Run `postgres --version` from postgresql.bin_dir as Patroni's user and correct that setting if it fails; check too that PG_VERSION in the data directory holds just the major version.
    example: 'patroni.exceptions.PatroniException: Failed to get postgres version: [Errno 13] Permission denied: ''/opt/pg/bin/postgres'''

  # The data directory and the cluster's identity
  - id: data_dir_gone
    messages: [released_key_no_datadir, datadir_not_accessible]
    breaks: server
    advice: 'Check with `findmnt -T DATA_DIR` and `dmesg -T` that the volume of postgresql.data_dir is mounted and sound, and that Patroni''s user may enter it. Do so soon: Patroni fills an empty directory with a new copy.'
  - id: data_dir_empty_paused
    messages: [running_empty_datadir]
    breaks: server
    advice: Check that postgresql.data_dir is right and its volume is mounted. If it is meant to be empty, `patronictl resume` lets Patroni copy the leader's data into it.
  - id: system_id_unreadable
    messages: [datadir_invalid_sysid]
    breaks: server
    advice: 'Run `pg_controldata DATA_DIR` from postgresql.bin_dir as Patroni''s user: a wrong bin_dir or data_dir, or stray files such as lost+found, look the same as damage. If it is an unfinished copy, this member needs {new_data}.'
  - id: system_id_mismatch
    messages: [system_id_mismatch]
    breaks: agent
    advice: Compare `pg_controldata` on each member with the ID in `patronictl list` before you delete anything. Correct data_dir or scope if wrong. If only this member differs, it needs {new_data}; if all do (initdb, pg_upgrade), the record in the DCS is outdated.
  - id: system_id_mismatch_paused
    messages: [system_id_mismatch_paused, released_key_sysid]
    advice: Keep the cluster paused until `pg_controldata` and `patronictl list` show the same ID. After pg_upgrade, the initialize key in the DCS is the outdated one; otherwise check that the right volume is at postgresql.data_dir.
  - id: replica_started_first
    messages: [no_initialize_key, start_on_primary_first]
    breaks: agent
    advice: Start Patroni on the node whose PostgreSQL is primary first, then here. If it already runs there, give this member the same scope, namespace and DCS addresses.
  - id: name_taken
    messages: [name_conflict]
    breaks: agent
    advice: Give each member its own `name` in patroni.yml (or PATRONI_NAME). If the name is unique, see with `pgrep -af patroni` whether Patroni already runs on this host.
  - id: controldata_failed
    messages: [controldata_failed]
    rank: symptom
    advice: Run `pg_controldata DATA_DIR` from postgresql.bin_dir as Patroni's user. Correct bin_dir if the program is missing or of another major version; a missing global/pg_control means a wrong data_dir or an unfinished copy.
  - id: controldata_incomplete
    signs: ['is missing from pg_controldata output']
    says: Patroni cannot read from the control file which value of a setting this standby needs at least.
    advice: Run `pg_controldata DATA_DIR` as Patroni's user, and point postgresql.bin_dir to the major version that PG_VERSION names.
    example: '2025-08-10 21:57:43,740 WARNING: max_connections setting is missing from pg_controldata output'
  - id: pg_version_unreadable
    messages: [agent_files]
    signs: ['Failed to read PG_VERSION']
    rank: symptom
    says: Patroni cannot read the major version from the data directory.
    advice: Check that PG_VERSION in postgresql.data_dir is readable by Patroni's user and holds the same number as on the other members; an empty file points to an unfinished copy or a damaged disk.
    example: '2025-08-10 21:57:43,740 ERROR: Failed to read PG_VERSION from /var/lib/postgresql/data'
  - id: history_file_unreadable
    messages: [agent_files]
    signs: ['Failed to read and parse | Exception when parsing timeline history line']
    rank: symptom
    says: Patroni cannot read a timeline history file, from which it learns where timelines forked.
    advice: Compare the newest .history file in pg_wal on the leader with its copy on another member or in the archive, and put back a sound copy, owned by PostgreSQL's user, if it is missing or damaged.
    example: '2025-08-10 21:57:43,740 ERROR: Failed to read and parse (''/data/pg/pg_wal/00000005.history'',)'
  - id: history_key_garbled
    messages: [agent_files]
    signs: ['Failed to parse cluster history']
    says: The history key in the DCS is malformed, so Patroni does not know the cluster's newest timeline.
    advice: 'Compare `patronictl history` with the newest .history file in the leader''s pg_wal, and find what else writes that key: each entry must begin with a timeline number.'
    example: '2025-08-10 21:57:43,740 ERROR: Failed to parse cluster history from DCS: [[''x'']]'
  - id: data_dir_files
    messages: [agent_files, cache_not_saved]
    rank: symptom
    advice: Check that postgresql.data_dir exists, belongs to Patroni's user (`ls -ld`) and is on a writable volume with free space (`df -h`). While a member's data is being copied anew, the directory may be missing for a moment.
  - id: data_dir_not_removed
    messages: [could_not_remove]
    rank: symptom
    advice: Make postgresql.data_dir a directory inside the volume, not the mount point, and let Patroni's user own it and write to its parent.
  - id: disk_full
    messages: [no_space, tool_without_space]
    advice: Find the full volume with `df -h` and `df -i`, and enlarge it or remove old logs and dumps. Never delete files from pg_wal; if that is what grew, look for failing archiving or an inactive slot.
  - id: storage_fails
    messages: [io_error]
    advice: Check the volume of that path with `dmesg -T` and `findmnt -T PATH`, and repair the disk or mount. Until it is known to be sound, copy no data from this member over another's.
  - id: no_threads
    messages: [starved]
    signs: ['can''t start new thread']
    says: Patroni cannot start a thread, so its REST API or its tasks may hang.
    advice: Raise the service's limit of tasks (TasksMax, LimitNPROC or the pod's PID limit), which PostgreSQL's sessions count against too. With vm.overcommit_memory=2, compare Committed_AS with CommitLimit in /proc/meminfo.
    example: 'RuntimeError: can''t start new thread'
  - id: starved
    messages: [starved]
    rank: symptom
    advice: Compare Patroni's use with `cat /proc/PID/limits` and `free -m`, and raise the limit that it hit (MemoryMax, LimitNOFILE) or free memory. Then check that its REST API still answers.

  # Rewind
  - id: rewind_needs_hints
    messages: [rewind_output_error]
    signs: ['needs to use either data checksums']
    breaks: replication
    says: pg_rewind cannot work on data that was written without checksums and without wal_log_hints.
    advice: 'Turn wal_log_hints on with `patronictl edit-config` (it needs a restart) for the next time. It does not help afterwards: save what only this member has, as it needs {new_data}.'
    example: '2025-08-10 21:57:43,740 INFO:  stderr=pg_rewind: error: target server needs to use either data checksums or "wal_log_hints = on"'
  - id: rewind_lacks_wal
    messages: [rewind_output_error, rewind_output_diverged]
    signs: ['could not find previous WAL record']
    breaks: replication
    says: pg_rewind lacks this member's WAL back to the last checkpoint before the timelines forked.
    advice: Copy the missing WAL files from the archive into this member's pg_wal, or set restore_command; if they are gone, this member needs {new_data}. A higher wal_keep_size prevents it next time.
    remedies: [reinit_member]
    example: '2025-08-10 21:57:43,740 INFO:  stderr=pg_rewind: error: could not find previous WAL record at 0/3000060'
  - id: rewind_wal_not_archived
    messages: [rewind_fetch_failed]
    breaks: replication
    advice: Try restore_command for that segment as Patroni's user, and correct it if the archive has the file. If the file exists nowhere, this member needs {new_data}; a higher wal_keep_size prevents it next time.
  - id: rewind_failed
    messages: [pg_rewind_exit, rewind_failed_primary, early_rewind_failed]
    rank: symptom
    breaks: replication
    advice: 'Read pg_rewind''s reason in Patroni''s "stderr=" line on {member}: usually missing WAL, a refused login or a file that it may not write. If it had begun copying or the WAL is gone, save what only this member has; it needs {new_data}.'
  - id: rewind_error
    messages: [rewind_output_error]
    rank: symptom
    breaks: replication
    advice: 'Mend what pg_rewind names: its login on the leader (postgresql.authentication.rewind, pg_hba.conf), a file that it may not write, or WAL to fetch from the archive. If it had begun copying, this member needs {new_data}.'
  - id: rewind_needs_checkpoint
    messages: [rewind_leader_unusable]
    signs: ['has not run a checkpoint yet']
    rank: symptom
    says: pg_rewind must wait until its source has finished a checkpoint on the new timeline.
    advice: Run `CHECKPOINT` on the source server as a superuser, or wait for its next one; Patroni tries again by itself.
    example: '2025-08-10 21:57:43,740 WARNING: Can not use pg2 for rewind: leader has not run a checkpoint yet'
  - id: rewind_source_in_recovery
    messages: [rewind_leader_unusable]
    signs: ['is_in_recovery=true']
    rank: symptom
    says: The source for pg_rewind is still a standby.
    advice: Wait until the leader's promotion ends. In a standby cluster, make standby_cluster.host lead to the source cluster's primary.
    example: '2025-08-10 21:57:43,740 WARNING: Can not use pg2 for rewind: is_in_recovery=true'
  - id: rewind_waits
    messages: [rewind_wait_checkpoint, rewind_leader_in_recovery]
    rank: symptom
    advice: 'Wait: Patroni goes on when the leader has finished its promotion and a checkpoint. If that takes minutes, run `CHECKPOINT` on the leader, and read the logs of PostgreSQL and Patroni there.'
  - id: leader_replication_login
    messages: [rewind_check_failed]
    signs: ['via replication connection']
    rank: symptom
    says: Patroni cannot open a replication connection to the leader, so it cannot compare timelines.
    advice: Check that the leader runs, has a free WAL sender, and admits postgresql.authentication.replication from {member} with a replication line in pg_hba.conf; the traceback's last line tells which.
    example: '2025-08-10 21:57:43,740 ERROR: Exception when working with primary via replication connection'
  - id: rewind_source_unreachable
    messages: [rewind_primary_unreachable, rewind_leader_unusable, rewind_check_failed]
    rank: symptom
    advice: Connect with `psql` from {member} to the leader's postgresql.connect_address, database postgres, as the user for pg_rewind (by default the superuser). Mend the address, password or pg_hba.conf if that fails; Patroni tries again.
  - id: rewind_without_leader
    messages: [early_rewind_impossible]
    rank: symptom
    advice: 'Get a leader first: Patroni''s log on the other members says why none takes the lock. This member then goes on by itself.'
  - id: rewind_server_running
    messages: [rewind_still_running]
    rank: symptom
    advice: See with `ps -u postgres -o pid,stat,cmd` what keeps PostgreSQL from shutting down on {member}, and whether a service besides Patroni starts it. Patroni tries again once it is down.
  - id: local_replication_login
    messages: [local_timeline_failed]
    signs: ['from replication connection']
    rank: symptom
    says: Patroni cannot open a replication connection to its own PostgreSQL, so it cannot tell whether this member has diverged.
    advice: Add a replication line for localhost or the socket to {pg_hba}, and check the password in postgresql.authentication.replication. If the traceback says that the server is starting or stopping, just wait.
    example: '2025-08-10 21:57:43,740 ERROR: Can not fetch local timeline and lsn from replication connection'
  - id: local_timeline_unreadable
    messages: [local_timeline_failed]
    rank: symptom
    advice: Run `pg_controldata DATA_DIR` as Patroni's user, and point postgresql.bin_dir to the major version that PG_VERSION names.
  - id: waldump_failed
    messages: [rewind_waldump]
    rank: symptom
    advice: Check that postgresql.bin_dir has pg_waldump of the data's major version, and that the last checkpoint's WAL file is in pg_wal. If both hold, upgrade Patroni; meanwhile it may run pg_rewind without need.
  - id: postmaster_opts_unreadable
    messages: [rewind_files]
    signs: ['postmaster.opts']
    rank: symptom
    says: Patroni cannot read the options of PostgreSQL's last start, and runs crash recovery without them.
    advice: Check that postmaster.opts in the data directory is readable by Patroni's user. After a restore from a backup it is missing, which does no harm if the recovery succeeds.
    example: '2025-08-10 21:57:43,740 ERROR: Error when reading postmaster.opts'
  - id: rewind_files
    messages: [rewind_files]
    rank: symptom
    advice: Check with `ls -ld` that the named path exists and belongs to Patroni's user, and that the volume behind pg_wal is mounted and writable.
  - id: last_wal_not_archived
    messages: [archive_failed, archive_checkpoint_failed]
    rank: symptom
    advice: Keep a copy of the unarchived WAL from pg_wal, and read the output of archive_command in Patroni's journal just before. If the archive is left with a gap, take a new base backup once archiving works.
  - id: barman_upload_failed
    messages: [barman_archiving_failed]
    rank: symptom
    advice: Test the bucket, endpoint and credentials of archive_command with `barman-cloud-wal-archive --test` as PostgreSQL's user, and watch the free space of pg_wal until uploads work.
  - id: diverged_data_replaced
    messages: [reinit_diverged]
    rank: symptom
    breaks: replication
    advice: Let the copy finish (`patronictl list`); writes that only this member had are lost. To avoid a full copy next time, set postgresql.use_pg_rewind, which needs wal_log_hints or data checksums.
  - id: unrewound_data_replaced
    messages: [remove_datadir_rewind_failure, remove_datadir_diverged]
    rank: symptom
    breaks: replication
    advice: 'Let the new copy finish (`patronictl list`); writes that only this member had are lost. Patroni''s "stderr=" line just before says why pg_rewind failed: mend that for next time.'

  # Copying a member's data
  - id: copy_without_leader_failed
    messages: [failed_bootstrap_from]
    signs: ['(without leader)']
    rank: symptom
    breaks: replication
    says: There is no leader to copy from, and the restore from a backup failed.
    advice: 'Start the member that has the cluster''s data, if there is one. Otherwise the tool in create_replica_methods needs a backup; its output says what it lacks. No new cluster is made while the DCS has the initialize key of the old one.'
    example: '2025-08-10 21:57:43,740 ERROR: failed to bootstrap (without leader)'
  - id: copy_of_remote_failed
    messages: [failed_bootstrap_from]
    signs: ['from remote']
    rank: symptom
    breaks: replication
    says: The standby cluster could not copy its source's data.
    advice: Check host, port and create_replica_methods under standby_cluster, and that the source admits this cluster's replication user and password in its pg_hba.conf. The tool's own error is in Patroni's journal just before.
    example: '2025-08-10 21:57:43,740 ERROR: failed to bootstrap clone from remote member postgresql://10.0.0.5:5432'
  - id: copy_failed
    messages: [failed_bootstrap_from_leader, failed_bootstrap_from, early_bootstrap_from_leader_failed, basebackup_error, basebackup_retry, basebackup_output_error]
    rank: symptom
    breaks: replication
    advice: Find the error of pg_basebackup or the restore tool in Patroni's journal or stderr. Usual reasons are the source's pg_hba.conf, the replication password, its postgresql.connect_address, or no space here. Patroni tries again.
  - id: copy_tool_not_run
    messages: [basebackup_exception]
    rank: symptom
    breaks: replication
    advice: 'Check that Patroni''s user can run the tool: pg_basebackup from postgresql.bin_dir, or wal-e and envdir from the service''s PATH. If the line says "cancelled", Patroni itself ended the copy.'
  - id: copy_method_failed
    messages: [create_replica_method_error]
    rank: symptom
    advice: Read the output of that method's command in Patroni's journal just before; check that a backup exists, and set no_params if the tool rejects --scope or --datadir. List basebackup last in create_replica_methods as a fallback.
  - id: basebackup_compression
    messages: [config_other]
    signs: ['compress option for basebackup']
    says: Patroni ignores the compress option of pg_basebackup because it is not server-side.
    advice: Set compress under postgresql.basebackup to a value such as server-gzip or server-zstd, or remove it.
    example: '2025-08-10 21:57:43,740 ERROR: compress option for basebackup must use server-side compression (e.g., server-gzip, server-zstd). Client-side compression is not allowed.'
  - id: tool_option_ignored
    messages: [tool_option_ignored]
    rank: symptom
    advice: 'Correct or remove the option under bootstrap.initdb, postgresql.basebackup or postgresql.rewind. Each entry is a name, or one `name: value` with a string as its value.'
  - id: initdb_options
    signs: ['option for initdb is not allowed | ^Error when parsing initdb | ^initdb options must be list']
    breaks: agent
    says: The cluster cannot be initialised because bootstrap.initdb is malformed or has an option that Patroni reserves.
    advice: 'Write bootstrap.initdb as a list of flags and single `name: "value"` pairs, with numbers in quotes and without pgdata, pwfile, nosync, sync-only or version; then start Patroni again.'
    example: 'Exception: pgdata option for initdb is not allowed'
  - id: tool_option_reserved
    signs: ['option for basebackup is not allowed | option for rewind is not allowed']
    says: Patroni ignores an option for pg_basebackup or pg_rewind that it sets itself or cannot work with.
    advice: Remove the named option from postgresql.basebackup or postgresql.rewind, and reload Patroni.
    example: '2025-08-10 21:57:43,740 ERROR: wal-method option for basebackup is not allowed'
  - id: tool_option_malformed
    signs: ['^Error when parsing basebackup | ^Error when parsing rewind | ^basebackup options must be list | ^rewind options must be list']
    says: Patroni cannot read the options for pg_basebackup or pg_rewind.
    advice: 'Write postgresql.basebackup or postgresql.rewind as a list of flags and single `name: "value"` pairs, with numbers in quotes, and reload Patroni.'
    example: '2025-08-10 21:57:43,740 ERROR: basebackup options must be list or dict'

  # Bootstrap of a cluster
  - id: no_leader_to_copy
    messages: [waiting_for_leader_bootstrap]
    rank: symptom
    advice: Start the member that has the data, or mount this one's volume, if `patronictl list` shows no leader. A new cluster needs a bootstrap section, no nofailover tag, and a scope for which the DCS holds no initialize key of an earlier cluster.
  - id: initialize_lock_taken
    messages: [failed_initialize_lock]
    rank: symptom
    advice: Wait for the member that initialises the cluster (`patronictl list`). If none does and the line repeats, give Patroni write permission in the DCS for its namespace and scope.
  - id: post_bootstrap_script
    messages: [custom_bootstrap_failed]
    signs: ['post_init script']
    breaks: agent
    says: The script that runs after initdb failed, so Patroni gives up the new cluster and exits.
    advice: Make the script in bootstrap.post_bootstrap (or post_init) executable and let it exit with 0; it gets a connection string as its argument, and its output is in Patroni's journal. Then start Patroni again.
    example: '2025-08-10 21:57:43,740 ERROR: post_init script /etc/patroni/init.sh returned non-zero code 1'
  - id: bootstrap_command
    messages: [custom_bootstrap_failed]
    signs: ['Exception during custom bootstrap']
    rank: symptom
    breaks: agent
    says: Patroni could not run the custom bootstrap method.
    advice: Give the section that bootstrap.method names a `command` with a full path that Patroni's user may execute, then start Patroni again.
    example: '2025-08-10 21:57:43,740 ERROR: Exception during custom bootstrap'
  - id: bootstrap_roles
    messages: [custom_bootstrap_failed]
    rank: symptom
    breaks: agent
    says: Patroni could not set up the new cluster's roles or finish its configuration, and gives the cluster up.
    advice: Check that pg_hba admits the superuser locally, and that postgresql.authentication has a username for superuser and replication. The traceback's last line names the login or statement that failed.
  - id: bootstrap_failed
    messages: [failed_bootstrap_cluster, failed_bootstrap_cluster_raw, removing_initialize_key, early_initialize_failed, exception_in_bootstrap]
    rank: symptom
    breaks: agent
    advice: Find the first error of initdb, the bootstrap script or PostgreSQL in Patroni's journal on {member}, or in the log inside the renamed data directory. Usual reasons are bin_dir, the owner of data_dir, a locale or a setting; then start Patroni again.
  - id: bootstrap_users_deprecated
    messages: [config_other]
    signs: ['User creation via']
    rank: harmless
    says: bootstrap.users still works in this version, but no longer in Patroni 4.
    example: '2025-08-10 21:57:43,740 WARNING: User creation via "bootstrap.users" will be removed in v4.0.0'
  - id: bootstrap_users_ignored
    messages: [config_other]
    signs: ['User creation is not']
    says: Patroni 4 ignores bootstrap.users, so these roles were not created.
    advice: Create the roles on the leader with `CREATE ROLE`, and move them from bootstrap.users to a bootstrap.post_bootstrap script for future clusters.
    example: '2025-08-10 21:57:43,740 ERROR: User creation is not be supported starting from v4.0.0. Please use "bootstrap.post_bootstrap" script to create users.'
  - id: standby_cluster_leaderless
    messages: [trying_follow_remote]
    rank: symptom
    advice: See with `patronictl list` that a standby leader appears. If none does, check that standby_cluster.host is reachable, and in PostgreSQL's log on {member} why it does not finish starting.

  # Synchronous replication
  - id: no_sync_standby
    messages: [sync_no_standbys, sync_none_connected, sync_placeholder, sync_factor_low]
    rank: symptom
    advice: Get a replica without the nosync tag streaming again (`patronictl list`; its PostgreSQL log says why it does not). If none can, see `failscope explain disable_strict_mode`.
  - id: no_sync_standby_in_site
    messages: [sync_none_in_site, sync_wrong_site]
    rank: symptom
    advice: Get a replica streaming in a site that synchronous_cross_site allows (`patronictl list`). If none can, set it to prefer_local or prefer_remote with `patronictl edit-config`; commits may then be confirmed in any site.
  - id: sync_site_mode_invalid
    messages: [sync_site_mode_invalid]
    severity: warning
    advice: Set synchronous_cross_site to any, balanced, local_only, remote_only, prefer_local or prefer_remote with `patronictl edit-config`.
  - id: sync_not_verified
    messages: [sync_not_verified]
    rank: symptom
    advice: 'Leave it if it comes once: Patroni tries again. If it repeats, look in PostgreSQL''s log on {member} for slow checkpoints or a refused login of Patroni''s superuser, and see with `patronictl list` whether there is a Sync Standby.'
  - id: sync_key_not_written
    messages: [sync_key_other, sync_update_failed]
    rank: symptom
    advice: Look for errors of the DCS just before it; the leader tries again in its next cycle. If it repeats without them, check with `patronictl list` that one member leads, and that no two members share a name.
  - id: sync_standby_not_released
    messages: [sync_update_failed]
    signs: ['skipping synchronous standby disable']
    rank: symptom
    says: This standby could not reach the DCS to give up its synchronous role before stopping, so commits may wait for a while.
    advice: Check with `patronictl list` that the leader has picked another synchronous standby, and restore the access of {member} to the DCS.
    example: '2025-08-10 21:57:43,740 WARNING: Updating member state failed, skipping synchronous standby disable'
  - id: sync_state_differs
    messages: [sync_inconsistent]
    rank: symptom
    advice: 'Leave it if it comes once after a restart or change of leader. If it repeats, look for synchronous_standby_names in postgresql.auto.conf on the leader and reset it: in synchronous mode only Patroni may set it.'
  - id: sync_names_unparsable
    messages: [sync_names_unparsed]
    says: Patroni cannot parse synchronous_standby_names and treats it as empty.
    advice: 'Find where it is set with `SELECT sourcefile FROM pg_settings WHERE name = ''synchronous_standby_names''`, and remove a value set by hand: in synchronous mode Patroni writes it.'
    example: '2025-08-10 21:57:43,740 WARNING: Unparsable synchronous_standby_names value ''pg2,'': Unexpected token comma '','' at 3'
  - id: quorum_state_differs
    messages: [quorum_inconsistent]
    rank: symptom
    says: The quorum recorded in the DCS does not fit synchronous_standby_names.
    advice: Compare `SHOW synchronous_standby_names` on the leader with `patronictl list`; Patroni normally aligns them in one cycle. If the line repeats, remove any value set with ALTER SYSTEM, and upgrade Patroni.
    example: '2025-08-10 21:57:43,740 WARNING: Mismatched sets: voter only={''pg2''} sync only={''pg3''}'

  # Replication slots
  - id: slot_invalidated
    messages: [slot_lost_wal]
    advice: 'Check the slot''s consumer: a standby catches up only if the archive has the missing WAL, otherwise it needs new data (`failscope explain reinit_member`), as a logical subscriber does. Raise max_slot_wal_keep_size if the disk allows.'
  - id: slot_unknown_dropped
    messages: [slot_dropped, slot_try_drop]
    signs: ['unknown replication slot']
    rank: symptom
    severity: info
    says: Patroni drops a slot that belongs to no present member and is not in its configuration.
    advice: Leave it if the slot has the name of a member. If a backup tool or subscriber needs it, add it to `ignore_slots` or {slots} with `patronictl edit-config`, then set that consumer up anew.
    example: '2025-08-10 21:57:43,740 INFO: Dropped unknown replication slot ''debezium'''
  - id: slot_not_dropped
    messages: [slot_drop_active, slot_drop_failed]
    rank: symptom
    advice: See who uses it with `SELECT slot_name, active_pid FROM pg_replication_slots`. If it is wanted, add it to `ignore_slots` or {slots} with `patronictl edit-config`, or Patroni drops it once idle; if it is a member's, check that Patroni runs there.
  - id: slots_exhausted
    messages: [slot_create_failed]
    signs: ['all replication slots are in use']
    says: Patroni cannot create a slot because max_replication_slots is used up.
    advice: Raise max_replication_slots with `patronictl edit-config`; it takes effect when each member's PostgreSQL is restarted.
    example: |
      2025-08-10 21:57:43,740 ERROR: Failed to create physical replication slot 'pg2'
      Traceback (most recent call last):
      psycopg2.errors.ConfigurationLimitExceeded: all replication slots are in use
  - id: slot_needs_logical
    messages: [slot_create_failed]
    signs: ['logical decoding requires']
    says: A permanent logical slot is configured, but wal_level is not logical.
    advice: Set wal_level to logical with `patronictl edit-config`; it takes effect when each member's PostgreSQL is restarted.
    example: '2025-08-10 21:57:43,740 ERROR: Failed to create logical replication slot ''app'' plugin=''pgoutput'': ObjectNotInPrerequisiteState(''logical decoding requires wal_level >= logical\n'')'
  - id: slot_plugin_missing
    messages: [slot_create_failed]
    signs: ['could not access file']
    says: The output plugin of a permanent logical slot is not installed.
    advice: Install the plugin for this PostgreSQL version on every member, or correct its name under {slots} with `patronictl edit-config`.
    example: '2025-08-10 21:57:43,740 ERROR: Failed to create logical replication slot ''app'' plugin=''wal2json'': UndefinedFile(''could not access file "wal2json": No such file or directory\n'')'
  - id: slot_not_created
    messages: [slot_create_failed]
    rank: symptom
    advice: Compare the rows of pg_replication_slots with max_replication_slots; a logical slot also needs wal_level logical and its plugin. PostgreSQL's log on {member} has the exact error, and Patroni tries again in each cycle.
  - id: slot_expired
    messages: [slot_member_expired]
    rank: symptom
    advice: 'Bring the absent member back soon: once its WAL is recycled, that standby needs the archive or new data (`failscope explain reinit_member`). For longer absences, raise member_slots_ttl with `patronictl edit-config` if the disk allows.'
  - id: slot_xmin_reset
    messages: [slot_dropping_foreign]
    signs: ['because of its xmin value']
    rank: harmless
    says: Patroni recreates an unused slot so that it does not hold back vacuum, as is usual after a change of leader.
    example: '2025-08-10 21:57:43,740 WARNING: Dropping physical replication slot pg2 because of its xmin value 741'
  - id: slot_made_by_others
    messages: [slot_dropping_foreign]
    advice: Find the script or tool that creates a slot of this name without reserving WAL, and leave the creation to Patroni, which now recreates the slot.
  - id: slot_missing_on_primary
    messages: [slot_missing_on_primary]
    rank: symptom
    advice: Check that postgresql.use_slots is on, and look for "Failed to create physical replication slot" in Patroni's log on the leader. Until the slot exists, this member's logical slots are not safe for a failover.
  - id: slot_name_shared
    messages: [slot_name_shared]
    advice: Change `name` in patroni.yml on one of these members, so that the names differ within 63 characters in more than case, dashes, dots and underscores.
  - id: slot_name_invalid
    messages: [slot_config]
    signs: ['Invalid permanent replication slot name | Slot name may only contain']
    says: Patroni does not create a permanent slot because its name is invalid.
    advice: Rename it under {slots} with `patronictl edit-config`, using only a-z, 0-9 and underscores, at most 63 characters.
    example: '2025-08-10 21:57:43,740 ERROR: Invalid permanent replication slot name ''App-Slot'''
  - id: slot_named_as_member
    messages: [slot_config]
    signs: ['is conflicting with']
    says: A permanent logical slot has the name of a member's physical slot, and is not created.
    advice: Give the logical slot a name that no member has, under {slots} in `patronictl edit-config` and in its consumer.
    example: '2025-08-10 21:57:43,740 ERROR: Permanent logical replication slot {''pg2'': {''database'': ''shop'', ''plugin'': ''pgoutput''}} is conflicting with physical replication slot for cluster member'
  - id: slot_needs_newer_server
    messages: [slot_config]
    signs: ['only starting from PostgreSQL 11']
    says: Patroni does not create permanent logical slots before PostgreSQL 11.
    advice: Upgrade PostgreSQL, or move these slots from slots to ignore_slots with `patronictl edit-config` and create them yourself; they then do not survive a failover.
    example: '2025-08-10 21:57:43,740 ERROR: Permanent logical replication slots supported by Patroni only starting from PostgreSQL 11. Following slots will not be created: [''app''].'
  - id: slot_definition
    messages: [slot_config]
    advice: 'Correct the entry under {slots} with `patronictl edit-config`: it needs `type: physical`, or `type: logical` with both database and plugin.'
  - id: slots_unsafe
    messages: [slots_unsafe_after_promote]
    advice: Check that each listed slot's consumer decodes from the new primary without errors, and compare its data; one that fails or has gaps needs a new snapshot. Before a planned change of leader, wait for "is safe to be used after a failover".
  - id: slot_feedback_off
    messages: [slot_feedback]
    advice: Run `ALTER SYSTEM RESET hot_standby_feedback` and `SELECT pg_reload_conf()` on {member}, so that the value that Patroni sets applies.
  - id: slot_definition_differs
    messages: [slot_errors]
    signs: ['Will not copy the logical slot']
    says: A logical slot on the primary differs from its configuration, so this replica gets no copy of it.
    advice: Make database and plugin under {slots} agree with pg_replication_slots on the primary, using `patronictl edit-config`.
    example: '2025-08-10 21:57:43,740 WARNING: Will not copy the logical slot "app" due to the configuration mismatch: configuration={''plugin'': ''wal2json''}, slot on the primary={''plugin'': ''pgoutput''}'
  - id: slot_source_unreadable
    messages: [slot_errors]
    signs: ['Failed to copy logical slots | physical slot on the primary']
    rank: symptom
    says: This replica cannot read the slots on the primary, so its logical slots are not ready for a failover.
    advice: Check that the user for pg_rewind (by default the superuser) can log in to the leader from {member}, and has EXECUTE on pg_read_binary_file there.
    example: '2025-08-10 21:57:43,740 ERROR: Failed to copy logical slots from the pg1 via postgresql connection: OperationalError()'
  - id: slot_not_advanced
    messages: [slot_errors]
    signs: ['Failed to advance | Error while advancing']
    rank: symptom
    says: Patroni could not move this member's copy of a slot forward; while that lasts, the slot holds back WAL.
    advice: 'Look at active, wal_status and restart_lsn in pg_replication_slots on {member} if it repeats: no consumer may use the copy, and a logical slot needs hot_standby_feedback. Patroni retries, and copies an invalidated logical slot anew.'
    example: '2025-08-10 21:57:43,740 ERROR: Failed to advance logical replication slot ''app'': ObjectInUse(''replication slot "app" is active for PID 812\n'')'
  - id: slots_not_managed
    messages: [slot_errors]
    rank: symptom
    advice: Find the failed statement or login in PostgreSQL's log on {member} at this time; during a restart it needs nothing. If it repeats, check that each database under slots in `patronictl show-config` exists and admits Patroni's superuser.

  # The watchdog
  - id: watchdog_busy
    messages: [watchdog_could_not_activate]
    signs: ['Device or resource busy']
    says: Another process holds the watchdog device.
    advice: Find the holder with `fuser -v /dev/watchdog*`; if it is systemd, unset RuntimeWatchdogSec. Or give Patroni a device of its own in watchdog.device.
    example: '2025-08-10 21:57:43,740 WARNING: Could not activate Linux watchdog device: Can''t open watchdog device: [Errno 16] Device or resource busy: ''/dev/watchdog'''
  - id: watchdog_denied
    messages: [watchdog_could_not_activate]
    signs: ['Permission denied | Operation not permitted']
    says: 'Patroni''s user may not open the watchdog device: the member leads without one, or not at all if watchdog.mode is required.'
    advice: Run `chown postgres /dev/watchdog`, and add a udev rule so that it survives a reboot; a container needs the device passed in. If no watchdog is wanted, set watchdog.mode to off.
    example: '2025-08-10 21:57:43,740 WARNING: Could not activate Linux watchdog device: Can''t open watchdog device: [Errno 13] Permission denied: ''/dev/watchdog'''
  - id: watchdog_timeout_refused
    messages: [watchdog_could_not_activate, watchdog_required_failed, watchdog_keepalive_error]
    signs: ['Could not set timeout | Invalid timeout | Setting timeout is not supported | a safe watchdog timeout']
    says: 'The watchdog device does not take the timeout that Patroni needs: ttl minus watchdog.safety_margin.'
    advice: Choose ttl and watchdog.safety_margin so that the device supports their difference, or load softdog and point watchdog.device to it.
    example: '2025-08-10 21:57:43,740 ERROR: Configuration requires watchdog, but a safe watchdog timeout 25 could not be configured. Watchdog timeout is 60.'
  - id: watchdog_unsupported
    messages: [watchdog_required_failed]
    signs: ['not supported on this platform']
    breaks: agent
    says: Patroni exits because a watchdog is required and it has no driver for one here.
    advice: 'Set watchdog.mode to automatic or off in patroni.yml: Patroni supports watchdogs only on Linux. On Linux, remove watchdog.driver.'
    example: '2025-08-10 21:57:43,740 ERROR: Configuration requires a watchdog, but watchdog is not supported on this platform.'
  - id: watchdog_unusable
    messages: [watchdog_could_not_activate]
    advice: Point watchdog.device to a real watchdog (`modprobe softdog` provides one) that Patroni's user may write, or set watchdog.mode to off.
  - id: watchdog_required
    messages: [watchdog_required_failed, watchdog_unusable, watchdog_demoting, watchdog_not_promoting]
    advice: Run `modprobe softdog` and `chown postgres /dev/watchdog` on {member}, and make both survive a reboot. If it may lead without that protection, set watchdog.mode to automatic.
  - id: watchdog_required_at_bootstrap
    messages: [cancelling_bootstrap]
    breaks: agent
    advice: Run `modprobe softdog` and `chown postgres /dev/watchdog`, or set watchdog.mode to automatic; then start Patroni again.
  - id: candidate_without_watchdog
    messages: [member_no_watchdog]
    advice: Run `modprobe softdog` and `chown postgres /dev/watchdog` on the named member, or choose another candidate.
  - id: watchdog_write_failed
    messages: [watchdog_keepalive_error]
    rank: symptom
    advice: Expect a reset of this host, and check with `patronictl list` that a replica could take over. Look for the driver's error in `dmesg -T`, and check that watchdog.device still exists.
  - id: watchdog_nowayout
    messages: [watchdog_cannot_disable]
    says: 'This watchdog cannot be switched off: it resets the host once this member ceases to lead.'
    advice: Expect a reset after a demotion, a pause or Patroni's exit. To avoid it in future, use a driver that can be disarmed, such as softdog with nowayout=0.
  - id: watchdog_too_slow
    messages: [watchdog_unsafe_ttl]
    advice: Raise ttl with `patronictl edit-config` to at least the device's timeout plus watchdog.safety_margin, or use a driver whose timeout can be set, such as softdog.
  - id: watchdog_mode_unknown
    messages: [watchdog_timing]
    signs: ['not recognized, disabling watchdog']
    says: watchdog.mode has an unknown value, so Patroni runs without a watchdog.
    advice: Set watchdog.mode in patroni.yml to off, automatic or required, and reload Patroni.
    example: '2025-08-10 21:57:43,740 WARNING: Watchdog mode true not recognized, disabling watchdog'
  - id: watchdog_too_fast
    messages: [watchdog_timing]
    says: The watchdog's timeout is shorter than one cycle of Patroni, so it cannot be used.
    advice: 'Raise ttl with `patronictl edit-config`: ttl should be at least twice loop_wait, and the watchdog''s timeout (ttl minus watchdog.safety_margin) well above loop_wait.'

  # Settings
  - id: timeouts_do_not_fit
    messages: [ttl_rule]
    advice: Raise ttl with `patronictl edit-config` until loop_wait + 2 * retry_timeout is at most ttl; the defaults are 10, 10 and 30.
  - id: timeout_too_small
    messages: [config_adjusted]
    signs: ['can''t be smaller than']
    says: One of Patroni's timeouts is below its minimum, so Patroni uses the minimum.
    advice: Set ttl to at least 20, retry_timeout to at least 3 and loop_wait to at least 1 with `patronictl edit-config`.
    example: '2025-08-10 21:57:43,740 WARNING: ttl=10 can''t be smaller than 20, adjusting...'
  - id: parameter_derived
    messages: [config_adjusted]
    signs: ['parameter listen_addresses= | parameter port= | parameter cluster_name=']
    says: Patroni ignores listen_addresses, port and cluster_name among the parameters; it derives them from its own settings.
    advice: Remove the parameter with `patronictl edit-config`. Address and port belong in postgresql.listen in patroni.yml; cluster_name comes from scope.
    example: '2025-08-10 21:57:43,740 WARNING: postgresql parameter listen_addresses=* failed validation, defaulting to None'
  - id: parameter_defaulted
    messages: [config_adjusted]
    signs: ['failed validation, defaulting to']
    says: Patroni does not accept this value for a setting that replication depends on, and uses its default.
    advice: 'Give the named setting a valid value with `patronictl edit-config`: hot_standby on, wal_level replica or logical, and at least max_connections 25, max_wal_senders 3, max_replication_slots 4, max_worker_processes 2, max_locks_per_transaction 32, wal_keep_size 16MB.'
    example: '2025-08-10 21:57:43,740 WARNING: postgresql parameter max_connections=10 failed validation, defaulting to 100'
  - id: parameter_out_of_range
    messages: [config_adjusted]
    advice: Give the parameter a value between min_val and max_val of pg_settings, with its unit, in `patronictl edit-config` or patroni.yml; until then the limit in this line applies.
  - id: parameter_unknown
    messages: [config_invalid_param]
    advice: Correct the name or remove the parameter, in `patronictl edit-config` or patroni.yml. If pg_settings does list it, upgrade Patroni to a release that knows this PostgreSQL version.
  - id: parameter_value_invalid
    messages: [config_invalid_value]
    advice: Give the parameter a value of the type and unit that pg_settings shows, in `patronictl edit-config` or patroni.yml; units are case-sensitive (kB, MB, GB). Until then it is left out.
  - id: parameter_removed
    messages: [config_other]
    signs: ['Removing invalid parameter']
    says: Patroni ignores a parameter whose name or value this PostgreSQL does not know.
    advice: Compare its name and value with pg_settings, and correct or remove it under postgresql.parameters, in `patronictl edit-config` or patroni.yml.
    example: '2025-08-10 21:57:43,740 WARNING: Removing invalid parameter `foo` from postgresql.parameters'
  - id: parameter_not_per_role
    messages: [role_parameter_ignored]
    says: Patroni ignores a per-role value for a parameter that must not change with the role.
    advice: Remove it from parameters_primary, parameters_replica or parameters_standby_leader, and set it for all members under postgresql.parameters with `patronictl edit-config`.
    example: '2025-08-10 21:57:43,740 WARNING: Role-based config attempted to override protected parameter ''max_connections'', ignoring'
  - id: parameter_changed_outside
    messages: [reloading_config]
    signs: ['bypassing Patroni config']
    says: A setting that needs a restart was changed outside Patroni, so the member shows "Pending restart".
    advice: Find it in pg_file_settings, usually in postgresql.auto.conf. Undo it with `ALTER SYSTEM RESET NAME` and, if the value is wanted, set it with `patronictl edit-config`.
    example: '2025-08-10 21:57:43,740 INFO: PostgreSQL configuration parameters requiring restart (shared_buffers) seem to be changed bypassing Patroni config. Setting ''Pending restart'' flag'
  - id: parameter_kept_higher
    messages: [controldata_value_used]
    rank: symptom
    advice: Set the higher value with `patronictl edit-config` if the lower one is a mistake. If it is intended, it applies here only after the primary has been restarted with it, and then this replica.
  - id: tags_conflict
    messages: [config_other]
    signs: ['Conflicting configuration between']
    says: Two tags contradict each other; nofailover or nosync wins over the priority.
    advice: Keep only one of the two named tags in patroni.yml on {member}, and reload Patroni.
    example: '2025-08-10 21:57:43,740 WARNING: Conflicting configuration between nofailover: True and failover_priority: 1. Defaulting to nofailover: True'
  - id: auto_conf_not_cleaned
    messages: [config_other]
    signs: ['Failed to remove some unwanted parameters']
    rank: symptom
    says: Patroni could not take recovery settings out of postgresql.auto.conf, where they override its own.
    advice: Make postgresql.auto.conf writable for Patroni's user, check the volume's free space, and remove primary_conninfo and other recovery settings from the file.
    example: '2025-08-10 21:57:43,740 ERROR: Failed to remove some unwanted parameters from /data/pg/postgresql.auto.conf'
  - id: validator_file_broken
    signs: ['^Faced an issue while parsing a validator | ^Unexpected issue while reading parameters file']
    says: Patroni cannot use one of the files that describe PostgreSQL's parameters.
    advice: Correct the YAML file that was added to patroni/postgresql/available_parameters and make it readable; if none was added, reinstall Patroni's package.
    example: '2025-08-10 21:57:43,740 WARNING: Unexpected issue while reading parameters file `/opt/patroni/postgresql/available_parameters/1_own.yml`: `mapping values are not allowed here`.'
  - id: validator_file_skipped
    messages: [config_other]
    signs: ['Ignored a non-YAML file']
    rank: harmless
    says: Patroni skipped a file that does not describe parameters.
    example: '2025-08-10 21:57:43,740 INFO: Ignored a non-YAML file found under `available_parameters` directory: `README`.'
  - id: server_tokens_unknown
    messages: [config_other]
    signs: ['restapi.server_tokens is set']
    says: restapi.server_tokens has an unknown value, so the Server header stays as it is.
    advice: Set restapi.server_tokens to Minimal or ProductOnly, or remove it, and reload Patroni.
    example: '2025-08-10 21:57:43,740 WARNING: restapi.server_tokens is set to "off". Patroni will not modify the Server header. Valid values are: "Minimal", "ProductOnly".'
  - id: thread_settings
    messages: [config_other, agent_settings]
    signs: ['Failed to parse thread_ | Failed to parse restapi.thread_ | Failed to set threading.stack_size']
    says: Patroni cannot use a setting for its threads and keeps the default.
    advice: Set thread_pool_size to a whole number of at least 5, and thread_stack_size to a multiple of 64kB such as 512kB, or remove the one that the line names from patroni.yml.
    example: '2025-08-10 21:57:43,740 WARNING: Failed to parse thread_pool_size value "many": ValueError()'
  - id: setting_other
    messages: [config_other]
    rank: symptom
    advice: Run `patroni --validate-config FILE`, correct the setting that the line names, and reload Patroni.
  - id: systemd_module_missing
    messages: [agent_settings]
    signs: ['python-systemd']
    says: Patroni cannot tell systemd that it is ready, so a unit of Type=notify times out.
    advice: Install Python's systemd module (python3-systemd) for the Python that runs Patroni, or set Type=simple in the unit.
    example: '2025-08-10 21:57:43,740 WARNING: Running under systemd but python-systemd package is not installed'
  - id: reload_failed
    messages: [failed_reload_config]
    rank: symptom
    says: Patroni could not apply its configuration; only a part of the changes may be in effect.
    advice: Check the file with `patroni --validate-config FILE` and the last change in `patronictl show-config`; the traceback's last line names the value or file at fault. Then reload Patroni again.
  - id: reload_file_unusable
    risk: configuration
    messages: [config_exceptions]
    signs: ['Exception when reloading local configuration']
    rank: symptom
    says: Patroni could not read its changed configuration file and keeps the old settings.
    advice: Make the file valid YAML that Patroni's user can read (`patroni --validate-config FILE`), then reload again. Do so before Patroni's next start, which would fail.
    example: '2025-08-10 21:57:43,740 ERROR: Exception when reloading local configuration from /etc/patroni/patroni.yml'
  - id: dynamic_config_invalid
    messages: [config_exceptions]
    signs: ['Exception when setting dynamic_configuration']
    says: Patroni cannot apply the cluster's configuration from the DCS and keeps the previous one.
    advice: 'Correct the last change with `patronictl edit-config`: ttl, loop_wait and retry_timeout must be plain numbers, and postgresql and its parameters must be mappings.'
    example: '2025-08-10 21:57:43,740 ERROR: Exception when setting dynamic_configuration'
  - id: dynamic_copy_unreadable
    messages: [config_exceptions]
    signs: ['Exception when loading file']
    rank: symptom
    says: Patroni cannot read its local copy of the cluster's configuration, which it needs only if the DCS has lost its own.
    advice: Check that `patronictl show-config` is complete, and that patroni.dynamic.json belongs to Patroni's user on a volume with free space; Patroni then writes it anew.
    example: '2025-08-10 21:57:43,740 ERROR: Exception when loading file: /data/pg/patroni.dynamic.json'
  - id: environment_unparsable
    messages: [config_exceptions]
    signs: ['Exception when parsing dict | Exception when parsing list']
    says: Patroni ignores a PATRONI_ environment variable that is no valid YAML list or mapping.
    advice: 'Correct the quoting of the variable that has this value: a list reads `''a:1'',''b:2''` and a mapping `{key: value}`. It takes effect at Patroni''s next start.'
    example: '2025-08-10 21:57:43,740 ERROR: Exception when parsing list ''host1:2379,host2:2379'
  - id: config_copies_failed
    messages: [config_exceptions]
    signs: ['unable to create backup copies | unable to restore configuration']
    rank: symptom
    says: Patroni could not copy PostgreSQL's configuration files to or from their .backup copies in the data directory.
    advice: Let Patroni's user read and write the .conf and .backup files in postgresql.config_dir and the data directory, and check the free space there; the traceback names the file.
    example: '2025-08-10 21:57:43,740 ERROR: unable to create backup copies of configuration files'
  - id: config_not_mapping
    messages: [config_exceptions]
    says: Patroni's configuration path is no file or directory, or a file there is empty or no YAML mapping.
    advice: 'Give Patroni the path of a YAML file with `key: value` settings; in a directory, every .yml and .yaml file must be one. Check it with `patroni --validate-config PATH`.'
  - id: config_not_yaml
    messages: [config_syntax]
    breaks: agent
    says: 'Patroni''s configuration is no valid YAML: a start fails, and a reload has no effect.'
    advice: Correct the indentation, tab or quoting at the line and column that the error names, and check the file with `patroni --validate-config FILE`.
  - id: parameters_not_mapping
    messages: [config_unreadable]
    signs: ['postgresql.parameters is not a dictionary']
    breaks: agent
    says: Patroni exits because postgresql.parameters is no mapping.
    advice: 'Write each entry under postgresql.parameters in patroni.yml as an indented `name: value`, without a dash or an equals sign.'
    example: 'postgresql.parameters is not a dictionary'
  - id: config_missing
    messages: [config_unreadable]
    breaks: agent
    advice: 'Check the path that Patroni is started with (`systemctl cat patroni`): it must exist, be readable by Patroni''s user and hold YAML settings. `patroni --validate-config FILE` checks the contents.'
  - id: config_key_missing
    signs: ['^KeyError: ''scope'' | ^KeyError: ''restapi'' | ^KeyError: ''postgresql'' | ^KeyError: ''data_dir'' | ^KeyError: ''listen'' | ^KeyError: ''authentication'' | ^KeyError: ''replication'' | ^KeyError: ''name''']
    breaks: agent
    says: A setting that Patroni needs is missing from its configuration.
    advice: Add the named key to patroni.yml, or correct its indentation; `patroni --validate-config FILE` lists what is missing.
    example: 'KeyError: ''data_dir'''
  - id: config_denied
    signs: ['^PermissionError: [Errno 13] … .yml'' | ^PermissionError: [Errno 13] … .yaml''']
    breaks: agent
    says: Patroni's user may not read the configuration file.
    advice: Give the file to the user that runs Patroni (`chown postgres FILE`), with mode 600 since it holds passwords, and let that user enter its directory.
    example: 'PermissionError: [Errno 13] Permission denied: ''/etc/patroni/patroni.yml'''
  - id: name_reserved
    signs: ['Node ''name'' can''t be set to']
    breaks: agent
    says: Patroni exits because the member's name is reserved for strict synchronous mode.
    advice: Choose another `name` in patroni.yml.
    example: 'Node ''name'' can''t be set to ''__patroni_strict_sync_replica_placeholder__'''
  - id: pgpass_not_file
    signs: ['check your `postgresql.pgpass` configuration']
    breaks: agent
    says: Patroni exits because postgresql.pgpass names a directory or a device.
    advice: Set postgresql.pgpass to the path of a regular file that Patroni may create and overwrite.
    example: 'patroni.exceptions.PatroniFatalException: ''/var/lib/postgresql'' exists and it''s not a file, check your `postgresql.pgpass` configuration'
  - id: pgpass_denied
    signs: ['^PermissionError: … pgpass']
    says: Patroni cannot write the password file with which this member logs in to the leader.
    advice: Set postgresql.pgpass to a file in a directory that Patroni's user owns, or give that user the existing file.
    example: 'PermissionError: [Errno 13] Permission denied: ''/tmp/pgpass'''
  - id: directory_unusable
    signs: ['couldn''t create the directory | the directory is not writable | PatroniException: … is not a directory']
    breaks: agent
    says: Patroni cannot create or write a directory that its settings name, for sockets, statistics, the password file or Raft.
    advice: Create the named directory and give it to Patroni's user, or correct the setting. One under /run vanishes at each boot unless the unit has RuntimeDirectory or tmpfiles.d makes it.
    example: 'patroni.exceptions.PatroniException: ''/var/run/postgresql'' is defined in unix_socket_directories, couldn''t create the directory'

  # patroni --validate-config and --generate-config
  - id: validation_port_taken
    signs: ['didn''t pass validation: … is already in use']
    says: The configuration check found a listen port in use, as it does whenever this member runs.
    advice: Repeat the check with `--ignore-listen-port` if Patroni runs here; otherwise find the port's holder with `ss -ltnp`.
    example: 'restapi.listen 0.0.0.0:8008 didn''t pass validation: Port 8008 is already in use.'
  - id: validation_loopback
    signs: ['didn''t pass validation: … must not contain "127.0.0.1"']
    says: A connect_address is one at which other members cannot reach this one.
    advice: Set that connect_address to this host's own name or IP address with the port; 0.0.0.0 belongs only in listen.
    example: 'restapi.connect_address 127.0.0.1:8008 didn''t pass validation: must not contain "127.0.0.1", "0.0.0.0", "*", "::1", "localhost"'
  - id: validation_programs
    signs: ['data_dir directory postgresql version | does not contain '' … '' in ''']
    says: postgresql.bin_dir lacks PostgreSQL's programs, or has those of another major version than the data.
    advice: Install the major version that PG_VERSION in the data directory names, and point postgresql.bin_dir to its programs.
    example: 'postgresql.data_dir /data/pg didn''t pass validation: data_dir directory postgresql version (15) doesn''t match with ''postgres --version'' output (17)'
  - id: validation_data_dir
    signs: ['doesn''t look like a valid data directory | data dir for the cluster is not empty, but doesn''t contain']
    says: postgresql.data_dir is neither empty nor a whole data directory.
    advice: Point postgresql.data_dir to the directory that has PG_VERSION, or to an empty one, and check that the volume behind pg_wal is mounted.
    example: 'postgresql.data_dir /data didn''t pass validation: doesn''t look like a valid data directory'
  - id: validation_unreachable
    signs: ['didn''t pass validation: … is not reachable']
    rank: symptom
    says: The configuration check could not connect to an address in the file.
    advice: Correct that host and port, or start the service there and open the firewall; `nc -vz HOST PORT` repeats the test.
    example: 'etcd3.host etcd1:2379 didn''t pass validation: etcd1:2379 is not reachable'
  - id: validation_other
    signs: ['didn''t pass validation: | ^name  is not defined. | ^scope … is not defined. | ^restapi … is not defined. | ^postgresql … is not defined. | ^etcd … is not defined. | is not a dictionary | is not a string | is not an integer | is not a boolean | is not a list | is an empty list | Multiple of ( … provided']
    rank: symptom
    says: A setting in Patroni's configuration is missing or has a value of the wrong form.
    advice: Add or correct the setting that the line names, minding its indentation, until `patroni --validate-config FILE` prints nothing.
    example: 'postgresql.listen 5432x didn''t pass validation: contains a wrong value'
  - id: generator_login
    signs: ['^Failed to establish PostgreSQL connection | ^The provided user does not have superuser privilege | ^Failed to parse DSN string']
    rank: symptom
    says: Patroni cannot generate a configuration without a superuser's connection to the running PostgreSQL.
    advice: Give `patroni --generate-config` a `--dsn` such as "host=HOST port=5432 user=postgres" that works with `psql` and names a superuser.
    example: 'The provided user does not have superuser privilege'
  - id: generator_files
    signs: ['^Failed to obtain postmaster pid | ^Error while reading postmaster.pid file | ^Obtained postmaster pid doesn''t exist | ^Failed to read pg_hba.conf: | ^Failed to read pg_ident.conf:']
    rank: symptom
    says: Patroni cannot generate a configuration because it cannot read the running server's files.
    advice: Run `patroni --generate-config` on the host or in the container where PostgreSQL runs, as the owner of the data directory.
    example: 'Obtained postmaster pid doesn''t exist.'
  - id: generator_address
    signs: ['^Failed to obtain address:']
    says: This host's name does not resolve, so a generated configuration lacks its name and addresses.
    advice: 'Add the host''s name to DNS or /etc/hosts, or fill in the #FIXME values of the generated file.'
    example: '2025-08-10 21:57:43,740 WARNING: Failed to obtain address: gaierror(-2, ''Name or service not known'')'

  # The REST API
  - id: api_cannot_listen
    messages: [api_bind_failed]
    rank: symptom
    breaks: agent
    advice: Check with `ss -ltnp` whether another process, often a second Patroni, holds the port, and with `ip addr` that this host has the address. Correct restapi.listen, then start Patroni again.
  - id: api_listen_invalid
    signs: ['^Invalid "restapi" config | ^Can not find "restapi.listen" config']
    breaks: agent
    says: Patroni cannot open its REST API because restapi.listen is missing or malformed.
    advice: Set restapi.listen in patroni.yml to one HOST:PORT, such as 0.0.0.0:8008.
    example: 'ValueError: Can not find "restapi.listen" config'
  - id: key_pair_unusable
    signs: ['^ssl.SSLError: … KEY_VALUES_MISMATCH | ^ssl.SSLError: [SSL] PEM lib']
    says: Patroni cannot load a certificate with its key.
    advice: Check that restapi.certfile and keyfile (or the pair for the DCS, if the traceback leads there) are PEM files that belong together; an encrypted key of the REST API needs restapi.keyfile_password.
    example: 'ssl.SSLError: [X509: KEY_VALUES_MISMATCH] key values mismatch (_ssl.c:3900)'
  - id: api_verify_client
    messages: [api_errors]
    signs: ['restapi.verify_client']
    says: restapi.verify_client has an unknown value, so the REST API does not ask for client certificates.
    advice: Set restapi.verify_client to none, optional or required, and reload Patroni.
    example: '2025-08-10 21:57:43,740 ERROR: Bad value in the "restapi.verify_client": True'
  - id: api_allowlist_invalid
    messages: [api_errors]
    signs: ['in the allowlist']
    says: Patroni ignores an invalid entry of restapi.allowlist.
    advice: Write the entry as a host name, an IP address or a network such as 10.0.0.0/24, and reload Patroni.
    example: '2025-08-10 21:57:43,740 ERROR: Invalid value "10.0.0.0/33" in the allowlist: ValueError()'
  - id: api_allowlist_unresolved
    messages: [api_errors]
    signs: ['Failed to resolve']
    says: A host that the REST API should admit does not resolve, so its changing requests are denied.
    advice: Make the name resolve on {member} (`getent hosts HOST`), or correct it in restapi.allowlist or in that member's restapi.connect_address.
    example: '2025-08-10 21:57:43,740 ERROR: Failed to resolve pg3: gaierror(-2, ''Name or service not known'')'
  - id: api_certificate_unreadable
    messages: [api_errors]
    signs: ['Failed to get serial number']
    rank: symptom
    says: Patroni cannot read the REST API's certificate, so a reload may not pick up a renewed one.
    advice: Run `openssl x509 -noout -serial -in FILE` on restapi.certfile as Patroni's user, mend the path, permissions or PEM format, and reload Patroni.
    example: '2025-08-10 21:57:43,740 ERROR: Failed to get serial number from certificate /etc/patroni/api.crt: SSLError()'
  - id: api_bad_request
    messages: [api_errors]
    signs: ['Bad request']
    rank: harmless
    says: A client sent the REST API a body that is no valid JSON; nothing was changed.
    example: '2025-08-10 21:57:43,740 ERROR: Bad request'
  - id: api_restart_failed
    messages: [api_errors]
    rank: symptom
    says: A restart that was requested through the REST API ended with an exception.
    advice: See with `patronictl list` whether PostgreSQL runs on {member}. The traceback's last line names what failed, often the DCS or a configuration file that Patroni cannot write; mend that before asking again.
  - id: api_plain_client
    session: true
    messages: [api_exception, traceback_record]
    signs: ['[SSL: HTTP_REQUEST] | [SSL: WRONG_VERSION_NUMBER]']
    says: A client speaks plain HTTP to the REST API, which expects TLS; if it is a health check, that check fails.
    advice: 'Make that client use https: in HAProxy, add `check-ssl` to the server lines; in a Kubernetes probe, set `scheme: HTTPS`.'
    example: |
      2025-08-10 21:57:43,740 WARNING: Traceback (most recent call last):
      ssl.SSLError: [SSL: HTTP_REQUEST] http request (_ssl.c:1000)
  - id: api_client_certificate
    session: true
    messages: [api_exception, traceback_record]
    signs: ['PEER_DID_NOT_RETURN_A_CERTIFICATE | CERTIFICATE_VERIFY_FAILED | ALERT_UNKNOWN_CA | ALERT_BAD_CERTIFICATE | ALERT_CERTIFICATE_EXPIRED']
    says: The REST API and one of its clients do not accept each other's certificates.
    advice: Check that restapi.certfile is valid and its CA known to the client, and give the client a certificate from restapi.cafile. With restapi.verify_client optional, health checks need none.
    example: |
      2025-08-10 21:57:43,740 WARNING: Traceback (most recent call last):
      ssl.SSLError: [SSL: PEER_DID_NOT_RETURN_A_CERTIFICATE] peer did not return a certificate (_ssl.c:1000)

  # Patroni's own log and exceptions
  - id: json_logger_missing
    messages: [log_settings]
    signs: ['python-json-logger | JsonFormatter']
    says: Patroni cannot write JSON logs and writes plain ones.
    advice: Install a current python-json-logger for the Python that runs Patroni (`pip install 'patroni[jsonlogger]'`) and check log.format, or set log.type to plain.
    example: '2025-08-10 21:57:43,740 ERROR: Failed to import "python-json-logger" library: ModuleNotFoundError("No module named ''pythonjsonlogger''"). Falling back to the plain logger'
  - id: log_not_closed
    messages: [log_settings]
    signs: ['Failed to close the old log handler']
    rank: symptom
    says: Patroni could not close its previous log file, whose last lines may be lost.
    advice: Check that the volume of log.dir is writable and has free space (`df -h`).
    example: '2025-08-10 21:57:43,740 ERROR: Failed to close the old log handler <RotatingFileHandler /var/log/patroni/patroni.log (NOTSET)>'
  - id: log_format_invalid
    messages: [log_settings]
    says: log.format or log.dateformat has the wrong type, and Patroni ignores it.
    advice: 'Write log.format and log.dateformat as quoted strings, and reload Patroni. Only with `log.type: json` may the format be a list of field names and `field: new_name` pairs.'
  - id: log_records_lost
    messages: [log_records_lost]
    says: Patroni dropped log lines because it could not write them fast enough, so this log has a gap.
    advice: 'Check what blocks the output: the disk of log.dir, journald or the container''s log driver. If it is only the volume of lines, leave level DEBUG or raise log.max_queue_size.'
    example: '2025-08-10 21:57:43,740 WARNING: QueueHandler has lost 120 log records'
  - id: log_file_unusable
    signs: ['^PermissionError: … patroni.log'' | ^FileNotFoundError: … patroni.log''']
    says: Patroni cannot open its log file, which ends it at a start.
    advice: Create the directory in log.dir, and give it and any patroni.log in it to Patroni's user.
    example: 'PermissionError: [Errno 13] Permission denied: ''/var/log/patroni/patroni.log'''
  - id: log_level_unknown
    signs: ['^ValueError: Unknown level:']
    says: A log level in Patroni's settings is unknown, which ends it at a start.
    advice: Set log.level and the entries of log.loggers to DEBUG, INFO, WARNING, ERROR or CRITICAL, in capitals.
    example: 'ValueError: Unknown level: ''info'''
  - id: loop_exception
    messages: [unexpected_exception]
    rank: symptom
    breaks: agent
    advice: 'Read the traceback''s last line: mend the file, setting or connection that it names. If it is an error within Python''s code, upgrade Patroni and report it if it stays. While it repeats, Patroni does not manage {member}.'
  - id: task_exception
    messages: [exception_in_task]
    rank: symptom
    advice: 'Read the traceback''s last line: usually a file that Patroni''s user cannot write, or a program missing from postgresql.bin_dir. Mend that, and see with `patronictl list` in which state the task left {member}.'
  - id: shutdown_exception
    messages: [shutdown_exception]
    rank: symptom
    advice: Check with `pg_isready` whether PostgreSQL was left running on {member}; if so, start Patroni again so that it is managed. If the traceback names the DCS, a leader lock stays until ttl runs out.

  # Any DCS
  - id: dcs_not_configured
    messages: [no_store_configured]
    breaks: agent
    advice: 'Add the section for your DCS to patroni.yml. If it is there but not among the "Available implementations", install its Python module: `pip install ''patroni[NAME]''`, or the distribution''s package.'
  - id: dcs_down
    messages: [error_communicating_dcs, dcs_not_accessible, store_get_cluster]
    rank: symptom
    breaks: dcs
    advice: 'Run `patronictl list` on {member} and on another node: if both fail, restore the quorum of the DCS; if only this one does, mend its network, addresses or login for the DCS. Patroni''s neighbouring errors name the endpoint and the reason.'
  - id: dcs_awaited
    messages: [can_not_get_cluster, early_waiting_dcs, store_waiting]
    rank: symptom
    breaks: dcs
    advice: Start the DCS with a majority of its members, and check that its addresses, protocol and login in patroni.yml work from {member}. Patroni goes on by itself once it answers.
  - id: dcs_request_failed
    messages: [retry_exception, retry_deadline, store_exception, store_keys]
    rank: symptom
    advice: Check that the DCS has a leader and answers {member} well within retry_timeout; its own log at this time shows elections or a slow disk. For short stalls, raise retry_timeout and ttl together with `patronictl edit-config`.
  - id: dcs_name_unknown
    messages: [resolve_failed, raft_unresolved, early_cannot_resolve]
    rank: symptom
    says: Patroni cannot resolve the host name of a DCS server or of another member.
    advice: Try `getent hosts HOST` on {member}. Start that host if it is a container that is gone; otherwise correct DNS, /etc/hosts, or the name in patroni.yml or in the address that the host advertises.
  - id: host_not_in_certificate
    messages: [urllib3]
    signs: ['Certificate did not match expected hostname']
    says: A server's certificate does not cover the name or address by which Patroni calls it.
    advice: Issue the certificate anew with that name or IP address in subjectAltName, or use a name that it lists in patroni.yml.
    example: '2025-08-10 21:57:43,740 WARNING: Certificate did not match expected hostname: 10.0.0.5. Certificate: {''subjectAltName'': ((''DNS'', ''node1''),)}'
  - id: http_pool_full
    messages: [urllib3]
    signs: ['Connection pool is full | Connection pool size']
    rank: harmless
    says: Patroni's HTTP library closed a spare connection; no request failed.
    example: '2025-08-10 21:57:43,740 WARNING: Connection pool is full, discarding connection: pg2. Connection pool size: 10'
  - id: http_retry
    messages: [urllib3]
    rank: symptom
    says: An HTTP request from Patroni, usually to another member, got no answer and is being repeated.
    advice: Try the host and path of this line with `curl` from {member}; if that fails too, check that the service runs there and that the firewall admits its port.

  # etcd
  - id: etcd_full
    messages: [etcd_space_exceeded, etcd_alarm_listed]
    breaks: dcs
    remedies: [restore_dcs]
    advice: Run `etcdctl compact REVISION`, then `etcdctl defrag` on one member at a time, then `etcdctl alarm disarm`. Set auto-compaction-retention in etcd so that it does not fill again.
  - id: etcd_full_reported
    signs: ['mvcc: database space exceeded']
    breaks: dcs
    says: etcd's database is full and accepts no writes, so no member can take the leader lock.
    remedies: [restore_dcs]
    advice: Run `etcdctl compact REVISION`, then `etcdctl defrag` on one member at a time, then `etcdctl alarm disarm`. Set auto-compaction-retention in etcd so that it does not fill again.
    example: '2025-08-10 21:57:43,740 ERROR: <Unknown error: ''etcdserver: mvcc: database space exceeded'', code: 8>'
  - id: etcd_login_missing
    messages: [etcd_auth_failed]
    signs: ['Username or password not set']
    breaks: dcs
    says: etcd demands a login, and Patroni has none.
    advice: Set username and password in the etcd3 section of patroni.yml, for an etcd user whose role may read and write the cluster's prefix.
    example: '2025-08-10 21:57:43,740 CRITICAL: Username or password not set, authentication is not possible'
  - id: etcd_login_fatal
    messages: [etcd_auth_failed]
    breaks: agent
    advice: Correct username and password in the etcd3 section of patroni.yml, test them with `etcdctl --user NAME get --prefix /NAMESPACE/SCOPE/`, and start Patroni again.
  - id: etcd_password_wrong
    messages: [etcd_error, etcd_error_raised, etcd_machines_failed, etcd_watch, store_get_cluster, store_exception, etcd_traceback]
    signs: ['invalid user ID or password']
    breaks: dcs
    says: etcd rejects Patroni's user name or password.
    advice: Correct username and password in the etcd3 section of patroni.yml, test them with `etcdctl --user NAME get --prefix /NAMESPACE/SCOPE/`, and reload Patroni.
    example: '2025-08-10 21:57:43,740 ERROR: <AuthFailed error: ''etcdserver: authentication failed, invalid user ID or password'', code: 3>'
  - id: etcd_role_lacking
    signs: ['etcdserver: permission denied']
    breaks: dcs
    says: Patroni's etcd user may not read or write the cluster's keys.
    advice: Run `etcdctl role grant-permission ROLE --prefix=true readwrite /NAMESPACE/SCOPE/` for a role of that user, with the namespace and scope of patroni.yml.
    example: '2025-08-10 21:57:43,740 ERROR: <PermissionDenied error: ''etcdserver: permission denied'', code: 7>'
  - id: etcd_v2_login
    signs: ['EtcdInsufficientPermissions | The request requires user authentication']
    breaks: dcs
    says: etcd's version 2 API does not admit Patroni to the cluster's keys.
    advice: Set username and password in the etcd section of patroni.yml, for a user who may read and write /NAMESPACE/SCOPE/*; the version 2 API has its own users and roles.
    example: 'etcd.EtcdInsufficientPermissions: The request requires user authentication : Insufficient credentials'
  - id: etcd_too_old
    signs: ['Detected Etcd version … is lower than | Authentication is required by Etcd cluster but not supported']
    says: etcd reports a version that is too old for Patroni's watches or login.
    advice: 'Check `curl http://HOST:2379/version` on each etcd member, and upgrade any before 3.3. A new etcd cluster reports 3.0 until all its members have joined: then start the missing ones.'
    example: '2025-08-10 21:57:43,740 WARNING: Detected Etcd version 3.0.0 is lower than 3.1.0, watches are not supported'
  - id: etcd_version_undecided
    messages: [etcd_machines_failed]
    signs: ['not_decided']
    rank: symptom
    says: This etcd member has never been part of a quorum, so it reports no cluster version.
    advice: Start the other etcd members, and check that they reach each other on the peer port (2380) and have the same initial-cluster.
    example: '2025-08-10 21:57:43,740 ERROR: Failed to get list of machines from http://etcd1:2379/v3beta: ValueError("invalid literal for int() with base 10: ''not_decided''")'
  - id: etcd_hosts_missing
    signs: ['^Neither srv, hosts, host nor url are defined']
    breaks: agent
    says: Patroni exits because its etcd section names no server.
    advice: List all etcd members as HOST:2379 under hosts in the etcd3 (or etcd) section of patroni.yml, and check the indentation.
    example: 'Exception: Neither srv, hosts, host nor url are defined in etcd section of config'
  - id: etcd_protocol_wrong
    messages: [etcd_machines_failed, etcd_request_failed, etcd_not_reached, etcd_request_repeated]
    signs: ['WRONG_VERSION_NUMBER | HTTP request to an HTTPS server | BadStatusLine(''\x15']
    says: Patroni and etcd disagree on whether the connection uses TLS.
    advice: Set protocol in the etcd3 (or etcd) section of patroni.yml to the scheme of etcd's listen-client-urls and advertise-client-urls; https also needs cacert.
    example: '2025-08-10 21:57:43,740 ERROR: Failed to get list of machines from https://etcd1:2379/v3: SSLError(1, ''[SSL: WRONG_VERSION_NUMBER] wrong version number (_ssl.c:1000)'')'
  - id: etcd_certificate_rejected
    messages: [etcd_machines_failed, etcd_request_failed, etcd_not_reached, etcd_request_repeated]
    signs: ['certificate verify failed: unable to get | certificate verify failed: self']
    says: Patroni does not know the authority that signed etcd's certificate.
    advice: Set cacert in the etcd3 (or etcd) section of patroni.yml to the CA that signed etcd's certificate, with any intermediate ones; test it with `curl --cacert FILE https://HOST:2379/version`.
    example: '2025-08-10 21:57:43,740 ERROR: Failed to get list of machines from https://etcd1:2379/v3: SSLCertVerificationError(1, ''[SSL: CERTIFICATE_VERIFY_FAILED] certificate verify failed: unable to get local issuer certificate (_ssl.c:1000)'')'
  - id: etcd_wants_certificate
    messages: [etcd_machines_failed, etcd_request_failed, etcd_not_reached, etcd_request_repeated]
    signs: ['alert bad certificate | alert certificate required | alert unknown ca | alert certificate expired']
    says: etcd demands a client certificate, and Patroni has none that it accepts.
    advice: Set cert and key in the etcd3 (or etcd) section of patroni.yml to an unexpired certificate for clientAuth that is signed by the CA in etcd's trusted-ca-file.
    example: '2025-08-10 21:57:43,740 ERROR: Failed to get list of machines from https://etcd1:2379/v3: SSLError(1, ''[SSL: SSLV3_ALERT_BAD_CERTIFICATE] sslv3 alert bad certificate (_ssl.c:2580)'')'
  - id: etcd_leaderless
    messages: [etcd_error, etcd_error_raised, etcd_request_failed, etcd_machines_failed, etcd_watch, retry_exception, store_get_cluster, store_exception, etcd_traceback]
    signs: ['etcdserver: no leader | etcdserver: leader changed | EtcdLeaderElectionInProgress']
    rank: symptom
    says: The etcd member that Patroni queried has no leader, or has just got a new one.
    advice: Run `etcdctl endpoint status --endpoints=ALL_URLS`. If there is no leader, start or reconnect etcd members until they are a majority; if leaders keep changing, look in etcd's log for a slow disk or network.
    example: '2025-08-10 21:57:43,740 ERROR: <Unavailable error: ''etcdserver: no leader'', code: 14>'
  - id: etcd_slow
    messages: [etcd_error, etcd_error_raised, etcd_request_failed, retry_exception, store_get_cluster, store_exception, etcd_traceback]
    signs: ['etcdserver: request timed out | etcdserver: too many requests']
    rank: symptom
    says: 'etcd could not commit a request in time: it is overloaded or has lost its quorum.'
    advice: Check the quorum with `etcdctl endpoint health --endpoints=ALL_URLS`, and look in etcd's log for "slow fdatasync" or "took too long". If those appear, give etcd a fast disk that PostgreSQL does not share.
    example: '2025-08-10 21:57:43,740 ERROR: <Unavailable error: ''etcdserver: request timed out'', code: 14>'
  - id: etcd_all_failed
    messages: [retry_deadline, retry_exception, store_get_cluster, store_exception, etcd_traceback]
    signs: ['No more machines in the cluster | Etcd is not responding properly']
    rank: symptom
    breaks: dcs
    says: No etcd server gave Patroni a usable answer.
    advice: Run `etcdctl endpoint status --endpoints=ALL_URLS` from {member}. Start etcd members until they are a majority, or mend the network to port 2379; their advertise-client-urls must be reachable from here.
    example: '2025-08-10 21:57:43,740 ERROR: No more machines in the cluster'
  - id: etcd_down
    messages: [waiting_on_store, etcd_no_server_list, etcd_kvcache_dead]
    rank: symptom
    breaks: dcs
    advice: Run `etcdctl endpoint health` from {member} with the hosts, protocol and certificates of patroni.yml. Start etcd members until they are a majority, or correct those settings, the firewall or etcd's listen-client-urls and advertise-client-urls.
  - id: etcd_member_silent
    messages: [etcd_machines_failed, etcd_request_failed, etcd_not_reached, etcd_request_repeated, etcd_request_unanswered]
    rank: symptom
    advice: Try `curl http://HOST:2379/health` from {member}. If it fails, start etcd there, or correct the firewall or its listen-client-urls and advertise-client-urls; if it is slow, check etcd's disk. Patroni needs a majority of etcd, not every member.
  - id: etcd_answered_error
    messages: [etcd_error, etcd_error_raised]
    rank: symptom
    advice: Run `etcdctl endpoint status --endpoints=ALL_URLS` and `etcdctl alarm list`, and look in etcd's log at this time for an election or a slow disk.
  - id: etcd_lease_not_renewed
    messages: [store_exception]
    signs: ['refresh_lease']
    rank: symptom
    says: Patroni could not renew its lease in etcd; its keys, a leader lock included, expire after ttl.
    advice: Run `etcdctl endpoint health --endpoints=ALL_URLS` from {member}, and restore etcd's quorum or the network to it; the traceback's last line has etcd's answer.
    example: '2025-08-10 21:57:43,740 ERROR: refresh_lease'
  - id: etcd_srv_missing
    messages: [etcd_srv_failed]
    advice: Check the records with `dig SRV _etcd-client._tcp.DOMAIN` (_etcd-client-ssl for TLS), and correct them or srv and srv_suffix in patroni.yml; or list the etcd members under hosts instead.
  - id: etcd_discovery_failed
    messages: [etcd_get_failed]
    rank: symptom
    says: An etcd peer that a DNS SRV record names did not give Patroni its list of members.
    advice: Try the URL with `curl` from {member}. Correct the _etcd-server SRV record, or publish _etcd-client records, which need no access to the peer port.
  - id: etcd_lease_expired
    messages: [etcd_lease_gone, etcd_leader_key_gone]
    rank: symptom
    advice: See who leads with `patronictl list`. Look in Patroni's log on {member} for failed etcd requests or a gap longer than ttl (a frozen VM, swapping), and in etcd's log for elections. Patroni registers again by itself.
  - id: etcd_lease_foreign
    messages: [etcd_leader_not_lease_owner]
    rank: symptom
    advice: 'Leave it if it follows a restart of Patroni or a change of ttl. If it repeats, two Patroni processes use the same `name` in etcd: give each its own.'
  - id: etcd_cluster_changed
    messages: [etcd_cluster_id_changed, etcd_v2_cluster_id_changed]
    advice: 'Compare cluster_id in `etcdctl endpoint status -w json` for all hosts in patroni.yml: they must be one cluster, or two members can each hold a lock. If etcd was set up anew on purpose, verify `patronictl show-config`.'
  - id: etcd_settings_incomplete
    messages: [etcd_settings_incomplete]
    severity: warning
    advice: Give both username and password in the etcd or etcd3 section of patroni.yml, or neither, and check its hosts or srv.
  - id: etcd_library_failed
    messages: [etcd_library_failed, etcd_traceback]
    rank: symptom
    advice: Run `etcdctl endpoint health --endpoints=ALL_URLS` from {member}, and restore etcd's quorum or the network to it; the last line of a traceback has etcd's answer.
  - id: etcd_key_changed
    messages: [etcd_key_changed]
    rank: symptom
    advice: See who leads with `patronictl list`, and look in Patroni's log on {member} for slow etcd requests or a gap longer than ttl just before.
  - id: etcd_member_stale
    messages: [etcd_lower_term]
    rank: symptom
    advice: Find the member with the lower raft term in `etcdctl endpoint status --endpoints=ALL_URLS`, and mend its connection to its peers. If all are lower because etcd was restored, Patroni keeps the old term until its own restart, which is safest while paused.
  - id: etcd_tls_strict
    messages: [etcd_tls_strict]
    severity: info
    advice: Set cacert in the etcd or etcd3 section of patroni.yml, or issue etcd's certificate anew with its hosts in subjectAltName.
  - id: etcd_watch_cancelled
    messages: [etcd_watch]
    signs: ['Watch request canceled']
    rank: harmless
    says: etcd ended Patroni's watch, and Patroni opens a new one.
    example: '2025-08-10 21:57:43,740 INFO: Watch request canceled'
  - id: etcd_watch_without_servers
    messages: [etcd_watch]
    signs: ['Could not get the list of servers']
    rank: symptom
    says: Patroni gets no answer from any etcd server.
    advice: Check with `etcdctl endpoint health` from this node that etcd runs, and that Patroni's configuration names its hosts.
    example: '2025-08-10 21:57:43,740 ERROR: KVCache.run EtcdException(''Could not get the list of servers, maybe you provided the wrong host(s) to connect to?'')'
  - id: etcd_watch_broken
    messages: [etcd_watch]
    signs: ['watchprefix failed | KVCache.run']
    rank: symptom
    says: Patroni's watch on etcd broke, and Patroni opens a new one.
    advice: Leave it if it is rare or an etcd member was restarted. If it repeats, check `etcdctl endpoint health --endpoints=ALL_URLS`, and the idle timeout of any proxy or firewall between {member} and etcd.
    example: '2025-08-10 21:57:43,740 ERROR: watchprefix failed: ProtocolError(''Response ended prematurely'')'
  - id: dcs_watch_broken
    messages: [etcd_watch]
    rank: symptom
    says: Patroni's watch on the leader lock broke, and Patroni opens a new one.
    advice: Leave it if it is rare. If it repeats, check the DCS server that the traceback names, and the idle timeout of any proxy or firewall on the way to it.

  # Consul
  - id: consul_awaited
    messages: [store_waiting]
    signs: ['waiting on consul']
    rank: symptom
    breaks: dcs
    says: Patroni is starting and cannot get a session from Consul.
    advice: Check with `consul members` and `consul operator raft list-peers` that the local agent runs and the servers have a leader, then host, scheme and token in the consul section of patroni.yml.
    example: '2025-08-10 21:57:43,740 INFO: waiting on consul'
  - id: consul_leaderless
    messages: [consul_error, consul_refresh_session, store_get_cluster, retry_exception, store_exception]
    signs: ['No cluster leader | No known Consul servers']
    rank: symptom
    breaks: dcs
    says: Consul's servers have no leader, or the local agent reaches none of them.
    advice: Run `consul members` and `consul operator raft list-peers -stale`. Start Consul servers until they are a majority, and check the agent's retry_join and ports 8300 and 8301.
    example: '2025-08-10 21:57:43,740 WARNING: Retry got exception: 500 No cluster leader'
  - id: consul_check_blocks_session
    signs: ['Check '' … is in critical state | Missing check ''']
    breaks: dcs
    says: Consul grants no session because a health check that it is tied to fails or does not exist.
    advice: 'Mend the named check on this node (for serfHealth, the gossip on port 8301), or set `checks: []` in the consul section of patroni.yml so that only the TTL counts.'
    example: '2025-08-10 21:57:43,740 WARNING: Retry got exception: 500 Check ''serfHealth'' is in critical state'
  - id: consul_node_unregistered
    signs: ['Missing node registration']
    breaks: dcs
    says: Consul grants no session because the agent's node is not in its catalogue.
    advice: Check with `consul catalog nodes` that the local agent has joined; it needs a unique node name and ID, and an agent token with node:write.
    example: '2025-08-10 21:57:43,740 WARNING: Retry got exception: 500 Missing node registration'
  - id: consul_token
    messages: [consul_denied]
    breaks: dcs
    advice: Set consul.token in patroni.yml to a token that exists (`consul acl token read -self`) and has write on the key_prefix NAMESPACE/SCOPE and on session_prefix; then reload Patroni.
  - id: consul_ttl_refused
    messages: [consul_ttl_refused]
    breaks: lock
    advice: Raise ttl to at least twice Consul's session_ttl_min, which makes 20 by default, with `patronictl edit-config` (for a new cluster, in bootstrap.dcs).
  - id: consul_ttl_raised
    messages: [consul_ttl]
    advice: 'Raise ttl with `patronictl edit-config` to at least twice Consul''s session_ttl_min, which makes 20 by default: Patroni asks Consul for half of ttl.'
  - id: consul_session_refused
    messages: [store_exception]
    signs: ['session.create | adjust_ttl']
    says: Consul rejected the TTL of Patroni's session.
    advice: Raise ttl with `patronictl edit-config` to at least twice Consul's session_ttl_min, which makes 20 by default.
    example: '2025-08-10 21:57:43,740 ERROR: session.create'
  - id: consul_session_expired
    messages: [consul_session_gone]
    rank: symptom
    advice: 'See who leads with `patronictl list`. Look in the Consul agent''s log on {member} for a restart, lost servers or a failed serfHealth check, and in Patroni''s for a gap. With `checks: []` in the consul section, only the TTL ends a session.'
  - id: consul_session_foreign
    messages: [consul_recreate_leader]
    rank: symptom
    advice: 'Leave it if it follows a restart of Patroni or a change of ttl. If it repeats, two Patroni processes use the same `name` in Consul: give each its own.'
  - id: consul_silent
    messages: [consul_refresh_session, consul_error, consul_request_repeated]
    rank: symptom
    advice: Check on {member} with `consul members` and `consul operator raft list-peers` that the agent runs and the servers have a leader; the agent's log shows failed RPCs. Compare host, scheme and token in the consul section of patroni.yml.
  - id: consul_down
    messages: [retry_deadline, store_get_cluster]
    signs: ['Consul is not responding properly | port=8500']
    rank: symptom
    breaks: dcs
    says: Patroni cannot read the cluster's state from Consul.
    advice: Check on {member} with `consul members` and `consul operator raft list-peers` that the agent runs and the servers have a leader, and that consul.host in patroni.yml leads to that agent.
    example: '2025-08-10 21:57:43,740 ERROR: Consul is not responding properly'
  - id: consul_service_note
    messages: [consul_service]
    signs: ['as consul service name | unknown role type']
    rank: harmless
    says: Patroni adapted the service's name to DNS, or puts off registering it until the member has a settled role.
    example: '2025-08-10 21:57:43,740 WARNING: Could not register service: unknown role type demoted'
  - id: consul_service_failed
    messages: [consul_service]
    rank: symptom
    says: Patroni could not update this member's service in Consul, so DNS may lead clients to the wrong member.
    advice: Give Patroni's Consul token service:write for the scope's name, and check that the local agent runs and both connect_address settings are set. `consul catalog services -tags` shows the result.

  # ZooKeeper and Exhibitor
  - id: exhibitor_awaited
    messages: [store_waiting]
    signs: ['waiting on exhibitor']
    rank: symptom
    breaks: dcs
    says: Patroni is starting and gets no list of ZooKeeper servers from Exhibitor.
    advice: Try `curl http://HOST:PORT/exhibitor/v1/cluster/list` from {member}; start Exhibitor, or correct exhibitor.hosts and exhibitor.port in patroni.yml.
    example: '2025-08-10 21:57:43,740 INFO: waiting on exhibitor'
  - id: zookeeper_denied
    signs: ['NoAuthError | kazoo.exceptions.AuthFailedError | InvalidACLError | state: AUTH_FAILED | ^AUTH_FAILED closing']
    breaks: dcs
    says: ZooKeeper rejects Patroni's login, or its access to the cluster's znodes.
    advice: Compare `getAcl /NAMESPACE/SCOPE` in zkCli.sh with zookeeper.auth_data and zookeeper.set_acls in patroni.yml; every member needs an identity with full rights there.
    example: '2025-08-10 21:57:43,740 ERROR: Failed to create /service/shop/leader: NoAuthError()'
  - id: zookeeper_session_expired
    messages: [zookeeper_session_expired, zookeeper_expiry_told]
    rank: symptom
    advice: See who leads with `patronictl list`. Look for a stall of {member}, or an election in ZooKeeper's log, at this time; check too that ZooKeeper's maxSessionTimeout is not below Patroni's ttl.
  - id: zookeeper_session_foreign
    messages: [zookeeper_not_owner, zookeeper_recreate]
    rank: symptom
    advice: 'Leave it if it follows a restart of Patroni or a new session. If it repeats, two Patroni processes use the same `name` in ZooKeeper: give each its own.'
  - id: zookeeper_down
    messages: [zookeeper_error, zookeeper_retries_spent]
    rank: symptom
    breaks: dcs
    advice: Run `zkServer.sh status` on each ZooKeeper server, and start them until a majority has a leader. Check that zookeeper.hosts in patroni.yml lists them all and that {member} reaches their client port.
  - id: zookeeper_unreadable
    messages: [retry_deadline, store_get_cluster, store_waiting]
    signs: ['ZooKeeper in not responding properly | kazoo.exceptions. | kazoo.retry. | waiting on zookeeper']
    rank: symptom
    breaks: dcs
    says: Patroni cannot read the cluster's state from ZooKeeper.
    advice: Run `zkServer.sh status` on each ZooKeeper server, and start them until a majority has a leader; check that {member} reaches those in zookeeper.hosts.
    example: |
      2025-08-10 21:57:43,740 ERROR: get_cluster
      Traceback (most recent call last):
      kazoo.exceptions.ConnectionLoss
  - id: zookeeper_connection_broke
    messages: [zookeeper_dropped, zookeeper_timed_out, zookeeper_login_refused, zookeeper_transition]
    rank: symptom
    advice: Run `zkServer.sh status` on the servers in zookeeper.hosts; their logs show a restart, an election, a slow fsync or maxClientCnxns. The session survives if Patroni reaches another server within ttl.
  - id: zookeeper_library_failed
    messages: [zookeeper_library_failed]
    rank: symptom
    advice: See with `patronictl list` that {member} is still listed, and check ZooKeeper with `zkServer.sh status`. The traceback's last line names the error.
  - id: zookeeper_write_failed
    messages: [zookeeper_create_failed, zookeeper_update_failed]
    rank: symptom
    advice: Check ZooKeeper's quorum with `zkServer.sh status` if the exception tells of a lost connection, session or timeout. BadVersionError only means that somebody else wrote the znode first.
  - id: zookeeper_create_exception
    messages: [zookeeper_not_created]
    rank: symptom
    advice: 'Leave it if the traceback ends in NodeExistsError: another member was faster. Otherwise check ZooKeeper''s quorum with `zkServer.sh status`, and Patroni''s rights with `getAcl` in zkCli.sh.'
  - id: zookeeper_delete_failed
    messages: [store_keys]
    signs: ['Failed to remove / | Unable to delete initialize key']
    rank: symptom
    says: Patroni could not remove a znode in ZooKeeper; a leftover leader or initialize znode makes the other members wait.
    advice: Check ZooKeeper's quorum with `zkServer.sh status`, and with `getAcl /NAMESPACE/SCOPE` in zkCli.sh that Patroni has the delete right.
    example: '2025-08-10 21:57:43,740 ERROR: Unable to delete initialize key'
  - id: zookeeper_name_unknown
    messages: [zookeeper_unresolved]
    rank: symptom
    advice: Try `getent hosts HOST` on {member}, and correct DNS or the name in zookeeper.hosts; if it is a container that is gone, start it.

  # Kubernetes
  - id: kubernetes_denied
    messages: [kubernetes_denied]
    advice: Give the pod's service account a Role with get, list, watch, patch and update on pods, and these plus create on endpoints or configmaps. `kubectl auth can-i --list --as system:serviceaccount:NAMESPACE:NAME` shows what it has.
  - id: kubernetes_unauthorized
    messages: [kubernetes_unexpected, kubernetes_cache, kubernetes_leader_object, kubernetes_error]
    signs: ['Unauthorized']
    says: The Kubernetes API does not accept the pod's service account token.
    advice: 'Check that the service account still exists and that the node''s clock is right; a pod whose account was recreated needs a new token. Patroni before 2.1.4 does not reread rotated tokens: upgrade it.'
    example: |
      2025-08-10 21:57:43,740 ERROR: Unexpected error from Kubernetes API
      patroni.dcs.kubernetes.K8sClient.rest.ApiException: (401)
      Reason: Unauthorized
  - id: kubernetes_object_invalid
    messages: [kubernetes_unexpected]
    signs: ['Unprocessable Entity']
    says: The Kubernetes API rejects an object that Patroni writes as invalid.
    advice: 'Correct the field that the response body names: scope must be a valid lower-case Kubernetes name, and with use_endpoints, kubernetes.pod_ip and kubernetes.ports must be set properly.'
    example: |
      2025-08-10 21:57:43,740 ERROR: Unexpected error from Kubernetes API
      patroni.dcs.kubernetes.K8sClient.rest.ApiException: (422)
      Reason: Unprocessable Entity
  - id: kubernetes_answered_error
    messages: [kubernetes_unexpected]
    rank: symptom
    advice: Read the status at the end of the traceback. For 5xx or 429, check the control plane (`kubectl get --raw '/readyz?verbose'`) and admission webhooks; for 404, that Patroni's name is the pod's name and kubernetes.namespace is right.
  - id: kubernetes_down
    messages: [kubernetes_error, kubernetes_token, kubernetes_cache_refused]
    rank: symptom
    breaks: dcs
    advice: 'Check the API server with `kubectl get --raw ''/readyz?verbose''`, and that network policies and the Role let this pod reach it and list its objects. `failsafe_mode: true` in `patronictl edit-config` keeps the primary through such outages.'
  - id: kubernetes_silent
    messages: [kubernetes_request_failed, kubernetes_request_repeated, kubernetes_leader_object]
    rank: symptom
    advice: 'Check the API server with `kubectl get --raw ''/readyz?verbose''`, and this pod''s way to it (network policy, CNI, kube-proxy). `failsafe_mode: true` in `patronictl edit-config` keeps the primary through such outages.'
  - id: kubernetes_unanswered
    messages: [retry_deadline, retry_exception, store_get_cluster, etcd_request_unanswered, kubernetes_cache]
    signs: ['Kubernetes API is not responding properly | API server nodes | /api/v1/ … request failed']
    rank: symptom
    says: No Kubernetes API server answered Patroni.
    advice: 'Check the API server with `kubectl get --raw ''/readyz?verbose''`, and this pod''s way to it (network policy, CNI, kube-proxy). `failsafe_mode: true` in `patronictl edit-config` keeps the primary through such outages.'
    example: '2025-08-10 21:57:43,740 ERROR: ObjectCache.run K8sConnectionFailed(''No more API server nodes in the cluster'')'
  - id: kubernetes_endpoints_unreadable
    messages: [store_keys]
    signs: ['"kubernetes" endpoint']
    rank: symptom
    says: Patroni could not get the addresses of the Kubernetes API servers, which it needs for bypass_api_service.
    advice: Check that this pod reaches the addresses in `kubectl get endpoints kubernetes -n default`, or turn kubernetes.bypass_api_service off.
    example: '2025-08-10 21:57:43,740 ERROR: Failed to get "kubernetes" endpoint from https://10.96.0.1:443: MaxRetryError()'
  - id: kubernetes_list_refused
    messages: [kubernetes_cache_refused]
    signs: ['ObjectCache.run ApiException']
    breaks: dcs
    advice: Check with `kubectl auth can-i --list --as system:serviceaccount:NAMESPACE:NAME` that the pod may list and watch pods and endpoints or configmaps, and that kubernetes.namespace is the pod's own.
    example: '2025-08-10 21:57:43,740 ERROR: ObjectCache.run ApiException()'
  - id: kubernetes_watch_broken
    messages: [kubernetes_cache]
    rank: symptom
    advice: Leave it if it is rare. If it repeats, check the API server with `kubectl get --raw '/readyz?verbose'`, and the idle timeout of any load balancer or service mesh in front of it.
  - id: kubernetes_token_unreadable
    messages: [kubernetes_token]
    signs: ['Failed to refresh service account token']
    advice: Check that /var/run/secrets/kubernetes.io/serviceaccount/token exists in the pod, is not empty and is readable by Patroni's user (automountServiceAccountToken, fsGroup).
    example: '2025-08-10 21:57:43,740 ERROR: Failed to refresh service account token: FileNotFoundError(2, ''No such file or directory'')'
  - id: kubernetes_no_account
    signs: ['ConfigException: Service token file | ConfigException: Token file exists but empty | ConfigException: Service host/port | ConfigException: Service certificate file | ConfigException: Cert file exists but empty | ^FileNotFoundError: … .kube/config']
    breaks: agent
    says: Patroni finds neither a pod's service account nor a usable kubeconfig for the Kubernetes API.
    advice: 'Set `automountServiceAccountToken: true` for the pod, and keep KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT in Patroni''s environment. Outside a pod, set KUBECONFIG and kubernetes.context.'
    example: 'FileNotFoundError: [Errno 2] No such file or directory: ''/home/postgres/.kube/config'''
  - id: kubernetes_labels_missing
    signs: ['^KeyError: ''labels''']
    breaks: agent
    says: Patroni exits because kubernetes.labels is not set.
    advice: Set kubernetes.labels (or PATRONI_KUBERNETES_LABELS) to labels that all pods of this cluster carry.
    example: 'KeyError: ''labels'''
  - id: kubernetes_conflict
    messages: [kubernetes_concurrent]
    rank: symptom
    advice: 'Leave it if it is rare: Patroni reads the object again and retries. If it repeats, find the other writer with `kubectl get endpoints NAME -o yaml --show-managed-fields` (or the configmap); with use_endpoints, the leader''s Service must have no selector.'
  - id: kubernetes_bypass_denied
    messages: [kubernetes_bypass]
    advice: Grant the service account get on the endpoints object "kubernetes" in the namespace default, or turn kubernetes.bypass_api_service off. Patroni works meanwhile.
  - id: kubernetes_config_service
    messages: [config_service_failed]
    says: Patroni could not create the Service that keeps Kubernetes from deleting its config endpoint.
    advice: Create a headless Service named SCOPE-config without a selector, or add the verb create on services to the Role of Patroni's service account.
  - id: kubernetes_codes_invalid
    messages: [kubernetes_settings]
    signs: ['retriable_http_codes']
    says: Patroni ignores an invalid list of HTTP codes on which to retry Kubernetes requests.
    advice: Set kubernetes.retriable_http_codes to a number or a list of numbers, and reload Patroni.
    example: '2025-08-10 21:57:43,740 WARNING: Invalid value of retriable_http_codes = x: ValueError()'
  - id: kubernetes_event_unexpected
    messages: [kubernetes_settings]
    rank: symptom
    says: Patroni's watch got an event from the Kubernetes API that it does not know, and skipped it.
    advice: Leave it if it is rare. If it repeats, check the API server with `kubectl get --raw '/readyz?verbose'`, and upgrade Patroni.

  # Patroni's built-in Raft
  - id: raft_awaited
    messages: [store_waiting]
    signs: ['waiting on raft']
    rank: symptom
    breaks: dcs
    says: Patroni is starting and its Raft has no majority yet.
    advice: Start Patroni or patroni_raft_controller on a majority of the nodes, and check that raft.self_addr, partner_addrs and password agree and the port is open. `syncobj_admin -conn HOST:PORT -status` shows who is connected.
    example: '2025-08-10 21:57:43,740 INFO: waiting on raft'
  - id: raft_failed
    messages: [raft_tick, raft_library_failed]
    rank: symptom
    advice: Check that raft.data_dir is writable and has free space, and that the port of raft.self_addr is free; the traceback's last line tells which. `syncobj_admin -conn HOST:PORT -status` shows whether the others have a majority.
  - id: raft_journal_short
    messages: [raft_journal_short]
    rank: symptom
    severity: info
    advice: Leave it if it comes once after a crash of the host. `syncobj_admin -conn HOST:PORT -status` shows whether this member has caught up.
  - id: raft_diverged
    messages: [raft_diverged]
    advice: Run `patronictl list` on every member, and check that all name the same leader. `syncobj_admin -conn HOST:PORT -status` shows the state of each partner.
  - id: raft_timeouts
    signs: ['RaftError: … must be >']
    breaks: agent
    says: Patroni exits because its Raft timeouts contradict each other.
    advice: 'Correct the raft section: min_timeout above 3 * append_entries_period, max_timeout above min_timeout, connection_timeout at least max_timeout, and leader_fallback_timeout above append_entries_period.'
    example: 'patroni.dcs.raft.RaftError: max_timeout (1.0) must be > min_timeout (2.0)'

  # Citus
  - id: citus_coordinator_silent
    messages: [coordinator_failed]
    signs: ['coordinator leader']
    rank: symptom
    says: A worker could not tell the Citus coordinator of its change of leader, so queries on its shards may fail for a while.
    advice: Check with `patronictl list` that group 0 has a leader, and try its REST API with `curl` from {member}. Then see that pg_dist_node on the coordinator names this group's primary.
    example: '2025-08-10 21:57:43,740 WARNING: Request to Citus coordinator leader pg1 http://pg1:8008/citus failed: MaxRetryError()'
  - id: citus_coordinator_unknown
    messages: [coordinator_failed]
    signs: ['coordinator cluster from']
    rank: symptom
    says: A worker could not read the Citus coordinator's state from the DCS.
    advice: Run `patronictl list --group 0` on {member}; if that fails, restore the DCS, or this member's right to read the keys of group 0.
    example: '2025-08-10 21:57:43,740 ERROR: Failed to load Citus coordinator cluster from Etcd3: Etcd3Error(''Etcd is not responding properly'')'
  - id: citus_address_invalid
    messages: [coordinator_failed]
    signs: ['Failed to parse connection url']
    says: A member's address is malformed, so the coordinator cannot enter it in pg_dist_node.
    advice: Set postgresql.connect_address on that member to HOST:PORT, with an IPv6 address in brackets, and reload Patroni there.
    example: '2025-08-10 21:57:43,740 ERROR: Failed to parse connection url postgres://w1:port/postgres: ValueError()'
  - id: citus_worker_late
    messages: [coordinator_failed]
    signs: ['Rolling back transaction | Discarding event']
    rank: symptom
    says: The Citus coordinator gave up on a worker's change of leader, which took too long or does not fit the state in the DCS.
    advice: Check with `patronictl list` that the worker group has a leader, and that pg_dist_node on the coordinator names it; Patroni's log in that group shows what delayed the change.
    example: '2025-08-10 21:57:43,740 WARNING: Rolling back transaction. Last known status: PgDistTask(groupid=1)'
  - id: citus_metadata
    messages: [coordinator_failed, citus_thread_failed]
    rank: symptom
    advice: Check that citus.database has the citus extension, and that the coordinator's superuser can log in to every worker (pg_hba.conf, password, TLS). PostgreSQL's log on the coordinator has the failed statement; Patroni tries again.
  - id: citus_database_failed
    messages: [citus_database_failed]
    rank: symptom
    advice: Install the citus extension on {member}, and check that Patroni's superuser can log in and create the database. PostgreSQL's log there has the failed statement.
  - id: citus_handler
    signs: ['^Failed to initialize … Handler object']
    breaks: agent
    says: Patroni exits because it cannot load its own code for Citus.
    advice: Reinstall Patroni's package, and remove files of other versions from patroni/postgresql/mpp.
    example: 'patroni.exceptions.PatroniException: Failed to initialize CitusHandler object'

  # The scripts for WAL-E, Barman and AWS
  - id: wale_choice
    messages: [wal_e]
    signs: ['Thresholds are OK | continue with base backup from S3 | wal-e backup size diff']
    rank: harmless
    says: The WAL-E script chose between the stored backup and a copy from the leader.
    example: '2025-08-10 21:57:43,740 INFO: Thresholds are OK, using wal-e basebackup: 10 MB'
  - id: wale_no_backup
    messages: [wal_e]
    signs: ['did not find any backups']
    says: WAL-E has no backup to restore, so Patroni goes on to the next method, if there is one.
    advice: Check the storage prefix with `envdir DIR wal-e backup-list`, and take a base backup if there is none. Keep basebackup in create_replica_methods as a fallback.
    example: '2025-08-10 21:57:43,740 WARNING: wal-e did not find any backups'
  - id: wale_no_envdir
    messages: [wal_e]
    signs: ['init error:']
    says: The directory with WAL-E's settings does not exist.
    advice: Create or mount that directory, or correct envdir in the method's section of patroni.yml.
    example: '2025-08-10 21:57:43,740 ERROR: init error: ''/etc/wal-e.d/env'' did not exist at initialization time'
  - id: wale_leader_silent
    messages: [wal_e]
    signs: ['could not determine difference']
    rank: symptom
    says: The WAL-E script cannot ask the leader how old the backup is.
    advice: Check that the leader runs, and that its pg_hba.conf admits the replication user from {member} to the database postgres, not only to replication.
    example: '2025-08-10 21:57:43,740 ERROR: could not determine difference with the leader location'
  - id: wale_wal_directory
    messages: [wal_e]
    signs: ['not create missing | could not remove broken']
    rank: symptom
    says: The WAL-E script could not set up the WAL directory in the restored data.
    advice: Let Patroni's user own the data directory, and mount the volume that pg_wal links to.
    example: '2025-08-10 21:57:43,740 ERROR: could not create missing pg_wal directory path'
  - id: wale_failed
    messages: [wal_e]
    rank: symptom
    says: The WAL-E script could not list or restore a backup.
    advice: 'Run `envdir DIR wal-e backup-list --detail LATEST` as Patroni''s user: it must print exactly one backup. Correct the credentials or the storage prefix in that directory.'
  - id: barman_api_silent
    messages: [barman_script_failed]
    rank: symptom
    says: patroni_barman gets no usable answer from pg-backup-api on the Barman host.
    advice: Try `curl API_URL/status` from {member}. Start pg-backup-api on the Barman host, or correct --api-url, --barman-server, --cert-file and --key-file.
    example: '2025-08-10 21:57:43,740 ERROR: pg-backup-api is not working: ApiNotOk()'
  - id: barman_status_unknown
    messages: [barman_script_failed]
    signs: ['^Maximum number of retries exceeded, exiting']
    rank: symptom
    says: patroni_barman lost track of an operation that may still run on the Barman host.
    advice: Check on the Barman host that pg-backup-api runs and whether the operation goes on, before another is started. Raise --max-retries or --retry-wait for short outages.
    example: '2025-08-10 21:57:43,740 ERROR: Maximum number of retries exceeded, exiting.'
  - id: barman_recovery_failed
    messages: [barman_script_failed]
    signs: ['^Recovery operation failed']
    rank: symptom
    says: Barman could not restore the backup to this member.
    advice: Read barman.log on the Barman host. Check that `barman list-backups SERVER` has the backup, and that --ssh-command lets Barman log in here and write the data directory.
    example: '2025-08-10 21:57:43,740 ERROR: Recovery operation failed.'
  - id: barman_switch_failed
    messages: [barman_script_failed]
    signs: ['^Config switch operation failed']
    rank: symptom
    says: Barman did not switch its configuration, so it may still back up the former primary.
    advice: Run `barman config-switch SERVER MODEL` on the Barman host to see why; the model must exist and belong to the server's cluster. Then run `barman check SERVER`.
    example: '2025-08-10 21:57:43,740 ERROR: Config switch operation failed.'
  - id: barman_switch_arguments
    messages: [barman_script_failed]
    signs: ['^One, and only one among ''barman_model''']
    says: patroni_barman was called with contradictory options and did nothing.
    advice: Give `patroni_barman config-switch` either --barman-model or --reset in postgresql.callbacks.
    example: '2025-08-10 21:57:43,740 ERROR: One, and only one among ''barman_model'' (''None'') and ''reset'' (''False'') should be given'
  - id: aws_tags_failed
    messages: [aws]
    signs: ['Unable to communicate to AWS']
    rank: symptom
    says: The AWS callback could not tag the instance and its volumes, so their tags may show an old role.
    advice: Give the instance's IAM role ec2:CreateTags and ec2:DescribeVolumes, and check that the host reaches the EC2 API.
    example: '2025-08-10 21:57:43,740 WARNING: Unable to communicate to AWS when setting tags for the EC2 instance i-0abc and attached EBS volumes'
  - id: aws_metadata
    messages: [aws]
    rank: symptom
    advice: Enable the instance metadata service for this EC2 instance, with a hop limit of 2 for containers. Outside EC2, remove patroni_aws from postgresql.callbacks.
  - id: aws_arguments
    signs: ['^Usage: … action role name']
    says: The AWS callback was called with the wrong arguments and did nothing.
    advice: Name patroni_aws without arguments, and only for on_start, on_stop and on_role_change in postgresql.callbacks.
    example: 'Usage: /usr/bin/patroni_aws action role name'

  # Routine
  - id: routine
    messages: [started_as_secondary, manual_to, manual_already_leader, failover_is_switchover, zookeeper_lost_race, watchdog_absent, rewind_output_diverged, api_exception, traceback_record, etcd_auth, etcd_tls_relaxed, etcd_without_cluster_id, http_headers_odd, consul_check_deprecated, zookeeper_writable_found, zookeeper_event_unknown]
    rank: harmless

  # Exceptions and libraries' lines that no rule above explains
  - id: etcd_answer_foreign
    signs: ['Server response … was not valid JSON']
    rank: symptom
    says: Something answers at etcd's address, but not as etcd's API does.
    advice: Try `curl http://HOST:2379/version` from {member}; correct the port or protocol in patroni.yml, or the proxy in between.
    example: 'etcd.EtcdException: Server response ''<html>'' was not valid JSON: JSONDecodeError()'
  - id: etcd_compare_failed
    signs: ['^Compare failed : | ^Key not found : … /leader']
    rank: symptom
    says: A key in etcd, usually the leader lock, had expired or changed when Patroni went to update it.
    advice: See who leads with `patronictl list`, and look in Patroni's log on {member} for slow etcd requests or a gap longer than ttl just before.
    example: 'etcd.EtcdCompareFailed: Compare failed : [pg1 != pg2]'
  - id: etcd_exception
    signs: ['^etcd.Etcd | ^patroni.dcs.etcd.Etcd | ^patroni.dcs.etcd3.Etcd3 | ^patroni.dcs.etcd3.Unknown | ^patroni.dcs.etcd3.DeadlineExceeded | ^Raft Internal Error']
    rank: symptom
    says: A request from Patroni to etcd failed.
    advice: Run `etcdctl endpoint health --endpoints=ALL_URLS` from {member}, and restore etcd's quorum or the network to it; etcd's log at this time shows elections or a slow disk.
    example: 'patroni.dcs.etcd3.Etcd3Error: Etcd is not responding properly'
  - id: consul_acl
    signs: ['ACLPermissionDenied']
    rank: symptom
    says: Consul denies a request that Patroni made with its token.
    advice: Give the token in consul.token write on the key_prefix NAMESPACE/SCOPE, on session_prefix and, with register_service, on the service of the scope's name.
    example: 'consul.base.ACLPermissionDenied: Permission denied'
  - id: zookeeper_session_ended
    signs: ['^kazoo.exceptions.SessionExpiredError | ^Zookeeper session closed, state: EXPIRED_SESSION']
    rank: symptom
    says: This member's ZooKeeper session has expired, and with it any leader lock that it held.
    advice: See who leads with `patronictl list`. Look for a stall of {member}, or an election in ZooKeeper's log, at this time; check too that ZooKeeper's maxSessionTimeout is not below Patroni's ttl.
    example: 'kazoo.exceptions.SessionExpiredError'
  - id: zookeeper_exception
    signs: ['KazooTimeoutError | ^kazoo.exceptions.Connection | ^kazoo.retry.RetryFailedError | ^Zookeeper connection lost | ^Connection time-out']
    rank: symptom
    says: Patroni has no connection to ZooKeeper.
    advice: Run `zkServer.sh status` on each ZooKeeper server, and start them until a majority has a leader; check zookeeper.hosts and use_ssl in patroni.yml, and that {member} reaches the client port.
    example: 'kazoo.handlers.threading.KazooTimeoutError: Connection time-out'
  - id: kubernetes_exception
    signs: ['^patroni.dcs.kubernetes.K8sConnectionFailed | ^patroni.dcs.kubernetes.K8sException']
    rank: symptom
    says: No Kubernetes API server answered Patroni.
    advice: Check the API server with `kubectl get --raw '/readyz?verbose'`, and this pod's way to it (network policy, CNI, kube-proxy).
    example: 'patroni.dcs.kubernetes.K8sException: Could not get the list of K8s API server nodes'
  - id: raft_exception
    signs: ['^patroni.dcs.raft.RaftError | ^pysyncobj.']
    rank: symptom
    says: Patroni's built-in Raft could not start or could not commit a change.
    advice: Check with `syncobj_admin -conn HOST:PORT -status` that a majority of the Raft nodes is connected, and that raft.self_addr (or bind_addr) is an address of this host with a free port.
    example: 'patroni.dcs.raft.RaftError: timeout'
  - id: server_exception
    signs: ['^patroni.exceptions.PostgresConnectionException']
    rank: symptom
    says: Patroni lost its connection to PostgreSQL on this node, or got none.
    advice: Connect with `psql` on {member} as Patroni's superuser. PostgreSQL's log at this time shows whether it was restarting, refused the login or had no free connection.
    example: 'patroni.exceptions.PostgresConnectionException: connection problems'
  - id: retries_spent
    signs: ['^patroni.utils.RetryFailedError']
    rank: symptom
    says: Patroni gave up a request to the DCS or to PostgreSQL.
    advice: Run `patronictl list` and `pg_isready` on {member} to see which of the two does not answer; the first exception of this traceback has the address and the reason.
    example: 'patroni.utils.RetryFailedError: Exceeded retry deadline'
  - id: python_module
    signs: ['^ModuleNotFoundError: No module named | ^ImportError: | ^pkg_resources.DistributionNotFound | ^importlib.metadata.PackageNotFoundError']
    rank: symptom
    says: A Python module that Patroni or one of its scripts needs is missing or of the wrong version.
    advice: Install it for the interpreter in the first line of the patroni script, readable by Patroni's user; `python3 -m pip check` shows conflicts. After an upgrade of Python, reinstall Patroni.
    example: 'ModuleNotFoundError: No module named ''yaml'''
  - id: critical_unknown
    messages: [unknown_critical]
    rank: symptom
    advice: 'See with `systemctl status patroni` whether Patroni still runs on {member}: it usually exits after a critical line. Check its settings with `patroni --validate-config FILE` before starting it again.'

  # What Patroni does after trouble, or on request
  - id: lead_given_up
    messages: [leader_key_released, demoting_graceful]
    rank: symptom
    advice: Check with `patronictl list` that another member leads now; the lines of {member} just before say why it stepped down.
  - id: cluster_demoted
    messages: [demoting_cluster]
    rank: symptom
    advice: Find out who added standby_cluster to `patronictl show-config`. Send writes to its source cluster; removing the section is a promotion, which makes two primaries while the source runs.
  - id: stopped_uncleanly
    messages: [control_in_production, control_in_recovery]
    rank: symptom
    advice: "Find out what stopped the server: the end of PostgreSQL's log and `dmesg` show a crash, the OOM killer or a reset of the host."
  - id: data_set_aside
    messages: [removing_data_directory, renaming_data_directory]
    rank: symptom
    advice: Check whether the application lacks writes that only {member} had. A renamed directory still has them, beside the new one.
  - id: slot_removed
    messages: [slot_dropped]
    rank: harmless
