# log_error_verbosity = verbose puts the SQLSTATE between the level and the text. These are the messages that tell a failover,
# each with its SQLSTATE. Their plain forms and the heads are in postgresql.yaml.
component: postgresql
name: PostgreSQL
role: server
versions: "13 to 19"

messages:
  - id: verbose_new_target_timeline
    meaning: The standby now follows a newer timeline.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: '00000: new target timeline is (?<timeline>\d+)'
    event: timeline.of_leader
    examples:
      - {line: '2026-11-23 01:44:04.026 UTC [27] LOG:  00000: new target timeline is 2', fields: {timeline: '2'}}
  - id: verbose_timeline_not_child
    meaning: This node's WAL has diverged from the requested timeline, so the node cannot follow it.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: 'XX000: requested timeline (?<timeline>\d+) is not a child of this server\''s history'
    event: timeline.diverged
    set: {reason: not_child}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  XX000: requested timeline 2 is not a child of this server''s history', fields: {timeline: '2', reason: 'not_child'}}
  - id: verbose_forked_before_recovery_point
    meaning: This node has WAL that the new primary lacks, so it has diverged and cannot follow the new timeline.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: '00000: new timeline (?<timeline>\d+) forked off current database system timeline (?<old_timeline>\d+) before current recovery point (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: timeline.diverged
    set: {reason: forked_before}
    examples:
      - {line: '2026-11-23 01:56:43.886 UTC [26] LOG:  00000: new timeline 2 forked off current database system timeline 1 before current recovery point 0/30AD538', fields: {timeline: '2', old_timeline: '1', lsn: '0/30AD538', reason: 'forked_before'}}
  - id: verbose_not_child_of_db_timeline
    meaning: The new timeline does not descend from this node's timeline, so the node cannot follow it.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: '00000: new timeline (?<timeline>\d+) is not a child of database system timeline (?<old_timeline>\d+)'
    event: timeline.diverged
    set: {reason: not_child}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  00000: new timeline 2 is not a child of database system timeline 1', fields: {timeline: '2', old_timeline: '1', reason: 'not_child'}}
  - id: verbose_no_valid_checkpoint
    meaning: PostgreSQL cannot start because the WAL with its last checkpoint is missing or damaged.
    versions: 'LSN since 17'
    origin: xlogrecovery.c
    pattern: 'XX000: (?<error>could not locate a valid checkpoint record)(?: at (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}))?'
    event: server.start_failed
    set: {reason: checkpoint}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] PANIC:  XX000: could not locate a valid checkpoint record', fields: {error: 'could not locate a valid checkpoint record', reason: 'checkpoint'}}
  - id: verbose_started_streaming
    meaning: The standby started streaming WAL from its upstream.
    versions: '13-19'
    origin: walreceiver.c
    pattern: '00000: started streaming WAL from primary at (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) on timeline (?<timeline>\d+)'
    event: replication.streaming
    examples:
      - {line: '2026-11-23 01:31:23.554 UTC [43] LOG:  00000: started streaming WAL from primary at 0/3000000 on timeline 1', fields: {lsn: '0/3000000', timeline: '1'}}
  - id: verbose_restarted_streaming
    meaning: The standby resumed streaming WAL, usually on the next timeline.
    versions: '13-19'
    origin: walreceiver.c
    pattern: '00000: restarted WAL streaming at (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}) on timeline (?<timeline>\d+)'
    event: replication.streaming
    examples:
      - {line: '2026-11-23 01:16:49.566 UTC [40] LOG:  00000: restarted WAL streaming at 0/3000000 on timeline 2', fields: {lsn: '0/3000000', timeline: '2'}}
  - id: verbose_replication_terminated
    meaning: 'The upstream ended replication cleanly: it is shutting down, or its timeline ended.'
    versions: '13-19'
    origin: walreceiver.c
    pattern: '00000: replication terminated by primary server'
    event: replication.terminated
    examples:
      - {line: '2026-11-23 01:43:20.011 UTC [34] LOG:  00000: replication terminated by primary server'}
  - id: verbose_stream_wal_removed
    meaning: The upstream has already removed WAL that this server needs.
    versions: '13-19'
    origin: libpqwalreceiver.c
    pattern: '08P01: could not receive data from WAL stream: ERROR: +requested WAL segment (?<segment>[0-9A-F]{24}) has already been removed'
    event: replication.wal_missing
    examples:
      - {line: '2026-11-23 01:37:30.404 UTC [49] FATAL:  08P01: could not receive data from WAL stream: ERROR:  requested WAL segment 000000010000000000000003 has already been removed', fields: {segment: '000000010000000000000003'}}
  - id: verbose_stream_closed
    meaning: 'The upstream died or closed the connection: often the first symptom of the primary''s loss.'
    versions: '13-19'
    origin: libpqwalreceiver.c
    pattern: '08006: could not receive data from WAL stream: (?<error>server closed the connection unexpectedly|SSL (?:connection has been closed unexpectedly|SYSCALL error: (?:EOF detected|Connection reset by peer))|could not receive data from server: Connection reset by peer|FATAL: +terminating connection due to .+)'
    event: replication.broken
    set: {reason: closed}
    examples:
      - {line: '2026-11-23 01:31:36.900 UTC [43] FATAL:  08006: could not receive data from WAL stream: server closed the connection unexpectedly', fields: {error: 'server closed the connection unexpectedly', reason: 'closed'}}
  - id: verbose_stream_timed_out
    meaning: 'The standby''s replication connection timed out: the network or the upstream is not responding.'
    versions: '13-19'
    origin: libpqwalreceiver.c
    pattern: '08006: could not receive data from WAL stream: (?<error>.*(?:timed out|timeout expired).*)'
    event: replication.broken
    set: {reason: timeout}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  08006: could not receive data from WAL stream: could not receive data from server: Connection timed out', fields: {error: 'could not receive data from server: Connection timed out', reason: 'timeout'}}
  - id: verbose_stream_broken
    meaning: The standby's connection to the primary broke.
    versions: '13-19'
    origin: libpqwalreceiver.c
    pattern: '08006: could not receive data from WAL stream: (?<error>.+)'
    event: replication.broken
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  08006: could not receive data from WAL stream: SSL error: unexpected eof while reading', fields: {error: 'SSL error: unexpected eof while reading', reason: 'other'}}
  - id: verbose_connect_unknown_host
    meaning: The standby cannot resolve its upstream's host name, as happens when a container is gone.
    versions: 'receiver name since 18'
    origin: libpqwalreceiver.c
    pattern: '08006: (?:streaming replication receiver "[^"]+" )?could not connect to the primary server: (?<error>could not translate host name "(?<host>[^"]+)" to address: .+)'
    event: replication.connect_failed
    set: {reason: dns}
    examples:
      - {line: '2026-11-23 01:26:03.958 UTC [54] FATAL:  08006: could not connect to the primary server: could not translate host name "pg1" to address: Name or service not known', fields: {error: 'could not translate host name "pg1" to address: Name or service not known', host: 'pg1', reason: 'dns'}}
  - id: verbose_connect_refused
    meaning: 'The standby''s connection was refused: the upstream''s host is up, but nothing is listening on the port.'
    versions: 'receiver name since 18'
    origin: libpqwalreceiver.c
    pattern: '08006: (?:(?:streaming replication receiver "[^"]+" )?could not connect to the primary server: (?:connection to server (?:at "(?<host>[^"]+)"(?: \((?<address>[^)]+)\))?, port (?<port>\d+)|on socket "[^"]+") failed: |could not connect to server: )?(?<error>Connection refused))'
    event: replication.connect_failed
    set: {reason: refused}
    examples:
      - {line: '2026-11-23 01:43:20.027 UTC [46] FATAL:  08006: could not connect to the primary server: connection to server at "pg1" (192.168.100.6), port 5432 failed: Connection refused', fields: {host: 'pg1', address: '192.168.100.6', port: '5432', error: 'Connection refused', reason: 'refused'}}
  - id: verbose_connect_timed_out
    meaning: 'The standby timed out connecting to its upstream: the host or the network is not responding.'
    versions: 'receiver name since 18'
    origin: libpqwalreceiver.c
    pattern: '08006: (?:(?:streaming replication receiver "[^"]+" )?could not connect to the primary server: (?:connection to server (?:at "(?<host>[^"]+)"(?: \((?<address>[^)]+)\))?, port (?<port>\d+)|on socket "[^"]+") failed: |could not connect to server: )?(?<error>Connection timed out|timeout expired))'
    event: replication.connect_failed
    set: {reason: timeout}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  08006: could not connect to the primary server: connection to server at "db-2" (10.20.0.12), port 5432 failed: Connection timed out', fields: {host: 'db-2', address: '10.20.0.12', port: '5432', error: 'Connection timed out', reason: 'timeout'}}
  - id: verbose_connect_no_route
    meaning: The standby has no network route to its upstream's host.
    versions: 'receiver name since 18'
    origin: libpqwalreceiver.c
    pattern: '08006: (?:(?:streaming replication receiver "[^"]+" )?could not connect to the primary server: (?:connection to server (?:at "(?<host>[^"]+)"(?: \((?<address>[^)]+)\))?, port (?<port>\d+)|on socket "[^"]+") failed: |could not connect to server: )?(?<error>No route to host|Network is unreachable|Host is (?:unreachable|down)))'
    event: replication.connect_failed
    set: {reason: no_route}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  08006: could not connect to the primary server: connection to server at "db-2" (10.20.0.12), port 5432 failed: No route to host', fields: {host: 'db-2', address: '10.20.0.12', port: '5432', error: 'No route to host', reason: 'no_route'}}
  - id: verbose_connect_starting_up
    meaning: The standby cannot connect because its upstream is still starting or recovering.
    versions: 'receiver name since 18'
    origin: libpqwalreceiver.c
    pattern: '08006: (?:(?:streaming replication receiver "[^"]+" )?could not connect to the primary server: (?:connection to server (?:at "(?<host>[^"]+)"(?: \((?<address>[^)]+)\))?, port (?<port>\d+)|on socket "[^"]+") failed: |could not connect to server: )?FATAL: +(?<error>the database system is (?:starting up|in recovery mode|not yet accepting connections|not accepting connections)))'
    event: replication.connect_failed
    set: {reason: starting_up}
    examples:
      - {line: '2026-11-23 01:31:36.940 UTC [53] FATAL:  08006: could not connect to the primary server: connection to server at "pg1" (192.168.100.6), port 5432 failed: FATAL:  the database system is in recovery mode', fields: {host: 'pg1', address: '192.168.100.6', port: '5432', error: 'the database system is in recovery mode', reason: 'starting_up'}}
  - id: verbose_connect_shutting_down
    meaning: The standby cannot connect because its upstream is shutting down.
    versions: 'receiver name since 18'
    origin: libpqwalreceiver.c
    pattern: '08006: (?:(?:streaming replication receiver "[^"]+" )?could not connect to the primary server: (?:connection to server (?:at "(?<host>[^"]+)"(?: \((?<address>[^)]+)\))?, port (?<port>\d+)|on socket "[^"]+") failed: |could not connect to server: )?FATAL: +(?<error>the database system is shutting down))'
    event: replication.connect_failed
    set: {reason: shutting_down}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  08006: could not connect to the primary server: connection to server at "db-2" (10.20.0.12), port 5432 failed: FATAL:  the database system is shutting down', fields: {host: 'db-2', address: '10.20.0.12', port: '5432', error: 'the database system is shutting down', reason: 'shutting_down'}}
  - id: verbose_connect_failed
    meaning: The standby cannot connect to its upstream.
    versions: 'receiver name since 18'
    origin: libpqwalreceiver.c
    pattern: '08006: (?:(?:streaming replication receiver "[^"]+" )?could not connect to the primary server: (?:connection to server (?:at "(?<host>[^"]+)"(?: \((?<address>[^)]+)\))?, port (?<port>\d+)|on socket "[^"]+") failed: |could not connect to server: )?(?<error>.+))'
    event: replication.connect_failed
    set: {reason: other}
    examples:
      - {line: '2026-11-23 01:37:35.550 UTC [71] FATAL:  08006: could not connect to the primary server: connection to server at "pg2" (192.168.100.5), port 5432 failed: server closed the connection unexpectedly', fields: {host: 'pg2', address: '192.168.100.5', port: '5432', error: 'server closed the connection unexpectedly', reason: 'other'}}
  - id: verbose_start_slot_missing
    meaning: The standby's replication slot does not exist on the upstream. This is normal for a few seconds after a failover.
    versions: '13-19'
    origin: libpqwalreceiver.c
    pattern: '08P01: could not start WAL streaming: ERROR: +replication slot "(?<slot>[^"]+)" does not exist'
    event: replication.slot_changed
    set: {reason: missing}
    examples:
      - {line: '2026-11-23 01:44:04.025 UTC [28] FATAL:  08P01: could not start WAL streaming: ERROR:  replication slot "pg1" does not exist', fields: {slot: 'pg1', reason: 'missing'}}
  - id: verbose_start_wal_removed
    meaning: The upstream has already removed WAL that this server needs.
    versions: '13-19'
    origin: libpqwalreceiver.c
    pattern: '08P01: could not start WAL streaming: ERROR: +requested WAL segment (?<segment>[0-9A-F]{24}) has already been removed'
    event: replication.wal_missing
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  08P01: could not start WAL streaming: ERROR:  requested WAL segment 000000010000000000000003 has already been removed', fields: {segment: '000000010000000000000003'}}
  - id: verbose_could_not_start_streaming
    meaning: A replication command that the standby sent to its upstream failed, so it is not streaming.
    versions: '13-19'
    origin: libpqwalreceiver.c
    pattern: '08P01: could not (?:start WAL streaming|receive (?:database system identifier and timeline ID from|timeline history file from) the primary server|end WAL streaming|send end-of-streaming): ?(?<error>.+)'
    event: replication.broken
    set: {reason: other}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  08P01: could not start WAL streaming: ERROR:  unrecognized timeline', fields: {error: 'ERROR:  unrecognized timeline', reason: 'other'}}
  - id: verbose_terminating_walreceiver_admin
    meaning: The standby stopped its WAL receiver because of a promotion, a shutdown or a change of upstream.
    versions: '13-19'
    origin: walreceiver.c
    pattern: '57P01: terminating walreceiver process due to administrator command'
    event: replication.receiver_stopped
    set: {reason: admin}
    examples:
      - {line: '2026-11-23 01:56:28.789 UTC [42] FATAL:  57P01: terminating walreceiver process due to administrator command', fields: {reason: 'admin'}}
  - id: verbose_terminating_walreceiver_timeout
    meaning: 'The standby heard nothing from its upstream for wal_receiver_timeout: the network or the upstream is not responding.'
    versions: '13-19'
    origin: walreceiver.c
    pattern: '08006: terminating walreceiver due to timeout'
    event: replication.receiver_stopped
    set: {reason: timeout}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  08006: terminating walreceiver due to timeout', fields: {reason: 'timeout'}}
  - id: verbose_terminating_walsender_timeout
    meaning: A standby did not answer for wal_sender_timeout.
    versions: '13-19'
    origin: walsender.c
    pattern: '00000: terminating walsender process due to replication timeout'
    event: replication.sender_stopped
    set: {reason: timeout}
    examples:
      - {line: '2026-11-23 01:43:33.980 UTC [151] LOG:  00000: terminating walsender process due to replication timeout', fields: {reason: 'timeout'}}
  - id: verbose_terminating_walsender_shutdown
    meaning: The server shut down without waiting any longer for a standby or subscriber to receive its WAL.
    versions: '>=19'
    origin: walsender.c
    pattern: '01000: terminating walsender process due to replication shutdown timeout'
    event: replication.sender_stopped
    set: {reason: shutdown}
    examples:
      - {line: '2026-11-23 01:18:14.626 UTC [60] WARNING:  01000: terminating walsender process due to replication shutdown timeout', fields: {reason: shutdown}}
  - id: verbose_standby_is_sync
    meaning: The named standby is now a synchronous standby.
    versions: '13-19'
    origin: syncrep.c
    pattern: '00000: standby "(?<members>[^"]+)" is now (?:a|the) synchronous standby with priority \d+'
    event: replication.sync_changed
    set: {reason: joined}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  00000: standby "pg2" is now a synchronous standby with priority 1', fields: {members: 'pg2', reason: 'joined'}}
  - id: verbose_wal_segment_removed
    meaning: A standby or another consumer asked for WAL that this server has already removed.
    versions: '13-19'
    origin: xlogreader.c, walsender.c
    pattern: '58P01: requested WAL segment (?<segment>[0-9A-F]{24}) has already been removed'
    event: replication.wal_missing
    set: {role: upstream}
    examples:
      - {line: '2026-11-23 01:37:30.404 UTC [82] ERROR:  58P01: requested WAL segment 000000010000000000000003 has already been removed', fields: {segment: '000000010000000000000003', role: 'upstream'}}
  - id: verbose_session_crash
    meaning: PostgreSQL ended this session because another of its processes crashed.
    versions: '13-19'
    origin: postgres.c
    pattern: '57P02: terminating connection because of crash of another server process'
    event: server.ended_session
    set: {reason: crash}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] WARNING:  57P02: terminating connection because of crash of another server process', fields: {reason: 'crash'}}
  - id: verbose_session_admin
    meaning: This session was ended by a fast shutdown or by pg_terminate_backend.
    versions: '13-19'
    origin: postgres.c
    pattern: '57P01: terminating connection due to administrator command'
    event: server.ended_session
    set: {reason: admin}
    examples:
      - {line: '2026-11-23 01:43:19.908 UTC [64] FATAL:  57P01: terminating connection due to administrator command', fields: {reason: 'admin'}}
  - id: verbose_starting_up
    meaning: A client was turned away because PostgreSQL is still starting or recovering.
    versions: '13-19'
    origin: postmaster.c, backend_startup.c
    pattern: '57P03: the database system is starting up'
    event: server.refused_session
    set: {reason: starting_up}
    examples:
      - {line: '2026-11-23 01:31:23.417 UTC [40] FATAL:  57P03: the database system is starting up', fields: {reason: 'starting_up'}}
  - id: verbose_not_accepting
    meaning: A client was turned away because the standby has not reached a consistent state yet, or hot_standby is off.
    versions: '>=14'
    origin: postmaster.c, backend_startup.c
    pattern: '57P03: the database system is not (?:yet )?accepting connections'
    event: server.refused_session
    set: {reason: not_accepting}
    examples:
      - {line: '2026-11-23 01:30:43.261 UTC [77] FATAL:  57P03: the database system is not yet accepting connections', fields: {reason: 'not_accepting'}}
  - id: verbose_system_shutting_down
    meaning: A client was turned away because PostgreSQL is shutting down.
    versions: '13-19'
    origin: postmaster.c, backend_startup.c
    pattern: '57P03: the database system is shutting down'
    event: server.refused_session
    set: {reason: shutting_down}
    examples:
      - {line: '2026-11-23 01:43:19.961 UTC [72] FATAL:  57P03: the database system is shutting down', fields: {reason: 'shutting_down'}}
  - id: verbose_in_recovery_mode
    meaning: A client was turned away because PostgreSQL is recovering from a crash.
    versions: '13-19'
    origin: postmaster.c, backend_startup.c
    pattern: '57P03: the database system is in recovery mode'
    event: server.refused_session
    set: {reason: recovery}
    examples:
      - {line: '2026-11-23 01:31:36.940 UTC [73] FATAL:  57P03: the database system is in recovery mode', fields: {reason: 'recovery'}}
  - id: verbose_read_only_transaction
    meaning: 'PostgreSQL refused a write: it is a standby, its promotion has not finished, or the session is read-only.'
    versions: '13-19'
    origin: utility.c
    pattern: '25006: cannot execute (?<action>[A-Za-z_][\w() ]{0,60}?) in a read-only transaction'
    event: server.refused_write
    examples:
      - {line: '2026-11-23 01:19:26.795 UTC [84] ERROR:  25006: cannot execute INSERT in a read-only transaction', fields: {action: 'INSERT'}}
  - id: verbose_too_many_clients
    meaning: All connections are in use (max_connections); new clients are turned away.
    versions: '13-19'
    origin: proc.c
    pattern: '53300: sorry, too many clients already'
    event: fault.connections_exhausted
    set: {reason: clients}
    examples:
      - {line: '2026-11-23 01:32:09.765 UTC [104] FATAL:  53300: sorry, too many clients already', fields: {reason: 'clients'}}
  - id: verbose_slots_reserved
    meaning: All connections for ordinary clients are in use; new ones are turned away.
    versions: '"roles" since 16'
    origin: postinit.c
    pattern: '53300: remaining connection slots are reserved for (?:roles with|non-replication superuser connections)'
    event: fault.connections_exhausted
    set: {reason: reserved}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  53300: remaining connection slots are reserved for roles with the SUPERUSER attribute', fields: {reason: 'reserved'}}
  - id: verbose_no_hba
    meaning: pg_hba.conf does not let a node or client in.
    versions: '13-19'
    origin: auth.c
    pattern: '28000: (?:no pg_hba\.conf entry for (?:replication connection from )?|pg_hba\.conf rejects (?:replication )?connection for )host "(?<host>[^"]+)", user "(?<user>[^"]+)"'
    event: fault.authentication
    set: {reason: hba}
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] FATAL:  28000: no pg_hba.conf entry for replication connection from host "192.168.100.9", user "replicator", no encryption', fields: {host: '192.168.100.9', user: 'replicator', reason: 'hba'}}
  - id: verbose_password_failed
    meaning: A login failed because the password was wrong.
    versions: '13-19'
    origin: auth.c
    pattern: '28P01: password authentication failed for user "(?<user>[^"]+)"'
    event: fault.authentication
    set: {reason: password}
    examples:
      - {line: '2026-11-23 01:47:17.268 UTC [95] FATAL:  28P01: password authentication failed for user "postgres"', fields: {user: 'postgres', reason: 'password'}}
  - id: verbose_disk_full
    meaning: PostgreSQL could not write a file because the disk is full. If the file is WAL, PostgreSQL crashes.
    versions: '13-19'
    origin: md.c, xlog.c, fd.c
    pattern: '53100: could not [^"]{1,60}"(?<path>[^"]+)"[^"]*: (?<error>No space left on device|Disk quota exceeded)'
    event: fault.disk_full
    examples:
      - {line: '2026-11-23 01:30:19.185 UTC [69] ERROR:  53100: could not extend file "base/5/16403": No space left on device', fields: {path: 'base/5/16403', error: 'No space left on device'}}
  - id: verbose_out_of_memory
    meaning: PostgreSQL ran out of memory.
    versions: '13-19'
    origin: mcxt.c, aset.c
    pattern: '53200: out of memory$'
    event: fault.out_of_memory
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] ERROR:  53200: out of memory'}
  - id: verbose_archive_failed
    meaning: WAL cannot be archived, so pg_wal grows until the disk is full.
    versions: '13-19'
    origin: shell_archive.c
    pattern: '00000: archive command (?:failed with exit code (?<code>\d+)|was terminated by signal (?<signal>\d+))'
    event: fault.archiving
    examples:
      - {line: '2025-08-10 21:57:58.721 UTC [33] LOG:  00000: archive command failed with exit code 1', fields: {code: '1'}}
  - id: verbose_starting
    meaning: PostgreSQL is starting and logged its version.
    versions: '13-19'
    origin: postmaster.c
    pattern: '00000: starting PostgreSQL (?<version>\d[0-9A-Za-z.]*)'
    event: server.starting
    examples:
      - {line: '2026-11-23 01:31:23.292 UTC [35] LOG:  00000: starting PostgreSQL 15.20 (Debian 15.20-0+deb12u1) on x86_64-pc-linux-gnu, compiled by gcc (Debian 12.2.0-14+deb12u1) 12.2.0, 64-bit', fields: {version: '15.20'}}
  - id: verbose_was_shut_down_in_recovery
    meaning: PostgreSQL is starting; it was last shut down cleanly as a standby.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: '00000: database system was shut down in recovery at (?<time>[0-9A-Za-z:.+/ -]{8,64})$'
    event: server.was_shut_down
    set: {role: replica}
    examples:
      - {line: '2026-11-23 01:37:25.343 UTC [38] LOG:  00000: database system was shut down in recovery at 2026-11-23 01:36:53 UTC', fields: {time: '2026-11-23 01:36:53 UTC', role: 'replica'}}
  - id: verbose_was_shut_down
    meaning: PostgreSQL is starting; it was last shut down cleanly as a primary.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: '00000: database system was shut down at (?<time>[0-9A-Za-z:.+/ -]{8,64})$'
    event: server.was_shut_down
    examples:
      - {line: '2026-11-23 01:42:59.937 UTC [41] LOG:  00000: database system was shut down at 2026-11-23 01:42:59 UTC', fields: {time: '2026-11-23 01:42:59 UTC'}}
  - id: verbose_was_interrupted
    meaning: PostgreSQL is starting after a crash or kill, or from a base backup. The time shown is that of the last checkpoint, not of the crash.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: '00000: database system was interrupted; last known up at (?<time>[0-9A-Za-z:.+/ -]{8,64})$'
    event: server.was_interrupted
    examples:
      - {line: '2026-11-23 01:31:23.309 UTC [38] LOG:  00000: database system was interrupted; last known up at 2026-11-23 01:31:21 UTC', fields: {time: '2026-11-23 01:31:21 UTC'}}
  - id: verbose_was_interrupted_in_recovery
    meaning: PostgreSQL is starting after it crashed or was killed as a standby, or after pg_rewind.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: '00000: database system was interrupted while in recovery at log time (?<time>[0-9A-Za-z:.+/ -]{8,64})$'
    event: server.was_interrupted
    set: {role: replica}
    examples:
      - {line: '2026-11-23 01:26:37.632 UTC [55] LOG:  00000: database system was interrupted while in recovery at log time 2026-11-23 01:26:19 UTC', fields: {time: '2026-11-23 01:26:19 UTC', role: 'replica'}}
  - id: verbose_not_properly_shut_down
    meaning: PostgreSQL was not shut down cleanly and is running crash recovery.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: '00000: database system was not properly shut down; automatic recovery in progress'
    event: server.crash_recovery
    examples:
      - {line: '2026-11-23 01:31:37.073 UTC [69] LOG:  00000: database system was not properly shut down; automatic recovery in progress'}
  - id: verbose_ready_accept_read_only
    meaning: The standby accepts read-only clients.
    versions: 'hyphen since 14'
    origin: postmaster.c
    pattern: '00000: database system is ready to accept read[- ]only connections'
    event: server.ready_read_only
    examples:
      - {line: '2026-11-23 01:31:23.516 UTC [35] LOG:  00000: database system is ready to accept read-only connections'}
  - id: verbose_ready_accept
    meaning: PostgreSQL now accepts writes, after a start as primary, a crash recovery or a promotion.
    versions: '13-19'
    origin: postmaster.c
    pattern: '00000: database system is ready to accept connections'
    event: server.ready
    examples:
      - {line: '2026-11-23 01:31:37.092 UTC [45] LOG:  00000: database system is ready to accept connections'}
  - id: verbose_entering_standby
    meaning: PostgreSQL is starting as a standby.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: '00000: entering standby mode'
    event: recovery.standby_entered
    examples:
      - {line: '2026-11-23 01:31:23.514 UTC [38] LOG:  00000: entering standby mode'}
  - id: verbose_redo_starts
    meaning: Replay of WAL begins.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: '00000: redo starts at (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})'
    event: recovery.started
    examples:
      - {line: '2026-11-23 01:31:23.516 UTC [38] LOG:  00000: redo starts at 0/2000028', fields: {lsn: '0/2000028'}}
  - id: verbose_redo_done
    meaning: WAL replay has finished, at the end of crash recovery or as part of a promotion.
    versions: 'usage since 14'
    origin: xlogrecovery.c
    pattern: '00000: redo done at (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8})(?: system usage: CPU: user: [\d.]+ s, system: [\d.]+ s, elapsed: (?<duration_s>\d+\.\d+) s)?'
    event: recovery.redo_done
    examples:
      - {line: '2026-11-23 01:31:37.075 UTC [69] LOG:  00000: redo done at 0/3014450 system usage: CPU: user: 0.00 s, system: 0.00 s, elapsed: 0.00 s', fields: {lsn: '0/3014450', duration_s: '0.00'}}
  - id: verbose_consistent_state
    meaning: Recovery has reached a consistent state, so a hot standby can now accept read-only connections.
    versions: 'LSN not always up to 14'
    origin: xlogrecovery.c
    pattern: '00000: consistent recovery state reached(?: at (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}))?$'
    event: recovery.consistent
    examples:
      - {line: '2026-11-23 01:31:23.516 UTC [38] LOG:  00000: consistent recovery state reached at 0/2000100', fields: {lsn: '0/2000100'}}
  - id: verbose_invalid_record_length
    meaning: Recovery reached the end of the valid WAL, which is usually harmless.
    versions: '"wanted" up to 15'
    origin: xlogreader.c
    pattern: '00000: invalid record length at (?<lsn>[0-9A-F]{1,8}/[0-9A-F]{1,8}): (?:expected at least|wanted) \d+, got \d+'
    event: recovery.end_of_wal
    examples:
      - {line: '2026-11-23 01:31:36.902 UTC [38] LOG:  00000: invalid record length at 0/3014478: wanted 24, got 0', fields: {lsn: '0/3014478'}}
  - id: verbose_received_promote
    meaning: PostgreSQL received the request to promote; it may still have to wait for its WAL receiver to stop.
    versions: '13-19'
    origin: xlogrecovery.c
    pattern: '00000: received promote request'
    event: promotion.requested
    examples:
      - {line: '2026-11-23 01:43:21.192 UTC [29] LOG:  00000: received promote request'}
  - id: verbose_selected_timeline
    meaning: PostgreSQL chose a new timeline for its promotion. It skips numbers that already have a history file.
    versions: '13-19'
    origin: xlog.c
    pattern: '00000: selected new timeline ID: (?<timeline>\d+)'
    event: timeline.selected
    examples:
      - {line: '2026-11-23 01:43:21.238 UTC [29] LOG:  00000: selected new timeline ID: 2', fields: {timeline: '2'}}
  - id: verbose_archive_recovery_complete
    meaning: Recovery is complete, and PostgreSQL is becoming a primary.
    versions: '13-19'
    origin: xlog.c
    pattern: '00000: archive recovery complete'
    event: recovery.completed
    examples:
      - {line: '2026-11-23 01:43:21.291 UTC [29] LOG:  00000: archive recovery complete'}
  - id: verbose_fast_shutdown
    meaning: PostgreSQL was told to end all sessions and shut down cleanly, as in a switchover, restart, demotion or container stop.
    versions: '13-19'
    origin: postmaster.c
    pattern: '00000: received fast shutdown request'
    event: server.shutdown_requested
    set: {mode: fast}
    examples:
      - {line: '2026-11-23 01:43:19.903 UTC [37] LOG:  00000: received fast shutdown request', fields: {mode: 'fast'}}
  - id: verbose_smart_shutdown
    meaning: PostgreSQL was told to shut down once all clients have disconnected.
    versions: '13-19'
    origin: postmaster.c
    pattern: '00000: received smart shutdown request'
    event: server.shutdown_requested
    set: {mode: smart}
    examples:
      - {line: '2026-11-23 01:24:25.624 UTC [14596] LOG:  00000: received smart shutdown request', fields: {mode: 'smart'}}
  - id: verbose_immediate_shutdown
    meaning: PostgreSQL was told to stop immediately, without a checkpoint; its next start needs crash recovery.
    versions: '13-19'
    origin: postmaster.c
    pattern: '00000: received immediate shutdown request'
    event: server.shutdown_requested
    set: {mode: immediate}
    examples:
      - {line: '2026-11-23 02:06:14.539 UTC [35] LOG:  00000: received immediate shutdown request', fields: {mode: 'immediate'}}
  - id: verbose_shutting_down
    meaning: The shutdown checkpoint is being written.
    versions: '13-19'
    origin: xlog.c
    pattern: '00000: shutting down$'
    event: server.shutting_down
    examples:
      - {line: '2026-11-23 01:43:19.943 UTC [39] LOG:  00000: shutting down'}
  - id: verbose_is_shut_down
    meaning: PostgreSQL has shut down.
    versions: '13-19'
    origin: miscinit.c
    pattern: '00000: database system is shut down$'
    event: server.shut_down
    examples:
      - {line: '2026-11-23 01:43:20.021 UTC [37] LOG:  00000: database system is shut down'}
  - id: verbose_child_signal
    meaning: 'A PostgreSQL process was killed by a signal: 9 usually means out of memory or a manual kill, 11 a segmentation fault, 6 a PANIC.'
    versions: '13-19'
    origin: postmaster.c
    pattern: '00000: (?<process>.{1,120}?) \(PID (?<pid>\d+)\) was terminated by signal (?<signal>\d+)'
    event: server.backend_crashed
    examples:
      - {line: '2026-11-23 01:31:36.894 UTC [45] LOG:  00000: server process (PID 67) was terminated by signal 9: Killed', fields: {process: 'server process', pid: '67', signal: '9'}}
  - id: verbose_terminating_others
    meaning: PostgreSQL is ending all sessions because one of its processes crashed.
    versions: '13-19'
    origin: postmaster.c
    pattern: '00000: terminating any other active server processes'
    event: server.resetting_sessions
    examples:
      - {line: '2026-11-23 01:31:36.894 UTC [45] LOG:  00000: terminating any other active server processes'}
  - id: verbose_reinitializing
    meaning: PostgreSQL is restarting itself after one of its processes crashed; crash recovery follows.
    versions: '13-19'
    origin: postmaster.c
    pattern: '00000: all server processes terminated; reinitializing'
    event: server.reinitializing
    examples:
      - {line: '2026-11-23 01:31:36.904 UTC [45] LOG:  00000: all server processes terminated; reinitializing'}
